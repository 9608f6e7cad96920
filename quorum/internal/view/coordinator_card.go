package view

import (
	"slices"
	"strconv"
	"strings"

	"synod/engine"
	"synod/internal/subject"
	"synod/quorum/internal/calls"
	"synod/quorum/internal/evidence"
	"synod/quorum/internal/message"
	"synod/quorum/internal/model"
	"synod/quorum/internal/wording"
	"synod/quorum/ring"
	"synod/quorum/version"
)

// This file implements [subject.Coordination]: the card of a request's coordinator.

// CoordinatorRules are the rules with a decision that a node applies as a coordinator.
var CoordinatorRules = []string{
	"too-many-siblings", "digests-differ", "read-unsatisfied", "refused", "count-messages", "repair-after", "repair-before",
	"put-timeout", "get-timeout", "full-read-timeout", "repair-timeout", "redirect", "hint-too-old",
}

func (*storeHistory) IsCoordinatorRule(id string) bool { return slices.Contains(CoordinatorRules, id) }

func (*storeHistory) ServedBy(m *engine.Message) (client, coordinator engine.NodeID) {
	client = model.ParseRequest(m.Key).Client
	switch m.Body.(type) {
	case message.ClientPut, message.ClientGet:
		if m.From != client { // it is being forwarded
			return client, m.From
		}
		return client, m.To
	case message.PutAck, message.GetReply, message.DigestReply, message.RepairAck:
		return client, m.To
	case message.Put, message.Get, message.GetDigest, message.RepairPut, message.Remove, message.Reap,
		message.PutOK, message.GetOK, message.NoQuorum, message.Refused:
		return client, m.From
	}
	return "", ""
}

func (h *storeHistory) CoordinatorOf(w *engine.World, client engine.NodeID) subject.Coordinator {
	request := latestRequestOf(w, client)
	if request == nil {
		return subject.Coordinator{}
	}

	served := h.findService(request.ID)
	if served == nil { // an observer that has not followed the run still sees an open operation
		served = h.findOpenService(w, request.ID)
	}
	if served == nil {
		return h.describeExpected(w, request)
	}

	c := subject.Coordinator{Node: served.node, Role: "coordinator", Key: request.Args[0], Stage: subject.Closed}
	c.Outcome, c.HasAnswered = served.describeOutcome(), served.answer != nil
	if model.ReplicaOf(w.Node(served.node)).FindOp(served.id) >= 0 {
		c.Stage, c.Timers = subject.Open, []string{model.TimeoutTimer, model.SpeculateTimer}
	}

	c.Concerns = func(m *engine.Message) bool {
		_, isRepair := m.Body.(message.RepairPut)
		awaitsReplies := c.Stage == subject.Open && !calls.IsWrite(request)
		return m.Key == request.ID && !served.hasCrashed && (m.To == client || isRepair || awaitsReplies)
	}

	op := served.tallied()
	if op == nil {
		c.Tally = engine.Row{Label: "waited for nobody"}
		return c
	}

	latest := op
	if served.op != nil {
		latest = served.op
	}
	c.Members = model.NodesOf(latest.Seats[:latest.Asked])
	c.Tally = h.tallyRow(op)
	if c.Tally.Label == countedWord(op) {
		c.Request, c.Closing = request.Name, served.nameClosedTally(request)
	}
	h.addDetails(&c, w, served)
	return c
}

func (h *storeHistory) MayCompare(write, read *engine.Quorum) bool {
	written, isWrite := write.Evidence.(*evidence.FormedQuorum)
	found, isRead := read.Evidence.(*evidence.FormedQuorum)
	if !isWrite || !isRead {
		return true
	}

	inHistory := h.writeBefore(h.find(found.ID))
	if inHistory == nil {
		return true
	}

	// The history knows only of finished puts, but the read may return a later one that has yet to finish.
	if put := h.find(written.ID); put != nil && inHistory.op.HappensBefore(put.op) && found.Object.Equal(written.Object) {
		return true
	}

	isMarkedDifferently := func(id engine.NodeID) bool { return inHistory.counts(id) != slices.Contains(write.Nodes, id) }
	return !slices.ContainsFunc(read.Nodes, isMarkedDifferently)
}

// latestRequestOf returns a client's latest get, put or delete, or nil if it is not among the recent ones.
func latestRequestOf(w *engine.World, client engine.NodeID) *engine.Op {
	for _, op := range recentReadsAndWrites(w) {
		if op.Client == client {
			return op
		}
	}
	return nil
}

