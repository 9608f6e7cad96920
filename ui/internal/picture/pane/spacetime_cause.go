package pane

import (
	"strconv"
	"strings"

	"synod/engine"
	"synod/engine/timeline"
	"synod/ui/internal/narrate"
	"synod/ui/internal/picture/canvas"
)

// The marks of a step that happened before the selected one, and of one that happened after it.
// Concurrent steps have no mark.
const (
	pastMark   = "→"
	futureMark = "←"
)

// causalCone holds the happens-before relation of every step to the selected one.
type causalCone struct {
	*timeline.Causes
	at       int // the selected step
	relation []timeline.Relation
	hosts    []engine.HostID // in lane order, which is also the order within vector clocks
}

func (s *sequenceView) newCone() *causalCone {
	k := &causalCone{Causes: s.v.causality(), at: s.selectedStep()}
	k.relation = k.Cone(k.at)
	for _, l := range s.diagram.Lanes {
		k.hosts = append(k.hosts, s.sys.HostOf(l.Nodes[0]))
	}
	return k
}

// styleOf returns the mark and the style that show a step's relation to the selected one.
func (c *causalCone) styleOf(step int) (string, canvas.Style) {
	switch c.relation[step] {
	case timeline.Past:
		return pastMark, canvas.Plain.Bold()
	case timeline.Future:
		return futureMark, canvas.Plain.Bold()
	case timeline.Same:
		return "", canvas.Select.Bold()
	}
	return "", canvas.Muted
}

// formatClock returns the vector clock of a step, in lane order.
func (c *causalCone) formatClock(s *sequenceView, step int) string {
	clock := c.Event(step).Clock
	parts := make([]string, len(c.hosts))
	for i, h := range c.hosts {
		parts[i] = "0"
		if clock != nil {
			parts[i] = strconv.Itoa(clock[s.sys.HostIndex(engine.NodeID(h))])
		}
	}
	return "[" + strings.Join(parts, " ") + "]"
}

// summaryLines counts the steps before, after and concurrent with the selected one, and explains
// its relation to the cursor, in at most maxLines lines.
func (c *causalCone) summaryLines(s *sequenceView, w, maxLines int) []line {
	var count [4]int
	for _, r := range c.relation[1:] {
		count[r]++
	}
	n := strconv.Itoa
	head := narrate.Phrase("causes", n(c.at), n(count[timeline.Past]), n(count[timeline.Future]), n(count[timeline.Concurrent]))
	out := wrapLine(line{x: 1, text: head, ink: canvas.Plain.Bold()}, w, false)
	out = append(out, wrapLine(line{x: 1, text: c.explainRelation(s, s.v.Point.Step), ink: canvas.Plain}, w, false)...)
	if len(out) > maxLines {
		out = out[:maxLines]
		out[maxLines-1].text += " …"
	}
	return out
}

// explainRelation explains why the selected step and step here are ordered or concurrent.
func (c *causalCone) explainRelation(s *sequenceView, here int) string {
	switch {
	case here == c.at || here == 0 || c.at == 0:
		return narrate.Phrase("causes-alone")
	case c.relation[here] == timeline.Past:
		return c.describeChain(s, here, c.at)
	case c.relation[here] == timeline.Future:
		return c.describeChain(s, c.at, here)
	}
	return c.explainConcurrent(s, min(here, c.at), max(here, c.at))
}

// maxChainHops is the number of hops of a causal chain that are named.
const maxChainHops = 5

// describeChain describes the causal chain from one step to another: its messages, and the steps on
// one host between them.
func (c *causalCone) describeChain(s *sequenceView, from, to int) string {
	var hops []string
	chain := c.Chain(from, to)
	for i, step := range chain[1:] {
		sent := c.Event(step).Sent == chain[i]
		if last := i+2 == len(chain); !sent && !last && c.Event(chain[i+2]).Sent != step {
			continue // no message leaves the host here
		}
		by := "causes-host"
		if sent {
			by = "causes-message"
		}
		hops = append(hops, narrate.Phrase(by, c.describeStep(s, step)))
	}
	if over := len(hops) - maxChainHops; over > 0 {
		hops = append(append(hops[:maxChainHops-1:maxChainHops-1], narrate.Phrase("causes-more", strconv.Itoa(over))), hops[len(hops)-1])
	}
	return narrate.Phrase("causes-way", c.describeStep(s, from), strings.Join(hops, ""))
}

// explainConcurrent names the vector clock entries that show two steps to be concurrent.
func (c *causalCone) explainConcurrent(s *sequenceView, a, b int) string {
	ea, eb := c.Event(a), c.Event(b)
	if ea.Host < 0 || eb.Host < 0 {
		return narrate.Phrase("causes-between", c.describeStep(s, a), c.describeStep(s, b))
	}
	unheard := func(step int, e *timeline.Event, by int, other *timeline.Event) string {
		host := hostName(s.v.World, s.sys.Hosts()[e.Host])
		return narrate.Phrase("causes-unheard", strconv.Itoa(step),
			strconv.Itoa(e.Clock[e.Host]), host, strconv.Itoa(by), strconv.Itoa(other.Clock[e.Host]))
	}
	return narrate.Phrase("causes-neither", c.describeStep(s, a), c.describeStep(s, b), unheard(a, ea, b, eb), unheard(b, eb, a, ea))
}

// describeStep names a step and the host on which it happened.
func (c *causalCone) describeStep(s *sequenceView, step int) string {
	if h := c.Event(step).Host; h >= 0 {
		return narrate.Phrase("causes-at", strconv.Itoa(step), hostName(s.v.World, s.sys.Hosts()[h]))
	}
	return narrate.Phrase("causes-network", strconv.Itoa(step))
}
