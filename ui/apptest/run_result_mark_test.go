package apptest

import "testing"

func TestFailingRunShowsNoInternalWords(t *testing.T) {
	for cluster, harm := range map[string]string{
		"paxos -adopt-highest-vote":  "Agreement violated",
		"multi-paxos -lease-expires": "c1 reads nothing, although c2's put(fruit, fig) had finished.",
	} {
		p := start(t, 80, 24, clusterOptions(t, cluster, Options{})).pressAndWait("w").press("enter")
		for range 40 {
			p.press("right").expectNot("missing-rule", "cannot be ordered")
		}
		p.expect("The end.").expectWrapped(harm)
	}
}
