package session

import (
	"strings"
	"testing"

	"synod/presets"
)

// At the prompt, as in a file, one line can take several steps, and errors suggest the correct
// form.
func TestPromptAcceptsScriptLines(t *testing.T) {
	p, _ := presets.Find("basic-paxos")
	s, err := Open(p.Script, presets.Protocols())
	if err != nil {
		t.Fatal(err)
	}
	s.Journal.Start("synod", "basic-paxos", nil)
	s.Begin()
	for _, c := range []struct{ line, said, wrong string }{
		{"P1 propose pear", "", "call P1 propose pear"},
		{"call P1 propose pear", "", ""},
		{"deliver all prepare", "Taken: 3 steps.", ""},
		{"deliver all prepare", "", "no such message is in flight, only A1>P1 promise"},
		{"expect chosen = pear", "", `write expect chosen() == "pear"`},
		{"until chosen is pear", "", `write until chosen() == "pear"`},
		{"crash A9", "", "there is no host A9"},
	} {
		msg, problem := s.Execute(c.line)
		if msg != c.said || !strings.Contains(problem, c.wrong) || (problem == "") != (c.wrong == "") {
			t.Errorf("%s: %q, %q; want %q, %q", c.line, msg, problem, c.said, c.wrong)
		}
	}
	if step := s.Timeline.Cursor().Step; step != 4 || strings.Contains(s.Journal.Text(), "deliver all") {
		t.Errorf("got step %d, want 4 and a recording of single steps:\n%s", step, s.Journal.Text())
	}
}
