package timeline

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"synod/engine"
	"synod/internal/persistent"
)

// Point is a node of the tree: a state and the choice that led to it.
type Point struct {
	Parent *Point        // nil at the start
	Choice engine.Choice // zero at the start
	Timing Timing        // zero unless the step was taken in simulated time
	World  *engine.World // nil if it was evicted; see Point.State
	Score  engine.Score  // the status of the properties up to here
	Branch *Branch
	Step   int    // steps from the start
	Name   string // set by Timeline.Mark; may be empty
	next   []*Point
	skip   *Point // the ancestor whose Step is this one's without its lowest set bit; see ancestorAt

	concealed   []*Point // the children that are concealed
	isConcealed bool

	memo persistent.Memo // summaries of the run up to here; see Fold
}

// Timing places a step in simulated time. With the timings of a run, a scheduler can recompute where
// every message and timer was at any moment.
type Timing struct {
	Delay   int64  // milliseconds since the previous step
	Latency int64  // the nominal latency, in milliseconds, of the messages that the step sends
	Seed    uint64 // determines the step's random durations

	// Keyed and Delayed are the user's standing instructions to the scheduler, in its notation: to draw
	// durations by the identity of their events, and to keep some messages back. They change no state, but
	// they tell branches apart. A step outside simulated time may have them too.
	Keyed, Delayed string
}

// Timed reports whether the step was taken in simulated time.
func (t Timing) Timed() bool { return t.Latency > 0 }

// Branch is a sequence of consecutive points.
type Branch struct {
	Name   string   // a, b, …, z, aa, …
	Fork   *Point   // the point where it leaves an older branch; nil for the first
	Points []*Point // its own points after the fork, in order

	timeline *Timeline
}

// Timeline is a tree of runs with a cursor. Create one with [New].
type Timeline struct {
	start    *Point
	cursor   *Point
	branches []*Branch
	opened   int      // number of branches ever opened, including pruned ones
	line     []*Point // the current run: from the start through the cursor to its end
	names    map[string]*Point
	step     engine.Step
	eviction *eviction // nil: every state is kept
}

// New returns a timeline that starts in the state w.
func New(w *engine.World) *Timeline {
	t := &Timeline{names: map[string]*Point{}}
	b := &Branch{Name: "a", timeline: t}
	t.start = &Point{World: w, Branch: b, Score: w.StartViolations()}
	b.Points = []*Point{t.start}
	t.branches, t.opened = []*Branch{b}, 1
	t.cursor = t.start
	t.line = []*Point{t.start}
	return t
}

// Cursor returns the current point.
func (t *Timeline) Cursor() *Point { return t.cursor }

// Start returns the root of the tree.
func (t *Timeline) Start() *Point { return t.start }

// Branches returns the branches in the order in which they were opened.
func (t *Timeline) Branches() []*Branch { return t.branches }

// Line returns the current run: from the start, through the cursor, to the last point that Forward
// reaches. The caller must not modify it.
func (t *Timeline) Line() []*Point { return t.line }

// CurrentBranch returns the branch on which the current run ends. Before a fork, the cursor's own
// branch is an older one.
func (t *Timeline) CurrentBranch() *Branch { return t.line[len(t.line)-1].Branch }

// EndAtCursor makes the current run end at the cursor. The later steps stay in the tree.
func (t *Timeline) EndAtCursor() { t.line = t.line[:t.cursor.Step+1] }

// Next returns the point that Forward would move to, or nil.
func (t *Timeline) Next() *Point {
	if i := t.cursor.Step + 1; i < len(t.line) {
		return t.line[i]
	}
	return nil
}

// Take takes a choice at the cursor and moves the cursor to the result. It reuses the point if the
// choice was taken here before. Otherwise it adds a point, which opens a branch if the cursor
// already has children. The error is that of World.Try.
func (t *Timeline) Take(c engine.Choice) (*Point, error) { return t.TakeTimed(c, Timing{}) }

// TakeTimed is like [Timeline.Take], and also records the step's timing in simulated time. Taking the same choice
// with a different timing starts a new branch.
func (t *Timeline) TakeTimed(c engine.Choice, timing Timing) (*Point, error) {
	c, err := t.cursor.World.Resolve(c)
	if err != nil {
		return nil, err
	}

	// Repeating a step follows its branch, and does not open an identical one.
	if p := t.cursor.findChild(c, timing); p != nil {
		t.Jump(p)
		return p, nil
	}

	p, err := t.cursor.successor(c, &t.step)
	if err != nil {
		return nil, err
	}
	p.Choice = c
	p.Timing = timing
	t.attach(p)
	t.line = append(t.line[:p.Step], p)
	t.moveCursor(p)
	return p, nil
}

