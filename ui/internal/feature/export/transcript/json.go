package transcript

import (
	"bufio"
	"bytes"
	"cmp"
	"encoding/json"
	"fmt"
	"io"
	"strconv"
	"strings"
	"unicode/utf16"
	"unicode/utf8"

	"synod/engine"
	"synod/engine/script"
	"synod/engine/timeline"
	"synod/ui/internal/narrate"
	"synod/ui/internal/narrate/explain"
)

// FormatVersion is the version of the JSON documents. Fields may be added within a version, but
// none is removed or changes its meaning.
const FormatVersion = 1

// Document is a run as `synod run --json` prints it; docs/reference/json.md describes it.
type Document struct {
	Synod      int            `json:"synod"`          // FormatVersion
	Name       string         `json:"name,omitempty"` // the scenario, if several are run
	OK         bool           `json:"ok"`
	Problem    string         `json:"problem,omitempty"`
	Title      string         `json:"title"`
	Protocol   string         `json:"protocol"`
	Params     map[string]any `json:"params"`
	Off        []string       `json:"off"`
	Mutate     []MutationInfo `json:"mutate,omitempty"`
	Network    string         `json:"network"`
	Nodes      []NodeInfo     `json:"nodes"`
	Events     []EventInfo    `json:"events"`
	Properties []PropertyInfo `json:"properties"`
	Assumed    []int          `json:"assumed,omitempty"` // the numbers of the assumed steps, on which the verdicts depend
	End        EndInfo        `json:"end"`
}

// MutationInfo is a line of the header key mutate.
type MutationInfo struct {
	Name       string `json:"name"`
	Expression string `json:"expression"`
}

// NodeInfo describes a node and its host.
type NodeInfo struct {
	ID   string `json:"id"`
	Role string `json:"role"`
	Host string `json:"host"`
	Name string `json:"name,omitempty"` // the display name, if it differs from ID
}

// EventInfo is one played entry of the script. Which fields are set depends on Kind.
type EventInfo struct {
	Kind        string     `json:"kind"`
	Line        int        `json:"line"`
	Point       string     `json:"point"`
	Text        string     `json:"text,omitempty"`
	OK          *bool      `json:"ok,omitempty"`
	Problem     string     `json:"problem,omitempty"`
	Notice      string     `json:"notice,omitempty"`
	Answers     []Answer   `json:"answers,omitempty"`
	Because     string     `json:"because,omitempty"`
	Step        int        `json:"step,omitempty"`
	Parent      string     `json:"parent,omitempty"`
	Choice      string     `json:"choice,omitempty"`
	Assumed     bool       `json:"assumed,omitempty"` // an assumed step, which no rule produced
	Did         string     `json:"did,omitempty"`
	Why         string     `json:"why,omitempty"`
	Phase       string     `json:"phase,omitempty"`
	Source      string     `json:"source,omitempty"`
	Rules       []string   `json:"rules,omitempty"`
	Sent        []string   `json:"sent,omitempty"`
	Facts       []FactInfo `json:"facts,omitempty"`
	Came        []CameInfo `json:"came,omitempty"` // the step's outcomes other than facts
	Fingerprint string     `json:"fingerprint,omitempty"`
	Author      string     `json:"author,omitempty"` // you or scripted, if the line says
	Hides       string     `json:"hides,omitempty"`  // undone or removed, if the line takes something back
}

// CameInfo is an outcome of a step, such as a response to a client.
type CameInfo struct {
	Kind string `json:"kind"`           // lost, answered, broken, blocked
	Node string `json:"node,omitempty"` // the client that got the response
	Name string `json:"name,omitempty"` // the violated property
	Says string `json:"says"`
}

// Answer is one answer of a question.
type Answer struct {
	Text    string `json:"text"`
	Right   bool   `json:"right"`
	Because string `json:"because,omitempty"` // this answer's own explanation, if any
}

