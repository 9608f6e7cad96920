package raft

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"synod/engine"
	"synod/engine/declare/subject"
	"synod/internal/persistent"
	"synod/paxos/internal/guarded"
	"synod/paxos/internal/votes"
)

// Fact kinds. Properties read them; nodes cannot.
const (
	factLeads         = "leads"     // the node won the term, with this log
	factStored        = "stored"    // the node stored the entry index.term; the value is the log up to it
	factCommitted     = "committed" // the leader committed the entry at the index
	factApplied       = "applied"   // the node applied the entry at the index
	factAcked         = "acked"     // the node acknowledged the entry at the index to a client
	factOwner         = "owner"     // the key with this token is the oldest under its lock
	factHolds         = "holds"     // the client believes it owns the lock, with this token
	factDelivered     = "delivered" // the client received the message, with this delivery tag
	factWorked        = "worked"    // the client finished processing the message
	factChange        = "change"    // the leader proposed these members, having heard from these servers
	factRemoved       = "removed"   // the node removed the message from the queue
	factLeaseExtended = "given"     // the leader extended the lease to this time on its clock
	factLeaseRevoked  = "ended"     // the leader revoked the lease at this time on its clock
)

func factKinds() []engine.FactKind {
	return append([]engine.FactKind{
		{ID: factLeads, Glyph: "♛", Milestone: true, Decision: "elected", Says: "{node} is elected leader of term {key}", Less: byTerm},
		{ID: factStored, Done: "written", Says: "{node} stores {value}", FormatValue: describeLastEntry},
		{ID: factCommitted, Done: "committed", Glyph: "★", Milestone: true, Decision: "committed",
			Says: "{node} commits index {key}: {value}", FormatValue: describeLastEntry},
		{ID: factApplied, Done: "applied", Says: "{node} applies index {key}: {value}", FormatValue: describeLastEntry},
		{ID: factAcked, Done: "acknowledged", Glyph: "✓", Says: "{node} acknowledges index {key} to a client: {value}",
			FormatValue: describeLastEntry},
		{ID: factOwner, Says: "{value}, {key}, is the oldest key"},
		{ID: factHolds, Glyph: "⚿", Milestone: true, Says: "{node} believes that it holds the lock, with {value} and {key}"},
		{ID: factDelivered, Done: "delivered", Milestone: true, Says: "{node} receives {key}, with delivery tag {value}"},
		{ID: factWorked, Says: "{node} has processed {key}"},
		{ID: factChange, Done: "changed", Milestone: true, Says: "{node} changes the members to {value}", FormatValue: describeChange},
		{ID: factLeaseExtended, Says: "{node} extends lease {key} until {value}"},
		{ID: factLeaseRevoked, Done: "revoked", Milestone: true, Says: "{node} revokes lease {key} at {value}"},
		{ID: factRemoved, Done: "removed", Glyph: "✂", Says: "{key} is removed from the queue"},
	}, guarded.Facts()...)
}

const figure3Source = "Ongaro & Ousterhout 2014, figure 3"

// properties returns the invariants of figure 3 of the paper, those of the state machine, and the
// reachability goals. Package presets adds the properties of client histories.
func (c *cluster) properties() []engine.Property {
	all := append(c.figure3Properties(), c.stateMachineProperties()...)
	if c.reconfigurable {
		all = append(all, engine.Property{ID: "QUORUM-KEPT", Name: "a change leaves a majority", Breach: "a lost majority",
			Short: "majority left", Source: "etcd documentation, FAQ",
			Statement: "A leader changes the configuration only if the servers that it has heard from are a " +
				"majority of the new one, or if it adds a second voter.",
			OnNode: checkQuorumKept})
	}
	all = append(all, noPanicProperty())
	if c.resource {
		all = append(all, guarded.Properties()...)
	}
	return append(all,
		reachabilityGoal("SOME-LEADER", "a leader is elected", figure3Source, "Some server wins an election.", factLeads, votes.Reached),
		reachabilityGoal("SOME-COMMITTED", "an entry is committed", figure3Source,
			"Some entry is committed.", factCommitted, votes.Reached),
		reachabilityGoal("SOME-LATER", "a later leader is elected", figure3Source,
			"A server wins an election after an entry has been committed.", factLeads,
			func(before engine.Facts, _ engine.Fact) engine.Verdict {
				if before.Count(factCommitted) > 0 {
					return engine.Holds()
				}
				return engine.Verdict{}
			}))
}

// timedProperties returns the goals that cannot be reached without an election timeout because the
// run starts with a leader.
func timedProperties(nodes []engine.NodeSpec) []string {
	isLeader := func(n engine.NodeSpec) bool { s, ok := n.Node.(server); return ok && s.role == leader }
	if !slices.ContainsFunc(nodes, isLeader) {
		return nil
	}
	return []string{"SOME-LEADER", "SOME-LATER"}
}

