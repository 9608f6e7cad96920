package moments

import (
	"math/rand/v2"
	"slices"
	"strconv"
	"testing"

	"synod/ui/internal/narrate/explain"
)

func momentAt(step int, kind explain.Kind, mark string) *Moment {
	return &Moment{Moment: explain.Moment{Kind: kind, Mark: mark}, First: step, Stop: step, Step: step}
}

// randomOutline returns a run with bursts of moments of all kinds, of which at most so many are faults.
func randomOutline(random *rand.Rand, faults int) Outline {
	o := Outline{End: 1 + random.IntN(3000), Growing: random.IntN(2) == 0}
	for step := 1; step <= o.End; step += 1 + random.IntN(2)*random.IntN(40) {
		kind := explain.Kind(1 + random.IntN(int(explain.Request)))
		if kind == explain.Fault && faults == 0 {
			continue
		}
		if kind == explain.Fault {
			faults--
		}
		m := momentAt(step, kind, "word "+strconv.Itoa(step))
		m.Routine = !m.isIncident() && random.IntN(2) == 0
		o.Moments = append(o.Moments, m)
	}
	for range random.IntN(4) {
		o.Forks = append(o.Forks, random.IntN(o.End))
	}
	return o
}

func TestEveryFaultHasACell(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 2))
	for range 200 {
		o := randomOutline(random, 40)
		row := o.LayOut(60)
		for _, m := range o.Moments {
			leadsThere := func(l Label) bool { return row.StepAt(l.X) == m.Stop }
			if m.Kind == explain.Fault && !slices.ContainsFunc(row.Labels, leadsThere) {
				t.Fatalf("no cell leads to the fault at step %d; labels: %v", m.Stop, row.Labels)
			}
		}
	}
}

func TestRowKeepsOrderAtAnyWidth(t *testing.T) {
	random := rand.New(rand.NewPCG(3, 4))
	for range 300 {
		o := randomOutline(random, 500)
		row, free := o.LayOut(1+random.IntN(120)), 0
		for _, l := range row.Labels {
			if l.X < free || l.X+l.Width > row.Width {
				t.Fatalf("label %+v overlaps another or leaves a row of width %d", l, row.Width)
			}
			free = l.X + l.Width
		}
		for x := 1; x < row.Width; x++ {
			if left, right := row.StepAt(x-1), row.StepAt(x); left > right || right > o.End {
				t.Fatalf("columns %d and %d have steps %d and %d of %d, want them in order", x-1, x, left, right, o.End)
			}
		}
		for step := 1; step <= o.End; step++ {
			if before, x := row.Column(step-1), row.Column(step); before > x || x >= row.Width {
				t.Fatalf("steps %d and %d are in columns %d and %d of %d, want them in order", step-1, step, before, x, row.Width)
			}
		}
	}
}

func TestLabelsAreWordsWhereTheyFit(t *testing.T) {
	o := Outline{End: 40, Moments: []*Moment{momentAt(10, explain.Decided, "★ chosen"), momentAt(30, explain.Fault, "A1 down")}}
	for width, want := range map[int][2]string{60: {"★ chosen", "A1 down"}, 16: {"★", "A1 down"}, 7: {"★", "▼"}} {
		labels := o.LayOut(width).Labels
		if len(labels) != 2 || labels[0].Text != want[0] || labels[1].Text != want[1] {
			t.Errorf("labels at width %d = %+v, want %q", width, labels, want)
		}
	}
}

func TestCloseMomentsKeepTheirWordsWhileThereIsRoom(t *testing.T) {
	o := Outline{End: 60, Forks: []int{50}, ForkLabels: map[int]string{50: "b"}, Moments: []*Moment{
		momentAt(20, explain.Decided, "★ pear"), momentAt(21, explain.Fault, "A1 down"), momentAt(22, explain.Fault, "partition"),
		momentAt(23, explain.Fault, "A2 down"), momentAt(24, explain.Decided, "★ fig"),
	}}
	var got []string
	for _, l := range o.LayOut(64).Labels {
		got = append(got, l.Text)
	}
	if want := []string{"★ pear", "A1 down", "partition", "A2 down", "★ fig", "┳b"}; !slices.Equal(got, want) {
		t.Errorf("labels = %q, want %q", got, want)
	}
}

