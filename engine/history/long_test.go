package history_test

import (
	"fmt"
	"math"
	"math/rand"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/anishathalye/porcupine"

	"synod/engine"
	"synod/engine/history"
	"synod/internal/testenv"
)

// store describes random histories of three clients on the key x. They are linearizable unless
// wrong is set.
type store struct {
	counter bool // put adds, as in the object counter
	values  int  // the number of different values written; 0 makes them all different
	wrong   int  // the percentage of operations with an old, mixed or false response
	lost    int  // the percentage of operations that end as unknown
}

// randomOp is an operation in progress. Its call is written last, because it carries the response.
type randomOp struct {
	line             int
	name, arg, reply string
	applied          bool
}

// generate returns the lines of a history. An operation that ends as unknown may take effect later.
func (s store) generate(rng *rand.Rand, state string, ops int) (lines []string) {
	past, busy, late := []string{state}, map[string]*randomOp{}, []*randomOp(nil)
	apply := func(op *randomOp) {
		switch {
		case s.counter:
			state, _ = counter.Apply(state, &engine.Op{Name: op.name, Args: []string{op.arg}})
		case op.name != "get":
			state = op.arg
		}
		past, op.applied, op.reply = append(past, state), true, state
	}
	for calls := 0; calls < ops || len(busy) > 0; {
		client := "c" + strconv.Itoa(1+rng.Intn(3))
		switch op := busy[client]; {
		case len(late) > 0 && rng.Intn(20) == 0:
			apply(late[0])
			late = late[1:]
		case op == nil && calls < ops:
			calls++
			busy[client], lines = s.newOp(rng, calls, len(lines)), append(lines, "")
		case op == nil:
		case !op.applied && rng.Intn(100) >= s.lost:
			apply(op)
		default:
			end := s.pickEnd(rng, op, past)
			if end == "lost" && !op.applied && rng.Intn(2) == 0 {
				late = append(late, op)
			}
			lines[op.line] = client + " " + s.formatCall(op)
			lines = append(lines, client+" "+end)
			delete(busy, client)
		}
	}
	return lines
}

func (s store) newOp(rng *rand.Rand, n, line int) *randomOp {
	if s.values > 0 {
		n = 1 + rng.Intn(s.values)
	}
	switch roll := rng.Intn(20); {
	case roll < 10:
		return &randomOp{line: line, name: "get", arg: "x", reply: "0"}
	case roll == 10 && !s.counter:
		return &randomOp{line: line, name: "delete", arg: "nothing"}
	}
	return &randomOp{line: line, name: "put", arg: strconv.Itoa(n), reply: "0"}
}

// pickEnd returns the timer that ends op, and may falsify its response.
func (s store) pickEnd(rng *rand.Rand, op *randomOp, past []string) string {
	old := past[max(0, len(past)-1-rng.Intn(12))]
	switch {
	case !op.applied && rng.Intn(4) == 0:
		return "no"
	case !op.applied || rng.Intn(100) < s.lost:
		return "lost"
	case rng.Intn(100) >= s.wrong:
	case rng.Intn(6) == 0:
		return "no"
	case rng.Intn(3) == 0 && !s.counter && old != op.reply && old != "nothing" && op.reply != "nothing":
		op.reply += " " + old
	default:
		op.reply = old
	}
	return "ok"
}

func (s store) formatCall(op *randomOp) string {
	if s.counter || op.name == "get" {
		return op.name + " " + op.arg + " " + op.reply
	}
	return op.name + " x " + op.arg
}

// eachReturn plays the lines and calls check whenever an operation has returned.
func eachReturn(t *testing.T, begin func(*engine.Setup), lines []string, check func(h engine.History) bool) {
	w := newClients(t, begin, counter.LIN())
	for _, line := range lines {
		var step *engine.Step
		w, step = takeLine(t, w, line)
		if step.Returned() && !check(w.History()) {
			return
		}
	}
}