// findOpenService returns the service of a request that some node has in its state, or nil.
func (s *Cluster) findOpenService(w *engine.World, id string) *service {
	for _, node := range s.Shape.Nodes {
		r := replicaOf(w.Node(node))
		if i := r.FindOp(id); i >= 0 {
			return &service{id: id, node: node, op: &r.Ops[i]}
		}
	}
	return nil
}

// describeExpected returns the node to which a request is on its way, or that has forwarded it. A request that is lost
// has no node, unless its client waits for one that is down.
func (s *Cluster) describeExpected(w *engine.World, request *engine.Op) subject.Coordinator {
	i := slices.IndexFunc(w.Flight(), func(m engine.Envelope) bool {
		l, _, _ := classifyMessage(m.Message)
		return m.Key == request.ID && l == clientLeg && m.To != request.Client
	})
	expected := subject.Coordinator{Role: "coordinator", Tally: engine.Row{Label: "nothing from " + string(request.Client)}}
	if i < 0 {
		if _, via := engine.SplitVia(request.Args); via != "" && request.Outcome == engine.Pending && !w.Up(engine.NodeID(via)) {
			expected.Node = engine.NodeID(via)
		}
		return expected
	}

	m := w.Flight()[i]
	if m.From != request.Client {
		return subject.Coordinator{Node: m.From, Role: "proxy", Stage: subject.Closed, Tally: engine.Row{Label: "has forwarded it"}}
	}

	expected.Node = m.To
	seats := replicaOf(w.Node(m.To)).PreferenceList(request.Args[0])
	if s.ByReplica && calls.IsWrite(request) && !ring.Seated(seats, m.To) {
		expected.Role = "proxy"
	}
	return expected
}

// tallied returns the operation whose responses decide the answer, or nil. Those after a quorum do not, except in a
// blocking read repair.
func (s *service) tallied() *model.Operation {
	if s.quorum == nil || (s.op != nil && s.op.Phase == model.Repairing) {
		return s.op
	}
	return &s.quorum.Operation
}

// nameClosedTally returns the label of a tally that would otherwise seem to await responses, or to list the late ones.
func (s *service) nameClosedTally(request *engine.Op) string {
	switch _, hasFailed := s.answer.(message.NoQuorum); {
	case hasFailed && s.hasTimedOut:
		return request.Name + " timed out"
	case s.quorum != nil && !calls.IsWrite(request):
		return "read quorum"
	}
	return ""
}

// tallyRow returns the progress of an operation towards its quorum, with the nodes whose responses count.
func (s *Cluster) tallyRow(op *model.Operation) engine.Row {
	x, label := s.FirstUnmet(op), countedWord(op)
	if op.Phase == model.Repairing { // the row also names the replicas that needed no repair
		label = "in sync"
	}
	count := engine.Count{Have: s.CountReceived(op, x), Need: x.Count}
	counted := op.Responses.Filter(func(a model.Response) bool { return s.CountsAlone(op, x, a) })

	if each := s.Requirements(op); x.Centre != model.AllCentres && len(each) > 1 { // a quorum in each centre
		if count.Have < count.Need {
			label = "centre " + strconv.Itoa(x.Centre+1)
		} else {
			counted = s.CountedResponses(op)
			count = engine.Count{Have: len(counted), Need: x.Count * len(each)}
		}
	}
	return engine.Row{Label: label, Value: count, Text: listResponders(counted), Tint: engine.Tint{By: op.Client()}}
}

// listResponders returns a list such as "A B×2". A node responds once for each replica that it replaces.
func listResponders(rs model.Responses) string {
	var names []string
	for _, node := range model.NodesOf(rs.Seats()) {
		name := string(node)
		if count := len(rs.Filter(func(a model.Response) bool { return a.From == node })); count > 1 {
			name += "×" + strconv.Itoa(count)
		}
		names = append(names, name)
	}
	return strings.Join(names, " ")
}

// countedWord returns the name of the responses that an operation counts.
func countedWord(op *model.Operation) string {
	switch {
	case op.Write:
		return "acks"
	case op.Phase == model.Repairing:
		return "repaired"
	}
	return "replies"
}

