package primarybackup

import (
	"fmt"
	"slices"
	"strconv"
	"strings"
	"unicode"

	"synod/engine"
	"synod/engine/variant"
	"synod/internal/prose"
	"synod/quorum/sets"
)

// settings is the parsed configuration. All nodes share it, and it is immutable.
type settings struct {
	switches
	authority      engine.NodeID
	members        []engine.NodeID
	clients        []engine.NodeID
	copies         int    // the replication factor: the initial ISR size; other members start empty
	minInSync      int    // the ISR size needed to accept an append (min.insync.replicas)
	push           bool   // records are sent without a fetch
	chain          bool   // each member forwards records to the next
	inPlace        bool   // a failed write is reported and left in place
	epochPerChange bool   // every ISR change starts an epoch
	deleteStale    bool   // a copy of an old epoch is deleted instead of catching up
	wipeStale      bool   // a member outside the ISR wipes its log before catching up
	partitionMode  string // how a leader handles unreachable members
	replacement    string // when a lost replica is replaced
	followerReads  bool   // followers also serve reads
	lease          int64  // the lease duration in ticks; 0 disables leases
	corrections    variant.Corrections
	isSteady       bool // clients resend unacknowledged appends, and records have origins
	isFile         bool // a steady HDFS or GFS: it shows a file, and idle timers rest
}

// switches records which rules are on. Each is named after its ID in rules.txt, which gives its
// source and the effect of turning it off.
type switches struct {
	// Leaders.
	waitForAll, stopBelowMin, maximalInSync, askAuthority, catchUpFirst, catchUpToEpoch, obeyLease bool
	// All members.
	truncateByEpoch, refuseOldEpoch, refuseOldLife, flushBeforeAck bool
	// The authority.
	cleanElection, eligibleLeaders, newEpoch, persistAuthority, staleStaysOut, waitForExpiry bool
}

func newSwitches(cfg engine.Config) switches {
	return switches{
		waitForAll:       cfg.On("wait-for-all"),
		stopBelowMin:     cfg.On("stop-below-min"),
		maximalInSync:    cfg.On("maximal-in-sync"),
		askAuthority:     cfg.On("ask-authority"),
		catchUpFirst:     cfg.On("catch-up-first"),
		catchUpToEpoch:   cfg.On("catch-up-to-epoch"),
		obeyLease:        cfg.On("obey-lease"),
		truncateByEpoch:  cfg.On("truncate-by-epoch"),
		refuseOldEpoch:   cfg.On("refuse-old-epoch"),
		refuseOldLife:    cfg.On("refuse-old-life"),
		flushBeforeAck:   cfg.On("flush-before-ack"),
		cleanElection:    cfg.On("clean-election"),
		eligibleLeaders:  cfg.On("eligible-leaders"),
		newEpoch:         cfg.On("new-epoch"),
		persistAuthority: cfg.On("persist-authority"),
		staleStaysOut:    cfg.On("stale-stays-out"),
		waitForExpiry:    cfg.On("wait-for-expiry"),
	}
}

func newSettings(cfg engine.Config) (*settings, error) {
	s := &settings{
		switches:       newSwitches(cfg),
		authority:      engine.NodeID(cfg.Word("authority-name")),
		members:        numberedIDs(cfg.Word("member-names"), cfg.Int("members")),
		clients:        numberedIDs("c", cfg.Int("clients")),
		minInSync:      cfg.Int("min-in-sync"),
		copies:         cfg.Int("copies"),
		push:           cfg.Word("replication") != "pull",
		chain:          cfg.Word("replication") == "chain",
		inPlace:        cfg.Word("on-failure") == "report",
		epochPerChange: cfg.Word("epochs") == "change",
		deleteStale:    cfg.Word("stale") == "delete",
		wipeStale:      cfg.Word("stale") == "empty",
		partitionMode:  cfg.Word("partitions"),
		replacement:    cfg.Word("replacement"),
		followerReads:  cfg.Word("reads") == "any",
		lease:          int64(cfg.Int("lease")),
		corrections:    cfg.Corrections(),
		isSteady:       cfg.Bool("steady"),
		isFile:         cfg.Bool("steady") && cfg.Word("stale") == "delete",
	}
	if s.inPlace && !s.deleteStale && s.corrections.Has("new-copies") { // such copies may differ anywhere, so none is a prefix of the leader's
		s.wipeStale = true
	}
	if s.copies == 0 {
		s.copies = len(s.members)
	}
	if err := validateNames(cfg); err != nil {
		return nil, err
	}
	return s, s.validate(len(cfg.Start))
}