// FactInfo is a fact that a step recorded.
type FactInfo struct {
	Kind  string `json:"kind"`
	Node  string `json:"node,omitempty"`
	Key   string `json:"key,omitempty"`
	Value string `json:"value,omitempty"`
	Says  string `json:"says"`
}

// PropertyInfo is the status of a promised property at the end of the run.
type PropertyInfo struct {
	ID        string `json:"id"`
	Name      string `json:"name"`
	Sometimes bool   `json:"sometimes"`
	State     string `json:"state"` // held, not exercised, broken, not judged
	Held      int    `json:"held"`  // how often it was exercised and held
	Because   string `json:"because,omitempty"`
	Step      int    `json:"step,omitempty"`     // the step of the first violation
	Unjudged  string `json:"unjudged,omitempty"` // why a step could not be judged
	Since     int    `json:"since,omitempty"`    // the first such step
	Off       string `json:"off,omitempty"`      // why it does not apply in this configuration
}

// EndInfo is the final state of the run.
type EndInfo struct {
	Point       string      `json:"point"`
	Step        int         `json:"step"`
	Fingerprint string      `json:"fingerprint"`
	Nodes       []NodeState `json:"nodes"`
	InFlight    []string    `json:"inFlight"`
	Cut         []string    `json:"cut"`
	Operations  []OpInfo    `json:"operations"`
}

// NodeState is the final state of a node.
type NodeState struct {
	ID     string      `json:"id"`
	Up     bool        `json:"up"`
	Fields []FieldInfo `json:"fields"`
}

// FieldInfo is one field of a node.
type FieldInfo struct {
	ID      string `json:"id"`
	Text    string `json:"text"`
	Durable bool   `json:"durable"`
}

// OpInfo is one client operation.
type OpInfo struct {
	ID      string   `json:"id"`
	Client  string   `json:"client"`
	Name    string   `json:"name"`
	Args    []string `json:"args"`
	Outcome string   `json:"outcome"` // pending, ok, failed, unknown
	Value   string   `json:"value,omitempty"`
}

// JSON writes v as an indented document without control characters.
func JSON(out io.Writer, v any) error {
	var doc bytes.Buffer
	enc := json.NewEncoder(&doc)
	enc.SetEscapeHTML(false)
	enc.SetIndent("", "  ")
	if err := enc.Encode(v); err != nil {
		return err
	}
	w := bufio.NewWriter(out)
	for line := range strings.Lines(doc.String()) {
		w.WriteString(narrate.Clean(strings.TrimSuffix(line, "\n")))
		w.WriteByte('\n')
	}
	return w.Flush()
}

// Escaped returns a writer that converts JSON to ASCII, by writing all other characters as \u
// escapes.
func Escaped(out io.Writer) io.Writer { return &asciiEscaper{out: out} }

type asciiEscaper struct {
	out  io.Writer
	rest []byte // an incomplete rune from the last write
}

func (e *asciiEscaper) Write(p []byte) (int, error) {
	text := append(e.rest, p...)
	plain := make([]byte, 0, len(text))
	for len(text) > 0 && utf8.FullRune(text) {
		r, n := utf8.DecodeRune(text)
		text = text[n:]
		if r < utf8.RuneSelf {
			plain = append(plain, byte(r))
			continue
		}
		for _, unit := range utf16.AppendRune(nil, r) {
			plain = fmt.Appendf(plain, `\u%04x`, unit)
		}
	}
	e.rest = bytes.Clone(text)
	_, err := e.out.Write(plain)
	return len(p), err
}

