package engine

import (
	"slices"
	"strings"
)

// Workload declares the requests that the nodes of a role keep issuing when a cluster runs in
// simulated time. If no role of a protocol has one, its clients call their operations at random.
type Workload struct {
	// Think is the inclusive range of ticks that an idle node waits before its next request. Zero
	// means 3 to 20.
	Think [2]int
	// Next returns the node's next request, such as "put lunch pear via dev2", or "" if it has none
	// in this state. Whether it has one must not depend on Turn.Value or Turn.Random.
	Next func(t Turn) string
}

// Turn is what a [Workload] knows when it chooses the next request of an idle node.
type Turn struct {
	World  *World
	Node   NodeID
	Last   *Op    // the node's latest operation, which has returned; nil before the first
	Value  string // a value that no earlier request has used
	Random int    // a non-negative random number
}

// Succeeded reports whether the node's latest operation returned OK.
func (t Turn) Succeeded() bool { return t.Last != nil && t.Last.Outcome == OK }

// Via returns the arguments that name a server, such as " via S2". The client stays with a server
// while its requests succeed, and moves to the next after a refusal or a timeout. It therefore finds
// the leader from replies alone.
func (t Turn) Via(servers []NodeID) string {
	i := 0
	if t.Last != nil {
		_, rest, _ := strings.Cut(" "+strings.Join(t.Last.Args, " "), " via ")
		server, _, _ := strings.Cut(rest, " ")
		i = max(0, slices.Index(servers, NodeID(server)))
		if !t.Succeeded() {
			i = (i + 1) % len(servers)
		}
	}
	return " via " + string(servers[i])
}

// ClockTick returns the length of one tick of the hosts' clocks in ticks of simulated time.
func (sys *System) ClockTick() int { return max(1, sys.setup.ClockTick) }

// checkTiming validates the ranges of ticks that a role declares.
func (v *validator) checkTiming(r *Role) {
	check := func(what string, ticks [2]int) {
		if ticks != [2]int{} && (ticks[0] < 1 || ticks[1] < ticks[0] || ticks[1] > maxTicks) {
			v.errorf("%s of the role %s is %d to %d ticks; expected a range within 1 to %d", what, r.ID, ticks[0], ticks[1], maxTicks)
		}
	}
	check("the think time", r.Workload.Think)
	for _, t := range r.Timers {
		check("the timer '"+t.Name+"'", t.Ticks)
	}
}
