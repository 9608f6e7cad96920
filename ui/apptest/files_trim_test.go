package apptest

import (
	"path/filepath"
	"strings"
	"testing"

	"synod/engine/script"
	"synod/ui/internal/session"
	"synod/ui/tui"
)

const threeEndings = `synod: 1
protocol: paxos
encoding: 7
---
call P1 propose pear
> The setup.
deliver P1>A1
deliver P1>A2
deliver A1>P1
crash A1
deliver A2>P1
> The first ending.
back 2
crash A2
? Is the second ending blocked?
+ No
- Yes
back 1
crash A3
> The third ending.
deliver A2>P1
> Its tail.
`

// editAndPresent changes the lecture with three endings in the editor, and returns all frames of its presentation.
func editAndPresent(t *testing.T, edit func(p *program)) string {
	s, err := script.Parse("lecture", []byte(threeEndings))
	if err != nil {
		t.Fatal(err)
	}
	p := start(t, 80, 24, Options{Open: s, Name: "lecture", At: tui.AtEnd, NoRecord: true}).press("ctrl+e")
	edit(p)
	saved, err := p.session().Journal.Snapshot()
	if err != nil {
		t.Fatal(err)
	}

	p = start(t, 80, 24, Options{Open: saved, Name: "lecture", Layout: "presenter", NoRecord: true})
	var frames []string
	for range 20 {
		frames = append(frames, p.screenText())
		p.press("pgdown")
	}
	return strings.Join(frames, "\n")
}

func TestTrimmedLectureKeepsItsEndings(t *testing.T) {
	const first, second, third, tail = "The first ending", "Is the second ending blocked?", "The third ending", "Its tail"
	for name, c := range map[string]struct {
		edit       func(p *program)
		has, lacks []string
	}{
		"a start": {
			func(p *program) { p.press("left", "left", "left", "left", "s").expect("steps 2–6") },
			[]string{first, second, third, tail}, []string{"The setup"},
		},
		"an end": {
			func(p *program) { p.press("left", "e") },
			[]string{"The setup", first, second, third}, []string{tail},
		},
		"an end in another ending": {
			func(p *program) {
				p.session().Jump(p.session().Timeline.Find("a6"))
				p.press("left", "e")
			},
			[]string{second, third, tail}, []string{first},
		},
		"a start after the fork": {
			func(p *program) { p.press("left", "s").expect("The trim leaves out 2 endings") },
			[]string{third, tail}, []string{first, second},
		},
	} {
		frames := editAndPresent(t, c.edit)
		for _, text := range c.has {
			if !strings.Contains(frames, text) {
				t.Errorf("%s: the lecture lacks %q", name, text)
			}
		}
		for _, text := range c.lacks {
			if strings.Contains(frames, text) {
				t.Errorf("%s: the lecture still has %q", name, text)
			}
		}
	}
}

func TestScriptThatEndsWithADueRequestGoesOnWithIt(t *testing.T) {
	s, err := script.Parse("queue", []byte("synod: 1\nprotocol: quorum\n---\ncall c1 put k v\nqueue c1 get k\ndeliver all\ndeliver all\ndeliver all\ndeliver all\n"))
	if err != nil {
		t.Fatal(err)
	}
	p := start(t, 80, 24, Options{Open: s, Name: "queue", At: tui.AtEnd, NoRecord: true}).press("right")
	if got, want := p.session().Timeline.Cursor().Choice.Line(), "call c1 get k"; got != want {
		t.Errorf("got the step %q, want %q", got, want)
	}
}

func TestSavedCopyKeepsTheStaging(t *testing.T) {
	path := filepath.Join("testdata", "lesson.synod")
	s, err := session.ReadRecording(path)
	if err != nil {
		t.Fatal(err)
	}
	s.Entries = append([]script.Entry{{Kind: script.Hide, Text: "A1", Line: 1}}, s.Entries...)

	saved, err := openScriptAt(t, s, tui.AtEnd).Journal.Snapshot()
	if err != nil || !strings.Contains(saved.Print(), "\nhide A1\n") {
		t.Errorf("got the error %v, want the line hide in the copy", err)
	}
}
