package stress

import (
	"context"
	"slices"

	"synod/engine"
)

// maxCandidates bounds the replays of a shrinker, each of which may restart the programs. Once a run
// has at most shortRun steps, a third of that is enough.
const maxCandidates, shortRun = 450, 45

// Shrink shortens a run that violates a property, while time remains. It returns nil if the programs
// do not repeat the violation. The run may have only the faults of a search; see OptionsCovering.
func Shrink(ctx context.Context, fork Fork, cfg engine.Config, run []engine.Choice, property string) (*Finding, error) {
	drops := cfg.Menu.Drops
	cfg.Heard, cfg.Menu = nil, engine.Menu{} // its calls may name clients that shrinking removes
	if drops != 0 {
		cfg.Menu.Drops = engine.Any
	}
	protocol, stop := fork(true)
	defer stop()
	start, err := engine.New(protocol, cfg)
	if err != nil {
		return nil, err
	}
	return shrinkFrom(ctx, fork, start, cfg, run, property)
}

// shrinkFrom is Shrink on the fast programs of start.
func shrinkFrom(
	ctx context.Context, fork Fork, start *engine.World, cfg engine.Config, run []engine.Choice, property string,
) (*Finding, error) {
	original := newRunner(ctx, start)
	original.only = property
	original.follow(run)
	original.finish()
	if original.broken == nil {
		return nil, nil
	}
	return confirmAndShrink(ctx, fork, cfg, original, func() *runner {
		s := &shrinker{ctx: ctx, start: start, best: original}
		s.removeActions()
		return s.best
	})
}

// shrinker removes from a run what is not needed to violate a property.
type shrinker struct {
	ctx   context.Context
	start *engine.World
	best  *runner
	tried int
}

func (s *shrinker) isDone() bool {
	return s.ctx.Err() != nil || s.tried >= maxCandidates || (s.tried >= maxCandidates/3 && len(s.best.run) <= shortRun)
}

// try plays a candidate and keeps it if it violates the property in fewer steps.
func (s *shrinker) try(play func(r *runner)) bool {
	if s.isDone() {
		return false
	}
	s.tried++
	r := newRunner(s.ctx, s.start)
	r.only = s.best.broken.ID
	play(r)
	r.finish()
	if r.broken == nil || len(r.run) >= len(s.best.run) {
		return false
	}
	s.best = r
	return true
}

// removeTurns looks for a short suffix of the turns that is enough, and then removes single turns.
// Unlike steps, turns adapt to the leader and terms that the cluster has without the removed ones.
func (s *shrinker) removeTurns(turns []turn, h habits) {
	tryTurns := func(candidate []turn) bool {
		played := 0
		ok := s.try(func(r *runner) {
			for p := newPlayer(r, h); played < len(candidate) && !r.isOver(); played++ {
				p.playTurn(candidate[played])
			}
		})
		if ok {
			turns = candidate[:played]
		}
		return ok
	}
	for n := 1; n < len(turns) && !tryTurns(turns[len(turns)-n:]); {
		n += 1 + n/8
	}
	for size := max(1, len(turns)/4); size > 0; size /= 2 {
		for i := len(turns) - 1 - size; i >= 0; i = min(i, len(turns)-1) - size {
			tryTurns(slices.Delete(slices.Clone(turns), i, i+size))
		}
	}
}

// removeActions removes actions, with all that depends on them, until that no longer helps. It tries
// long stretches first, then requests and timers, then messages.
func (s *shrinker) removeActions() {
	s.removeUnrelated()
	for size := len(s.best.actions) / 2; size >= 12; size /= 2 {
		for i := len(s.best.actions) - size; i >= 0; i = min(i, len(s.best.actions)) - size {
			s.tryActions(slices.Delete(slices.Clone(s.best.actions), i, i+size))
		}
	}
	for before := 0; before != len(s.best.run) && !s.isDone(); {
		before = len(s.best.run)
		for _, messages := range []bool{false, true} {
			for i := len(s.best.actions) - 1; i >= 0; i = min(i, len(s.best.actions)) - 1 {
				if s.best.actions[i].choice.Verb.OfMessage() == messages {
					s.tryActions(slices.Delete(slices.Clone(s.best.actions), i, i+1))
				}
			}
		}
	}
}

// removeUnrelated removes the deliveries that come after a node's last needed input and lead to nothing
// that is needed. The remaining inputs of each node are unchanged, so no program has to run.
func (s *shrinker) removeUnrelated() {
	needed, neededNodes := map[int]bool{}, map[engine.NodeID]bool{"": true} // all clients are needed
	var kept []action
	for i, a := range slices.Backward(s.best.actions) {
		actor := a.msg.to
		if a.choice.Verb == engine.FireTimer {
			actor = a.choice.From
		}
		if needed[a.id] || neededNodes[actor] || i == len(s.best.actions)-1 {
			needed[a.msg.cause], neededNodes[actor] = true, true
			kept = append(kept, a)
		}
	}
	slices.Reverse(kept)
	s.tryActions(kept)
}

func (s *shrinker) tryActions(actions []action) bool {
	return s.try(func(r *runner) {
		for _, a := range actions {
			r.perform(a)
		}
	})
}
