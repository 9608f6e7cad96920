package calls

import (
	"fmt"
	"slices"

	"synod/engine"
	"synod/engine/declare/progress"
	"synod/internal/prose"
	"synod/quorum/internal/model"
	"synod/quorum/ring"
	"synod/quorum/version"
)

// This file computes whether a new request can get a quorum, given the crashes and the cut links.

// Shortfall is the number of replicas that can respond, which is less than the number needed.
type Shortfall struct {
	Have, Need         int
	HasFallback        bool // Have includes a node that is no replica of the key
	IsInOneCentre      bool // Have and Need count only the replicas in one of several data centres
	progress.Shortfall      // with IDs, not display names

	Coordinator engine.NodeID
	// ForwardsTo is set if the coordinator has enough replicas, but forwards a put to this node, from which the
	// client gets no answer.
	ForwardsTo engine.NodeID
}

// IsDueToForwarding reports whether ForwardsTo is set.
func (lack *Shortfall) IsDueToForwarding() bool { return lack.ForwardsTo != "" }

// FindShortfall returns nil if some client can get a quorum for op. Otherwise it returns the shortfall (the
// replicas available and needed) of the reachable coordinator that comes closest.
func FindShortfall(s *model.Settings, w *engine.World, v model.Membership, op model.Operation) (closest *Shortfall) {
	for _, id := range s.Shape.Nodes {
		if !IsReachableByClient(s, w, id) {
			continue
		}
		lack := ShortfallVia(s, w, v, id, op)
		if lack == nil {
			return nil
		}

		// In a tie, report on a node that has a request in progress.
		isCoordinating := len(model.ReplicaOf(w.Node(id)).Ops) > 0
		if closest == nil || lack.Have > closest.Have || (lack.Have == closest.Have && isCoordinating) {
			closest = lack
		}
	}

	areClientsCutOff := closest == nil && len(s.Clients) > 0
	if areClientsCutOff {
		return shortfallWithoutCoordinator(s, w, op)
	}
	return closest
}

// shortfallWithoutCoordinator describes the missing quorum for op when no client reaches any node.
func shortfallWithoutCoordinator(s *model.Settings, w *engine.World, op model.Operation) *Shortfall {
	lack := &Shortfall{Need: s.QuorumSize(&op)}
	lack.Down = prose.Strings(s.Shape.Nodes)
	lack.Rule = "no client reaches a coordinator"

	if !slices.ContainsFunc(s.Shape.Nodes, w.Up) {
		return lack
	}

	// A node is running, so the clients are cut off, or down.
	if i := slices.IndexFunc(s.Clients, w.Up); i >= 0 {
		lack.Asker = string(s.Clients[i])
		return lack
	}
	lack.Down = prose.Strings(s.Clients)
	lack.Rule = "only clients make requests"
	return lack
}

// IsReachableByClient reports whether any client can reach a node.
func IsReachableByClient(s *model.Settings, w *engine.World, id engine.NodeID) bool {
	return slices.ContainsFunc(s.Clients, func(c engine.NodeID) bool { return w.Connected(c, id) })
}

// CanSend reports whether a message from one running node reaches another.
func CanSend(w *engine.World, from, to engine.NodeID) bool {
	return w.Up(from) && w.Up(to) && !w.Cut(engine.HostID(from), engine.HostID(to))
}

// HasQuorum reports whether a client can make a request like op through some node.
func HasQuorum(s *model.Settings, w *engine.World, v model.Membership, client engine.NodeID, op model.Operation) bool {
	return slices.ContainsFunc(s.Shape.Nodes, func(via engine.NodeID) bool { return CanServe(s, w, v, client, via, op) })
}

// ListServing returns the nodes through which a client's new request like op can succeed.
func ListServing(s *model.Settings, w *engine.World, v model.Membership, client engine.NodeID, op model.Operation) []engine.NodeID {
	return slices.DeleteFunc(slices.Clone(s.Shape.Nodes), func(via engine.NodeID) bool { return !CanServe(s, w, v, client, via, op) })
}

// CanServe reports whether a client's new request like op can succeed through the node via.
func CanServe(s *model.Settings, w *engine.World, v model.Membership, client, via engine.NodeID, op model.Operation) bool {
	if !w.Connected(client, via) {
		return false
	}
	coordinator, unreached := FollowForwarding(s, w, v, via, op)
	return unreached == "" && CanSend(w, coordinator, client) && ShortfallAt(s, w, v, coordinator, op) == nil
}

// ShortfallVia is like ShortfallAt for a request that a client sends to the node via, which may forward it.
func ShortfallVia(s *model.Settings, w *engine.World, v model.Membership, via engine.NodeID, op model.Operation) *Shortfall {
	coordinator, unreached := FollowForwarding(s, w, v, via, op)
	if lack := ShortfallAt(s, w, v, coordinator, op); lack != nil {
		return lack
	}

	size := s.QuorumSize(&op)
	isAnswered := func(client engine.NodeID) bool { return w.Connected(client, via) && CanSend(w, coordinator, client) }
	switch {
	case unreached != "":
		return &Shortfall{Have: size, Need: size, Coordinator: coordinator, ForwardsTo: unreached}
	case coordinator != via && !slices.ContainsFunc(s.Clients, isAnswered):
		return &Shortfall{Have: size, Need: size, Coordinator: via, ForwardsTo: coordinator}
	}
	return nil
}

