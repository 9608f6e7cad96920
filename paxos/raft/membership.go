package raft

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"synod/engine"
	"synod/quorum/sets"
)

// Membership changes. The configuration is a log entry, and each server uses the latest one it has:
// as soon as it is appended, as in the Raft thesis, or once it is committed, as in etcd, which
// persists the commit index. Only one server is added or removed at a time, so that any majority of
// the old configuration overlaps any majority of the new one.

// entryMembers is the prefix of a configuration entry, such as "members:S1+S2". Learners follow a
// learnerSeparator: "members:S1+S2/S3".
const (
	entryMembers     = "members:"
	learnerSeparator = "/"
)

// configuration is the membership of a cluster. Learners get the log, but majorities are counted
// among the voters.
type configuration struct{ voters, learners sets.Set }

// heardSeparator separates the two parts of a factChange value: the new members, and the servers
// that the leader has heard from.
const heardSeparator = "; up, as far as it knows: "

// Values of the change-counts parameter.
const (
	configOnAppend = "logged"
	configOnCommit = "committed"
)

// reloadConfig sets the configuration from the log.
func (s server) reloadConfig() server {
	latest := s.latestConfig(s.configHorizon())
	latest = s.faultyUseDiscardedConfig(latest)
	s.config, s.learners = latest.voters, latest.learners
	return s
}

// configHorizon returns the index up to which configuration entries have taken effect.
func (s server) configHorizon() int {
	if s.configEffective == configOnCommit {
		return s.commitIndex
	}
	return len(s.log)
}

func (s server) currentConfig() configuration { return configuration{s.config, s.learners} }

// committedLog returns the prefix of the log that is known to be committed. With a rule switched
// off, a stale leader may have truncated the log below the commit index.
func (s server) committedLog() entries { return s.log[:min(s.commitIndex, len(s.log))] }

// latestConfig returns the members named by the last configuration entry among the first n entries,
// or the initial members if there is none.
func (s server) latestConfig(n int) configuration {
	if index := s.lastConfigIndex(n); index > 0 && s.reconfigurable {
		return s.parseConfig(strings.TrimPrefix(s.log[index-1].value, entryMembers))
	}
	return s.initialConfig
}

// lastConfigIndex returns the index of the last configuration entry among the first n entries, or 0.
func (s server) lastConfigIndex(n int) int {
	for _, index := range slices.Backward(s.cache.configIndexes) {
		if index <= n {
			return index
		}
	}
	return 0
}

// parseConfig parses a configuration such as "S1+S2" or "S1+S2/S3".
func (c *cluster) parseConfig(text string) configuration {
	voters, learners, _ := strings.Cut(text, learnerSeparator)
	return configuration{c.parseMembers(voters), c.parseMembers(learners) &^ c.parseMembers(voters)}
}

// formatConfig is the inverse of parseConfig.
func (c *cluster) formatConfig(config configuration) string {
	text := strings.Join(c.servers.Words(config.voters), "+")
	if config.learners != 0 {
		text += learnerSeparator + strings.Join(c.servers.Words(config.learners), "+")
	}
	return text
}

// parseMembers parses a list such as "S1+S2".
func (c *cluster) parseMembers(names string) (set sets.Set) {
	for name := range strings.SplitSeq(names, "+") {
		set |= c.servers.Bit(engine.NodeID(name))
	}
	return set
}

// hasQuorum reports whether set contains a majority of the voters. Elections, commits and reads each
// need one.
func (s *server) hasQuorum(set sets.Set) bool { return isMajority(set, s.config) }

func isMajority(set, of sets.Set) bool { return 2*(set&of).Size() > of.Size() }

// mayCampaign reports whether the server may start an election and, unless it is an ordinary voter,
// the rule that decides it. A removed or demoted server campaigns until that change is committed,
// because it may be the only one that can win.
func (s server) mayCampaign() (allowed bool, rule string) {
	switch {
	case s.isWitness(s.id):
		rule = "witness-waits"
	case s.isVoter(s.id):
		allowed = true
	case s.isLearner(s.id) && !s.isBeingDemoted():
		rule = "learner-waits"
	case s.configEffective == configOnCommit:
		rule = "no-member"
	case !s.wasEverMember():
		rule = "never-member"
	case s.hasCommittedConfig():
		rule = "stop-when-removed"
	default:
		allowed, rule = true, "stand-as-no-member"
	}
	allowed, rule = s.faultyMayCampaign(allowed, rule)
	return allowed, rule
}

// isVoter reports whether a server is a voting member of this server's configuration.
func (s server) isVoter(id engine.NodeID) bool { return s.config&s.servers.Bit(id) != 0 }

// isLearner reports whether a server is a non-voting member of this server's configuration.
func (s server) isLearner(id engine.NodeID) bool { return s.learners&s.servers.Bit(id) != 0 }

// isMember reports whether a server is a voter or a learner.
func (s server) isMember(id engine.NodeID) bool { return s.isVoter(id) || s.isLearner(id) }

// wasEverMember reports whether the initial configuration, or one in the log, names this server.
func (s server) wasEverMember() bool {
	names := func(index int) bool {
		config := s.latestConfig(index)
		return (config.voters|config.learners)&s.servers.Bit(s.id) != 0
	}
	return names(0) || slices.ContainsFunc(s.cache.configIndexes, names)
}

// isWitness reports whether a server is barred from becoming leader.
func (c *cluster) isWitness(id engine.NodeID) bool { return c.witnesses&c.servers.Bit(id) != 0 }

