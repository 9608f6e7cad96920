package subprocess

import (
	"errors"
	"fmt"
	"slices"
	"sync"
	"sync/atomic"

	"synod/presets/maelstrom"
)

// Programs runs processes of one command and caches their responses. It is safe for concurrent use,
// and runs one process at a time.
type Programs struct {
	shared *sharedState
	fast   bool // see Fork

	isInvestigator bool // it is the fork that Investigate uses

	mu       sync.Mutex
	memory   *maelstrom.Memory // the responses so far
	recorded *maelstrom.Memory // the responses stored in a recording, or nil
	pool     []*pooledProcess
	probes   []*probe
	nodes    map[uint64]bool // the initial places of the nodes that were started
	tick     int64
	closed   bool
}

// sharedState is what a Programs has in common with its forks.
type sharedState struct {
	root        *Programs
	launcher    *launcher
	files       *fileTracker
	warn        func(string)
	onLeftovers func(description string)
	interrupted atomic.Bool
	warned      atomic.Bool // the user knows that runs may not repeat

	mu    sync.Mutex
	forks map[*Programs]bool // those that are open
}

// pooledProcess is an idle process and the input history that it has consumed.
type pooledProcess struct {
	at       *maelstrom.Place
	proc     *process
	lastUsed int64
}

// spareProcesses is how many processes are kept beyond one for each node, so that stepping back
// rarely needs a new one.
const spareProcesses = 21

// ErrEnded is the reason that Ask gives after Interrupt or Close.
var ErrEnded = errors.New("the programs have ended")

// New returns a Programs that runs command in dir, or in the current directory if dir is empty. It
// passes warnings for the user to warn.
func New(command []string, dir string, warn func(string)) (*Programs, error) {
	shared := &sharedState{warn: warn, forks: map[*Programs]bool{}}
	var err error
	if shared.launcher, err = newLauncher(command, dir, &shared.interrupted); err != nil {
		return nil, err
	}

	watcher, err := newFileWatcher(command, dir)
	if err != nil {
		warn(fmt.Sprintf("cannot watch the program's files (%v), so one that another run has left may change a verdict", err))
	}
	shared.files = newFileTracker(watcher)

	var warned sync.Once
	shared.onLeftovers = func(description string) {
		warned.Do(func() { warn("the program has read " + description + ", so no property is judged from here on") })
	}

	shared.root = newPrograms(shared, false)
	return shared.root, nil
}

func newPrograms(shared *sharedState, fast bool) *Programs {
	p := &Programs{shared: shared, fast: fast, nodes: map[uint64]bool{}}
	p.clearCache()
	return p
}

// Fork returns a Programs for the same command with its own processes and an empty cache, so that
// several can run in parallel. A fast one skips wrapper scripts and compilers when it starts a
// process, and checks only once that the process is idle; confirm its results with another.
func (p *Programs) Fork(fast bool) *Programs {
	fork := newPrograms(p.shared, fast)
	p.shared.mu.Lock()
	defer p.shared.mu.Unlock()
	p.shared.forks[fork] = true
	return fork
}

func (p *Programs) clearCache() { p.memory, _ = maelstrom.NewMemory(nil) }

func (p *Programs) clearPool() {
	for _, s := range p.pool {
		s.proc.destroy()
	}
	for _, s := range p.probes {
		s.proc.destroy()
	}
	p.pool, p.probes = nil, nil
}

// Anew calls do with no cached responses and no pooled processes, so that every input is run again.
// It restores the cache afterwards.
func (p *Programs) Anew(do func()) {
	p.mu.Lock()
	known := p.memory
	p.clearCache()
	p.clearPool()
	p.mu.Unlock()
	do()
	p.mu.Lock()
	p.memory = known
	p.mu.Unlock()
}

// With sets the recorded responses to compare with, and returns p for use by the protocol.
func (p *Programs) With(recorded *maelstrom.Memory) maelstrom.Programs {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.recorded = recorded
	return cachingPrograms{p}
}

// cachingPrograms also lets the protocol store results of its own among the responses.
type cachingPrograms struct{ *Programs }

func (c cachingPrograms) Recall(at *maelstrom.Place) (maelstrom.Answer, bool) {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.memory.Recall(at)
}

func (c cachingPrograms) Learn(at *maelstrom.Place, a maelstrom.Answer) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.memory.Learn(at, a)
}

// Interrupt abandons the steps in progress in p and all its forks. After that, Ask fails for inputs
// that are not cached.
func (p *Programs) Interrupt() { p.shared.interrupted.Store(true) }

// Close kills the processes of p and, if it came from New, those of its forks. After that, Ask
// fails for inputs that are not cached.
func (p *Programs) Close() {
	s := p.shared
	s.mu.Lock()
	defer s.mu.Unlock()
	if p != s.root {
		delete(s.forks, p)
		p.closePool()
		return
	}
	p.Interrupt()
	for fork := range s.forks {
		fork.closePool()
	}
	p.closePool()
	s.launcher.close()
	s.files.noteEventsThen(s.files.watcher.close)
}

func (p *Programs) closePool() {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.closed = true
	p.clearPool()
}