// addDetails adds the details of a write, or the replies to a read and how they compare.
func (s *Cluster) addDetails(c *subject.Coordinator, w *engine.World, served *service) {
	op := served.tallied()
	if op.Write {
		c.Details = [][]engine.Row{s.writeRows(op)}
		return
	}

	replies, compared := op.Responses, replyComparison{}
	if served.quorum == nil {
		compared.offers = s.listOffers(w, op.Key, replies)
	} else {
		replies, compared = served.quorum.Responses, s.compareReplies(w, served.quorum)
	}
	isCurrent := !s.isOvertaken(w, served)
	if _, hasFailed := served.answer.(message.NoQuorum); isCurrent && !hasFailed && !served.isOrphaned() {
		c.Verdict = compared.verdict
	}

	c.Details, c.Compares = [][]engine.Row{rowsByVersion("", compared.offers)}, isCurrent && replies.AreDifferent()
	if c.Compares {
		c.Details = slices.Insert(c.Details, 0, rowsBySender(replies, compared.offers))
	}

	if served.quorum == nil || served.op == nil || served.op.Phase != model.Answered {
		return
	}

	// Read repair waits for the late replies. Unless the card compares vectors, those replies matter more.
	late := served.op.Responses.Filter(func(x model.Response) bool { return !replies.HasSeat(x.From, x.Seat) })
	if len(late) == 0 {
		return
	}
	if !served.op.Responses.Merged(s.Scheme).Equal(served.quorum.Object) { // a late reply has something newer
		c.Verdict = nil
	}

	timely, lateRows := c.Details[0], rowsByVersion("late ", s.listOffers(w, op.Key, late))
	withLate := [][]engine.Row{slices.Concat(timely, lateRows), slices.Concat(timely, omitVectors(lateRows))}
	if full := late.FullReplies(); len(lateRows) > 1 && len(full) == len(late) && !late.AreDifferent() { // siblings
		row := s.objectRow("late "+model.SpaceList(model.NodesOf(late.Seats()))+":", full[0].Object)
		withLate = append(withLate, append(slices.Clip(timely), row))
	}
	grouped := c.Details[len(c.Details)-1]
	withLate = append(withLate, slices.Concat(grouped, omitVectors(lateRows)))
	if c.Verdict == nil {
		withLate = append(withLate, omitVectors(slices.Concat(grouped, lateRows)))
	}
	c.Details = slices.Concat(withLate, c.Details)
}

// isOvertaken reports whether a write has followed the answer to a read, or its coordinator stores one that the answer
// lacks. The winner among the replies would then seem to have beaten that write.
func (s *Cluster) isOvertaken(w *engine.World, served *service) bool {
	if served.answer == nil || served.quorum == nil {
		return false
	}

	found := served.quorum.Object
	isNewer := func(e model.Entry) bool { return !s.Scheme.Merge(found, e.Object).Equal(found) }
	return served.isFollowed || slices.ContainsFunc(model.ReplicaOf(w.Node(served.node)).Store.OfKey(served.quorum.Key), isNewer)
}

func omitVectors(rows []engine.Row) []engine.Row {
	rows = slices.Clone(rows)
	for i := range rows {
		if v, isVersion := rows[i].Value.(engine.Version); isVersion {
			rows[i].Value = engine.Version{Value: v.Value}
		}
	}
	return rows
}

// writeRows returns the version that a write sends, and the nodes whose acks do not count, such as a hint's.
func (s *Cluster) writeRows(op *model.Operation) (rows []engine.Row) {
	if op.Value != version.Deleted || s.Tombstones {
		rows = append(rows, s.objectRow("sent", op.Object))
	}

	counted := s.CountedResponses(op)
	uncounted := op.Responses.Filter(func(x model.Response) bool { return !counted.HasSeat(x.From, x.Seat) })
	if uncounted != nil {
		rows = append(rows, engine.Row{Label: "not counted:", Text: model.SpaceList(model.NodesOf(uncounted.Seats()))})
	}
	return rows
}

// objectRow returns a row with an object's one version, or else with its values.
func (s *Cluster) objectRow(label string, o version.Object) engine.Row {
	versions := wording.StoredVersions(o, s.Writers)
	if len(versions) != 1 {
		return engine.Row{Label: label, Text: listValues(o)}
	}

	row := engine.Row{Label: label, Value: versions[0]}
	if s.Stamps() {
		row.Text = wording.StampText(o)
	}
	return row
}

// listValues returns the values of an object, such as "fig, pear" or "nothing".
func listValues(o version.Object) string { return strings.Join(strings.Fields(o.Values()), ", ") }

// describeOutcome returns the wordings of how a request has ended for its coordinator, or nil if it has not.
func (s *service) describeOutcome() []string {
	switch answer := s.answer.(type) {
	case message.PutOK:
		return []string{"answered ok"}
	case message.GetOK:
		return []string{"result: " + listValues(answer.Object), "answered"}
	case message.Refused:
		return []string{"refused"}
	case message.NoQuorum:
		if s.hasTimedOut {
			return []string{"timed out"}
		}
		return []string{"no quorum"}
	}

	if s.isOrphaned() {
		return []string{"forgot the request", "forgot it"}
	}
	return nil
}
