package replicas

import (
	"cmp"
	"slices"
	"strings"

	"synod/engine"
)

// process is a client with its own copy of the registers. All but its pending operation is on disk.
type process struct {
	*group  `state:"-"`
	index   int `state:"-"`
	copy    registers
	applied []int    // by process: the number of its writes in the copy
	waiting []update // received too early; sorted by operation
	writes  int      // the number of its own writes
	pending string   // the ID of the operation that waits for the primary
}

func (p process) AppendTo(b []byte) []byte { return engine.AppendState(b, p) }

func (p process) Fields() []engine.Field {
	return []engine.Field{{ID: "copy", Text: p.copy.String(), Durable: true}, {ID: "waiting", Text: p.formatWaiting(), Durable: true}}
}

func (p process) formatWaiting() string {
	var waiting []string
	for _, u := range p.waiting {
		waiting = append(waiting, u.assignment.String())
	}
	return cmp.Or(strings.Join(waiting, " "), "-")
}

func (p process) Step(in engine.Input, fx *engine.Effects) engine.Node {
	switch m := in.Body.(type) {
	case update:
		return p.onUpdate(m, fx)
	case readReply:
		return p.onReadReply(m, fx)
	}
	switch {
	case in.Kind != engine.Call:
		explainFault(in, fx)
		p.pending = ""
		return p
	case in.Op.Name == opWrite:
		return p.write(in.Op.ID, assignment{in.Op.Args[0], in.Op.Args[1]}, fx)
	}
	return p.read(in.Op.ID, in.Op.Args[0], fx)
}

// write sends a write to the primary, or applies it at once and tells the others.
func (p process) write(op string, a assignment, fx *engine.Effects) process {
	p.writes++
	if p.hasPrimary {
		fx.Why("send-write", a.String())
		fx.Send(primaryID, writeRequest{op, a, p.writes})
		p.pending = op
		return p
	}
	fx.Why("write-locally", a.String())
	p = p.apply(a, p.index)
	fx.Broadcast(slices.Delete(slices.Clone(p.processes), p.index, p.index+1), update{op, a, p.index, p.applied})
	fx.Return(op, engine.OK, "", "")
	return p
}

// read asks the primary, or answers from the process's own copy.
func (p process) read(op, key string, fx *engine.Effects) process {
	if p.readAtPrimary {
		fx.Why("send-read", key)
		fx.Send(primaryID, readRequest{op, key})
		p.pending = op
		return p
	}
	rule, value := "read-locally", assignment{key, p.copy.get(key)}
	if p.hasPrimary {
		rule = "read-at-primary"
	}
	fx.Why(rule, value.String())
	fx.Return(op, engine.OK, value.value, "")
	return p
}

func (p process) onReadReply(m readReply, fx *engine.Effects) process {
	if m.op != p.pending {
		fx.Why("ignore", "Its operation has already ended")
		return p
	}
	fx.Why("finish-read", m.assignment.String())
	fx.Return(m.op, engine.OK, m.value, "")
	p.pending = ""
	return p
}

// onUpdate applies the update when its turn has come, and then any that waited for it.
func (p process) onUpdate(m update, fx *engine.Effects) process {
	at, isKnown := slices.BinarySearchFunc(p.waiting, m, func(a, b update) int { return cmp.Compare(a.op, b.op) })
	switch {
	case isKnown || m.vector[m.writer] <= p.applied[m.writer]:
		fx.Why("ignore", "It is a duplicate")
		return p
	case !p.isReady(m):
		fx.Why("hold-back", m.assignment.String())
	}
	p.waiting = slices.Insert(slices.Clone(p.waiting), at, m)
	for i := slices.IndexFunc(p.waiting, p.isReady); i >= 0; i = slices.IndexFunc(p.waiting, p.isReady) {
		p = p.applyUpdate(p.waiting[i], fx)
		p.waiting = slices.Delete(p.waiting, i, i+1)
	}
	if len(p.waiting) == 0 {
		p.waiting = nil // so that equal states encode alike
	}
	return p
}

// isReady reports whether an update may be applied. The primary's order is always kept.
func (p process) isReady(m update) bool {
	return m.vector[m.writer] == p.applied[m.writer]+1 && (p.hasCausesOf(m) || (!p.hasPrimary && !p.waitForCauses))
}

// hasCausesOf reports whether the copy has the writes of other processes that come before an update.
func (p process) hasCausesOf(m update) bool {
	for i, count := range m.vector {
		if i != m.writer && count > p.applied[i] {
			return false
		}
	}
	return true
}

func (p process) applyUpdate(m update, fx *engine.Effects) process {
	switch {
	case m.op == p.pending:
		fx.Why("finish-write", m.assignment.String())
		fx.Return(m.op, engine.OK, "", "")
		p.pending = ""
	case p.hasCausesOf(m):
		fx.Why("apply", m.assignment.String())
	default:
		fx.Why("wait-for-causes", m.assignment.String())
	}
	return p.apply(m.assignment, m.writer)
}

func (p process) apply(a assignment, writer int) process {
	p.copy, p.applied = p.copy.with(a), slices.Clone(p.applied)
	p.applied[writer]++
	return p
}
