package engine_test

import (
	"strings"
	"testing"

	"synod/engine"
	"synod/engine/vocabulary"
)

// Display names appear in text and are accepted as input, but choices and fingerprints use the IDs.
func TestDisplayNamesDoNotChangeTheState(t *testing.T) {
	plain := play(t, newWorld(t, labelledProbes(), engine.Config{}), "call a put x")
	w := play(t, newWorld(t, labelledProbes(), engine.Config{Names: []vocabulary.Name{{ID: "a", Name: "db-eu-2"}, {ID: "b", Name: "a1"}}}),
		"call a put x")
	if plain.Fingerprint() != w.Fingerprint() {
		t.Error("display names changed the fingerprint")
	}
	p := w.System().Protocol()
	checkEqual(t, "said", p.Named("a sends to b; 1.a is its ballot, x.a stays, so does band. b"),
		"db-eu-2 sends to a1; 1.db-eu-2 is its ballot, x.a stays, so does band. a1")
	checkEqual(t, "written", vocabulary.Unnamed("deliver db-eu-2>a1 m", w.System().Config().Names), "deliver a>b m")
	checkEqual(t, "names", string(p.NodeName("a")+" "+p.NodeName("b")+" "+p.NodeName("c")), "db-eu-2 a1 c")
	relabelled, err := w.Relabel("old")
	if err != nil {
		t.Fatal(err)
	}
	checkEqual(t, "with labels", relabelled[0].System().Protocol().NodeName("a"), "db-eu-2")
}

func TestInvalidDisplayNamesAreRejected(t *testing.T) {
	for _, test := range []struct{ id, name, want string }{
		{"z", "db", "cannot name 'z' db"},
		{"a", "1db", "'1db' is not a valid name for a"},
		{"a", "b", "'b' is already the name of another node or host"},
		{"a", "x\x1b", "is not a valid name for a"},
	} {
		_, err := engine.New(labelledProbes(), engine.Config{Names: []vocabulary.Name{{ID: test.id, Name: test.name}}})
		if err == nil || !strings.Contains(err.Error(), test.want) {
			t.Errorf("naming %s %q: got error %v, want %q", test.id, test.name, err, test.want)
		}
	}
	if _, err := engine.New(labelledProbes(),
		engine.Config{Names: []vocabulary.Name{{ID: "a", Name: "db"}, {ID: "db", Name: "db-2"}}}); err == nil ||
		!strings.Contains(err.Error(), "cannot name 'db'") {
		t.Errorf("naming a display name: got error %v, want an unknown node", err)
	}
	two := []vocabulary.Name{{ID: "a", Name: "db"}, {ID: "b", Name: "db"}}
	if _, err := engine.New(labelledProbes(), engine.Config{Names: two}); err == nil ||
		!strings.Contains(err.Error(), "already the name of another") {
		t.Errorf("using a name twice: got error %v, want that it is taken", err)
	}
}

// A message can be typed as the screen shows it. IDs take precedence over display names, and an
// ambiguous line is refused with all matches.
func TestMessagesResolveFromScreenText(t *testing.T) {
	p := newProbes(reactions{"a a.1 put x": send("b m/k/in a", "b m/k/out", "b n/1/text", "b more//text")}, "a", "b", "c:client")
	p.Kinds = []engine.Kind{{ID: "m", Short: "n", Name: "Hello"}, {ID: "n", Short: "o"}, {ID: "more", Short: "o"}}
	w := play(t, newWorld(t, p, engine.Config{Names: []vocabulary.Name{{ID: "a", Name: "db"}}}), "call db put x")
	for line, want := range map[string]string{
		"deliver db>b Hello k in db": "deliver a>b m k (in a)",
		"deliver a>b n k out":        "deliver a>b m k (out)",
		"deliver a>b n":              "deliver a>b n 1 (text)", // the ID wins
		"deliver a>b o text":         "2 messages match; write deliver db>b n or deliver db>b more",
		"deliver a>b Hello":          "2 messages match; write deliver db>b m k (in db) or deliver db>b m k (out)",
		"deliver a>b Hello ~2":       "deliver a>b m k (out)",
		"deliver a>b p": "no p from db to b is in flight, only db>b m k (in db), " +
			"db>b m k (out), db>b n 1 (text), db>b more (text)",
	} {
		c, err := engine.ParseChoice(line)
		if err == nil {
			c, err = w.Resolve(c)
		}
		got := c.Line()
		if err != nil {
			_, got, _ = strings.Cut(err.Error(), ": ")
		}
		checkEqual(t, line, got, want)
	}
}

// Display names may use any script, and can be typed in choices.
func TestNamesOfAnyScript(t *testing.T) {
	for _, name := range []string{"Köln", "北京", "हिन्दी", "db.eu", "Санкт-Петербург"} {
		w := newWorld(t, labelledProbes(), engine.Config{Names: []vocabulary.Name{{ID: "a", Name: "db"}, {ID: "b", Name: name}}})
		p := w.System().Protocol()
		checkEqual(t, "said", p.Named("a sends to b."), "db sends to "+name+".")
		checkEqual(t, "written", vocabulary.Unnamed("deliver db>"+name+" m", w.System().Config().Names), "deliver a>b m")
		c, err := engine.ParseChoice("call " + name + " put x")
		if err != nil {
			t.Error(err)
			continue
		}
		if full, err := w.Resolve(c); err != nil || full.From != "b" {
			t.Errorf("%s resolves to %v, %v, want node b", name, full, err)
		}
	}
	if _, err := engine.New(labelledProbes(), engine.Config{Names: []vocabulary.Name{{ID: "a", Name: "New York"}}}); err == nil ||
		!strings.Contains(err.Error(), "expected one word") {
		t.Errorf("a name with a space: got error %v, want that one word is expected", err)
	}
}
