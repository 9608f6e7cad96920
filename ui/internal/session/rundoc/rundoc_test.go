package rundoc

import (
	"fmt"
	"strings"
	"testing"

	"synod/engine"
	"synod/engine/script"
	"synod/engine/timeline"
	"synod/presets"
	"synod/ui/internal/storage/recfile"
)

// twoEndings is a recording whose visits have the IDs 0 to 8. The crash of A3 is undone.
const twoEndings = `you call P1 propose pear
> Alpha.
deliver P1>A1
deliver P1>A2
> Bravo.
back 2
> Charlie.
you crash A3
> Undone.
undo 1
you crash A1
deliver P1>A2
> Delta.
`

const recordingHeader = "synod: 1\nprotocol: paxos\nmenu: {crashes: any}\nencoding: 11\n"

type idleObserver struct{}

func (idleObserver) RevealMove(*Visit)                {}
func (idleObserver) RevealEntry(*Visit, script.Event) {}

// openText returns an editor at the start of a file.
func openText(t *testing.T, text string) *Editor {
	t.Helper()
	s, _, err := recfile.Load("run.synod", []byte(text))
	if err != nil {
		t.Fatal(err)
	}
	w, err := s.World(presets.Protocols())
	if err != nil {
		t.Fatal(err)
	}

	player := script.NewPlayer(s, w)
	d := Load(player)
	if failed := d.Failure(); failed != nil {
		t.Fatalf("%q fails in\n%s", failed, text)
	}
	e := NewEditor(d, player, idleObserver{})
	e.Reveal(0)
	return e
}

func openTwoEndings(t *testing.T, headerLines string) *Editor {
	t.Helper()
	return openText(t, recordingHeader+headerLines+"---\n"+twoEndings)
}

// describeStops returns the step of each stop, after "<" for a jump, and with its text.
func describeStops(stops []Stop) string {
	var words []string
	for _, stop := range stops {
		word := fmt.Sprint(stop.At.Step)
		if stop.IsJump() {
			word = "<" + word
		}
		for _, e := range stop.Entries {
			word += e.Text
		}
		words = append(words, word)
	}
	return strings.Join(words, " ")
}

func expectTour(t *testing.T, d *Doc, want string) {
	t.Helper()
	if got := describeStops(d.Tour(View{}).Stops); got != want {
		t.Errorf("got the tour %q, want %q", got, want)
	}
}

const wholeTour = "0 1Alpha. 2 3Bravo. <1Charlie. 2 3Delta."

// crash takes a fault at the cursor, and returns its point.
func crash(t *testing.T, e *Editor, node engine.NodeID) *timeline.Point {
	t.Helper()
	e.RevealRecording()
	entry, err := script.ParseEntry("crash " + string(node))
	if err != nil {
		t.Fatal(err)
	}
	choice, err := e.Cursor().At.State().Resolve(entry.Choice)
	if err != nil {
		t.Fatal(err)
	}
	p, err := e.NewStep(choice, timeline.Timing{})
	if err != nil {
		t.Fatal(err)
	}
	e.Take(p, script.You, nil)
	return p
}

func TestTourHasEachEndingWithItsOwnTextAndNoUndoneStep(t *testing.T) {
	d := openTwoEndings(t, "").Doc()
	expectTour(t, d, wholeTour)
	if got := len(d.Tour(View{}).Endings); got != 2 {
		t.Errorf("got %d endings, want 2", got)
	}
	if got := describeStops(d.Tour(View{Verbatim: true}).Stops); !strings.Contains(got, "2Undone.") {
		t.Errorf("got the verbatim tour %q, want the undone step", got)
	}
}

func TestMovingTheCursorKeepsTheDoc(t *testing.T) {
	e := openTwoEndings(t, "")
	opened := e.Doc()

	stops := []Stop{e.Cursor()}
	for _, ok := e.Next(); ok; _, ok = e.Next() {
		e.Forward()
		stops = append(stops, e.Cursor())
	}
	if got := describeStops(stops); got != wholeTour {
		t.Errorf("Forward shows %q, want %q", got, wholeTour)
	}

	e.Seek(1)
	if got := e.Cursor().Entries[0].Text; got != "Charlie." {
		t.Errorf("going back in the second ending shows %q, want its own note", got)
	}
	if e.Doc() != opened {
		t.Error("the Doc has changed")
	}
}

func TestTimelineHasOnlyTheStepsThatWereShown(t *testing.T) {
	e := openTwoEndings(t, "")
	second := e.Doc().last().At
	expectShown := func(when string, want int) {
		if got := len(e.time.Line()) - 1; got != want {
			t.Errorf("%s, the timeline has %d steps, want %d", when, got, want)
		}
	}

	e.Forward()
	e.RevealRecording()
	expectShown("after one step and an edit", 1)
	e.GoTowards(second, 2)
	expectShown("on the way to the second ending", 2)
}

func TestChangesLeaveTheEarlierDocIntact(t *testing.T) {
	d := openTwoEndings(t, "").Doc()
	first, note := d.Visits()[2].At, &script.Entry{Kind: script.Narrate, Text: "Echo."}

	expectTour(t, d.Cut(first, script.Undone), "0 1Alpha.Charlie. 2 3Delta.")
	expectTour(t, d.SetText(4, note), "0 1Alpha. 2 3Bravo. <1Echo. 2 3Delta.")
	expectTour(t, d.SetTrim(NewTrim(2, 0, first)), "2 3Bravo.")
	expectTour(t, d.Restore(d.Visits()[5].At), "0 1Alpha. 2 3Bravo. <1Charlie. 2Undone. <1 2 3Delta.")
	expectTour(t, d, wholeTour)
}

