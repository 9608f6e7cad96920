package engine_test

import (
	"fmt"
	"strings"
	"testing"

	"synod/engine"
	"synod/engine/panel"
	"synod/engine/vocabulary"
)

const testLabels = `
# a remark
[old] an old paper
role plain: scribe, scribes
kind m: Missive
kind n: Notice, N
field paper: sheet
word the scribe: the monk
word scribe: monk
why s: One scribe writes for all: {1}.
source s: Rule of St Benedict, 48
cites: Rule, Customs
differs: Monks sleep | Rule of St Benedict, 8
`

func labelledProbes() *engine.Protocol {
	p := newProbes(reactions{"a a.1 put x": send("b m/k/text")}, "a", "b", "c:client")
	p.Kinds = []engine.Kind{{ID: "m", Name: "M"}, {ID: "n", Name: "N"}}
	p.Labels = vocabulary.MustLabels(testLabels)
	return p
}

func TestLabelsChangeOnlyDisplayNames(t *testing.T) {
	plain := play(t, newWorld(t, labelledProbes(), engine.Config{}), "call a put x", "deliver a>b m")
	old := play(t, newWorld(t, labelledProbes(), engine.Config{Labels: "old"}), "call a put x", "deliver a>b m")
	if plain.Fingerprint() != old.Fingerprint() {
		t.Errorf("fingerprints differ: %x, %x", plain.Fingerprint(), old.Fingerprint())
	}
	p := old.System().Protocol()
	got := []string{
		old.System().Role("a").Label(), p.Role("plain").Plural, old.System().Role("c").Label(),
		p.Kind("m").Name, p.Kind("m").Short, p.Kind("n").Short, p.FieldName("paper"), p.FieldName("stone"), old.System().Labels(),
	}
	checkEqual(t, "names", strings.Join(got, " "), "scribe scribes client Missive Missive N sheet stone old")
	checkEqual(t, "its own", plain.System().Protocol().FieldName("paper")+" "+plain.System().Role("a").Label()+" "+plain.System().Labels(),
		"paper plain plain")
}

func TestRelabelKeepsFingerprints(t *testing.T) {
	first := newWorld(t, labelledProbes(), engine.Config{})
	after := play(t, first, "call a put x")
	both, err := first.Relabel("old", after)
	if err != nil {
		t.Fatal(err)
	}
	if both[0].System() != both[1].System() {
		t.Error("relabelled states of one system have different systems")
	}
	checkEqual(t, "a role", both[1].System().Role("a").Label(), "scribe")
	again := play(t, both[0], "call a put x")
	if again.Fingerprint() != after.Fingerprint() || both[1].Fingerprint() != after.Fingerprint() {
		t.Error("display names changed the fingerprint")
	}
	back, err := both[0].Relabel(vocabulary.Plain, both[1:]...)
	if err != nil {
		t.Fatal(err)
	}
	checkEqual(t, "back", back[1].System().Role("a").Label()+" "+back[1].System().Labels(), "plain plain")
}

func TestInvalidLabelsAreRejected(t *testing.T) {
	_, err := engine.New(labelledProbes(), engine.Config{Labels: "odl"})
	if err == nil || err.Error() != "protocol probes has no label set 'odl'; expected 'old'?" {
		t.Errorf("got error %v, want one that suggests 'old'", err)
	}
	for text, want := range map[string]string{
		"kind m: M":            "line 1: 'kind m: M'; expected",
		"[a] b\nmessage m: M":  "line 2: 'message m: M'; expected",
		"[a] b\nkind : M":      "line 2: ",
		"[a] b\nkind m":        "line 2: ",
		"[a] b\nword m":        "line 2: ",
		"[a] b\ndiffers: much": "line 2: ",
		"[a] b\ndiffers: | s":  "line 2: ",
	} {
		if _, err := vocabulary.ParseLabels(text); err == nil || !strings.HasPrefix(err.Error(), want) {
			t.Errorf("ParseLabels(%q): got error %v, want prefix %q", text, err, want)
		}
	}
}