func TestIndexedGuaranteesMatchAScanOfTheWholeHistory(t *testing.T) {
	scans := []func(history.Reading, engine.History) engine.Verdict{
		history.ReadYourWrites, history.MonotonicReads, history.MonotonicWrites, history.WritesFollowReads, history.Regular,
	}
	indexed, broken := history.IndexedGuarantees(history.KeyValue), make([]int, len(scans))
	for seed := range int64(testenv.Pick(90, 600)) {
		rng := rand.New(rand.NewSource(seed))
		begin := func(s *engine.Setup) {
			s.Began("x", []string{"nothing", "1", "old", "2"}[rng.Intn(4):2+rng.Intn(2)+1]...)
		}
		lines := store{values: []int{0, 3, 12}[seed%3], wrong: 40, lost: 8}.generate(rng, "old", 50)
		eachReturn(t, begin, lines, func(h engine.History) bool {
			for i, scan := range scans {
				got, want := indexed[i].OnHistory(h), scan(history.KeyValue, h)
				// MW and WFR count as exercised only by a writer's latest operations.
				if got.State != want.State && !((i == 2 || i == 3) && got.State == engine.Untested && want.State == engine.Held) {
					t.Fatalf("seed %d, %s after %s: got %s %s, want %s %s", seed, indexed[i].ID, h.Last().ID, got.State, got.Why, want.State, want.Why)
				}
				if want.State == engine.Broken {
					broken[i]++
				}
			}
			return true
		})
	}
	if slices.Min(broken) < 5 {
		t.Errorf("got %v violations, want at least 5 of each guarantee", broken)
	}
}

// register is the object that KeyValue describes.
var register = history.Object{First: "nothing", Apply: func(state string, op *engine.Op) (string, string) {
	if op.Name == "get" {
		return state, state
	}
	return op.Args[1], op.Value
}}

// porcupineAccepts reports whether the library finds a linearization of the whole history.
func porcupineAccepts(o history.Object, h engine.History) bool {
	var ops []porcupine.Operation
	for _, op := range h.Ops() {
		switch call := int64(2*op.Behind() + 1); {
		case op.Outcome == engine.OK:
			ops = append(ops, porcupine.Operation{Input: op, Call: call, Return: int64(2 * op.ReturnIndex())})
		case op.Outcome != engine.Failed && op.Name != "get":
			ops = append(ops, porcupine.Operation{Input: op, Call: call, Return: math.MaxInt32})
		}
	}
	return porcupine.CheckOperations(porcupine.Model{
		Init: func() any { return o.First },
		Step: func(state, input, _ any) (bool, any) {
			op := input.(*engine.Op)
			next, answer := o.Apply(state.(string), op)
			return op.Outcome != engine.OK || answer == op.Value, next
		},
	}, ops)
}

func anonymous(o history.Object) history.Object {
	o.Anonymous = true
	return o
}

func TestIncrementalLinearizabilityMatchesPorcupine(t *testing.T) {
	for _, c := range []struct {
		name     string
		property engine.Property
		object   history.Object
	}{
		{"register", history.LIN(history.KeyValue), register},
		{"register as an object", anonymous(register).LIN(), register},
		{"counter", counter.LIN(), counter},
	} {
		seeds, violations := testenv.Pick(25, 150), 0
		for seed := range seeds {
			s := store{counter: c.name == "counter", values: []int{0, 3}[seed%2], wrong: 6, lost: 5}
			lines := s.generate(rand.New(rand.NewSource(int64(seed))), c.object.First, 45)
			var accepted engine.History // the longest prefix without a violation
			eachReturn(t, func(*engine.Setup) {}, lines, func(h engine.History) bool {
				got := c.property.OnHistory(h)
				if got.State == engine.Held || got.State == engine.Untested {
					accepted = h
					return true
				}
				violations++
				if got.State != engine.Broken || porcupineAccepts(c.object, h) {
					t.Errorf("%s, seed %d: got %s %s, want held", c.name, seed, got.State, got.Why)
				}
				return false
			})
			if !porcupineAccepts(c.object, accepted) {
				t.Errorf("%s, seed %d: got held up to %s, want a violation", c.name, seed, accepted.Last().ID)
			}
		}
		if violations < seeds/5 || violations > seeds*9/10 {
			t.Errorf("%s: got %d violations in %d histories, want both outcomes", c.name, violations, seeds)
		}
	}
}

func TestUnfinishedOperationsDoNotEndJudging(t *testing.T) {
	ops := testenv.Pick(1000, 5000)
	for _, c := range []struct {
		store    store
		first    string
		property engine.Property
	}{
		{store{lost: 10}, "nothing", history.LIN(history.KeyValue)},
		{store{lost: 10, values: 4}, "nothing", history.LIN(history.KeyValue)},
		{store{lost: 10}, "nothing", anonymous(register).LIN()},
		{store{lost: 10, values: 3, counter: true}, "0", counter.LIN()},
	} {
		if got, _ := playHistory(t, c.property, c.store.generate(rand.New(rand.NewSource(1)), c.first, ops)...); got != "held" {
			t.Errorf("%+v: got %s, want held", c.store, got)
		}
	}
}