// Document returns the run as a JSON document.
func (r *PlayedRun) Document() Document {
	sys := r.Start.System()
	d := Document{
		Synod: FormatVersion, OK: r.Err == nil, Title: r.Script.Head.Title,
		Protocol: sys.Protocol().Name, Params: allParams(sys), Off: nonNil(sys.Config().Off),
		Network: sys.Config().Network.String(), Nodes: []NodeInfo{}, Events: []EventInfo{},
		End: newEndInfo(r.End),
	}
	if r.Err != nil {
		d.Problem = r.Err.Error()
	}
	for _, m := range sys.Config().Mutations {
		d.Mutate = append(d.Mutate, MutationInfo(m))
	}
	for _, n := range sys.Nodes() {
		info := NodeInfo{ID: string(n.ID), Role: n.Role, Host: string(n.Host)}
		if name := sys.Protocol().NodeName(n.ID); name != info.ID {
			info.Name = name
		}
		d.Nodes = append(d.Nodes, info)
	}
	for _, notice := range r.listOpeningNotices() {
		d.Events = append(d.Events, EventInfo{Kind: "notice", Notice: notice})
	}
	for i, inputs := range explain.ListInputs(r.Events) {
		for _, input := range inputs {
			d.Events = append(d.Events, newInputInfo(input, &r.Events[i]))
		}
		if e, ok := newEventInfo(&r.Events[i]); ok {
			d.Events = append(d.Events, e)
		}
	}

	judged := r.judgedPoint()
	d.Properties = Properties(sys.Properties(), judged.Score)
	d.Assumed = judged.World.Assumed()
	return d
}

// Properties returns the status of each property according to score.
func Properties(props []engine.Property, score engine.Score) []PropertyInfo {
	out := []PropertyInfo{}
	for i, p := range props {
		t := score[i]
		out = append(out, PropertyInfo{p.ID, p.Name, p.Sometimes, t.State().String(), t.Held, t.Broken, t.At, t.Unjudged, t.Since, p.Off})
	}
	return out
}

// nonNil returns a copy of list that is encoded as [] rather than null if it is empty.
func nonNil(list []string) []string { return append([]string{}, list...) }

// allParams returns the value of every parameter, including defaults.
func allParams(sys *engine.System) map[string]any {
	out := map[string]any{}
	cfg := sys.Config()
	for _, p := range sys.Protocol().Params {
		switch p.Kind {
		case engine.Int:
			out[p.Name] = cfg.Int(p.Name)
		case engine.Float:
			out[p.Name] = cfg.Float(p.Name)
		case engine.Bool:
			out[p.Name] = cfg.Bool(p.Name)
		case engine.Words:
			out[p.Name] = nonNil(cfg.Words(p.Name))
		default:
			out[p.Name] = cfg.Word(p.Name)
		}
	}
	return out
}

// eventKinds names the kinds of entries that a document includes. Comments, blank lines and speaker
// notes are left out.
var eventKinds = map[script.EntryKind]string{
	script.Choose: "step", script.Narrate: "narration", script.Expect: "expectation", script.Ask: "question",
	script.Mark: "mark", script.Back: "back", script.Chapter: "chapter", script.Unlock: "unlock",
	script.Evidence: "evidence", script.All: "step", script.Until: "step",
}

// newEventInfo converts an event, and reports whether it belongs in the document.
func newEventInfo(ev *script.Event) (EventInfo, bool) {
	e := ev.Entry
	if e == nil {
		return EventInfo{Kind: "notice", Notice: ev.Notice}, ev.Notice != ""
	}
	out := EventInfo{Kind: eventKinds[e.Kind], Line: e.Line, Notice: ev.Notice, Because: e.Reason()}
	out.Author, out.Hides = authorWords[e.Author], hidingWords[e.Hides]
	if ev.Point != nil {
		out.Point = ev.Point.ID()
	}
	if ev.Err != nil {
		out.Problem = ev.Err.Error()
	}
	switch e.Kind {
	case script.Choose:
		out.fillStep(ev)
	case script.All, script.Until:
		out.Choice = e.String()
	case script.Expect:
		held := ev.Err == nil && !ev.Skipped
		out.OK = &held
	case script.Unlock:
		out.Text = e.Text + countSuffix(e.N)
	case script.Back:
		out.Text = cmp.Or(e.Text, strconv.Itoa(e.N))
	}
	if out.Text == "" {
		out.Text = e.Text
	}
	for _, a := range e.Answers {
		out.Answers = append(out.Answers, Answer{a.Text, a.Right, a.Because})
	}
	return out, out.Kind != ""
}

