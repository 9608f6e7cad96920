package staleness

import (
	"encoding/json"
	"errors"
	"strings"
	"testing"

	"synod/engine"
	"synod/engine/panel"
)

func TestParseExpressions(t *testing.T) {
	for text, want := range map[string]string{
		"lnkd-ssd":                         "",
		" exp( 0.5 ) ":                     "",
		"W=exp(1);ARS=constant(0);far=7.5": "",
		"50%exp(1)+50% pareto(1,2)":        "",
		"lnkd-sdd":                         "there is no latency or file 'lnkd-sdd'; expected 'lnkd-ssd'?",
		"uniform(1, 2)":                    "there is no distribution 'uniform'; expected one of exp, pareto, constant",
		"exq(1)":                           "there is no distribution 'exq'; expected 'exp'?",
		"exp(1":                            "'exp(1' is not a valid distribution",
		"exp(1, 2)":                        "expected exp with 1 argument",
		"exp(-1)":                          "'exp(-1)': '-1' is not a number from 1e-06 to",
		"pareto(1, 0)":                     "'0' is not a number from 0.1 to",
		"exp(NaN)":                         "'NaN' is not a number",
		"60% exp(1) + 30% exp(2)":          "add up to 90%; expected 100%",
		"x% exp(1)":                        "'x' is not a number",
		"W = exp(1)":                       "no latency is given for A",
		"W = exp(1); W = exp(2)":           "W is given twice",
		"Q = exp(1)":                       "'Q' is not a message",
		"WARS = exp(1); near":              "'near' has no '='",
		"WARS = exp(1); far = x":           "far: 'x' is not a number",
		"":                                 "there is no latency or file ''",
	} {
		_, err := Parse(text)
		if got := errorText(err); got != want && (want == "" || !strings.Contains(got, want)) {
			t.Errorf("%q: %q, want %q", text, got, want)
		}
	}
}

func errorText(err error) string {
	if err == nil {
		return ""
	}
	return err.Error()
}

func TestParseFileSections(t *testing.T) {
	r, err := ReadFile("x", "# measured\nW: 1 2\n3, 4 # more\nARS: 5\n")
	l := r.Legs
	if err != nil || len(l.W) != 1 || len(l.W[0].samples) != 4 || l.S[0].samples[0] != 5 {
		t.Errorf("got %+v, %v; want four samples for W and 5 for S", l, err)
	}
	for text, want := range map[string]string{
		"1 2\n3":        "",
		"1\n2 x\n":      "f:2: 'x' is not a number",
		"1 -2":          "f:1: '-2' is not a number",
		"W: 1\nX: 2\n":  "'X' is not a message",
		"W: 1\nA: 2\n":  "f: no latency is given for R",
		"":              "f: the file contains no times",
		"W: 1\nWARS: 2": "W is given twice",
	} {
		_, err := ReadFile("f", text)
		if got := errorText(err); got != want && (want == "" || !strings.Contains(got, want)) {
			t.Errorf("%q: %q, want %q", text, got, want)
		}
	}
}

// runWithFlags runs the tool with settings such as "n=3".
func runWithFlags(fields ...string) (Report, panel.Doc, error) {
	tool := Tool()
	var settings []engine.Setting
	for _, field := range fields {
		name, value, _ := strings.Cut(field, "=")
		settings = append(settings, engine.Setting{Name: name, Values: strings.Split(value, "|")})
	}
	a, err := tool.Ask(settings, nil)
	r, _ := a.Data.(Report)
	return r, a.Doc, err
}

func TestToolReportsAndValidates(t *testing.T) {
	r, doc, err := runWithFlags("latency=measured|7", "trials=1000", "t=0|1", "n=2")
	if err != nil || len(doc) == 0 || len(r.Consistent) != 2 || r.Consistent[0].Probability != 1 ||
		r.ReadMs[2].Ms != 14 || r.Latency != "measured" {
		t.Errorf("constant 7 ms: got %+v, %v; want two times, consistent at once, and reads of 14 ms", r, err)
	}
	r, _, err = runWithFlags("trials=20000")
	if err != nil || r.Consistent[0].T != 0 || len(r.Consistent) < 5 || !r.Within[2].Few || r.Within[0].Few {
		t.Errorf("defaults: got %+v, %v; want five or more times from 0, and too few trials only for the last quantile", r, err)
	}
	for want, field := range map[string]string{
		"r: 4 is more than the 3 replicas":     "r=4",
		"w: 9 is more than":                    "w=9",
		"n: '0' is not a number from 1 to 100": "n=0",
		"t: '-1' is not a time":                "t=-1",
		"latency: there is no latency or file": "latency=nope",
		"latency: f:1: 'x' is not a number":    "latency=f|x",
		"trials: '0' is not a number":          "trials=0",
	} {
		_, _, err := runWithFlags(field)
		bad := (*engine.ConfigError)(nil)
		if !errors.As(err, &bad) || !strings.HasPrefix(bad.Item+": "+bad.Error(), want) {
			t.Errorf("%s: error = %v, want %s", field, err, want)
		}
	}
}

// FuzzLatency runs the tool with arbitrary latency expressions and files.
func FuzzLatency(f *testing.F) {
	for _, text := range append(Names(), "nr;ms\n1;1.234,5\n2;#N/A\n", "1,5 ms\n\"2,5\",3", "W\tARS\n1\t2",
		"W = exp(1); ARS = 30% constant(0) + 70% pareto(1, 0.1); far = 1e6", "1 2 3\nW: 4", "100% 5") {
		f.Add(text, false)
		f.Add(text, true)
	}
	f.Fuzz(func(t *testing.T, text string, file bool) {
		latency := "latency=" + strings.ReplaceAll(text, "|", "/")
		if file {
			latency = "latency=f|" + strings.ReplaceAll(text, "|", "/")
		}
		r, _, err := runWithFlags(latency, "trials=50")
		if err != nil {
			return
		}
		if _, err := json.Marshal(r); err != nil {
			t.Errorf("%q: %v", text, err)
		}
		for _, c := range r.Consistent {
			if !(c.Low <= c.Probability && c.Probability <= c.High) {
				t.Errorf("%q: got %+v, want Low <= Probability <= High", text, c)
			}
		}
	})
}
