package history_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"synod/engine"
	"synod/engine/history"
	"synod/internal/testenv"
)

// scriptedClient takes its response from its call: put KEY VALUE, or get KEY followed by the values
// to return. Its timers end the operation: "ok" succeeds, "lost" leaves the outcome unknown and
// "no" fails.
type scriptedClient struct{ op, answer string }

func (c scriptedClient) AppendTo(b []byte) []byte {
	return engine.AppendString(engine.AppendString(b, c.op), c.answer)
}
func (c scriptedClient) Fields() []engine.Field { return nil }
func (c scriptedClient) Step(in engine.Input, fx *engine.Effects) engine.Node {
	if in.Kind == engine.Call {
		for _, timer := range []string{"ok", "lost", "no"} {
			fx.Arm(timer)
		}
		return scriptedClient{in.Op.ID, strings.Join(in.Op.Args[1:], " ")}
	}
	outcome := map[string]engine.Outcome{"ok": engine.OK, "lost": engine.Unknown, "no": engine.Failed}[in.Timer]
	fx.Return(c.op, outcome, c.answer, "")
	return scriptedClient{}
}

// playHistory plays lines such as "c1 put x v" and "c1 ok". It returns the reason for the
// property's first violation, or else its status, and the final state.
func playHistory(t interface{ Fatal(...any) }, p engine.Property, lines ...string) (string, *engine.World) {
	return playHistoryFrom(t, func(*engine.Setup) {}, p, lines...)
}

// playHistoryFrom is playHistory with initial values, which begin sets.
func playHistoryFrom(t interface{ Fatal(...any) }, begin func(*engine.Setup), p engine.Property, lines ...string) (string, *engine.World) {
	w, score := newClients(t, begin, p), make(engine.Score, 1)
	for _, line := range lines {
		next, step := takeLine(t, w, line)
		score, w = step.Judge(score, next), next
	}
	if score[0].Broken != "" {
		return score[0].Broken, w
	}
	return score[0].State().String(), w
}

// newClients returns the initial state of three scripted clients.
func newClients(t interface{ Fatal(...any) }, begin func(*engine.Setup), p engine.Property) *engine.World {
	args := []engine.ArgSpec{{Name: "key"}, {Name: "value"}, {Name: "more", Optional: true}}
	protocol := &engine.Protocol{
		Name:  "told",
		Roles: []engine.Role{{ID: "client", Calls: []engine.CallSpec{{Name: "put", Args: args}, {Name: "delete", Args: args}, {Name: "get", Args: args}}}},
		Build: func(engine.Config) (engine.Setup, error) {
			setup := engine.Setup{
				Nodes:      []engine.NodeSpec{{ID: "c1", Role: "client", Node: scriptedClient{}}, {ID: "c2", Role: "client", Node: scriptedClient{}}, {ID: "c3", Role: "client", Node: scriptedClient{}}},
				Properties: []engine.Property{p},
			}
			begin(&setup)
			return setup, nil
		},
	}
	w, err := engine.New(protocol, engine.Config{})
	if err != nil {
		t.Fatal(err)
	}
	return w
}

// takeLine takes the step of one line.
func takeLine(t interface{ Fatal(...any) }, w *engine.World, line string) (*engine.World, *engine.Step) {
	verb := "call "
	if len(strings.Fields(line)) == 2 {
		verb = "fire "
	}
	c, err := engine.ParseChoice(verb + line)
	if err != nil {
		t.Fatal(err)
	}
	next, step, err := w.Take(c)
	if err != nil {
		t.Fatal(err)
	}
	return next, step
}