func TestUndoCutsOnlyWhatItsFaultHasAdded(t *testing.T) {
	for node, wantKept := range map[engine.NodeID]bool{"A1": true, "A2": false, "A3": false} { // saved, new and undone
		e := openTwoEndings(t, "")
		e.Forward()
		if isKept := e.Undo(crash(t, e, node)); isKept != wantKept {
			t.Errorf("the crash of %s is kept: %t, want %t", node, isKept, wantKept)
		}
		expectTour(t, e.Doc(), wholeTour)
	}
}

func TestFaultBeyondTheTrimLiftsItsEndUntilItIsUndone(t *testing.T) {
	e := openTwoEndings(t, "begin: 1\nend: 2\n")
	var log strings.Builder
	e.StartLog(script.Head{}, false, &log)
	expectEnd := func(want int) {
		t.Helper()
		copied := e.Doc().Copy(script.Head{}, e.IsRevealed, Position{At: e.SavedEnd()})
		for name, d := range map[string]*Doc{"run": e.Doc(), "log": openText(t, log.String()).Doc(), "copy": openText(t, copied.Script.Print()).Doc()} {
			if trim := d.Trim(); trim.Begin != 1 || trim.End != want {
				t.Errorf("the %s has the trim %d..%d, want 1..%d", name, trim.Begin, trim.End, want)
			}
		}
	}

	e.GoTo(e.Doc().last().At)
	fault := crash(t, e, "A2")
	expectEnd(0)
	e.Undo(fault)
	expectEnd(2)
}

func TestTrimHidesWhatPrecedesItWhileAllItsStepsAreCut(t *testing.T) {
	e := openText(t, recordingHeader+"begin: 1\n---\nyou call P1 propose pear\nyou crash A1\n")
	fault := e.Doc().last().At
	e.GoTo(fault)

	e.Undo(fault)
	if stops, err := e.Doc().Tour(View{}).Stops, e.Doc().CheckTrim(); len(stops) != 1 || stops[0].At != fault.Parent || err != nil {
		t.Errorf("after the undo: got %d stops and the error %v, want only the trim's start", len(stops), err)
	}
	crash(t, e, "A2")
	if trim := e.Doc().Trim(); trim.Begin != 1 {
		t.Errorf("after another step: got the trim %v, want it to begin at 1", trim)
	}
}

func TestWhatIfAfterTheLastStepBelongsToALectureOnlyIfItWasSavedThere(t *testing.T) {
	const lecture = recordingHeader + "---\nyou call P1 propose pear\nwhat-if\nyou crash A1\n"
	for ending, want := range map[string]string{"": "0 1 2", "back 1\n": "0 1"} {
		s, _, err := recfile.Load("run.synod", []byte(lecture+ending))
		if err != nil {
			t.Fatal(err)
		}
		recfile.EndAt(s, "")

		for _, text := range []string{lecture + ending, s.Print()} {
			if got := describeStops(openText(t, text).Doc().Tour(Lecture).Stops); got != want {
				t.Errorf("got the tour %q, want %q, of\n%s", got, want, text)
			}
		}
	}
}

func TestEachPrefixOfTheLogLoads(t *testing.T) {
	e := openTwoEndings(t, "")
	var log strings.Builder
	e.StartLog(script.Head{}, true, &log)
	header := log.Len()

	e.Forward()
	e.SetText(&script.Entry{Kind: script.Narrate, Text: "Echo."})
	e.Undo(crash(t, e, "A2"))
	crash(t, e, "P2")
	e.SetTrim(NewTrim(1, 0, e.LineEnd()))

	text := log.String()
	for end := header; end < len(text); end += strings.Index(text[end:], "\n") + 1 {
		openText(t, text[:end])
	}
	expectTour(t, openText(t, text).Doc(), "1Echo. 2 3Bravo. <1Charlie. 2 3Delta. <1 2")
}

func TestPublicScriptHasOnlyTheTour(t *testing.T) {
	e := openText(t, recordingHeader+"end: 2\n---\n"+strings.Replace(twoEndings, "> Alpha.\n", "> Alpha.\n! Spoken.\n# Remark.\n", 1))
	tour := e.Doc().Tour(View{})

	public := tour.Script(ScriptOptions{}).Print()
	for _, private := range []string{"Spoken.", "Remark.", "crash A3", "Undone.", "Delta."} {
		if strings.Contains(public, private) {
			t.Errorf("got %q in\n%s", private, public)
		}
	}
	expectTour(t, openText(t, public).Doc(), describeStops(tour.Stops))
}

func TestFeedHasWhatWasShownAndLosesWhatIsUndone(t *testing.T) {
	e := openTwoEndings(t, "")
	feed := &Feed{
		Mask:  func(e *script.Entry) *script.Entry { return e },
		Shows: func(*script.Entry) (isShown, holdsBack bool) { return true, false },
	}

	var text string
	expectFeed := func(want string) {
		t.Helper()
		lines, isWhole := feed.Update(e, e.Cursor())
		if isWhole {
			text = ""
		}
		text += lines
		expectTour(t, openText(t, text).Doc(), want)
	}

	e.Seek(2)
	expectFeed("0 1Alpha. 2")
	fault := crash(t, e, "A2")
	expectFeed("0 1Alpha. 2 3")
	e.SetText(&script.Entry{Kind: script.Narrate, Text: "Echo."})
	expectFeed("0 1Alpha. 2 3Echo.")
	e.Undo(fault)
	expectFeed("0 1Alpha. 2")
}
