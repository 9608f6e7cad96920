package paxos

import (
	"synod/engine"
	"synod/paxos/members"
)

// schema declares the fields and keys that expressions can refer to.
func (c *cluster) schema() engine.Schema {
	ballots, votes := engine.Form("{n}.{proposer}"), engine.Form("{n}.{proposer} {word}")
	if !c.uniqueBallots {
		ballots, votes = ballots+"|{n}", votes+"|{n} {word}"
	}
	return engine.Schema{
		Fields: map[string]engine.FieldForms{
			"proposer": {
				"tried": ballots, "seen": ballots, "phase": "idle", "preparing": engine.AnyWord,
				"accepting": engine.AnyWord, "knows": engine.AnyWord, "promises": members.CountForm,
				"accepted": members.CountForm, "reported": votes, "pause": "{n} ticks",
			},
			"acceptor": {"promised": ballots, "voted": votes},
			"learner":  {"heard": engine.AnyText, "learnt": engine.AnyWord},
		},
		FactKeys: map[string]engine.Form{
			factProposed: engine.NoKey, factLearnt: engine.NoKey, factPromise: ballots, factFree: ballots,
			factBound: ballots, factVote: ballots, factChosen: ballots,
		},
		MessageKeys: ballots,
		Learners:    []string{"learner", "proposer"},
	}
}
