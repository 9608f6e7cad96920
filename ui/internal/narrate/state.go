package narrate

import (
	"cmp"
	"strconv"
	"strings"

	"synod/engine"
	"synod/engine/declare/checkplan"
)

// Field formats a field's value, after ■ if it is durable or □ if it is volatile.
func Field(f engine.Field) string {
	mark := "□ "
	if f.Durable {
		mark = "■ "
	}
	return mark + FormatValue(f)
}

// FormatValue returns the text of a field, or a dash if it has none.
func FormatValue(f engine.Field) string {
	if f.Count.Need > 0 && f.Count.Have > f.Count.Need {
		return FormatProgress(f.Count)
	}
	return DashIfEmpty(f.Text)
}

const emptyMark = "–"

// DashIfEmpty returns "–" if text is empty or "-", and text otherwise.
func DashIfEmpty(text string) string {
	if text == "" || text == "-" {
		return emptyMark
	}
	return text
}

// Node formats the state of a node as one line: whether it is down, and its fields.
func Node(w *engine.World, id engine.NodeID) string {
	parts, p := []string{}, w.Protocol()
	if !w.Up(id) {
		parts = append(parts, "▼ down")
	}
	for _, f := range p.Shown(w.Node(id).Fields()) {
		parts = append(parts, p.FieldName(f.ID)+" "+Field(f))
	}
	return strings.Join(parts, "  ")
}

// DescribeRoles summarises the nodes of a system by role: "2 proposers, 3 acceptors, 2 learners".
func DescribeRoles(sys *engine.System) string {
	count := map[string]int{}
	for _, n := range sys.Nodes() {
		count[n.Role]++
	}
	var parts []string
	for _, r := range sys.Protocol().Roles {
		switch n := count[r.ID]; {
		case n == 1:
			parts = append(parts, "1 "+r.Label())
		case n > 1:
			parts = append(parts, strconv.Itoa(n)+" "+pluralLabel(r))
		}
	}
	return strings.Join(parts, ", ")
}

// RulesInForce describes how a system departs from its protocol: "all rules on", or the rules that are
// switched off, the values that are mutated and the correction that is missing.
func RulesInForce(sys *engine.System) string {
	var parts, mutated []string
	if off := sys.Config().Off; len(off) > 0 {
		parts = append(parts, Phrase("rules-off", strings.Join(off, " ")))
	}
	for _, m := range sys.Config().Mutations {
		mutated = append(mutated, m.Name)
	}
	if len(mutated) > 0 {
		parts = append(parts, Phrase("mutated", strings.Join(mutated, " ")))
	}
	if missing := MissingCorrection(sys); missing != "" {
		parts = append(parts, missing)
	}
	if len(parts) == 0 {
		return Phrase("all-rules")
	}
	return strings.Join(parts, "; ")
}

func pluralLabel(r engine.Role) string {
	return cmp.Or(r.Plural, r.Label()+"s")
}

// Mark returns the symbol for a property's state: ✓ held, · not exercised, ✗ violated, ? not
// judged.
func Mark(s engine.State) string { return [...]string{"·", "✓", "✗", "?"}[s] }

// Property formats a property and its verdict as one line.
func Property(p engine.Property, t engine.Tally) string {
	name := p.Name
	if name != p.ID {
		name += " (" + p.ID + ")"
	}
	return Mark(t.State()) + " " + name + ": " + formatVerdict(p, t)
}

// DescribeAssumptions returns a caveat that the verdicts up to w depend on assumed steps, or "" if there were
// none.
func DescribeAssumptions(w *engine.World) string {
	if on := w.Resting(); on != "" {
		return Phrase("resting", on)
	}
	return ""
}

func formatVerdict(p engine.Property, t engine.Tally) string {
	switch state := t.State(); {
	case state == engine.Broken:
		return "violated at step " + strconv.Itoa(t.At) + ": " + t.Broken
	case state == engine.Unjudged:
		return "not judged since step " + strconv.Itoa(t.Since) + ": " + t.Unjudged
	case p.Off != "":
		return "off: " + p.Off
	case state == engine.Untested && p.Sometimes:
		return "not reached"
	case state == engine.Untested:
		return "not exercised"
	case p.Sometimes:
		return "reached"
	}
	return "held " + FormatTimes(t.Held)
}

// DescribeNewViolations describes each invariant violated by the step that led to w. score is that of the run up
// to w.
func DescribeNewViolations(w *engine.World, score engine.Score) (lines []string) {
	for _, e := range violationEvents(w, score) {
		lines = append(lines, e.String())
	}
	return lines
}

func violationEvents(w *engine.World, score engine.Score) (out []Event) {
	for i, p := range w.System().Properties() {
		if t := score[i]; t.Broken != "" && t.At == w.Steps() {
			e := Event{Kind: Violated, Mark: Mark(engine.Broken), Name: p.Name, Anomaly: p.Breach, Text: nameHosts(w, t.Broken)}
			e.IsAside = !checkplan.IsGuaranteed(w.System(), &p)
			out = append(out, e)
		}
	}
	return out
}

func fieldText(fields []engine.Field, id string) (string, bool) {
	for _, f := range fields {
		if f.ID == id {
			return f.Text, true
		}
	}
	return "", false
}
