package whatif

import (
	"slices"
	"time"

	"synod/engine"
	"synod/engine/timeline"
	"synod/internal/progress"
	"synod/ui/internal/playback/outlook"
	"synod/ui/internal/playback/sim"
)

const (
	// maxSteps is how far each run is played beyond the point at which they part.
	maxSteps = 800
	// MaxRequestSteps is how far beyond that point a request may begin to be compared, so that it has
	// room to end.
	MaxRequestSteps = maxSteps / 2
	// settleLatencies is how many latencies a run goes on after its requests have ended, so that slower
	// nodes catch up.
	settleLatencies = 3
)

// Comparison is a run without and with a fault or a change of settings, both played to an outcome.
type Comparison struct {
	Titles   [2]string
	Steps    [][2]*timeline.Point // where the runs are at the same time, from where they part to their ends
	Headline string               // one sentence that compares the outcomes
	Detail   string
	Differs  bool // the outcomes are known to differ
}

// WithoutFault compares the run up to a point with the same run without one of its faults. It does not
// change the timeline.
func WithoutFault(s *sim.Sim, fault, to *timeline.Point) *Comparison {
	runs := playBoth(s.Fork(fault), s.Fork(fault.Parent), to)
	for i := range runs.steps {
		slices.Reverse(runs.steps[i][:])
	}
	slices.Reverse(runs.sides[:])
	noun := Noun(fault.Choice)
	return runs.compare("your "+noun, [2]string{"Without the " + noun, "With " + Describe(fault.Parent.State(), fault.Choice)})
}

// WithSettings compares the run up to a point with one that has the same requests and faults, but begins
// at another start. change names the difference, such as "r=2".
func WithSettings(s *sim.Sim, start, to *timeline.Point, change string) *Comparison {
	runs := playBoth(s.Fork(to.Up(to.Step)), s.Fork(start), to)
	return runs.compare(change, [2]string{"This run", "With " + change})
}

// pair is two runs that have been played out.
type pair struct {
	sides [2]side
	steps [][2]*timeline.Point
	isCut bool // the user's run goes on beyond MaxRequestSteps
}

// side is one of two runs.
type side struct {
	from *timeline.Point
	end  sim.Fork
	ops  []*engine.Op // the compared requests, in the same order on both sides; nil if it was never made
}

// playBoth plays the user's run from the fork own through the point to, and repeats it from other.
func playBoth(own, other sim.Fork, to *timeline.Point) *pair {
	original, requests, ended := playOwn(own, to, other.World())
	p := &pair{isCut: to.Step > own.Point.Step+MaxRequestSteps}
	replay, last := sim.NewReplay(other), &original[0]
	note := func() { p.steps = append(p.steps, [2]*timeline.Point{last.Point, replay.Point}) }
	hasRoom := func() bool { return replay.Point.Step < other.Point.Step+maxSteps }
	note()
	for i := 1; i < len(original); i++ {
		for hasRoom() && replay.CatchUp(last, &original[i]) {
			note()
		}
		if hasRoom() {
			replay.Repeat(last, &original[i])
		}
		last = &original[i]
		note()
	}
	step := func() bool {
		moved := hasRoom() && replay.Step()
		if moved {
			note()
		}
		return moved
	}
	findOps := func(f *sim.Fork) []*engine.Op { return matchOps(requests, opsSince(other.World(), f.World())) }
	isOpen := func() bool {
		ops := findOps(&replay.Fork)
		return isInProgress(&replay.Fork, ops) || len(replay.Calls) > 0 && slices.Contains(ops, nil)
	}
	for isOpen() && step() {
		ended = replay.Now()
	}
	settle(&replay.Fork, step, ended)
	p.sides = [2]side{{own.Point, *last, findOps(last)}, {other.Point, replay.Fork, findOps(&replay.Fork)}}
	return p
}

// playOwn returns each position of the user's run from f through the point to, and on to the end of the
// affected requests: those pending in start and those made on the way. If there are none, the next
// request of an automatic client counts. ended is when the run began to settle.
func playOwn(f sim.Fork, to *timeline.Point, start *engine.World) (run []sim.Fork, requests []*engine.Op, ended time.Duration) {
	from, line := f.Point, to.Line()
	run, requests = []sim.Fork{f}, slices.Clone(start.History().AllPending())
	step := func() bool {
		switch at := f.Point.Step; {
		case at >= from.Step+maxSteps:
			return false
		case at < to.Step:
			f.MoveTo(line[at+1])
		case !f.Step():
			return false
		}
		run = append(run, f)
		return true
	}
	for (f.Point.Step < to.Step || f.Clients && len(requests) == 0) && f.Point.Step < from.Step+MaxRequestSteps && step() {
		if c := f.Point.Choice; c.Verb == engine.CallOp {
			requests = append(requests, &engine.Op{Client: c.From, Name: c.Kind, Args: c.Args()})
		}
	}
	for isInProgress(&f, matchOps(requests, opsSince(start, f.World()))) && step() {
	}
	f.Clients, ended = false, f.Now()
	run[len(run)-1] = f
	settle(&f, step, ended)
	return run, requests, ended
}

// settle lets the messages arrive that are on their way for a short while after a time.
func settle(f *sim.Fork, step func() bool, since time.Duration) {
	for !f.IsQuiet() && f.Now() < since+settleLatencies*f.Latency && step() {
	}
}

// isInProgress reports whether one of the requests is pending and not blocked.
func isInProgress(f *sim.Fork, ops []*engine.Op) bool {
	return slices.ContainsFunc(ops, func(op *engine.Op) bool {
		return op != nil && op.Outcome == engine.Pending && (!f.IsQuiet() || findObstacle(f.World(), op) == "")
	})
}

// findObstacle returns why no attempt at a pending request can finish, or "".
func findObstacle(w *engine.World, op *engine.Op) string {
	waits := outlook.Of(w).Waits
	if i := slices.IndexFunc(waits, func(wait progress.Wait) bool { return wait.Node == string(op.Client) }); i >= 0 {
		return waits[i].Obstacle
	}
	return ""
}

// opsSince returns the operations in w that had not ended in the earlier state from, oldest first.
func opsSince(from, w *engine.World) (ops []*engine.Op) {
	ended := from.History().Len() - len(from.History().AllPending())
	for op := range w.History().Recent() {
		if len(ops) == w.History().Len()-ended {
			break
		}
		ops = append(ops, op)
	}
	slices.Reverse(ops)
	return ops
}

// matchOps returns for each request the first remaining operation with the same client and arguments,
// whatever its server, or nil. It modifies ops.
func matchOps(requests, ops []*engine.Op) []*engine.Op {
	matches := make([]*engine.Op, len(requests))
	for i, request := range requests {
		args, _ := engine.SplitVia(request.Args)
		k := slices.IndexFunc(ops, func(op *engine.Op) bool {
			others, _ := engine.SplitVia(op.Args)
			return op.Client == request.Client && op.Name == request.Name && slices.Equal(args, others)
		})
		if k >= 0 {
			matches[i] = ops[k]
			ops = slices.Delete(ops, k, k+1)
		}
	}
	return matches
}