// Preview returns the point that a choice leads to from p, without adding it to the timeline.
func (p *Point) Preview(c engine.Choice) (*Point, error) { return p.successor(c, &engine.Step{}) }

// successor is Preview with a reusable step.
func (p *Point) successor(c engine.Choice, step *engine.Step) (*Point, error) {
	if err := p.State().Try(c, step); err != nil {
		return nil, err
	}
	if err := step.Legible(); err != nil {
		return nil, err
	}
	w := step.World()
	child := &Point{Parent: p, Choice: step.Choice, World: w, Branch: p.Branch, Step: p.Step + 1, Score: step.Judge(p.Score, w)}
	child.skip = p.ancestorAt(child.Step & p.Step)
	return child, nil
}

// attach adds p to the children of its parent, and to a branch.
func (t *Timeline) attach(p *Point) {
	at := p.Parent

	// The first child continues the branch, and each further one opens its own.
	p.Branch = at.Branch
	if len(at.next) > 0 {
		p.Branch = &Branch{Name: BranchName(t.opened), Fork: at, timeline: t}
		t.opened++
		t.branches = append(t.branches, p.Branch)
	}

	at.next = append(at.next, p)
	p.Branch.Points = append(p.Branch.Points, p)
}

// BranchName returns the name of the n-th branch, from 0: a, b, …, z, aa, …
func BranchName(n int) string {
	s := string(rune('a' + n%26))
	for n = n/26 - 1; n >= 0; n = n/26 - 1 {
		s = string(rune('a'+n%26)) + s
	}
	return s
}

func (p *Point) findChild(c engine.Choice, timing Timing) *Point {
	for _, q := range slices.Concat(p.next, p.concealed) {
		if q.Choice == c && q.Timing == timing {
			return q
		}
	}
	return nil
}

// Back moves the cursor one step back, and reports whether it moved.
func (t *Timeline) Back() bool {
	if t.cursor.Parent == nil {
		return false
	}
	t.moveCursor(t.cursor.Parent)
	return true
}

// Forward moves the cursor one step along the current run, and reports whether it moved.
func (t *Timeline) Forward() bool {
	p := t.Next()
	if p != nil {
		t.moveCursor(p)
	}
	return p != nil
}

// Seek moves the cursor to a step of the current run, clamped to its ends.
func (t *Timeline) Seek(step int) {
	t.moveCursor(t.line[max(0, min(step, len(t.line)-1))])
}

// Jump moves the cursor to any point of the tree. If p is not on the current run, the run through p
// to the tip of its branch becomes current. A concealed point is revealed.
func (t *Timeline) Jump(p *Point) {
	t.Reveal(p)
	if p.On(t.line) {
		t.moveCursor(p)
		return
	}

	t.Select(p.Branch.Tip(), p.Step)
}

// Select makes the run to end the current one, and moves the cursor to its given step. end must not be concealed.
func (t *Timeline) Select(end *Point, step int) {
	if end.Step == len(t.line) && end.Parent.On(t.line) { // the usual case, which must not copy the run
		t.line = append(t.line, end)
	} else {
		t.switchRun(end)
	}
	t.moveCursor(t.line[step])
}

// switchRun makes the run that ends at tip the current one. It updates t.line, which lists the current run's points
// by step number. The update is in place, so the prefix that the old and the new run share is not copied.
func (t *Timeline) switchRun(tip *Point) {
	oldLine := t.line
	newLength := tip.Step + 1
	if newLength > len(oldLine) {
		t.line = slices.Grow(t.line, newLength-len(oldLine))
	}
	t.line = t.line[:newLength] // extends or truncates

	// Go up the tree one branch at a time, until a branch forks from the old run. Copying a branch's slice is much
	// faster than following the Parent of each point.
	//
	// The copies may overwrite oldLine, but they go from the end backwards. On reads only oldLine[last.Step], which
	// they have not reached yet.
	for last := tip; last != nil && !last.On(oldLine); last = last.Branch.Fork {
		points := last.Branch.Points
		first := points[0]
		copy(t.line[first.Step:last.Step+1], points) // the branch may go on beyond last
	}
}

func (b *Branch) pointsAfter(p *Point) []*Point {
	first := b.Points[0].Step
	return b.Points[p.Step-first+1:]
}

