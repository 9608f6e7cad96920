package export

import (
	"bufio"
	"fmt"
	"io"
	"slices"
	"strings"
	"unicode/utf16"
	"unicode/utf8"

	"synod/engine"
	"synod/engine/script"
	"synod/engine/timeline"
	"synod/ui/internal/feature/export/transcript"
	"synod/ui/internal/narrate"
	"synod/ui/internal/narrate/explain"
	"synod/ui/internal/narrate/fault"
	"synod/ui/internal/picture/network"
	"synod/ui/internal/text/textwidth"
)

// Diagram is a range of a run to be written as a Mermaid sequence diagram.
type Diagram struct {
	Run *transcript.PlayedRun
	Stretch
	ASCII bool // write only ASCII; the rendered diagram is the same
}

// MermaidMost is the largest diagram, in characters, that Mermaid renders by default.
const MermaidMost = 50_000

const frontMatterEnd = "\n---\n"

// Length returns the size of a diagram as Mermaid counts it: the UTF-16 code units after the title.
func Length(diagram string) (n int) {
	_, diagram, _ = strings.Cut(diagram, frontMatterEnd)
	for _, r := range diagram {
		n += utf16.RuneLen(r)
	}
	return n
}

// Fitting returns a last step, at most d.To, for which the diagram is within MermaidMost.
func (d Diagram) Fitting() int {
	for d.To > d.From {
		var text strings.Builder
		_ = d.Mermaid(&text) // writing to a strings.Builder cannot fail
		n := Length(text.String())
		if n <= MermaidMost {
			break
		}
		d.To = d.From + (d.To-d.From)*MermaidMost/n
	}
	return d.To
}

// Mermaid writes the diagram in Mermaid's syntax. Messages appear where they are delivered; chapters
// and narration become notes across all nodes.
func (d Diagram) Mermaid(out io.Writer) error {
	r, s := d.Run, d.Stretch
	m := &mermaidWriter{Writer: bufio.NewWriter(out), sys: r.Start.System(), ascii: d.ASCII}
	fmt.Fprintf(m, "---\ntitle: %s"+frontMatterEnd+"sequenceDiagram\n", m.quotedYAML(narrate.Clean(r.Script.Head.Title)))
	for i, n := range m.sys.Nodes() {
		fmt.Fprintf(m, "  participant n%d as %s\n", i, m.escapeText(m.sys.Protocol().NodeName(n.ID)+" · "+m.sys.Role(n.ID).Label()))
	}
	if altered := network.DescribeDepartures(m.sys); altered != "" {
		m.writeNote([]string{altered})
	}
	line := r.Line()
	for i, inputs := range explain.ListInputs(r.Events) {
		if ev := &r.Events[i]; ev.Entry != nil && ev.Point.On(line) && s.containsEvent(ev) {
			for _, input := range inputs {
				m.writeNote([]string{input.Text})
			}
			m.writeEvent(ev)
		}
	}
	return m.Flush()
}

// containsEvent reports whether ev is in the step range. Narration just before the first step
// counts too.
func (s *Stretch) containsEvent(ev *script.Event) bool {
	from := s.From
	if ev.Entry.Kind != script.Choose {
		from--
	}
	return ev.Point.Step >= from && ev.Point.Step <= s.To
}

// noteWidth is the line width of a note, in characters.
const noteWidth = 60

type mermaidWriter struct {
	*bufio.Writer
	sys   *engine.System
	ascii bool
}

func (m *mermaidWriter) writeEvent(ev *script.Event) {
	switch e := ev.Entry; e.Kind {
	case script.Chapter:
		m.writeNote([]string{"— " + e.Text + " —"})
	case script.Evidence:
		m.writeNote([]string{"@ " + e.Text})
	case script.Narrate:
		for paragraph := range strings.SplitSeq(e.Text, "\n") {
			m.writeNote([]string{paragraph})
		}
	case script.Choose:
		if !ev.Skipped {
			m.writeStep(ev.Point)
		}
	}
}

