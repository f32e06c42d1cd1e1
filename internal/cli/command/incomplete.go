package command

import "slices"

// Incomplete notes why the command's answer lacks something, such as a node that did not answer. The command goes
// on, and prints what it has. The reason is printed at its end, below a long output. The exit status stays, because
// scripts rely on that of released commands.
func (in *Input) Incomplete(why string) {
	if !slices.Contains(in.omissions, why) {
		in.omissions = append(in.omissions, why)
	}
}

func (in *Input) reportOmissions() {
	for _, why := range in.omissions {
		in.Say("grantd: the result is incomplete: " + why)
	}
}
