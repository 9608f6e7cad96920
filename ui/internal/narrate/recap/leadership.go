package recap

import (
	"slices"

	"synod/engine"
	"synod/internal/prose/natural"
	"synod/ui/internal/narrate/outlook"
)

// appointmentFact is the kind of fact with which an authority, such as Kafka's controller, chooses the leader of an
// epoch before that node knows of it. Its key is the epoch, and its value the node.
const appointmentFact = "elected"

// election is the choice of a leader for an epoch, which may also be a term or a ballot.
type election struct {
	epoch     string
	node      engine.NodeID
	isPending bool // the node has only been appointed
}

// hasElections reports whether a protocol declares the epochs that tell its leader from a deposed one.
func hasElections(sys *engine.System) bool { return sys.Schema().Elected != "" }

// listElections returns the elections up to w in the order of their epochs.
func listElections(w *engine.World) (elections []election) {
	if !hasElections(w.System()) {
		return nil
	}

	elected := w.System().Schema().Elected
	for f := range w.Facts().Of(elected) {
		elections = append(elections, election{epoch: f.Key, node: f.Node})
	}
	if elected != appointmentFact {
		for f := range w.Facts().Of(appointmentFact) {
			isTakenUp := slices.Contains(elections, election{epoch: f.Key, node: engine.NodeID(f.Value)})
			if !isTakenUp {
				elections = append(elections, election{epoch: f.Key, node: engine.NodeID(f.Value), isPending: true})
			}
		}
	}

	slices.SortStableFunc(elections, func(a, b election) int { return natural.Compare(a.epoch, b.epoch) })
	return elections
}

// ListActingLeaders returns the nodes that are up and act as the leader in w, including deposed ones.
func ListActingLeaders(w *engine.World) (acting []engine.NodeID) {
	for _, n := range w.System().Nodes() {
		if outlook.ClaimsLeadership(w, n.ID) && !outlook.HasLostLease(w, n.ID) {
			acting = append(acting, n.ID)
		}
	}
	return acting
}

// FindLeader returns the node that is up, acts as the leader, and is the only one to have won the highest epoch. It
// returns "" if there is none. In a protocol without elections, it returns the only node that acts as the leader.
func FindLeader(w *engine.World) engine.NodeID {
	acting := ListActingLeaders(w)
	if !hasElections(w.System()) && len(acting) == 1 {
		return acting[0]
	}

	// An authority may begin an epoch with the same leader, which goes on in the meantime. So the latest election
	// that a node has taken up counts, unless another node has won the same epoch or a later one.
	elections := listElections(w)
	for _, latest := range slices.Backward(elections) {
		if latest.isPending {
			continue
		}

		isRival := func(e election) bool { return e.node != latest.node && !natural.Greater(latest.epoch, e.epoch) }
		if slices.Contains(acting, latest.node) && !slices.ContainsFunc(elections, isRival) {
			return latest.node
		}
		break
	}
	return ""
}

// CountTakeovers returns how often a node has taken over from another between two states of a run.
func CountTakeovers(before, after *engine.World) int {
	return len(ListReplacedLeaders(after)) - len(ListReplacedLeaders(before))
}

// ListReplacedLeaders returns the nodes that another has taken over from up to w, in that order.
func ListReplacedLeaders(w *engine.World) (leaders []engine.NodeID) {
	for _, e := range listElections(w) {
		if !e.isPending {
			leaders = append(leaders, e.node)
		}
	}
	leaders = slices.Compact(leaders)
	return leaders[:max(0, len(leaders)-1)]
}

// CountElections returns how many epochs have had a leader up to w.
func CountElections(w *engine.World) int {
	if !hasElections(w.System()) {
		return 0
	}
	return w.Facts().Count(w.System().Schema().Elected)
}
