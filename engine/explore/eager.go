package explore

import (
	"context"
	"slices"

	"synod/engine"
)

// A delivery is an echo if its receiver only replies, as a replica does to a read. On a sent-set,
// more messages in flight allow more runs and never fewer. So a search may take every echo as soon as
// it is possible, and need not store the states in which only some were taken. It finds a run if
// there is one, but not the shortest.

// maxEchoes limits the echoes that follow one step, since two hosts could echo each other forever.
// Those that are left out remain ordinary steps.
const maxEchoes = 256

// mayEcho reports whether the search from w may take echoes eagerly: nothing observes or prevents them.
func mayEcho(p *pool, w *engine.World) bool {
	bansDelivery := func(b engine.Ban) bool { return b.Choice.Verb == engine.DeliverMsg || b.Holds != nil }
	return p.omit.messages && p.net == engine.SentSet && !p.reduce.RPC &&
		p.menu.Cuts == 0 && len(w.Cuts()) == 0 && !slices.ContainsFunc(p.menu.Never, bansDelivery)
}

// echo is the delivery of a packet, and the replies to it.
type echo struct {
	packet  uint32
	replies []outgoing
}

// echoesOf returns the echoes that are possible in a local state.
func (wk *worker) echoesOf(localID uint32) []echo {
	for int(localID) >= len(wk.echoes) {
		wk.echoes = append(wk.echoes, nil)
	}
	if wk.echoes[localID] != nil {
		return wk.echoes[localID]
	}
	local, echoes := *wk.pool.locals.at(localID), []echo{}
	for _, id := range wk.pool.inboxes.at(local.inbox).packets {
		e, err := wk.deliveryEffect(local.value, id)
		if err != nil {
			wk.err = err
			return nil
		}
		if len(e.sent) > 0 && e.host == local.value && e.recorded == 0 && e.clientEvents == 0 && e.stopMask == 0 {
			echoes = append(echoes, echo{id, e.sent})
		}
	}
	wk.echoes[localID] = echoes
	return echoes
}

// takeEchoes extends succ, whose host changes are the worker's last, by the echoes that it makes
// possible. It returns the packets that it delivered, in a slice that the next call overwrites.
func (wk *worker) takeEchoes(r row, succ *successor) []uint32 {
	at, s, taken := int(succ.changes[0]), stepResult{fp: succ.fp}, wk.echoed[:0]
	for before := -1; before < len(taken) && len(taken) < maxEchoes; {
		before = len(taken)
		for i := at; i < len(wk.changes); i++ {
			for _, e := range wk.echoesOf(wk.changes[i].local) {
				was := s.fp
				wk.sendMessages(r, at, &s, e.replies)
				if s.fp != was {
					taken = append(taken, e.packet)
				}
			}
		}
	}
	if did := &wk.pool.reduced.echoes; len(taken) > 0 && !did.Load() {
		did.Store(true)
	}
	wk.echoed = taken
	succ.key, succ.fp, succ.changes[1] = s.fp, s.fp, int32(len(wk.changes))
	return taken
}

// shrinkTrace removes from the report's run the echoes and merged restarts that it does not need.
func (s *search) shrinkTrace(ctx context.Context) error {
	r := s.report
	r.Trace = Shorten(ctx, r.Trace, func(run []engine.Choice) []engine.Choice {
		if r.hit.property < 0 {
			return prefixToGoal(s.start, run, s.opts.Goal)
		}
		p := s.pool.props[r.hit.property]
		return replayUntil(s.start, run, func(step *engine.Step, next *engine.World) bool {
			state := step.Verdict(p, next).State
			return state == engine.Broken || p.Sometimes && state == engine.Held
		})
	})
	r.Length, r.Longer = len(r.Trace), true
	return s.verifyTrace()
}
