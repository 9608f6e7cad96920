package maelstrom_test

import (
	"slices"
	"strings"
	"testing"

	"synod/engine"
	"synod/engine/enginetest"
	"synod/engine/explore"
	"synod/engine/explore/exploretest"
	"synod/engine/script"
	"synod/presets/maelstrom"
	"synod/presets/maelstrom/maelstromtest"
)

func newWorld(t testing.TB, program, settings, calls string, m engine.Menu) *engine.World {
	t.Helper()
	cfg := engine.Config{Settings: enginetest.Settings(settings + " revision=2"), Menu: m}
	for line := range strings.SplitSeq(calls, "; ") {
		c, err := engine.ParseChoice("call " + line)
		if err != nil {
			t.Fatal(err)
		}
		cfg.Menu.Calls = append(cfg.Menu.Calls, c)
	}
	w, err := engine.New(maelstrom.Protocol(maelstromtest.Ask(program)), cfg)
	if err != nil {
		t.Fatal(err)
	}
	return w
}

// Each workload finds a program's planted bug in the fewest steps, and finds nothing in the correct
// program.
func TestSearchFindsPlantedBugs(t *testing.T) {
	two := "c1 write 0 1; c2 read 0"
	for _, row := range []struct {
		program, settings, calls string
		menu                     engine.Menu
		breaks                   string
		steps                    int
	}{
		{"echo", "workload=echo", "c1 echo hello", engine.Menu{Drops: 1, Dups: 1}, "", 0},
		{"shout", "workload=echo", "c1 echo hello", engine.Menu{}, "ECHO", 3},
		{"noise", "workload=echo", "c1 echo hello", engine.Menu{}, "SPEAKS", 2},
		{"wrong-way", "workload=echo", "c1 echo hello", engine.Menu{}, "SPEAKS", 3},
		{"ends", "workload=echo", "c1 echo hello", engine.Menu{}, "RUNS", 2},
		{"ids", "workload=unique-ids", "c1 generate; c2 generate", engine.Menu{}, "", 0},
		{"same-ids", "workload=unique-ids", "c1 generate; c2 generate", engine.Menu{}, "UNIQUE", 6},
		{"once", "nodes=2 workload=broadcast", "c1 broadcast 7", engine.Menu{}, "", 0},
		{"once", "nodes=2 workload=broadcast", "c1 broadcast 7", engine.Menu{Drops: 1}, "KEPT", 4},
		{"again", "nodes=2 workload=broadcast", "c1 broadcast 7", engine.Menu{Drops: 1, NoFire: true}, "", 0},
		{"once", "nodes=2 workload=g-set", "c1 add 7", engine.Menu{Drops: 1}, "KEPT", 4},
		{"gossip/deaf", "nodes=2 workload=broadcast", "c1 broadcast 7", engine.Menu{}, "KEPT", 3},
		{"gossip/batched", "nodes=3 clients=3 topology=line", "c3 broadcast 7", engine.Menu{NoFire: true}, "", 0},
		{"gossip/chatty", "nodes=2", "c1 broadcast 7", engine.Menu{NoFire: true}, "", 0},
		{"tso", "nodes=2 workload=unique-ids service=lin-tso", "c1 generate; c2 generate", engine.Menu{}, "", 0},
		{"tso/no-init-ok", "nodes=1 workload=unique-ids service=lin-tso", "c1 generate", engine.Menu{}, "ANSWERS", 4},
		{"proxy/lww-kv", "nodes=1 workload=lin-kv service=lww-kv", two, engine.Menu{}, "", 0},
		{"proxy/lww-kv", "nodes=2 workload=lin-kv service=lww-kv", two, engine.Menu{}, "LIN", 10},
		{"unaddressed", "nodes=1 workload=lin-kv", two, engine.Menu{}, "SPEAKS", 2},
		{"mute", "nodes=1 workload=echo", "c1 echo hello", engine.Menu{Drops: engine.Any}, "ANSWERS", 2},
		{"null", "nodes=1 workload=lin-kv", two + "; c1 read 0", engine.Menu{}, "", 0},
		{"stale", "nodes=2 workload=g-counter service=seq-kv", "c1 add 1", engine.Menu{}, "KEPT", 7},
		{"own-copy", "nodes=2 workload=lin-kv", two, engine.Menu{}, "LIN", 6},
		{"proxy", "nodes=2 workload=lin-kv service=lin-kv", two, engine.Menu{}, "", 0},
		{"race", "nodes=2 workload=g-counter service=seq-kv", "c1 add 1; c2 add 2", engine.Menu{}, "KEPT", 14},
		{"counter", "nodes=2 workload=g-counter service=seq-kv", "c1 add 1", engine.Menu{}, "", 0},
	} {
		t.Run(row.program+" "+row.settings, func(t *testing.T) {
			w := newWorld(t, row.program, row.settings, row.calls, row.menu)
			r := exploretest.Search(t, w, explore.Options{Workers: 1})
			switch {
			case row.breaks == "" && (r.Broken != nil || !r.Exhausted):
				t.Errorf("got Exhausted = %v and violation %q, want an exhaustive search without one\n%s",
					r.Exhausted, r.Why, enginetest.Lines(r.Trace))
			case row.breaks != "" && (r.Broken == nil || r.Broken.ID != row.breaks || (row.steps > 0 && len(r.Trace) != row.steps)):
				t.Errorf("want %s in %d steps; %s\n%s", row.breaks, row.steps, r.Why, enginetest.Lines(r.Trace))
			}
		})
	}
}

