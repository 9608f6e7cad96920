package consistency

import (
	"fmt"
	"math/bits"
	"slices"
)

// Constraint states that one operation must come before another, and why.
type Constraint struct {
	Before, After int
	Reason        string
}

// constraints is a graph of what must come before what.
type constraints struct {
	History
	ops     opSet
	before  precedence
	reasons map[[2]int]string
}

// findCycle derives ordering constraints as one would by hand, and returns a shortest cycle among
// them, or nil. Under causal consistency it also returns the client in whose view the cycle is.
// Reads whose value has several possible sources yield no constraints.
func (c *checker) findCycle(ops opSet) (cycle []Constraint, viewer int) {
	if c.model != Causal {
		return c.newConstraints(ops).saturate(ops), -1
	}
	for client := range c.Clients {
		if cycle := c.newConstraints(ops).saturate(ops & c.viewOf(client)); cycle != nil {
			return cycle, client
		}
	}
	return nil, -1
}

// newConstraints returns the model's own order, and each write before the reads of its value.
func (c *checker) newConstraints(ops opSet) *constraints {
	g := &constraints{c.History, ops, make(precedence, len(c.Ops)), map[[2]int]string{}}
	base := c.baseOrder(c.model)
	for i := range ops.all() {
		if write, ok := g.findSource(i); ok && write >= 0 {
			g.add(write, i, "the read returns the value of that write")
		}
		for j := range (base[i] & ops).all() {
			if c.Ops[j].Client == c.Ops[i].Client {
				g.add(j, i, "program order")
			} else {
				g.add(j, i, "it returned before the other was called")
			}
		}
	}
	return g
}

func (g *constraints) add(before, after int, reason string) {
	if !g.before[after].has(before) {
		g.before[after] |= single(before)
		g.reasons[[2]int{before, after}] = reason
	}
}

// findSource returns the only write that an operation can have read from, or -1 for the initial
// value. ok is false for a write, and if there is not exactly one source.
func (g *constraints) findSource(op int) (write int, ok bool) {
	read := g.Ops[op]
	writes := g.writesOf(read) & g.ops
	if g.readsInitial(read) {
		return -1, !read.Write && writes == 0
	}
	return bits.TrailingZeros64(uint64(writes)), !read.Write && bits.OnesCount64(uint64(writes)) == 1
}

// saturate adds what follows from the reads of a view until there is a cycle, which it returns, or
// nothing new.
func (g *constraints) saturate(view opSet) []Constraint {
	for known := -1; known < len(g.reasons); {
		known = len(g.reasons)
		if cycle := g.shortestCycle(); cycle != nil {
			return cycle
		}
		earlier := g.before.closure(g.ops)
		for read := range view.all() {
			if source, ok := g.findSource(read); ok {
				g.excludeOtherWrites(read, source, earlier)
			}
		}
	}
	return nil
}

// excludeOtherWrites keeps the other writes to a register out from between a read and its source.
func (g *constraints) excludeOtherWrites(read, source int, earlier precedence) {
	r := g.Ops[read]
	others := g.ops & g.filter(func(o Op) bool { return o.Write && o.Key == r.Key && o.Value != r.Value })
	for write := range others.all() {
		switch value := g.Ops[write].Value; {
		case source < 0:
			g.add(read, write, "the read returns the initial value")
		case earlier[write].has(source):
			g.add(read, write, fmt.Sprintf("the read returns %s, and %s is written after %[1]s", r.Value, value))
		case earlier[read].has(write):
			g.add(write, source, fmt.Sprintf("%s comes after the write of %s, but returns %s", g.Label(read), value, r.Value))
		}
	}
}

func (g *constraints) shortestCycle() (shortest []Constraint) {
	earlier := g.before.closure(g.ops)
	for op := range g.ops.all() {
		if !earlier[op].has(op) {
			continue
		}
		if cycle := g.cycleThrough(op); shortest == nil || len(cycle) < len(shortest) {
			shortest = cycle
		}
	}
	return shortest
}

// cycleThrough returns a shortest cycle through an operation that is on one.
func (g *constraints) cycleThrough(start int) (cycle []Constraint) {
	next := slices.Repeat([]int{-1}, len(g.Ops))
	for queue := []int{start}; next[start] < 0; queue = queue[1:] {
		for op := range g.before[queue[0]].all() {
			if next[op] < 0 {
				next[op], queue = queue[0], append(queue, op)
			}
		}
	}
	for op := start; op != start || cycle == nil; op = next[op] {
		cycle = append(cycle, Constraint{op, next[op], g.reasons[[2]int{op, next[op]}]})
	}
	return cycle
}