// A label set's words and sources apply to rules, facts, properties, needs, notes and panels.
func TestLabelWordsApplyToAllTexts(t *testing.T) {
	words := vocabulary.MustLabels(testLabels)[0].Words
	for text, want := range map[string]string{
		"The scribe of a scribe writes.":         "The monk of a monk writes.",
		"Scribe, scribes and describe":           "Monk, scribes and describe",
		"the rule ask-scribe; {scribe} (scribe)": "the rule ask-scribe; {scribe} (monk)",
		"écriture scribeé scribe":                "écriture scribeé monk",
	} {
		checkEqual(t, text, vocabulary.Reword(text, words), want)
	}
	p := labelledProbes()
	p.Rules = []engine.Rule{{ID: "r", Switch: true, Did: "{node} is a scribe", Off: "No scribe is.", Why: "Scribes are."}}
	p.Rules = append(p.Rules, engine.Rule{ID: "s", Did: "A scribe writes.", Why: "Each scribe writes."},
		engine.Rule{ID: "t", Source: "against Pliny, Letters; Rule of St Benedict, 48; Customs of Cluny"})
	p.Facts = []engine.FactKind{{ID: "f", Says: "scribe {node}"}}
	build := p.Build
	p.Build = func(cfg engine.Config) (engine.Setup, error) {
		setup, err := build(cfg)
		setup.Properties = []engine.Property{{ID: "ONE", Name: "one scribe", Statement: "There is one scribe.",
			OnWorld: func(*engine.World) engine.Verdict { return engine.Breaks("a scribe too many") }}}
		setup.Needs = []engine.Need{{ID: "n", Statement: "a scribe",
			Missing: func(*engine.World) []string { return []string{"no scribe"} }}}
		setup.Notes = []string{"scribe"}
		setup.Panels = []engine.Panel{{Title: "scribes, scribe by scribe", Draw: func(*engine.World, engine.NodeID) panel.Doc {
			return panel.Doc{
				panel.Text{{Text: "One scribe, called "}, {Text: "scribe", Node: "n"}},
				panel.Table{Head: []string{"scribe"}, Rows: [][]panel.Span{panel.Cells("scribe")}},
				panel.Grid{Columns: []string{"scribe"}}, panel.Plot{Title: "scribe"},
			}
		}}}
		return setup, err
	}
	w := newWorld(t, p, engine.Config{Labels: "old"})
	texts := func(w *engine.World) string {
		sys := w.System()
		q, r, n := sys.Properties()[0], sys.Protocol().Rule("r"), sys.Needs()[0]
		return strings.Join([]string{r.Did, r.Off, sys.Protocol().Fact("f").Says, q.Name, q.Statement,
			n.Statement, n.Missing(w)[0], sys.Notes()[0]}, " · ")
	}
	overridden := func(w *engine.World) string {
		r := w.System().Protocol().Rule("s")
		return strings.Join([]string{r.Did, r.Why, r.Source}, " · ")
	}
	checkEqual(t, "a rule of its own", overridden(w), "A monk writes. · One scribe writes for all: {1}. · Rule of St Benedict, 48")
	checkEqual(t, "old", texts(w), "{node} is a monk · No monk is. · monk {node} · one monk · There is one monk. · a monk · no monk · monk")
	checkEqual(t, "its own sources", w.System().Protocol().Rule("t").Source, "against Rule of St Benedict, 48; Customs of Cluny")
	plain, err := w.Relabel(vocabulary.Plain)
	if err != nil {
		t.Fatal(err)
	}
	checkEqual(t, "the rule of all", overridden(plain[0]), "A scribe writes. · Each scribe writes. · ")
	checkEqual(t, "plain", texts(plain[0]), strings.ReplaceAll(texts(w), "monk", "scribe"))
	for at, want := range map[*engine.World]string{
		w: "scribes, monk by monk [[{One monk, called   false false} {scribe n false false}] {[monk] " +
			"[[{scribe  false false}]]} {[monk] []} {scribe []  }]",
		plain[0]: "scribes, scribe by scribe [[{One scribe, called   false false} {scribe n false false}] {[scribe] " +
			"[[{scribe  false false}]]} {[scribe] []} {scribe []  }]",
	} {
		p := at.System().Panels()[0]
		checkEqual(t, "panel", fmt.Sprint(p.Title, " ", p.Draw(at, "")), want)
	}
	c, _ := engine.ParseChoice("call a put x")
	next, step, err := w.Take(c)
	if err != nil {
		t.Fatal(err)
	}
	checkEqual(t, "reason", step.Judge(nil, next)[0].Broken, "a monk too many")
	checkEqual(t, "differs", w.System().Protocol().LabelSet("old").Differs[0].Source, "Rule of St Benedict, 8")
}
