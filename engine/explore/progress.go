package explore

import (
	"context"
	"runtime"
	"runtime/metrics"
	"sync"
	"sync/atomic"
	"time"

	"synod/internal/relay"
)

// Progress is a snapshot of a running search.
type Progress struct {
	States, Steps int
	Depth         int // depth of the level being generated
	Level, Done   int // states in the level being expanded, and how many of them are done
	Elapsed       time.Duration
}

// Share returns the fraction of the level that is done, from 0 to 1.
func (p Progress) Share() float64 { return float64(p.Done) / float64(max(1, p.Level)) }

// Rate returns the states found per second.
func (p Progress) Rate() int { return int(float64(p.States) / max(p.Elapsed.Seconds(), 1e-3)) }

// pollInterval is how often a running search checks its limits. It reports progress every fifth
// time.
const pollInterval = 20 * time.Millisecond

// checkEvery is the number of states after which a worker publishes its counts and checks whether
// to stop.
const checkEvery = 64

// runControl is the state that the workers share with the monitor goroutine. It affects the result
// only if a limit interrupts a level; the result is then not reproducible, and the report says that
// it stopped.
type runControl struct {
	began            time.Time
	depth, levelSize atomic.Int64
	stopped          atomic.Bool
	mu               sync.Mutex
	reason           stopReason // why the search was stopped within a level
}

// stop tells all workers to stop. The first reason is kept.
func (c *runControl) stop(reason stopReason) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.reason.cause == 0 {
		c.reason = reason
	}
	c.stopped.Store(true)
}

// stopReason returns the reason given to stop, or the zero value.
func (c *runControl) stopReason() stopReason {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.reason
}

// startMonitor starts a goroutine that checks the limits and reports progress until stop is called.
func (s *search) startMonitor(ctx context.Context) (stop func()) {
	s.checkLimits(ctx) // ctx may have ended already
	done, gone := make(chan struct{}), make(chan struct{})
	var failure relay.Panic
	go func() {
		defer close(gone)
		defer failure.Catch()
		tick := time.NewTicker(pollInterval)
		defer tick.Stop()
		for n := 1; ; n++ {
			select {
			case <-done:
				return
			case <-ctx.Done():
				s.checkLimits(ctx)
				<-done
				return
			case <-tick.C:
				s.checkLimits(ctx)
				if n%5 == 0 {
					s.reportProgress()
				}
			}
		}
	}()
	return func() {
		close(done)
		<-gone
		failure.Resume()
	}
}

// checkLimits stops the search if ctx has ended or the memory limit is reached.
func (s *search) checkLimits(ctx context.Context) {
	switch {
	case ctx.Err() != nil:
		s.control.stop(contextEnded(ctx))
	case s.isOverMemory():
		s.control.stop(stopReason{StopMemory, "memory"})
	}
}

// isOverMemory reports whether the memory limit is reached. It collects garbage before it says so.
// A heap that is then within an eighth of the limit counts as over it, to avoid collecting all the
// time.
func (s *search) isOverMemory() bool {
	limit := s.baseHeap + s.opts.MaxMemory
	if s.opts.MaxMemory == 0 || heapBytes() <= limit {
		return false
	}
	runtime.GC()
	return heapBytes() > limit-s.opts.MaxMemory/8
}

// reportProgress calls Options.Progress. It may be called from any goroutine.
func (s *search) reportProgress() {
	if s.opts.Progress == nil {
		return
	}
	p := Progress{
		States:  s.visited.len(),
		Depth:   int(s.control.depth.Load()),
		Level:   int(s.control.levelSize.Load()),
		Elapsed: time.Since(s.control.began),
	}
	for _, wk := range s.workers {
		p.Steps += int(wk.publishedSteps.Load())
		p.Done += int(wk.done.Load())
	}
	s.progressMu.Lock()
	defer s.progressMu.Unlock()
	s.opts.Progress(p)
}

// withinLimits publishes a worker's counts, including n newly expanded states, and reports whether
// the worker should continue.
func (s *search) withinLimits(wk *worker, n int) bool {
	wk.done.Add(int64(n))
	wk.publishedSteps.Store(int64(wk.steps))
	if wk.err != nil {
		s.control.stopped.Store(true) // stop the other workers too
	}
	if limit := s.opts.stopAt; limit > 0 && s.cost() > limit {
		s.control.stop(stateLimit(s.visited.len()))
	}

	if yield := s.opts.Rest; yield != nil { // WebAssembly does not preempt goroutines
		yield()
	}
	return !s.control.stopped.Load()
}

// cost estimates the work so far, for comparison with a budget of states. Normally it is just the number of visited
// states, which share a few host states and fact sets. If they share little, computing those parts dominates the
// time, and their cost is returned instead.
func (s *search) cost() int {
	const costOfHostState, costOfFactSet = 20, 5 // rough estimates, in visited states
	hostStatesCost := costOfHostState * s.pool.hosts.len()
	factSetsCost := costOfFactSet * s.pool.facts.len()
	return max(s.visited.len(), hostStatesCost, factSetsCost)
}

// heapBytes returns the size of the heap's objects, including uncollected garbage.
func heapBytes() uint64 {
	sample := []metrics.Sample{{Name: "/memory/classes/heap/objects:bytes"}}
	metrics.Read(sample)
	return sample[0].Value.Uint64()
}
