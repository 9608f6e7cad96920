package apptest

import (
	"fmt"
	"strings"
	"testing"

	"synod/engine/script"
	"synod/internal/testenv"
	"synod/ui/internal/session"
	"synod/ui/internal/storage/userdata"
)

func TestVisitAndAddressRoundTrip(t *testing.T) {
	p := start(t, 120, 40, Options{NoRecord: true})
	for _, address := range testenv.Sample(t, []string{"first-steps", "first-steps@3", "L01-one-voter@2", "chosen-but-unknown@11"}, 2) {
		if err := p.m.Visit(address); err != nil || p.m.Address() != address {
			t.Errorf("%s leads to %s, %v", address, p.m.Address(), err)
		}
	}
	if err := p.m.Visit("L2"); err != nil || p.m.Address() != "L02-first-vote" {
		t.Errorf("L2 leads to %s, %v", p.m.Address(), err)
	}
	before := p.screenText()
	if err := p.m.Visit("nothing-such@1"); err == nil || p.screenText() != before {
		t.Errorf("unknown address: got error %v, want an error and an unchanged screen", err)
	}
	p.m.Visit("chosen-but-unknown@3")
	p.press("x", "1", "left", "q").expect("synod chosen-but-unknown")
}

func TestResumeRestoresRunAndBranches(t *testing.T) {
	useTempDataFolder(t)
	p := start(t, 120, 40, Options{})
	p.m.Visit("chosen-but-unknown")
	p.press("right", "right", "right", "right", "down", "enter", "left")
	trace := p.m.Trace()
	again := start(t, 120, 40, Options{})
	if err := again.m.Resume(trace); err != nil {
		t.Fatal(err)
	}
	if recordings, _ := userdata.List(); len(recordings) != 1 {
		t.Errorf("got the recordings %v, want no copy before the next step", recordings)
	}

	// Only the mark of the recording may differ, since the next step starts a new one.
	withoutMark := func(screen string) string {
		header, rest, _ := strings.Cut(screen, "\n")
		return joinWords(strings.Replace(header, " · ● rec", "", 1)) + "\n" + rest
	}
	if before, after := p.screenText(), again.screenText(); withoutMark(after) != withoutMark(before) {
		t.Errorf("right after the reload, got\n%s\nwant\n%s", after, before)
	}

	before := p.press("x", "1").screenText()
	if after := again.press("x", "1").screenText(); after != before {
		t.Errorf("got\n%s\nwant\n%s", after, before)
	}
}

// Whatever the user does, the address opens for anyone, and a reload restores the run even if it is in no file.
func TestAddressOpensForAnyoneAndTraceRestoresTheRun(t *testing.T) {
	describe := func(s *session.Session) string {
		w := s.Timeline.Cursor().World
		return fmt.Sprint(w.Fingerprint(), w.System().Config().Off, s.LastStep(), s.Journal.Annotation(script.Narrate))
	}
	file := parseScriptWithNotes(t)
	for name, open := range map[string]func(p *program){
		"a file":     func(p *program) { _ = p.m.Show(file, "my talk.synod", "") },
		"a scenario": func(p *program) { _ = p.m.Visit("stale-read@3") },
		"a cluster":  func(p *program) { p.press("enter", "space") },
		"a namesake": func(p *program) { _ = p.m.Show(file, "stale-read", "") },
		"a class":    func(p *program) { _ = p.m.Visit("present-class-2") },
	} {
		p := start(t, 120, 40, Options{NoRecord: true, First: true})
		open(p)
		for _, keys := range [][]string{{"right", "right"}, {`"`, "Z", "q", "enter"}, {"x", "2", "right", "left"}, {"y", "down", "enter", "esc"}} {
			p.press(keys...)
			other := start(t, 120, 40, Options{NoRecord: true})
			if address := p.m.Address(); address != "" {
				if err := other.m.Visit(address); err != nil || other.session().Script.Head.Summary != p.session().Script.Head.Summary {
					t.Errorf("%s: the address %s does not open it: %v", name, address, err)
				}
			}

			if err := other.m.Resume(p.m.Trace()); err != nil {
				t.Fatalf("%s: %v", name, err)
			}
			got, want := other.session(), p.session()
			if describe(got) != describe(want) {
				t.Errorf("%s after %v: resumed at %s, want %s", name, keys, describe(got), describe(want))
			}
		}
	}
}

func TestResumeRestoresExercise(t *testing.T) {
	for _, l := range testenv.Sample(t, allLessons(), 30) {
		preset := l.Scenes[len(l.Scenes)-1]
		t.Run(preset.Name, func(t *testing.T) {
			useTempDataFolder(t)
			p := start(t, 120, 40, Options{})
			if err := p.m.Visit(preset.Name); err != nil {
				t.Fatal(err)
			}
			p.press("1", "1")
			p.press("z") // an unbound key, so that both footers are the same
			before, trace := p.m.Address(), p.m.Trace()
			again := start(t, 120, 40, Options{})
			if err := again.m.Resume(trace); err != nil || again.m.Address() != before {
				t.Errorf("resumed at %s, %v; want %s", again.m.Address(), err, before)
			}
			again.press("z")
			if then, now := p.screenText(), again.screenText(); then != now {
				t.Errorf("got\n%s\nwant\n%s", now, then)
			}
		})
	}
}

func TestScreenReaderText(t *testing.T) {
	p := start(t, 120, 40, Options{NoRecord: true})
	expectText := func(what, selected string) {
		t.Helper()
		p.screenText()
		if got, here, ok := p.m.Heard(); !ok || !strings.Contains(got, what) || !strings.Contains(here, selected) {
			t.Errorf("Heard() = %q, %q; want them to contain %q, %q", got, here, what, selected)
		}
	}
	expectText("", "first-steps. First steps")
	p.press("enter", nextPage, "right", nextPage, "right")
	expectText("Step 2: A1 promises 1.P1 to P1.", "If taken: A2 promises 1.P1 to P1.")
	p.press("?")
	expectText("Menu", "Run or pause")
	p.press("esc", ":")
	expectText("what is a quorum", "")
}

func TestResumeKeepsTheFaultsOfACounterexampleApartFromTheUsers(t *testing.T) {
	testenv.NeedLong(t, "it searches for a counterexample")
	useTempDataFolder(t)
	p := start(t, 120, 40, Options{})
	p.m.Visit("promise-lost")
	p.pressAndWait("w").press("enter").repeat(14, "right").press("x", "3").expect("the run without it")

	again := start(t, 120, 40, Options{})
	if err := again.m.Resume(p.m.Trace()); err != nil {
		t.Fatal(err)
	}
	again.expect("the run without it")
}