func TestLinearizable(t *testing.T) {
	for _, row := range []struct {
		name, want string
		lines      []string
	}{
		{"nobody reads", "not exercised", []string{"c1 put x a", "c1 ok"}},
		{"what was written", "held", []string{"c1 put x a", "c1 ok", "c2 get x a", "c2 ok"}},
		{"stale", "c2.1 get x → nothing cannot be ordered consistently with c1.1 put x a; tried: c1.1, and then c2.1 does not fit",
			[]string{"c1 put x a", "c1 ok", "c2 get x nothing", "c2 ok"}},
		{"while it is written, either", "held", []string{"c1 put x a", "c2 get x nothing", "c2 ok", "c2 get x a", "c2 ok", "c1 ok"}},
		{"new, then old", "c3.1 get x → nothing cannot be ordered consistently with c2.1 get x → a, c1.1 put x a (pending); tried: c1.1, c2.1, and then c3.1 does not fit",
			[]string{"c1 put x a", "c2 get x a", "c2 ok", "c3 get x nothing", "c3 ok", "c1 ok"}},
		{"a lost put may come late", "held", []string{"c1 put x a", "c1 lost", "c2 get x nothing", "c2 ok", "c2 get x a", "c2 ok"}},
		{"a failed put never comes", "c2.1 get x → a cannot be ordered: c1.1 put x a was reported as failed, so it must have no effect", []string{"c1 put x a", "c1 no", "c2 get x a", "c2 ok"}},
		{"a failed get says nothing", "not exercised", []string{"c1 put x a", "c1 ok", "c2 get x b", "c2 no"}},
		{"keys are apart", "held", []string{"c1 put x a", "c1 ok", "c2 get y nothing", "c2 ok"}},
		{"siblings", "c3.1 get x → a b: a register holds one value, not siblings",
			[]string{"c1 put x a", "c2 put x b", "c1 ok", "c2 ok", "c3 get x a b", "c3 ok"}},
	} {
		if got, _ := playHistory(t, history.LIN(history.KeyValue), row.lines...); got != row.want {
			t.Errorf("%s: got %s, want %s", row.name, got, row.want)
		}
	}
}

func TestReadYourWritesAndMonotonicReads(t *testing.T) {
	for _, row := range []struct {
		name, ryw, mr string
		lines         []string
	}{
		{"own write", "held", "not exercised", []string{"c1 put x a", "c1 ok", "c1 get x a", "c1 ok"}},
		{"own write gone", "c1's get of x returned nothing after its own put of a had succeeded", "not exercised",
			[]string{"c1 put x a", "c1 ok", "c1 get x nothing", "c1 ok"}},
		{"own write undone by an older one", "c1's get of x returned a after its own put of b had succeeded", "not exercised",
			[]string{"c1 put x a", "c1 ok", "c1 put x b", "c1 ok", "c1 get x a", "c1 ok"}},
		{"own delete undone", "c1's get of x returned a after its own delete had succeeded", "not exercised",
			[]string{"c1 put x a", "c1 ok", "c1 delete x -", "c1 ok", "c1 get x a", "c1 ok"}},
		{"another's newer write", "held", "not exercised", []string{"c1 put x a", "c1 ok", "c2 put x b", "c2 ok", "c1 get x b", "c1 ok"}},
		{"another's concurrent write", "held", "not exercised", []string{"c2 put x b", "c1 put x a", "c1 ok", "c2 ok", "c1 get x b", "c1 ok"}},
		{"an older write that was lost may come late", "held", "not exercised",
			[]string{"c1 put x a", "c1 lost", "c1 put x b", "c1 ok", "c1 get x a", "c1 ok"}},
		{"another's write is no promise", "not exercised", "not exercised", []string{"c1 put x a", "c1 ok", "c2 get x nothing", "c2 ok"}},
		{"reads go back", "not exercised", "c2.2 get x → nothing, though c2 had already read a newer value: c2.1 get x → a",
			[]string{"c1 put x a", "c1 ok", "c2 get x a", "c2 ok", "c2 get x nothing", "c2 ok"}},
		{"reads go on", "not exercised", "held",
			[]string{"c1 put x a", "c1 ok", "c2 get x a", "c2 ok", "c1 put x b", "c1 ok", "c2 get x b", "c2 ok"}},
		{"siblings contain it", "held", "not exercised",
			[]string{"c1 put x a", "c2 put x b", "c1 ok", "c2 ok", "c1 get x a b", "c1 ok"}},
	} {
		if got, _ := playHistory(t, history.RYW(history.KeyValue), row.lines...); got != row.ryw {
			t.Errorf("%s: RYW %s, want %s", row.name, got, row.ryw)
		}
		if got, _ := playHistory(t, history.MR(history.KeyValue), row.lines...); got != row.mr {
			t.Errorf("%s: MR %s, want %s", row.name, got, row.mr)
		}
	}
}

