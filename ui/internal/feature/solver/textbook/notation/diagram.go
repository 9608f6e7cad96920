package notation

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"synod/ui/internal/feature/solver/textbook/clocks"
)

const (
	sendWords    = `sends?|sent|snd|broadcasts?|bcast|multicasts?`
	receiveWords = `recvs?|receives?|received|recieves?|rcv|recd?|delivers?`
	localWords   = `local|internal|event|compute|computation|tick|step|instruction|work`
)

var (
	messageWord = compile(`(?i)\b(?:` + sendWords + `|` + receiveWords + `|local|internal)\b`)
	sendWord    = compile(`(?i)^(?:` + sendWords + `)$`)
	receiveWord = compile(`(?i)^(?:` + receiveWords + `)$`)
	localWord   = compile(`(?i)^(?:` + localWords + `)$`)
	peerWord    = compile(`(?i)^(?:to|from|and)$`)
	eventFiller = compile(`(?i)^(?:then|message|msg)$`)
	eventLabel  = compile(`^\pL(?:\pL?[\d._]*\d)?'*$`)
	eventToken  = compile(wordPattern + `|[,;:=()]`)
	arrow       = compile(`(?:(` + wordPattern + `)\s*[:=]\s*)?(` + wordPattern + `)\s*-+>\s*(` + wordPattern + `)`)
	arrowFiller = compile(`(?i)^\s*messages?\b:?|\band\b`)
)

// diagramReader reads the events of one node per line. A node may have several lines. Messages
// between labelled events may also be listed as arrows, as in "b -> c".
type diagramReader struct {
	nodes  spellings
	events []rawEvent
	arrows []rawArrow
}

type rawEvent struct {
	clocks.Event
	line  line
	peers []string // the nodes after "to" or "from"
}

type rawArrow struct {
	line
	message, from, to string
}

func (r *diagramReader) readDirective(l line) bool {
	s := arrowFiller().ReplaceAllString(l.text, " ")
	matches := arrow().FindAllStringSubmatch(s, -1)
	// An example is "lost: b -> c".
	hasOddName := slices.ContainsFunc(matches, func(m []string) bool { return m[1] != "" && !eventLabel().MatchString(m[1]) })
	if len(matches) == 0 || hasOddName || messageWord().MatchString(s) || word().MatchString(arrow().ReplaceAllString(s, "")) {
		return false
	}
	for _, m := range matches {
		r.arrows = append(r.arrows, rawArrow{l, m[1], m[2], m[3]})
	}
	return true
}

func (r *diagramReader) readRow(l line) (bool, error) {
	if arrow().MatchString(l.body) && !messageWord().MatchString(l.body) { // "lost: b -> c" is no process
		return false, errUnreadable("a list of events", l.body)
	}

	tokens := slices.DeleteFunc(eventToken().FindAllString(l.body, -1), eventFiller().MatchString)
	node, hasSeparators := r.nodes.index(l.name), slices.Contains(tokens, ",") || slices.Contains(tokens, ";")
	for len(tokens) > 0 && !isNone(l.body) {
		if isPunctuation(tokens[0]) {
			tokens = tokens[1:]
			continue
		}
		e, rest, err := readEvent(tokens, hasSeparators)
		if err != nil {
			return false, err
		}
		e.Node, e.line, tokens = node, l, rest
		r.events = append(r.events, e)
	}
	return messageWord().MatchString(l.body), nil
}

func isPunctuation(token string) bool { return strings.Contains(",;:=()", token) }

func isVerb(token string) bool {
	return sendWord().MatchString(token) || receiveWord().MatchString(token) || localWord().MatchString(token)
}

