package engine_test

import (
	"fmt"
	"testing"

	"synod/engine"
)

// An explained step lists the quorums that nodes counted and those behind derived facts.
func TestExplainedStepListsQuorums(t *testing.T) {
	know := func(fx *engine.Effects) { fx.Fact("known", "k", "x") }
	p := newProbes(reactions{
		"a a.1 put x": know,
		"b b.1 put x": func(fx *engine.Effects) { know(fx); fx.Quorum("a", "c") },
	}, "a", "b", "c")
	p.Facts = []engine.FactKind{{ID: "known"}, {ID: "twice", Quorum: func(before engine.Facts, f engine.Fact) (who []engine.NodeID) {
		for g := range before.With("known", f.Key) {
			who = append(who, g.Node)
		}
		return who
	}}}
	w := play(t, newWorld(t, p, engine.Config{}), "call a put x")
	c, _ := engine.ParseChoice("call b put x")
	s, err := w.Explain(c)
	if err != nil {
		t.Fatal(err)
	}
	var quorums []string
	for _, q := range s.Quorums {
		quorums = append(quorums, fmt.Sprintf("%s:%v", q.By, q.Nodes))
	}
	checkEqual(t, "quorums", fmt.Sprint(quorums), "[b:[a c] :[b a]]")
	var plain engine.Step
	if err := w.Try(c, &plain); err != nil || len(plain.Quorums) > 0 {
		t.Errorf("without Explain: got quorums %v and error %v, want none", plain.Quorums, err)
	}
}
