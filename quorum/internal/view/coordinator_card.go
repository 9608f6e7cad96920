package view

import (
	"slices"
	"strconv"
	"strings"

	"synod/engine"
	"synod/engine/declare/subject"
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
		served = h.cluster.findOpenService(w, request.ID)
	}

	var c subject.Coordinator
	if served == nil {
		c = h.cluster.describeExpected(w, request)
	} else {
		c = h.describeService(w, request, served)
	}
	c.Reads = !calls.IsWrite(request)
	c.IsCurrent = isLatest(w, request) && (served == nil || !served.isFollowed)
	return c
}

func isLatest(w *engine.World, request *engine.Op) bool {
	for latest := range recentReadsAndWrites(w.History()) {
		return latest.ID == request.ID
	}
	return false
}

// describeService returns the node that has accepted a request.
func (h *storeHistory) describeService(w *engine.World, request *engine.Op, served *service) subject.Coordinator {
	c := subject.Coordinator{Node: served.node, Role: "coordinator", Key: request.Args[0], Stage: subject.Closed}
	c.Outcome, c.HasAnswered = served.describeOutcome(), served.answer != nil
	if model.ReplicaOf(w.Node(served.node)).FindOp(served.id) >= 0 {
		c.Stage, c.Timers = subject.Open, []string{model.TimeoutTimer, model.SpeculateTimer}
	}

	c.Concerns = func(m *engine.Message) bool {
		_, isRepair := m.Body.(message.RepairPut)
		awaitsReplies := c.Stage == subject.Open && !calls.IsWrite(request)
		return m.Key == request.ID && !served.hasCrashed && (m.To == request.Client || isRepair || awaitsReplies)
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

	tally, isPlain := h.cluster.tallyRow(op)
	c.Tally = tally
	if isPlain {
		c.Request = request.Name
		c.HasTimedOut = served.hasFailed() && served.hasTimedOut
		c.HasReadQuorum = served.quorum != nil && !op.Write
	}

	switch {
	case op.Write:
		c.Written = h.cluster.writeRows(op)
	case !served.isFollowed:
		h.cluster.addReplies(&c, w, request, served)
	}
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
	for op := range recentReadsAndWrites(w.History()) {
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

// tallyRow returns the progress of an operation towards its quorum, with the nodes whose responses count. isPlain reports
// whether its label only names those responses.
func (s *Cluster) tallyRow(op *model.Operation) (row engine.Row, isPlain bool) {
	x, label := s.FirstUnmet(op), countedWord(op)
	isPlain = op.Phase != model.Repairing
	if !isPlain { // the row also names the replicas that needed no repair
		label = "in sync"
	}
	count := engine.Count{Have: s.CountReceived(op, x), Need: x.Count}
	counted := op.Responses.Filter(func(a model.Response) bool { return s.CountsAlone(op, x, a) })

	if each := s.Requirements(op); x.Centre != model.AllCentres && len(each) > 1 { // a quorum in each centre
		if count.Have < count.Need {
			label, isPlain = "centre "+strconv.Itoa(x.Centre+1), false
		} else {
			counted = s.CountedResponses(op)
			count = engine.Count{Have: len(counted), Need: x.Count * len(each)}
		}
	}
	return engine.Row{Label: label, Value: count, Text: listResponders(counted), Tint: engine.Tint{By: op.Client()}}, isPlain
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

// addReplies adds the replies to a read, and how they compare. The verdict is in the past tense once the read has
// returned, or something newer has come, which its winner would otherwise seem to have beaten.
func (s *Cluster) addReplies(c *subject.Coordinator, w *engine.World, request *engine.Op, served *service) {
	read, stored := served.quorum, model.ReplicaOf(w.Node(c.Node)).Store.OfKey(c.Key)
	add := func(offers []offer, result version.Object, isLate bool) {
		for _, o := range offers {
			isIn := func(object version.Object) bool { return slices.ContainsFunc(s.offersIn(w, c.Key, object), o.isSame) }
			isStored := slices.ContainsFunc(stored, func(e model.Entry) bool { return isIn(e.Object) })
			c.Replies = append(c.Replies, subject.Reply{
				Version:    o.row(),
				From:       o.from,
				IsLate:     isLate,
				IsInResult: isIn(result),
				IsStored:   isStored,
			})
		}
	}

	if read == nil {
		add(s.listOffers(w, c.Key, served.op.Responses), served.op.Responses.Merged(s.Settings), false)
		c.Compares = served.op.Responses.AreDifferent()
		return
	}

	compared, all := s.compareReplies(w, read), read.Responses
	add(compared.offers, read.Object, false)
	if served.op != nil && served.op.Phase == model.Answered { // read repair waits for the late replies
		late := served.op.Responses.Filter(func(x model.Response) bool { return !read.Responses.HasSeat(x.From, x.Seat) })
		add(s.listOffers(w, c.Key, late), read.Object, true)
		all = slices.Concat(all, late)
	}

	isNewer := func(o version.Object) bool { return !s.Scheme.Merge(read.Object, o).Equal(read.Object) }
	c.IsOvertaken = slices.ContainsFunc(stored, func(e model.Entry) bool { return isNewer(e.Object) })
	c.Compares = all.AreDifferent() || c.IsOvertaken
	c.IsPast = request.Outcome != engine.Pending || !isLatest(w, request) || c.IsOvertaken || isNewer(all.Merged(s.Settings))

	switch {
	case served.hasFailed() || served.isOrphaned():
	case c.IsPast:
		c.Verdict = compared.pastVerdict
	default:
		c.Verdict = compared.verdict
	}
}

// writeRows returns the version that a write sends, and the nodes whose acks do not count, such as a hint's.
func (s *Cluster) writeRows(op *model.Operation) (rows []engine.Row) {
	isDelete := op.Value == version.Deleted
	if !isDelete && len(op.Object.Siblings) == 1 {
		rows = append(rows, s.objectRow("put", op.Object)) // as its messages are labelled
	} else if !isDelete || s.Tombstones { // not what the client has put
		rows = append(rows, s.objectRow("sent", op.Object))
	}

	counted := s.CountedResponses(op)
	var uncounted []string
	for _, x := range op.Responses.Filter(func(x model.Response) bool { return !counted.HasSeat(x.From, x.Seat) }) {
		name := string(x.From)
		if counted.HasNode(x.From) && x.Seat != "" { // its own ack counts
			name += " (" + x.Seat + ")"
		}
		uncounted = append(uncounted, name)
	}
	if uncounted != nil {
		rows = append(rows, engine.Row{Label: "not counted:", Text: strings.Join(slices.Compact(uncounted), " ")})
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
		if s.isFollowed { // the result would seem to be current
			return []string{"answered"}
		}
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
