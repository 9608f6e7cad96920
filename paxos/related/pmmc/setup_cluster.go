package pmmc

import (
	"synod/engine"
	"synod/engine/variant"
	"synod/paxos/ballot"
	"synod/paxos/members"
	"synod/quorum/sets"
)

// cluster is the immutable configuration that all nodes share.
type cluster struct {
	clients, replicas, leaders, acceptors members.Group
	quorum                                sets.System
	window                                int
	scoutAtOnce                           bool // a pre-empted leader spawns a new scout immediately
	asksForDecisions                      bool // a repeated proposal has the decision repeated; needless if every message stays deliverable
	acceptance                            ballot.Rules
	corrections                           variant.Corrections
	// Rules that can be switched off.
	adoptPmax, oneCommand, sameBallot, inOrder, performOnce bool
}

func newCluster(cfg engine.Config) *cluster {
	f := cfg.Int("failures")
	c := &cluster{
		clients:     members.Named("k", cfg.Int("clients")),
		replicas:    members.Named("R", f+1),
		leaders:     members.Named("L", f+1),
		acceptors:   members.Named("A", 2*f+1),
		quorum:      sets.Majority(2*f + 1),
		window:      cfg.Int("window"),
		scoutAtOnce: cfg.Word("scouting") == "at-once",
		corrections: cfg.Corrections(),
		acceptance: ballot.Rules{
			Answer: ballot.Always, EqualOnly: true, RaiseOnAccept: true, KeepHighestVote: true,
			CheckPromise: cfg.On("accept-equal-ballot"),
		},
		adoptPmax:   cfg.On("adopt-pmax"),
		oneCommand:  cfg.On("one-command-a-slot"),
		sameBallot:  cfg.On("count-same-ballot"),
		inOrder:     cfg.On("perform-in-order"),
		performOnce: cfg.On("perform-once"),
	}
	c.asksForDecisions = cfg.Network != engine.SentSet && c.corrections.Has("ask-for-decision")
	return c
}

// scoutOf returns the node ID of a leader's scout.
func scoutOf(leader engine.NodeID) engine.NodeID { return "S" + leader[1:] }

// commanderOf returns the node ID of a leader's commander.
func commanderOf(leader engine.NodeID) engine.NodeID { return "C" + leader[1:] }

// leaderOf returns the leader that a scout or commander belongs to.
func leaderOf(thread engine.NodeID) engine.NodeID { return "L" + thread[1:] }

// formatCount formats the progress of s towards a quorum, such as "1 of 2".
func (c *cluster) formatCount(s sets.Set) string { return members.Count(s, c.quorum) }
