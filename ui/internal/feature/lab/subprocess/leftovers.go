package subprocess

import (
	"maps"
	"slices"
	"sync"
	"sync/atomic"

	"synod/engine"
	"synod/internal/prose"
	"synod/presets/maelstrom"
)

// All runs share the working directory, and so do the processes that replay a run. A *leftover* is a file that the program
// writes in its steps, and that a process has read although another one, or an earlier command, had written it. A node's
// own files are none, even after a crash. Neither is a log that nobody reads, or what a compiler writes while the
// program starts.

// fileEvent is something that has happened to a file.
type fileEvent struct {
	path string
	op   fileOp
}

type fileOp int

const (
	fileRead fileOp = iota
	fileCreated
	fileChanged
)

// fileTracker finds leftovers. The system does not tell who has used a file, so an event is put down to the processes
// that were taking a step.
type fileTracker struct {
	watcher *fileWatcher
	alone   sync.RWMutex // each step holds it for reading, and an investigation for writing

	mu          sync.Mutex
	active      map[*process]activity
	authors     map[string][]*process // by file: those that may have written all of it
	isWritten   map[string]bool       // in a step
	isInherited map[string]bool       // it was read by a process that is not its author
	description atomic.Value          // a string that names the leftovers

	investigation sync.Once
}

// activity is what a process is doing.
type activity struct{ isStarting, isInvestigating bool }

func newFileTracker(watcher *fileWatcher) *fileTracker {
	return &fileTracker{
		watcher:     watcher,
		active:      map[*process]activity{},
		authors:     map[string][]*process{},
		isWritten:   map[string]bool{},
		isInherited: map[string]bool{},
	}
}

// track notes that p takes a step, until the returned function is called.
func (t *fileTracker) track(p *process, doing activity) (end func()) {
	if !doing.isInvestigating {
		t.alone.RLock()
	}
	t.noteEventsThen(func() { t.active[p] = doing })

	return func() {
		t.noteEventsThen(func() { delete(t.active, p) })
		if !doing.isInvestigating {
			t.alone.RUnlock()
		}
	}
}

// noteEventsThen notes the events so far, and then lets change alter the set of active processes.
func (t *fileTracker) noteEventsThen(change func()) {
	t.mu.Lock()
	defer t.mu.Unlock()
	defer change()

	events := t.watcher.takeEvents()
	if len(events) == 0 {
		return
	}
	for _, e := range events {
		t.noteEvent(e)
	}

	var leftovers []string
	for path := range t.isInherited {
		if t.isWritten[path] {
			leftovers = append(leftovers, t.watcher.shorten(path))
		}
	}
	t.description.Store(describeLeftovers(leftovers))
}

func (t *fileTracker) noteEvent(e fileEvent) {
	var isStarting, isInvestigating bool
	for _, doing := range t.active {
		isStarting, isInvestigating = isStarting || doing.isStarting, doing.isInvestigating
	}
	isIdle := func(p *process) bool { _, isActive := t.active[p]; return !isActive }
	activeAuthors := slices.DeleteFunc(slices.Clone(t.authors[e.path]), isIdle)

	switch e.op {
	case fileRead:
		if len(t.active) > 0 && len(activeAuthors) == 0 && !isInvestigating {
			t.isInherited[e.path] = true
		}
		return
	case fileCreated:
		t.authors[e.path] = slices.Collect(maps.Keys(t.active))
	case fileChanged:
		t.authors[e.path] = activeAuthors
	}
	if len(t.active) > 0 && !isStarting {
		t.isWritten[e.path] = true
	}
}

// maxNamed is how many leftovers a message names.
const maxNamed = 6

func describeLeftovers(files []string) string {
	if len(files) == 0 {
		return ""
	}
	slices.Sort(files)
	if more := len(files) - maxNamed; more > 1 {
		files = append(files[:maxNamed], prose.Number(more)+" more")
	}
	return prose.Plural(len(files), "the file ", "the files ") + prose.List(files) + ", which another run has left"
}

// hasUnexplainedRead reports whether a process has read a file that it had not written, other than one that its command names.
func (t *fileTracker) hasUnexplainedRead() bool {
	t.mu.Lock()
	defer t.mu.Unlock()
	return slices.ContainsFunc(slices.Collect(maps.Keys(t.isInherited)), func(path string) bool { return !t.watcher.isInCommand(path) })
}

var _ maelstrom.FileUsers = cachingPrograms{}

// Leftovers names the leftovers that p or any of its forks has met, in a phrase. It returns "" if there are none.
func (p *Programs) Leftovers() string {
	description, _ := p.shared.files.description.Load().(string)
	return description
}

// OnLeftovers sets the function that is called when a leftover is found, in place of a warning. It must be set before
// the first step, and may be called several times, from any goroutine.
func (p *Programs) OnLeftovers(found func(description string)) { p.shared.onLeftovers = found }

func (p *Programs) reportLeftovers() {
	if description := p.Leftovers(); description != "" {
		p.shared.onLeftovers(description)
	}
}

// investigatedTrials is how many of a workload's trials are enough to make every node write.
const investigatedTrials = 2

// Investigate finds out, once, whether the program writes any file that it has read. A run may have been too short to
// show that, such as a single read of what an earlier command has left. So it serves a few requests in a fork.
func (p *Programs) Investigate(cfg engine.Config) {
	files := p.shared.files
	if p.isInvestigator || p.Leftovers() != "" || !files.hasUnexplainedRead() {
		return
	}

	files.investigation.Do(func() {
		fork := p.Fork(true)
		fork.isInvestigator = true
		defer fork.Close()

		files.alone.Lock()
		defer files.alone.Unlock()

		// Only the files matter. A violation would end a trial before its writes.
		protocol := maelstrom.Protocol(fork.With)
		build := protocol.Build
		protocol.Build = func(cfg engine.Config) (engine.Setup, error) {
			setup, err := build(cfg)
			setup.Properties = []engine.Property{{ID: "NONE", Name: "none", OnWorld: func(*engine.World) engine.Verdict { return engine.Holds() }}}
			return setup, err
		}

		trials := maelstrom.Trials(cfg.Word("workload"))
		for _, t := range trials[:min(investigatedTrials, len(trials))] {
			others := slices.DeleteFunc(slices.Clone(t.Config.Settings), func(s engine.Setting) bool { return s.Name == "nodes" })
			t.Config.Settings = append(others, engine.Setting{Name: "nodes", Values: cfg.Words("nodes")})
			if start, err := engine.New(protocol, t.Config); err == nil {
				_, _, _, _ = t.Play(start)
			}
		}
	})
	p.reportLeftovers()
}
