package engine

import (
	"slices"
	"strings"

	"synod/engine/internal/symmetry"
)

// Renamer is a node that stores the IDs of nodes of an Alike role. Rename returns a copy with each
// stored ID mapped through to. Symmetry reduction needs it.
type Renamer interface {
	Rename(to func(NodeID) NodeID) Node
}

// maxRenamings is the largest number of permutations that symmetry reduction tries.
const maxRenamings = 720

// Renamings returns all permutations of the nodes of Alike roles, starting with the identity. It
// permutes only nodes that are alone on their host, and no role that a call or ban of the fault
// model singles out. It returns nil if there is only the identity or there are more than 720.
func (ck *Checker) Renamings() []symmetry.Renaming {
	identity := make(symmetry.Renaming, len(ck.sys.hosts))
	for i := range identity {
		identity[i] = i
	}
	all := []symmetry.Renaming{identity}
	for _, r := range ck.sys.protocol.Roles {
		if hosts := ck.sys.soleHostsOfRole(r.ID); r.Alike && !ck.sys.isAsymmetric(r.ID) && !ck.sys.isNamedInCalls(r.ID) && len(hosts) > 1 {
			all = permuteHosts(all, hosts)
		}
	}
	if len(all) == 1 || len(all) > maxRenamings {
		return nil
	}
	return all
}

// isAsymmetric reports whether the setup or a ban disables the Alike and Sink declarations of a
// role.
func (sys *System) isAsymmetric(role string) bool {
	return slices.Contains(sys.setup.Unlike, role) || sys.cfg.Menu.distinguishesRole(sys, role)
}

// isNamedInCalls reports whether a client call that the model checker may make mentions a node of the role. The
// nodes of that role are then not interchangeable, because the client history records the name.
func (sys *System) isNamedInCalls(role string) bool {
	hasRole := func(word string) bool {
		r := sys.Role(NodeID(word))
		return r != nil && r.ID == role
	}
	mentionsRole := func(call Choice) bool {
		return slices.ContainsFunc(call.Args(), hasRole) || hasRole(string(call.From))
	}

	// "put x 1" names no server, but still goes to one. Its routes are "put x 1 via A", "put x 1 via B" and so on.
	return slices.ContainsFunc(sys.cfg.Menu.Calls, func(call Choice) bool {
		return mentionsRole(call) || slices.ContainsFunc(sys.Routes(call), mentionsRole)
	})
}

// Sink reports whether Role.Sink applies to the node in this configuration.
func (ck *Checker) Sink(id NodeID) bool {
	r := ck.sys.Role(id)
	return r != nil && r.Sink && !ck.sys.isAsymmetric(r.ID)
}

// soleHostsOfRole returns the hosts that run exactly one node, of the given role.
func (sys *System) soleHostsOfRole(role string) []int {
	var hosts []int
	for h, nodes := range sys.nodesOn {
		if len(nodes) == 1 && sys.nodes[nodes[0]].Role == role {
			hosts = append(hosts, h)
		}
	}
	return hosts
}

// permuteHosts combines each renaming with every permutation of hosts. It stops early once there
// are more than maxRenamings.
func permuteHosts(all []symmetry.Renaming, hosts []int) []symmetry.Renaming {
	var out []symmetry.Renaming
	var permute func(r symmetry.Renaming, k int)
	permute = func(r symmetry.Renaming, k int) {
		if len(out) > maxRenamings {
			return
		}
		if k == len(hosts) {
			out = append(out, append(symmetry.Renaming(nil), r...))
			return
		}
		for j := k; j < len(hosts); j++ {
			a, b := hosts[k], hosts[j]
			r[a], r[b] = r[b], r[a]
			permute(r, k+1)
			r[a], r[b] = r[b], r[a]
		}
	}
	for _, r := range all {
		permute(append(symmetry.Renaming(nil), r...), 0)
	}
	return out
}

// nodeRenamer returns the mapping of node IDs under r.
func (sys *System) nodeRenamer(r symmetry.Renaming) func(NodeID) NodeID {
	return func(id NodeID) NodeID {
		n, ok := sys.byNode[id]
		if !ok || len(sys.nodesOn[sys.hostOf[n]]) != 1 {
			return id
		}
		return sys.nodes[sys.nodesOn[r[sys.hostOf[n]]][0]].ID
	}
}

