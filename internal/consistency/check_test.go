package consistency

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/anishathalye/porcupine"

	"synod/internal/consistency/verdict"
	"synod/internal/testenv"
)

// parse reads a history without times, such as "Wx1 Ry0 | Wy1 Rx0". Registers start at 0.
func parse(s string) History {
	h := History{Initial: map[string]string{"x": "0", "y": "0", "z": "0"}}
	for client, row := range strings.Split(s, "|") {
		h.Clients = append(h.Clients, fmt.Sprint("C", client+1))
		for word := range strings.FieldsSeq(row) {
			h.Ops = append(h.Ops, Op{Client: client, Write: word[0] == 'W', Key: word[1:2], Value: word[2:]})
		}
	}
	return h
}

func TestCheckOnKnownHistories(t *testing.T) {
	for history, want := range map[string]string{
		"Wx1 | Wx2 | Rx2 Rx1 | Rx2 Rx1":                 "Not decided Yes Yes",
		"Wx1 | Wx2 | Rx2 Rx1 | Rx1 Rx2":                 "No No Yes",
		"Wx1 Ry0 | Wy1 Rx0":                             "No No Yes",
		"Wx1 | Rx1 Wx2 | Rx2 Rx1":                       "No No No",
		"Wx1 Wx3 | Rx1 Wx2 | Rx1 Rx3 Rx2 | Rx1 Rx2 Rx3": "No No Yes",
		"Wx1 | Wx2 Rx1 Rx2":                             "No No No", // causal memory forbids changing one's mind
		"Wz1 Wx1 Wy1 | Wx2 Rz0 Ry1 Rx2":                 "No No No",
		"Rx1 Wy1 | Ry1 Wx1":                             "No No No",
		"Rx7":                                           "No No No",
	} {
		r := parse(history).Check()
		if got := fmt.Sprint(r[0].Verdict, r[1].Verdict, r[2].Verdict); got != want {
			t.Errorf("%s: got %s, want %s", history, got, want)
		}
	}
}

func TestConflictHasOnlyTheOperationsThatMatter(t *testing.T) {
	h := parse("Wy1 Wx1 Wy2 | Rx1 Ry2 Wx2 | Ry1 Rx2 Rx1")
	var got []string
	for _, op := range h.Check()[Causal].Conflict {
		got = append(got, h.Label(op))
	}
	if len(got) > 6 || !slices.Contains(got, "C3:R(x)1") || slices.Contains(got, "C3:R(y)1") {
		t.Errorf("got %v, want the reads of x by C3 and what orders their writes", got)
	}
}

func randomHistory(r *rand.Rand, ops int) History {
	h := History{Clients: []string{"A", "B", "C"}, Timed: true, Initial: map[string]string{"x": "0", "y": "0"}}
	ends, keys := make([]float64, len(h.Clients)), "xy"[:1+r.IntN(2)]
	for range ops {
		o := Op{Client: r.IntN(len(ends)), Write: r.IntN(2) == 0, Key: string(keys[r.IntN(len(keys))]), Value: fmt.Sprint(r.IntN(4))}
		o.Start = ends[o.Client] + float64(1+r.IntN(3))
		o.End = o.Start + float64(r.IntN(5))
		ends[o.Client], h.Ops = o.End, append(h.Ops, o)
	}
	for i := range h.Ops { // most reads return a value that the register had
		if write := h.Ops[r.IntN(ops)]; h.IsUnwritten(i) && write.Write && write.Key == h.Ops[i].Key {
			h.Ops[i].Value = write.Value
		} else if h.IsUnwritten(i) {
			h.Ops[i].Value = "0"
		}
	}
	return h
}

// isLegal reports whether each read of an order returns the last write, and the order respects before.
func isLegal(h History, order []int, before func(a, b int) bool) bool {
	values := map[string]string{"x": "0", "y": "0"}
	for i, op := range order {
		o := h.Ops[op]
		if (!o.Write && values[o.Key] != o.Value) || slices.ContainsFunc(order[i:], func(later int) bool { return before(later, op) }) {
			return false
		}
		values[o.Key] = o.Value
	}
	return true
}

