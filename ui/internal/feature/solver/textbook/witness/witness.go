// Package witness turns the plans of the solvers into .synod files. It replays
// each file in the simulator before it returns it, so the steps are known to be possible, and the
// expect lines to hold.
package witness

import (
	"fmt"
	"slices"
	"strconv"
	"strings"
	"unicode"
	"unicode/utf8"

	"synod/engine"
	"synod/engine/script"
	"synod/internal/usertext"
	"synod/paxos"
	"synod/paxos/raft"
	"synod/quorum"
)

// Occurs is the name of the run that leads from the initial state to that of the problem.
const Occurs = "occurs"

// stateMark names the point at which a file is in the state of the problem.
const stateMark = "state"

// maxShorthandSteps is below the number of steps that the lines with "all" of a file may take.
const maxShorthandSteps = 15_000

// isDisplayName reports whether a header can give the name to a node.
func isDisplayName(name string) bool {
	first, _ := utf8.DecodeRuneInString(name)
	return usertext.IsWord(name) && unicode.IsLetter(first) && !strings.HasSuffix(name, ".")
}

// File is a .synod file with one chapter for each run.
type File struct {
	Text   string
	Runs   []string // the names of its runs
	Others []string // the names of the runs that need a file of their own
}

// chapter is a run that starts in the state of the problem.
type chapter struct {
	name, title string
	play        func()
}

// selectChapters returns the chapter with the given name, or all if the name is empty.
func selectChapters(all []chapter, name string) []chapter {
	return slices.DeleteFunc(all, func(c chapter) bool { return name != "" && !strings.EqualFold(c.name, name) })
}

// recorder writes a file and takes its steps. After an error it takes no more.
type recorder struct {
	text  strings.Builder
	file  File
	world *engine.World
	drops int // the steps that "drop all" lines stand for
	err   error
	ids   []string // the simulator's ID for each server or acceptor
	names []string // what the file calls them
}

// nameNodes assigns IDs such as S1 to the problem's names, and returns the header lines that give
// the IDs those names. A name that is itself an ID keeps that ID.
func (r *recorder) nameNodes(prefix string, names []string, isTaken func(string) bool) (header string) {
	var ids []string
	for i := range names {
		ids = append(ids, prefix+strconv.Itoa(i+1))
	}
	free := slices.DeleteFunc(slices.Clone(ids), func(id string) bool { return slices.Contains(names, id) })
	for _, name := range names {
		id := name
		if !slices.Contains(ids, name) {
			id, free = free[0], free[1:]
			name = strings.ReplaceAll(name, " ", "-")
			if isDisplayName(name) && !isTaken(name) && !slices.Contains(r.names, name) {
				header += fmt.Sprintf("  %s: %q\n", id, name)
			} else {
				name = id
			}
		}
		r.ids, r.names = append(r.ids, id), append(r.names, name)
	}
	if header != "" {
		header = "names:\n" + header
	}
	return header
}

// begin writes the header. The start lines may be empty.
func (r *recorder) begin(header string, start []string) {
	r.text.WriteString("synod: 1\n" + header)
	if len(start) > 0 {
		r.text.WriteString("start:\n  - " + strings.Join(start, "\n  - ") + "\n")
	}
	r.text.WriteString("---\n")
	r.world, r.err = replay(r.text.String())
}

// replay plays a file, and returns its last state.
func replay(text string) (*engine.World, error) {
	s, err := script.Parse("witness", []byte(text))
	if err != nil {
		return nil, err
	}
	w, err := s.World(script.Registry{paxos.Protocol(), raft.Protocol(), quorum.Protocol()})
	if err != nil {
		return nil, err
	}
	player := script.NewPlayer(s, w)
	for event, ok := player.Next(); ok; event, ok = player.Next() {
		if event.Err != nil {
			return nil, event.Err
		}
	}
	return player.At().World, nil
}

// writef writes a line that takes no step.
func (r *recorder) writef(format string, args ...any) { fmt.Fprintf(&r.text, format+"\n", args...) }

// playf writes a step and takes it.
func (r *recorder) playf(format string, args ...any) {
	r.writef(format, args...)
	c, err := engine.ParseChoice(fmt.Sprintf(format, args...))
	if r.err == nil {
		r.err = err
	}
	r.take(c)
}

func (r *recorder) take(c engine.Choice) {
	if r.err == nil {
		r.world, _, r.err = r.world.Take(c)
	}
}

// inFlight returns the messages in flight, in send order.
func (r *recorder) inFlight() []engine.Envelope {
	if r.err != nil {
		return nil
	}
	return r.world.Flight()
}

// deliver delivers the latest message of a kind between two nodes, and reports whether there is one.
func (r *recorder) deliver(from, to, kind string) bool {
	return r.playMessage(engine.DeliverMsg, from, to, kind, "")
}

// playMessage delivers, drops or duplicates the latest message that matches, and reports whether there
// is one. An empty key matches any.
func (r *recorder) playMessage(verb engine.Verb, from, to, kind, key string) bool {
	matches := slices.DeleteFunc(slices.Clone(r.inFlight()), func(e engine.Envelope) bool {
		return string(e.From) != from || string(e.To) != to || e.Kind != kind
	})
	for _, e := range slices.Backward(matches) {
		if key != "" && e.Choice(verb).Key != key {
			continue
		}
		if len(matches) == 1 {
			r.playf("%s %s>%s %s", verb, from, to, kind)
		} else {
			r.playf("%s", e.Choice(verb).Line())
		}
		return true
	}
	return false
}

// dropAll loses the messages in flight.
func (r *recorder) dropAll() {
	flight := r.inFlight()
	r.drops += len(flight)
	if len(flight) > 0 && r.drops <= maxShorthandSteps {
		r.writef("drop all")
	}
	for _, e := range flight {
		r.take(e.Choice(engine.DropMsg))
		if r.drops > maxShorthandSteps {
			r.writef("%s", e.Choice(engine.DropMsg).Line())
		}
	}
}

// field returns the text of a node's field.
func (r *recorder) field(node, id string) string {
	if r.err == nil {
		for _, f := range r.world.Node(engine.NodeID(node)).Fields() {
			if f.ID == id {
				return f.Text
			}
		}
	}
	return ""
}

// maxExpected is below the length of the longest expression that a file may have.
const maxExpected = 900

// expectField writes an expectation. One that is too long for a file is checked at once instead.
func (r *recorder) expectField(node, id, want string) {
	if len(want) <= maxExpected {
		r.writef("expect field(%q, %q) == %q", node, id, want)
	} else if got := r.field(node, id); got != want && r.err == nil {
		r.err = fmt.Errorf("the %s of %s is %s, not %s", id, node, got, want)
	}
}

// finish plays each chapter from the current point, and returns the file.
func (r *recorder) finish(chapters []chapter) (File, error) {
	state := r.world
	r.writef("mark %s", stateMark)
	for i, c := range chapters {
		if i > 0 {
			r.world = state
			r.writef("back %s", stateMark)
		}
		r.writef("== %s", c.title)
		c.play()
		r.file.Runs = append(r.file.Runs, c.name)
	}
	if r.err == nil {
		_, r.err = replay(r.text.String())
	}
	if r.err != nil {
		return File{}, fmt.Errorf("the simulator rejects the witness: %w", r.err)
	}
	r.file.Text = r.text.String()
	return r.file, nil
}

func (r *recorder) isUp(node int) bool {
	return r.err == nil && r.world.Up(engine.NodeID(r.ids[node]))
}
