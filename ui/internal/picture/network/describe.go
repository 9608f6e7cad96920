package network

import (
	"cmp"
	"slices"
	"strings"

	"synod/engine"
)

// maxSpokenMessages is the number of messages on one link that a description names.
const maxSpokenMessages = 3

// Describe returns what the picture shows as sentences, for plain output and screen readers: the
// status, one sentence for each host, the cut links, and the messages on each link.
func (n *Network) Describe(v *View) (sentences []string) {
	view := n.completeView(v)
	var status []string
	for _, item := range n.StatusForExport(&view) {
		if !item.isPartition {
			status = append(status, cmp.Or(item.words, item.Long.String()))
		}
	}
	if status != nil {
		sentences = append(sentences, "Status: "+strings.Join(status, "; ")+".")
	}

	for _, c := range n.readContents(&view, nil) {
		sentences = append(sentences, n.describeCard(c))
	}

	if view.isLocalView() { // a node cannot see the links or what is in flight
		return sentences
	}
	f := &facts{net: n, View: &view, cuts: n.cutsOf(view.World)}
	return slices.Concat(sentences, f.describeCuts(), f.describeTraffic())
}

// describeCard returns a sentence such as "A1 (acceptor): promised 2.P1; accepted none."
func (n *Network) describeCard(c *content) string {
	var b strings.Builder
	separator := ": "
	for i := range c.rows {
		r := &c.rows[i]
		b.WriteString(separator + strings.TrimSpace(r.label.Text+" "+r.spoken))
		if r.chosen {
			b.WriteString(", chosen")
		}
		separator = "; "
		if strings.HasSuffix(b.String(), ":") { // the row is a heading for the next
			separator = " "
		}
	}

	if c.log != nil {
		termWord := cmp.Or(n.words.Term, c.termWord, "term")
		entries := n.names.Named(c.log.describe(termWord)) // with display names in place of node IDs
		b.WriteString(separator + c.log.label + " " + entries)
	}
	return c.host.name + " (" + n.describeRoleAndState(c) + ")" + b.String() + "."
}

// describeRoleAndState returns a host's role and the words in its card's title, such as "server, leader" or
// "acceptor, down".
func (n *Network) describeRoleAndState(c *content) string {
	about := sanitize(n.sys.Role(c.host.nodes[0]).Label())
	switch {
	case c.isUnseen:
		about += ", not visible"
	case c.down:
		about += ", down"
	case c.state != "" && c.state != about: // avoid "leader, leader"
		about += ", " + c.state
	}
	if c.lag != nil {
		about += ", " + c.lag[0].Text
	}
	if c.badge != "" && !c.down {
		about += ", " + c.badge
	}
	return about
}

func (f *facts) describeCuts() (sentences []string) {
	sides := f.net.sidesOf(f.cuts)
	if count := slices.Max(sides); count > 1 {
		var parts []string
		for side := range count {
			parts = append(parts, strings.Join(namesOnSide(f.net.hosts, sides, side+1), ", "))
		}
		sentences = append(sentences, "A partition separates "+strings.Join(parts, " from ")+".")
	}
	for _, link := range f.loneCuts(sides) {
		if from, to := link[0], link[1]; f.cuts.has(to, from) {
			sentences = append(sentences, "The link between "+from.name+" and "+to.name+" is cut.")
		} else {
			sentences = append(sentences, "The link from "+from.name+" to "+to.name+" is cut.")
		}
	}
	return sentences
}

// describeTraffic returns one sentence for each link with messages in flight.
func (f *facts) describeTraffic() (sentences []string) {
	type link struct{ from, to *host }

	var links []link // in the order of their first messages
	messagesOn := map[link][]message{}
	for _, m := range f.readTraffic() {
		l := link{m.from, m.to}
		if messagesOn[l] == nil {
			links = append(links, l)
		}
		messagesOn[l] = append(messagesOn[l], m)
	}

	for _, l := range links {
		sentences = append(sentences, "In flight from "+l.from.name+" to "+l.to.name+": "+f.describeMessages(messagesOn[l])+".")
	}
	return sentences
}

// describeMessages lists messages in words. It names the first few, any that are delayed and the one that will be
// delivered next, and counts the rest, as in "Prepare 1.P1 (next); Accept 1.P1; 3 more".
func (f *facts) describeMessages(messages []message) string {
	willDeliver := f.Next.Verb == engine.DeliverMsg && !f.IsSelection // a step that is only selected may not be taken

	var labels []string
	unnamed := 0
	for i, m := range messages {
		fullLabel := f.lookOf(m.Message).labels[0]
		switch {
		case m.isDelayed:
			labels = append(labels, fullLabel+" (delayed)")
		case m.tier == nextTier && willDeliver:
			labels = append(labels, fullLabel+" (next)")
		case i < maxSpokenMessages:
			labels = append(labels, fullLabel)
		default:
			unnamed++
		}
	}

	if unnamed > 0 {
		labels = append(labels, itoa(unnamed)+" more")
	}
	return strings.Join(labels, "; ")
}
