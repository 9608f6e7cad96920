package zab

import (
	"strconv"

	"synod/engine"
	"synod/engine/variant"
	"synod/paxos/members"
	"synod/quorum/sets"
)

// cluster is the immutable configuration that all nodes share. It is not part of their encoded
// state.
type cluster struct {
	switches
	peers, clients   members.Group
	quorum           sets.System
	startsWithLeader bool   // the run starts in epoch 1, led by p1
	oracle           bool   // a peer that starts looking becomes leader without a vote
	catchUpBy        string // how to synchronize a follower whose history diverges
	hasTree          bool   // servers keep a data tree, and clients take locks
	resource         bool   // there is a resource that the lock protects
	hasFIFOLinks     bool
	committedLog     int // how many recent transactions the leader keeps in memory
	corrections      variant.Corrections
}

// switches records which rules are on. Each field is named after the rule's ID in rules.txt, which
// cites its source and describes the behaviour without it.
type switches struct {
	bestHistoryLeads, neverBehind, acceptOnce, persistEpoch, persistHistory bool
	truncateUnseen, waitForQuorum, waitForNewLeader                         bool
	refuseBehind, guidInName, watchNextLower, checkToken                    bool
}

// Guarantees that some explanations assume.
const (
	guaranteeOneHistory = "one-history" // all peers deliver the same sequence of transactions
	guaranteeFIFO       = "fifo"        // links preserve message order
)

// lostGuarantees returns the guarantees that do not hold with these rules on this network.
func (s switches) lostGuarantees(network engine.Network) (out []string) {
	ordered := network == engine.Fifo
	if !ordered {
		out = append(out, guaranteeFIFO)
	}
	if !ordered || !s.neverBehind || !s.acceptOnce || !s.persistEpoch ||
		!s.persistHistory || !s.truncateUnseen || !s.waitForQuorum || !s.waitForNewLeader {
		out = append(out, guaranteeOneHistory)
	}
	return out
}

func newCluster(cfg engine.Config) *cluster {
	return &cluster{
		switches: switches{
			bestHistoryLeads: cfg.On("best-history-leads"),
			neverBehind:      cfg.On("never-behind"),
			acceptOnce:       cfg.On("accept-once"),
			persistEpoch:     cfg.On("persist-epoch"),
			persistHistory:   cfg.On("persist-history"),
			truncateUnseen:   cfg.On("truncate-unseen"),
			waitForQuorum:    cfg.On("wait-for-quorum"),
			waitForNewLeader: cfg.On("wait-for-newleader"),
			refuseBehind:     cfg.On("refuse-behind") && (!cfg.Bool("tree") || cfg.Corrections().Has("report-zxid")),
			guidInName:       cfg.On("guid-in-name"),
			watchNextLower:   cfg.On("watch-next-lower"),
			checkToken:       cfg.On("check-token"),
		},
		peers:            members.Named("p", cfg.Int("peers")),
		clients:          members.Named("c", cfg.Int("clients")),
		quorum:           sets.Majority(cfg.Int("peers")),
		startsWithLeader: cfg.Word("begin") == "led",
		oracle:           cfg.Word("election") == "oracle",

		catchUpBy:    cfg.Word("catch-up"),
		committedLog: cfg.Int("committed-log"),
		hasTree:      cfg.Bool("tree"),
		resource:     cfg.Bool("resource"),
		hasFIFOLinks: cfg.Network == engine.Fifo,
		corrections:  cfg.Corrections(),
	}
}

func itoa(n int) string { return strconv.Itoa(n) }
