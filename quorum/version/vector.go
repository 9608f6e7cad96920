package version

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"synod/engine"
)

// Dot identifies one write of a key: the Count-th by Node. With LastWriter, Count is a timestamp
// issued by Node.
type Dot struct {
	Node  engine.NodeID
	Count int
}

func (d Dot) String() string { return string(d.appendText(nil)) }

func (d Dot) appendText(b []byte) []byte {
	return strconv.AppendInt(append(append(b, d.Node...), ':'), int64(d.Count), 10)
}

// isAfter compares timestamps and breaks ties by node name.
func (d Dot) isAfter(o Dot) bool {
	return cmp.Or(cmp.Compare(d.Count, o.Count), cmp.Compare(d.Node, o.Node)) > 0
}

// prime marks each new identity of a node.
const prime = "'"

// Identity returns the name under which a node counts its writes once it has lost its counters that many times:
// dev2, then dev2', then with two primes.
func Identity(node engine.NodeID, losses int) engine.NodeID {
	return node + engine.NodeID(strings.Repeat(prime, losses))
}

// NodeOf returns the node that writes under an identity.
func NodeOf(identity engine.NodeID) engine.NodeID {
	return engine.NodeID(strings.TrimRight(string(identity), prime))
}

// Vector is a version vector: for each node, the number of its writes in a version's causal past.
// It is sorted by node and has no zero entries.
//
// Source: Parker et al., Detection of Mutual Inconsistency, 1983; as used in Dynamo §4.4.
type Vector []Dot

// At returns the counter of node n, or 0.
func (v Vector) At(n engine.NodeID) int {
	for _, d := range v {
		if d.Node == n {
			return d.Count
		}
	}
	return 0
}

// latestOf returns the counter of the latest identity of a node that v has, or else a zero counter.
func (v Vector) latestOf(node engine.NodeID) Dot {
	for _, d := range slices.Backward(v) { // a later identity sorts last
		if NodeOf(d.Node) == node {
			return d
		}
	}
	return Dot{Node: node}
}

// Covers reports whether v includes the write d.
func (v Vector) Covers(d Dot) bool { return v.At(d.Node) >= d.Count }

// Descends reports whether v includes every write in o.
func (v Vector) Descends(o Vector) bool {
	return !slices.ContainsFunc(o, func(d Dot) bool { return !v.Covers(d) })
}

// Concurrent reports whether neither vector descends from the other.
func (v Vector) Concurrent(o Vector) bool { return !v.Descends(o) && !o.Descends(v) }

// Merge returns the pointwise maximum of v and o.
func (v Vector) Merge(o Vector) Vector {
	out := v
	for _, d := range o {
		if !out.Covers(d) {
			out = out.With(d)
		}
	}
	return out
}

// Bump returns a copy of v with the counter of n incremented.
func (v Vector) Bump(n engine.NodeID) Vector { return v.With(Dot{n, v.At(n) + 1}) }

// With returns a copy of v with the counter of d.Node set to d.Count.
func (v Vector) With(d Dot) Vector {
	i, found := slices.BinarySearchFunc(v, d.Node, func(e Dot, n engine.NodeID) int { return cmp.Compare(e.Node, n) })
	if found {
		v = slices.Clone(v)
		v[i] = d
		return v
	}
	return slices.Insert(slices.Clone(v), i, d)
}

// String formats the vector as "{dev1:2 dev3:1}".
func (v Vector) String() string { return string(v.appendText(nil)) }

func (v Vector) appendText(b []byte) []byte {
	b = append(b, '{')
	for i, d := range v {
		if i > 0 {
			b = append(b, ' ')
		}
		b = d.appendText(b)
	}
	return append(b, '}')
}

// Ahead returns the entries of v that o does not cover.
func (v Vector) Ahead(o Vector) []Dot {
	var out []Dot
	for _, d := range v {
		if !o.Covers(d) {
			out = append(out, d)
		}
	}
	return out
}

// AppendTo appends the canonical encoding of v to b.
func (v Vector) AppendTo(b []byte) []byte {
	b = engine.AppendInt(b, int64(len(v)))
	for _, d := range v {
		b = d.appendTo(b)
	}
	return b
}

func (d Dot) appendTo(b []byte) []byte {
	return engine.AppendInt(engine.AppendString(b, string(d.Node)), int64(d.Count))
}
