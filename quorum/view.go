package quorum

import (
	"synod/engine"
	"synod/engine/declare"
	"synod/quorum/internal/calls"
	"synod/quorum/internal/check"
	"synod/quorum/internal/model"
	"synod/quorum/internal/view"
)

// This file is all that connects the algorithm to internal/view.

// display is a node's link to what shows its store. No handler uses it.
type display struct{ cluster *view.Cluster }

// newDisplay declares in setup what is shown about the store that checker checks.
func newDisplay(setup *engine.Setup, checker *check.Checker) display {
	cluster := view.New(checker)
	cluster.AddTo(setup)
	setup.Display = addNodeDeclarations(cluster.Display(), checker.Settings)
	return display{cluster}
}

// addNodeDeclarations adds to d what only the algorithm and its workload know, and returns it.
func addNodeDeclarations(d *declare.Display, s *model.Settings) *declare.Display {
	d.Algorithm = numberedAlgorithm

	replicas, clients := d.Roles["replica"], d.Roles["client"]
	replicas.Detects = detects
	replicas.OwesRepair = owesRepair

	clients.IsIndependent = areClientsIndependent(s)
	clients.Routing = &declare.Routing{
		ListServers: listServers,
		FindServer: func(w *engine.World, call engine.Choice) engine.NodeID {
			return w.Node(call.From).(client).findServer(call)
		},
		CanServe: canServe,
	}
	clients.Opening = &declare.Opening{JoinsNow: joinsNow, IsRunning: func(w *engine.World) bool {
		_, isOpening := calls.ListOpening(s, w)
		return isOpening
	}}
	return d
}

// withRoleViews returns the roles with their captions and the state grid.
func withRoleViews(replicas, clients engine.Role) []engine.Role {
	replicas.Says, replicas.Strip = view.ReplicaCaptions, view.NewStrip()
	clients.Says = view.ClientCaptions
	return []engine.Role{replicas, clients}
}

var (
	_ view.ReplicaNode = replica{}
	_ view.ClientNode  = client{}
)

// Shown implements [view.ReplicaNode].
func (r replica) Shown() view.Replica {
	return view.Replica{Replica: r.Replica, Decisions: r, Cluster: r.cluster}
}

// Shown implements [view.ClientNode].
func (c client) Shown() view.Client { return view.Client{Client: c.Client, Cluster: c.cluster} }

func (r replica) Card() engine.Card { return r.Shown().Card() }
func (c client) Card() engine.Card  { return c.Shown().Card() }
