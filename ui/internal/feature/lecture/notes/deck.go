// Package notes shows a presenter's speaker notes for each step of a script: as text, or on a
// second terminal that follows the run which the class sees.
package notes

import (
	"fmt"
	"io"
	"slices"
	"strconv"
	"strings"

	"synod/engine/script"
	"synod/ui/internal/narrate"
	"synod/ui/internal/picture/canvas"
	"synod/ui/internal/session/quiz"
	"synod/ui/internal/session/rundoc"
	"synod/ui/internal/storage/playlist"
	"synod/ui/internal/storage/userdata"
	"synod/ui/internal/text/textwidth"
)

// Scene is a script to show notes for.
type Scene struct {
	Name   string // the name under which it is recorded
	Script *script.Script
	Note   string // the playlist's note for the speaker; may be empty
}

// deck holds the notes of one script, one stop per move.
type deck struct {
	name, title string
	file        string // as in userdata.Source
	stops       []stop
	isSlide     bool     // it has one stop
	firstStep   int      // at which the scene opens
	sceneNote   []remark // from the playlist; the first stop has it too
}

// stop is a position in a script, with its notes.
type stop struct {
	visit       int // its ID
	step        int
	fingerprint uint64 // of the state there
	did         string // the step's description
	why         string // its whole reason, of which the projector may show less
	back        bool   // the script reaches it by going back
	chapter     string
	remarks     []remark
	hasNote     bool // remarks includes a speaker note
}

// lastStepOfBranch returns the step that the script reaches from stop i before it goes back or ends.
func (d *deck) lastStepOfBranch(i int) int {
	for i+1 < len(d.stops) && !d.stops[i+1].back {
		i++
	}
	return d.stops[i].step
}

// newDeck plays the part of a script that is presented, and collects its notes.
func newDeck(s Scene, protocols script.Registry) (deck, error) {
	w, err := s.Script.World(protocols)
	if err != nil {
		return deck{}, err
	}
	d := deck{name: s.Name, title: narrate.Clean(s.Script.Head.Title), isSlide: playlist.IsSlide(s.Script)}
	if !s.Script.BuiltIn {
		d.file = userdata.SourceAt(s.Script.File).File
	}
	d.firstStep = s.Script.Head.Begin
	d.sceneNote = splitRemarks("!", s.Note, 0, canvas.Plain.Bold())

	lecture := rundoc.Lecture
	lecture.Untrimmed = true // the presenter may leave the trim
	for _, shown := range rundoc.Open(s.Script, w).Tour(lecture).Stops {
		d.addStop(shown)
	}
	d.stops[0].remarks = slices.Concat(d.sceneNote, d.stops[0].remarks)
	d.stops[0].hasNote = d.stops[0].hasNote || s.Note != ""
	return d, nil
}

func (d *deck) addStop(shown rundoc.Stop) {
	at := shown.At
	next := stop{visit: shown.ID, step: at.Step, fingerprint: at.State().Fingerprint(), did: d.title, back: shown.IsJump()}
	if step := at.Explain(); step != nil {
		sentence := narrate.Step(step)
		next.did, next.why = sentence.Did, sentence.Why
	}
	if len(d.stops) > 0 {
		next.chapter = d.stops[len(d.stops)-1].chapter
	}

	for _, v := range shown.Visits() {
		for _, ev := range v.After {
			if ev.Entry.Kind == script.Chapter {
				next.chapter = narrate.Clean(ev.Entry.Text)
			}
			next.remarks = append(next.remarks, entryRemarks(ev.Entry)...)
			next.hasNote = next.hasNote || ev.Entry.Kind == script.Note
		}
	}
	d.stops = append(d.stops, next)
}

// findStop returns the stop at which recording r ends: the one after the same number of moves, or
// else any with the same state. found is false if the run has left the script.
func (d *deck) findStop(r *script.Script, protocols script.Registry) (at int, found bool) {
	w, err := r.World(protocols)
	if err != nil {
		return 0, false
	}
	moved := 0
	player := script.NewPlayer(r, w)
	for e := player.Upcoming(); e != nil; e = player.Upcoming() {
		if e.Moves() {
			moved++
		}
		player.Next()
	}
	fingerprint := player.At().World.Fingerprint()
	if moved < len(d.stops) && d.stops[moved].fingerprint == fingerprint {
		return moved, true
	}
	at = slices.IndexFunc(d.stops, func(s stop) bool { return s.fingerprint == fingerprint })
	return max(0, at), at >= 0
}

