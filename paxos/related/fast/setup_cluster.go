package fast

import (
	"strconv"

	"synod/engine"
	"synod/paxos/ballot"
	"synod/paxos/members"
	"synod/quorum/sets"
)

// Aliases for the types that the Paxos variants share.
type (
	// Ballot is a ballot number; By is the coordinator that leads it.
	Ballot = ballot.Ballot
	// Vote is a value accepted in a ballot.
	Vote = ballot.Vote
	set  = sets.Set
)

// cluster is the immutable configuration that all nodes share.
type cluster struct {
	coordinators, proposers, acceptors, learners members.Group
	// Any classic quorum must intersect any two fast quorums in a common acceptor.
	classicQuorum, fastQuorum sets.System
	waitForMore               bool // a coordinator waits for more than a quorum of promises
	// Rules that can be switched off; see rules.txt.
	checkPromise, voteOnce, fastQuorumsRule bool
}

func newCluster(cfg engine.Config) (*cluster, error) {
	c := &cluster{
		coordinators:    members.Named("C", cfg.Int("coordinators")),
		proposers:       members.Named("P", cfg.Int("proposers")),
		acceptors:       members.Named("A", cfg.Int("acceptors")),
		learners:        members.Named("L", cfg.Int("learners")),
		waitForMore:     cfg.Bool("wait"),
		checkPromise:    cfg.On("check-promise"),
		voteOnce:        cfg.On("vote-once"),
		fastQuorumsRule: cfg.On("fast-quorums-rule"),
	}
	var err error
	if c.classicQuorum, err = members.Quorums(cfg, "classic", "A", len(c.acceptors)); err != nil {
		return nil, err
	}
	if cfg.Word("fast") == smallestFastQuorums {
		c.fastQuorum = sets.FastFor(c.classicQuorum)
		return c, nil
	}
	c.fastQuorum, err = members.Quorums(cfg, "fast", "A", len(c.acceptors))
	return c, err
}

// smallestFastQuorums is the parameter value that selects the smallest fast quorums that are safe
// with the classic ones.
const smallestFastQuorums = "enough"

// isFast reports whether b is a fast ballot. That depends only on the round, so all nodes agree on
// which quorums apply.
func isFast(b Ballot) bool { return b.Round%2 == 1 }

// ballotKind returns "fast" or "classic".
func ballotKind(b Ballot) string {
	if isFast(b) {
		return "fast"
	}
	return "classic"
}

// quorumFor returns the quorum system that chooses values in ballot b.
func (c *cluster) quorumFor(b Ballot) sets.System {
	if isFast(b) {
		return c.fastQuorum
	}
	return c.classicQuorum
}

// formatCount formats the progress of the voters s towards a quorum of ballot b, such as "1 of 3".
func (c *cluster) formatCount(s set, b Ballot) string { return members.Count(s, c.quorumFor(b)) }

// formatSize returns the number of acceptors as text.
func (c *cluster) formatSize() string { return strconv.Itoa(len(c.acceptors)) }

// missingGuarantees returns "meeting-quorums" if the quorums do not intersect, so that the
// narration does not claim that they do.
func (c *cluster) missingGuarantees() []string {
	if len(c.configNotes()) > 0 {
		return []string{"meeting-quorums"}
	}
	return nil
}

// configNotes returns warnings about the configured quorums.
func (c *cluster) configNotes() []string {
	q, f, g, disjoint := sets.FastApart(c.classicQuorum, c.fastQuorum)
	if !disjoint {
		return nil
	}
	return []string{"A classic quorum (" + c.acceptors.Names(q) +
		") and two fast ones (" + c.acceptors.Names(f) + "; " + c.acceptors.Names(g) +
		") have no acceptor in common, so the classic quorum may be unable to tell which of two values was chosen."}
}
