package history_test

import (
	"testing"

	"synod/engine"
	"synod/engine/history"
)

// Reading an initial value violates nothing, and the writes of the run follow it.
func TestInitialValues(t *testing.T) {
	same := func(s *engine.Setup) { s.Began("x", "a") }
	differ := func(s *engine.Setup) { s.Began("x", "a", "b") }        // one replica still has a
	missing := func(s *engine.Setup) { s.Began("x", "nothing", "a") } // one replica has no value
	siblings := func(s *engine.Setup) { s.Began("x", "a"); s.Began("x", "b") }
	for _, row := range []struct {
		name   string
		begin  func(*engine.Setup)
		broken string // IDs of the violated properties
		lines  []string
	}{
		{"read", same, "", []string{"c1 get x a", "c1 ok", "c1 get x a", "c1 ok"}},
		{"read while it is replaced", same, "", []string{"c2 put x c", "c1 get x a", "c1 ok", "c1 get x c", "c1 ok"}},
		{"another key", same, "", []string{"c1 get y nothing", "c1 ok"}},
		{"gone", same, "REGULAR LIN", []string{"c1 get x nothing", "c1 ok"}},
		{"gone after it was read", same, "MR REGULAR LIN", []string{"c1 get x a", "c1 ok", "c1 get x nothing", "c1 ok"}},
		{"never there", same, "REGULAR LIN", []string{"c1 get x c", "c1 ok"}},
		{"though it was replaced", same, "REGULAR LIN", []string{"c2 put x c", "c2 ok", "c1 get x a", "c1 ok"}},
		{"though one replaced it oneself", same, "RYW REGULAR LIN", []string{"c1 put x c", "c1 ok", "c1 get x a", "c1 ok"}},
		{"though it was deleted", same, "RYW REGULAR LIN", []string{"c1 delete x -", "c1 ok", "c1 get x a", "c1 ok"}},
		{"beside what was written knowing it", same, "WFR LIN", []string{"c1 get x a", "c1 ok", "c1 put x c", "c1 ok", "c1 get x a c", "c1 ok"}},
		{"old, then new", differ, "", []string{"c1 get x a", "c1 ok", "c1 get x b", "c1 ok"}},
		{"new, then old", differ, "MR LIN", []string{"c1 get x b", "c1 ok", "c1 get x a", "c1 ok"}},
		{"new, then another reads old", differ, "LIN", []string{"c1 get x b", "c1 ok", "c2 get x a", "c2 ok"}},
		{"new, though it was replaced", differ, "RYW REGULAR LIN", []string{"c1 put x c", "c1 ok", "c1 get x b", "c1 ok"}},
		{"nothing, then something", missing, "", []string{"c1 get x nothing", "c1 ok", "c1 get x a", "c1 ok"}},
		{"something, then nothing", missing, "MR LIN", []string{"c1 get x a", "c1 ok", "c1 get x nothing", "c1 ok"}},
		{"siblings together", siblings, "LIN", []string{"c1 get x a b", "c1 ok"}},
		{"one sibling, then the other", siblings, "", []string{"c1 get x a", "c1 ok", "c1 get x b", "c1 ok"}},
		{"one, the other, and back", siblings, "LIN", []string{"c1 get x a", "c1 ok", "c1 get x b", "c1 ok", "c1 get x a", "c1 ok"}},
	} {
		broken := ""
		for _, p := range []engine.Property{
			history.RYW(history.KeyValue), history.MR(history.KeyValue), history.MW(history.KeyValue), history.WFR(history.KeyValue),
			history.REGULAR(history.KeyValue), history.LIN(history.KeyValue),
		} {
			if why, _ := playHistoryFrom(t, row.begin, p, row.lines...); why != "held" && why != "not exercised" {
				broken += " " + p.ID
				t.Logf("%s: %s", row.name, why)
			}
		}
		if want := row.broken; (broken != "" && broken[1:] != want) || (broken == "" && want != "") {
			t.Errorf("%s: got violations%s, want %q", row.name, broken, want)
		}
	}
}

// An object starts in its initial state, and an open operation may take effect late.
func TestObjectInitialStateAndOpenOperations(t *testing.T) {
	begin := func(s *engine.Setup) {
		s.Began("", "5")
		s.Open = []engine.Op{{ID: "c9.1", Name: "put", Args: []string{"2"}}}
	}
	for _, row := range []struct {
		told string
		held bool
	}{{"5", true}, {"7", true}, {"0", false}, {"2", false}, {"9", false}} {
		got, _ := playHistoryFrom(t, begin, counter.LIN(), "c1 get x "+row.told, "c1 ok")
		if (got == "held") != row.held {
			t.Errorf("read of %s: got %s, want held: %v", row.told, got, row.held)
		}
	}
	if got, _ := playHistoryFrom(t, begin, counter.LIN(), "c1 get x 7", "c1 ok", "c1 get x 5", "c1 ok"); got == "held" {
		t.Error("reading 7 and then 5 is linearizable, want a violation")
	}
}