func TestStaleReadIsFoundAtTheEndOfALongHistory(t *testing.T) {
	lines := store{lost: 10}.generate(rand.New(rand.NewSource(1)), "nothing", 1000)
	lines = append(lines, "c3 put x never", "c1 put x old", "c1 ok", "c1 put x new", "c1 ok", "c1 get x new", "c1 ok", "c1 get x old", "c1 ok")
	for _, p := range []engine.Property{history.LIN(history.KeyValue), history.REGULAR(history.KeyValue), history.RYW(history.KeyValue), history.MR(history.KeyValue)} {
		read := "get x → old"
		if p.ID == "RYW" {
			read = "get of x returned old"
		}
		if got, _ := playHistory(t, p, lines...); !strings.Contains(got, read) || !strings.Contains(got, "new") || len(got) > 200 {
			t.Errorf("%s: got %s, want a short violation that names the read of old, and new", p.ID, got)
		}
	}
}

func TestWriteThatWasReadMayNotFail(t *testing.T) {
	const want = "c2.1 get x → a cannot be ordered: c1.1 put x a was reported as failed, so it must have no effect"
	if got, _ := playHistory(t, history.LIN(history.KeyValue), "c1 put x a", "c2 get x a", "c2 ok", "c1 no"); got != want {
		t.Errorf("got %s, want %s", got, want)
	}
}

// No subset of even numbers has an odd sum, but the search would have to try them all.
func TestExhaustedBudgetIsNotAVerdict(t *testing.T) {
	lines := []string{"c2 get x 0", "c2 ok"}
	for i := range 30 {
		lines = append(lines, fmt.Sprint("c1 put ", 2<<i, " 0"), "c1 lost")
	}
	if got, _ := playHistory(t, counter.LIN(), append(lines, "c2 get x 1", "c2 ok", "c2 get x 0", "c2 ok")...); got != "not judged" {
		t.Errorf("got %s, want not judged", got)
	}
}

func TestEmptyReadBeforeTheFirstWriteHasNotSeenADelete(t *testing.T) {
	lines := []string{"c2 get x nothing", "c2 ok", "c1 put x a", "c1 ok", "c1 delete x -", "c2 get x a", "c2 ok"}
	if got, _ := playHistory(t, history.MR(history.KeyValue), lines...); got != "held" {
		t.Errorf("got %s, want held", got)
	}
}

func TestEmptyReadIsNotItsOwnSibling(t *testing.T) {
	lines := []string{"c1 get x nothing", "c1 ok", "c1 delete x -", "c1 ok", "c1 get x nothing", "c1 ok"}
	if got, _ := playHistory(t, history.WFR(history.KeyValue), lines...); got != "not exercised" {
		t.Errorf("got %s, want not exercised", got)
	}
}

func TestCostOfAReadDoesNotGrowAfterAViolation(t *testing.T) {
	visits := 0
	reading := func(op *engine.Op) (history.Access, bool) {
		visits++
		return history.KeyValue(op)
	}
	object := anonymous(register)
	object.Key = func(op *engine.Op) string {
		visits++
		return op.Args[0]
	}

	staleRead := []string{"c1 put x old", "c1 ok", "c1 put x new", "c1 ok", "c1 get x old", "c1 ok"}
	lines := slices.Concat(staleRead, slices.Repeat([]string{"c2 get x new", "c2 ok"}, 200))
	for name, property := range map[string]engine.Property{"register": history.LIN(reading), "object": object.LIN()} {
		var costs []int
		var verdict engine.Verdict
		eachReturn(t, func(*engine.Setup) {}, lines, func(h engine.History) bool {
			visits = 0
			verdict = property.OnHistory(h)
			costs = append(costs, visits)
			return true
		})

		if costs[200] != costs[50] {
			t.Errorf("%s: operation 200 visits %d operations, want %d like operation 50", name, costs[200], costs[50])
		}
		if !strings.HasPrefix(verdict.Why, "c1.3 get x") || !strings.Contains(verdict.Why, "c1.2 put x new") {
			t.Errorf("%s: got %q, want the stale read and the write that it missed", name, verdict.Why)
		}
	}
}

func TestRetryDoesNotHideTheFailedWriteThatWasRead(t *testing.T) {
	lines := []string{"c1 put x a", "c1 no", "c2 get x a", "c2 ok", "c1 put x a", "c1 ok", "c2 get x a", "c2 ok"}
	property := history.LIN(history.KeyValue)

	var got string
	eachReturn(t, func(*engine.Setup) {}, lines, func(h engine.History) bool {
		got = property.OnHistory(h).Why
		return true
	})

	const want = "c2.1 get x → a cannot be ordered: c1.1 put x a was reported as failed, so it must have no effect"
	if got != want {
		t.Errorf("got %s, want %s", got, want)
	}
}
