package quorum

import (
	"fmt"
	"iter"
	"slices"
	"strings"

	"synod/engine"
	"synod/internal/prose"
	"synod/quorum/version"
)

// newStrip declares the state grid: one column per written version, each to the right of the
// versions that its writer had seen.
func newStrip() *engine.Strip {
	return &engine.Strip{
		Axis: "version", InTime: true,
		Cells: func(n engine.Node) []engine.Cell {
			r := n.(replica)
			var out []engine.Cell
			for _, e := range r.store.list() {
				for _, c := range siblingCells(e.key, e.seat, e.object) {
					c.Volatile = !r.isOnDisk(e)
					out = append(out, c)
				}
			}
			return out
		},
		Lands:   messageCells,
		Known:   []string{"put"},
		Foot:    writeCell,
		After:   predecessorColumns,
		Way:     "written later",
		Shut:    supersededColumns,
		Note:    seenNote,
		Settled: "written",
		Shows:   []string{"store"},
		Covers: func(n engine.Node, field string) bool {
			return slices.ContainsFunc(n.(replica).store.list(), func(e entry) bool { return e.fieldID() == field })
		},
		Walk: lastKeyReplicas,
	}
}

// siblingCells returns one cell per sibling of o.
func siblingCells(key, seat string, o version.Object) []engine.Cell {
	out := make([]engine.Cell, len(o.Siblings))
	for i, s := range o.Siblings {
		text := seat
		if o.Clock == nil {
			text = joinWords(seat, s.Dot.String())
		}
		out[i] = engine.Cell{Key: joinWords(s.Value, key), Is: s.Value, Text: text}
	}
	return out
}

// seenNote formats the version vector of each key that a replica stores.
func seenNote(n engine.Node) string {
	var held []string
	store := n.(replica).store.list()
	for _, e := range store {
		if e.object.Clock == nil {
			continue
		}
		if key := e.key; len(store) > 1 {
			held = append(held, key)
		}
		held = append(held, n.(replica).formatContext(e.object.Clock))
	}
	if len(held) == 0 {
		return ""
	}
	return "context " + joinWords(held...)
}

// messageCells returns the versions that a message would store.
func messageCells(m *engine.Message) []engine.Cell {
	switch b := m.Body.(type) {
	case put:
		return siblingCells(b.key, b.seat, b.object)
	case repairPut:
		return siblingCells(b.key, b.seat, b.object)
	}
	return nil
}

// writeCell returns the cell at the foot of a write's column.
func writeCell(f engine.Fact) engine.Cell {
	w := parseWrite(f)
	saw := "empty context"
	if len(w.context) > 0 {
		saw = "context [" + prose.JoinFunc(w.context, " ", version.Dot.String) + "]"
	}
	return engine.Cell{Key: joinWords(w.value, f.Key), Is: w.value, Text: w.dot.String(), Label: saw}
}

// maxRecentWrites is more writes of a key than the grid has columns.
const maxRecentWrites = 48

// recentWrites yields the latest writes of a key, newest first.
func recentWrites(w *engine.World, key string) iter.Seq[engine.Fact] {
	return func(yield func(engine.Fact) bool) {
		left := maxRecentWrites
		for f := range w.Facts().With("put", key) {
			left--
			if !yield(f) || left == 0 {
				return
			}
		}
	}
}

// predecessorColumns returns the direct causal predecessors of a write: those in its context that
// no other write in the context had seen.
func predecessorColumns(w *engine.World, f engine.Fact) (keys []string) {
	var earlier version.Vector
	context := parseWrite(f).context
	for g := range recentWrites(w, f.Key) {
		if x := parseWrite(g); context.Covers(x.dot) {
			if !earlier.Covers(x.dot) {
				keys = append(keys, joinWords(x.value, g.Key))
			}
			earlier = earlier.Merge(x.context)
		}
	}
	return keys
}

// lastKeyReplicas returns the most recently written key and its replicas in ring order.
func lastKeyReplicas(w *engine.World) (string, []engine.NodeID) {
	for f := range w.Facts().Of("put") {
		for _, spec := range w.System().Nodes() {
			if r, ok := w.Node(spec.ID).(replica); ok {
				return f.Key, r.replicasOf(f.Key, r.latestView(w))
			}
		}
	}
	return "", nil
}

// supersededColumns returns the versions that a replica would reject because its object supersedes
// them.
func supersededColumns(w *engine.World, id engine.NodeID) (keys []string) {
	r := w.Node(id).(replica)
	for _, e := range r.store.list() {
		for f := range recentWrites(w, e.key) {
			x := parseWrite(f)
			holds := slices.ContainsFunc(e.object.Siblings, func(s version.Sibling) bool { return s.Value == x.value })
			if r.compareVersions && !holds && r.covers(e.object, version.Sibling{Value: x.value, Dot: x.dot}) {
				keys = append(keys, joinWords(x.value, e.key))
			}
		}
	}
	return keys
}

// replicaCaptions returns the captions beside a node: its open operations, the nodes it suspects,
// and a pending ring change.
func replicaCaptions(n engine.Node) (captions []string) {
	r := n.(replica)
	for i := range r.ops {
		op := &r.ops[i]
		what, _, _ := strings.Cut(op.describe(r.settings), ", ")
		switch x := r.firstUnmet(op); {
		case op.phase == answered:
			what += ", answered"
		case op.phase == repairing:
			what += fmt.Sprintf(", repaired %d of %d", r.countReceived(op, x), x.count)
		default:
			what += fmt.Sprintf(" %d of %d", r.countReceived(op, x), x.count)
		}
		captions = append(captions, what)
	}
	if len(r.suspects) > 0 {
		captions = append(captions, "suspects "+spaceList(r.suspects))
	}
	if r.change.isPending() {
		captions = append(captions, "waits for "+strings.Join(r.change.transfers, ", "))
	}
	return captions
}

// clientCaptions returns the captions beside a client: its request, its last result and its contexts.
func clientCaptions(n engine.Node) []string {
	captions := engine.Phrases("pending: {waits}", "result: {told}")(n)
	c := n.(client)
	if contexts := c.listContexts(); len(contexts) > 0 {
		format := func(k keyContext) string { return k.key + " " + c.formatContext(k.clock) }
		captions = append(captions, "context "+prose.JoinFunc(contexts, ", ", format))
	}
	return captions
}

func (m clientPut) Says() string { return "client-put " + m.key + " " + m.value }

func (m clientGet) Says() string { return "client-get " + m.key }

func (m put) Says() string { return "put " + m.object.Values() }

func (putAck) Says() string { return "ack" }

func (m get) Says() string { return "get " + m.key }

func (m getReply) Says() string { return "reply " + m.object.Values() }

func (m repairPut) Says() string { return "repair: " + m.object.Values() }

func (m putOK) Says() string {
	if m.mayShowOthers() {
		return "ok: " + m.object.Values()
	}
	return "ok"
}

func (m getOK) Says() string { return "reply: " + m.object.Values() }

func (m handoff) Says() string { return "handoff " + m.object.Values() }

func (handoffAck) Says() string { return "ack" }

func (m swap) Says() string { return "sync " + m.object.Values() }
