package apptest

import (
	"regexp"
	"strings"
	"testing"

	"synod/engine/script"
	"synod/internal/prose"
	"synod/internal/testenv"
)

// listSmallWindows returns windows that are too small for the frame.
func listSmallWindows(t *testing.T) [][2]int {
	return testenv.PickRows(t, [][2]int{{100, 18}, {60, 16}}, [][2]int{{100, 18}, {60, 16}, {72, 40}, {75, 24}, {80, 19}, {132, 16}})
}

// unwrapNotes returns a text on one line, without the bars that mark a note.
func unwrapNotes(text string) string { return joinWords(strings.ReplaceAll(text, "┃", "")) }

func TestSmallWindowShowsEveryNote(t *testing.T) {
	testenv.NeedLong(t, "it draws many frames")
	for _, name := range []string{"first-steps", "stale-read", "chosen-but-unknown", "sloppy-quorum", "log-basic"} {
		for _, size := range listSmallWindows(t) {
			p := openPreset(t, size[0], size[1], name)
			entries := p.session().Script.Entries

			var seen strings.Builder
			for range 2 * len(entries) { // a note may have several pages
				seen.WriteString(unwrapNotes(p.screenText()))
				if p.session().Lesson.HasOpenQuestion() {
					seen.WriteString(unwrapNotes(p.press(p.answerKey()).screenText()))
				}
				p.press("right")
			}

			for _, e := range entries {
				for sentence := range prose.Sentences(strings.ReplaceAll(e.Text, "\n", " ")) { // a page ends with a sentence
					if e.Kind == script.Narrate && !strings.Contains(seen.String(), unwrapNotes(sentence)) {
						t.Errorf("%s at %v: got no sentence %q", name, size, sentence)
					}
				}
			}
		}
	}
}

func TestSmallWindowShowsQuorumSizesAndViolation(t *testing.T) {
	violation := regexp.MustCompile(`━ +✗ (a stale read|violation)`)
	for _, size := range listSmallWindows(t) {
		p := openPreset(t, size[0], size[1], "stale-read")
		for range 30 {
			p.expect("N=3 W=1 R=1")
			if violation.MatchString(p.screenText()) {
				break
			}
			if p.session().Lesson.HasOpenQuestion() {
				p.press(p.answerKey())
			}
			p.press("right")
		}
		if !violation.MatchString(p.screenText()) {
			t.Errorf("at %v: got no violation:\n%s", size, p.screenText())
		}
	}
}

func TestNoteReplacesDescriptionBeforeNetwork(t *testing.T) {
	const note, description = "A1 has promised not to vote", "A1 promises 1.P1"
	p := openPreset(t, 100, 18, "first-steps").stepTo(2).expect(note, "step 2 of").expectNot(description)
	if !p.hasNetworkCard() {
		t.Errorf("got no network:\n%s", p.screenText())
	}
	p.press("O").expect("Narration is hidden", description).expectNot(note)
	p.press("O").expect("Narration is shown", note)
}
