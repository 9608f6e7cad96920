package engine

import (
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"synod/internal/prose"
)

// Refusal is the error for a choice that cannot be taken.
type Refusal struct {
	Choice Choice
	Reason string
	names  *Protocol // supplies display names; nil means use IDs
}

func (r *Refusal) Error() string {
	line := r.Choice.Line()
	if r.names != nil {
		line = r.names.namedAsWritten(line)
	}
	return "cannot " + line + ": " + r.Reason
}

// withDisplayNames rewrites a *Refusal to use display names, unless it has them already. Other errors are returned
// unchanged.
func (sys *System) withDisplayNames(err error) error {
	r, ok := err.(*Refusal)
	if !ok || len(sys.protocol.displayNames) == 0 || r.names != nil {
		return err
	}
	return &Refusal{Choice: r.Choice, Reason: sys.protocol.namedAsWritten(r.Reason), names: sys.protocol}
}

func refusalf(c Choice, format string, args ...any) error {
	return &Refusal{Choice: c, Reason: fmt.Sprintf(format, args...)}
}

// Legal returns nil if c can be taken in this state, and a *Refusal otherwise. It ignores the fault
// model.
func (w *World) Legal(c Choice) error {
	_, err := w.Resolve(c)
	return err
}

// Due reports whether a call that waits for its client can be made: the client is up, awaits no response, and accepts
// the call. If such an idle client refuses it, the error says why.
func (w *World) Due(call Choice) (bool, error) {
	client := call.From
	if w.Node(client) == nil || !w.Up(client) || w.History().Pending(client) != nil {
		return false, nil
	}
	refusal := w.Legal(call)
	return refusal == nil, refusal
}

// Resolve returns the complete, canonical form of a choice that may omit what is unambiguous or use
// display names. It returns a *Refusal if the choice cannot be taken.
func (w *World) Resolve(c Choice) (Choice, error) {
	full, err := w.resolve(w.sys.normalizeIDs(c))
	return full, w.sys.withDisplayNames(err)
}

// resolve is Resolve for a choice whose IDs are already normalized.
func (w *World) resolve(c Choice) (Choice, error) {
	switch c.Verb {
	case DeliverMsg, DropMsg, DupMsg:
		m, err := w.resolveMessage(c)
		if err != nil {
			return c, err
		}
		return c.choiceFor(m), nil
	case CrashHost, RestartHost:
		if c.Kind == Volatile {
			c.Kind = ""
		}
		return c, w.checkCrashOrRestart(c)
	case FireTimer:
		return c, w.checkFire(c)
	case CutLink, HealLink:
		return w.orderLinkEnds(c), w.checkLink(c)
	case PartitionHosts:
		return c, w.checkPartition(c)
	case AdvanceClock:
		if _, err := w.lookupChoiceHost(c); err != nil {
			return c, err
		}
		return c, checkTicks(c)
	case CallOp:
		return c, w.checkCall(c)
	case Wait:
		return c, checkTicks(c)
	case Assume:
		return w.resolveAssume(c)
	}
	return c, refusalf(c, "no such verb")
}

// orderLinkEnds puts the ends of a two-way link in host order, so that equivalent choices compare
// equal.
func (w *World) orderLinkEnds(c Choice) Choice {
	if c.N != OneWay && w.sys.byHost[HostID(c.From)] > w.sys.byHost[HostID(c.To)] {
		c.From, c.To = c.To, c.From
	}
	return c
}

func checkTicks(c Choice) error {
	if c.N < 1 || c.N > maxTicks {
		return refusalf(c, "a clock advances by 1 to %d ticks", maxTicks)
	}
	return nil
}

// resolveMessage returns the message in flight that c names, or an error if c's verb cannot be
// applied to it.
func (w *World) resolveMessage(c Choice) (*Message, error) {
	m, err := w.findMessage(c)
	if err != nil {
		return nil, err
	}
	network := w.sys.cfg.Network
	switch {
	case c.Verb == DeliverMsg:
		if reason := w.Blocked(m); reason != "" {
			return nil, refusalf(m.Choice(c.Verb), "%s", reason)
		}
	case network == SentSet:
		return nil, refusalf(m.Choice(c.Verb),
			"on this network a sent message can be delivered any number of times or never, so drop and dup are unnecessary")
	case network == Fifo && (c.Verb != DropMsg || !w.isOverflowing(m)):
		return nil, refusalf(m.Choice(c.Verb), "a fifo link neither loses nor duplicates messages; cut the link instead")
	}
	if c.Deviation != "" {
		return m, w.checkDeviation(c, m)
	}
	return m, nil
}