// HostTermUnder is [Checker.HostTerm] after applying the renaming r.
func (ck *Checker) HostTermUnder(r symmetry.Renaming, i int, h Host) uint64 {
	return ck.HostTerm(r[i], ck.sys.renameHost(r, h))
}

// renameHost returns h with r applied to the node IDs that its nodes store.
func (sys *System) renameHost(r symmetry.Renaming, h Host) Host {
	renamed := Host{state: h.state}
	to := sys.nodeRenamer(r)
	for _, s := range h.slots {
		if n, ok := s.node.(Renamer); ok {
			s.node = n.Rename(to)
		}
		renamed.slots = append(renamed.slots, s)
	}
	return renamed
}

// MessageTermUnder is [Checker.MessageTerm] after applying r to the sender and receiver. The body must not
// name an Alike node.
func (ck *Checker) MessageTermUnder(r symmetry.Renaming, m *Message) uint64 {
	return ck.sys.renameMessage(r, m).hash
}

func (sys *System) renameMessage(r symmetry.Renaming, m *Message) *Message {
	renamed, _ := sys.newMessage(sys.renameNodeIndex(r, m.from), sys.renameNodeIndex(r, m.to), m.Body, nil)
	return renamed
}

// renameNodeIndex returns the index of node n under r.
func (sys *System) renameNodeIndex(r symmetry.Renaming, n int) int {
	h := sys.hostOf[n]
	if r[h] == h {
		return n
	}
	return sys.nodesOn[r[h]][0]
}

// FactTermUnder returns what a fact adds to a fingerprint after applying r to its node. The key and
// value must not name an Alike node.
func (ck *Checker) FactTermUnder(r symmetry.Renaming, f Fact) uint64 {
	f.Node = ck.sys.nodeRenamer(r)(f.Node)
	t, _ := f.hash(nil)
	return t
}

// RestTermUnder is [Rest.Term] after applying the renaming r.
func (ck *Checker) RestTermUnder(r symmetry.Renaming, rest Rest, m *Menu) uint64 {
	sum := rest.used.hash(m)
	for _, c := range rest.cuts {
		sum += hashCut(cut{r[c.from], r[c.to]})
	}
	return sum
}

// Even reports whether a step of host i commutes with the renaming r, as symmetry reduction
// requires. The step is the delivery of m or, if m is nil, the choice c; result is its outcome
// without the renaming. False means that a node stores the ID of another without implementing
// [Renamer], or treats one node as special.
func (ck *Checker) Even(r symmetry.Renaming, i int, h Host, c Choice, m *Message, result *Local) bool {
	at := r[i]
	renamed, m := ck.Rename(r, i, h, m)
	var other Local
	var err error
	if m != nil {
		other, err = ck.Deliver(at, renamed, m)
	} else {
		other, err = ck.Take(at, renamed, ck.sys.renameChoice(r, c))
	}
	if err != nil || !other.TellsAs(result) {
		return false
	}
	want, got := ck.HostTermUnder(r, i, result.Host), ck.HostTerm(at, other.Host)
	for _, m := range result.Sent {
		want += ck.MessageTermUnder(r, m)
	}
	for _, m := range other.Sent {
		got += m.hash
	}
	for _, f := range result.Seen {
		want += ck.FactTermUnder(r, f)
	}
	for _, f := range other.Seen {
		t, _ := f.hash(nil)
		got += t
	}
	return want == got
}

// renameChoice applies the permutation of hosts r to a step that acts on a single host or node. If r swaps A and B,
// "crash A" becomes "crash B", and "call c1 put x 1 via A" becomes "call c1 put x 1 via B".
func (sys *System) renameChoice(r symmetry.Renaming, c Choice) Choice {
	actsOnHost := c.Verb == CrashHost || c.Verb == RestartHost || c.Verb == AdvanceClock
	if h, ok := sys.byHost[HostID(c.From)]; ok && actsOnHost {
		c.From = NodeID(sys.hosts[r[h]])
		return c
	}

	rename := sys.nodeRenamer(r)
	if _, via := c.SplitVia(); via != "" { // Key holds a call's arguments, such as "x 1 via A"
		args := slices.Clone(c.Args())
		args[viaIndex(args)+1] = string(rename(via))
		c.Key = strings.Join(args, " ")
	}
	c.From = rename(c.From)
	return c
}
