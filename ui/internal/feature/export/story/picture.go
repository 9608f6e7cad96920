package story

import (
	"cmp"
	"slices"
	"sort"

	"synod/engine"
	"synod/engine/script"
	"synod/engine/timeline"
	"synod/internal/prose"
	"synod/ui/internal/narrate/recap"
	"synod/ui/internal/picture/history"
	"synod/ui/internal/session/whatif"
)

// This file chooses the history that a closing draws.

// drawFinding returns the history that shows a finding, or nil if the protocol has none or the cluster shows it better.
func (e *ending) drawFinding(f recap.Finding) *history.Picture {
	switch {
	case !e.hasHistory, f.Kind == recap.Blocked && hasClients(e.w.System()):
		return nil
	case f.IsViolation(), f.Kind == recap.StaleRead:
		return e.drawHarm(f)
	case f.Kind == recap.LostWrite && f.Request != nil, f.Kind == recap.Overwritten, f.Kind == recap.Siblings:
		return history.Of(history.View{At: e.end, Key: keyOf(f.Request[0]), OmitsVerdict: true})
	}
	return e.drawHistory()
}

// drawHarm returns the history of a violation or a stale read.
func (e *ending) drawHarm(f recap.Finding) *history.Picture {
	at := f.At

	// The history stops before the next request or response, which would push the evidence out of the table.
	view := history.View{At: e.end, Key: findKeyAt(at), OmitsVerdict: true}
	for p := e.end; hasClients(e.w.System()) && p.Step > at.Step; p = p.Parent {
		if p.Choice.Verb == engine.CallOp || e.isResponse(p) {
			view.At = p.Parent
		}
	}
	if f.Request != nil && e.isRead(f.Request[0]) {
		view.Name = history.NameOfTable(at) // a graph of versions explains no read
	}
	return history.Of(view)
}

// findKeyAt returns the key that a store's history shows at p, or "".
func findKeyAt(p *timeline.Point) string { return history.Of(history.View{At: p}).Chart().Key }

// drawHistory returns the history of the requests that show what the faults did, or else of the last response. It stops
// after them, since automatic clients go on. It is nil if the protocol has none.
func (e *ending) drawHistory() *history.Picture {
	if !e.hasHistory {
		return nil
	}
	shown := e.listAffected()
	if len(shown) == 0 || !hasClients(e.w.System()) {
		return history.Of(history.View{At: e.end, Key: findKeyAt(e.findResponse(e.w.History().Last())), OmitsVerdict: true})
	}

	key := keyOf(shown[0])
	shown = slices.DeleteFunc(slices.Clone(shown), func(op *engine.Op) bool { return keyOf(op) != key })
	if e.summary.Requests.Find(shown[0].ID).HasRecovered() { // the headline names it, and others would crowd its retry out
		shown = shown[:1]
	}
	last := shown[len(shown)-1]
	sequel := e.findReadAfter(last)
	if request := e.summary.Requests.Find(last.ID); request.HasRecovered() {
		sequel = request.Last()
	}
	if len(shown) == 1 && sequel != nil {
		shown = append(shown, sequel)
	}

	first := e.findResponse(shown[0])
	end := max(first.Step, e.findHistoryEnd(sequel).Step)         // the worst request comes first, and may be the latest
	latest := e.line[min(first.Step+whatif.MaxRequestSteps, end)] // no table reaches further back
	picture := history.OfRequests(first, latest, key, prose.FormatEach(shown, func(op *engine.Op) string { return op.ID }))

	// The text is about the final state, and so are the marks of the rows. The cells say who was down at their time.
	if table := picture.Chart().Table; table != nil {
		for i, row := range table.Rows {
			id := engine.NodeID(row.Node)
			table.Rows[i].Down = e.w.Node(id) != nil && !e.w.Up(id)
		}
	}
	return picture
}