// isOverflowing reports whether m is the oldest message on a blocked FIFO link that holds more than
// FifoBuffer.
func (w *World) isOverflowing(m *Message) bool {
	waiting := 0
	for _, e := range w.flight.candidates(m.Link(), "", "") {
		if e.Link() == m.Link() {
			waiting++
		}
	}
	return waiting > FifoBuffer && w.describeFifoWait(m) == "" && w.Blocked(m) != ""
}

// Blocked returns the reason why a message in flight cannot be delivered now, or "" if it can.
func (w *World) Blocked(m *Message) string {
	to, from := w.sys.hostOf[m.to], w.sys.hostOf[m.from]
	switch {
	case w.hosts[to].down:
		return w.sys.hostDisplayName(to) + " is down"
	case w.isCut(from, to):
		return "the link " + w.sys.hostDisplayName(from) + ">" + w.sys.hostDisplayName(to) + " is cut"
	}
	if w.sys.cfg.Network == Fifo {
		return w.describeFifoWait(m)
	}
	return ""
}

// describeFifoWait names the message at the head of m's FIFO link, or returns "" if that is m.
func (w *World) describeFifoWait(m *Message) string {
	first, found := w.flight.findFirst(m.Link(), "", "", func(o *Message) bool { return o.from == m.from && o.to == m.to })
	if !found || first.equal(m) {
		return ""
	}
	return "on this fifo link " + w.sys.protocol.namedAsWritten(first.Line()) + " comes first"
}

// findMessage returns the message in flight that c names. Empty fields of c match anything, as long
// as only one message matches. An exact match always wins over an ambiguity, and covers all copies
// of that message. A delivery on a FIFO link selects the oldest match.
//
// A host may be named after one of its nodes, as S2 is in Multi-Paxos. Such a name means the node if one of its
// messages matches, and otherwise the whole host, which is what the screen draws.
func (w *World) findMessage(c Choice) (*Message, error) {
	if w.sys.namesHost(c.From) || w.sys.namesHost(c.To) {
		return w.selectMessage(c, w.findBetweenHosts(c))
	}

	m, err := w.findBetweenNodes(c)
	if err == nil || len(w.sys.nodesNamed(c.From))+len(w.sys.nodesNamed(c.To)) == 2 {
		return m, err
	}
	if found := w.findBetweenHosts(c); len(found) > 0 {
		return w.selectMessage(c, found)
	}
	return nil, err
}

// findBetweenNodes is findMessage for a choice whose ends are nodes.
func (w *World) findBetweenNodes(c Choice) (*Message, error) {
	unnumbered := c
	unnumbered.N = 0
	exact, hasExact := w.findExact(unnumbered)
	if hasExact && c.N == 0 {
		return exact.Message, nil
	}
	var matches []Envelope // distinct matches, up to the c.N-th
	candidates, dupes := w.flight.candidates(w.sys.linkID(c), c.Kind, c.Key), duplicateFinder{}
	for i, e := range candidates {
		if !c.matchesMessage(e.Message) || dupes.isDuplicate(candidates, i) {
			continue
		}
		matches = append(matches, e)
		if c.N == len(matches) {
			return e.Message, nil
		}
	}
	switch {
	case hasExact:
		return exact.Message, nil
	case len(matches) == 0 && c.Kind != "":
		return w.selectMessage(c, w.findByScreenText(c))
	case len(matches) == 0 || c.N > 0:
		return nil, refusalf(c, "%s", w.describeMissingMessage(c))
	case len(matches) > 1 && !(c.Verb == DeliverMsg && w.sys.cfg.Network == Fifo):
		return nil, w.ambiguityError(c, matches)
	}
	return matches[0].Message, nil
}