// FollowForwarding returns the last node that a new request like op reaches, if it is sent to the node via. If that
// node forwards it in vain, unreached is the receiver.
func FollowForwarding(
	s *model.Settings, w *engine.World, v model.Membership, via engine.NodeID, op model.Operation,
) (last, unreached engine.NodeID) {
	if !op.Write || !s.ByReplica {
		return via, ""
	}

	// With a sloppy quorum, each node has its own preference list, so a put may be forwarded more than once.
	for range s.Shape.Nodes {
		seats := s.PrimarySeats(op.Key, v)
		if s.StandIn == model.SloppyQuorum {
			isReached := func(id engine.NodeID) bool { return w.Connected(via, id) }
			seats = seatsWithout(s, slices.DeleteFunc(slices.Clone(s.Shape.Nodes), isReached), v, op.Key)
		}
		if len(seats) == 0 || ring.Seated(seats, via) {
			break
		}
		if !CanSend(w, via, seats[0].Node) {
			return via, seats[0].Node
		}
		via = seats[0].Node
	}
	return via, ""
}

// ShortfallAt returns how far a coordinator is from a quorum for a new request like op, or nil if it
// has one. Crashes are blamed before cut links.
func ShortfallAt(s *model.Settings, w *engine.World, v model.Membership, coordinator engine.NodeID, op model.Operation) *Shortfall {
	op = model.Operation{Key: op.Key, Write: op.Write, Level: op.Level, Centre: s.Shape.Centre(coordinator)}
	lack := shortfallAmong(s, v, op, func(id engine.NodeID) bool { return w.Connected(coordinator, id) })
	if lack == nil {
		return nil
	}
	lack.Coordinator, lack.Asker = coordinator, string(coordinator)
	if crashed := shortfallAmong(s, v, op, w.Up); crashed != nil {
		lack.Shortfall = crashed.Shortfall
	}
	return lack
}

// shortfallAmong returns the first requirement of op that the available nodes cannot meet, or nil.
func shortfallAmong(s *model.Settings, v model.Membership, op model.Operation, isAvailable func(engine.NodeID) bool) *Shortfall {
	absent := slices.DeleteFunc(slices.Clone(s.Shape.Nodes), isAvailable)
	op.Seats = seatsWithout(s, absent, v, op.Key)
	for _, x := range s.Requirements(&op) {
		countsHints := op.Write && s.StandIn == model.CoordinatorHints &&
			(x.Class == model.OfHints || (!s.HintsDontCount && x.Class != model.OfPrimary))
		if countsHints || s.RequirementProgress(&op, x) != model.Failed {
			continue
		}
		lack := &Shortfall{Have: s.CountOutstanding(&op, x), Need: x.Count, IsInOneCentre: x.Centre != model.AllCentres && s.NumCentres() > 1}
		lack.Rule = fmt.Sprintf("%s = %d", x.Name, x.Count)
		isIgnored := func(seat ring.Seat) bool { return !s.SeatCounts(x, seat) }
		lack.Available = prose.Strings(model.NodesOf(slices.DeleteFunc(slices.Clone(op.Seats), isIgnored)))
		replicas := model.NodesOf(slices.DeleteFunc(slices.Clone(s.PrimarySeats(op.Key, v)), isIgnored))
		lack.HasFallback = slices.ContainsFunc(lack.Available, func(id string) bool { return !slices.Contains(replicas, engine.NodeID(id)) })
		if len(replicas) < len(s.Shape.Nodes) {
			lack.Among = nameCountedNodes(op.Key, x, lack.HasFallback)
		}
		lack.Down = prose.Strings(slices.DeleteFunc(replicas, isAvailable))
		slices.Sort(lack.Available)
		slices.Sort(lack.Down)
		return lack
	}
	return nil
}

// nameCountedNodes returns a phrase such as "the replicas of lunch" for the nodes that can meet a requirement.
func nameCountedNodes(key string, x model.Requirement, hasFallback bool) string {
	switch {
	case x.Centre != model.AllCentres:
		return "the replicas of " + key + " in one data centre"
	case x.Class == model.OfPrimary:
		return "the primaries of " + key
	case hasFallback:
		return "the nodes that may hold " + key
	}
	return "the replicas of " + key
}

// seatsWithout returns the seats that a coordinator can use once it suspects the absent nodes.
func seatsWithout(s *model.Settings, absent []engine.NodeID, v model.Membership, key string) []ring.Seat {
	if s.StandIn == model.SloppyQuorum && len(absent) > 0 {
		return s.Shape.Active(key, s.N, v.Members, absent)
	}
	return slices.DeleteFunc(slices.Clone(s.PrimarySeats(key, v)), func(seat ring.Seat) bool { return slices.Contains(absent, seat.Node) })
}

// DoReplicasDiffer reports whether the replicas of key in the ring membership v store different objects for it.
// Hints that they keep for other nodes are ignored.
func DoReplicasDiffer(s *model.Settings, w *engine.World, v model.Membership, key string) bool {
	replicas := s.ReplicasOf(key, v)
	copyAt := func(id engine.NodeID) version.Object { return model.ReplicaOf(w.Node(id)).OwnObject(key) }

	firstCopy := copyAt(replicas[0])
	for _, id := range replicas[1:] {
		if !copyAt(id).Equal(firstCopy) {
			return true
		}
	}
	return false
}

// WithKey returns a request like op for another key.
func WithKey(op *model.Operation, key string) model.Operation {
	return model.Operation{Key: key, Write: op.Write, Level: op.Level}
}

// ToOperation returns the key, the kind and the consistency level of a put, a get or a delete.
func ToOperation(s *model.Settings, name string, args []string) model.Operation {
	options, _ := s.ParseCall(name, args)
	return model.Operation{Key: options.Key, Write: name != "get", Level: options.Level}
}
