package sim

import (
	"slices"

	"synod/engine"
	"synod/engine/timeline"
)

const (
	// maxTriedSeeds and maxElectionSteps bound the search for a calm start.
	maxTriedSeeds    = 24
	maxElectionSteps = 200
)

// CalmSeed returns the first seed from that of the settings with which a cluster's first election has one
// candidate. If the protocol has no elections, or no seed nearby is calm, it returns that of the settings.
func CalmSeed(start *engine.World, settings Settings) uint64 {
	if !slices.ContainsFunc(start.System().Protocol().Roles, func(r engine.Role) bool { return r.Leads != nil }) {
		return settings.Seed
	}
	for tried := settings; tried.Seed < settings.Seed+maxTriedSeeds; tried.Seed++ {
		if countCandidates(start, tried) <= 1 {
			return tried.Seed
		}
	}
	return settings.Seed
}

// countCandidates returns the number of nodes whose election timer fires before the first leader has been
// heard by all. It stops counting at two.
func countCandidates(start *engine.World, settings Settings) int {
	line := timeline.New(start)
	s := New(line)
	s.Settings = settings
	var candidates []engine.NodeID
	for range maxElectionSteps {
		e, ok, err := s.Next()
		if !ok || err != nil {
			break
		}
		if id := e.Choice.Actor(); e.Choice.Verb == engine.FireTimer {
			role := start.System().Role(id)
			if role.Leads != nil && role.Leads(line.Cursor().World.Node(id)) {
				break // the leader's first heartbeat is due
			}
			if role.Leads != nil && role.Timer(e.Choice.Kind).Bar && !slices.Contains(candidates, id) {
				candidates = append(candidates, id)
			}
		}
		if _, err := line.TakeTimed(e.Choice, e.Timing); err != nil || len(candidates) > 1 {
			break
		}
		s.NoteMove()
	}
	return len(candidates)
}
