package raft

import (
	"slices"

	"synod/engine"
)

// discardedConfig is a configuration that stays in use although the log has replaced or lost it. An
// entry at index or later replaces it.
type discardedConfig struct {
	configuration
	index int
}

// overrideConfig makes the server use stale until it gets another configuration entry.
func (s server) overrideConfig(stale configuration) server {
	s.discarded = discardedConfig{stale, s.lastConfigIndex(s.configHorizon()) + 1}
	return s.reloadConfig()
}

// faultyUseDiscardedConfig prefers the discarded configuration until an entry replaces it.
func (s *server) faultyUseDiscardedConfig(latest configuration) configuration {
	if s.lastConfigIndex(s.configHorizon()) >= s.discarded.index {
		s.discarded = discardedConfig{}
		return latest
	}
	return s.discarded.configuration
}

// faultyRetainConfig retains the current configuration if truncating the log to keep entries removes
// its entry.
func (s *server) faultyRetainConfig(keep int, fx *engine.Effects) {
	if s.revertConfig || s.configEffective != configOnAppend {
		s.discarded.index = min(s.discarded.index, keep+1)
		return
	}
	if index := s.lastConfigIndex(len(s.log)); index > keep && s.discarded.index == 0 {
		fx.Why("revert-config", s.servers.Names(s.config), itoa(index))
		s.discarded = discardedConfig{s.currentConfig(), index}
	}
}

// faultyForgetConfig takes a restarted server back to the initial configuration.
func (s *server) faultyForgetConfig(fx *engine.Effects) {
	switch {
	case s.currentConfig() == s.initialConfig:
		return
	case !s.restoreConfig:
		fx.Why("restore-config", s.servers.Names(s.initialConfig.voters))
	case !s.snapshotConfig && s.lastConfigIndex(s.configHorizon()) <= s.snapshot.index:
		fx.Why("snapshot-config", s.servers.Names(s.initialConfig.voters))
	default:
		return
	}
	*s = s.overrideConfig(s.initialConfig)
}

// faultyMayCampaign changes the result of mayCampaign for a server that is not a voter.
func (s *server) faultyMayCampaign(allowed bool, rule string) (bool, string) {
	switch {
	case !s.onlyVotersStand && s.isLearner(s.id) && !s.isVoter(s.id) && !s.isWitness(s.id):
		return true, "only-voters-stand"
	case !s.stopWhenRemoved && rule == "stop-when-removed":
		return true, "campaign-after-removal"
	case !s.standAsNoMember && rule == "stand-as-no-member":
		return false, "wait-outside-config"
	}
	return allowed, rule
}

// faultyForgetMatchIndexes sets each follower's matchIndex to 0 at a membership change.
func (s *server) faultyForgetMatchIndexes(fx *engine.Effects) {
	if s.matchRises {
		return
	}
	s.matchIndex = slices.Clone(s.matchIndex)
	for i, id := range s.servers {
		if id != s.id && s.matchIndex[i] > 0 {
			fx.Why("match-rises", string(id), itoa(s.matchIndex[i]), "0")
			s.matchIndex[i] = 0
		}
	}
}

// faultyOverlookPendingConfig starts a change although another may be in progress.
func (s *server) faultyOverlookPendingConfig(pending bool, m clientRequest, fx *engine.Effects) bool {
	if !s.commitBeforeChange {
		pending = s.lastConfigIndex(len(s.log)) > s.commitIndex
	}
	pending = s.decideIf("changeConfig.pending", pending)
	switch {
	case pending && s.oneChange:
		return true
	case pending:
		fx.Why("change-meanwhile", m.op, m.args)
	case !s.hasCommittedInTerm():
		fx.Why("commit-before-change", m.op, m.args, itoa(s.term))
	}
	return false
}

// faultyChangesUnhealthyCluster reports whether a change proceeds although too many members are silent.
func (s *server) faultyChangesUnhealthyCluster(m clientRequest, silent string, fx *engine.Effects) bool {
	if !s.strictReconfig {
		fx.Why("while-silent", m.op, m.args, silent)
	}
	return !s.strictReconfig
}

// faultyLeadsAfterRemoval reports whether a leader stays although its removal is committed.
func (s *server) faultyLeadsAfterRemoval(fx *engine.Effects) bool {
	if !s.leaveWhenRemoved {
		fx.Why("leave-when-removed", itoa(s.term))
	}
	return !s.leaveWhenRemoved
}