func TestProgramsKeepTheNodeContract(t *testing.T) {
	enginetest.Check(t, maelstrom.Protocol(maelstromtest.Ask("again")))
}

// A lost message arrives if the program resends it when its timer fires.
func TestTimerResendsLostMessage(t *testing.T) {
	w := newWorld(t, "again", "nodes=2", "c1 broadcast 7", engine.Menu{Drops: 1})
	for _, line := range []string{"call c1 broadcast 7", "deliver c1>n0", "drop n0>n1", "fire n0 time", "deliver n0>n1"} {
		w = mustTake(t, w, line)
	}
	if got := fieldText(w, "n1", "holds"); got != "[7]" {
		t.Errorf("n1 holds %s, want [7]", got)
	}
	if got := fieldText(w, "n0", "values"); got != "1" {
		t.Errorf("n0 reports values = %s, want 1", got)
	}
}

// Correct programs pass all trials, and each planted bug fails one.
func TestTrials(t *testing.T) {
	for _, row := range []struct{ program, workload, breaks string }{
		{"echo", "echo", ""}, {"shout", "echo", "ECHO"}, {"ends", "echo", "RUNS"}, {"noise", "echo", "SPEAKS"}, {"mute", "echo", "ANSWERS"},
		{"refuses", "broadcast", "unserved"}, {"refuses", "lin-kv", "unserved"}, {"raft", "lin-kv", ""},
		{"ids", "unique-ids", ""}, {"same-ids", "unique-ids", "UNIQUE"},
		{"again", "broadcast", ""}, {"once", "broadcast", "KEPT"}, {"again", "g-set", ""}, {"once", "g-set", "KEPT"},
		{"counter", "g-counter", ""}, {"race", "g-counter", "KEPT"},
		{"majority", "lin-kv", ""}, {"forgetful", "lin-kv", "LIN"}, {"own-copy", "lin-kv", "LIN"},
	} {
		breaks := ""
		for _, trial := range maelstrom.Trials(row.workload) {
			w, err := engine.New(maelstrom.Protocol(maelstromtest.Ask(row.program)), trial.Config)
			if err != nil {
				t.Fatal(err)
			}
			run, broken, why, err := trial.Play(w)
			if err != nil {
				t.Errorf("%s, %s: %v", row.program, trial.Says, err)
			}
			if why != "" && breaks == "" {
				breaks = "unserved"
				if broken != nil {
					breaks = broken.ID
				}
				t.Logf("%s, %s, in %d steps: %s", row.program, trial.Says, len(run), why)
				if breaks != row.breaks {
					t.Log(enginetest.Lines(run))
				}
			}
		}
		if breaks != row.breaks {
			t.Errorf("%s: violates %q, want %q", row.program, breaks, row.breaks)
		}
	}
}

func mustTake(t testing.TB, w *engine.World, line string) *engine.World {
	t.Helper()
	c, err := engine.ParseChoice(line)
	if err != nil {
		t.Fatal(err)
	}
	next, _, err := w.Take(c)
	if err != nil {
		t.Fatal(err)
	}
	return next
}

func fieldText(w *engine.World, node engine.NodeID, id string) string {
	for _, f := range w.Node(node).Fields() {
		if f.ID == id {
			return f.Text
		}
	}
	return "no such field"
}

// seq-kv serves stale reads until the node's refresh timer fires.
func TestSeqKVServesStaleReads(t *testing.T) {
	w := newWorld(t, "stale", "nodes=2 workload=g-counter service=seq-kv", "c1 add 1", engine.Menu{})
	for _, line := range []string{"call c2 read", "deliver c2>n1", "deliver n1>seq-kv", "deliver seq-kv>n1", "deliver n1>c2",
		"call c1 add 1", "deliver c1>n0", "deliver n0>seq-kv", "deliver seq-kv>n0",
		"deliver n0>seq-kv", "deliver seq-kv>n0", "deliver n0>c1"} {
		w = mustTake(t, w, line)
	}
	read := func(w *engine.World) string {
		for _, line := range []string{"call c2 read", "deliver c2>n1", "deliver n1>seq-kv", "deliver seq-kv>n1", "deliver n1>c2"} {
			w = mustTake(t, w, line)
		}
		return w.History().Last().Value
	}
	if late, now := read(w), read(mustTake(t, w, "fire seq-kv show-n1")); late != "0" || now != "1" {
		t.Errorf("read %s before the refresh and %s after it, want 0 and 1", late, now)
	}
}

