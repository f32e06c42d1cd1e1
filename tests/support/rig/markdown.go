package rig

import "strings"

// Block is a fenced block of a document.
type Block struct {
	Line int // of its opening fence
	Info string
	Text string
}

// Fenced returns the fenced blocks of a Markdown document.
func Fenced(document string) []Block {
	var all []Block
	open := false
	number := 0
	for line := range strings.Lines(document) {
		number++
		info, fence := strings.CutPrefix(strings.TrimSpace(line), "```")
		switch {
		case fence && open:
			open = false
		case fence:
			open = true
			all = append(all, Block{Line: number, Info: strings.TrimSpace(info)})
		case open:
			all[len(all)-1].Text += line
		}
	}
	return all
}

// IsOutput reports whether the block shows what a command prints.
func (b Block) IsOutput() bool { return b.Info == "text output" || b.Info == "json output" }
