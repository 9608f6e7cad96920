package narrate_test

import (
	"strings"
	"testing"

	"synod/engine"
	"synod/engine/enginetest"
	"synod/ui/internal/narrate"
)

// toyProtocol has two nodes on one host and a third on its own. A node stores the last value that
// it was given, on disk and in memory, and sends it to node c.
func toyProtocol() *engine.Protocol {
	return &engine.Protocol{
		Name: "toy",
		Roles: []engine.Role{{
			ID: "node", Plural: "nodes", Clock: true,
			Losses: []engine.Loss{{ID: "disk", Help: "all that it ever wrote."}},
			Calls:  []engine.CallSpec{{Name: "put", Args: []engine.ArgSpec{{Name: "value"}}}},
			Timers: []engine.TimerSpec{{Name: "later", Help: "think again."}},
		}},
		Kinds: []engine.Kind{{ID: "tell", Short: "t", Plain: true}, {ID: "ask"}},
		Facts: []engine.FactKind{{ID: "told", Glyph: "★", Milestone: true, Says: "told: {value} to {node}"}},
		Build: func(engine.Config) (engine.Setup, error) {
			return engine.Setup{Nodes: []engine.NodeSpec{
				{ID: "a", Role: "node", Host: "S1", Node: toyNode{}, Arm: []string{"later"}},
				{ID: "b", Role: "node", Host: "S1", Node: toyNode{}},
				{ID: "c", Role: "node", Node: toyNode{}},
			}}, nil
		},
	}
}

type toyNode struct{ disk, mem string }

func (n toyNode) AppendTo(b []byte) []byte {
	return engine.AppendString(engine.AppendString(b, n.disk), n.mem)
}

func (n toyNode) Fields() []engine.Field {
	return []engine.Field{{ID: "kept", Text: n.disk, Durable: true}, {ID: "mind", Text: n.mem}}
}

func (n toyNode) Step(in engine.Input, fx *engine.Effects) engine.Node {
	switch in.Kind {
	case engine.Call:
		n.disk, n.mem = in.Op.Args[0], in.Op.Args[0]
		fx.Send("c", toyMessage(n.disk))
		fx.ArmAt("later", in.Now+2)
	case engine.Deliver:
		n.mem = in.Body.Text()
		fx.Fact("told", "", n.mem)
	case engine.Fire:
		fx.Send("c", toyMessage("again"))
	case engine.Crash:
		n.mem = ""
	}
	return n
}

type toyMessage string

func (m toyMessage) Kind() string { return "tell" }
func (m toyMessage) Key() string  { return "k" }
func (m toyMessage) Text() string { return string(m) }

// playChoices takes one choice per line and returns the last step and the resulting state.
func playChoices(t *testing.T, p *engine.Protocol, lines string) (*engine.Step, *engine.World) {
	t.Helper()
	w, err := engine.New(p, engine.Config{})
	if err != nil {
		t.Fatal(err)
	}
	var last *engine.Step
	for line := range strings.SplitSeq(lines, "\n") {
		c, err := engine.ParseChoice(line)
		if err != nil {
			t.Fatal(err)
		}
		if last, err = w.Explain(c); err != nil {
			t.Fatalf("%s: %v", line, err)
		}
		w = last.World()
	}
	return last, w
}

func TestBuiltInStepDescriptions(t *testing.T) {
	for _, row := range []struct{ run, did, why string }{
		{"call a put pear", "A client asks a to put pear.", ""},
		{"call a put pear\ndeliver a>c", "c receives t k pear from a.", ""},
		{"call a put pear\ndup a>c\ndeliver a>c\ndeliver a>c", "c receives t k pear from a, and nothing changes.", ""},
		{"call a put pear\ndrop a>c", "The network loses t k pear on its way from a to c.", "Neither a nor c is told: a lost message looks like a slow one."},
		{"call a put pear\ndup a>c", "The network duplicates t k pear from a to c.", "Both are in flight"},
		{"fire a later", "a's later timer fires: think again.", ""},
		{"crash c", "c crashes.", "it had nothing in memory to lose."},
		{"call c put fig\ncrash c", "c crashes.", "Lost from memory: mind fig."},
		{"call c put fig\ncrash c", "c crashes.", "The client will never get an answer to put(fig), and cannot know whether it took effect."},
		{"crash S1", "S1 crashes.", "It receives nothing until it restarts."},
		{"crash c lose=disk", "c crashes.", "It loses more than its memory: disk, all that it ever wrote."},
		{"call c put fig\ncrash c\nrestart c", "c restarts.", "It recovers kept fig from disk."},
		{"crash c\nrestart c", "c restarts.", "Its disk is empty"},
		{"cut S1 c", "The link between S1 and c is cut.", "No message gets from one to the other"},
		{"cut S1>c", "The link from S1 to c is cut.", "No message gets from S1 to c."},
		{"cut S1 c\nheal S1 c", "The link between S1 and c is healed.", "Messages get through again."},
		{"cut S1>c\nheal S1>c", "The link from S1 to c is healed.", "The other direction is unchanged."},
		{"cut S1 c\nheal", "All links are healed.", "Messages get through again."},
		{"partition S1", "The network is partitioned into S1 | c.", "No message gets from one group to another"},
		{"call a put pear\nclock S1 +2", "The clock of S1 advances by 2 ticks, to 2.", "a's later timer may fire now."},
		{"wait 1", "All clocks advance by 1 tick.", ""},
	} {
		s, _ := playChoices(t, toyProtocol(), row.run)
		got := narrate.Step(s)
		if got.Did != row.did || !strings.Contains(got.Why, row.why) {
			t.Errorf("%q\ngot  %s | %s\nwant %s | %s", row.run, got.Did, got.Why, row.did, row.why)
		}
		for _, text := range []string{got.Did, got.Why, narrate.Preview(s)} {
			if strings.ContainsAny(text, "{}") || strings.Contains(text, "  ") {
				t.Errorf("%q is described as %q, which has an unfilled placeholder", row.run, text)
			}
		}
	}
}