func TestMonotonicWritesAndWritesFollowReads(t *testing.T) {
	for _, row := range []struct {
		name, mw, wfr string
		lines         []string
	}{
		{"one put", "not exercised", "not exercised", []string{"c1 put x a", "c1 ok", "c2 get x a", "c2 ok"}},
		{"the second alone", "held", "not exercised", []string{"c1 put x a", "c1 ok", "c1 put x b", "c1 ok", "c2 get x b", "c2 ok"}},
		{"the first alone may be an older server", "not exercised", "not exercised",
			[]string{"c1 put x a", "c1 ok", "c1 put x b", "c1 ok", "c2 get x a", "c2 ok"}},
		{"both", "c2.1 get x → a b, though c1.2 put x b, and c1 had its put acknowledged before: c1.1 put x a", "not exercised",
			[]string{"c1 put x a", "c1 ok", "c1 put x b", "c1 ok", "c2 get x a b", "c2 ok"}},
		{"both, but put a second time", "not exercised", "not exercised",
			[]string{"c1 put x a", "c1 ok", "c1 put x b", "c3 put x a", "c1 ok", "c3 ok", "c2 get x a b", "c2 ok"}},
		{"the first was never acknowledged", "not exercised", "not exercised",
			[]string{"c1 put x a", "c1 lost", "c1 put x b", "c1 ok", "c2 get x a b", "c2 ok"}},
		{"an answer to what was read", "not exercised", "held",
			[]string{"c1 put x a", "c1 ok", "c2 get x a", "c2 ok", "c2 put x b", "c2 ok", "c3 get x b", "c3 ok"}},
		{"an answer beside what was read", "not exercised", "c3.1 get x → a b, though c2.2 put x b, and c2 had read before: c2.1 get x → a",
			[]string{"c1 put x a", "c1 ok", "c2 get x a", "c2 ok", "c2 put x b", "c2 ok", "c3 get x a b", "c3 ok"}},
		{"siblings of two that did not know", "not exercised", "not exercised",
			[]string{"c1 put x a", "c2 put x b", "c1 ok", "c2 ok", "c3 get x a b", "c3 ok"}},
	} {
		if got, _ := playHistory(t, history.MW(history.KeyValue), row.lines...); got != row.mw {
			t.Errorf("%s: MW %s, want %s", row.name, got, row.mw)
		}
		if got, _ := playHistory(t, history.WFR(history.KeyValue), row.lines...); got != row.wfr {
			t.Errorf("%s: WFR %s, want %s", row.name, got, row.wfr)
		}
	}
}

func TestRegular(t *testing.T) {
	for _, row := range []struct {
		name, want string
		lines      []string
	}{
		{"nobody reads", "not exercised", []string{"c1 put x a", "c1 ok"}},
		{"nothing", "held", []string{"c1 get x nothing", "c1 ok"}},
		{"nothing after a put", "c2.1 get x → nothing, though this write had already returned: c1.1 put x a",
			[]string{"c1 put x a", "c1 ok", "c2 get x nothing", "c2 ok"}},
		{"new, then old, while it is put", "held",
			[]string{"c1 put x a", "c2 get x a", "c2 ok", "c3 get x nothing", "c3 ok", "c1 ok"}},
		{"replaced", "c2.1 get x → a: it had already been replaced by c1.2 put x b",
			[]string{"c1 put x a", "c1 ok", "c1 put x b", "c1 ok", "c2 get x a", "c2 ok"}},
		{"being replaced", "held", []string{"c1 put x a", "c1 ok", "c1 put x b", "c2 get x a", "c2 ok", "c1 ok"}},
		{"nobody put it", "c2.1 get x → b: no earlier or concurrent write has that value, apart from any that failed", []string{"c1 put x a", "c1 ok", "c2 get x b", "c2 ok"}},
		{"put later", "c2.1 get x → b: no earlier or concurrent write has that value, apart from any that failed", []string{"c2 get x b", "c2 ok", "c1 put x b", "c1 ok"}},
		{"one sibling is old", "held",
			[]string{"c1 put x a", "c1 ok", "c1 put x b", "c1 ok", "c2 get x a b", "c2 ok"}},
		{"all siblings are old", "c3.1 get x → a b: it had already been replaced by c1.3 put x c",
			[]string{"c1 put x a", "c1 ok", "c1 put x b", "c1 ok", "c1 put x c", "c1 ok", "c3 get x a b", "c3 ok"}},
	} {
		if got, _ := playHistory(t, history.REGULAR(history.KeyValue), row.lines...); got != row.want {
			t.Errorf("%s: got %s, want %s", row.name, got, row.want)
		}
	}
}

