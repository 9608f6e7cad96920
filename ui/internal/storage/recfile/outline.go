package recfile

import (
	"cmp"
	"slices"
	"strconv"

	"synod/engine/script"
	"synod/engine/timeline"
)

// outline is the tree of a recording's steps, built from its text alone. It names points as
// script.Player does, without the cost of simulating them.
type outline struct {
	visits    []*visit
	byName    map[string]*point // by ID and by mark
	byStep    map[stepKey]*point
	branches  int
	trimmed   *point         // the point that the last edit of the trim belongs to, or nil
	endMarker []script.Entry // empty if the recording lacks it
	inputs    []script.Entry // since the last move
}

// stepKey identifies a step: by its parent, and by its line and those of its delays.
type stepKey struct {
	parent *point
	lines  string
}

// point is a node of an outline.
type point struct {
	parent       *point
	children     []*point
	arrival      script.Entry // the step that leads here
	delays       string       // the lines of the delays that precede that step
	branch, step int
	visits       []*visit
	followsEnd   bool // see FollowsScriptEnd
	isHidden     bool // its step was undone or removed, and has not been taken again
	wasInFile    bool // a log says that its script's file had that step; set by findDeleted
}

func (p *point) id() string { return timeline.BranchName(p.branch) + strconv.Itoa(p.step) }

// ancestorAt returns the point of a step on the way to p, or p if that step is later.
func (p *point) ancestorAt(step int) *point {
	for p.step > step {
		p = p.parent
	}
	return p
}

// leadsTo reports whether the way to another point passes through p.
func (p *point) leadsTo(other *point) bool { return other.ancestorAt(p.step) == p }

// subtree returns p and its descendants.
func (p *point) subtree() []*point {
	points := []*point{p}
	for i := 0; i < len(points); i++ {
		points = append(points, points[i].children...)
	}
	return points
}

// hide marks the step to p, and all that follow it, as undone or removed.
func (p *point) hide() {
	for _, later := range p.subtree() {
		later.isHidden = true
	}
}

// restore keeps the steps that lead to p. A new point is not hidden itself, but its ancestors may be.
func (p *point) restore() {
	p.isHidden = false
	for p = p.parent; p != nil && p.isHidden; p = p.parent {
		p.isHidden = false
	}
}

// firstKeptChild returns the oldest child that is not hidden, or nil. On a hidden branch, it is the oldest child.
func (p *point) firstKeptChild() *point {
	for _, child := range p.children {
		if p.isHidden || !child.isHidden {
			return child
		}
	}
	return nil
}

// firstTip descends from p to the end of its oldest kept branch.
func (p *point) firstTip() *point {
	for p.firstKeptChild() != nil {
		p = p.firstKeptChild()
	}
	return p
}

// visit is a move to a point, followed by the entries up to the next move. The first has no move.
type visit struct {
	at       *point
	entries  []script.Entry
	isEdited bool // later edits of the point apply here too, even if all text has been deleted
}

func newOutline() *outline {
	start := &point{}
	o := &outline{byName: map[string]*point{start.id(): start}, byStep: map[stepKey]*point{}, branches: 1}
	o.moveTo(start)
	return o
}

func (o *outline) current() *visit { return o.visits[len(o.visits)-1] }

// isBareMoveBack reports whether the visit is a "back" with nothing after it.
func (v *visit) isBareMoveBack() bool {
	entries := slices.DeleteFunc(slices.Clone(v.entries), IsAppliedTrim)
	return len(entries) == 1 && entries[0].Kind == script.Back && entries[0].Hides == 0
}

func (o *outline) moveTo(p *point) {
	o.inputs = nil
	v := &visit{at: p}
	o.visits, p.visits = append(o.visits, v), append(p.visits, v)
}

// add appends the next entry of a recording to the outline, and updates the tree of steps and the current position.
func (o *outline) add(e script.Entry) {
	if IsEndMarker(&e) {
		o.endMarker = []script.Entry{e}
		return
	}

	at := o.current().at
	switch {
	case e.Kind == script.Choose:
		o.moveTo(o.childOf(at, e))
		o.current().at.restore()
	case e.Kind == script.Keep:
		at.restore()
	case e.Kind == script.Back:
		o.moveTo(o.backTarget(e))
	case e.Kind == script.Mark:
		o.byName[e.Text] = at
	case IsInput(e):
		o.inputs = AddInput(o.inputs, e)
	}
	if fork := o.current().at; HidesBranch(e) && fork.step < at.step {
		at.ancestorAt(fork.step + 1).hide()
	}

	v := o.current()
	v.entries = append(v.entries, e)
}

