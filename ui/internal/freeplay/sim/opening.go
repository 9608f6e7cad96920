package sim

import (
	"slices"
	"time"

	"synod/engine"
	"synod/engine/declare"
)

// IsOpening reports whether the automatic clients are still in the opening of their workload.
func (s *Sim) IsOpening() bool {
	sc := s.scheduleAtCursor()
	return s.Clients && slices.ContainsFunc(sc.world.System().Nodes(), func(n engine.NodeSpec) bool {
		opening := sc.findOpening(n.ID)
		return opening != nil && opening.IsRunning(sc.world)
	})
}

// findOpening returns the opening that a client may have, or nil. A request of the user's ends the opening, although it
// may look just like the one that was due.
func (sc *schedule) findOpening(client engine.NodeID) *declare.Opening {
	if sc.hasOwnCalls {
		return nil
	}
	return declare.RoleOf(sc.world.System(), client).Opening
}

// maxUsualPercent is the longest random latency, in percent of the nominal one.
const maxUsualPercent = 130

// paceMessage returns the latency that an opening prescribes for a message, in percent of the nominal one, or 0. The
// opening sees only the state, so it prescribes nothing while the user delays a message.
func (sc *schedule) paceMessage(m *engine.Message) (percent int) {
	if sc.hasOwnCalls || sc.timing.Delayed != "" {
		return 0
	}
	for _, n := range sc.world.System().Nodes() {
		if opening := sc.findOpening(n.ID); opening != nil && opening.PaceMessage != nil {
			return opening.PaceMessage(sc.world, m)
		}
	}
	return 0
}

// reviewPace returns a message as it travels on. If an opening no longer wants it slow, it covers the rest of its way at
// the nominal speed.
func (sc *schedule) reviewPace(m transit) transit {
	if !m.isSlowed || sc.paceMessage(m.Message) > maxUsualPercent {
		return m
	}

	latency := latencyOf(sc.timing)
	speedup := float64(m.due-m.sentAt) / float64(latency)
	shorten := func(t time.Duration) time.Duration {
		return sc.now + time.Duration(float64(t-sc.now)/speedup).Round(time.Millisecond)
	}
	m.sentAt, m.lostAt, m.due = shorten(m.sentAt), shorten(m.lostAt), shorten(m.due)
	m.isSlowed = false
	return m
}

// isOwnCall reports whether c, taken at a time, is a request that the automatic clients would not have made by then.
func (sc *schedule) isOwnCall(c engine.Choice, at time.Duration) bool {
	isDue := func(r request) bool { return r.choice == c && r.ready && r.due <= at+time.Millisecond }
	return c.Verb == engine.CallOp && !slices.ContainsFunc(sc.requests, isDue)
}
