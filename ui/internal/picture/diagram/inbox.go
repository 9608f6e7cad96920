package diagram

import (
	"slices"
	"strings"

	"synod/engine"
	"synod/engine/declare"
	"synod/engine/vocabulary"
	"synod/ui/internal/narrate"
)

// fillInboxes lists, in each host's row, the messages in flight to that host.
func (sb *builder) fillInboxes() {
	flight := sb.World.Flight()
	for k, e := range flight {
		from, to := sb.rowOf(e.From), sb.rowOf(e.To)
		if from != to && from >= 0 && to >= 0 {
			mail := sb.newMail(e, &sb.s.Rows[from], &sb.s.Rows[to])
			mail.age = len(flight) - k
			sb.s.Rows[to].addMail(mail)
		}
	}

	for i := range sb.s.Rows {
		slices.SortStableFunc(sb.s.Rows[i].Inbox, func(a, b InboxEntry) int { return a.sortKey() - b.sortKey() })
	}
}

// DescribeDelivery returns words such as "P1 to A2: prepare 1" if c delivers a message to another host, and otherwise "".
func DescribeDelivery(w *engine.World, c engine.Choice) string {
	sb := &builder{View: &View{World: w}, sys: w.System(), p: w.Protocol()}
	hostName := func(id engine.NodeID) string { return sb.p.NodeName(sb.sys.NodesOn(sb.sys.HostOf(id))[0]) }
	for _, e := range w.Flight() {
		if e.Choice(engine.DeliverMsg) == c && sb.sys.HostOf(e.From) != sb.sys.HostOf(e.To) {
			label, _ := sb.messageLabel(e.Message)
			return hostName(e.From) + " to " + hostName(e.To) + ": " + label
		}
	}
	return ""
}

// wasJustSent reports whether the scene shows the effects of the last step, and that step sent the message.
func (sb *builder) wasJustSent(e engine.Envelope) bool {
	showsLastStep := sb.Before != nil
	return showsLastStep && int(e.Sent) == sb.World.Steps()
}

// newMail returns the inbox entry for a message in flight, labelled with the name of its sender.
func (sb *builder) newMail(e engine.Envelope, sender, receiver *Row) InboxEntry {
	fullLabel, shortLabel := sb.messageLabel(e.Message)
	delivery := e.Choice(engine.DeliverMsg)
	isLinkCut := sb.World.Cut(sb.sys.HostOf(e.From), sb.sys.HostOf(e.To))

	return InboxEntry{
		Text:      sender.Name + " " + fullLabel,
		Short:     sender.Name + " " + shortLabel,
		New:       sb.wasJustSent(e),
		Message:   e.Message,
		Next:      delivery == sb.Next,
		IsBlocked: !receiver.Up || isLinkCut,
		Choice:    delivery,
	}
}

// addMail adds a message to the row's inbox. Messages that look the same share one entry, which counts the others
// in Duplicates. That entry holds the selected (Next) message if there is one, and otherwise the newest.
func (r *Row) addMail(m InboxEntry) {
	twin := slices.IndexFunc(r.Inbox, func(other InboxEntry) bool { return other.Text == m.Text })
	switch {
	case twin < 0:
		r.Inbox = append(r.Inbox, m)
	case r.Inbox[twin].Next && !m.Next:
		r.Inbox[twin].Duplicates++
	default:
		m.Duplicates = r.Inbox[twin].Duplicates + 1
		r.Inbox[twin] = m
	}
}

// sortKey returns the position of a message in its inbox; lower comes first.
func (m *InboxEntry) sortKey() int {
	switch {
	case m.Next:
		return -1 << 21
	case m.New:
		return m.age - 1<<10
	}
	return m.age
}

