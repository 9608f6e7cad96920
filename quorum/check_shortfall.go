package quorum

import (
	"fmt"
	"slices"

	"synod/engine"
	"synod/internal/progress"
	"synod/internal/prose"
	"synod/quorum/ring"
)

// shortfall is the number of replicas that can respond, which is less than the number needed.
type shortfall struct {
	have, need         int
	hasFallback        bool // have includes a node that is no replica of the key
	progress.Shortfall      // with IDs, until named is called
}

// named returns the description of a missing quorum, with node IDs such as "dev1" replaced by display names such
// as "A".
func (lack *shortfall) named(w *engine.World) progress.Shortfall {
	named := lack.Shortfall
	named.Asker = displayName(w, lack.Asker)
	named.Available = displayNames(w, lack.Available)
	named.Down = displayNames(w, lack.Down)
	return named
}

// displayName returns the name of a node on the screen, such as "A" for "dev1".
func displayName[ID ~string](w *engine.World, id ID) string {
	return w.System().Protocol().NodeName(engine.NodeID(id))
}

func displayNames[ID ~string](w *engine.World, ids []ID) []string {
	return prose.FormatEach(ids, func(id ID) string { return displayName(w, id) })
}

// findShortfall returns nil if some client can get a quorum for op. Otherwise it returns the shortfall (the
// replicas available and needed) of the reachable coordinator that comes closest.
func (s *settings) findShortfall(w *engine.World, v view, op operation) (closest *shortfall) {
	for _, id := range s.shape.Nodes {
		if !s.isReachableByClient(w, id) {
			continue
		}
		lack := s.shortfallAt(w, v, id, op)
		if lack == nil {
			return nil
		}

		// In a tie, report on a node that has a request in progress.
		isCoordinating := len(w.Node(id).(replica).ops) > 0
		if closest == nil || lack.have > closest.have || (lack.have == closest.have && isCoordinating) {
			closest = lack
		}
	}

	areClientsCutOff := closest == nil && len(s.clients) > 0
	if areClientsCutOff {
		return s.shortfallWithoutCoordinator(w, op)
	}
	return closest
}

// shortfallWithoutCoordinator describes the missing quorum for op when no client reaches any node.
func (s *settings) shortfallWithoutCoordinator(w *engine.World, op operation) *shortfall {
	lack := &shortfall{need: s.quorumSize(&op)}
	lack.Down = prose.Strings(s.shape.Nodes)
	lack.Rule = "no client reaches a coordinator"

	// If a node is running, the nodes are down only from a client's point of view, so name a client.
	if slices.ContainsFunc(s.shape.Nodes, w.Up) {
		lack.Asker = string(s.clients[0])
	}
	return lack
}

// isReachableByClient reports whether any client can reach a node.
func (s *settings) isReachableByClient(w *engine.World, id engine.NodeID) bool {
	return slices.ContainsFunc(s.clients, func(c engine.NodeID) bool { return w.Connected(c, id) })
}

// shortfallAt returns how far a coordinator is from a quorum for a new request like op, or nil if it
// has one. Crashes are blamed before cut links.
func (s *settings) shortfallAt(w *engine.World, v view, coordinator engine.NodeID, op operation) *shortfall {
	op = operation{key: op.key, write: op.write, level: op.level, centre: s.shape.Centre(coordinator)}
	lack := s.shortfallAmong(v, op, func(id engine.NodeID) bool { return w.Connected(coordinator, id) })
	if lack == nil {
		return nil
	}
	lack.Asker = string(coordinator)
	if crashed := s.shortfallAmong(v, op, w.Up); crashed != nil {
		lack.Shortfall = crashed.Shortfall
		lack.HasCuts = len(w.Cuts()) > 0
	}
	return lack
}

// shortfallAmong returns the first requirement of op that the available nodes cannot meet, or nil.
func (s *settings) shortfallAmong(v view, op operation, isAvailable func(engine.NodeID) bool) *shortfall {
	absent := slices.DeleteFunc(slices.Clone(s.shape.Nodes), isAvailable)
	op.seats = s.seatsWithout(absent, v, op.key)
	for _, x := range s.requirements(&op) {
		countsHints := op.write && s.standIn == HintStandsIn && (x.class == ofHints || (!s.hintsDontCount && x.class != ofPrimary))
		if countsHints || s.requirementProgress(&op, x) != failed {
			continue
		}
		lack := &shortfall{have: s.countOutstanding(&op, x), need: x.count}
		lack.Missing, lack.Rule = lack.need-lack.have, fmt.Sprintf("%s = %d", x.name, x.count)
		isIgnored := func(seat ring.Seat) bool { return !s.seatCounts(x, seat) }
		lack.Available = prose.Strings(nodesOf(slices.DeleteFunc(slices.Clone(op.seats), isIgnored)))
		replicas := nodesOf(slices.DeleteFunc(slices.Clone(s.primarySeats(op.key, v)), isIgnored))
		lack.hasFallback = slices.ContainsFunc(lack.Available, func(id string) bool { return !slices.Contains(replicas, engine.NodeID(id)) })
		if len(replicas) < len(s.shape.Nodes) {
			lack.Among = "the nodes that count for " + op.key
		}
		lack.Down = prose.Strings(slices.DeleteFunc(replicas, isAvailable))
		slices.Sort(lack.Available)
		slices.Sort(lack.Down)
		return lack
	}
	return nil
}

// seatsWithout returns the seats that a coordinator can use once it suspects the absent nodes.
func (s *settings) seatsWithout(absent []engine.NodeID, v view, key string) []ring.Seat {
	if s.standIn == FallbackStandsIn && len(absent) > 0 {
		return s.shape.Active(key, s.n, v.members, absent)
	}
	return slices.DeleteFunc(slices.Clone(s.primarySeats(key, v)), func(seat ring.Seat) bool { return slices.Contains(absent, seat.Node) })
}
