package quorum

import (
	"fmt"
	"slices"

	"synod/engine"
	"synod/internal/progress"
	"synod/internal/prose"
	"synod/internal/ranked"
	"synod/quorum/ring"
)

// shortfall is the number of replicas that can respond, which is less than the number needed.
type shortfall struct {
	have, need         int
	hasFallback        bool // have includes a node that is no replica of the key
	isInOneCentre      bool // have and need count only the replicas in one of several data centres
	progress.Shortfall      // with IDs, until named is called

	coordinator engine.NodeID
	// forwardsTo is set if the coordinator has enough replicas, but forwards a put to this node, from which the
	// client gets no answer.
	forwardsTo engine.NodeID
}

func (lack *shortfall) isDueToForwarding() bool { return lack.forwardsTo != "" }

// describeForwarding returns a clause such as "A forwards puts to B, which is down".
func (lack *shortfall) describeForwarding(w *engine.World) string {
	state := "cut off"
	if !w.Up(lack.forwardsTo) {
		state = "down"
	}
	return fmt.Sprintf("%s forwards puts to %s, which is %s", displayName(w, lack.coordinator), displayName(w, lack.forwardsTo), state)
}

// describeForCluster explains the shortfall of the coordinator that comes closest to a quorum.
func (lack *shortfall) describeForCluster(w *engine.World) ranked.Text {
	if lack.isDueToForwarding() {
		return ranked.New(ranked.Reason, lack.describeForwarding(w)+".")
	}
	return lack.named(w).ForCluster()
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
		lack := s.shortfallVia(w, v, id, op)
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

	if !slices.ContainsFunc(s.shape.Nodes, w.Up) {
		lack.HasCuts = len(w.Cuts()) > 0
		return lack
	}

	// A node is running, so the clients are cut off, or down.
	if i := slices.IndexFunc(s.clients, w.Up); i >= 0 {
		lack.Asker = string(s.clients[i])
		return lack
	}
	lack.Down, lack.Missing, lack.HasCuts = prose.Strings(s.clients), 1, len(w.Cuts()) > 0
	lack.Rule = "only clients make requests"
	return lack
}

// isReachableByClient reports whether any client can reach a node.
func (s *settings) isReachableByClient(w *engine.World, id engine.NodeID) bool {
	return slices.ContainsFunc(s.clients, func(c engine.NodeID) bool { return w.Connected(c, id) })
}

// canSend reports whether a message from one running node reaches another.
func canSend(w *engine.World, from, to engine.NodeID) bool {
	return w.Up(from) && w.Up(to) && !w.Cut(engine.HostID(from), engine.HostID(to))
}

// hasQuorum reports whether a client can make a request like op through some node.
func (s *settings) hasQuorum(w *engine.World, v view, client engine.NodeID, op operation) bool {
	return slices.ContainsFunc(s.shape.Nodes, func(via engine.NodeID) bool { return s.canServe(w, v, client, via, op) })
}

// canServe reports whether a client's new request like op can succeed through the node via.
func (s *settings) canServe(w *engine.World, v view, client, via engine.NodeID, op operation) bool {
	if !w.Connected(client, via) {
		return false
	}
	coordinator, unreached := s.followForwarding(w, v, via, op)
	return unreached == "" && canSend(w, coordinator, client) && s.shortfallAt(w, v, coordinator, op) == nil
}

// shortfallVia is like shortfallAt for a request that a client sends to the node via, which may forward it.
func (s *settings) shortfallVia(w *engine.World, v view, via engine.NodeID, op operation) *shortfall {
	coordinator, unreached := s.followForwarding(w, v, via, op)
	if lack := s.shortfallAt(w, v, coordinator, op); lack != nil {
		return lack
	}

	size := s.quorumSize(&op)
	isAnswered := func(client engine.NodeID) bool { return w.Connected(client, via) && canSend(w, coordinator, client) }
	switch {
	case unreached != "":
		return &shortfall{have: size, need: size, coordinator: coordinator, forwardsTo: unreached}
	case coordinator != via && !slices.ContainsFunc(s.clients, isAnswered):
		return &shortfall{have: size, need: size, coordinator: via, forwardsTo: coordinator}
	}
	return nil
}

