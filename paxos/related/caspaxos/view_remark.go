package caspaxos

import (
	"slices"
	"strings"

	"synod/engine"
	"synod/engine/declare/progress"
	"synod/internal/prose/ranked"
)

// remarkOn implements [declare.Display.RemarkOn]. It says that a compare-and-set fails, both when the proposer finds
// another state and when it responds. The rules do not: to them it is a change like any other.
func remarkOn(step *engine.Step, _ string, _ func() progress.Recollection) ranked.Text {
	id := step.Choice.Actor()
	p, isProposer := step.From.Node(id).(proposer)
	if !isProposer {
		return nil
	}

	after := step.After(id).(proposer)
	responds := slices.ContainsFunc(step.Whys, func(why engine.Why) bool { return why.Rule == "changed" })
	switch {
	case p.phase != accepting && after.phase == accepting:
		return after.describeMismatch(id)
	case responds:
		return p.describeMismatch(id)
	}
	return nil
}

// describeMismatch returns why the compare-and-set that the proposer has proposed changes nothing. It returns nil for
// one that matches, and for any other operation.
func (p proposer) describeMismatch(id engine.NodeID) ranked.Text {
	words, found := strings.Fields(p.change), stateOf(p.best)
	if words[0] != "cas" || words[1] == found {
		return nil
	}
	return ranked.New(ranked.Risk, "The comparison fails: "+string(id)+" expected "+words[1]+", but found "+found+".")
}