func TestColumnOfAScenariosStepDoesNotDependOnTheLabels(t *testing.T) {
	random := rand.New(rand.NewPCG(5, 6))
	for range 50 {
		o := randomOutline(random, 10)
		o.isNarrated = true
		labelled, bare := o.LayOut(64), (&Outline{End: o.End, Growing: o.Growing}).LayOut(64)
		for step := range o.End {
			if got, want := labelled.Column(step), bare.Column(step); got != want {
				t.Fatalf("column of step %d = %d, want %d", step, got, want)
			}
		}
	}
}

func TestLongRunIsRoughlyToScale(t *testing.T) {
	o := Outline{End: 231}
	for step := 5; step < o.End; step += 7 {
		m := momentAt(step, explain.Declared, "put yam")
		if step == 75 || step == 96 {
			m = momentAt(step, explain.Fault, "B down")
		}
		o.Moments = append(o.Moments, m)
		if step > 150 {
			m.Routine = true
		}
	}

	row := o.LayOut(62)
	for step := range o.End {
		if got, want := row.Column(step), row.evenColumn(step); max(got-want, want-got) > row.Width/4 {
			t.Fatalf("step %d is in column %d, want it near %d; labels: %v", step, got, want, row.Labels)
		}
	}
	for _, l := range row.Labels {
		if l.Class == Fault && l.Text != "B down" {
			t.Errorf("a fault has the label %q, want its words", l.Text)
		}
	}
}

func TestViolationKeepsItsWordOnACrowdedRow(t *testing.T) {
	for _, step := range []int{14, 30, 200} {
		o := Outline{End: 462, Growing: true, Moments: []*Moment{
			momentAt(step-3, explain.Fault, "cut"), momentAt(step-2, explain.Fault, "cut"), momentAt(step, explain.Violation, "✗ violation"),
		}}
		for later := step + 20; later < o.End; later += 40 {
			o.Moments = append(o.Moments, momentAt(later, explain.Declared, "siblings"))
		}
		if labels := o.LayOut(63).Labels; !slices.ContainsFunc(labels, func(l Label) bool { return l.Text == "✗ violation" }) {
			t.Errorf("at step %d: got the labels %v, want the violation in words", step, labels)
		}
	}
}

func TestDropsDisplaceNoLabel(t *testing.T) {
	random := rand.New(rand.NewPCG(5, 6))
	marks := 0
	for range 100 {
		o := randomOutline(random, 10)
		want := o.LayOut(60).Labels
		for range random.IntN(80) {
			o.Drops = append(o.Drops, 1+random.IntN(o.End))
		}

		got, free := o.LayOut(60).Labels, 0
		for _, l := range got {
			if l.X < free || l.X+l.Width > 60 {
				t.Fatalf("label %+v overlaps another or leaves the row", l)
			}
			free = l.X + l.Width
		}

		marks += len(got) - len(want)
		got = slices.DeleteFunc(got, func(l Label) bool { return l.Text == dropSymbol })
		if !slices.EqualFunc(got, want, func(a, b Label) bool { return a.Text == b.Text && a.Step == b.Step }) {
			t.Fatalf("beside the drops, got the labels %v, want %v", got, want)
		}
	}
	if marks == 0 {
		t.Error("got no mark for any drop")
	}
}

func TestFaultsComeFirstOnAPage(t *testing.T) {
	random := rand.New(rand.NewPCG(3, 4))
	for range 200 {
		o := randomOutline(random, random.IntN(6))
		o.FaultsFirst, o.IsEven, o.Drops = true, true, []int{1 + random.IntN(o.End)}
		labels := o.LayOut(46).Labels

		isDrop := func(l Label) bool { return l.Class == Fault && l.Moment == nil && l.Step == o.Drops[0] }
		hasOwnCells := len(labels) < 46*3/4
		if hasOwnCells && !slices.ContainsFunc(labels, isDrop) {
			t.Fatalf("got the labels %v, want one for the drop at step %d", labels, o.Drops[0])
		}
		isMinorInWords := func(l Label) bool { return l.Class > Decision && l.Width > 1 }
		if slices.ContainsFunc(labels, isUnnamedFault) && slices.ContainsFunc(labels, isMinorInWords) {
			t.Fatalf("got the labels %v, want no words for an event while a fault has none", labels)
		}
	}
}
