package session

import (
	"cmp"
	"slices"
	"strings"

	"synod/engine/script"
	"synod/ui/internal/session/rundoc"
)

// staging is how a script wants its state drawn, after some of its entries.
type staging struct {
	picture   string // the argument of the last show line that selects one
	diagram   string // see Card.Diagram
	hidden    string // the arguments of the last hide line
	routine   string // the kinds of messages of the last "show routine" line
	pending   string // the highlight line for the next narration or question
	highlight string // the highlight line of the last one
}

// isStatePicture reports whether e selects the network, the grid or the algorithm.
func isStatePicture(e *script.Entry) bool {
	return e.Kind == script.Show && (e.Text == "network" || isGrid(e.Text) || isAlgorithm(e.Text))
}

// isAlgorithm reports whether the argument of a show line selects the algorithm, or an excerpt of it.
func isAlgorithm(picture string) bool {
	word, _, _ := strings.Cut(picture, " ")
	return word == "algorithm"
}

// isTextbookDiagram reports whether the argument of a show line selects a diagram of the run, or two version vectors.
func isTextbookDiagram(picture string) bool {
	word, _, _ := strings.Cut(picture, " ")
	return slices.Contains([]string{DiagramEvents, DiagramLamport, DiagramVectors, DiagramHistory, "compare"}, word)
}

// isGrid reports whether the argument of a show line selects the grid, or one of its forms.
func isGrid(picture string) bool {
	return slices.Contains([]string{"grid", "versions", "operations"}, picture)
}

// historyName returns the history that the argument of a show line names, or "".
func historyName(picture string) string {
	if picture == "grid" || !isGrid(picture) {
		return ""
	}
	return picture
}

// after returns the staging after one more entry.
func (st staging) after(e *script.Entry) staging {
	switch {
	case e.Kind == script.Show && isAlgorithm(e.Text):
		st.picture, st.diagram = e.Text, e.Text
	case isStatePicture(e):
		st.picture, st.diagram = e.Text, ""
	case e.Kind == script.Show && isTextbookDiagram(e.Text):
		st.diagram = e.Text
	case e.Kind == script.Show && strings.HasPrefix(e.Text, "routine "):
		st.routine = strings.TrimPrefix(e.Text, "routine ")
	case e.Kind == script.Hide:
		st.hidden = e.Text
	case e.Kind == script.Highlight:
		st.pending = "highlight " + e.Text
	case e.Kind == script.Narrate || e.Kind == script.Ask:
		st.highlight, st.pending = st.pending, ""
	}
	return st
}

// stager remembers the staging at the points of a script.
type stager struct {
	last     staging
	pictures map[int]staging // by the ID of a visit; nil until the script stages anything
	entries  map[*script.Entry]staging
}

// stage notes the effect of a played entry.
func (l *Lesson) stage(v *rundoc.Visit, e *script.Entry) {
	st := &l.stager
	st.last = st.last.after(e)
	if st.pictures == nil && st.last != (staging{}) {
		st.pictures, st.entries = map[int]staging{}, map[*script.Entry]staging{}
	}
	if st.pictures != nil {
		st.pictures[v.ID], st.entries[e] = st.last, st.last
	}
}

// ShowsGrid reports whether the script asks for the state grid at the cursor, instead of the network.
// Off the script, the picture of the last scripted point stays until simulated time begins.
func (l *Lesson) ShowsGrid() bool { return isGrid(l.scriptedStaging().picture) }

// ScriptedHistory returns the form of the grid that the script asks for at the cursor, such as "versions",
// or "".
func (l *Lesson) ScriptedHistory() string { return historyName(l.scriptedStaging().picture) }

// ScriptedDiagram returns a card with the textbook diagram that a lesson's text describes at the cursor. It reports false
// if there is none, and in the exercise, whose steps are chosen in the network.
func (l *Lesson) ScriptedDiagram() (Card, bool) {
	if l.session.Script.Head.Lesson.ID == "" || l.exercise.set != nil {
		return Card{}, false
	}

	// A step may have several texts, with a picture for each. The last that has a diagram decides, or else the open question.
	st, subject := l.scriptedStaging(), ""
	for _, e := range l.listShownTexts() {
		if own := l.stager.entries[e]; isTextbookDiagram(own.diagram) || e == l.Question() {
			st, subject = own, cmp.Or(own.highlight, e.Text)
		}
	}
	card := Card{Point: l.session.Timeline.Cursor(), Diagram: st.diagram, Hidden: st.hidden, subject: subject}
	return card, isTextbookDiagram(st.diagram)
}

// scriptedStaging returns what the script asks for at its last step on the way to the cursor. It asks for nothing once
// the run is in simulated time.
func (l *Lesson) scriptedStaging() staging {
	// Every frame asks, so do not walk back through a long run if the script has selected no picture.
	if len(l.stager.pictures) == 0 {
		return staging{}
	}

	line := l.session.History.Line()
	for stop := l.session.History.Cursor(); !stop.At.Timing.Timed(); stop = line[stop.At.Step-1] {
		if visits := stop.Visits(); !stop.IsOwn {
			return cmp.Or(l.stager.pictures[visits[len(visits)-1].ID], l.stager.pictures[stop.ID])
		}
		if stop.At.Parent == nil {
			break
		}
	}
	return staging{}
}

// Subject returns what the open question is about, or else the last narration or question at the cursor.
func (l *Lesson) Subject() script.Subject {
	text := ""
	for _, e := range l.listShownTexts() {
		text = cmp.Or(l.stager.entries[e].highlight, e.Text)
	}
	return script.SubjectOf(text, l.session.Timeline.Cursor().State().System())
}

// listShownTexts returns the narration and the questions at the cursor, up to the open question.
func (l *Lesson) listShownTexts() (texts []*script.Entry) {
	open := l.Question()
	for _, e := range l.VisibleEntries() {
		if e.Kind == script.Narrate || e.Kind == script.Ask {
			texts = append(texts, e)
		}
		if e == open {
			break
		}
	}
	return texts
}
