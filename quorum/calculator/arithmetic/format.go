package arithmetic

import (
	_ "embed"
	"fmt"
	"math"
	"slices"
	"strconv"
	"strings"

	"synod/engine"
	"synod/engine/panel"
	"synod/internal/prose"
	"synod/quorum/sets"
)

//go:embed words.txt
var wordsText string

var phrases = engine.MustRules(wordsText)

// phrase returns the text with the given ID from words.txt, with its arguments filled in.
func phrase(id string, args ...string) string { return phrases.Say(id, args...) }

// phrase is like the function phrase, but prefers the Paxos wording if the report uses it.
func (r Report) phrase(id string, args ...string) string {
	if r.phases && phrases.Find(id+"-phases").ID != "" {
		id += "-phases"
	}
	return phrase(id, args...)
}

// Describe describes the quorums of q in words.
func Describe(q sets.System) string {
	words := strings.Fields(q.String())
	switch size, threshold := q.Least(); {
	case threshold && size == 1:
		return phrase("any-one")
	case threshold:
		return phrase("any", strconv.Itoa(size))
	case words[0] == "weights":
		votes, need := words[1:len(words)-2], words[len(words)-1]
		return phrase("weights", need, strconv.Itoa(sumVotes(votes)), strings.Join(votes, " "))
	case isGridWord(words[0]):
		return phrase(words[0], words[1])
	}
	return phrase("explicit", strings.Join(words, " or "))
}

// Doc returns the full report for display.
func (r Report) Doc() panel.Doc {
	return slices.Concat(r.summaryDoc(), r.strategyDoc(), r.stalenessDoc(), r.glossaryDoc())
}

// summaryDoc returns the guarantees and the main figures.
func (r Report) summaryDoc() panel.Doc { return slices.Concat(r.guaranteesDoc(), r.figuresDoc()) }

// guaranteesDoc describes which quorums intersect, and what each side of a partition can do.
func (r Report) guaranteesDoc() panel.Doc {
	doc := panel.Doc{panel.Paragraph(r.Text), r.intersectionTable()}
	for _, line := range r.describeConsequences() {
		doc = append(doc, panel.Paragraph(line))
	}
	if len(r.Partition) > 0 {
		doc = append(doc, r.partitionTable())
	}
	return doc
}

func (r Report) figuresDoc() panel.Doc { return panel.Doc{r.availabilityTable(), r.loadTable()} }

func (r Report) intersectionTable() panel.Table {
	t := panel.Table{Head: []string{phrase("head-meet"), "", ""}}
	for _, m := range []struct {
		id string
		Meeting
	}{{"row-read-write", r.ReadWrite}, {"row-write-write", r.WriteWrite}} {
		cells := panel.Cells(r.phrase(m.id), "yes", "")
		if !m.Always {
			cells = panel.Cells(r.phrase(m.id), "NO", joinNodes(m.One)+" and "+joinNodes(m.Other))
			cells[1].Bold = true
		}
		t.Rows = append(t.Rows, cells)
	}
	return t
}

func joinNodes(nodes []string) string { return strings.Join(nodes, "+") }

func (r Report) describeConsequences() []string {
	var out []string
	if m := r.ReadWrite; !m.Always {
		out = append(out, r.phrase("reads-miss", joinNodes(m.One), joinNodes(m.Other)))
	} else if r.phases || r.WriteWrite.Always {
		out = append(out, r.phrase("strict"))
	}
	if m := r.WriteWrite; !m.Always {
		out = append(out, r.phrase("writes-miss", joinNodes(m.One), joinNodes(m.Other)))
	}
	return out
}

func (r Report) availabilityTable() panel.Table {
	t := panel.Table{Head: []string{"", r.phrase("col-reads"), r.phrase("col-writes")}}
	for _, line := range []struct {
		id   string
		r, w int
	}{
		{"row-least", r.Reads.Least, r.Writes.Least},
		{"row-minimal", r.Reads.Minimal, r.Writes.Minimal},
		{"row-resilience", r.Reads.Resilience, r.Writes.Resilience},
	} {
		t.Rows = append(t.Rows, panel.Cells(phrase(line.id), strconv.Itoa(line.r), strconv.Itoa(line.w)))
	}
	for i, d := range r.Reads.Down {
		t.Rows = append(t.Rows, panel.Cells(phrase("row-down", prose.Digits(d.P)),
			prose.Digits(d.Probability), prose.Digits(r.Writes.Down[i].Probability)))
	}
	return t
}

func (r Report) loadTable() panel.Table {
	t := panel.Table{Head: []string{"", "load", "capacity"}}
	for _, line := range []struct {
		what string
		load float64
	}{
		{r.phrase("row-only-reads"), r.Load.OnlyReads},
		{r.phrase("row-mixed", prose.Digits(100*r.Load.ReadFraction)), r.Load.Load},
		{r.phrase("row-only-writes"), r.Load.OnlyWrites},
	} {
		t.Rows = append(t.Rows, panel.Cells(line.what, prose.Digits(line.load), prose.Digits(1/line.load)))
	}
	return t
}

// sideHeading returns the heading for the sides of a partition.
func (r Report) sideHeading() string {
	if r.up {
		return phrase("head-up")
	}
	return phrase("head-side")
}

