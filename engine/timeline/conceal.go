package timeline

import "slices"

// A concealed point is a step that is known, but that the user has not been shown. It has its parent and its state, and
// is neither among the children of that parent nor on any of the timeline's branches. So whatever draws a timeline cannot
// give it away. It gets a branch when it is revealed, as if its step were taken then.

// Conceal conceals all steps, forgets all marks, and moves the cursor to the start.
func (t *Timeline) Conceal() {
	for _, b := range t.branches {
		t.concealPoints(b)
	}

	b := &Branch{Name: "a", Points: []*Point{t.start}, timeline: t}
	t.start.Branch, t.start.isConcealed = b, false
	t.branches, t.opened = []*Branch{b}, 1
	t.line = []*Point{t.start}
	t.moveCursor(t.start)
}

func (t *Timeline) concealPoints(b *Branch) {
	for _, p := range b.Points {
		delete(t.names, p.Name)
		p.Name, p.isConcealed = "", true
		p.concealed, p.next = append(p.concealed, p.next...), nil
	}
}

// IsConcealed reports whether p has been concealed, and not revealed since.
func (p *Point) IsConcealed() bool { return p.isConcealed }

// Reveal puts p and its ancestors on the timeline. The cursor and the current run stay as they are.
func (t *Timeline) Reveal(p *Point) {
	var path []*Point
	for ; p.isConcealed; p = p.Parent {
		path = append(path, p)
	}

	for _, p := range slices.Backward(path) {
		p.Parent.concealed = slices.DeleteFunc(p.Parent.concealed, func(q *Point) bool { return q == p })
		p.isConcealed = false
		t.attach(p)
		if t.isResident(p) {
			p.World = p.State()
		}
	}
}

// LeadsTo reports whether the run to another point passes through p, or ends there. It goes from fork to fork, so a
// long run costs hardly more.
func (p *Point) LeadsTo(later *Point) bool {
	if p.isConcealed || later.isConcealed {
		return later.ancestorAt(p.Step) == p
	}

	for later.Branch != p.Branch && later.Branch.Fork != nil {
		later = later.Branch.Fork
	}
	return later.Branch == p.Branch && later.Step >= p.Step
}
