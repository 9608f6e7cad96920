package enginetest

import (
	"fmt"
	"maps"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/cockroachdb/datadriven"

	"synod/engine"
	"synod/engine/panel"
	"synod/engine/script"
)

// Transcripts runs the datadriven files in folder against a protocol whose source is in the parent
// folder. For each step, the output shows the applied rules, changed fields, sent messages, new
// facts and responses. The commands are:
//
//	world name=value off=rule network=fifo   build a state; lines "mutate NAME: EXPRESSION", then start lines, follow
//	do                                       take choices, one per line
//	do timers                                the same, and show the timers that each step arms, restarts and disarms
//	why                                      explain a choice without taking it
//	properties, stuck                        show the properties' status, or unmet needs
//	panel id node=A1                         show a panel, by default the first; ! marks highlights
//
// Transcripts also checks the protocol's rules. Each must have all its sentences, be applied in
// some file or be counted in elsewhere, fill all its placeholders, and meet its conditions. A rule
// that makes a universal claim, with a word such as "all" or "never", must have a condition. The
// source must not use undeclared rules.
func Transcripts(t *testing.T, p *engine.Protocol, folder string, elsewhere ...Said) {
	t.Helper()
	switches := checkCatalogue(t, p, filepath.Dir(folder))
	said := Said{}
	for _, s := range elsewhere {
		maps.Copy(said, s)
	}
	datadriven.Walk(t, folder, func(t *testing.T, path string) {
		run := &transcript{protocol: p, said: said, reasons: Reasons{Where: path}}
		datadriven.RunTest(t, path, run.runCommand)
		run.reasons.Report(t)
	})
	for _, r := range p.Rules {
		switch word := universalWord.FindString(r.Did + " " + r.Why + " " + r.Headline + " " + r.Reason); {
		case slices.Contains(switches, r.ID): // only tested, never applied
		case said[r.ID] == 0:
			t.Errorf("no transcript applies rule %s", r.ID)
		case word != "" && r.Holds == "" && r.Stays == "":
			t.Errorf("rule %s says '%s', and no condition beside it says when that is so", r.ID, word)
		case vacuousComparison.MatchString(r.Holds + " " + r.Stays):
			t.Errorf("rule %s: '%s' is always so, and says nothing", r.ID, vacuousComparison.FindString(r.Holds+" "+r.Stays))
		}
	}
}

// universalWord matches words that claim more than one node can observe.
var universalWord = regexp.MustCompile(`(?i)\b(all|always|any|cannot|each|every|everybody|everything|first|has to|have to|must|never|no|nobody|none|nothing|only|whatever|whoever)\b`)

// vacuousComparison matches a count compared with ">= 0", which is always true.
var vacuousComparison = regexp.MustCompile(`\b(len|count|heard|sent|crashes)\([^<>=]*\) >= 0`)

// transcript is the state of one datadriven file.
type transcript struct {
	protocol *engine.Protocol
	said     Said
	reasons  Reasons
	world    *engine.World
	place    Place // the same state, as a position for reasons
	score    engine.Score
}

func (tr *transcript) runCommand(t *testing.T, d *datadriven.TestData) string {
	switch d.Cmd {
	case "world":
		return tr.runWorld(t, d)
	case "do":
		return tr.runDo(t, d.Input, d.HasArg("timers"))
	case "why":
		return tr.runWhy(t, d.Input)
	case "properties":
		return tr.formatProperties()
	case "stuck":
		return strings.Join(tr.world.Stuck(), "\n")
	case "panel":
		return tr.runPanel(t, d)
	}
	t.Fatalf("%s: unknown command %s", d.Pos, d.Cmd)
	return ""
}

func (tr *transcript) runWorld(t *testing.T, d *datadriven.TestData) string {
	var cfg engine.Config
	if d.Input != "" {
		cfg.Start = strings.Split(d.Input, "\n")
	}
	for len(cfg.Start) > 0 && strings.HasPrefix(cfg.Start[0], "mutate ") {
		cfg.Mutations = append(cfg.Mutations, parseMutations(strings.TrimPrefix(cfg.Start[0], "mutate "))...)
		cfg.Start = cfg.Start[1:]
	}
	for _, arg := range d.CmdArgs {
		switch arg.Key {
		case "off":
			cfg.Off = arg.Vals
		case "network":
			n, err := script.ParseNetwork(arg.Vals[0])
			if err != nil {
				t.Fatalf("%s: %v", d.Pos, err)
			}
			cfg.Network = n
		default:
			cfg.Settings = append(cfg.Settings, engine.Setting{Name: arg.Key, Values: arg.Vals})
		}
	}
	w, err := engine.New(tr.protocol, cfg)
	if err != nil {
		tr.world = nil
		return err.Error()
	}
	tr.world, tr.place, tr.score = w, Place{World: w}, nil
	return strings.Join(w.System().Notes(), "\n")
}

func (tr *transcript) runDo(t *testing.T, input string, showsTimers bool) string {
	var b strings.Builder
	for _, c := range Choices(t, input) {
		s, err := tr.world.Explain(c)
		if err != nil {
			fmt.Fprintf(&b, "%s\n    refused: %v\n", c.Line(), err)
			continue
		}
		b.WriteString(s.Choice.Line() + "\n")
		tr.place = tr.reasons.Take(t, tr.place, c)
		next := tr.place.World
		writeStep(&b, s, next)
		if showsTimers {
			writeItems(&b, "timers", listTimerChanges(s, next))
		}
		tr.said.recordRules(t, s)
		tr.score = s.Judge(tr.score, next)
		tr.world = next
		tr.reasons.Walk(t, tr.place, Dice(uint64(next.Steps())), 10)
	}
	return b.String()
}

