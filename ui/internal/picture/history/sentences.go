package history

import (
	"slices"
	"strconv"
	"strings"

	"synod/engine/declare/chart"
	"synod/internal/prose"
	"synod/ui/internal/narrate"
)

// Sentences returns the history as text: a line for each column or version, and then the argument.
func (p *Picture) Sentences() (lines []string) {
	if x := p.experiment; x != nil {
		return slices.Concat(p.LedgerSentences(), []string{x.Titles[withFaults] + ":"}, x.runs[withFaults].Sentences())
	}

	if t := p.chart.Table; t != nil {
		for i := range t.Columns {
			lines = append(lines, describeOmitted(t.Columns[i].Omitted)+describeColumn(t, &t.Columns[i]))
		}
	} else {
		lines = describeGraph(p.chart.Graph)
	}
	if lines == nil {
		return []string{p.chart.Empty}
	}
	for _, note := range p.argument() {
		lines = append(lines, note[0].String())
	}
	return prose.FormatEach(lines, narrate.Clean)
}

func describeOmitted(n int) string {
	if n == 0 {
		return ""
	}
	return "(" + strconv.Itoa(n) + " more before this.) "
}

// describeColumn returns a column's head, and for each lane its cells and its quorum.
func describeColumn(t *chart.Table, c *chart.Column) string {
	form := c.Forms[0]
	sentences := []string{joinTexts(form.Head, ", ")}
	for _, lane := range form.Lanes {
		var cells, members []string
		for k, cell := range lane.Cells {
			if len(cell.Text) > 0 && cell.Text.String() != chart.Nothing {
				cells = append(cells, t.Rows[k].Name+": "+cell.Text.String())
			}
			if cell.Member {
				members = append(members, t.Rows[k].Name)
			}
		}
		foot := lane.Foot.String()
		if members != nil {
			foot += " (" + strings.Join(members, ", ") + ")"
		}
		sentences = append(sentences, strings.Join(cells, "; "), foot)
	}
	return joinSentences(sentences)
}

func describeGraph(g *chart.Graph) (lines []string) {
	for i, v := range g.Versions {
		text := joinTexts([]chart.Text{{v.Value, v.Vector[0][0]}, v.Writer, v.Fate}, ", ")
		if len(v.Parents) > 0 {
			text += ". It replaces " + prose.List(prose.FormatEach(v.Parents, func(p int) string { return g.Versions[p].Value.Text }))
		}
		if i == 0 {
			lines = append(lines, narrate.Capitalize(g.Title[0].String())+". "+describeOmitted(g.Omitted))
		}
		lines = append(lines, text+".")
	}
	if g.Comparison != nil {
		lines = append(lines, g.Comparison.Summary[0].String())
	}
	return lines
}

// joinTexts joins the texts that are not empty.
func joinTexts(texts []chart.Text, separator string) string {
	var parts []string
	for _, t := range texts {
		if len(t) > 0 {
			parts = append(parts, t.String())
		}
	}
	return strings.Join(parts, separator)
}

// joinSentences ends each part that is not empty with a full stop.
func joinSentences(parts []string) (text string) {
	for _, part := range parts {
		if part != "" {
			text += strings.TrimSpace(part) + ". "
		}
	}
	return strings.TrimSpace(text)
}
