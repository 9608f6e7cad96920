package practice

import (
	"cmp"
	"fmt"
	"math/rand/v2"
	"slices"
	"strconv"
	"strings"

	"synod/internal/consistency"
	"synod/internal/consistency/verdict"
	"synod/ui/internal/feature/solver/answer"
	"synod/ui/internal/feature/solver/textbook/notation"
)

// modelOptions is indexed by consistency.Model, with one more for a history that has no model.
var modelOptions = []string{"linearizability", "sequential consistency", "causal consistency", "none of these"}

// randomHistory returns a short history in which all times differ, every write has its own value,
// and no read returns a value before it is written.
func randomHistory(r *rand.Rand) consistency.History {
	h := consistency.History{Timed: true, Initial: map[string]string{"x": "0", "z": "0"}}
	for i := range 3 + r.IntN(2) {
		h.Clients = append(h.Clients, fmt.Sprint("C", i+1))
	}
	keys, written := []string{"x", "z"}[:1+r.IntN(2)], map[string]int{} // Moodle shows "(y)" as an icon
	running := make([]*consistency.Op, len(h.Clients))
	for now, started, total := 0.0, 0, 5+r.IntN(3); len(h.Ops) < total; now++ {
		client := r.IntN(len(h.Clients))
		switch op := running[client]; {
		case op != nil:
			op.End = now
			if !op.Write {
				op.Value = strconv.Itoa(max(0, written[op.Key]-r.IntN(3)*r.IntN(2)))
			}
			h.Ops, running[client] = append(h.Ops, *op), nil
		case started < total:
			op = &consistency.Op{Client: client, Key: pick(r, keys), Write: started == 0 || r.IntN(5) < 2, Start: now}
			if op.Write {
				written[op.Key]++
				op.Value = strconv.Itoa(written[op.Key])
			}
			running[client], started = op, started+1
		}
	}
	slices.SortStableFunc(h.Ops, func(a, b consistency.Op) int { return a.Client - b.Client })
	return h
}

// isLegalBy reports whether each read returns the last write if operations take effect at a time.
func isLegalBy(h consistency.History, time func(consistency.Op) float64) bool {
	values := map[string]string{}
	for _, o := range slices.SortedFunc(slices.Values(h.Ops), func(a, b consistency.Op) int { return cmp.Compare(time(a), time(b)) }) {
		if o.Write {
			values[o.Key] = o.Value
		} else if o.Value != cmp.Or(values[o.Key], h.Initial[o.Key]) {
			return false
		}
	}
	return true
}

// holdsForEachReader reports whether the history has the model when only one group of reads is kept
// at a time. group tells the groups apart.
func holdsForEachReader(h consistency.History, m consistency.Model, group func(i int) int) bool {
	for i, read := range h.Ops {
		part := h
		part.Ops = nil
		for j, o := range h.Ops {
			if o.Write || group(j) == group(i) {
				part.Ops = append(part.Ops, o)
			}
		}
		if !read.Write && part.Decide(m) != verdict.Yes {
			return false
		}
	}
	return true
}

// findTrap returns a misconception about a history whose strongest model is known, and the model
// that it leads to. The misconception is empty if none applies.
func findTrap(h consistency.History, strongest int, preferFirst bool) (misconception string, model int) {
	switch strongest {
	case 0:
		if !isLegalBy(h, func(o consistency.Op) float64 { return o.Start }) && !isLegalBy(h, func(o consistency.Op) float64 { return o.End }) {
			return "an operation takes effect when it is called, or when it returns", 1
		}
	case 1:
		if holdsForEachReader(h, consistency.Linearizable, func(i int) int { return i }) {
			return "each read may choose for itself between the last finished write and the writes that it overlaps", 0
		} else if !preferFirst {
			return "a stale read also breaks sequential consistency", 2
		}
	case 2:
		return "sequential consistency lets each client have its own order of the writes", 1
	case 3:
		if holdsForEachReader(h, consistency.Sequential, func(i int) int { return h.Ops[i].Client }) {
			return "only writes of the same client are causally related", 2
		}
	}
	return "", 0
}

func askModel(r *rand.Rand, variant int) *Question {
	h, strongest := randomHistory(r), variant%len(modelOptions)
	for client := range h.Clients {
		if !slices.ContainsFunc(h.Ops, func(o consistency.Op) bool { return o.Client == client }) {
			return nil
		}
	}
	if (strongest > 0 && h.Decide(consistency.Model(strongest-1)) != verdict.No) ||
		(strongest < 3 && h.Decide(consistency.Model(strongest)) != verdict.Yes) {
		return nil
	}
	misconception, trap := findTrap(h, strongest, variant/outcomes%2 == 0)
	if misconception == "" {
		return nil
	}
	results := h.Check()
	explain := func(m int) string {
		s := answer.Consistency(h, results, consistency.Model(m))
		return s.Question + " " + s.Answer + " " + strings.Join(s.Details, "; ") + "."
	}
	q := &Question{Problem: &notation.Problem{Kind: notation.History, History: h},
		Prompt: "Each bar runs from the call of an operation to its return. W(x)1 writes 1 to x, and R(x)1 reads 1 from x. Registers start at 0, and causal consistency means causal memory. Which is the strongest model that allows this history?"}
	for m := max(strongest-1, 0); m <= min(strongest, 2); m++ {
		q.Explanation = append(q.Explanation, explain(m))
	}
	for m, text := range modelOptions {
		o := Option{Text: text, IsRight: m == strongest}
		if m != strongest {
			o.Reason = explain(min(m, strongest))
		}
		if m == trap {
			o.Misconception = misconception
		}
		q.Options = append(q.Options, o)
	}
	return q
}
