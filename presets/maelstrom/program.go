package maelstrom

import (
	"cmp"
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"strings"

	"synod/engine"
	"synod/internal/usertext"
)

// program is a node that is backed by the user's program.
type program struct {
	programs Programs
	at       *Place
	id       engine.NodeID
	workload *workload
	legacy   bool            // see options
	peers    []engine.NodeID // valid destinations
	init     string          // the input that it gets at each start
	// violation describes the first invalid line of the last response.
	violation string
	startup
	extraInputs int // the deferred requests and its own messages that it got in its last step
}

func (p program) AppendTo(b []byte) []byte {
	b = engine.AppendInt(b, int64(p.at.Sum))
	if p.starting {
		b = engine.AppendString(b, strings.Join(p.deferred, "\n"))
	}
	return b
}

// Keeps returns the lines that a file must store for this state, including the side query that
// Fields makes.
func (p program) Keeps() []string {
	if p.workload.valueField != "" {
		p.queryValue()
	}
	var texts []string
	for at, n := p.at, 0; n <= p.extraInputs; at, n = at.Before, n+1 {
		texts = append(p.programs.Keep(at), texts...)
	}
	return texts
}

// Fields returns the program's stored values, if the workload can read them; the fields that it
// last logged, as in synod {"term":3}; its other log lines; and its clock.
func (p program) Fields() []engine.Field {
	var fields []engine.Field
	if p.workload.valueField != "" {
		text := "-"
		if v := p.queryValue(); v != nil {
			text = sanitize(string(v))
		}
		fields = append(fields, engine.Field{ID: "holds", Text: text})
	}
	fields = append(fields, p.reportedFields()...)
	logID := "log"
	if fieldText(fields, logID) != "" { // the program reports a log of its own
		logID = stderrLabel
	}
	log := p.lastLog()
	if p.at.Ended != "" {
		log = "exited: " + p.at.Ended
	}
	return append(fields,
		engine.Field{ID: logID, Text: cmp.Or(log, "-")},
		engine.Field{ID: "clock", Text: fmt.Sprintf("%d.%ds", p.at.Clock/1000, p.at.Clock%1000/100)})
}

// maxLogLength is the most bytes of a step's log that are shown, counted from the end.
const maxLogLength = 400

// lastLog returns what the program wrote to standard error in its last step, without field lines.
func (p program) lastLog() string {
	lines := slices.DeleteFunc(slices.Clone(p.at.Log), func(l string) bool { return strings.HasPrefix(l, fieldsPrefix) })
	all := strings.Join(lines, " / ")
	if len(all) > maxLogLength {
		all = "... " + strings.TrimSpace(all[len(all)-maxLogLength:])
	}
	return all
}

// fieldsPrefix starts a line of standard error in which a program reports fields of its state.
const fieldsPrefix = "synod {"

// reportedFields returns the fields that the program reported last since it was started.
func (p program) reportedFields() (fields []engine.Field) {
	for at := p.at; at != nil && at.Input != Crash; at = at.Before {
		for _, l := range slices.Backward(at.Log) {
			if !strings.HasPrefix(l, fieldsPrefix) {
				continue
			}
			var all map[string]json.RawMessage
			if json.Unmarshal([]byte(l[len(fieldsPrefix)-1:]), &all) != nil {
				continue
			}
			for _, name := range slices.Sorted(maps.Keys(all)) {
				if usertext.IsWord(name) && escapeToASCII(name) == name {
					fields = append(fields, engine.Field{ID: name, Text: strings.Trim(sanitize(string(all[name])), `"`)})
				}
			}
			return fields
		}
	}
	return nil
}

func (p program) Step(in engine.Input, fx *engine.Effects) engine.Node {
	var input string
	switch in.Kind {
	case engine.Crash:
		p.at, p.violation, p.startup, p.extraInputs = p.at.afterInput(Crash), "", startup{}, 0
		return p
	case engine.Begin, engine.Restart:
		input = beginPrefix + p.init
	case engine.Fire:
		input = Time
	case engine.Deliver:
		b := in.Body.(body)
		input = encodePacket(b.claimedSender(in.From), p.id, b)
		if p.starting && strings.HasPrefix(string(in.From), "c") {
			p.deferred = append(slices.Clip(p.deferred), input)
			return p
		}
	}
	before := p
	p, ok := p.takeInput(input, fx)
	if !ok {
		return p
	}
	if fx.Explaining() {
		p.explainStep(before, in, fx)
	}
	if in.Kind == engine.Begin || in.Kind == engine.Restart {
		if problem := p.initProblem(); in.Kind == engine.Begin && problem != "" {
			fx.Refuse(problem) // no step would be possible
			return p
		}
		_, callsService := p.findServiceCall()
		p.starting = callsService && !p.answersInit()
	}
	p.extraInputs++
	if in.Kind != engine.Deliver || in.From != p.id { // a message to itself arrives in the same step
		p.extraInputs = 0
	}
	p.violation = ""
	if p.workload.name == "lin-kv" && in.Kind == engine.Deliver && strings.HasPrefix(string(in.From), "n") {
		fx.Rearm(timerName) // it may be an election timeout; other workloads have periodic timers
	}
	p.emitResponse(fx)
	if p.starting {
		p = p.continueStartup(fx)
	}
	return p
}