// actionLabel returns a few words for a step that is not about a message.
func (sb *builder) actionLabel(c engine.Choice) string {
	switch c.Verb {
	case engine.CallOp:
		return narrate.Clean(strings.TrimSpace(c.Kind + " " + strings.Join(sb.p.NamedCall(c.Kind, c.Args()), " ")))
	case engine.FireTimer:
		return "timer: " + c.Kind
	case engine.RestartHost:
		return "starts again"
	case engine.CrashHost:
		if c.Kind != "" && c.Kind != engine.Volatile {
			return "stops, loses its " + c.Kind
		}
		return "stops"
	}
	return narrate.Clean(narrate.Choice(sb.p, c))
}

// rowOf returns the row of node id, or -1 if it has none.
func (sb *builder) rowOf(id engine.NodeID) int {
	return slices.IndexFunc(sb.s.Rows, func(x Row) bool { return slices.Contains(x.Nodes, id) })
}

// paperLabel is like messageLabel, but the full label uses the names of the selected paper, if any.
func (sb *builder) paperLabel(e *engine.Message) (full, short string) {
	full, short = sb.messageLabel(e)
	if sb.sys.Labels() != vocabulary.Plain {
		full = sb.cleanText(narrate.Label(sb.p, e))
	}
	return full, short
}

// messageLabel returns the label of a message, in full and as a word or two.
func (sb *builder) messageLabel(e *engine.Message) (full, short string) {
	short = e.Kind
	if k := sb.p.Kind(e.Kind); k != nil && k.Short != "" {
		short = k.Short
	}
	if b, ok := e.Body.(declare.Spoken); ok {
		full = sb.cleanText(sb.p.Named(b.Says()))
		short, _, _ = strings.Cut(full, " ")
		return full, strings.TrimRight(short, ":,")
	}
	return sb.cleanText(narrate.Label(sb.p, e)), short
}

// addIncomingValues previews the values that messages in the inbox would write, in columns that are
// still empty.
func (sb *builder) addIncomingValues(x *Row) {
	if !x.Up || !x.InGrid {
		return
	}
	for _, e := range x.Inbox {
		if e.Message == nil {
			continue
		}
		st := sb.sys.Role(e.Message.To).Strip
		if st == nil || st.Lands == nil {
			continue
		}
		for _, c := range st.Lands(e.Message) {
			h := Held{Col: sb.columnIndex(c.Key), Text: sb.axis.trimAffixes(sb.p.Named(narrate.Cell(sb.strip, c))),
				InFlight: true, Message: e.Message}
			if h.Text != "" && h.Col >= 0 && !slices.ContainsFunc(x.Held, func(o Held) bool { return o.Col == h.Col }) {
				x.Held = append(x.Held, h)
			}
		}
	}
}

// SortByRow sorts choices in place by the row of their actor, and returns them.
func SortByRow(w *engine.World, all []engine.Choice) []engine.Choice {
	if len(all) < 2 {
		return all
	}
	sb := &builder{sys: w.System()}
	sb.s.Rows = Of(&View{World: w}).Rows
	slices.SortStableFunc(all, func(a, b engine.Choice) int { return sb.actorRow(a) - sb.actorRow(b) })
	return all
}

// actorRow returns the row of the node or host that takes choice c, or -1 if there is no single
// one.
func (sb *builder) actorRow(c engine.Choice) int {
	return slices.IndexFunc(sb.s.Rows, func(x Row) bool {
		return slices.ContainsFunc(x.Nodes, func(id engine.NodeID) bool {
			return id == c.Actor() || string(sb.sys.HostOf(id)) == string(c.Actor())
		})
	})
}

// FindColumn returns the index of the column in which message m would write a value or set a bound, or
// -1 if there is none.
func (s *Scene) FindColumn(m *engine.Message) int {
	st := s.sys.Role(m.To).Strip
	if st == nil || st.Lands == nil {
		return -1
	}
	for _, c := range st.Lands(m) {
		return slices.IndexFunc(s.Cols, func(o Column) bool { return o.Key == c.Key })
	}
	return -1
}
