package raft

import (
	"fmt"

	"synod/engine"
	"synod/internal/prose"
	"synod/quorum/sets"
)

// progressNeeds returns the conditions for progress, which explain why a run is stuck.
func (c *cluster) progressNeeds() []engine.Need {
	return []engine.Need{
		{ID: "majority", Statement: "A majority of the members must be up.", Missing: c.missingMajority},
		{
			ID:        "leader",
			Statement: "A leader must reach a majority. If there is none, a server whose log is at least as up-to-date as those of a majority must start an election.",
			Missing:   c.missingLeader,
		},
	}
}

// isRunning reports whether a server has neither crashed nor panicked.
func isRunning(w *engine.World, id engine.NodeID) bool {
	return w.Up(id) && !w.Node(id).(server).isHalted()
}

// newestServer returns the server whose configuration is most likely in force: the one with the
// highest term and, among those, the longest log.
func (c *cluster) newestServer(w *engine.World) server {
	newest := w.Node(c.servers[0]).(server)
	for _, id := range c.servers[1:] {
		if s := w.Node(id).(server); s.term > newest.term || (s.term == newest.term && len(s.log) > len(newest.log)) {
			newest = s
		}
	}
	return newest
}

// missingMajority reports the servers that are down if the rest are no majority.
func (c *cluster) missingMajority(w *engine.World) []string {
	var up sets.Set
	latest := c.newestServer(w)
	for _, id := range c.servers {
		if isRunning(w, id) {
			up |= c.servers.Bit(id)
		}
	}
	if latest.hasQuorum(up) {
		return nil
	}
	return []string{fmt.Sprintf("no majority is up, only %d of %d (down: %s)",
		(latest.config & up).Size(), latest.config.Size(), c.servers.Names(latest.config&^up))}
}

// missingLeader reports each leader that cannot reach a majority or, if there is no leader, which
// servers could win an election.
func (c *cluster) missingLeader(w *engine.World) []string {
	var out, electable, barred []string
	leaders := 0
	for _, id := range c.servers {
		s := w.Node(id).(server)
		if !isRunning(w, id) {
			continue
		}
		reach, voters := c.reachableVoters(w, s)
		campaigns, _ := s.mayCampaign()
		switch {
		case s.role != leader && s.hasQuorum(voters) && campaigns:
			electable = append(electable, string(id))
		case s.role != leader && s.hasQuorum(voters):
			barred = append(barred, string(id))
		case s.role == leader:
			leaders++
			if !s.hasQuorum(reach) {
				out = append(out, fmt.Sprintf("the leader of term %d, %s, is in a minority and cannot commit: it does not reach %s",
					s.term, id, c.servers.Names(s.config&^reach)))
			}
		}
	}
	switch {
	case leaders == 0 && len(electable) > 0:
		out = append(out, "there is no leader; "+prose.ListWith(electable, "or")+" could win an election")
	case leaders == 0 && len(barred) > 0:
		out = append(out, "there is no leader; "+prose.ListWith(barred, "or")+" could win, but may not campaign")
	case leaders == 0:
		out = append(out, "there is no leader, and no server can win: none reaches a majority that would vote for it")
	}
	return out
}

// reachableVoters returns the servers that s can reach, and those among them that could vote for
// it.
func (c *cluster) reachableVoters(w *engine.World, s server) (reachable, voters sets.Set) {
	reachable = c.servers.Linked(w, s.id)
	for _, id := range c.servers.List(reachable) {
		voter := w.Node(id).(server)
		if voter.isHalted() {
			reachable &^= c.servers.Bit(id)
			continue
		}
		answers := (c.learnerVotes || !voter.isLearner(id)) && (c.answerNonMembers || id == s.id || voter.isVoter(s.id))
		if answers && voter.acceptsLog(s.lastLogID()) {
			voters |= c.servers.Bit(id)
		}
	}
	return reachable, voters
}