// reachabilityGoal returns a property that some run should satisfy. It is checked on each new fact
// of the given kind.
func reachabilityGoal(id, name, source, statement, kind string, holds func(engine.Facts, engine.Fact) engine.Verdict) engine.Property {
	return engine.Property{ID: id, Name: name, Sometimes: true, Source: source, Statement: statement, Reads: []string{kind}, OnFact: holds}
}

func (c *cluster) figure3Properties() []engine.Property {
	return []engine.Property{
		{ID: "ONE-LEADER-PER-EPOCH", Name: "election safety", Short: "one leader", Source: figure3Source,
			Statement: "At most one leader is elected in each term.",
			Lacking:   "no second leader was elected", Reads: []string{factLeads}, OnFact: checkElectionSafety},
		{ID: "LEADER-APPEND-ONLY", Name: "leader append-only", Short: "append only", Source: figure3Source,
			Statement: "A leader never changes or removes entries of its own log.", OnNode: checkLeaderAppendOnly},
		{ID: "LOG-MATCH", Name: "log matching", Short: "logs match", Source: figure3Source,
			Statement: "If two logs have an entry with the same index and term, they are the same up to that entry.",
			Lacking:   "no entry reached a second log", Reads: []string{factStored}, OnFact: checkLogMatching},
		{ID: "LEADER-COMPLETE", Name: "leader completeness", Short: "complete", Source: figure3Source,
			Statement: "An entry that was committed in one term is in the log of every leader of a later term.",
			Lacking:   "no leader was elected after an entry was committed",
			Reads:     []string{factLeads, factCommitted}, OnFact: c.checkLeaderCompleteness},
		{ID: "SMS", Name: "state machine safety", Short: "same entries", Source: figure3Source,
			Statement: "No two servers apply different entries at one index.",
			Lacking:   "no two servers applied the same index", Reads: []string{factApplied}, OnFact: checkStateMachineSafety},
		{ID: "ACK-DURABLE", Name: "acknowledged entries are durable", Breach: "a lost write", Short: "durable",
			Source:    "Ongaro & Ousterhout 2014, extended version, §8",
			Statement: "Once an entry is acknowledged to a client, every leader of a later term has it.",
			Lacking:   "no leader was elected after an entry was acknowledged",
			Reads:     []string{factLeads, factAcked}, OnFact: c.checkAckDurable},
	}
}

// leaseProperties returns the invariants of leases with a TTL.
func (c *cluster) leaseProperties() []engine.Property {
	if !c.checksLeaseDuration() {
		return nil
	}
	return []engine.Property{{ID: "LEASE-KEPT", Name: "a lease lasts its TTL", Breach: "an early revocation",
		Short: "lease kept", Source: "etcd documentation, Lease API",
		Statement: "A leader revokes no lease before the expiry time that it has granted.",
		Reads:     []string{factLeaseRevoked}, OnFact: checkLeaseKept}}
}

// stateMachineProperties returns the properties of the configured state machine.
func (c *cluster) stateMachineProperties() []engine.Property {
	switch c.machine {
	case machineKeys:
		return append(c.leaseProperties(), []engine.Property{
			{ID: "LOCK-OWNER", Name: "the oldest key holds the lock", Breach: "a false lock holder",
				Short: "oldest key", Source: "etcd, client/v3/concurrency",
				Statement: "A client that believes it holds a lock has had the oldest key for it at some time.",
				Reads:     []string{factHolds}, OnFact: checkLockOwner},
			reachabilityGoal("SOME-LOCKED", "a lock is acquired", "etcd, client/v3/concurrency",
				"A client acquires a lock.", factHolds, votes.Reached),
		}...)
	case machineQueue:
		const source = "RabbitMQ documentation, Consumer Acknowledgements and Publisher Confirms"
		return []engine.Property{
			{ID: "AT-LEAST-ONCE", Name: "at-least-once processing", Breach: "a lost message", Short: "processed", Source: source,
				Statement: "A message is removed from the queue only after a consumer has processed it.",
				Reads:     []string{factRemoved}, OnFact: checkAtLeastOnce},
			reachabilityGoal("SOME-AGAIN", "a message is redelivered", source,
				"A message is delivered a second time.", factDelivered, checkRedelivered),
			reachabilityGoal("SOME-DONE", "a message is removed", source,
				"A message is removed from the queue.", factRemoved, votes.Reached),
		}
	}
	return nil
}

