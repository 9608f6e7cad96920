package export

import (
	"bufio"
	"bytes"
	"encoding/json"
	"io"
	"slices"
	"strings"

	"synod/engine"
	"synod/engine/timeline"
	"synod/internal/prose"
	"synod/ui/internal/feature/export/transcript"
	"synod/ui/internal/narrate"
	"synod/ui/internal/narrate/explain"
)

// The Informal Trace Format encodes integers, sets and maps as objects with a single special key.
type (
	itfInt struct {
		Value int `json:"#bigint,string"`
	}
	itfSet struct {
		Set []any `json:"#set"`
	}
	itfMap struct {
		Map [][2]any `json:"#map"`
	}
)

type itfTrace struct {
	Meta   map[string]any `json:"#meta"`
	Vars   []string       `json:"vars"`
	States []itfState     `json:"states"` // must be last, because ITF streams the states
}

// itfState is one state: the action that led to it, each node's fields, the nodes that are up, the
// messages in flight with their counts, the cut links, the recorded facts, the completed client
// operations, and the violated properties.
type itfState struct {
	Meta      map[string]any `json:"#meta"`
	Action    string         `json:"action"`
	Nodes     itfMap         `json:"nodes"`
	Up        itfSet         `json:"up"`
	Flight    itfMap         `json:"flight"`
	Cuts      itfSet         `json:"cuts"`
	Facts     itfSet         `json:"facts"`
	Responses itfSet         `json:"told"`
	Broken    itfSet         `json:"broken"`
}

// itfVarTypes gives the variables' types, which Apalache needs to read a trace. Its reader accepts
// record types only in square brackets.
var itfVarTypes = map[string]string{
	"action": "Str", "nodes": "Str -> (Str -> Str)", "up": "Set(Str)", "flight": "Str -> Int", "cuts": "Set(Str)", "broken": "Set(Str)",
	"facts": "Set([kind: Str, node: Str, key: Str, value: Str])",
	"told":  "Set([id: Str, client: Str, call: Str, outcome: Str, value: Str])",
}

type itfOp struct {
	ID      string `json:"id"`
	Client  string `json:"client"`
	Call    string `json:"call"`
	Outcome string `json:"outcome"`
	Value   string `json:"value"`
}

type itfFact struct {
	Kind  string `json:"kind"`
	Node  string `json:"node"`
	Key   string `json:"key"`
	Value string `json:"value"`
}

// ITF writes a range of a run in the Informal Trace Format: the state before the first step, and
// the state after each step.
func ITF(out io.Writer, r *transcript.PlayedRun, s Stretch) error {
	t := itfTrace{
		Meta: map[string]any{
			"format":      "ITF",
			"varTypes":    itfVarTypes,
			"description": narrate.Clean(r.Script.Head.Title),
			"source":      narrate.Clean(r.Script.File),
		},
		Vars: []string{"action", "nodes", "up", "flight", "cuts", "facts", "told", "broken"},
	}
	for _, n := range r.Start.System().Config().Names {
		t.Meta["name of "+n.ID] = n.Name // states refer to nodes by ID
	}
	if missing := narrate.MissingCorrection(r.Start.System()); missing != "" {
		t.Meta["rules"] = missing
	}
	head, err := json.MarshalIndent(t, "", " ")
	if err != nil {
		return err
	}
	w := bufio.NewWriter(out) // remembers the first write error
	w.Write(bytes.TrimSuffix(head, []byte("null\n}")))
	// Stream the states: their total size can be quadratic in the length of the run.
	for i, p := range r.Line()[max(0, s.From-1) : min(s.To, r.End.Step)+1] {
		st := newITFState(p, i)
		if delays := delaysAfter(r, p); delays != nil {
			st.Meta["after"] = strings.Join(prose.FormatEach(delays, func(d explain.DelayEvent) string { return d.Text }), " ")
		}
		state, err := json.MarshalIndent(st, "  ", " ")
		if err != nil {
			return err
		}
		w.WriteString(string("[,"[min(i, 1)]) + "\n  ")
		w.Write(state)
	}
	w.WriteString("\n ]\n}\n")
	return w.Flush()
}

func newITFState(p *timeline.Point, index int) itfState {
	w := p.World
	st := itfState{
		Meta:      map[string]any{"index": index},
		Nodes:     itfMap{[][2]any{}},
		Up:        itfSet{[]any{}},
		Flight:    itfFlight(w),
		Cuts:      itfSet{[]any{}},
		Facts:     itfSet{[]any{}},
		Responses: itfSet{[]any{}},
		Broken:    itfSet{[]any{}},
	}
	if p.Parent != nil {
		st.Action = narrate.Clean(p.Choice.Line())
	}
	if delays := explain.DescribeDelaysBefore(p); delays != "" {
		st.Meta["before"] = strings.TrimSpace(delays) // these are not actions, since they change no variable
	}
	for _, n := range w.System().Nodes() {
		fields := itfMap{[][2]any{}}
		for _, f := range w.Node(n.ID).Fields() {
			if i := slices.IndexFunc(fields.Map, func(pair [2]any) bool { return pair[0] == f.ID }); i >= 0 {
				fields.Map[i][1] = fields.Map[i][1].(string) + "; " + narrate.Clean(f.Text) // a map has each key once
				continue
			}
			fields.Map = append(fields.Map, [2]any{f.ID, narrate.Clean(f.Text)})
		}
		st.Nodes.Map = append(st.Nodes.Map, [2]any{string(n.ID), fields})
		if w.Up(n.ID) {
			st.Up.Set = append(st.Up.Set, string(n.ID))
		}
	}
	for _, c := range w.Cuts() {
		st.Cuts.Set = append(st.Cuts.Set, string(c[0])+">"+string(c[1]))
	}
	for _, k := range w.System().Protocol().Facts {
		for f := range w.Facts().Of(k.ID) {
			st.Facts.Set = append(st.Facts.Set, itfFact{f.Kind, string(f.Node), narrate.Clean(f.Key), narrate.Clean(f.Value)})
		}
	}
	for _, op := range w.History().Ops() {
		if op.Outcome != engine.Pending {
			call := strings.Join(append([]string{op.Name}, op.Args...), " ")
			st.Responses.Set = append(st.Responses.Set,
				itfOp{op.ID, string(op.Client), narrate.Clean(call), op.Outcome.String(), narrate.Clean(op.Value)})
		}
	}
	for i, property := range w.System().Properties() {
		if p.Score[i].Broken != "" {
			st.Broken.Set = append(st.Broken.Set, property.ID)
		}
	}
	return st
}

// itfFlight returns the messages in flight as a multiset.
func itfFlight(w *engine.World) itfMap {
	out, at := itfMap{[][2]any{}}, map[string]int{}
	for _, e := range w.Flight() {
		line := narrate.Clean(e.Line())
		if i, seen := at[line]; seen {
			out.Map[i][1] = itfInt{out.Map[i][1].(itfInt).Value + 1}
			continue
		}
		at[line] = len(out.Map)
		out.Map = append(out.Map, [2]any{line, itfInt{1}})
	}
	return out
}