func (r Report) partitionTable() panel.Table {
	t := panel.Table{Head: []string{r.sideHeading(), r.phrase("can-read"), r.phrase("can-write")}}
	for _, s := range r.Partition {
		who := joinNodes(s.Nodes)
		if len(s.Nodes) == 0 {
			who = phrase("nobody")
		}
		cells := panel.Cells(who, yesNo(s.Read), yesNo(s.Write))
		cells[1].Bold, cells[2].Bold = !s.Read, !s.Write
		t.Rows = append(t.Rows, cells)
	}
	return t
}

func yesNo(b bool) string {
	if b {
		return "yes"
	}
	return "no"
}

// fractionRuleDoc evaluates the rule of thumb that a quorum is N/k nodes. It is empty unless
// only the size of a quorum matters.
func (r Report) fractionRuleDoc(q Question) panel.Doc {
	if !q.Reads.Alike() || !q.Writes.Alike() {
		return nil
	}
	t := panel.Table{Head: []string{"k", "N/k, rounded up", "any two intersect", "may be down"}}
	for _, p := range r.Parts {
		t.Rows = append(t.Rows, panel.Cells(strconv.Itoa(p.K), strconv.Itoa(p.Quorum), yesNo(p.Meet), strconv.Itoa(p.MayFail)))
	}
	return panel.Doc{panel.Paragraph(phrase("parts", strconv.Itoa(r.Nodes), strconv.Itoa(r.Nodes/2+1))), t}
}

// maxListedQuorums limits the quorums shown for a strategy.
const maxListedQuorums = 8

func (r Report) strategyDoc() panel.Doc {
	t := panel.Table{Head: []string{"optimal strategy", "frequency"}}
	for _, kind := range []struct {
		name string
		all  []Taken
	}{{r.phrase("one-read"), r.Load.Reads}, {r.phrase("one-write"), r.Load.Writes}} {
		for i, s := range kind.all {
			if i == maxListedQuorums {
				t.Rows = append(t.Rows, panel.Cells(fmt.Sprintf("… %d more", len(kind.all)-maxListedQuorums), ""))
				break
			}
			t.Rows = append(t.Rows, panel.Cells(kind.name+" "+joinNodes(s.Quorum), prose.Digits(s.Share)))
		}
	}
	if isBalanced(r.Load.Nodes) {
		return panel.Doc{t}
	}
	bars := panel.Bars{Title: "load per node, " + r.phrase("row-mixed", prose.Digits(100*r.Load.ReadFraction))}
	for _, n := range r.Load.Nodes {
		bars.Bars = append(bars.Bars, panel.Bar{Label: panel.Span{Text: n.Node}, Value: n.Load})
	}
	return panel.Doc{t, bars}
}

// isBalanced reports whether all nodes have the same load.
func isBalanced(nodes []Loaded) bool {
	return !slices.ContainsFunc(nodes, func(n Loaded) bool { return math.Abs(n.Load-nodes[0].Load) > 1e-9 })
}

func (r Report) stalenessDoc() panel.Doc {
	switch {
	case r.phases:
		return nil
	case r.ReadWrite.Always:
		return panel.Doc{panel.Paragraph(phrase("never-stale"))}
	}
	t := panel.Table{Head: []string{"a read sees", "probability"}}
	for _, m := range r.Missed {
		what := phrase("row-missed", strconv.Itoa(m.Versions))
		if m.Versions == 1 {
			what = phrase("row-missed-one")
		}
		t.Rows = append(t.Rows, panel.Cells(what, prose.Digits(m.Probability)))
	}
	id := "back"
	if r.BackInTime.Writes == 1 {
		id = "back-one"
	}
	return panel.Doc{t, panel.Paragraph(phrase(id, prose.Digits(r.BackInTime.Writes),
		prose.Digits(r.BackInTime.Probability), prose.Digits(r.BackInTime.NothingNew)))}
}

// glossaryDoc defines each figure and cites its source.
func (r Report) glossaryDoc() panel.Doc {
	var doc panel.Doc
	for _, id := range []string{"meaning-minimal", "meaning-resilience", "meaning-down",
		"meaning-load", "meaning-capacity", "meaning-missed"} {
		w := phrases.Find(id)
		if r.phases && id == "meaning-missed" {
			continue
		}
		doc = append(doc, panel.Text{
			{Text: w.Name, Bold: true},
			{Text: ": " + r.phrase(id, r.Reads.Polynomial, r.Writes.Polynomial) + " [" + w.Source + "]"},
		})
	}
	return doc
}

// Beside returns the panel shown beside a run: the guarantees of q's quorums, and whether the given
// nodes that are up in w form them.
func Beside(w *engine.World, nodes []engine.NodeID, q Question) panel.Doc {
	var up sets.Set
	for i, id := range nodes {
		if w.Up(id) {
			up |= sets.Of(i)
		}
	}
	q.P, q.Workload.Reads, q.Sides, q.up = defaultFailureProbability, 0.5, []sets.Set{up}, true
	q.Names = func(i int) string { return string(nodes[i]) }
	return q.Panel()
}

// defaultFailureProbability is the probability that a node is down, in panels.
const defaultFailureProbability = 0.01

// Panel returns a short form of the answer, for a protocol's panel.
func (q Question) Panel() panel.Doc {
	r, err := q.Answer()
	if err != nil {
		return panel.Doc{panel.Paragraph(err.Error())}
	}
	return slices.Concat(r.guaranteesDoc(), r.fractionRuleDoc(q), r.figuresDoc())
}
