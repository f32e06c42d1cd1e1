//go:build race

package actors_test

// The race detector finds a race by the order of events, not by their number. So tests in
// which much virtual time passes run with -short: the same hour costs twenty times as
// much. Pebble checks more in such a build, too, and each shard's schedule reads from it
// every ten seconds.
//
// Go 1.26 sometimes crashes in the race detector (raceacquirectx, racereleasemergeg) when
// timers of a bubble fire on two processors at once. TestMain therefore allows only one.
const raceEnabled = true