func TestTopologies(t *testing.T) {
	for shape, want := range map[string]string{"total": "n1 n2 n3", "line": "n1", "grid": "n1 n2", "tree": "n1 n2", "tree3": "n1 n2 n3"} {
		w := newWorld(t, "once", "nodes=4 topology="+shape, "c1 broadcast 7", engine.Menu{})
		w = mustTake(t, mustTake(t, w, "call c1 broadcast 7"), "deliver c1>n0")
		var receivers []string
		for _, e := range w.Flight() {
			if e.To != "c1" {
				receivers = append(receivers, string(e.To))
			}
		}
		slices.Sort(receivers)
		if strings.Join(receivers, " ") != want {
			t.Errorf("%s: n0 sends to %v, want %s", shape, receivers, want)
		}
	}
}

// cachingPrograms stores responses in a Memory, as the runner of real processes does.
type cachingPrograms struct {
	maelstrom.Programs
	*maelstrom.Memory
}

func (c cachingPrograms) Ask(to *maelstrom.Place, ahead bool) (maelstrom.Answer, string) {
	a, known := c.Recall(to)
	if !known {
		a, _ = c.Programs.Ask(to, ahead)
		c.Learn(to, a)
	}
	return a, ""
}

func (c cachingPrograms) Keep(at *maelstrom.Place) []string { return c.Text(at.Sum) }

// A file stores the responses and the nodes' values at each step. A step beyond those is refused.
func TestRecordingPlaysWithoutPrograms(t *testing.T) {
	kept := mustMemory(t, nil)
	with := script.Registry{maelstrom.Protocol(func(m *maelstrom.Memory) maelstrom.Programs {
		return cachingPrograms{maelstromtest.Ask("once")(m), kept}
	})}
	s, err := script.Parse("f",
		[]byte("synod: 1\nprotocol: own\nparams:\n  nodes: 2\n---\ncall c1 broadcast 7\ndeliver c1>n0\ndeliver n0>n1\n"))
	if err != nil {
		t.Fatal(err)
	}
	w, err := s.World(with)
	if err != nil {
		t.Fatal(err)
	}
	again, err := script.Parse("f", []byte(s.Hear(w).Print()))
	if err != nil {
		t.Fatal(err)
	}
	if w, err = again.World(script.Registry{maelstrom.Protocol(nil)}); err != nil {
		t.Fatal(err)
	}
	for _, want := range []string{"[][]", "[][]", "[7][]", "[7][7]"} {
		if got := fieldText(w, "n0", "holds") + fieldText(w, "n1", "holds"); got != want {
			t.Errorf("step %d: they hold %s, want %s", w.Steps(), got, want)
		}
		if w.Steps() < 3 {
			w = mustTake(t, w, again.Entries[w.Steps()].Choice.Line())
		}
	}
	if _, _, err := w.Take(engine.Choice{Verb: engine.CrashHost, From: "n0"}); err != nil {
		t.Error(err)
	}
	w = mustTake(t, w, "call c2 read")
	c, _ := engine.ParseChoice("deliver c2>n1")
	if _, _, err := w.Take(c); err == nil || !strings.Contains(err.Error(), maelstrom.Unrecorded) {
		t.Errorf("%v, want %s", err, maelstrom.Unrecorded)
	}
}

// recordAndReplay records the steps with a program, and returns the state that they reach without it.
func recordAndReplay(t *testing.T, program, params string, steps ...string) *engine.World {
	t.Helper()
	s, err := script.Parse("f", []byte("synod: 1\nprotocol: own\nparams:\n  revision: 2\n"+params+"---\n"+strings.Join(steps, "\n")+"\n"))
	if err != nil {
		t.Fatal(err)
	}
	w, err := s.World(script.Registry{maelstrom.Protocol(func(m *maelstrom.Memory) maelstrom.Programs {
		return cachingPrograms{maelstromtest.Ask(program)(m), m}
	})})
	if err != nil {
		t.Fatal(err)
	}
	if w, err = s.Hear(w).World(script.Registry{maelstrom.Protocol(nil)}); err != nil {
		t.Fatal(err)
	}
	for _, line := range steps {
		w = mustTake(t, w, line)
	}
	return w
}

