package session

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"

	"synod/engine"
	"synod/engine/script"
	"synod/engine/timeline"
)

const (
	msgQueued       = "%s is still waiting for a response. It sends your request next."
	msgQueuedBehind = "%s is still waiting for a response. Your request joins its queue."
)

// Request is an operation that the user can have a node call.
type Request struct {
	Choice engine.Choice // with suggested arguments
	Spec   *engine.CallSpec
	Busy   bool // the node waits for a response, so Session.Request would queue the call
}

// Requests returns the operations that can be called at the cursor, those of clients first, and those
// with special arguments last. In simulated time that includes the operations of busy clients. An exercise
// offers only the calls that it lists.
func (s *Session) Requests() (requests []Request) {
	if s.Script.Head.Lesson.Goal != "" && s.RestrictsFaults() {
		return s.listExerciseRequests()
	}

	w := s.Timeline.Cursor().World
	sys := w.System()
	nodes := slices.Clone(sys.Nodes())
	slices.SortStableFunc(nodes, func(a, b engine.NodeSpec) int { return clientRank(sys, a.ID) - clientRank(sys, b.ID) })
	queued := s.Queued()
	var special []Request // they refuse a dummy argument, as one that needs a number or a node does
	for _, n := range nodes {
		specs, busy := sys.CallSpecs(n.ID), s.isBusy(n.ID)
		isPossible := func(c engine.Choice) bool { return (busy && findRefusal(w, c) == "") || w.Legal(c) == nil }
		for i := range specs {
			bare := engine.Choice{Verb: engine.CallOp, From: n.ID, Kind: specs[i].Name}
			dummy := withServerArg(w, withDummyArgs(bare, &specs[i]), &specs[i])
			suggestion := withServerArg(w, s.Sim.Suggest(n.ID, &specs[i], queued...), &specs[i])
			switch request := (Request{suggestion, &specs[i], busy}); {
			case isPossible(dummy):
				requests = append(requests, request)
			case isPossible(suggestion):
				special = append(special, request)
			}
		}
	}
	return append(requests, special...)
}

// listExerciseRequests returns the first possible call of each client and operation in an exercise's menu.
func (s *Session) listExerciseRequests() (requests []Request) {
	w := s.Timeline.Cursor().World
	for _, c := range w.Enabled(&s.Script.Head.Config.Menu, nil) {
		isListed := slices.ContainsFunc(requests, func(r Request) bool { return r.Choice.From == c.From && r.Choice.Kind == c.Kind })
		if c.Verb != engine.CallOp || isListed {
			continue
		}

		specs := w.System().CallSpecs(c.From)
		i := slices.IndexFunc(specs, func(spec engine.CallSpec) bool { return spec.Name == c.Kind })
		requests = append(requests, Request{Choice: c, Spec: &specs[i]})
	}
	return requests
}

// withServerArg returns a call that names a real server, if its operation is about one, as add-member is. That is the
// last server, because spare ones come last. Any other call is returned as it is.
func withServerArg(w *engine.World, call engine.Choice, spec *engine.CallSpec) engine.Choice {
	if spec.Via == nil || len(spec.Args) == 0 || spec.Args[0] != (engine.ArgSpec{Name: "server"}) {
		return call
	}
	servers := spec.Via(w.Node(call.From))
	if len(servers) == 0 {
		return call
	}

	otherArgs := call.Args()[1:]
	call.Key = strings.Join(append([]string{string(servers[len(servers)-1])}, otherArgs...), " ")
	return call
}

// findRefusal returns why a node would refuse a call even if it were idle, or "".
func findRefusal(w *engine.World, c engine.Choice) string {
	for _, spec := range w.System().CallSpecs(c.From) {
		if spec.Name == c.Kind && spec.Refuse != nil {
			return spec.Refuse(w.Node(c.From), c.Args())
		}
	}
	return ""
}

// Queued returns the user's calls that wait for their clients, oldest first.
func (s *Session) Queued() (calls []engine.Choice) {
	for _, q := range s.Inputs.Queued(s.Timeline) {
		calls = append(calls, q.Choice)
	}
	return calls
}

func clientRank(sys *engine.System, node engine.NodeID) int {
	if sys.Role(node).Client {
		return 0
	}
	return 1
}

// isBusy reports whether a node waits for a response in simulated time.
func (s *Session) isBusy(node engine.NodeID) bool {
	w := s.Timeline.Cursor().World
	return s.IsTimed() && w.Up(node) && w.History().Pending(node) != nil
}

// Request takes the call c. In simulated time, a client that is busy takes it as soon as its pending
// operation ends. The error says why the call is not possible.
func (s *Session) Request(c engine.Choice) (msg string, err error) {
	w := s.Timeline.Cursor().World
	c = w.Spell(c)                              // translate display names to node IDs
	if err := w.System().Knows(c); err != nil { // there is no such node or operation
		return "", err
	}

	if s.isBusy(c.From) {
		return s.queueRequest(c)
	}

	if err := w.Legal(c); err != nil {
		return "", err
	}
	return s.Take(c).Text, nil
}

// queueRequest stores a call until its busy client is idle, and returns a message that says so. It fails if the
// client would refuse the call even then.
func (s *Session) queueRequest(call engine.Choice) (msg string, err error) {
	if err := s.checkQueued(call); err != nil {
		return "", err
	}

	format := msgQueued
	if slices.ContainsFunc(s.Queued(), func(earlier engine.Choice) bool { return earlier.From == call.From }) {
		format = msgQueuedBehind
	}

	s.addInputs(false, s.withLatencyKey(queueLine(call)))
	s.refresh()

	clientName := s.Timeline.Cursor().World.Protocol().NodeName(call.From)
	return fmt.Sprintf(format, clientName), nil
}

// checkQueued returns an error if a client would refuse a call even if it were idle.
func (s *Session) checkQueued(call engine.Choice) error {
	w := s.Timeline.Cursor().World
	if err := w.System().Knows(call); err != nil { // the call may come from another cluster
		return err
	}
	if reason := findRefusal(w, call); reason != "" {
		return errors.New(w.System().Protocol().Named(reason))
	}
	return nil
}

// queueLine returns the input with which the user queues a call.
func queueLine(call engine.Choice) script.Entry {
	return script.Entry{Kind: script.Queue, Author: script.You, Choice: call}
}

// dueRequest returns the oldest queued call that its client can make now, or false if there is none.
func (s *Session) dueRequest() (engine.Choice, bool) {
	return timeline.FirstDue(s.Queued(), s.Timeline.Cursor().World)
}

// issueQueued issues every queued call whose client has become idle. It returns only the first problem for display: a
// violation, or why an idle client refuses a call. The next step gives such a call up.
func (s *Session) issueQueued() (msg string) {
	for call, isDue := s.dueRequest(); isDue; call, isDue = s.dueRequest() {
		before := s.Timeline.Cursor()
		msg = cmp.Or(msg, s.Take(call).Text)
		if s.Timeline.Cursor() == before {
			return msg
		}
	}

	w := s.Timeline.Cursor().World
	for _, call := range s.Queued() {
		if _, err := w.Due(call); err != nil {
			msg = cmp.Or(msg, err.Error())
		}
	}
	return msg
}
