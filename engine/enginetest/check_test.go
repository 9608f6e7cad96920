package enginetest

import (
	"strconv"
	"strings"
	"testing"

	"synod/engine"
)

// counter counts the messages that it receives. Its field bug selects a typical bug.
type counter struct {
	bug    string
	n      int
	seen   []int
	beside int
}

var globalCounter int // global state that a Step must not read

func (c counter) AppendTo(b []byte) []byte {
	b = engine.AppendInt(b, int64(c.n))
	for _, n := range c.seen {
		b = engine.AppendInt(b, int64(n))
	}
	return b
}

func (c counter) Fields() []engine.Field {
	return []engine.Field{{ID: "n", Text: strconv.Itoa(c.n), Durable: c.bug == "disk"}}
}

func (c counter) Step(in engine.Input, fx *engine.Effects) engine.Node {
	switch in.Kind {
	case engine.Crash:
		return counter{bug: c.bug, seen: []int{0}}
	case engine.Call:
		fx.Send("B", counterMessage{c.bug, c.n})
	case engine.Deliver:
		c.n = min(3, c.n+1)
		switch c.bug {
		case "impure":
			globalCounter++
			c.n = globalCounter % 7
		case "in place":
			c.seen[0]++
		case "left out":
			c.beside++
			if c.beside > 1 {
				c.n = 0
			}
		case "panic":
			return []engine.Node{}[c.n]
		}
	}
	return c
}

type counterMessage struct {
	bug string
	n   int
}

func (counterMessage) Kind() string { return "tell" }
func (counterMessage) Key() string  { return "" }
func (m counterMessage) Text() string {
	if m.bug == "text" {
		return "two\nlines"
	}
	return strconv.Itoa(m.n)
}

func counterProtocol(bug string) *engine.Protocol {
	return &engine.Protocol{
		Name: "counting", Title: "Counting",
		Roles: []engine.Role{{ID: "node", Plural: "nodes", Calls: []engine.CallSpec{{Name: "add"}, {Name: "more"}, {Name: "again"}}}},
		Kinds: []engine.Kind{{ID: "tell", Short: "tell", Name: "tell"}},
		Build: func(engine.Config) (engine.Setup, error) {
			n := counter{bug: bug, seen: []int{0}}
			return engine.Setup{Nodes: []engine.NodeSpec{{ID: "A", Role: "node", Node: n}, {ID: "B", Role: "node", Node: n}}}, nil
		},
	}
}

// Check describes each bug, and reports none for a correct protocol.
func TestCheckDescribesEachBug(t *testing.T) {
	for bug, want := range map[string]string{
		"": "", "impure": "two different states", "in place": "modifies its input node", "left out": "AppendTo omits part of the state: look at the field 'beside'",
		"panic": "a panic at", "text": "cannot be read back", "disk": "the field is Durable",
	} {
		w := Setup{}.World(t, counterProtocol(bug))
		if got := findBug(w, 1); !strings.Contains(got, want) || (got == "") != (want == "") {
			t.Errorf("bug %q: got %q, want %q", bug, got, want)
		}
	}
}

// Check finds a missing Renamer.
func TestCheckFindsBrokenSymmetry(t *testing.T) {
	for _, known := range []engine.NodeID{"S1", "S2"} {
		if got := findBug(Setup{}.World(t, Homes(known, false)), 1); !strings.Contains(got, "are renamed") {
			t.Errorf("client knows %s, no Renamer: got %q, want a symmetry error", known, got)
		}
		if got := findBug(Setup{}.World(t, Homes(known, true)), 1); got != "" {
			t.Errorf("client knows %s, with Renamer: got %q, want no error", known, got)
		}
	}
}