// validate rejects parameters that conflict, and any start lines.
func (s *settings) validate(startLines int) error {
	bad := func(item, format string, args ...any) error {
		return &engine.ConfigError{Key: "params", Item: item, Err: fmt.Errorf(format, args...)}
	}
	switch n := len(s.members); {
	case s.copies > n:
		return bad("copies", "%d members start in sync, but there are only %d; expected 1 to %d", s.copies, n, n)
	case s.minInSync > n:
		return bad("min-in-sync", "%d members must be in sync, but there are only %d; expected 1 to %d", s.minInSync, n, n)
	case s.inPlace && (!s.push || s.chain):
		return bad("on-failure", "'report' applies only when the leader sends records to all members; expected replication: push")
	case s.deleteStale && !s.epochPerChange:
		return bad("stale", "'delete' needs an epoch that identifies stale copies; expected epochs: change")
	case startLines > 0:
		return &engine.ConfigError{Key: "start", Err: fmt.Errorf("a group starts empty; expected no start lines")}
	}
	return nil
}

// validateNames rejects node names that are not letters or that clash with the clients' prefix.
func validateNames(cfg engine.Config) error {
	for _, param := range []string{"member-names", "authority-name"} {
		name := cfg.Word(param)
		if name == "" || name == "c" || strings.ContainsFunc(name, func(r rune) bool { return r > 'z' || !unicode.IsLetter(r) }) {
			return &engine.ConfigError{Key: "params", Item: param,
				Err: fmt.Errorf("'%s' is not a valid name here; expected letters other than c, which names the clients", name)}
		}
	}
	return nil
}

// isMirroredQueue reports whether the group replicates like RabbitMQ. HDFS and GFS push records too, but along a
// chain and as in-place writes, respectively.
func (s *settings) isMirroredQueue() bool { return s.push && !s.chain && !s.inPlace }

func numberedIDs(prefix string, n int) []engine.NodeID {
	out := make([]engine.NodeID, n)
	for i := range out {
		out[i] = engine.NodeID(prefix + strconv.Itoa(i+1))
	}
	return out
}

// set is a bit set of members.
type set = sets.Set

func (s *settings) allMembers() set { return sets.First(len(s.members)) }

func (s *settings) indexOf(id engine.NodeID) int { return slices.Index(s.members, id) }

// setOf returns the set that contains only id, or the empty set if id is not a member.
func (s *settings) setOf(id engine.NodeID) set {
	if i := s.indexOf(id); i >= 0 {
		return sets.Of(i)
	}
	return 0
}

func (s *settings) idsOf(m set) []engine.NodeID {
	var out []engine.NodeID
	for _, i := range m.Members() {
		out = append(out, s.members[i])
	}
	return out
}

// formatSet formats members as "R1 R3", or "nobody".
func (s *settings) formatSet(m set) string {
	if m == 0 {
		return "nobody"
	}
	return prose.Join(s.idsOf(m), " ")
}

func (s *settings) allExcept(id engine.NodeID) []engine.NodeID {
	return s.idsOf(s.allMembers() &^ s.setOf(id))
}

// configNotes returns warnings about the consequences of the configuration.
func (s *settings) configNotes() []string {
	var notes []string
	if s.minInSync == 1 && len(s.members) > 1 {
		notes = append(notes, "min-in-sync is 1: a leader that is alone in sync acknowledges records that no other member has.")
	}
	if s.lease > 0 {
		notes = append(notes, fmt.Sprintf("Leases last %d ticks and are only as reliable as the clocks. "+
			"'wait N' advances all clocks, and 'clock %s +N' one of them.", s.lease, s.members[0]))
	}
	if s.lease == 1 {
		notes = append(notes, "A lease of 1 tick cannot be renewed before it expires, so some requests fail at every tick.")
	}
	switch {
	case s.followerReads && s.inPlace:
		notes = append(notes, "Every member serves reads from its whole log, including records that the others lack.")
	case s.followerReads:
		notes = append(notes, "Every member serves reads from the records it knows to be committed, so a read may be stale.")
	}
	return notes
}
