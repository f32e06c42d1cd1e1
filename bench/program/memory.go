package program

import "github.com/prometheus/procfs"

// Tree has the ids of a program's process and of its descendants.
type Tree []int

// Tree returns the processes that run now. It is empty if the program has exited, and on other systems than Linux.
func (p *Process) Tree() Tree {
	select {
	case <-p.ended:
		return nil
	default:
	}
	tree, _ := processTree(p.PID()) // nil without /proc
	return tree
}

// Memory returns the resident bytes of the processes, without mapped files. Shared memory counts once, with the
// largest part that a process has touched.
func (t Tree) Memory() uint64 {
	var private, shared uint64
	for _, pid := range t {
		proc, err := procfs.NewProc(pid)
		if err != nil {
			continue // it has exited
		}
		if status, err := proc.NewStatus(); err == nil {
			private += status.RssAnon
			shared = max(shared, status.RssShmem)
		}
	}
	return private + shared
}