// findCursor returns the stop that a presenter shows. found is false if the run has left the script.
func (d *deck) findCursor(c playlist.Cursor) (at int, found bool) {
	for i, s := range d.stops {
		if s.step == c.Step && s.fingerprint == c.Fingerprint && (!found || s.visit <= c.Visit) {
			at, found = i, true
		}
	}
	return at, found
}

// findStep returns the first stop at a step, or 0.
func (d *deck) findStep(step int) int {
	return max(0, slices.IndexFunc(d.stops, func(s stop) bool { return s.step == step }))
}

// nextWithNote returns the first stop at or after from that has a speaker note, or -1.
func (d *deck) nextWithNote(from int) int {
	for i := from; i < len(d.stops); i++ {
		if d.stops[i].hasNote {
			return i
		}
	}
	return -1
}

// Print writes the notes of all scenes as plain text, each under its step.
func Print(out io.Writer, scenes []Scene, protocols script.Registry) error {
	for _, s := range scenes {
		d, err := newDeck(s, protocols)
		if err != nil {
			return err
		}
		if _, err := io.WriteString(out, d.formatText()); err != nil {
			return err
		}
	}
	return nil
}

// printedWidth is the width at which printed notes wrap.
const printedWidth = 80

func (d *deck) formatText() string {
	b := &strings.Builder{}
	fmt.Fprintf(b, "%s\n", d.title)
	chapter := ""
	for i := range d.stops {
		s := &d.stops[i]
		if s.chapter != chapter {
			chapter = s.chapter
			fmt.Fprintf(b, "\n== %s\n", chapter)
		}
		if !d.isSlide && (i > 0 || len(s.remarks) > 0) {
			fmt.Fprintf(b, "%4d  %s\n", s.step, s.describeMove())
		}
		for _, r := range s.remarks {
			for _, l := range r.wrap(printedWidth - 6) {
				fmt.Fprintf(b, "      %s\n", l)
			}
		}
	}
	return b.String()
}

// describeMove describes how the script reaches the stop.
func (s *stop) describeMove() string {
	if s.back {
		return fmt.Sprintf(noteBack, s.step, s.did)
	}
	return s.did
}

// remark is a paragraph for the speaker, with a mark before it.
type remark struct {
	mark, text string
	indent     int
	ink        canvas.Style
}

// entryRemarks returns the remarks for a script entry, including solutions that the audience has
// yet to see.
func entryRemarks(e *script.Entry) []remark {
	switch e.Kind {
	case script.Narrate:
		return splitRemarks(">", e.Text, 0, canvas.Plain)
	case script.Note:
		return splitRemarks("!", e.Text, 0, canvas.Plain.Bold())
	case script.Evidence:
		return splitRemarks("@", e.Text, 0, canvas.Plain)
	case script.Ask:
		return questionRemarks(e)
	}
	return nil
}

// questionRemarks returns a question with its answers, solution and explanations.
func questionRemarks(e *script.Entry) []remark {
	out := splitRemarks("?", e.Text, 0, canvas.Plain.Bold())
	for i, a := range quiz.Options(e) {
		r := remark{mark: strconv.Itoa(i+1) + ")", text: narrate.Clean(a.Text), indent: 2}
		if a.Right {
			r.text, r.ink = r.text+"  ✓ "+narrate.Phrase("right"), canvas.Good.Bold()
		}
		out = append(out, r)
		out = append(out, splitRemarks("", a.Because, 5, canvas.Plain)...)
	}
	return append(out, splitRemarks("", e.Because, 2, canvas.Plain)...)
}

// splitRemarks returns one remark per paragraph of text.
func splitRemarks(mark, text string, indent int, ink canvas.Style) (out []remark) {
	if text == "" {
		return nil
	}
	for part := range strings.SplitSeq(text, "\n") {
		out = append(out, remark{mark, narrate.Clean(part), indent, ink})
	}
	return out
}

// wrap returns the remark as lines of width w, with the mark before the first.
func (r *remark) wrap(w int) []string {
	x := r.indent
	if r.mark != "" {
		x += len(r.mark) + 1
	}
	var out []string
	lead := strings.Repeat(" ", r.indent) + r.mark
	for _, l := range textwidth.Wrap(r.text, w-x) {
		out = append(out, lead+strings.Repeat(" ", x-len(lead))+l)
		lead = ""
	}
	return out
}
