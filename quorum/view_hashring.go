package quorum

import (
	"cmp"
	"fmt"
	"math"
	"slices"

	"synod/engine"
	"synod/quorum/ring"
)

// maxPlacedParts is the number of partitions or tokens up to which each is shown at its position.
const maxPlacedParts = 24

// hashRing returns the [engine.Setup.HashRing], or nil if every node stores every key.
func (s *settings) hashRing() func(*engine.World) engine.HashRing {
	if s.storesEveryKeyEverywhere() {
		return nil
	}
	return func(w *engine.World) engine.HashRing { return *s.PlaceKey(w, s.keyInUse(w)) }
}

func (s *settings) storesEveryKeyEverywhere() bool { return s.totalReplicas() >= len(s.shape.Nodes) }

// PlaceKey implements [subject.KeySource]. It returns the picture of the newest hash ring: the nodes' tokens, and the
// position, the replicas and the fallback nodes of the key.
func (s *settings) PlaceKey(w *engine.World, key string) *engine.HashRing {
	if s.storesEveryKeyEverywhere() {
		return nil
	}

	v := s.latestView(w)
	placed := &engine.HashRing{Key: key, Fallbacks: s.fallbacksOf(w, key)}
	if key != "" {
		for _, primary := range s.primarySeats(key, v) {
			placed.Replicas = append(placed.Replicas, primary.Node)
		}
	}

	// A ring with too many parts to draw shows each node once.
	scaleNote := ""
	if s.shape.Size() <= maxPlacedParts {
		placed.Tokens = s.placeTokens(v)
		placed.At = s.shape.KeyPosition(key)
	} else {
		placed.Tokens, placed.At = s.spaceNodes(v, placed.Replicas)
		scaleNote = s.describeScale()
	}

	// The picture has one note, and the effect of a node joining takes precedence.
	placed.Note = cmp.Or(s.describeJoin(v), scaleNote)
	return placed
}

// describeJoin says how much of the ring its newest member has taken over: "25% moved to dev4". It returns "" if
// that member has been on the ring from the start.
func (s *settings) describeJoin(v view) string {
	newest := len(v.members) - 1 // members are in the order in which they joined
	if !s.hasJoined(v.members[newest]) {
		return ""
	}

	fraction := s.shape.Shares(v.members, 0)[newest].Ring
	return fmt.Sprintf("%.0f%% moved to %s", 100*fraction, v.members[newest])
}

// hasJoined reports whether a member was not on the first ring.
func (s *settings) hasJoined(id engine.NodeID) bool { return !slices.Contains(s.start.members, id) }

// placeTokens returns every partition or token at its position.
func (s *settings) placeTokens(v view) (tokens []engine.Token) {
	for part := range s.shape.Size() {
		if owner := s.shape.Owner(part, v.members); owner != "" {
			tokens = append(tokens, engine.Token{At: s.shape.Position(part), Node: owner, New: s.hasJoined(owner)})
		}
	}
	return tokens
}

// spaceNodes stands for a ring with too many parts to draw. It spaces the members evenly, in an order that does not
// depend on the key, and returns the key's place before the first of its replicas.
func (s *settings) spaceNodes(v view, replicas []engine.NodeID) (tokens []engine.Token, at float64) {
	count := float64(len(v.members))
	for i, id := range v.members {
		tokens = append(tokens, engine.Token{At: float64(i) / count, Node: id, New: s.hasJoined(id)})
	}

	first := 0
	if len(replicas) > 0 {
		first = slices.Index(v.members, replicas[0])
	}
	return tokens, math.Mod(float64(first)-0.5+count, count) / count
}

// describeScale says what the picture of spaceNodes leaves out. With many random tokens, a key's replicas need not be
// neighbours in it.
func (s *settings) describeScale() string {
	if s.shape.Kind == ring.Hash {
		return fmt.Sprintf("%d tokens per node", s.shape.Size()/len(s.shape.Nodes))
	}
	return "not to scale"
}

// fallbacksOf returns the nodes that hold a hint for a key, or that a coordinator is using as fallbacks
// for it.
func (s *settings) fallbacksOf(w *engine.World, key string) (fallbacks []engine.NodeID) {
	var seats []ring.Seat
	for _, id := range s.shape.Nodes {
		r := w.Node(id).(replica)
		for i := range r.ops {
			if op := &r.ops[i]; op.key == key && op.phase != answered {
				seats = append(seats, op.seats...)
			}
		}
		for _, e := range r.store.list() {
			if e.key == key {
				seats = append(seats, ring.Seat{Node: id, For: e.owner})
			}
		}
	}
	for _, seat := range seats {
		if !seat.Primary() && !slices.Contains(fallbacks, seat.Node) {
			fallbacks = append(fallbacks, seat.Node)
		}
	}
	return fallbacks
}
