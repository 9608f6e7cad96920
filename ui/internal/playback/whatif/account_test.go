package whatif_test

import (
	"testing"

	"synod/engine/timeline"
	"synod/ui/internal/playback/whatif"
)

func TestAuthorIsKeptOutsideAWhatIf(t *testing.T) {
	s := play(t, "paxos", 1)
	do(t, s, "crash A1")
	crash := s.Time.Cursor()

	for name, note := range map[string]func(*whatif.Account, *timeline.Point, whatif.Author){
		"NoteRecorded": (*whatif.Account).NoteRecorded,
		"SetAuthor":    (*whatif.Account).SetAuthor,
		"Note":         func(a *whatif.Account, p *timeline.Point, author whatif.Author) { a.Note(p, author, true) },
	} {
		for _, want := range []whatif.Author{whatif.Scheduler, whatif.Script, whatif.User} {
			account := whatif.NewAccount(s.Time.Start())
			note(account, crash, want)
			if got := account.AuthorOf(crash); got != want {
				t.Errorf("%s: got author %d, want %d", name, got, want)
			}
		}
	}
}

func TestRepeatedScriptedFaultIsOnBothSides(t *testing.T) {
	original := play(t, "paxos", 1)
	original.Sim.Clients = false
	do(t, original, "call P1 propose pear; crash A1; 100ms; crash A2")
	original.Inputs.SetAuthor(original.Time.Cursor(), whatif.Script)

	s := play(t, "paxos", 1)
	s.Sim.Clients = false
	s.RepeatInputs(original)

	without, _ := ends(s.CompareWithoutFaults())
	if w := without.State(); !w.Up("A1") || w.Up("A2") {
		t.Errorf("without the user's crash, A1 is up: %t, A2 is up: %t; want only A1 up", w.Up("A1"), w.Up("A2"))
	}
}