// followForwarding returns the last node that a new request like op reaches, if it is sent to the node via. If that
// node forwards it in vain, unreached is the receiver.
func (s *settings) followForwarding(w *engine.World, v view, via engine.NodeID, op operation) (last, unreached engine.NodeID) {
	if !op.write || !s.byReplica {
		return via, ""
	}

	// With a sloppy quorum, each node has its own preference list, so a put may be forwarded more than once.
	for range s.shape.Nodes {
		seats := s.primarySeats(op.key, v)
		if s.standIn == FallbackStandsIn {
			isReached := func(id engine.NodeID) bool { return w.Connected(via, id) }
			seats = s.seatsWithout(slices.DeleteFunc(slices.Clone(s.shape.Nodes), isReached), v, op.key)
		}
		if len(seats) == 0 || ring.Seated(seats, via) {
			break
		}
		if !canSend(w, via, seats[0].Node) {
			return via, seats[0].Node
		}
		via = seats[0].Node
	}
	return via, ""
}

// shortfallAt returns how far a coordinator is from a quorum for a new request like op, or nil if it
// has one. Crashes are blamed before cut links.
func (s *settings) shortfallAt(w *engine.World, v view, coordinator engine.NodeID, op operation) *shortfall {
	op = operation{key: op.key, write: op.write, level: op.level, centre: s.shape.Centre(coordinator)}
	lack := s.shortfallAmong(v, op, func(id engine.NodeID) bool { return w.Connected(coordinator, id) })
	if lack == nil {
		return nil
	}
	lack.coordinator, lack.Asker = coordinator, string(coordinator)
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
		lack := &shortfall{have: s.countOutstanding(&op, x), need: x.count, isInOneCentre: x.centre != allCentres && s.numCentres() > 1}
		lack.Missing, lack.Rule = lack.need-lack.have, fmt.Sprintf("%s = %d", x.name, x.count)
		isIgnored := func(seat ring.Seat) bool { return !s.seatCounts(x, seat) }
		lack.Available = prose.Strings(nodesOf(slices.DeleteFunc(slices.Clone(op.seats), isIgnored)))
		replicas := nodesOf(slices.DeleteFunc(slices.Clone(s.primarySeats(op.key, v)), isIgnored))
		lack.hasFallback = slices.ContainsFunc(lack.Available, func(id string) bool { return !slices.Contains(replicas, engine.NodeID(id)) })
		if len(replicas) < len(s.shape.Nodes) {
			lack.Among = nameCountedNodes(op.key, x, lack.hasFallback)
		}
		lack.Down = prose.Strings(slices.DeleteFunc(replicas, isAvailable))
		slices.Sort(lack.Available)
		slices.Sort(lack.Down)
		return lack
	}
	return nil
}

// nameCountedNodes returns a phrase such as "the replicas of lunch" for the nodes that can meet a requirement.
func nameCountedNodes(key string, x requirement, hasFallback bool) string {
	switch {
	case x.centre != allCentres:
		return "the replicas of " + key + " in one data centre"
	case x.class == ofPrimary:
		return "the primaries of " + key
	case hasFallback:
		return "the nodes that may hold " + key
	}
	return "the replicas of " + key
}

// seatsWithout returns the seats that a coordinator can use once it suspects the absent nodes.
func (s *settings) seatsWithout(absent []engine.NodeID, v view, key string) []ring.Seat {
	if s.standIn == FallbackStandsIn && len(absent) > 0 {
		return s.shape.Active(key, s.n, v.members, absent)
	}
	return slices.DeleteFunc(slices.Clone(s.primarySeats(key, v)), func(seat ring.Seat) bool { return slices.Contains(absent, seat.Node) })
}
