// Package consistency decides whether a history of reads and writes is linearizable, sequentially
// consistent or causally consistent. It gives an order of the operations, or a conflict.
//
// The three models share one search, which differs only in the order that it must respect. Package
// engine/history checks the histories of runs, and knows only linearizability.
package consistency

import (
	"iter"
	"math"
	"math/bits"
	"slices"
)

// Limits of the checks.
const (
	// MaxOps is the length of the longest history.
	MaxOps = 64
	// MaxSteps is the number of partial orders that one check tries before it gives up.
	MaxSteps = 300_000
)

// Pending is the End of a write that never returned. It may take effect at any later time, or never.
const Pending = math.MaxFloat64

// Op is a read or write of one register.
type Op struct {
	Client     int
	Write      bool
	Key, Value string  // Value is what was written, or what the read returned
	Start, End float64 // if the history is timed
}

// History is what some clients did. The operations of each client are in program order.
type History struct {
	Clients []string
	Ops     []Op
	Timed   bool
	Initial map[string]string // by key
}

// Format returns an operation such as "W(x)1".
func (o Op) Format() string {
	if o.Write {
		return "W(" + o.Key + ")" + o.Value
	}
	return "R(" + o.Key + ")" + o.Value
}

// Label returns the operation with its client, such as "C1:W(x)1".
func (h History) Label(op int) string { return h.Clients[h.Ops[op].Client] + ":" + h.Ops[op].Format() }

// Keys returns the registers in order of appearance.
func (h History) Keys() (keys []string) {
	for _, o := range h.Ops {
		if !slices.Contains(keys, o.Key) {
			keys = append(keys, o.Key)
		}
	}
	return keys
}

// opSet is a set of operations, by index.
type opSet uint64

func single(op int) opSet { return 1 << op }

func (s opSet) has(op int) bool { return s&single(op) != 0 }

func (s opSet) all() iter.Seq[int] {
	return func(yield func(int) bool) {
		for ; s != 0 && yield(bits.TrailingZeros64(uint64(s))); s &= s - 1 {
		}
	}
}

// filter returns the operations for which keep returns true.
func (h History) filter(keep func(Op) bool) (s opSet) {
	for i, o := range h.Ops {
		if keep(o) {
			s |= single(i)
		}
	}
	return s
}

// writesOf returns the writes whose value the read returned.
func (h History) writesOf(read Op) opSet {
	return h.filter(func(o Op) bool { return o.Write && o.Key == read.Key && o.Value == read.Value })
}

func (h History) readsInitial(read Op) bool { return read.Value == h.Initial[read.Key] }

// viewOf returns the operations that a client must order under causal consistency: its own, and
// all writes.
func (h History) viewOf(client int) opSet {
	return h.filter(func(o Op) bool { return o.Write || o.Client == client })
}

// precedence holds for each operation those that must come before it.
type precedence []opSet

// baseOrder returns the program order and, for linearizability, the real-time order. Intervals that
// only touch are not ordered.
func (h History) baseOrder(m Model) precedence {
	p := make(precedence, len(h.Ops))
	for i, a := range h.Ops {
		for j, b := range h.Ops {
			if (a.Client == b.Client && j < i) || (m == Linearizable && h.Timed && b.End < a.Start) {
				p[i] |= single(j)
			}
		}
	}
	return p
}

// closure returns the transitive closure of the order on some operations.
func (p precedence) closure(ops opSet) precedence {
	p = slices.Clone(p)
	for via := range ops.all() {
		for i := range ops.all() {
			if p[i].has(via) {
				p[i] |= p[via] & ops
			}
		}
	}
	return p
}
