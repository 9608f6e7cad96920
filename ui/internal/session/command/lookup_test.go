package command_test

import (
	"strings"
	"testing"

	"synod/internal/testenv"
	"synod/ui/internal/narrate"
	"synod/ui/internal/narrate/terms"
	"synod/ui/internal/session/command"
)

func TestQuestionAboutATermIsAnsweredAsInBrowse(t *testing.T) {
	for _, state := range []string{"P1", "S1"} {
		s := openState(t, state)
		p := s.Timeline.Cursor().World.System().Protocol()
		for _, m := range testenv.Sample(t, append(narrate.GeneralGlossary(), narrate.ProtocolGlossary(p, p)...), 50) {
			for _, question := range []string{"what is " + m.Word, "define " + m.Word} {
				want := terms.Define(question, nil)
				if m.Kind == "field" || len(want) != 1 {
					continue
				}
				if got, _ := enter(s, question, command.Screen); got != "defines "+want[0].String() {
					t.Errorf("%s in %s: got %q, want %q", question, state, got, want[0])
				}
			}
		}
	}
}

func TestLineIsLookedUpOnlyIfItIsNoCommand(t *testing.T) {
	for _, c := range [][3]string{
		{"P1", "chosen", "defines chosen: "},
		{"P1", "what is chosen", "defines chosen: "},
		{"P1", "chosen()", "does expect chosen()"},
		{"P1", "round", "defines round: "},
		{"P1", "crash", "refused cannot read 'crash'; write crash "},
		{"P1", "w", "refused there is no command 'w'"},
		{"P1", "remove A3", "refused there is no command 'remove'"},
		{"S1", "W", "defines W: "},
		{"S1", "remove lunch", "refused the form is delete KEY; write delete lunch"},
		{"raft", "what is a term", "defines term: "},
	} {
		for _, e := range []command.Prompt{command.Screen, command.Plain} {
			if got, _ := enter(openState(t, c[0]), c[1], e); !strings.HasPrefix(got, c[2]) {
				t.Errorf("%s in entrance %d: got %q, want %q", c[1], e, got, c[2])
			}
		}
	}

}