// describeChange formats the value of a factChange.
func describeChange(value string) string {
	after, _, _ := strings.Cut(value, heardSeparator)
	return strings.Replace(after, learnerSeparator, ", and the learners to ", 1)
}

// checkQuorumKept checks a configuration entry that a leader has just appended. Like etcd, it exempts
// the step from one voter to two, whose majority always needs the new server.
func checkQuorumKept(id engine.NodeID, before, after engine.Node) engine.Verdict {
	was, ok := before.(server)
	now, _ := after.(server)
	if !ok || was.role != leader || now.role != leader || now.lastConfigIndex(len(now.log)) <= len(was.log) {
		return engine.Verdict{}
	}
	voters, heard := now.latestConfig(len(now.log)).voters, was.recentlyActive|was.servers.Bit(id)
	if isMajority(heard, voters) || (was.config.Size() == 1 && voters.Size() == 2) {
		return engine.Holds()
	}
	return engine.Breaks(fmt.Sprintf("%s changes the voters to %s, but has heard only from %s",
		id, was.servers.Names(voters), was.servers.Names(heard)))
}

func checkLockOwner(before engine.Facts, fresh engine.Fact) engine.Verdict {
	for f := range before.With(factOwner, fresh.Key) {
		if f.Value == fresh.Value {
			return engine.Holds()
		}
	}
	return engine.Breaks(fmt.Sprintf("%s believes that it holds the lock, with %s and %s, which was never the oldest key",
		fresh.Node, fresh.Value, fresh.Key))
}

// checkAtLeastOnce counts, because the same text can be published more than once: each copy that
// leaves the queue needs a delivery of its own that a consumer finished.
func checkAtLeastOnce(before engine.Facts, fresh engine.Fact) engine.Verdict {
	removed, worked := map[string]bool{fresh.Value: true}, 0
	for f := range before.With(factRemoved, fresh.Key) {
		removed[f.Value] = true
	}
	for range before.With(factWorked, fresh.Key) {
		worked++
	}
	if worked >= len(removed) {
		return engine.Holds()
	}
	return engine.Breaks(fmt.Sprintf("%s removes %s from the queue before any consumer has processed it", fresh.Node, fresh.Key))
}

func checkRedelivered(before engine.Facts, fresh engine.Fact) engine.Verdict {
	for f := range before.With(factDelivered, fresh.Key) {
		if f.Value != fresh.Value {
			return engine.Holds()
		}
	}
	return engine.Verdict{}
}

func checkElectionSafety(before engine.Facts, fresh engine.Fact) engine.Verdict {
	for f := range before.With(factLeads, fresh.Key) {
		if f.Node != fresh.Node {
			return engine.Breaks(fmt.Sprintf("%s and %s both won term %s", f.Node, fresh.Node, fresh.Key))
		}
	}
	if before.Count(factLeads) == 0 {
		return engine.Verdict{}
	}
	return engine.Holds()
}

func checkLeaderAppendOnly(id engine.NodeID, before, after engine.Node) engine.Verdict {
	was, ok := before.(server)
	now, _ := after.(server)
	switch {
	case !ok || was.role != leader || now.role != leader || was.term != now.term:
		return engine.Verdict{}
	case persistent.CommonPrefix(was.log, now.log) < len(was.log):
		return engine.Breaks(fmt.Sprintf("%s leads term %d, but removes %s from its own log", id, was.term,
			was.log[persistent.CommonPrefix(was.log, now.log):].describe()))
	case len(now.log) == len(was.log):
		return engine.Verdict{}
	}
	return engine.Holds()
}

func checkLogMatching(before engine.Facts, fresh engine.Fact) engine.Verdict {
	verdict := engine.Verdict{}
	for f := range before.With(factStored, fresh.Key) {
		if f.Value != fresh.Value {
			return engine.Breaks(describeLogDifference(f, fresh))
		}
		verdict = engine.Holds()
	}
	return verdict
}

// describeLogDifference says where the logs of two factStored with one key differ.
func describeLogDifference(a, b engine.Fact) string {
	logA, logB := strings.Fields(a.Value), strings.Fields(b.Value)
	i := 0
	for i < len(logA)-1 && logA[i] == logB[i] {
		i++
	}
	return fmt.Sprintf("%s and %s both have an entry of term %d at index %d, but at index %d %s has %s and %s has %s",
		a.Node, b.Node, parseEntry(logA[len(logA)-1]).term, len(logA), i+1, a.Node,
		parseEntry(logA[i]).describe(), b.Node, parseEntry(logB[i]).describe())
}

func (c *cluster) checkLeaderCompleteness(before engine.Facts, fresh engine.Fact) engine.Verdict {
	return c.checkKeptByLaterLeaders(before, fresh, factCommitted)
}

