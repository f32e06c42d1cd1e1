package command

import "slices"

// Incomplete notes why the command's answer lacks something, such as a node that did not answer. The command goes
// on, and prints what it has. At its end the reason is printed, and the exit status is not 0.
func (in *Input) Incomplete(why string) {
	if !slices.Contains(in.omissions, why) {
		in.omissions = append(in.omissions, why)
	}
}

// reportOmissions returns the final exit status of a command that has ended with status.
func (in *Input) reportOmissions(status int) int {
	for _, why := range in.omissions {
		in.Say("grantd: the result is incomplete: " + why)
	}
	if status == ExitDone && len(in.omissions) > 0 {
		return ExitFailed
	}
	return status
}
