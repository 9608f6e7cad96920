package apptest

import (
	"os"
	"slices"
	"strconv"
	"strings"
	"testing"

	tea "charm.land/bubbletea/v2"

	"synod/engine/script"
	"synod/presets"
	"synod/ui/internal/feature/lecture/notes"
	"synod/ui/internal/narrate"
	"synod/ui/internal/screen/probe"
	"synod/ui/tui"
)

const scriptWithNotes = `synod: 1
title: With notes
protocol: paxos
---
! Welcome them.
call P1 propose pear
deliver P1>A1
! Ask who has voted.
deliver P1>A2
> Both have promised.
? Is it chosen?
- yes
+ no
= Nobody has voted.
`

func TestNotesFollowTheRecording(t *testing.T) {
	useTempDataFolder(t)
	parse := func() *script.Script {
		s, err := script.Parse("noted.synod", []byte(scriptWithNotes))
		if err != nil {
			t.Fatal(err)
		}
		return s
	}
	notes, err := newNotesScreen([]tui.Scene{{Name: "noted", Script: parse()}})
	if err != nil {
		t.Fatal(err)
	}
	notes.Update(tea.WindowSizeMsg{Width: 80, Height: 24})
	expectNotes := func(texts ...string) {
		t.Helper()
		notes.Look()
		for _, text := range texts {
			if screen := notes.Canvas().String(); !strings.Contains(screen, text) {
				t.Errorf("no %q in the notes:\n%s", text, screen)
			}
		}
	}
	expectNotes("With notes", "step 0 of 3 · no run is being recorded yet", "! Welcome them.", "Next: P1 starts ballot 1.P1", "The next notes are for step 2:", "! Ask who has voted.")
	speaker := start(t, 80, 24, Options{Open: parse(), Name: "noted.synod"}).press("right")
	expectNotes("step 1 of 3", "There is no note for this step.")
	speaker.press("right").expectNot("Ask who has voted")
	expectNotes("step 2 of 3", "A1 promises 1.P1", "! Ask who has voted.")
	speaker.press("down", "enter")
	expectNotes("The run has left the script. It left at step 2 of 3")
	speaker.press("home", "right")
	expectNotes("step 3 of 3", "> Both have promised.", "? Is it chosen?", "1) yes", "2) no  ✓ right", "Nobody has voted.", "The script ends here.")
	notes.Update(tea.WindowSizeMsg{Width: 80, Height: 9})
	expectNotes("Both have promised.", "above: 0, below: ")
	notes.Update(keyMsg("pgdown"))
	notes.Update(keyMsg("pgdown"))
	expectNotes("The script ends here.", "below: 0")
	if _, cmd := notes.Update(keyMsg("q")); cmd == nil {
		t.Error("q does not leave")
	}
	speaker.quit()
}

func TestTalkRunsAWholeLesson(t *testing.T) {
	l, _ := presets.FindLesson("L1")
	answers := func(n int) (wrong, right string) {
		q := l.Questions()[n]
		order := narrate.ShuffleAnswers("", q)
		place := func(is bool) string {
			return strconv.Itoa(1 + slices.IndexFunc(order, func(i int) bool { return q.Answers[i].Right == is }))
		}
		return place(false), place(true)
	}
	wrong, first := answers(0)
	_, second := answers(1)
	_, third := answers(2)
	lines := []string{"", "", "", "", "", wrong, first, "", "", "", "", "", second, "", "", "", "", "hint", "hint"}
	for _, c := range l.Exercise().Head.Lesson.Solution {
		lines = append(lines, c.Line())
	}
	lines = append(lines, "", "", third, "", "quit")
	var out strings.Builder
	scenes, _ := tui.CourseScenes("L1")
	err := tui.Talk(Options{Open: scenes[0].Script, Name: scenes[0].Name, Playlist: scenes, NoRecord: true}, strings.NewReader(strings.Join(lines, "\n")+"\n"), &out, false)
	if err != nil {
		t.Fatal(err)
	}
	for _, want := range []string{
		"Aim: ", "First answer: 1 to 3.", "Try another answer", "Hint 1 of 3, where to look", "Hint 2 of 3", "Goal, 1 step so far; par is 4",
		"Reached in 4 steps; par is 4.", "Why more than half", "To keep: ", "next goes on to: Three nodes, three fruits.",
	} {
		if !strings.Contains(out.String(), want) {
			t.Errorf("no '%s' in\n%s", want, &out)
		}
	}
}

func TestNotesCountTheStepsOfTheCurrentBranch(t *testing.T) {
	useTempDataFolder(t)
	preset, _ := presets.Find("first-steps")
	notes, err := newNotesScreen([]tui.Scene{{Name: preset.Name, Script: preset.Script}})
	if err != nil {
		t.Fatal(err)
	}
	notes.Update(tea.WindowSizeMsg{Width: 80, Height: 24})
	const position = "step 0 of 11"
	openPreset(t, 80, 24, preset.Name).expect(position)
	if screen := notes.Canvas().String(); !strings.Contains(screen, position) {
		t.Errorf("no %q in the notes:\n%s", position, screen)
	}
}

func TestClickerSaysWhenThePlaylistIsOver(t *testing.T) {
	preset, _ := presets.Find("two-of-three")
	scene := tui.Scene{Name: preset.Name, Script: preset.Script}
	start(t, 80, 24, Options{Open: scene.Script, Name: scene.Name, Playlist: []tui.Scene{scene, scene}, Layout: "presenter", NoRecord: true}).
		press(")").pressUntil("pgdown", "That was the last scenario.")
}

func newNotesScreen(scenes []tui.Scene) (*notes.Screen, error) {
	screen, err := probe.NewNotesScreen(scenes)
	return screen.(*notes.Screen), err
}

func TestNotesIgnoreAnotherFileOfTheSameName(t *testing.T) {
	inEmptyHome(t, func(t *testing.T) {
		open := func(week string) Options {
			_ = os.Mkdir(week, 0o700)
			_ = os.WriteFile(week+"/talk.synod", []byte(scriptWithNotes), 0o600)
			return optionsToOpen(t, week+"/talk.synod")
		}
		own, other := open("week1"), open("week2")
		notes, err := newNotesScreen([]tui.Scene{{Name: own.Name, Script: own.Open}})
		if err != nil {
			t.Fatal(err)
		}
		notes.Update(tea.WindowSizeMsg{Width: 80, Height: 24})
		expectNotes := func(want string) {
			t.Helper()
			notes.Look()
			if screen := notes.Canvas().String(); !strings.Contains(screen, want) {
				t.Errorf("no %q in the notes:\n%s", want, screen)
			}
		}

		start(t, 80, 24, other).press("right", "right")
		expectNotes("step 0 of 3")
		start(t, 80, 24, own).press("right")
		expectNotes("step 1 of 3")
	})
}
