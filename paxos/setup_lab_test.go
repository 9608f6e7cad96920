package paxos_test

import (
	"context"
	"testing"

	"synod/engine"
	"synod/engine/enginetest"
	"synod/engine/explore"
	"synod/paxos"
)

// paperRules is the paper's rules as a student would write them.
var paperRules = paxos.Own{
	Promise: func(has paxos.Acceptor, m paxos.Prepare) (paxos.Acceptor, *paxos.Promise) {
		if !has.Promised.Less(m.N) {
			return has, nil
		}
		has.Promised = m.N
		return has, &paxos.Promise{N: m.N, Voted: has.Voted}
	},
	Vote: func(has paxos.Acceptor, m paxos.Accept) (paxos.Acceptor, *paxos.Accepted) {
		if m.N.Less(has.Promised) {
			return has, nil
		}
		has.Promised, has.Voted = m.N, paxos.Vote{Ballot: m.N, Value: m.Value}
		return has, &paxos.Accepted{N: m.N, Value: m.Value}
	},
	Keep: func(kept, reported paxos.Vote) paxos.Vote {
		if kept.Ballot.Less(reported.Ballot) {
			return reported
		}
		return kept
	},
	Value: func(wish string, kept paxos.Vote) string {
		if kept.Cast() {
			return kept.Value
		}
		return wish
	},
	Learn: func(heard []paxos.Count, acceptors int) string {
		for _, c := range heard {
			if 2*c.Voters > acceptors {
				return c.Vote.Value
			}
		}
		return ""
	},
}

// paperRulesWith returns paperRules with one modification.
func paperRulesWith(change func(o *paxos.Own)) paxos.Own {
	o := paperRules
	change(&o)
	return o
}

// User code that follows the paper yields exactly the paper's states. Typical mistakes yield a
// counterexample.
func TestLabFindsMistakesInUserCode(t *testing.T) {
	two := enginetest.Setup{Settings: "learners=0", Network: engine.SentSet, Menu: engine.Menu{NoFire: true}, Calls: "P1 propose pear, P2 propose apple"}
	heard := two
	heard.Settings, heard.Calls = "learners=1", "P1 propose pear"
	late := two
	late.Settings, late.Calls = "proposers=3", "P3 propose plum"
	late.Start = "A1 voted 1.P1 pear, A2 voted 1.P2 apple, A3 voted 1.P2 apple"
	for _, test := range []struct {
		name     string
		own      paxos.Own
		setup    enginetest.Setup
		property string
		steps    int // counterexample length; 0 if the property holds
	}{
		{"all of it copied", paperRules, two, "all", 0},
		{"copied, with a learner", paperRules, heard, "all", 0},
		{"copied, with votes to adopt", paperRules, late, "all", 0},
		{"votes below its promise", paperRulesWith(func(o *paxos.Own) {
			o.Vote = func(has paxos.Acceptor, m paxos.Accept) (paxos.Acceptor, *paxos.Accepted) {
				has.Voted = paxos.Vote{Ballot: m.N, Value: m.Value}
				return has, &paxos.Accepted{N: m.N, Value: m.Value}
			}
		}), two, "AGREE", 14},
		{"forgets to report its vote", paperRulesWith(func(o *paxos.Own) {
			o.Promise = func(has paxos.Acceptor, m paxos.Prepare) (paxos.Acceptor, *paxos.Promise) {
				if !has.Promised.Less(m.N) {
					return has, nil
				}
				has.Promised = m.N
				return has, &paxos.Promise{N: m.N}
			}
		}), two, "AGREE", 14},
		{"takes the first vote reported", paperRulesWith(func(o *paxos.Own) {
			o.Keep = func(kept, reported paxos.Vote) paxos.Vote {
				if kept.Cast() {
					return kept
				}
				return reported
			}
		}), late, "AGREE", 7},
		{"adds votes up", paperRulesWith(func(o *paxos.Own) {
			o.Learn = func(heard []paxos.Count, _ int) string { return heard[0].Vote.Value }
		}), heard, "LEARN", 7},
		{
			"does nothing",
			paxos.Own{Promise: func(has paxos.Acceptor, _ paxos.Prepare) (paxos.Acceptor, *paxos.Promise) { return has, nil }},
			two,
			paxos.AsThePaper,
			2,
		},
	} {
		t.Run(test.name, func(t *testing.T) {
			w := test.setup.World(t, paxos.Lab(test.own))
			r, err := explore.Search(context.Background(), w, explore.Options{Property: test.property})
			if err != nil {
				t.Fatal(err)
			}
			if (r.Broken != nil) != (test.steps > 0) || len(r.Trace) != test.steps {
				t.Errorf("got violation %v after %d steps (%s), want %d steps\n%s", r.Broken, len(r.Trace), r.Why, test.steps, enginetest.Lines(r.Trace))
			}
			if test.steps > 0 {
				return
			}
			paper := test.setup
			paper.Off = "own-part"
			right, err := explore.Search(context.Background(), paper.World(t, paxos.Lab(test.own)), explore.Options{Property: "all"})
			if err != nil || right.States != r.States || right.Steps != r.Steps {
				t.Errorf("got %d states and %d steps, want %d and %d as with the paper's rules (error: %v)", r.States, r.Steps, right.States, right.Steps, err)
			}
		})
	}
}