// backTarget returns the point that an entry such as "back b7" or "back 3" leads to. An invalid entry is no error
// here; playing the script reports it.
func (o *outline) backTarget(e script.Entry) *point {
	if named := o.byName[e.Text]; named != nil {
		return named
	}

	p := o.current().at
	for n := 0; n < e.N && p.parent != nil; n++ {
		p = p.parent
	}
	return p
}

// childOf returns the point to which a step leads from p, and adds it if it is new. As in a timeline, the delays
// before the step tell branches apart, and its author does not.
func (o *outline) childOf(p *point, step script.Entry) *point {
	step.Comment, step.Author = "", 0
	delays := ""
	for _, e := range o.inputs {
		if e.Kind == script.Delay {
			delays += e.Choice.Line() + "\n"
		}
	}

	key := stepKey{p, delays + step.String()}
	if child := o.byStep[key]; child != nil {
		return child
	}

	child := &point{parent: p, arrival: step, delays: delays, branch: p.branch, step: p.step + 1}
	child.followsEnd = FollowsScriptEnd(o.inputs)
	if len(p.children) > 0 {
		child.branch = o.branches
		o.branches++
	}
	p.children = append(p.children, child)
	o.byName[child.id()], o.byStep[key] = child, child
	return child
}

// listEditableVisits returns the first visit to p, and the later ones that have or have had text.
func (p *point) listEditableVisits() []*visit {
	isText := func(e script.Entry) bool {
		return textWords[e.Kind] != "" || e.Kind == script.Evidence || e.Kind == script.Try
	}
	return slices.DeleteFunc(slices.Clone(p.visits), func(v *visit) bool {
		return v != p.visits[0] && !v.isEdited && !slices.ContainsFunc(v.entries, isText)
	})
}

// entries returns the entries of all visits.
func (o *outline) entries() []script.Entry {
	count := len(o.endMarker)
	for _, v := range o.visits {
		count += len(v.entries)
	}

	all := make([]script.Entry, 0, count) // entries are large, so growing the slice is costly
	for _, v := range o.visits {
		all = append(all, v.entries...)
	}
	return append(all, o.endMarker...)
}

// EndAt makes a recording end at the point with the given ID. If that is "", it ends at the end of its branch: the
// "back" with which the user left a rewound run is not part of that run.
func EndAt(s *script.Script, id string) {
	o := outlineWithJumps(s)
	if o == nil {
		return
	}

	end := cmp.Or(o.byName[id], o.branchEnd())
	for o.current().isBareMoveBack() {
		o.visits = o.visits[:len(o.visits)-1]
	}
	if end != o.current().at {
		o.add(script.Entry{Kind: script.Back, Text: end.id()})
	}
	s.Entries = o.entries()
}

// branchEnd returns the end of the branch on which the recording stops. If it stops before a fork, that is the kept
// branch that the user has visited last. A what-if after the last step of a script is a branch of its own.
func (o *outline) branchEnd() *point {
	stop := o.current().at
	isEnd := map[*point]bool{}
	for _, p := range stop.subtree() {
		isEnd[p] = p.isHidden == stop.isHidden && p.firstKeptChild() == nil
	}

	for _, v := range slices.Backward(o.visits) {
		if !isEnd[v.at] {
			continue
		}
		if v.at.ancestorAt(stop.step + 1).followsEnd {
			return stop
		}
		return v.at
	}
	return stop
}

// outlineWithJumps returns the outline of a recording that goes back somewhere, or else nil. In a written scenario,
// the author has chosen where the run ends.
func outlineWithJumps(s *script.Script) *outline {
	if s.Head.Encoding == 0 || !slices.ContainsFunc(s.Entries, func(e script.Entry) bool { return e.Kind == script.Back }) {
		return nil
	}
	return outlineOf(s)
}

func outlineOf(s *script.Script) *outline {
	o := newOutline()
	for _, e := range s.Entries {
		o.add(e)
	}
	return o
}

// WithoutTiming returns entries without their fingerprints and times. Branches that differed only in those merge, so
// the jumps get new names.
func WithoutTiming(entries []script.Entry) []script.Entry {
	timed, untimed := newOutline(), newOutline()
	counterparts := map[*point]*point{timed.current().at: untimed.current().at}
	for _, e := range entries {
		timed.add(e)
		reached := timed.current().at

		e.Printed = false
		e.Rest = slices.Clone(e.Rest)
		for i := range e.Rest {
			e.Rest[i].Printed = false
		}
		if e.Kind == script.Back && e.Text == reached.id() {
			e.Text = counterparts[reached].id()
		}

		untimed.add(e)
		counterparts[reached] = untimed.current().at
	}
	return untimed.entries()
}