// newInputInfo converts an input that belongs to the event ev.
func newInputInfo(input explain.Input, ev *script.Event) EventInfo {
	e := ev.Entry
	info := EventInfo{
		Kind:   input.Word,
		Line:   e.Line,
		Point:  ev.Point.ID(),
		Did:    input.Text,
		Author: authorWords[e.Author],
		Hides:  hidingWords[e.Hides],
	}
	if e.Kind == script.Choose {
		info.Point = ev.Point.Parent.ID()
	}
	if input.Choice.Verb != engine.NoVerb {
		info.Choice = input.Choice.Line()
	}
	return info
}

var (
	authorWords = map[script.Author]string{script.You: "you", script.Scripted: "scripted"}
	hidingWords = map[script.Hiding]string{script.Undone: "undone", script.Removed: "removed"}
)

func countSuffix(n int) string {
	if n == engine.Any {
		return ""
	}
	return " " + strconv.Itoa(n)
}

func (info *EventInfo) fillStep(ev *script.Event) {
	info.Choice = ev.Entry.Choice.Line()
	if ev.Err != nil {
		return
	}
	account := narrate.Tell(ev.Point)
	step := account.Step
	if step == nil {
		return
	}
	info.Step, info.Parent, info.Choice = ev.Point.Step, ev.Point.Parent.ID(), step.Choice.Line()
	info.Did, info.Why, info.Phase, info.Source = account.Did, account.Why, account.Phase, account.Source
	info.Assumed = step.Choice.Verb == engine.Assume
	for _, y := range step.Whys {
		rewording, ok := y.Evidence.(interface{ RewordedRules() []string }) // see subject.Rewording
		if ok && rewording.RewordedRules() != nil {
			info.Rules = append(info.Rules, rewording.RewordedRules()...)
		} else {
			info.Rules = append(info.Rules, y.Rule)
		}
	}
	for _, m := range step.Sent {
		info.Sent = append(info.Sent, m.Line())
	}
	p := ev.Point.State().Protocol()
	for _, f := range step.Facts {
		info.Facts = append(info.Facts, FactInfo{f.Kind, string(f.Node), f.Key, f.Value, narrate.Fact(p, f)})
	}
	for _, e := range account.Events {
		if e.Kind != narrate.MilestoneReached {
			info.Came = append(info.Came, CameInfo{e.Kind.String(), string(e.Node), e.Name, e.Text})
		}
	}
	info.Fingerprint = hexFingerprint(ev.Point.World)
}

func hexFingerprint(w *engine.World) string { return fmt.Sprintf("%016x", w.Fingerprint()) }

func newEndInfo(p *timeline.Point) EndInfo {
	w := p.World
	out := EndInfo{
		Point: p.ID(), Step: p.Step, Fingerprint: hexFingerprint(w),
		Nodes: []NodeState{}, InFlight: []string{}, Cut: []string{}, Operations: []OpInfo{},
	}
	for _, n := range w.System().Nodes() {
		s := NodeState{ID: string(n.ID), Up: w.Up(n.ID), Fields: []FieldInfo{}}
		for _, f := range w.Node(n.ID).Fields() {
			s.Fields = append(s.Fields, FieldInfo{f.ID, f.Text, f.Durable})
		}
		out.Nodes = append(out.Nodes, s)
	}
	for _, m := range w.Flight() {
		out.InFlight = append(out.InFlight, m.Line())
	}
	for _, c := range w.Cuts() {
		out.Cut = append(out.Cut, string(c[0])+">"+string(c[1]))
	}
	for _, op := range w.History().Ops() {
		out.Operations = append(out.Operations, OpInfo{op.ID, string(op.Client), op.Name, nonNil(op.Args), op.Outcome.String(), op.Value})
	}
	return out
}