func (c *cluster) checkAckDurable(before engine.Facts, fresh engine.Fact) engine.Verdict {
	return c.checkKeptByLaterLeaders(before, fresh, factAcked)
}

// checkKeptByLaterLeaders checks that each entry reported by a fact of the given kind is in the log
// of every later leader, whichever of the two facts is recorded first.
func (c *cluster) checkKeptByLaterLeaders(before engine.Facts, fresh engine.Fact, kind string) (verdict engine.Verdict) {
	if fresh.Kind == factLeads {
		log := strings.Fields(fresh.Value)
		for f := range before.Of(kind) {
			if why := describeLostEntry(fresh, log, f, lastTermWon(before, f.Node)); why != "" {
				return c.reportLostEntry(f, why)
			}
			verdict = engine.Holds()
		}
		return verdict
	}
	term := lastTermWon(before, fresh.Node)
	if !slices.ContainsFunc(c.servers, func(id engine.NodeID) bool { return lastTermWon(before, id) > term }) {
		return verdict
	}
	for f := range before.Of(factLeads) {
		if termOf(f) <= term {
			continue
		}
		if why := describeLostEntry(f, strings.Fields(f.Value), fresh, term); why != "" {
			return c.reportLostEntry(fresh, why)
		}
	}
	return verdict
}

// reportLostEntry returns the violation for the entry of a fact. The picture finds a committed entry that is lost by
// itself. One that was acknowledged before its commit needs evidence.
func (c *cluster) reportLostEntry(lost engine.Fact, why string) engine.Verdict {
	verdict := engine.Breaks(why)
	if lost.Kind == factAcked && !c.waitForCommit {
		index, _ := strconv.Atoi(lost.Key)
		e := parseEntry(lost.Value)
		verdict.Evidence = subject.WrongEntries{First: index, Last: index, Text: commandLabel(e.value),
			Term: e.term, Fault: "acknowledged, but lost"}
	}
	return verdict
}

// termOf returns the term of a factLeads.
func termOf(elected engine.Fact) int {
	term, _ := strconv.Atoi(elected.Key)
	return term
}

func byTerm(a, b engine.Fact) bool { return termOf(a) < termOf(b) }

// lastTermWon returns the highest term in which a server was elected, or 0.
func lastTermWon(facts engine.Facts, id engine.NodeID) int {
	if elected, found := facts.Top(factLeads, id); found {
		return termOf(elected)
	}
	return 0
}

// factVerbs describes what a server did with an entry, by fact kind.
var factVerbs = map[string]string{factCommitted: "committed", factAcked: "acknowledged"}

// describeLostEntry returns a violation message if a leader's log lacks an entry committed in an
// earlier term, or "". The fact does not carry the term of the commit, so commitTerm is an upper
// bound: the last term that the committing server has won.
func describeLostEntry(elected engine.Fact, log []string, committed engine.Fact, commitTerm int) string {
	index, _ := strconv.Atoi(committed.Key)
	if termOf(elected) <= commitTerm || (index <= len(log) && log[index-1] == committed.Value) {
		return ""
	}
	return fmt.Sprintf("%s %s %s at index %s, and %s wins term %s without it",
		committed.Node, factVerbs[committed.Kind], parseEntry(committed.Value).describe(), committed.Key, elected.Node, elected.Key)
}

func checkStateMachineSafety(before engine.Facts, fresh engine.Fact) engine.Verdict {
	verdict := engine.Verdict{}
	for f := range before.With(factApplied, fresh.Key) {
		if f.Value != fresh.Value {
			return engine.Breaks(fmt.Sprintf("%s applied %s and %s applies %s", f.Node, parseEntry(f.Value).describe(),
				fresh.Node, parseEntry(fresh.Value).describe())).At("at index " + fresh.Key)
		}
		verdict = engine.Holds()
	}
	return verdict
}

// checksLeaseDuration reports whether the LEASE-KEPT property applies.
func (c *cluster) checksLeaseDuration() bool {
	return c.forward && c.ttl > 0 && c.machine == machineKeys
}

// checkLeaseKept checks that a leader revokes no lease before the expiry time that it granted.
func checkLeaseKept(known engine.Facts, fresh engine.Fact) engine.Verdict {
	for f := range known.With(factLeaseExtended, fresh.Key) {
		until, _ := strconv.Atoi(f.Value)
		if now, _ := strconv.Atoi(fresh.Value); f.Node == fresh.Node && until > now {
			return engine.Breaks(string(fresh.Node) + " revokes lease " + fresh.Key + " when its clock reads " +
				fresh.Value + ", but had extended it until " + f.Value)
		}
	}
	return engine.Holds()
}