func (m *mermaidWriter) writeStep(p *timeline.Point) {
	report := narrate.Tell(p)
	c, label := report.Step.Choice, ""
	if taken := report.Step.Taken; taken != nil {
		label = narrate.Label(p.State().Protocol(), taken)
	}
	switch c.Verb {
	case engine.DeliverMsg:
		m.writeArrow(c, "->>", label)
	case engine.DropMsg:
		m.writeArrow(c, "--x", label+" is "+fault.Drop.Mark)
	case engine.DupMsg:
		m.writeArrow(c, "-->>", label+" is "+fault.Duplicate.Mark)
	default:
		m.writeNote([]string{report.Did}, m.affectedParticipants(c)...)
	}
	m.writeOutcomes(report.Events)
}

// writeOutcomes writes a step's outcomes as notes, each over its node or else across all nodes.
func (m *mermaidWriter) writeOutcomes(events []narrate.Event) {
	for len(events) > 0 {
		var texts []string
		at := events[0].Node
		for len(events) > 0 && events[0].Node == at {
			texts, events = append(texts, events[0].String()), events[1:]
		}
		if at == "" {
			m.writeNote(texts)
		} else {
			m.writeNote(texts, m.participantIndex(at))
		}
	}
}

func (m *mermaidWriter) writeArrow(c engine.Choice, arrow, label string) {
	fmt.Fprintf(m, "  n%d%sn%d: %s\n", m.participantIndex(c.From), arrow, m.participantIndex(c.To), m.escapeText(label))
}

// affectedParticipants returns the participants affected by a choice that does not involve a
// message.
func (m *mermaidWriter) affectedParticipants(c engine.Choice) []int {
	switch c.Verb {
	case engine.CutLink, engine.HealLink:
		return m.participantsOn(c.From, c.To)
	case engine.Assume:
		if m.sys.Role(c.From) == nil {
			return m.participantsOn(c.From)
		}
		return []int{m.participantIndex(c.From)}
	case engine.FireTimer, engine.CallOp:
		return []int{m.participantIndex(c.From)}
	case engine.CrashHost, engine.RestartHost, engine.AdvanceClock:
		return m.participantsOn(c.From)
	}
	return nil
}

func (m *mermaidWriter) participantIndex(id engine.NodeID) int {
	return slices.IndexFunc(m.sys.Nodes(), func(n engine.NodeSpec) bool { return n.ID == id })
}

// participantsOn returns the participant indexes of the nodes on the given hosts.
func (m *mermaidWriter) participantsOn(hosts ...engine.NodeID) (places []int) {
	for _, h := range hosts {
		for _, id := range m.sys.NodesOn(engine.HostID(h)) {
			places = append(places, m.participantIndex(id))
		}
	}
	return places
}

// writeNote writes a note that spans the given participants, or all of them if none is given.
func (m *mermaidWriter) writeNote(texts []string, over ...int) {
	first, last := 0, len(m.sys.Nodes())-1
	if len(over) > 0 {
		first, last = over[0], over[0]
	}
	for _, i := range over {
		first, last = min(first, i), max(last, i)
	}
	ends := fmt.Sprintf("n%d", first)
	if last > first {
		ends += fmt.Sprintf(",n%d", last)
	}
	var lines []string
	for _, text := range texts {
		for _, l := range textwidth.Wrap(narrate.Clean(text), noteWidth) {
			lines = append(lines, m.escapeText(l))
		}
	}
	fmt.Fprintf(m, "  Note over %s: %s\n", ends, strings.Join(lines, "<br/>"))
}

// escapeText escapes every character that is special to Mermaid or to the page that shows the
// diagram.
func (m *mermaidWriter) escapeText(text string) string {
	var b strings.Builder
	for _, r := range narrate.Clean(text) {
		if strings.ContainsRune("#;<>&\"'`%{}[]()\\$:|", r) || r == '-' || (m.ascii && r >= utf8.RuneSelf) {
			fmt.Fprintf(&b, "#%d;", r)
		} else {
			b.WriteRune(r)
		}
	}
	return b.String()
}

// quotedYAML returns text as a double-quoted YAML string.
func (m *mermaidWriter) quotedYAML(text string) string {
	text = strings.NewReplacer(`\`, `\\`, `"`, `\"`).Replace(text)
	if !m.ascii {
		return `"` + text + `"`
	}
	var b strings.Builder
	for _, r := range text {
		if r < utf8.RuneSelf {
			b.WriteRune(r)
		} else {
			fmt.Fprintf(&b, `\U%08x`, r)
		}
	}
	return `"` + b.String() + `"`
}