func TestProtocolRuleReplacesBuiltInDescription(t *testing.T) {
	s, _ := playChoices(t, enginetest.Lock(), "call c1 lock\ndeliver c1>K")
	sentence := narrate.Step(s)
	if sentence.Did != "K hears c1 ask, while the lock is with nobody." || sentence.Rule != "one-holder" {
		t.Errorf("got %+v, want the sentence of rule one-holder", sentence)
	}
	if got := narrate.Preview(s); !strings.HasPrefix(got, sentence.Did) {
		t.Errorf("preview = %q, want prefix %q", got, sentence.Did)
	}
}

func TestLabels(t *testing.T) {
	p := toyProtocol()
	for _, row := range []struct {
		m    engine.Message
		want string
	}{
		{engine.Message{From: "a", To: "c", Kind: "tell", Key: "k", Text: "pear"}, "a▸c t k pear"},
		{engine.Message{From: "a", To: "c", Kind: "ask", Key: "k", Text: "pear"}, "a▸c ask k (pear)"},
		{engine.Message{From: "a", To: "c", Kind: "other"}, "a▸c other"},
	} {
		if got := narrate.Message(p, &row.m); got != row.want {
			t.Errorf("got %q, want %q", got, row.want)
		}
		if got := narrate.Choice(p, row.m.Choice(engine.DropMsg)); got != "drop "+row.want {
			t.Errorf("got %q, want %q", got, "drop "+row.want)
		}
	}
	for line, want := range map[string]string{"cut a>c": "cut a▸c", "cut a c": "cut a c", "deliver a>c ~2": "deliver a▸c ~2"} {
		c, err := engine.ParseChoice(line)
		if err != nil {
			t.Fatal(err)
		}
		if got := narrate.Choice(p, c); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}

func TestChangesAndMilestones(t *testing.T) {
	s, w := playChoices(t, toyProtocol(), "call a put pear\ndeliver a>c")
	if got := narrate.Changes(s); len(got) != 1 || got[0].String() != "c mind □ pear" {
		t.Errorf("Changes = %v, want only c's mind set to pear", got)
	}
	if got := narrate.Milestones(s); len(got) != 1 || got[0].String() != "★ told: pear to c" {
		t.Errorf("Milestones = %v, want only pear told to c", got)
	}
	if got := narrate.Node(w, "a"); got != "kept ■ pear  mind □ pear" {
		t.Errorf("Node = %q, want pear on disk and in memory", got)
	}
	if got := narrate.DescribeRoles(w.System()); got != "3 nodes" {
		t.Errorf("Cast = %q, want 3 nodes", got)
	}
}

func TestOutcomes(t *testing.T) {
	for _, row := range []struct{ lines, want string }{
		{"call c1 lock", ""},
		{"call c1 lock\ndeliver c1>K\ndeliver K>c1", "c1's lock() returns locked"},
		{"call c1 lock\ndeliver c1>K\ndeliver K>c1\ncall c2 lock\ncrash c2", "c2's lock() ends with an outcome that is unknown to c2"},
		{"call c1 lock\ncrash c1", "c1's lock() ends with an outcome that is unknown to c1"},
	} {
		s, w := playChoices(t, enginetest.Lock(), row.lines)
		if got := strings.Join(narrate.Outcomes(s.From, w), "; "); got != row.want {
			t.Errorf("%q: got %q, want %q", row.lines, got, row.want)
		}
	}
}

func TestProperties(t *testing.T) {
	agree := engine.Property{ID: "AGREE", Name: "agreement"}
	reach := engine.Property{ID: "P1a", Name: "P1a", Sometimes: true}
	for _, row := range []struct {
		p    engine.Property
		t    engine.Tally
		want string
	}{
		{agree, engine.Tally{}, "· agreement (AGREE): not exercised"},
		{agree, engine.Tally{Held: 2}, "✓ agreement (AGREE): held twice"},
		{agree, engine.Tally{Held: 2, Broken: "pear and fig", At: 7}, "✗ agreement (AGREE): violated at step 7: pear and fig"},
		{reach, engine.Tally{}, "· P1a: not reached"},
		{reach, engine.Tally{Held: 1}, "✓ P1a: reached"},
	} {
		if got := narrate.Property(row.p, row.t); got != row.want {
			t.Errorf("got %q, want %q", got, row.want)
		}
	}
}

func TestClean(t *testing.T) {
	for in, want := range map[string]string{
		"plain":                          "plain",
		"naïve – ★":                      "naïve – ★",
		"a\x1b[31mb\x07\x00":             "a[31mb",
		"one\ntwo\tthree":                "one two three",
		"csi \u009b31m, del \x7f":        "csi 31m, del ",
		"left\u202eright\u2066x\u200f":   "leftrightx",
		"bad \xff\xfe bytes":             "bad  bytes",
		"\ufeffmark\u2028line\U000e0041": "markline",
	} {
		if got := narrate.Clean(in); got != want {
			t.Errorf("Clean(%q) = %q, want %q", in, got, want)
		}
	}
}

func TestStateMarks(t *testing.T) {
	got := narrate.Field(engine.Field{Text: "-", Durable: true}) + narrate.Field(engine.Field{Text: "x"})
	if want := "■ –□ x"; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}
