package export_test

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"maps"
	"slices"
	"strings"
	"testing"

	"synod/internal/testenv"
	"synod/presets"
	"synod/ui/internal/feature/export"
	"synod/ui/internal/feature/export/transcript"
)

type exportFunc func(io.Writer, *transcript.PlayedRun, export.Stretch) error

func renderWith(t *testing.T, f exportFunc, r *transcript.PlayedRun, s export.Stretch) string {
	t.Helper()
	var out bytes.Buffer
	if err := f(&out, r, s); err != nil {
		t.Fatal(err)
	}
	return out.String()
}

func TestMermaidShiVizITFAndJSONOutput(t *testing.T) {
	r := playScript(t, everyStepScript)
	checkGolden(t, "everything.mmd", renderWith(t, writeMermaid, r, export.Whole(r)))
	checkGolden(t, "everything.log", renderWith(t, export.ShiViz, r, export.Whole(r)))
	checkGolden(t, "everything.itf.json", renderWith(t, export.ITF, r, export.Whole(r)))
	piece, err := export.Find(r, "4..7")
	if err != nil {
		t.Fatal(err)
	}
	diagram := renderWith(t, writeMermaid, r, piece)
	if strings.Contains(diagram, "copied") || !strings.Contains(diagram, "is lost") || strings.Contains(diagram, "splits") {
		t.Errorf("want the lost message but not the copy or the partition in steps 4 to 7:\n%s", diagram)
	}
	var doc transcript.Document
	if err := json.Unmarshal([]byte(renderWith(t, export.JSON, r, piece)), &doc); err != nil {
		t.Fatal(err)
	}
	var steps []int
	for _, e := range doc.Events {
		if e.Step > 0 {
			steps = append(steps, e.Step)
		}
	}
	if fmt.Sprint(steps) != "[4 5 6 7]" {
		t.Errorf("JSON steps = %v, want 4 to 7", steps)
	}
}

// Each host's own clock counts its events from 1, no entry of a clock decreases, and no clock is
// ahead of the host that it counts.
func TestShiVizVectorClocksAreValid(t *testing.T) {
	for _, p := range testenv.Sample(t, allPresets(), 60) {
		r, err := transcript.Play(p.Script, presets.Protocols())
		if err != nil {
			t.Fatal(err)
		}
		for _, from := range []int{1, r.End.Step/2 + 1} {
			checkVectorClocks(t, p.Name, renderWith(t, export.ShiViz, r, export.Stretch{From: from, To: r.End.Step}))
		}
	}
}

// Host names in the log are distinct, and none is a property that JavaScript objects inherit.
func TestShiVizHostNamesAreSafe(t *testing.T) {
	r := playScript(t, "synod: 1\ntitle: T\nprotocol: lock\nnames: {c1: network, c2: constructor, K: toString}\n---\ncall c1 lock\ndrop c1>K\ncall c2 lock\ndeliver c2>K\n")
	log := renderWith(t, export.ShiViz, r, export.Whole(r))
	checkVectorClocks(t, "names", log)
	var hosts []string
	for i, line := range strings.Split(log, "\n")[2:] {
		if host, _, _ := strings.Cut(line, " "); i%2 == 1 {
			hosts = append(hosts, host)
		}
	}
	if want := []string{"network", "(network)", "constructor(c2)", "toString(K)"}; !slices.Equal(hosts, want) {
		t.Errorf("hosts = %q, want %q", hosts, want)
	}
	idle := playScript(t, "synod: 1\ntitle: T\nprotocol: lock\n---\n> x\n")
	if err := export.ShiViz(io.Discard, idle, export.Whole(idle)); !errors.Is(err, export.ErrNoEvents) {
		t.Errorf("ShiViz(no steps) = %v, want ErrNoEvents", err)
	}
}

