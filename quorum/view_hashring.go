package quorum

import (
	"cmp"
	"fmt"
	"slices"

	"synod/engine"
	"synod/quorum/ring"
)

// maxPlacedParts is the number of partitions or tokens up to which each is shown at its position.
const maxPlacedParts = 24

// hashRing returns the [engine.Setup.HashRing], or nil if every node stores every key.
func (s *settings) hashRing() func(*engine.World) engine.HashRing {
	if s.totalReplicas() >= len(s.shape.Nodes) {
		return nil
	}
	return s.placeKey
}

// placeKey returns the picture of the newest hash ring: the nodes' tokens, and the position, the replicas and the
// fallback nodes of the key in use.
func (s *settings) placeKey(w *engine.World) engine.HashRing {
	key := s.keyInUse(w)
	v := s.latestView(w)
	placed := engine.HashRing{Key: key, Fallbacks: s.fallbacksOf(w, key)}
	if key != "" {
		for _, primary := range s.primarySeats(key, v) {
			placed.Replicas = append(placed.Replicas, primary.Node)
		}
	}

	// A ring with too many parts to draw shows only the order of the nodes.
	scaleNote := ""
	if s.shape.Size() <= maxPlacedParts {
		placed.Tokens = s.placeTokens(v)
		placed.At = s.shape.KeyPosition(key)
	} else {
		placed.Tokens, placed.At = s.orderNodes(key, v)
		scaleNote = "not to scale"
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

// orderNodes stands for a ring with too many parts to draw. It spaces the members evenly, in the order in
// which a walk from the key first meets them, and returns the key's place before the first.
func (s *settings) orderNodes(key string, v view) (tokens []engine.Token, at float64) {
	var order []engine.NodeID
	start := s.shape.Start(key)
	for i := 0; i < s.shape.Size() && len(order) < len(v.members); i++ {
		if owner := s.shape.Owner((start+i)%s.shape.Size(), v.members); owner != "" && !slices.Contains(order, owner) {
			order = append(order, owner)
		}
	}
	count, top := len(order), max(0, slices.Index(order, v.members[0]))
	for i := range count {
		id := order[(top+i)%count]
		tokens = append(tokens, engine.Token{At: float64(i) / float64(count), Node: id, New: s.hasJoined(id)})
	}
	return tokens, (float64(count-top) - 0.5) / float64(count)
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