func (tr *transcript) runWhy(t *testing.T, line string) string {
	s, err := tr.world.Explain(Choice(t, strings.TrimSpace(line)))
	if err != nil {
		return "refused: " + err.Error()
	}
	var b strings.Builder
	for _, y := range s.Whys {
		rule := tr.protocol.Rule(y.Rule)
		fmt.Fprintf(&b, "%s\n    %s\n", y.Fill(rule.Did), y.Fill(rule.Why))
	}
	return b.String()
}

// writeStep writes a step's rules, changed fields, messages, facts and response.
func writeStep(b *strings.Builder, s *engine.Step, next *engine.World) {
	var rules, sent []string
	for _, y := range s.Whys {
		rules = append(rules, string(y.Node)+" "+y.Rule)
	}
	for _, m := range slices.Concat(s.Local, s.Sent) {
		sent = append(sent, m.Line())
	}
	writeItems(b, "rules", rules)
	for _, id := range s.Changed() {
		writeItems(b, string(id), changedFields(s.From.Node(id), next.Node(id)))
	}
	writeItems(b, "sent", sent)
	for _, f := range s.Facts {
		writeItems(b, "fact", []string{joinWords(f.Kind, string(f.Node), f.Key, f.Value)})
	}
	if op := next.History().Last(); s.Returned() {
		response := []string{op.ID, op.Outcome.String(), op.Value}
		if op.Detail != "" {
			response = append(response, "("+op.Detail+")")
		}
		writeItems(b, "returns", []string{joinWords(response...)})
	}
}

// writeItems writes one labelled line, unless there are no items.
func writeItems(b *strings.Builder, label string, items []string) {
	if len(items) > 0 {
		fmt.Fprintf(b, "    %s: %s\n", label, strings.TrimSpace(strings.Join(items, "; ")))
	}
}

// joinWords joins the non-empty words with single spaces.
func joinWords(words ...string) string {
	return strings.Join(strings.Fields(strings.Join(words, " ")), " ")
}

// changedFields formats the fields that differ in after, marked ■ if durable and □ if volatile.
func changedFields(before, after engine.Node) []string {
	old := before.Fields()
	var out []string
	for _, f := range after.Fields() {
		if !slices.Contains(old, f) {
			mark := "□"
			if f.Durable {
				mark = "■"
			}
			out = append(out, mark+" "+f.ID+" "+f.Text)
		}
	}
	return out
}

func (tr *transcript) formatProperties() string {
	var b strings.Builder
	for i, p := range tr.world.System().Properties() {
		var tally engine.Tally
		if i < len(tr.score) {
			tally = tr.score[i]
		}
		fmt.Fprintf(&b, "%s %s", p.ID, tally.State())
		if tally.Held > 0 {
			fmt.Fprintf(&b, " %dx", tally.Held)
		}
		if tally.Broken != "" {
			fmt.Fprintf(&b, ": %s", tally.Broken)
		}
		b.WriteString("\n")
	}
	return b.String()
}

// runPanel formats the panel with the given ID, or the first panel, optionally with a node
// selected.
func (tr *transcript) runPanel(t *testing.T, d *datadriven.TestData) string {
	panels := tr.world.System().Panels()
	id, node := panels[0].ID, engine.NodeID("")
	for _, arg := range d.CmdArgs {
		if arg.Key == "node" {
			node = engine.NodeID(arg.Vals[0])
		} else {
			id = arg.Key
		}
	}
	for _, p := range panels {
		if p.ID == id {
			return formatDoc(p.Draw(tr.world, node))
		}
	}
	t.Fatalf("%s: there is no panel %s", d.Pos, id)
	return ""
}

// formatDoc formats a document as plain text, with ! after each highlighted span.
func formatDoc(doc panel.Doc) string {
	var b strings.Builder
	row := func(cells ...string) {
		b.WriteString(strings.TrimRight(strings.Join(cells, " | "), " |") + "\n")
	}
	for _, block := range doc {
		switch x := block.(type) {
		case panel.Text:
			row(strings.Join(spanTexts(x), ""))
		case panel.Grid:
			row(append([]string{" "}, x.Columns...)...)
			for _, r := range x.Rows {
				row(append(spanTexts([]panel.Span{r.Label}), spanTexts(r.Cells)...)...)
			}
		case panel.Table:
			row(x.Head...)
			for _, r := range x.Rows {
				row(spanTexts(r)...)
			}
		case panel.Bars:
			row(x.Title)
			for _, bar := range x.Bars {
				row(fmt.Sprintf("  %s %g", bar.Label.Text, bar.Value))
			}
		case panel.Tree:
			writeTree(&b, x, "")
		default:
			row(fmt.Sprintf("%T", x))
		}
	}
	return b.String()
}

func spanTexts(list []panel.Span) (out []string) {
	for _, s := range list {
		if s.Mark {
			s.Text += "!"
		}
		out = append(out, s.Text)
	}
	return out
}

func writeTree(b *strings.Builder, x panel.Tree, indent string) {
	b.WriteString(indent + spanTexts([]panel.Span{x.Label})[0] + "\n")
	for _, below := range x.Below {
		writeTree(b, below, indent+"  ")
	}
}
