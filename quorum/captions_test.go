package quorum

import (
	"slices"
	"testing"

	"synod/engine"
	"synod/engine/enginetest"
)

func TestCaptionsNameTheCountersThatTheCardsShow(t *testing.T) {
	const (
		first  = "call c1 put k fig via dev1\ndeliver c1>dev1\n"
		second = "call c2 put k pear via dev1\ndeliver c2>dev1\n"
		third  = "call c3 put k plum via dev2\ndeliver c3>dev2\n"
	)
	for _, c := range []struct{ before, step, rule, want string }{
		{first + third, "deliver dev1>dev2", "replica-siblings", "dev1's counter"},
		{first + second + third, "deliver dev1>dev2 put c2.1", "replica-siblings", "dev1's writes"}, // pear is [0 0 0]+dev1:2
		{"call c1 put k fig via dev2", "deliver c1>dev2", "new-version", "a counter each for dev1, dev2 and dev3"},
		{third + "crash dev2 lose=disk\nrestart dev2\ncall c1 put k fig via dev2", "deliver c1>dev2", "new-version",
			"a counter each for dev1, dev2, dev3 and dev2'"},
	} {
		w := enginetest.Setup{Settings: "clients=3", Before: c.before}.World(t, Protocol())
		step, err := w.Explain(enginetest.Choice(t, c.step))
		if err != nil {
			t.Fatal(err)
		}

		hasWording := func(why engine.Why) bool { return why.Rule == c.rule && slices.Contains(why.Args, c.want) }
		if !slices.ContainsFunc(step.Whys, hasWording) {
			t.Errorf("%s: got %v, want the rule %s with %q", c.step, step.Whys, c.rule, c.want)
		}
	}
}
