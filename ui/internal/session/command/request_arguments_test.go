package command_test

import (
	"strings"
	"testing"

	"synod/engine"
	"synod/ui/internal/session/command"
)

func TestAnswerChangesTheSuggestedRequest(t *testing.T) {
	const put, get, cas = "call c1 put lunch pear via dev1", "call c2 get lunch via dev1", "call c1 cas x pear fig via S1"
	for _, c := range []struct{ state, suggested, typed, want string }{
		{"S0", put, "茶", "c1 put lunch 茶 via A"},
		{"S0", put, "via b", "c1 put lunch pear via B"},
		{"S0", put, "put via B", "c1 put lunch pear via B"},
		{"S0", put, "lunch via C", "c1 put lunch pear via C"},
		{"S0", put, "kiwi at ALL", "c1 put lunch kiwi at ALL via A"},
		{"S0", put, "via B blind", "c1 put lunch pear via B blind"},
		{"S0", put, "cart milk", "c1 put cart milk via A"},
		{"S0", put, "cart=milk", "c1 put cart milk via A"},
		{"S0", put, "at home", "c1 put at home via A"},
		{"S0", put, "via kiwi via C", "c1 put via kiwi via C"},
		{"S0", get, "at ONE", "c2 get lunch at ONE via A"},
		{"log", cas, "kiwi via S2", "c1 cas x pear kiwi via S2"},
		{"raft", "call c1 append pear via S1", "via S3", "c1 append pear via S3"},

		{"S0", put, "", ""},
		{"S0", put, "via", ""},
		{"S0", put, "via Z", ""},
		{"S0", put, "get", ""},
		{"S0", put, "put milk", ""},
		{"P0", "call P1 propose pear", "via A1", ""},
	} {
		suggested, err := engine.ParseChoice(c.suggested)
		if err != nil {
			t.Fatal(err)
		}
		if got := command.PreviewArguments(c.typed, suggested, openState(t, c.state)); got != c.want {
			t.Errorf("%q for %s: got %q, want %q", c.typed, c.suggested, got, c.want)
		}
	}
}

func TestRefusedAnswerIsCorrectedAsAtTheCommandPrompt(t *testing.T) {
	const put, get = "call c1 put lunch pear via dev2", "call c2 get lunch via dev2"
	for _, c := range []struct{ state, suggested, typed, want string }{
		{"S0", get, "lunch ONE", "c2 get lunch at ONE via B"},
		{"S0", get, "get lunch with consistency quorum", "c2 get lunch at QUORUM via B"},
		{"S0", get, "lunch from C", "c2 get lunch via C"},
		{"S0", put, "cart milk all", "c1 put cart milk at ALL via A"}, // another key gets c1's own coordinator
		{"S0", put, "milk in cart", "c1 put cart milk via A"},
		{"P0", "call P1 propose pear", "green tea", "P1 propose green-tea"},

		{"S0", put, "", ""},
		{"S0", put, "via Z", ""},
		{"S0", put, "get lunch", ""},
		{"S0", put, "cup green tea", ""}, // either the key or the value has two words
		{"P0", "call P1 propose pear", "room 101", ""},
	} {
		suggested, err := engine.ParseChoice(c.suggested)
		if err != nil {
			t.Fatal(err)
		}
		if got := command.CorrectArguments(c.typed, suggested, openState(t, c.state)); got != c.want {
			t.Errorf("%q for %s: got %q, want %q", c.typed, c.suggested, got, c.want)
		}
	}
}

func TestOptionIsNoKey(t *testing.T) {
	for _, line := range []string{"put via B", "write via B", "c2 put via B", "call c1 put via B", "put at QUORUM"} {
		s := openState(t, "S0")
		for _, prompt := range []command.Prompt{command.Screen, command.Plain, command.Requests} {
			if got := command.Parse(line, s, prompt); !strings.Contains(got.Problem, "the form is put KEY VALUE") {
				t.Errorf("%s in entrance %d: got %+v, want the usage", line, prompt, got)
			}
		}
	}
}