// Keep returns the cached response at an input history, as lines for a recording.
func (p *Programs) Keep(at *maelstrom.Place) []string {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.memory.Text(at.Sum)
}

// Ask returns the program's response to the last input of a history, or the reason that there is
// none. If ahead is set, it only consults the cache.
func (p *Programs) Ask(to *maelstrom.Place, ahead bool) (maelstrom.Answer, string) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if a, known := p.memory.Recall(to); known {
		return a, ""
	}
	switch {
	case p.closed || p.shared.interrupted.Load():
		return maelstrom.Answer{}, ErrEnded.Error()
	case ahead:
		return maelstrom.Answer{}, "the program has not taken this step yet"
	}
	if a, answered := p.askProbe(to); answered {
		p.memory.Learn(to, a)
		return a, ""
	}
	proc, before, err := p.processAt(to.Before)
	if err != nil {
		return maelstrom.Answer{}, err.Error()
	}
	a, err := p.deliver(proc, to)
	if err != nil {
		proc.destroy()
		return a, err.Error()
	}
	a.Otherwise = before
	if before == "" {
		a.Otherwise = p.diffFromRecording(to, a)
	}
	p.memory.Learn(to, a)
	if to.Aside && to.Depth > exactDepth {
		p.addProbe(to.Before, proc)
	} else {
		p.addToPool(to, proc)
	}
	switch busyWaits := p.shared.launcher.busyWaitWarning(); {
	case busyWaits != "":
		p.warnOnce(busyWaits)
	case proc.realClockAdvice != "":
		p.warnOnce("this program uses the real clock, so its runs are slow and may not repeat; " + proc.realClockAdvice)
	case before != "" && !p.fast && p.Leftovers() == "":
		p.warnOnce(fmt.Sprintf("this program responds differently to the same inputs: %s; %s", before, proc.guessRandomSource()))
	}
	return a, ""
}

// deliver gives a process the last input of a history, and keeps track of the files that it uses.
func (p *Programs) deliver(proc *process, to *maelstrom.Place) (maelstrom.Answer, error) {
	_, begins := to.Begins()
	end := p.shared.files.track(proc, activity{isStarting: begins, isInvestigating: p.isInvestigator})
	a, err := proc.deliver(to)
	end()

	p.reportLeftovers()
	if p.shared.interrupted.Load() { // perhaps because of a leftover, on which the response may depend
		return a, ErrEnded
	}
	return a, err
}

func (p *Programs) warnOnce(line string) {
	if !p.shared.warned.Swap(true) {
		p.shared.warn(line)
	}
}

// diffFromRecording describes how a differs from the recorded response. It returns "" if they agree
// or an earlier difference was already reported.
func (p *Programs) diffFromRecording(to *maelstrom.Place, a maelstrom.Answer) string {
	was, known := p.recorded.Recall(to)
	if !known {
		return ""
	}
	for at := to.Before; at != nil; at = at.Before {
		if at.Otherwise != "" {
			return ""
		}
	}
	return diffAnswers(was, a)
}

// processAt returns a process that has consumed the given history. It replays inputs into the
// closest pooled ancestor or a new process, and describes the first response that differs from the
// cached one.
func (p *Programs) processAt(at *maelstrom.Place) (proc *process, diff string, err error) {
	var todo []*maelstrom.Place
	for ; proc == nil; at = at.Before {
		proc = p.takeFromPool(at.Sum)
		switch {
		case proc != nil:
		case at.Before != nil:
			todo = append(todo, at)
		default:
			p.nodes[at.Sum] = true
			if proc, err = p.shared.launcher.newProcess(at.Sum, p.fast); err != nil {
				return nil, "", err
			}
		}
	}
	for _, k := range slices.Backward(todo) {
		a, err := p.deliver(proc, k)
		if err != nil {
			proc.destroy()
			return nil, "", err
		}
		if was, known := p.memory.Recall(k); known && diff == "" {
			diff = diffAnswers(was, a)
		}
	}
	return proc, diff, nil
}

// takeFromPool removes and returns the process with the given history hash, or nil.
func (p *Programs) takeFromPool(sum uint64) *process {
	i := slices.IndexFunc(p.pool, func(s *pooledProcess) bool { return s.at.Sum == sum })
	if i < 0 {
		return nil
	}
	proc := p.pool[i].proc
	p.pool = slices.Delete(p.pool, i, i+1)
	return proc
}

// addToPool adds a process to the pool and evicts the least recently used one if it is full.
// Freshly initialized processes are spared, because every history can be replayed from them.
func (p *Programs) addToPool(at *maelstrom.Place, proc *process) {
	p.tick++
	p.pool = append(p.pool, &pooledProcess{at, proc, p.tick})
	if len(p.pool) <= len(p.nodes)+spareProcesses {
		return
	}
	oldest := 0
	for i, s := range p.pool {
		if old := p.pool[oldest]; s.at.Depth > 1 && (s.lastUsed < old.lastUsed || old.at.Depth == 1) {
			oldest = i
		}
	}
	p.pool[oldest].proc.destroy()
	p.pool = slices.Delete(p.pool, oldest, oldest+1)
}