// Requests wait for init_ok, and a recording stores the responses to all that a node then gets at once.
func TestRequestsWaitForInit(t *testing.T) {
	w := recordAndReplay(t, "tso", "  nodes: 1\n  workload: unique-ids\n  service: lin-tso\n",
		"call c1 generate", "call c2 generate", "deliver c2>n0", "deliver c1>n0",
		"deliver n0>lin-tso", "deliver lin-tso>n0", "deliver n0>c1")
	if got, want := w.History().Last().Value, `"0-3"`; got != want {
		t.Errorf("c1 got the ID %s, want %s", got, want)
	}
}

func TestRecordingStoresMessagesToSelf(t *testing.T) {
	w := recordAndReplay(t, "paxos", "  nodes: 1\n  workload: lin-kv\n", "call c1 write 0 1", "deliver c1>n0", "deliver n0>c1")
	if got := w.History().Last().Value; got != "ok" {
		t.Errorf("the write returned %s, want ok", got)
	}
}

func TestFailedInitIsReported(t *testing.T) {
	for program, want := range map[string]string{"stillborn": "n0 exited: exit status 3",
		"greets": "n0 answered init with hello; expected", "tso": "add --service lin-tso"} {
		_, err := engine.New(maelstrom.Protocol(maelstromtest.Ask(program)), engine.Config{})
		if err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: %v, want %s", program, err, want)
		}
	}
}

// Any output of a program is handled, each message can be named in a file, and a file preserves the
// output.
func FuzzLine(f *testing.F) {
	for _, s := range []string{
		`{"src":"n0","dest":"n1","body":{"type":"tell","message":7}}`,
		`{"dest":"c1","body":{"type":"read_ok","in_reply_to":1,"messages":[1,"two",{"a":null}]}}`,
		`{"dest":"n1","body":{"type":"a b"}}`, `{"dest":"n1","body":[]}`, `{}`, `hello`,
		`{"dest":"n1","body":{"type":"x","text":"  two  blanks é 😀 \u0007 ) ~2"}} `,
		`{"dest":"n1","body":{"type":"x","msg_id":1e400,"in_reply_to":-5}}`, "", "\x00\xff",
		"{\"\x00\":1}", `{"dest":"n9","body":{"type":"x"}}`,
	} {
		f.Add(s)
	}
	f.Fuzz(func(t *testing.T, line string) {
		normalized := maelstrom.Line(line)
		if again := maelstrom.Line(normalized); again != normalized {
			t.Errorf("Line(%q) = %q, but Line of that = %q; want it unchanged", line, normalized, again)
		}
		w, err := engine.New(maelstrom.Protocol(func(*maelstrom.Memory) maelstrom.Programs { return fixedOutput(normalized) }),
			engine.Config{})
		if err != nil {
			t.Fatal(err)
		}
		for _, e := range w.Flight() {
			c := e.Choice(engine.DeliverMsg)
			if again, err := engine.ParseChoice(c.Line()); err != nil || again != c {
				t.Errorf("%s is read as %s: %v", c.Line(), again.Line(), err)
			}
		}
		kept := mustMemory(t, nil)
		at := &maelstrom.Place{Sum: 1}
		kept.Learn(at, maelstrom.Answer{Out: []string{normalized}, Log: []string{maelstrom.Log(line)}})
		var lines []string
		for _, text := range kept.Text(1) {
			lines = append(lines, strings.Split(text, "\n")...)
		}
		s, err := script.Parse("f", []byte("synod: 1\nprotocol: own\n---\n< "+strings.Join(lines, "\n< ")+"\n"))
		if err != nil {
			t.Fatal(err)
		}
		if a, _ := mustMemory(t, s.Head.Config.Heard).Recall(at); a.Out[0] != normalized || a.Log[0] != maelstrom.Log(line) {
			t.Errorf("%q comes back as %q", normalized, a.Out)
		}
	})
}

func mustMemory(t testing.TB, lines []string) *maelstrom.Memory {
	m, err := maelstrom.NewMemory(lines)
	if err != nil {
		t.Fatal(err)
	}
	return m
}

// fixedOutput is a program that writes one line when it starts.
type fixedOutput string

func (f fixedOutput) Ask(at *maelstrom.Place, _ bool) (a maelstrom.Answer, why string) {
	if _, begins := at.Begins(); begins {
		a.Out = []string{string(f), `{"dest":"c0","body":{"type":"init_ok"}}`}
	}
	return a, ""
}
func (fixedOutput) Keep(*maelstrom.Place) []string { return nil }

// FuzzMemory checks that arbitrary response lines in a file cause no panic or endless loop.
func FuzzMemory(f *testing.F) {
	f.Add("0000000000000001 at 5 waits\n0000000000000001 more a\n0000000000000001 says b")
	f.Add("0000000000000001 at 0 0000000000000001")
	f.Add("x")
	f.Fuzz(func(t *testing.T, text string) {
		m, err := maelstrom.NewMemory(strings.Split(text, "\n"))
		if err == nil {
			m.Text(1)
		}
	})
}