// readEvent reads one event, such as "a", "local", "b: send m1 to B" or "recv(m1)". A label directly before a verb names
// its event if it is the subject, as in "b sends m1", or if separators divide the events of the row.
func readEvent(tokens []string, hasSeparators bool) (e rawEvent, rest []string, err error) {
	if !isVerb(tokens[0]) {
		e.Name = tokens[0]
		hasVerb := len(tokens) > 2 && strings.Contains(":=(", tokens[1]) && isVerb(tokens[2])
		switch {
		case hasVerb:
			tokens = tokens[2:]
		case !eventLabel().MatchString(e.Name):
			return e, nil, errUnreadable("send, recv, local or a short label", e.Name)
		case len(tokens) > 1 && isVerb(tokens[1]) && (hasSeparators || strings.HasSuffix(tokens[1], "s")):
			tokens = tokens[1:]
		default:
			return e, tokens[1:], nil
		}
	}
	verb := tokens[0]
	args, rest := splitArguments(tokens[1:], localWord().MatchString(verb))
	peers := slices.IndexFunc(args, peerWord().MatchString)
	if peers < 0 {
		peers = min(len(args), 1)
	}
	args, e.peers = args[:peers], slices.DeleteFunc(slices.Clone(args[peers:]), peerWord().MatchString)
	hasOddLabel := len(args) == 1 && (e.Name != "" || !eventLabel().MatchString(args[0])) // "local twice"
	switch {
	case len(args) > 1 || (localWord().MatchString(verb) && (len(e.peers) > 0 || hasOddLabel)):
		return e, nil, errUnreadable("one event", strings.Join(tokens[:len(tokens)-len(rest)], " "))
	case localWord().MatchString(verb):
		e.Name += strings.Join(args, "")
		return e, rest, nil
	case len(args)+len(e.peers) == 0:
		return e, nil, errors.New("'" + verb + "' names no message")
	}
	e.Kind, e.Message = clocks.Receive, strings.Join(args, "")
	if sendWord().MatchString(verb) {
		e.Kind = clocks.Send
	}
	return e, rest, nil
}

// splitArguments returns the words that belong to a verb: those in its parentheses, and those before
// the next separator, verb or label.
func splitArguments(tokens []string, isLocal bool) (args, rest []string) {
	inside := false
	for i, token := range tokens {
		isLabel := i+2 < len(tokens) && strings.Contains(":=(", tokens[i+1]) && isVerb(tokens[i+2])
		switch {
		case token == "(" && i == 0:
			inside = true
		case token == ")" && inside:
			inside = false
			if i+1 == len(tokens) || !peerWord().MatchString(tokens[i+1]) {
				return args, tokens[i+1:]
			}
		case inside && isPunctuation(token), isLocal && i == 0 && strings.EqualFold(token, "event"):
		case isPunctuation(token) || (!inside && (isVerb(token) || isLabel)):
			return args, tokens[i:]
		default:
			args = append(args, token)
		}
	}
	return args, nil
}

func (r *diagramReader) finish(p *Problem) error {
	switch {
	case len(r.events) == 0:
		return &Error{Problem: "found no event; expected a line such as " + quoteExample(Clocks)}
	case len(r.events) > clocks.MaxEvents || len(r.nodes) > clocks.MaxNodes:
		return &Error{
			Problem: fmt.Sprintf("the diagram is too large; expected at most %d processes and %d events", clocks.MaxNodes, clocks.MaxEvents),
		}
	}
	slices.SortStableFunc(r.events, func(a, b rawEvent) int { return a.Node - b.Node })
	for _, step := range []func(*Problem) error{r.nameEvents, r.applyArrows, r.nameMessages, r.checkPeers} {
		if err := step(p); err != nil {
			return err
		}
	}
	d := clocks.Diagram{Nodes: r.nodes}
	for _, e := range r.events {
		d.Events = append(d.Events, e.Event)
	}
	var err error
	if p.Diagram, err = d.Stamp(); err != nil {
		return r.events[err.(*clocks.Error).Event].line.errorf("%v", err)
	}
	return nil
}

// nameEvents calls the second event of A "A.2", unless it has a label.
func (r *diagramReader) nameEvents(*Problem) error {
	counts := make([]int, len(r.nodes))
	for i := range r.events {
		e := &r.events[i]
		counts[e.Node]++
		if e.Name == "" {
			e.Name = fmt.Sprintf("%s.%d", r.nodes[e.Node], counts[e.Node])
		}
		if r.findEvent(e.Name) != i && r.events[r.findEvent(e.Name)].Name == e.Name {
			return e.line.errorf("two events are called %s; expected a different label for each", e.Name)
		}
		if slices.ContainsFunc(r.events, func(o rawEvent) bool { return e.Kind == clocks.Local && o.Message == e.Name }) {
			return e.line.errorf("%s is a message, but here it has no verb; expected 'send %[1]s' or 'recv %[1]s'", e.Name)
		}
	}
	return nil
}