// The reference: a read is regular if it can be linearized with all writes, ignoring other reads.
func TestRegularMatchesBruteForce(t *testing.T) {
	verdicts := map[bool]int{}
	check := func(t *rapid.T) {
		_, w := playHistory(t, history.REGULAR(history.KeyValue), randomHistory(t)...)
		h := w.History()
		get := h.Last()
		if get == nil || get.Name != "get" || get.Outcome != engine.OK {
			return
		}
		must, may := []*engine.Op{get}, []*engine.Op(nil)
		for _, op := range h.Ops() {
			switch {
			case op.Name == "put" && op.Outcome == engine.OK:
				must = append(must, op)
			case op.Name == "put" && op.Outcome != engine.Failed:
				may = append(may, op)
			}
		}
		want := hasLinearization(must, may, "nothing")
		if got := history.Regular(history.KeyValue, h); (got.State == engine.Held) != want {
			t.Fatalf("got %s %s, want held: %v", got.State, got.Why, want)
		}
		verdicts[want]++
	}
	for round := 0; round < 20 && (verdicts[true] < 10 || verdicts[false] < 10); round++ {
		testenv.CheckProperty(t, check)
	}
	if verdicts[true] < 10 || verdicts[false] < 10 {
		t.Errorf("got %d held and %d violated histories, want at least 10 of each", verdicts[true], verdicts[false])
	}
}

func TestLinearizableImpliesWeakerGuarantees(t *testing.T) {
	weaker := []func(history.Reading, engine.History) engine.Verdict{
		history.Regular, history.ReadYourWrites, history.MonotonicReads, history.MonotonicWrites, history.WritesFollowReads,
	}
	testenv.CheckProperty(t, func(t *rapid.T) {
		why, w := playHistory(t, history.LIN(history.KeyValue), randomHistory(t)...)
		h := w.History()
		if why != "held" || history.Linearizable(history.KeyValue, h).State != engine.Held {
			return
		}
		for i, judge := range weaker {
			if v := judge(history.KeyValue, h); v.State == engine.Broken {
				t.Fatalf("a linearizable history violates weaker guarantee %d: %s", i, v.Why)
			}
		}
	})
}

// The reference tries every order of every subset that contains the completed operations.
func TestLinearizableMatchesBruteForce(t *testing.T) {
	held, broken := 0, 0
	check := func(t *rapid.T) {
		_, w := playHistory(t, history.LIN(history.KeyValue), randomHistory(t)...)
		h := w.History()
		if last := h.Last(); last == nil || last.Name != "get" || last.Outcome != engine.OK {
			return
		}
		var must, may []*engine.Op
		for _, op := range h.Ops() {
			switch {
			case op.Outcome == engine.OK:
				must = append(must, op)
			case op.Name == "put" && op.Outcome != engine.Failed:
				may = append(may, op)
			}
		}
		want := hasLinearization(must, may, "nothing")
		got := history.Linearizable(history.KeyValue, h)
		if (got.State == engine.Held) != want {
			t.Fatalf("got %s %s, want held: %v", got.State, got.Why, want)
		}
		if want {
			held++
		} else {
			broken++
		}
	}
	for round := 0; round < 20 && (held < 10 || broken < 10); round++ {
		testenv.CheckProperty(t, check)
	}
	if held < 10 || broken < 10 {
		t.Errorf("got %d held and %d violated histories, want at least 10 of each", held, broken)
	}
}

