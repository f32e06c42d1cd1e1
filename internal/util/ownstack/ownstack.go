// Package ownstack keeps a read of the store from growing its caller's stack.
//
// A read from Pebble's tables needs a stack of 32 KiB or more, and a goroutine keeps its stack. Callers read their
// account before they wait for a refresh, so the stacks of thousands of them would take hundreds of megabytes.
package ownstack

import "errors"

// readStackBytes makes the runtime allocate the next larger size of stack.
const readStackBytes = 16 << 10

var errReadAborted = errors.New("the read was aborted")

// Run calls read in a goroutine of its own, and waits for it. A panic is passed on to the caller.
func Run(read func() error) error {
	err := errReadAborted
	panicked := make(chan any, 1)
	go func() {
		defer func() { panicked <- recover() }()
		growStack(0)
		err = read()
	}()
	if value := <-panicked; value != nil {
		panic(value)
	}
	return err
}

// growStack grows the stack in one step, while there are hardly any frames to copy. The frame takes its room even
// for the index 0, with which it is not cleared.
//
//go:noinline
func growStack(index int) byte {
	if index == 0 {
		return 0
	}
	var frame [readStackBytes]byte
	return frame[index]
}
