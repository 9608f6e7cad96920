package apptest

import "testing"

// c2 is in line in both runs, although c1 has not learned that it holds the lock.
func TestLedgerDoesNotContrastTwoWaitsForALock(t *testing.T) {
	p := openPresetWith(t, 80, 24, "lock-in-etcd", Options{At: "10", NoRecord: true}).press("d", "1", "B")
	p.expect("c2's lock(door)", "no answer yet").expectNot("in line")
}
