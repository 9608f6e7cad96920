package explore

import (
	"context"
	"errors"
	"fmt"
	"reflect"
	"slices"

	"synod/engine"
	"synod/internal/relay"
)

// A search computes the effect of each input on a host only once, and keeps one representative of
// all host values with the same encoding. This is sound only if nodes keep the contract of
// engine.Node, so a sample of steps is checked against it. A protocol that breaks the contract gets
// an error instead of a verdict.

// A worker checks its first checkFirstInputs inputs, then one in every checkInputEvery.
const (
	checkFirstInputs = 256
	checkInputEvery  = 32
)

// The symmetry check costs more. Of the sampled inputs, it covers those among the first
// symmetryFirstInputs, then those whose number is a multiple of symmetryInputEvery.
const (
	symmetryFirstInputs = 48
	symmetryInputEvery  = 8
)

// Up to maxDuplicates values are compared with their interned representatives, on up to
// maxDuplicateMessages messages each.
const (
	maxDuplicates        = 16
	maxDuplicateMessages = 64
)

// determinismChecker samples a worker's steps to verify that Step is pure and AppendTo complete.
type determinismChecker struct {
	inputs     int  // counted so far
	checkAll   bool // check every input
	disabled   bool // for tests: check no input until a trace fails to replay
	duplicates []duplicate
}

// duplicate is a host value that has the same encoding as an interned one but is not deeply equal
// to it.
type duplicate struct {
	interned uint32
	value    engine.Host
}

// sampleNext counts an input and reports whether it should be checked.
func (d *determinismChecker) sampleNext() bool {
	d.inputs++
	return d.isSampled()
}

// isSampled reports whether the input counted last should be checked.
func (d *determinismChecker) isSampled() bool {
	return !d.disabled && (d.checkAll || d.inputs <= checkFirstInputs || d.inputs%checkInputEvery == 0)
}

// stepChecked runs step on an interned host value. For sampled inputs it also verifies that step
// leaves its argument unchanged and gives the same result twice.
func (wk *worker) stepChecked(host uint32, c engine.Choice, step func(engine.Host) (engine.Local, error)) (engine.Local, error) {
	h := wk.pool.hosts.at(host)
	if !wk.checker.sampleNext() {
		return step(h.value)
	}
	before := wk.pool.checker.AppendHost(nil, h.host, h.value)
	result, err := step(h.value)
	if err != nil {
		return result, err
	}
	if !slices.Equal(before, wk.pool.checker.AppendHost(nil, h.host, h.value)) {
		return result, fmt.Errorf("%s modifies its input node; Step must return a modified copy, and must copy a slice before changing it",
			c.Line())
	}
	again, err := step(h.value)
	if err != nil || !wk.sameOutcome(h.host, result, again) {
		return result, fmt.Errorf("%s is not deterministic; Step may depend only on the node and the input%s",
			c.Line(), wk.describeDifference(h.host, result.Host, again.Host))
	}
	var id uint32
	id, wk.scratch = wk.pool.internHost(wk.lab, h.host, result.Host, wk.scratch)
	if kept := wk.pool.hosts.at(id).value; len(wk.checker.duplicates) < maxDuplicates && !reflect.DeepEqual(kept, result.Host) {
		wk.checker.duplicates = append(wk.checker.duplicates, duplicate{id, result.Host})
	}
	return result, nil
}

// checkSymmetry verifies, for sampled inputs, that a step commutes with a renaming of
// interchangeable nodes, as symmetry reduction requires. m is the delivered message, or nil.
func (wk *worker) checkSymmetry(host uint32, c engine.Choice, m *engine.Message, result *engine.Local) error {
	s, h := wk.symmetry, wk.pool.hosts.at(host)
	if s == nil || !wk.checker.isSampled() ||
		(wk.checker.inputs > symmetryFirstInputs && wk.checker.inputs%symmetryInputEvery != 0 && !wk.checker.checkAll) {
		return nil
	}
	renaming := s.renamings[1+wk.checker.inputs%(len(s.renamings)-1)]
	if wk.lab.Even(renaming, h.host, h.value, c, m, result) {
		return nil
	}
	return &reductionError{
		reason:  fmt.Sprintf("%s, but '%s' has a different result when they are renamed", descSymmetry, c.Line()),
		disable: func(r *Reductions) { r.Symmetry = false },
	}
}