// hasLegalOrder tries the permutations of the operations.
func hasLegalOrder(h History, order, rest []int, before func(a, b int) bool) bool {
	if !isLegal(h, order, before) {
		return false
	}
	for i, op := range rest {
		if hasLegalOrder(h, append(order, op), slices.Delete(slices.Clone(rest), i, i+1), before) {
			return true
		}
	}
	return len(rest) == 0
}

func programOrder(h History) func(a, b int) bool {
	return func(a, b int) bool { return a < b && h.Ops[a].Client == h.Ops[b].Client }
}

// isCausal follows the definition: some writes-into order lets each client serialize its view.
// sources holds a write, or -1, for the first operations.
func isCausal(h History, ops, sources []int) bool {
	if len(sources) < len(ops) {
		o := h.Ops[ops[len(sources)]]
		return ((o.Write || o.Value == "0") && isCausal(h, ops, append(sources, -1))) || (!o.Write && slices.ContainsFunc(ops, func(w int) bool {
			return h.Ops[w].Write && h.Ops[w].Key == o.Key && h.Ops[w].Value == o.Value && isCausal(h, ops, append(sources, w))
		}))
	}
	var causes [MaxOps][MaxOps]bool
	for range ops {
		for i, b := range ops {
			for _, a := range ops {
				causes[a][b] = programOrder(h)(a, b) || sources[i] == a || slices.ContainsFunc(ops, func(via int) bool { return causes[a][via] && causes[via][b] })
			}
		}
	}
	for client := range h.Clients {
		view := slices.DeleteFunc(slices.Clone(ops), func(op int) bool { return !h.Ops[op].Write && h.Ops[op].Client != client })
		if !hasLegalOrder(h, nil, view, func(a, b int) bool { return causes[a][b] }) {
			return false
		}
	}
	return true
}

func isLinearizable(h History, ops []int) bool {
	var events []porcupine.Operation
	for _, i := range ops {
		events = append(events, porcupine.Operation{ClientId: i, Input: h.Ops[i], Call: int64(h.Ops[i].Start), Return: int64(h.Ops[i].End)})
	}
	return porcupine.CheckOperations(porcupine.Model{
		Init: func() any { return [2]string{"0", "0"} },
		Step: func(state, input, _ any) (bool, any) {
			values, o := state.([2]string), input.(Op)
			ok := o.Write || values[o.Key[0]-'x'] == o.Value
			values[o.Key[0]-'x'] = o.Value
			return ok, values
		},
	}, events)
}

func TestCheckAgreesWithTheDefinitions(t *testing.T) {
	r := rand.New(rand.NewPCG(5, 5))
	classes := map[string]int{}
	for range testenv.Pick(1000, 10000) {
		h := randomHistory(r, 4+r.IntN(4))
		all := slices.Collect(h.filter(func(Op) bool { return true }).all())
		holds := []func(ops []int) bool{
			func(ops []int) bool { return isLinearizable(h, ops) },
			func(ops []int) bool { return hasLegalOrder(h, nil, ops, programOrder(h)) },
			func(ops []int) bool { return isCausal(h, ops, nil) },
		}
		class := ""
		for m, got := range h.Check() {
			class += got.Verdict.String()
			isOrdered := func(a, b int) bool { return programOrder(h)(a, b) || (m == 0 && h.Ops[a].End < h.Ops[b].Start) }
			switch want := verdict.Of(holds[m](all)); {
			case got.Verdict != want:
				t.Fatalf("%v: %v = %v, want %v", h.Ops, Model(m), got.Verdict, want)
			case want == verdict.No && holds[m](got.Conflict):
				t.Fatalf("%v: got the conflict %v, want one that is not %v", h.Ops, got.Conflict, Model(m))
			case want == verdict.Yes && got.Views == nil && (len(got.Order) != len(all) || !isLegal(h, got.Order, isOrdered)):
				t.Fatalf("%v: got the order %v, want a legal one", h.Ops, got.Order)
			}
			if cycle, _ := (&checker{History: h, model: Model(m)}).findCycle(1<<len(all) - 1); cycle != nil && got.Verdict == verdict.Yes {
				t.Fatalf("%v is %v: got the cycle %v, want none", h.Ops, Model(m), cycle)
			}
		}
		classes[class]++
	}
	if len(classes) != 4 {
		t.Errorf("got the classes %v, want all four", classes)
	}
}