// hasLinearization reports whether all of must and any subset of may can be ordered, starting from
// the value now.
func hasLinearization(must, may []*engine.Op, now string) bool {
	if len(must) == 0 {
		return true
	}
	first := func(op *engine.Op) bool {
		return !slices.ContainsFunc(must, func(o *engine.Op) bool { return o.HappensBefore(op) })
	}
	for i, op := range must {
		if !first(op) || (op.Name == "get" && op.Value != now) {
			continue
		}
		if hasLinearization(removeAt(must, i), may, valueAfter(op, now)) {
			return true
		}
	}
	for i, op := range may {
		if first(op) && hasLinearization(must, removeAt(may, i), valueAfter(op, now)) {
			return true
		}
	}
	return false
}

func valueAfter(op *engine.Op, now string) string {
	if op.Name == "put" {
		return op.Args[1]
	}
	return now
}

func removeAt(ops []*engine.Op, i int) []*engine.Op {
	return slices.Delete(slices.Clone(ops), i, i+1)
}

// randomHistory returns the lines of a run of six operations on one key.
func randomHistory(t *rapid.T) []string {
	var lines []string
	busy := map[string]bool{}
	for calls := 0; calls < 6; {
		c := rapid.SampledFrom([]string{"c1", "c2", "c3"}).Draw(t, "client")
		switch {
		case busy[c]:
			lines = append(lines, c+" "+rapid.SampledFrom([]string{"ok", "ok", "ok", "lost", "no"}).Draw(t, "end"))
			busy[c] = false
		default:
			op := rapid.SampledFrom([]string{"put x a", "put x b", "get x a", "get x b", "get x nothing"}).Draw(t, "op")
			lines = append(lines, fmt.Sprint(c, " ", op))
			busy[c] = true
			calls++
		}
	}
	for _, c := range []string{"c1", "c2", "c3"} {
		if busy[c] {
			lines = append(lines, c+" ok")
		}
	}
	return lines
}

// A delete writes "nothing", which is also the initial value of a key.
func TestDeleteActsAsAWrite(t *testing.T) {
	deleted := []string{"c1 put k v", "c1 ok", "c1 delete k -", "c1 ok"}
	for _, row := range []struct {
		read string
		held bool
	}{{"nothing", true}, {"v", false}} {
		for _, p := range []engine.Property{history.LIN(history.KeyValue), history.RYW(history.KeyValue)} {
			got, _ := playHistory(t, p, slices.Concat(deleted, []string{"c1 get k " + row.read, "c1 ok"})...)
			if got == "not exercised" || (got == "held") != row.held {
				t.Errorf("reading %s after a delete: got %s %s, want held: %v", row.read, p.ID, got, row.held)
			}
		}
		got, _ := playHistory(t, history.MR(history.KeyValue), slices.Concat(deleted, []string{"c2 get k nothing", "c2 ok", "c2 get k " + row.read, "c2 ok"})...)
		if got == "not exercised" || (got == "held") != row.held {
			t.Errorf("reading %s after an empty read: got MR %s, want held: %v", row.read, got, row.held)
		}
	}
	for _, p := range []engine.Property{history.LIN(history.KeyValue), history.REGULAR(history.KeyValue)} {
		if got, _ := playHistory(t, p, "c2 get k nothing", "c1 put k v", "c2 ok", "c1 ok", "c1 delete k -", "c2 get k v", "c2 ok", "c1 ok", "c2 get k nothing", "c2 ok"); got != "held" {
			t.Errorf("%s with concurrent put and delete: got %s, want held", p.ID, got)
		}
	}
}
