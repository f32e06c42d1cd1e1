package command

import (
	"cmp"
	"strings"

	"github.com/spf13/pflag"

	"github.com/grantd/grantd/internal/util/input/clean"
)

// cleanFlags cleans the text of each string flag that was given, and refuses an empty one.
func (c Command) cleanFlags(fs *pflag.FlagSet) (err error) {
	fs.Visit(func(f *pflag.Flag) {
		if f.Value.Type() == "string" {
			err = cmp.Or(err, c.cleanFlag(f))
		}
	})
	return err
}

// cleanFlag removes blanks and invisible characters around a flag's text. Shells leave the ~ in
// --data=~/grantd as it is, so it is expanded here; only paths begin so.
//
// The usual cause of an empty value is an unset variable of the shell. Leaving the flag out often
// means more than was intended: all accounts, every tenant, another key. A position may always be
// empty, because a script that has read nothing has an empty one.
func (c Command) cleanFlag(f *pflag.Flag) error {
	text := clean.Text(f.Value.String())
	if strings.HasPrefix(text, "~") {
		path, err := clean.Path(text)
		if err != nil {
			return Usagef("--%s %v", f.Name, err)
		}
		text = path
	}
	mayBeEmpty := f.Name == "cursor" || f.Name == "after" || "--"+f.Name == c.MayBeEmpty
	if strings.Trim(text, ", ") == "" && !mayBeEmpty {
		return emptyFlag("--" + f.Name)
	}
	return f.Value.Set(text)
}

func emptyFlag(flag string) error {
	return Usagef("%s is empty; give it a value, or leave it out", flag)
}

// takesRest reports whether the arguments are another program's command line, with flags of
// its own.
func (c Command) takesRest() bool {
	return len(c.Args) > 0 && strings.HasSuffix(c.Args[len(c.Args)-1], "...]")
}

// takesMany reports whether the last argument can be repeated.
func (c Command) takesMany() bool {
	return len(c.Args) > 0 && strings.HasSuffix(c.Args[len(c.Args)-1], "...")
}

// cleanArgs removes what copying and pasting adds to the arguments.
func (c Command) cleanArgs(args []string) []string {
	if c.takesRest() {
		return args
	}
	var cleaned []string
	for i, arg := range args {
		name := ""
		if i < len(c.Args) {
			name = c.Args[i]
		}
		cleaned = append(cleaned, cleanArg(name, arg))
	}
	return cleaned
}

func cleanArg(name, arg string) string {
	switch name {
	case "TENANT/ID":
		return clean.Account(arg)
	case "TENANT", "ID":
		return clean.Name(arg)
	case "FILE", "[FILE]":
		if path, err := clean.Path(arg); err == nil {
			return path
		}
	}
	return clean.Text(arg)
}

// checkArgs checks the arguments against their names.
func (c Command) checkArgs(args []string) error {
	for i, name := range c.Args {
		mayBeEmpty := name == c.MayBeEmpty || c.takesRest()
		switch {
		case i < len(args) && name == "TENANT/ID":
			if err := CheckAccount(args[i]); err != nil {
				return err
			}
		case i < len(args) && args[i] == "" && !mayBeEmpty: // An unset variable must not select everything.
			return Usagef("%s is empty", strings.Trim(name, "[.]"))
		case i >= len(args) && !strings.HasPrefix(name, "["):
			return Usagef("%s is missing", name)
		}
	}
	if len(args) > len(c.Args) && !c.takesRest() && !c.takesMany() {
		return Usagef("unexpected argument %q", args[len(c.Args)])
	}
	return nil
}

// CheckAccount checks that s has the form tenant/id. The server checks the rest.
func CheckAccount(s string) error {
	tenant, id, ok := strings.Cut(s, "/")
	hasBothParts := ok && tenant != "" && id != ""
	if !hasBothParts || strings.Contains(id, "/") {
		return Usagef("%q does not name an account; write tenant/id", s)
	}
	return nil
}
