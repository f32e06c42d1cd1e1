// Package rig has what the tests of a single real node share: the [Node], its accounts at
// authorization servers and APIs, and the blocks of the manual. Its paths are relative to a
// folder directly below tests.
package rig