// isBeingDemoted reports whether the change that made this learner a learner took away its vote, and
// may be uncommitted.
func (s server) isBeingDemoted() bool {
	index := s.lastConfigIndex(len(s.log))
	return s.configEffective == configOnAppend && index > s.commitIndex && s.latestConfig(index-1).voters&s.servers.Bit(s.id) != 0
}

// hasCommittedConfig reports whether the log has a configuration entry, and the last one is known to
// be committed.
func (s server) hasCommittedConfig() bool {
	index := s.lastConfigIndex(len(s.log))
	return index > 0 && index <= s.commitIndex
}

// quorumProgressText formats the members in set against the quorum size, such as "1 of 2".
func (s server) quorumProgressText(set sets.Set) string {
	return strconv.Itoa((set & s.config).Size()) + " of " + strconv.Itoa(s.config.Size()/2+1)
}

// memberCountText formats the members in set against all members, such as "1 of 3 members".
func (s server) memberCountText(set sets.Set) string {
	return strconv.Itoa((set & s.config).Size()) + " of " + strconv.Itoa(s.config.Size()) + " members"
}

// memberNames lists the members in set, or returns "none".
func (s server) memberNames(set sets.Set) string {
	return cmp.Or(s.servers.Names(set&s.config), "none")
}

// peers returns the other voters.
func (s server) peers() []engine.NodeID { return s.servers.List(s.config &^ s.servers.Bit(s.id)) }

// followers returns the servers to which a leader replicates: the other voters, and the learners.
func (s server) followers() []engine.NodeID {
	return s.servers.List((s.config | s.learners) &^ s.servers.Bit(s.id))
}

// configAfter returns the configuration that a membership request asks for.
func (s server) configAfter(m clientRequest) configuration {
	changed := s.servers.Bit(engine.NodeID(m.args))
	after := configuration{s.config &^ changed, s.learners &^ changed}
	switch m.op {
	case opAdd, opPromote:
		after.voters |= changed
	case opAddLearner:
		after.learners |= changed
	}
	return after
}

// changeMembership proposes a change that concerns one server, unless it has to be refused.
func (s server) changeMembership(from engine.NodeID, m clientRequest, fx *engine.Effects) server {
	after := s.configAfter(m)
	reason := s.checkPromotion(m, fx)
	if reason == "" {
		reason = s.checkMembershipChange(m, after.voters, fx)
	}
	if !s.decideIf("changeConfig.allowed", reason == "") {
		fx.Send(from, clientReply{m.id, cmp.Or(reason, "not allowed"), true})
		return s
	}
	names := s.formatConfig(after)
	heard := s.servers.Words(s.recentlyActive | s.servers.Bit(s.id))
	if voters := s.formatConfig(configuration{voters: after.voters}); m.op == opAddLearner {
		fx.Why("add-learner", m.args, voters, s.servers.Names(after.voters))
	} else {
		fx.Why("change", voters, strings.Join(heard, ", "), s.servers.Names(after.voters))
	}
	fx.Fact(factChange, itoa(len(s.log)+1), names+heardSeparator+strings.Join(heard, "+"))
	s.faultyForgetMatchIndexes(fx)
	return s.propose(entryMembers+names, m.id, fx)
}

// checkPromotion returns the reason to refuse a promotion, or "" if m is none or may proceed.
func (s server) checkPromotion(m clientRequest, fx *engine.Effects) string {
	id := engine.NodeID(m.args)
	switch match := s.matchIndex[s.servers.Index(id)]; {
	case m.op != opPromote:
	case !s.isLearner(id):
		fx.Why("not-a-learner", m.args)
		return "not a learner"
	case match < s.commitIndex:
		fx.Why("learner-behind", m.args, itoa(match), itoa(s.commitIndex))
		return "learner is behind"
	}
	return ""
}

// checkMembershipChange returns the reason to refuse a change, or "" if it may proceed. A change is
// refused if another may be pending, or if too few servers are active to be sure of a quorum
// afterwards.
func (s server) checkMembershipChange(m clientRequest, after sets.Set, fx *engine.Effects) string {
	pending := s.hasPendingConfig()
	pending = s.faultyOverlookPendingConfig(pending, m, fx)
	if pending {
		fx.Why("one-change", describeRequest(m.id, fx), s.describePendingConfig())
		return "another change may be under way"
	}
	heard := s.recentlyActive | s.servers.Bit(s.id)
	silent := s.servers.Names(s.config &^ heard)
	if m.op == opPromote {
		silent = s.servers.Names(after &^ heard)
	}
	if (m.op == opAdd && silent == "") || (m.op != opAdd && isMajority(heard, after)) {
		return ""
	}
	if s.faultyChangesUnhealthyCluster(m, silent, fx) {
		return ""
	}
	fx.Why("strict-reconfig", m.op, m.args, silent)
	return "unhealthy cluster"
}

// hasPendingConfig reports whether a membership change may be in progress: the log has an
// uncommitted configuration entry, or the leader has not yet committed an entry of its own term and
// so cannot rule one out.
func (s server) hasPendingConfig() bool {
	return !s.hasCommittedInTerm() || s.lastConfigIndex(len(s.log)) > s.commitIndex
}

// stepDownIfRemoved makes a leader step down once its own removal or demotion is committed.
func (s server) stepDownIfRemoved(fx *engine.Effects) server {
	isRemoved := s.latestConfig(s.commitIndex).voters&s.servers.Bit(s.id) == 0
	if s.role != leader || !s.decideAbout("commit.stepsDown", isRemoved, siteSubject{index: s.commitIndex}) {
		return s
	}
	if s.faultyLeadsAfterRemoval(fx) {
		return s
	}
	fx.Why("leave", itoa(s.term))
	return s.stepDown(fx)
}