// In ASCII mode, other characters become character codes. Fitting shortens an oversized diagram to
// within Mermaid's limit.
func TestMermaidASCIIAndSizeLimit(t *testing.T) {
	r := playScript(t, strings.Replace(everyStepScript, "Two *clients* want", "兩個 clients; want #35; the", 1))
	d := export.Diagram{Run: r, Stretch: export.Whole(r), ASCII: true}
	var plain strings.Builder
	if err := d.Mermaid(&plain); err != nil {
		t.Fatal(err)
	}
	if strings.ContainsFunc(plain.String(), func(c rune) bool { return c >= 0x80 }) || !strings.Contains(plain.String(), "#20841;#20491; clients#59; want #35;35#59; the") {
		t.Errorf("want only ASCII, with character codes, in\n%s", &plain)
	}
	long := playScript(t, "synod: 1\ntitle: T\nprotocol: lock\n---\n"+strings.Repeat("crash K\nrestart K\n", 1200))
	d = export.Diagram{Run: long, Stretch: export.Whole(long)}
	length := func() int { return export.Length(renderWith(t, writeMermaid, d.Run, d.Stretch)) }
	if length() <= export.MermaidMost {
		t.Fatal("the test diagram does not exceed MermaidMost")
	}
	d.To = d.Fitting()
	if length() > export.MermaidMost || length() < export.MermaidMost/2 {
		t.Errorf("up to step %d: length = %d, want between half and all of MermaidMost", d.To, length())
	}
}

func checkVectorClocks(t *testing.T, name, log string) {
	t.Helper()
	log, ok := strings.CutPrefix(log, "\n\n")
	if !ok {
		t.Fatalf("%s: the log starts with %.20q, want two empty lines for ShiViz's file button", name, log)
	}
	before := map[string]map[string]int{}
	seen, lines := map[string]int{}, strings.Split(strings.TrimSuffix(log, "\n"), "\n")
	for i := 1; i < len(lines); i += 2 {
		host, text, _ := strings.Cut(lines[i], " ")
		clock := map[string]int{}
		if err := json.Unmarshal([]byte(text), &clock); err != nil {
			t.Fatalf("%s: %q: %v", name, lines[i], err)
		}
		seen[host]++
		if clock[host] != seen[host] {
			t.Fatalf("%s: %s is event %d of %s, and its clock reads %v", name, lines[i-1], seen[host], host, clock)
		}
		for h, n := range before[host] {
			if clock[h] < n {
				t.Fatalf("%s: %s knows %d events of %s, and %s knew %d", name, lines[i-1], clock[h], h, host, n)
			}
		}
		before[host] = clock
		for h, n := range clock {
			if n > seen[h] || n < 1 {
				t.Fatalf("%s: %s knows %d events of %s, and there were %d", name, lines[i-1], n, h, seen[h])
			}
		}
	}
}

// A trace has one more state than there are steps, and every state has exactly the declared
// variables.
func TestITFStatesAreComplete(t *testing.T) {
	for _, p := range testenv.Sample(t, allPresets(), 60) {
		r, err := transcript.Play(p.Script, presets.Protocols())
		if err != nil {
			t.Fatal(err)
		}
		var trace struct {
			Meta   struct{ VarTypes map[string]string } `json:"#meta"`
			Vars   []string                             `json:"vars"`
			States []map[string]json.RawMessage         `json:"states"`
		}
		if err := json.Unmarshal([]byte(renderWith(t, export.ITF, r, export.Whole(r))), &trace); err != nil {
			t.Fatal(p.Name, err)
		}
		if len(trace.States) != r.End.Step+1 {
			t.Errorf("%s: got %d states, want %d", p.Name, len(trace.States), r.End.Step+1)
		}
		if typed := slices.Sorted(maps.Keys(trace.Meta.VarTypes)); !slices.Equal(typed, slices.Sorted(slices.Values(trace.Vars))) {
			t.Errorf("%s: varTypes has %v, want the variables %v", p.Name, typed, trace.Vars)
		}
		for _, st := range trace.States {
			if len(st) != len(trace.Vars)+1 {
				t.Fatalf("%s: a state has %d members, want #meta and %d variables", p.Name, len(st), len(trace.Vars))
			}
			for _, v := range trace.Vars {
				if st[v] == nil {
					t.Fatalf("%s: a state has no %s", p.Name, v)
				}
			}
		}
	}
}

func writeMermaid(out io.Writer, r *transcript.PlayedRun, s export.Stretch) error {
	return export.Diagram{Run: r, Stretch: s}.Mermaid(out)
}
