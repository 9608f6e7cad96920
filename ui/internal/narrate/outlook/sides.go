package outlook

import (
	"slices"

	"synod/engine"
	"synod/engine/declare"
)

// WeighSide ranks the sides of a partition: the heaviest is the main one, and the others count as cut off. An arbiter
// with a voter that it may appoint outweighs all other voters, and a voter outweighs all other hosts. w is the state
// in which the partition began, so that the sides keep their names while it lasts.
func WeighSide(w *engine.World, side []engine.HostID) int {
	sys := w.System()
	var voters []engine.NodeID
	var mayAppoint func(server engine.NodeID) bool
	for _, n := range sys.Nodes() {
		if !slices.Contains(side, n.Host) {
			continue
		}
		if IsVoter(sys, n.ID) {
			voters = append(voters, n.ID)
		}
		if role := declare.RoleOf(sys, n.ID); role.MayAppoint != nil {
			mayAppoint = func(server engine.NodeID) bool { return role.MayAppoint(w.Node(n.ID), server) }
		}
	}

	weight := len(voters)
	if mayAppoint != nil && slices.ContainsFunc(voters, mayAppoint) {
		weight += len(sys.Nodes())
	}
	return weight*len(sys.Hosts()) + len(side)
}

// IsVoter reports whether quorums consist of nodes like this one, as they do of acceptors.
func IsVoter(sys *engine.System, id engine.NodeID) bool {
	return sys.Role(id).Hub || sys.Role(id).Peers
}
