package lwt

import (
	"synod/engine"
	"synod/engine/variant"
	"synod/paxos/ballot"
	"synod/paxos/members"
	"synod/quorum/sets"
)

// Aliases for the types that the Paxos variants share.
type (
	// Ballot numbers a Paxos instance; By is the coordinator that runs it. In Cassandra it is a
	// timestamp with a unique suffix.
	Ballot = ballot.Ballot
	// Vote is an update, or the empty proposal, with its ballot.
	Vote = ballot.Vote
	set  = sets.Set
)

// rowValue returns the row's value after the write v: [Nothing] for no write or a tombstone.
func rowValue(v Vote) string {
	if !v.Cast() || v.Value == Tombstone {
		return Nothing
	}
	return v.Value
}

// cluster is the immutable configuration that all nodes share.
type cluster struct {
	coordinators, replicas members.Group
	quorum                 sets.System
	version2               bool // use version 2 of the protocol
	corrections            variant.Corrections
	awaitCommit            bool // the client's response waits for the commit
	onlyQuorum             bool // a coordinator contacts one quorum, which rotates by round
	// Rules that can be switched off; see rules.txt.
	checkPromise, finishInProgress, commitBeforeNext, emptyProposal, emptyScrubs,
	honestOutcome, incompletePromises, eachVoter, repairRow bool
}

func newCluster(cfg engine.Config) (*cluster, error) {
	c := &cluster{
		coordinators:       members.Named("X", cfg.Int("coordinators")),
		replicas:           members.Named("R", cfg.Int("replicas")),
		version2:           cfg.Word("version") == "v2",
		corrections:        cfg.Corrections(),
		awaitCommit:        cfg.Word("commit") == "quorum",
		onlyQuorum:         cfg.Word("contact") == "quorum",
		checkPromise:       cfg.On("check-promise"),
		finishInProgress:   cfg.On("finish-in-progress"),
		commitBeforeNext:   cfg.On("commit-before-next"),
		emptyProposal:      cfg.On("empty-proposal"),
		emptyScrubs:        cfg.On("empty-scrubs"),
		honestOutcome:      cfg.On("honest-outcome"),
		incompletePromises: cfg.On("incomplete-promises"),
		eachVoter:          cfg.On("each-voter"),
		repairRow:          cfg.On("repair-row"),
	}
	var err error
	c.quorum, err = members.Quorums(cfg, "quorum", "R", len(c.replicas))
	return c, err
}

// recipients returns the replicas that a coordinator contacts in ballot n.
func (c *cluster) recipients(n Ballot) set {
	if !c.onlyQuorum {
		return c.replicas.All()
	}
	return members.InTurn(c.quorum, c.coordinators.Index(n.By), n.Round)
}

// formatCount formats the progress of s towards a quorum, such as "1 of 2".
func (c *cluster) formatCount(s set) string { return members.Count(s, c.quorum) }
