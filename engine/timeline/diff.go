package timeline

import (
	"slices"

	"synod/engine"
)

// Difference lists the differences between two points, which may belong to different configurations
// or protocols. In each pair, index 0 is the left side and index 1 the right.
type Difference struct {
	Nodes []NodeDifference
	// The messages in flight, facts, violated properties and cut links that only one side has.
	Flight [2][]*engine.Message
	Facts  [2][]engine.Fact
	Broken [2][]string // property IDs
	Cuts   [2][][2]engine.HostID
	Ops    [2][]*engine.Op // operations that only this side has, or whose arguments or response differ
}

// NodeDifference describes a node that differs between the two sides.
type NodeDifference struct {
	ID     engine.NodeID
	Only   int // 1 if the node exists only on the left, 2 if only on the right, otherwise 0
	Up     [2]bool
	Fields []FieldDifference
	Timers bool // the armed timers differ
}

// FieldDifference is a field whose text differs between the two sides.
type FieldDifference struct {
	ID   string
	Text [2]string // "" if the field is missing or empty
}

// Differ returns the differences between two points.
func Differ(left, right *Point) Difference {
	a, b := left.State(), right.State()
	d := Difference{Nodes: diffNodes(a, b)}
	d.Flight = [2][]*engine.Message{messagesOnlyIn(a, b), messagesOnlyIn(b, a)}
	d.Facts = [2][]engine.Fact{factsOnlyIn(a, b), factsOnlyIn(b, a)}
	for i, p := range [2]*Point{left, right} {
		other := [2]*Point{right, left}[i].violatedProperties()
		d.Broken[i] = slices.DeleteFunc(p.violatedProperties(), func(id string) bool { return slices.Contains(other, id) })
	}
	d.Ops = [2][]*engine.Op{opsOnlyIn(a, b), opsOnlyIn(b, a)}
	cuts := [2][][2]engine.HostID{a.Cuts(), b.Cuts()}
	for i := range cuts {
		for _, c := range cuts[i] {
			if !slices.Contains(cuts[1-i], c) {
				d.Cuts[i] = append(d.Cuts[i], c)
			}
		}
	}
	return d
}

// None reports whether there are no differences.
func (d *Difference) None() bool {
	n := len(d.Nodes)
	for i := range 2 {
		n += len(d.Flight[i]) + len(d.Facts[i]) + len(d.Broken[i]) + len(d.Cuts[i]) + len(d.Ops[i])
	}
	return n == 0
}

// Node returns the differences of one node, or nil if there are none.
func (d *Difference) Node(id engine.NodeID) *NodeDifference {
	for i := range d.Nodes {
		if d.Nodes[i].ID == id {
			return &d.Nodes[i]
		}
	}
	return nil
}

func diffNodes(a, b *engine.World) []NodeDifference {
	var out []NodeDifference
	for _, n := range a.System().Nodes() {
		if b.Node(n.ID) == nil {
			out = append(out, NodeDifference{ID: n.ID, Only: 1})
		} else if d := diffNode(a, b, n.ID); d.Up[0] != d.Up[1] || d.Timers || len(d.Fields) > 0 {
			out = append(out, d)
		}
	}
	for _, n := range b.System().Nodes() {
		if a.Node(n.ID) == nil {
			out = append(out, NodeDifference{ID: n.ID, Only: 2})
		}
	}
	return out
}

func diffNode(a, b *engine.World, id engine.NodeID) NodeDifference {
	d := NodeDifference{ID: id, Up: [2]bool{a.Up(id), b.Up(id)}, Timers: !slices.Equal(a.Timers(id), b.Timers(id))}
	left, right := a.Node(id).Fields(), b.Node(id).Fields()
	leftTexts, rightTexts := fieldTexts(left), fieldTexts(right)
	for _, f := range left {
		if text := rightTexts[f.ID]; !equalFieldText(text, f.Text) {
			d.Fields = append(d.Fields, FieldDifference{f.ID, [2]string{f.Text, text}})
		}
	}
	for _, f := range right {
		if _, shared := leftTexts[f.ID]; !shared && !equalFieldText(f.Text, "") {
			d.Fields = append(d.Fields, FieldDifference{f.ID, [2]string{"", f.Text}})
		}
	}
	return d
}

// equalFieldText reports whether two field texts are equal, treating "-" as empty.
func equalFieldText(a, b string) bool {
	return a == b || ((a == "" || a == "-") && (b == "" || b == "-"))
}

// fieldTexts returns the texts of fields by ID. A long log has thousands.
func fieldTexts(fields []engine.Field) map[string]string {
	texts := make(map[string]string, len(fields))
	for _, f := range slices.Backward(fields) {
		texts[f.ID] = f.Text
	}
	return texts
}

// messagesOnlyIn returns the multiset difference of the messages in flight in a and in b.
func messagesOnlyIn(a, b *engine.World) []*engine.Message {
	var out []*engine.Message
	there := slices.Clone(b.Flight())
	for _, e := range a.Flight() {
		c := e.Choice(engine.DeliverMsg)
		i := slices.IndexFunc(there, func(o engine.Envelope) bool {
			return o.Message == e.Message || o.Choice(engine.DeliverMsg) == c
		})
		if i < 0 {
			out = append(out, e.Message)
		} else {
			there = slices.Delete(there, i, i+1)
		}
	}
	return out
}

func factsOnlyIn(a, b *engine.World) []engine.Fact {
	var out []engine.Fact
	facts, other := a.Facts(), b.Facts()
	for _, k := range a.System().Protocol().Facts {
		for f := range facts.Of(k.ID) {
			if !other.Has(f) {
				out = append(out, f)
			}
		}
	}
	return out
}

// opsOnlyIn returns the operations of a that b lacks, or has with other arguments or another
// response.
func opsOnlyIn(a, b *engine.World) []*engine.Op {
	if a.History().Len() == 0 {
		return nil
	}
	there := map[string]*engine.Op{}
	for _, op := range b.History().Ops() {
		there[op.ID] = op
	}
	var out []*engine.Op
	for _, op := range a.History().Ops() {
		o := there[op.ID]
		if o != op && (o == nil || o.Name != op.Name || !slices.Equal(o.Args, op.Args) || o.Outcome != op.Outcome || o.Value != op.Value) {
			out = append(out, op)
		}
	}
	return out
}

// violatedProperties returns the IDs of the properties that were violated up to p.
func (p *Point) violatedProperties() []string {
	var out []string
	for i, prop := range p.State().System().Properties() {
		if p.Score[i].Broken != "" {
			out = append(out, prop.ID)
		}
	}
	return out
}