// Tip returns the last point of the branch.
func (b *Branch) Tip() *Point { return b.Points[len(b.Points)-1] }

// ID returns the point's branch name and step number, such as b7.
func (p *Point) ID() string { return p.Branch.Name + strconv.Itoa(p.Step) }

// Mark names the point at the cursor. If another point has the name, it loses it.
func (t *Timeline) Mark(name string) error {
	if !IsMark(name) {
		return fmt.Errorf("'%s' is not a valid name for a mark; expected %s", name, MarkSyntax)
	}
	if old := t.names[name]; old != nil {
		old.Name = ""
	}
	if old := t.cursor.Name; old != "" {
		delete(t.names, old)
	}
	t.cursor.Name = name
	t.names[name] = t.cursor
	return nil
}

// HasMarks reports whether any point has a name.
func (t *Timeline) HasMarks() bool { return len(t.names) > 0 }

// MarkSyntax describes the valid names of points, for error messages.
const MarkSyntax = "up to 24 letters, digits, _ or -, starting with a letter; names like a7 are reserved for steps"

// IsMark reports whether name is a valid name for a point; see [MarkSyntax].
func IsMark(name string) bool {
	if name == "" || len(name) > 24 || !isLetter(name[0]) {
		return false
	}
	i := 0
	for i < len(name) && isLetter(name[i]) {
		i++
	}
	digits := i
	for i < len(name) && name[i] >= '0' && name[i] <= '9' {
		i++
	}
	if i == len(name) && digits < i && digits <= 2 && name[:digits] == strings.ToLower(name[:digits]) {
		return false // it would look like an ID such as b7
	}
	for ; i < len(name); i++ {
		if !isLetter(name[i]) && name[i] != '-' && name[i] != '_' && (name[i] < '0' || name[i] > '9') {
			return false
		}
	}
	return true
}

func isLetter(c byte) bool { return c|0x20 >= 'a' && c|0x20 <= 'z' }

// Find returns the point with the given name or ID, such as b7, or nil.
func (t *Timeline) Find(name string) *Point {
	if p := t.names[name]; p != nil {
		return p
	}
	branch := strings.TrimRight(name, "0123456789")
	step, err := strconv.Atoi(name[len(branch):])
	if err != nil {
		return nil
	}
	for _, b := range t.branches {
		if i := step - b.Points[0].Step; b.Name == branch && i >= 0 && i < len(b.Points) && b.Points[i].ID() == name {
			return b.Points[i]
		}
	}
	return nil
}

// Children returns the successors of p in the tree, oldest first. The caller must not modify the
// slice.
func (p *Point) Children() []*Point { return p.next }

// Line returns the points from the start to p.
func (p *Point) Line() []*Point {
	line := make([]*Point, p.Step+1)
	for ; p != nil; p = p.Parent {
		line[p.Step] = p
	}
	return line
}

// On reports whether a run, given from the start, passes through p.
func (p *Point) On(line []*Point) bool { return p.Step < len(line) && line[p.Step] == p }

// Up returns the n-th ancestor of p, or nil if there is none.
func (p *Point) Up(n int) *Point {
	for ; p != nil && n > 0; n-- {
		p = p.Parent
	}
	return p
}

// ancestorAt returns the point of the run to p that has the given step, or p if that step is later. It takes few hops.
func (p *Point) ancestorAt(step int) *Point {
	for p.Step > step {
		if p.skip.Step >= step {
			p = p.skip
		} else {
			p = p.Parent
		}
	}
	return p
}

// Explain recomputes the step that led to p, with the rules that it applied. It returns nil for the
// start.
func (p *Point) Explain() *engine.Step {
	if p.Parent == nil {
		return nil
	}
	s, err := p.Parent.State().Explain(p.Choice)
	if err != nil {
		return nil
	}
	return s
}

// Relabel switches every state in the tree to another label set. Only display names change.
func (t *Timeline) Relabel(name string) error {
	var points []*Point
	var worlds []*engine.World
	for todo := []*Point{t.start}; len(todo) > 0; {
		p := todo[len(todo)-1]
		todo = append(append(todo[:len(todo)-1], p.next...), p.concealed...)
		if p.World != nil {
			points, worlds = append(points, p), append(worlds, p.World)
		}
	}
	worlds, err := worlds[0].Relabel(name, worlds[1:]...)
	if err != nil {
		return err
	}
	for i, p := range points {
		p.World = worlds[i]
	}
	if t.eviction != nil {
		clear(t.eviction.rebuilt[:])
	}
	return nil
}
