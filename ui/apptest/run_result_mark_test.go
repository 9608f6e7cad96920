package apptest

import "testing"

func TestFailingRunShowsNoInternalWords(t *testing.T) {
	p := start(t, 80, 24, clusterOptions(t, "multi-paxos -lease-expires", Options{})).pressAndWait("w").press("enter")
	for range 40 {
		p.press("right").expectNot("missing-rule", "cannot be ordered")
	}
	p.expect("The end.").expectWrapped("c1 reads nothing, although c2's put(fruit, fig) had finished.")
}
