package engine_test

import (
	"strings"
	"testing"

	"synod/engine"
	"synod/engine/script"
)

// Banned choices are not enabled, and wildcards match anything.
func TestBansRemoveMatchingChoices(t *testing.T) {
	does := reactions{"a a.1 put x": func(fx *engine.Effects) { fx.Arm("retry"); send("b m", "c m", "c n")(fx) }}
	full := "deliver a>b m, deliver a>c m, deliver a>c n, fire a retry, crash a, crash b, crash c, " +
		"drop a>b m, drop a>c m, drop a>c n, cut a b, cut a c, cut b c"
	for _, c := range []struct{ never, gone string }{
		{"crash a", "crash a"},
		{"crash", "crash a, crash b, crash c"},
		{"deliver a>c", "deliver a>c m, deliver a>c n"},
		{"deliver *>* n", "deliver a>c n"},
		{"deliver *>b", "deliver a>b m"},
		{"drop", "drop a>b m, drop a>c m, drop a>c n"},
		{"fire * retry", "fire a retry"},
		{"fire a", "fire a retry"},
		{"fire b", ""},
		{"cut b a", "cut a b"},
		{"cut *>c", "cut a c, cut b c"},
	} {
		b, err := script.ParseBan(c.never)
		if err != nil {
			t.Errorf("%s: %v", c.never, err)
			continue
		}
		if again, err := script.ParseBan(b.Line()); err != nil || again.Line() != b.Line() {
			t.Errorf("%s is written as %s, which is read as %s, %v", c.never, b.Line(), again.Line(), err)
		}
		m := engine.Menu{Crashes: 1, Drops: 1, Cuts: 1, Never: []engine.Ban{b}}
		w := play(t, newWorld(t, newProbes(does, "a", "b", "c"), engine.Config{Menu: engine.Menu{Crashes: 1, Drops: 1, Cuts: 1}}),
			"call a put x")
		if w, err = w.Under(m); err != nil {
			t.Fatal(err)
		}
		want := ", " + full
		for gone := range strings.SplitSeq(c.gone, ", ") {
			if gone != "" {
				want = strings.Replace(want, ", "+gone, "", 1)
			}
		}
		checkEqual(t, c.never, formatEnabled(w, w.System().Config().Menu), strings.TrimPrefix(want, ", "))
	}
}

func TestInvalidBansAreRejected(t *testing.T) {
	for line, want := range map[string]string{
		"":                 "such as 'crash A1'",
		"explode a":        "unknown keyword 'explode'",
		"partition a | b":  "not a step that the model checker takes",
		"crash a while":    "a kind of data loss",
		"crash a while  ":  "nothing after 'while'",
		"deliver a b":      "sender>receiver",
		"crash a lose=":    "lose=",
		"heal a b":         "not a step that the model checker takes",
		"wait 3":           "not a step that the model checker takes",
		"fire a retry now": "expected the end of the line",
	} {
		if _, err := script.ParseBan(line); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("ParseBan(%q): got error %v, want %q", line, err, want)
		}
	}
	w := newWorld(t, newProbes(nil, "a", "b"), engine.Config{})
	for line, want := range map[string]string{"crash x": "there is no node x", "deliver a>x": "there is no node x",
		"call a get k via x": "there is no node x"} {
		b, err := script.ParseBan(line)
		if err != nil {
			t.Fatal(err)
		}
		if _, err := w.Under(engine.Menu{Never: []engine.Ban{b}}); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("ban %q: got error %v, want %q", line, err, want)
		}
	}
}