// takeInput returns the program after an input. It returns false if the program has exited, or if its
// response is unavailable, which refuses the step.
func (p program) takeInput(input string, fx *engine.Effects) (program, bool) {
	if p.at.Ended != "" {
		return p, false
	}
	to := p.at.afterInput(input)
	answer, why := p.programs.Ask(to, fx.Ahead())
	if why != "" {
		fx.Refuse(why)
		return p, false
	}
	to.Answer, p.at = answer, to
	return p, true
}

// emitResponse turns the program's last response into messages, timers and facts, and notes the first
// invalid line.
func (p *program) emitResponse(fx *engine.Effects) {
	a := &p.at.Answer
	if fx.Explaining() && p.lastLog() != "" {
		fx.Why("log", p.lastLog())
	}
	if a.Waits && !p.awaitsServiceAtStart() {
		fx.Arm(timerName) // in simulated time it keeps running, or a busy node would never get its turn
	} else {
		fx.Disarm(timerName)
	}
	for _, l := range a.Out {
		m, problem := p.parseOutput(l)
		if problem != "" {
			fx.Fact("noise", "", problem)
		}
		p.violation = cmp.Or(p.violation, problem, checkReply(m))
		if m.dest != "" && m.dest != controlClient {
			fx.Send(engine.NodeID(m.dest), m.body)
		}
	}
	if a.Otherwise != "" {
		fx.Fact("otherwise", "", abbreviate(a.Otherwise))
	}
	if a.Ended != "" {
		fx.Disarm(timerName)
		fx.Fact("ended", "", abbreviate(a.Ended))
	}
}

// checkReply describes a message to a client that the client cannot match with a request, or returns
// "".
func checkReply(m packet) string {
	if !strings.HasPrefix(m.dest, "c") || m.dest == controlClient || intFromJSON(m.field("in_reply_to")) >= 0 {
		return ""
	}
	return fmt.Sprintf("%s sent %s to %s without in_reply_to; set it to the msg_id of the request", m.src, m.kind, m.dest)
}

// parseOutput parses a line of the program's output. It returns a message from p to a valid
// destination, or a description of the problem. Descriptions become facts, so stored fingerprints
// depend on their wording.
func (p program) parseOutput(line string) (m packet, problem string) {
	m, err := parsePacket(line)
	switch {
	case err != nil:
		return packet{}, abbreviate(fmt.Sprintf("%s wrote %s (%s)", p.id, line, err))
	case m.dest == controlClient || slices.Contains(p.peers, engine.NodeID(m.dest)):
		if m.src != "" && m.src != string(p.id) {
			m.key = strings.TrimPrefix(m.key+","+forwardedPrefix+m.src, ",")
		}
		m.src = string(p.id)
		return m, ""
	case slices.Contains(services[:2], m.dest) || (!p.legacy && slices.Contains(services, m.dest)):
		return packet{}, abbreviate(fmt.Sprintf("%s writes to %s, which is not there; add --service %s", p.id, m.dest, m.dest))
	}
	return packet{}, abbreviate(fmt.Sprintf("%s writes to %s, which is not there", p.id, m.dest))
}

// protocolViolation describes the first line of the last response that is not a valid message, or
// returns "".
func (p program) protocolViolation() string { return p.violation }

// queryValue sends the program a read as a side query, and returns the value, or nil if it does not
// answer at once.
func (p program) queryValue() json.RawMessage {
	if p.at.Input == "" || p.at.Input == Crash || p.at.Ended != "" || p.starting {
		return nil
	}
	query := p.at.afterInput(encodePacket(controlClient, p.id, newBody("read", map[string]any{"msg_id": sideRequestID})))
	query.Aside = true
	answer, _ := p.programs.Ask(query, false) // it is empty if the program is unavailable
	for _, l := range answer.Out {
		if m, err := parsePacket(l); err == nil && m.dest == controlClient && m.kind == "read_ok" {
			return m.field(p.workload.valueField)
		}
	}
	return nil
}

// abbreviate sanitizes s and truncates it for use in a message.
func abbreviate(s string) string {
	return shorten(sanitize(s), 160)
}

// sanitize reduces s to printable ASCII with single spaces.
func sanitize(s string) string {
	return strings.Join(strings.Fields(strings.Map(func(r rune) rune {
		switch {
		case r == '\t':
			return ' '
		case r < ' ' || r > '~':
			return '?'
		}
		return r
	}, s)), " ")
}
