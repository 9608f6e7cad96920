package model

import (
	"slices"

	"synod/engine"
	"synod/quorum/ring"
)

// Membership is a node's view of the ring membership. The higher epoch wins.
type Membership struct {
	Epoch   int
	Members ring.Members
}

func (v Membership) AppendTo(b []byte) []byte {
	return appendIDs(engine.AppendInt(b, int64(v.Epoch)), v.Members)
}

// Has reports whether n is a member.
func (v Membership) Has(n engine.NodeID) bool { return slices.Contains(v.Members, n) }

// With returns the next view, in which n has joined.
func (v Membership) With(n engine.NodeID) Membership {
	return Membership{v.Epoch + 1, append(slices.Clone(v.Members), n)}
}

// Without returns the next view, in which n has left.
func (v Membership) Without(n engine.NodeID) Membership {
	return Membership{v.Epoch + 1, slices.DeleteFunc(slices.Clone(v.Members), func(m engine.NodeID) bool { return m == n })}
}

// IsReplica reports whether n is on the key's preference list in view v.
func (s *Settings) IsReplica(n engine.NodeID, key string, v Membership) bool {
	return ring.Seated(s.PrimarySeats(key, v), n)
}

// RingChange is a join or leave that is waiting for its data transfers.
type RingChange struct {
	Next      Membership
	Transfers []string // outstanding transfers: "NODE" for a join, "NODE KEY" for a leave
}

// IsPending reports whether a join or a leave is in progress.
func (c RingChange) IsPending() bool { return len(c.Next.Members) > 0 }

// LatestView returns the view with the highest epoch on any node.
func (s *Settings) LatestView(w *engine.World) Membership {
	newest := s.Start
	for _, id := range s.Shape.Nodes {
		if v := ReplicaOf(w.Node(id)).View; v.Epoch > newest.Epoch {
			newest = v
		}
	}
	return newest
}
