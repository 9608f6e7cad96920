package narrate_test

import (
	"testing"

	"synod/engine/script"
	"synod/ui/internal/narrate"
)

func TestNodeNameIsNotTakenForAVerb(t *testing.T) {
	for _, leader := range []string{"Ada", "Ben", "Fred"} {
		header := "synod: 1\nprotocol: raft\nparams: {servers: 3, noop: false}\nnames: {S1: " + leader + "}\nstart: [S1 term 1, S2 term 1, S3 term 1, S1 leads]\n---\n"
		const request = "call c1 append milk\ndeliver c1>S1\n"

		var sides [2]narrate.Side
		for i, steps := range []string{request, request + "until flight() == 0\n"} {
			s, err := script.Parse("test.synod", []byte(header+steps))
			if err != nil {
				t.Fatal(err)
			}
			sides[i] = narrate.Side{Line: playScript(t, s), NameValue: func(value string) string { return value }}
		}
		sides[1].Line = sides[1].Line[:len(sides[1].Line)-1] // before the client's response, which would be the difference

		if got, want := narrate.Compare(sides).Answers[1].Why, leader+" commits index 1: milk, term 1"; got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}