// selectMessage returns the message that c names among found, using its ordinal if it has one.
func (w *World) selectMessage(c Choice, found []Envelope) (*Message, error) {
	switch {
	case len(found) == 0 || c.N > len(found):
		return nil, refusalf(c, "%s", w.describeMissingMessage(c))
	case c.N > 0:
		return found[c.N-1].Message, nil
	case len(found) > 1 && !(c.Verb == DeliverMsg && w.sys.cfg.Network == Fifo):
		return nil, w.ambiguityError(c, found)
	}
	return found[0].Message, nil
}

// findExact returns the first message in flight that matches c in every field.
func (w *World) findExact(c Choice) (Envelope, bool) {
	c.Deviation = ""
	return w.flight.findFirst(w.sys.linkID(c), c.Kind, c.Key, func(m *Message) bool { return m.Choice(c.Verb) == c })
}

// linkID returns the Message.Link value for the sender and receiver of c.
func (sys *System) linkID(c Choice) uint32 {
	return (&Message{from: sys.byNode[c.From], to: sys.byNode[c.To]}).Link()
}

// matchesMessage reports whether m matches c, where an empty kind, key or text matches anything.
func (c Choice) matchesMessage(m *Message) bool {
	return c.From == m.From && c.To == m.To &&
		(c.Kind == "" || c.Kind == m.Kind) && (c.Key == "" || c.Key == m.Key) && (c.Text == "" || c.Text == m.Text)
}

func (w *World) describeMissingMessage(c Choice) string {
	for _, id := range []NodeID{c.From, c.To} {
		if refusal := (&Refusal{}); errors.As(w.sys.checkEnd(c, id), &refusal) {
			return refusal.Reason
		}
	}
	if host := w.sys.HostOf(w.sys.nodesNamed(c.From)[0]); host == w.sys.HostOf(w.sys.nodesNamed(c.To)[0]) {
		return string(host) + " handles messages to itself in the same step, so none of them is in flight"
	}
	var others truncatedList
	for _, e := range w.flight.candidates(w.sys.linkID(c), "", "") {
		if e.From == c.From && e.To == c.To {
			others.add(e.Line())
		}
	}
	text := c.formatMessage()
	if c.Kind == "" {
		text = " message" + text
	}
	where := " is in flight"
	if c.Late() {
		where = " was sent in this run"
	}
	text = "no" + text + " from " + string(c.From) + " to " + string(c.To) + where
	if others.n == 0 {
		return text
	}
	return text + ", only " + others.String()
}

// ambiguityError returns a refusal that lists an unambiguous line for each matching message.
func (w *World) ambiguityError(c Choice, matches []Envelope) error {
	var lines truncatedList
	for _, e := range matches[:min(len(matches), maxListed)] {
		lines.add(w.shortestLine(e.Choice(c.Verb)))
	}
	lines.n = len(matches)
	return refusalf(c, "%d messages match; write %s", len(matches), lines.joinWithOr())
}

// shortestLine formats c with only as many fields as distinguish its message from the others in
// flight.
func (w *World) shortestLine(c Choice) string {
	near, dupes := w.flight.candidates(w.sys.linkID(c), "", ""), duplicateFinder{}
	var others []*Message
	for i, e := range near {
		if c.From == e.From && c.To == e.To && !dupes.isDuplicate(near, i) {
			others = append(others, e.Message)
		}
	}
	for _, brief := range []Choice{{Kind: c.Kind}, {Kind: c.Kind, Key: c.Key}} {
		brief.Verb, brief.From, brief.To = c.Verb, c.From, c.To
		if len(slices.DeleteFunc(slices.Clone(others), func(m *Message) bool { return !brief.matchesMessage(m) })) == 1 {
			return brief.Line()
		}
	}
	return c.Line()
}

// truncatedList keeps the first maxListed lines for an error message, and counts all of them.
type truncatedList struct {
	lines []string
	n     int
}

const maxListed = 20

func (l *truncatedList) add(line string) {
	l.n++
	if l.n <= maxListed {
		l.lines = append(l.lines, line)
	}
}

// joinWithOr formats the lines as alternatives, "a, b or c", unless the list is truncated.
func (l *truncatedList) joinWithOr() string {
	if len(l.lines) == l.n {
		return prose.ListWith(l.lines, "or")
	}
	return l.String()
}

func (l *truncatedList) String() string {
	text := strings.Join(l.lines, ", ")
	if more := l.n - len(l.lines); more > 0 {
		text += ", and " + strconv.Itoa(more) + " more"
	}
	return text
}