// findHistoryEnd returns the point at which op and the user's requests for its key are over, with their read repairs.
// It returns the last point if op is nil, or if no request follows.
func (e *ending) findHistoryEnd(op *engine.Op) *timeline.Point {
	if op == nil {
		return e.end
	}

	stop, awaited := e.findResponse(op), []*engine.Op{op}
	isCall := func(p *timeline.Point) bool { return p.Choice.Verb == engine.CallOp }
	for _, p := range e.line {
		if !isCall(p) || e.session.Inputs.StatedAuthor(p) != script.You {
			continue
		}
		if request := e.summary.Requests.Find(recap.CalledOpID(p.State(), p.Choice.From)); request != nil && keyOf(request[0]) == keyOf(op) {
			own := request.Last()
			stop, awaited = e.line[max(stop.Step, e.findResponse(own).Step)], append(awaited, own)
		}
	}

	// If a replica is down, a read repair waits for the coordinator's timeout, with nothing in flight.
	reads := slices.DeleteFunc(slices.Clone(awaited), e.isWrite)
	for _, p := range e.line[stop.Step:min(len(e.line), stop.Step+whatif.MaxRequestSteps)] {
		if p.Choice.Verb == engine.DeliverMsg && hasID(reads, p.Choice.Key) {
			stop = p
		}
	}

	isAwaited := func(m engine.Envelope) bool { return hasID(awaited, m.Key) }
	for stop.Step < e.end.Step && slices.ContainsFunc(stop.State().Flight(), isAwaited) {
		stop = e.line[stop.Step+1]
	}
	if !slices.ContainsFunc(e.line[stop.Step+1:], isCall) {
		return e.end
	}
	return stop
}

func hasID(ops []*engine.Op, id string) bool {
	return slices.ContainsFunc(ops, func(op *engine.Op) bool { return op.ID == id })
}

// listAffected returns the requests that have failed, or else those that are held up. Without any, it returns the first
// within the trim that has lost a message or met another fault of the network. It prefers a write, which leaves a
// replica behind.
func (e *ending) listAffected() []*engine.Op {
	if len(e.failed) > 0 {
		return e.failed
	}

	isHit := map[string]bool{} // by the key of a message, which is the ID of its request
	for _, f := range e.faults {
		isHit[f.Choice.Key] = true
	}
	for _, p := range e.line {
		isHit[p.Choice.Key] = isHit[p.Choice.Key] || p.Choice.Verb == engine.DropMsg
	}
	isSpared := func(op *engine.Op) bool { return !isHit[op.ID] || e.findResponse(op).Step <= e.begin }
	hit := slices.DeleteFunc(e.w.History().Ops(), isSpared)
	hit = hit[max(0, slices.IndexFunc(hit, e.isWrite)):]
	return hit[:min(1, len(hit))]
}

// findResponse returns the point at which op has ended, or the last point if op is nil or open.
func (e *ending) findResponse(op *engine.Op) *timeline.Point {
	return e.line[sort.Search(e.end.Step, func(step int) bool {
		last := e.line[step].State().History().Last()
		return last != nil && op != nil && op.Outcome != engine.Pending && last.ReturnIndex() >= op.ReturnIndex()
	})]
}

// findReadAfter returns the first successful read of op's key that follows op, or nil.
func (e *ending) findReadAfter(op *engine.Op) *engine.Op {
	for _, read := range e.w.History().Ops() {
		if e.isReadAfter(read, op) {
			return read
		}
	}
	return nil
}

// isReadAfter reports whether read is a successful read of op's key that follows op.
func (e *ending) isReadAfter(read, op *engine.Op) bool {
	return read.Outcome == engine.OK && op.HappensBefore(read) && keyOf(read) == keyOf(op) && e.isRead(read)
}

// keyOf returns the key of a request to a store, which is its first argument, or "".
func keyOf(op *engine.Op) string { return cmp.Or(op.Args...) }

func (e *ending) isRead(op *engine.Op) bool {
	return slices.Contains(recap.FindRequestRow(e.w, op.Client).Lists, op.Name)
}

func (e *ending) isWrite(op *engine.Op) bool {
	return slices.Contains(recap.FindRequestRow(e.w, op.Client).Writes, op.Name)
}

func (e *ending) isResponse(p *timeline.Point) bool {
	return p.Choice.Verb == engine.DeliverMsg && e.w.System().Role(p.Choice.To).Client
}
