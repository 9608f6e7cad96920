package subprocess

import (
	"slices"
	"strings"

	"synod/presets/maelstrom"
)

// exactDepth is the length of the input histories up to which each side query gets a process that has
// seen no other. That costs a replay for each step, so a long run uses probes instead.
const exactDepth = 32

// probe is a second process of a node, which gets the node's inputs and all its side queries.
type probe struct {
	at       *maelstrom.Place
	proc     *process
	diverged bool // a side query has changed one of its later responses
}

// addProbe makes a process that has answered a side query after a history the probe of its node.
func (p *Programs) addProbe(at *maelstrom.Place, proc *process) {
	p.probes = append(p.probes, &probe{at: at, proc: proc})
	if len(p.probes) > len(p.nodes) {
		p.probes[0].proc.destroy()
		p.probes = slices.Delete(p.probes, 0, 1)
	}
}

// takeProbe removes and returns the probe that is closest before a history, and the inputs that it
// lacks, last first. The probe is nil if there is none.
func (p *Programs) takeProbe(at *maelstrom.Place) (found *probe, todo []*maelstrom.Place) {
	for ; at != nil; at = at.Before {
		if i := slices.IndexFunc(p.probes, func(s *probe) bool { return s.at.Sum == at.Sum }); i >= 0 {
			found = p.probes[i]
			p.probes = slices.Delete(p.probes, i, i+1)
			return found, todo
		}
		todo = append(todo, at)
	}
	return nil, nil
}

// askProbe returns a probe's response to a side query. It returns false if there is no probe, or if the
// response has a value that earlier side queries may have changed.
func (p *Programs) askProbe(query *maelstrom.Place) (a maelstrom.Answer, answered bool) {
	if !query.Aside {
		return a, false
	}
	s, todo := p.takeProbe(query.Before)
	if s == nil {
		return a, false
	}
	for _, at := range slices.Backward(slices.Insert(todo, 0, query)) {
		var err error
		if a, err = p.deliver(s.proc, at); err != nil {
			s.proc.destroy()
			return a, false
		}
		if was, known := p.memory.Recall(at); known && diffAnswers(was, a) != "" {
			s.diverged = true
		}
	}
	hasValue := slices.ContainsFunc(a.Out, func(line string) bool { return strings.HasPrefix(maelstrom.Words(line), "read_ok to c") })
	if a.Ended != "" || (s.diverged && hasValue) {
		s.proc.destroy()
		return a, false
	}
	s.at = query.Before
	p.probes = append(p.probes, s)
	return a, true
}