// findEvent returns the first event with the label, preferably in the same case, or -1.
func (r *diagramReader) findEvent(name string) int {
	if i := slices.IndexFunc(r.events, func(e rawEvent) bool { return e.Name == name }); i >= 0 {
		return i
	}
	return slices.IndexFunc(r.events, func(e rawEvent) bool { return strings.EqualFold(e.Name, name) })
}

// newMessageName returns the first of m1, m2 and so on that is not in use.
func (r *diagramReader) newMessageName() string {
	for n := 1; ; n++ {
		name := fmt.Sprint("m", n)
		if !slices.ContainsFunc(r.events, func(e rawEvent) bool { return strings.EqualFold(e.Message, name) }) &&
			!slices.ContainsFunc(r.arrows, func(a rawArrow) bool { return strings.EqualFold(a.message, name) }) {
			return name
		}
	}
}

func (r *diagramReader) applyArrows(*Problem) error {
	for _, a := range r.arrows {
		from, to := r.findEvent(a.from), r.findEvent(a.to)
		if from < 0 || to < 0 {
			return a.errorf("'%s -> %s' does not join two events; expected labels from lines such as 'P1: a b c'", a.from, a.to)
		}
		send, receive := &r.events[from], &r.events[to]
		if send.Kind == clocks.Receive || receive.Kind != clocks.Local || from == to {
			return a.errorf("'%s -> %s' gives an event a second role; expected separate events for each send and each receive", a.from, a.to)
		}
		if send.Kind == clocks.Local {
			send.Message = a.message
			if a.message == "" {
				send.Message = r.newMessageName()
			}
		}
		send.Kind, receive.Kind, receive.Message = clocks.Send, clocks.Receive, send.Message
	}
	return nil
}

// nameMessages pairs "send to B" with "recv from A" in FIFO order, and unifies the case of names.
func (r *diagramReader) nameMessages(p *Problem) error {
	var messages spellings
	for i := range r.events {
		if e := &r.events[i]; len(e.peers) == 0 && r.nodes.find(e.Message) >= 0 && slices.Contains(r.nodes, e.Message) {
			e.peers, e.Message = []string{e.Message}, ""
		}
	}
	for i := range r.events {
		send := &r.events[i]
		if send.Kind == clocks.Send && send.Message == "" {
			send.Message = r.newMessageName()
			p.notef("Messages without a name are taken to arrive in the order in which they were sent.")
			for _, peer := range send.peers {
				if j := slices.IndexFunc(r.events, func(e rawEvent) bool {
					return e.Kind == clocks.Receive && e.Message == "" && e.Node == r.nodes.find(peer) && r.nodes.find(e.peers[0]) == send.Node
				}); j >= 0 {
					r.events[j].Message = send.Message
				}
			}
		}
	}
	for i := range r.events {
		e := &r.events[i]
		if e.Kind == clocks.Receive && e.Message == "" {
			return e.line.errorf("%s receives more from %s than that sends to it; name the messages, as in 'send m1' and 'recv m1'",
				r.nodes[e.Node], e.peers[0])
		}
		e.Message = messages.canonical(e.Message)
	}
	return nil
}

// checkPeers rejects a "to" or "from" that contradicts the other end of its message.
func (r *diagramReader) checkPeers(*Problem) error {
	for _, e := range r.events {
		for _, peer := range e.peers {
			if r.nodes.find(peer) < 0 && !strings.EqualFold(peer, "all") {
				return e.line.errorf("'%s' is not a process; separate the events with commas, and give each process a line", peer)
			}
		}
		for _, other := range r.events {
			peers := spellings(e.peers)
			if len(peers) > 0 && other.Kind != e.Kind && other.Message == e.Message && peers.find("all") < 0 && peers.find(r.nodes[other.Node]) < 0 {
				return e.line.errorf("the other end of %s is %s, not %s; correct one of the two lines", e.Message, r.nodes[other.Node], e.peers[0])
			}
		}
	}
	return nil
}