// verifyEncodings checks that each duplicate reacts like its interned representative, to the host's
// own choices and to messages that the search has seen. It runs before any verdict is reported.
func (wk *worker) verifyEncodings() error {
	for _, t := range wk.checker.duplicates {
		h := wk.pool.hosts.at(t.interned)
		for _, c := range h.choices {
			if err := wk.compareDuplicate(h, t.value, c,
				func(v engine.Host) (engine.Local, error) { return wk.lab.Take(h.host, v, c) }); err != nil {
				return err
			}
		}
		left := maxDuplicateMessages
		for _, pk := range *wk.pool.packets.vals.Load() {
			if m := pk.queue[0]; pk.to == h.host && !h.down && left > 0 {
				left--
				if err := wk.compareDuplicate(h, t.value, m.Choice(engine.DeliverMsg),
					func(v engine.Host) (engine.Local, error) { return wk.lab.Deliver(h.host, v, m) }); err != nil {
					return err
				}
			}
		}
	}
	return nil
}

// compareDuplicate gives one input to an interned value and to its duplicate, and returns an error
// if the outcomes differ.
func (wk *worker) compareDuplicate(kept *hostValue, value engine.Host, c engine.Choice,
	step func(engine.Host) (engine.Local, error)) error {
	one, err := step(kept.value)
	other, otherErr := step(value)
	if (err == nil) == (otherErr == nil) && (err != nil || wk.sameOutcome(kept.host, one, other)) {
		return nil
	}
	return fmt.Errorf("%s behaves differently on two states with equal encodings; AppendTo omits part of the state%s",
		c.Line(), wk.describeDifference(kept.host, kept.value, value))
}

// sameOutcome reports whether two steps of host i agree on the new value, the messages, the facts
// and the client responses.
func (wk *worker) sameOutcome(i int, a, b engine.Local) bool {
	alike := func(x, y *engine.Message) bool { return x.Same(y) }
	return wk.pool.sameHost(i, a.Host, b.Host) &&
		slices.EqualFunc(a.Sent, b.Sent, alike) && slices.Equal(a.Seen, b.Seen) && a.TellsAs(&b)
}

// sameHost reports whether the search treats two values of host i as equal.
func (p *pool) sameHost(i int, a, b engine.Host) bool {
	return slices.Equal(p.checker.AppendHost(nil, i, p.pruneHost(i, a)), p.checker.AppendHost(nil, i, p.pruneHost(i, b)))
}

// describeDifference names the fields in which two values of host i differ.
func (wk *worker) describeDifference(i int, a, b engine.Host) string {
	sys, checker := wk.pool.sys, wk.pool.checker
	for _, id := range sys.NodesOn(sys.Hosts()[i]) {
		if diff := checker.DescribeDifference(id, checker.NodeIn(i, a, id), checker.NodeIn(i, b, id)); diff != "" {
			return diff
		}
	}
	return ""
}

// diagnoseBadTrace explains a trace that does not replay. It repeats the search with every input
// checked, to find the node that breaks its contract.
func (s *search) diagnoseBadTrace(ctx context.Context, traceErr error) error {
	o := s.opts
	o.Progress, o.Rest, o.Workers = nil, nil, 1
	o.Depth, o.checker = s.report.Whole+1, determinismChecker{checkAll: true}
	again, err := newSearch(s.start, o)
	if err != nil {
		return errors.Join(traceErr, err)
	}
	if err = again.run(ctx); err != nil {
		return err
	}
	return fmt.Errorf("%w; a node is not deterministic, or its AppendTo omits part of the state", traceErr)
}

// recoverPanic turns a panic into *err. It is deferred wherever a search calls protocol code.
func recoverPanic(err *error) {
	if p := recover(); p != nil {
		*err = fmt.Errorf("the model checker stopped with %s", relay.Panicked(p))
	}
}
