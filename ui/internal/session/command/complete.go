package command

import (
	"cmp"
	"slices"
	"strings"

	"synod/engine"
	"synod/engine/declare"
	"synod/ui/internal/narrate/outlook"
	"synod/ui/internal/session"
)

// This file fills in what a typed line leaves out: the clients of a partition, and a server that can serve a request.
// A file is never completed, and a recording has the whole line.

// completesLines reports whether what a line leaves out is filled in. In a lesson or an exercise it is not,
// because that may allow only certain steps.
func (r reader) completesLines() bool {
	lesson := &r.session.Script.Head.Lesson
	isTask := lesson.ID != "" || lesson.Goal != "" || r.session.Lesson.Challenge().Challenge != nil
	return !isTask
}

// completeReading returns the reading of a typed line, with what the line leaves out.
func (r reader) completeReading(typed string, reading ParsedLine) ParsedLine {
	line := cmp.Or(r.completePartition(reading.Line), r.redirectCall(reading.Line))
	if line == "" {
		return reading
	}
	return execute(typed, line)
}

// completePartition returns a partition of the servers with the other hosts added, or "" for any other line.
func (r reader) completePartition(line string) string {
	c, err := engine.ParseChoice(line)
	if err != nil || !r.completesLines() {
		return ""
	}
	return outlook.CompletePartition(r.sys, r.world.Spell(c))
}

// redirectCall returns a call with a server added, if it names none and its default server cannot serve it. Otherwise
// it returns "".
func (r reader) redirectCall(line string) string {
	call, spec := r.parseCall(line)
	if spec == nil || spec.Via == nil || slices.Contains(call.Args(), "via") {
		return ""
	}
	server := r.findBetterServer(call, spec, "")
	if server == "" {
		return ""
	}
	return line + " via " + r.sys.Protocol().NodeName(server)
}

// Redirect returns a request that the scheduler has suggested, with another server if its own cannot serve it.
func Redirect(suggested engine.Choice, s *session.Session) engine.Choice {
	r := newReader(s, Requests)
	spec := findSpec(suggested, r.sys)
	if spec == nil || spec.Via == nil {
		return suggested
	}

	call, usual := suggested.SplitVia()
	server := r.findBetterServer(call, spec, usual)
	if server == "" {
		return suggested
	}
	call.Key = strings.Join(append(call.Args(), "via", string(server)), " ")
	return call
}

// findBetterServer returns a server that can serve a call, if the usual one cannot. Otherwise it returns "". The call
// names no server. If usual is "", it stands for the one that the client picks by itself.
func (r reader) findBetterServer(call engine.Choice, spec *engine.CallSpec, usual engine.NodeID) engine.NodeID {
	if !r.completesLines() || !r.canTakeStep(call) {
		return ""
	}
	if usual == "" {
		usual = r.findDefaultServer(call)
	}

	able := r.listAbleServers(call, spec)
	if usual == "" || len(able) == 0 || slices.Contains(able, usual) {
		return ""
	}
	if suggested := r.session.Sim.SuggestServer(call, spec); slices.Contains(able, suggested) {
		return suggested
	}
	return able[0]
}

// listAbleServers returns the servers that are worth sending a call to, the best first.
func (r reader) listAbleServers(call engine.Choice, spec *engine.CallSpec) []engine.NodeID {
	node := r.world.Node(call.From)
	switch client := declare.RoleOf(r.sys, call.From); {
	case client.Routing != nil:
		return client.Routing.ListServers(r.world, call)
	case client.ListTargets != nil:
		return client.ListTargets(r.world, call)
	}

	if r.session.Sim.SuggestServer(call, spec) == "" { // the client finds its server by the protocol
		return nil
	}
	isCutOff := func(server engine.NodeID) bool { return !r.world.Connected(call.From, server) }
	return slices.DeleteFunc(slices.Clone(spec.Via(node)), isCutOff)
}

// findDefaultServer returns the node to which a client sends a call that names none, or "". It asks the client itself,
// because the world would refuse the call of a busy one.
func (r reader) findDefaultServer(call engine.Choice) (server engine.NodeID) {
	defer func() { _ = recover() }() // the session reports a client that panics, when it takes the step

	var fx engine.Effects
	op := engine.Op{ID: string(call.From) + ".0", Client: call.From, Name: call.Kind, Args: call.Args()}
	r.world.Node(call.From).Step(engine.Input{Kind: engine.Call, Self: call.From, Op: op}, &fx)
	if sent := fx.Sent(); len(sent) == 1 {
		return sent[0].To
	}
	return ""
}

// isOfferedAsTyped reports whether a lesson or an exercise lists a call exactly as it is. With a server added, the call
// would be a step that the exercise does not allow.
func (r reader) isOfferedAsTyped(call engine.Choice) bool {
	menu := r.session.Script.Head.Config.Menu
	return r.session.RestrictsFaults() && slices.Contains(r.world.Enabled(&menu, nil), call)
}
