package multipaxos

import (
	"fmt"
	"slices"
	"strconv"

	"synod/engine"
	"synod/engine/variant"
	"synod/internal/usertext"
	"synod/paxos/ballot"
	"synod/paxos/members"
	"synod/quorum/sets"
)

// maxNodes is the maximum number of nodes per role.
const maxNodes = 5

// cluster is the immutable configuration that all nodes share.
type cluster struct {
	switches
	clients, servers, acceptors members.Group
	candidates                  int          // how many of the servers ever try to lead
	initialVoters               set          // the initial configuration
	acceptance                  ballot.Rules // guards for promising and voting
	nacks                       bool
	shareHosts                  bool // each server has the acceptor with its number on its host

	window        int  // α: how many slots may be in progress
	fillWithNoOps bool // fill gaps with no-ops even if commands are queued
	sendDecides   bool // the leader broadcasts each decision
	corrections   variant.Corrections
	commitIndex   bool  // the leader sends a commit index with each Accept
	timeout       int64 // election timeout in ticks; 0 means that the timer may fire at any time

	leases     bool  // a leader with a lease answers reads locally
	leaseTicks int64 // lease duration
	resource   bool  // there is a resource that lock holders write to

	resendsOverdue bool // a heartbeat resends only the Accepts that were open at the previous one
	announces      bool // a new leader sends a heartbeat to the clients
	opensWithLog   bool // see setup_opening.go
}

func newCluster(cfg engine.Config) (*cluster, error) {
	n := cfg.Int("servers")
	c := &cluster{
		switches:      newSwitches(cfg),
		clients:       members.Named("c", cfg.Int("clients")),
		servers:       members.Named("S", n),
		acceptors:     members.Named("A", n),
		candidates:    cfg.Int("candidates"),
		initialVoters: sets.First(n),
		acceptance:    newAcceptorRules(cfg),
		nacks:         cfg.Bool("nacks"),
		shareHosts:    cfg.Bool("hosts"),
		window:        cfg.Int("window"),
		fillWithNoOps: cfg.Word("gaps") == "no-op",
		sendDecides:   cfg.Word("commit") == "decide",
		corrections:   cfg.Corrections(),
		commitIndex:   cfg.Word("commit") == "index",
		timeout:       int64(cfg.Int("timeout")),
		leases:        cfg.Word("reads") == "lease",
		leaseTicks:    int64(cfg.Int("lease")),
		resource:      cfg.Bool("resource"),
	}
	c.resendsOverdue = cfg.Word("resend") == "overdue"
	c.announces = cfg.Bool("announce")
	c.opensWithLog = cfg.Word("opening") == "log" && c.shareHosts && n > 1 && len(cfg.Start) == 0 && len(cfg.Off) == 0
	if c.candidates == 0 {
		c.candidates = n
	}
	if words := cfg.Words("voters"); cfg.Word("voters") != "all" {
		if err := c.validateVoters(words); err != nil {
			return nil, &engine.ConfigError{Key: "params", Item: "voters", Err: err}
		}
		c.initialVoters = c.acceptorSet(words)
	}
	return c, nil
}

// validateVoters returns an error unless words is a non-empty list of acceptor names.
func (c *cluster) validateVoters(words []string) error {
	if len(words) == 0 {
		return fmt.Errorf("there are no voters; expected all, or a list such as A1 A2 A3")
	}
	for _, w := range words {
		if !slices.Contains(c.acceptors, engine.NodeID(w)) {
			return fmt.Errorf("there is no acceptor '%s'; expected %s", w, usertext.Nearest(w, c.acceptors.Words(c.acceptors.All())))
		}
	}
	return nil
}

// acceptorSet returns the set of the named acceptors.
func (c *cluster) acceptorSet(words []string) (s set) {
	for _, w := range words {
		s |= c.acceptors.Bit(engine.NodeID(w))
	}
	return s
}

// set is a bit set of acceptors.
type set = sets.Set

// isMajority reports whether s contains more than half of the voters.
func isMajority(s, voters set) bool { return 2*(s&voters).Size() > voters.Size() }

// formatCount formats the progress of s towards a majority of the voters, such as "1 of 2".
func formatCount(s, voters set) string {
	return strconv.Itoa((s & voters).Size()) + " of " + strconv.Itoa(voters.Size()/2+1)
}

// serverIndex returns the position of the named server, or -1 if there is none.
func (c *cluster) serverIndex(name string) int { return c.servers.Index(engine.NodeID(name)) }

// switches records which rules are enabled. rules.txt has each rule's source and describes the
// faulty variant.
type switches struct {
	// Acceptors. The rule check-promise is in cluster.acceptance.
	persistPromise, persistVote bool
	matchBallot                 bool
	reportTruncation            bool
	leaseBinds                  bool
	// Leaders.
	adoptHighestVote bool
	leaseExpires     bool
	// Replicas, and the resource that relies on them.
	executeInOrder bool
	exactlyOnce    bool
	configWaits    bool
	checkToken     bool
}

func newSwitches(cfg engine.Config) switches {
	return switches{
		persistPromise:   cfg.On("persist-promise"),
		persistVote:      cfg.On("persist-vote"),
		matchBallot:      cfg.On("match-ballot"),
		reportTruncation: cfg.On("report-truncation"),
		leaseBinds:       cfg.On("lease-binds"),
		adoptHighestVote: cfg.On("adopt-highest-vote"),
		leaseExpires:     cfg.On("lease-expires"),
		executeInOrder:   cfg.On("execute-in-order"),
		exactlyOnce:      cfg.On("exactly-once"),
		configWaits:      cfg.On("config-waits"),
		checkToken:       cfg.On("check-token"),
	}
}

// Guarantees that a configuration can lack. The narration in rules.txt depends on them.
const (
	soundReports = "sound-reports" // a majority's promises reveal every value that may be chosen
	oneValue     = "one-value"     // at most one value is chosen per slot
)

// hasSoundReports reports whether this configuration provides the guarantee soundReports.
func (s switches) hasSoundReports(a ballot.Rules) bool {
	return a.CheckPromise && s.persistPromise && s.persistVote && s.reportTruncation
}

// missingGuarantees returns the guarantees that this configuration does not provide.
func (s switches) missingGuarantees(a ballot.Rules) (out []string) {
	reports := s.hasSoundReports(a)
	if !reports {
		out = append(out, soundReports)
	}
	if !reports || !s.adoptHighestVote || !s.configWaits || !s.matchBallot {
		out = append(out, oneValue)
	}
	return out
}

// newAcceptorRules returns the acceptor guards: promise only above the current promise, and vote
// only at or above it.
func newAcceptorRules(cfg engine.Config) ballot.Rules {
	return ballot.Rules{Answer: ballot.Strict, CheckPromise: cfg.On("check-promise"), RaiseOnAccept: true}
}

// formatSender returns the possessive of a message's sender in a sentence about the host of a server:
// "S2's", or "its own" if the sender is on that host.
func (c *cluster) formatSender(server, from engine.NodeID, fx *engine.Effects) string {
	switch {
	case !fx.Explaining():
		return ""
	case c.shareHosts && (from == server || c.acceptors.Index(from) == c.servers.Index(server)):
		return "its own"
	}
	return string(from) + "'s"
}
