package narrate

import (
	"cmp"
	"slices"
	"strings"
	"unicode"

	"synod/engine"
	"synod/engine/timeline"
	"synod/ui/internal/narrate/outlook"
)

// Gist is the main point of a step: the one thing to highlight, or to show in large letters in a
// lecture.
type Gist struct {
	Kind  GistKind
	Word  string        // the value, response or host that it is about; may be empty
	Text  string        // the same as a sentence; empty: use Sentence.Did
	Node  engine.NodeID // the node that it happened to; empty if no single one
	Key   string        // the key of the column that it is about; may be empty
	Held  string        // the value in that column, as displayed
	Value string        // the value's identity (see engine.Cell.Same)
	Lost  bool          // the node no longer holds the value
	From  string        // the column of a rejected value; otherwise empty
}

// GistKind classifies the main effect of a step.
type GistKind uint8

// The kinds of gists. From GistViolation on they are in order of priority: the first that applies wins.
const (
	GistTimeOnly     GistKind = iota // only clocks advance
	GistViolation                    // an invariant is violated
	GistDecision                     // a value is decided (a fact marked ★)
	GistValueLost                    // a node loses a value
	GistResponse                     // a client gets a response
	GistRefusal                      // a write is rejected by a bound, such as a promise
	GistFault                        // a fault: a crash, a cut link or a lost message
	GistMilestone                    // a milestone other than a decision
	GistBoundMoved                   // a node's bound, such as its promise, moves
	GistWrite                        // a node writes a value
	GistReplyCounted                 // a node counts a reply
	GistRequest                      // a client starts an operation
	GistOther                        // anything else
	NumGistKinds     = iota          // the number of kinds
)

// IsShownLarge reports whether a lecture shows gists of this kind in large letters.
func (k GistKind) IsShownLarge() bool { return k >= GistViolation && k <= GistRefusal }

// Mark returns the symbol to show before the gist's Word, or "".
func (k GistKind) Mark() string {
	return [NumGistKinds]string{GistViolation: "✗", GistDecision: "★", GistResponse: "⇒"}[k]
}

// GistOf returns the gist of the step that led to at.
func GistOf(at *timeline.Point) Gist {
	a := Tell(at)
	if a.Step == nil {
		return Gist{}
	}
	return a.Gist(at)
}

// Gist returns the gist of the account's step, which must have led to at.
func (a *Account) Gist(at *timeline.Point) Gist {
	f := &gistFinder{a, at.State(), at.State().System()}
	rules := []func() (Gist, bool){
		f.findViolation, f.findDecision, f.findLoss, f.findShownResponse, f.findRejection, f.findRefusal,
		f.findFault, f.findMilestone, f.findMovedBound, f.findWrite, f.findCountedReply, f.findCall, f.findOther,
	}
	for _, rule := range rules {
		if g, ok := rule(); ok {
			g.Word = Clean(f.now.Protocol().Named(g.Word))
			return g
		}
	}
	return Gist{}
}

// gistFinder has one find method per GistKind. Each reports whether its kind applies to the step.
type gistFinder struct {
	*Account
	now *engine.World
	sys *engine.System
}

func (f *gistFinder) firstEvent(match func(e *Event) bool) *Event {
	if i := slices.IndexFunc(f.Events, func(e Event) bool { return match(&e) }); i >= 0 {
		return &f.Events[i]
	}
	return nil
}

// findViolation reports a violated invariant. The gist is about the value that the violation's text
// mentions (one that was returned, decided, learnt, written, lost or proposed), or else about the
// acting node.
func (f *gistFinder) findViolation() (Gist, bool) {
	e := f.firstEvent(func(e *Event) bool { return e.Kind == Violated && !e.IsAside })
	if e == nil {
		return Gist{}, false
	}
	actor := Actor(f.sys, f.Step.Choice)
	out := Gist{Word: string(actor), Node: actor}
	finders := []func() (Gist, bool){f.findResponse, f.findDecision, f.findMilestone, f.findWrite, f.findAnyRemoval, f.findProposal}
	for _, about := range finders {
		if g, ok := about(); ok && g.isSingleValue(f.sys.Protocol()) && strings.Contains(e.Text, g.Value) {
			out = g
			break
		}
	}
	out.Kind, out.Text = GistViolation, e.String()
	return out, true
}

// isSingleValue reports whether g is about one value, rather than a list or a number.
func (g *Gist) isSingleValue(p *engine.Protocol) bool {
	isWord := strings.ContainsFunc(g.Value, unicode.IsLetter) && !strings.Contains(g.Value, " ")
	return g.Key != "" || g.Kind == GistResponse || (isWord && !p.IsNoValue(g.Value))
}

func isNoOp(g Gist) bool { return strings.HasPrefix(g.Held, "-") }

// findDecision returns the gist of a step that decides a value. Of several decisions it takes the last, because
// committing a log entry implies the earlier entries. A no-op never replaces a real value.
func (f *gistFinder) findDecision() (g Gist, ok bool) {
	for _, m := range Milestones(f.Step) {
		if !m.isDecision(f.sys) {
			continue
		}

		next := milestoneGist(f.sys, GistDecision, m)
		wouldHideValue := ok && !isNoOp(g) && isNoOp(next)
		if !wouldHideValue {
			g, ok = next, true
		}
	}
	return g, ok
}

// milestoneGist summarizes a milestone, such as "chosen: pear in 1.P1", for highlighting. The summary has a single
// word ("pear"), the whole text and, if the picture shows the milestone, its cell.
func milestoneGist(sys *engine.System, kind GistKind, m Milestone) Gist {
	g := Gist{Kind: kind, Word: cmp.Or(m.Fact.Value, m.Fact.Key), Text: m.String(), Node: m.Fact.Node, Value: m.Fact.Value}

	// A strip is a node's row of cells in the picture, with a column for each ballot or log index.
	if strip := primaryStrip(sys); strip != nil {
		if cell, isShown := strip.At(m.Fact); isShown {
			return g.withCell(strip, cell)
		}
	}
	return g
}

// withCell returns g with the column and value of cell c.
func (g Gist) withCell(s *engine.Strip, c engine.Cell) Gist {
	g.Key, g.Value, g.Held = c.Key, c.Same(), Cell(s, c)
	g.Word = cmp.Or(g.Held, g.Word)
	return g
}

// primaryStrip returns the strip that defines the columns of the picture, or nil. A strip describes how a role's
// state is drawn as a row of cells, such as a log. The result is the last strip that shows facts, such as "chosen",
// below its columns, or else the first strip.
func primaryStrip(sys *engine.System) (primary *engine.Strip) {
	for _, n := range sys.Nodes() {
		strip := sys.Role(n.ID).Strip
		if strip == nil || strip.Apart { // Apart marks a role that takes no part in agreement, such as a disk
			continue
		}

		showsFacts := len(strip.Known) > 0
		if primary == nil || showsFacts {
			primary = strip
		}
	}
	return primary
}

// eachChangedStrip calls visit with the cells of each changed node before and after the step, until
// visit returns true.
func (f *gistFinder) eachChangedStrip(visit func(id engine.NodeID, s *engine.Strip, before, after []engine.Cell) bool) {
	for _, id := range f.Step.Changed() {
		s := f.sys.Role(id).Strip
		if s != nil && s.Cells != nil && visit(id, s, s.Cells(f.Step.From.Node(id)), s.Cells(f.now.Node(id))) {
			return
		}
	}
}

// findLoss finds a value that a node lost without a newer one replacing it, or that was truncated
// from its log.
func (f *gistFinder) findLoss() (Gist, bool) {
	return f.findRemoval(func(s *engine.Strip, fresh []engine.Cell) bool { return s.Log || len(fresh) == 0 })
}

// findAnyRemoval is like findLoss, but includes overwritten values.
func (f *gistFinder) findAnyRemoval() (Gist, bool) {
	return f.findRemoval(func(*engine.Strip, []engine.Cell) bool { return true })
}

// findRemoval finds a removed cell for which isLoss holds, given the added cells. Compacted log
// entries do not count.
func (f *gistFinder) findRemoval(isLoss func(s *engine.Strip, fresh []engine.Cell) bool) (g Gist, ok bool) {
	f.eachChangedStrip(func(id engine.NodeID, s *engine.Strip, before, after []engine.Cell) bool {
		for _, c := range f.subtractCells(before, after) {
			if f.isDecidedPrefix(s, id, c.Key) || !isLoss(s, f.subtractCells(after, before)) {
				continue
			}
			g, ok = Gist{Kind: GistValueLost, Node: id, Lost: true}.withCell(s, c), true
			return true
		}
		return false
	})
	return g, ok
}

// subtractCells returns the non-empty cells whose key and value do not occur in other. Forgotten
// cells count as absent.
func (f *gistFinder) subtractCells(cells, other []engine.Cell) []engine.Cell {
	present := make(map[[2]string]bool, len(other))
	for _, o := range other {
		if !o.Gone {
			present[[2]string{o.Key, o.Same()}] = true
		}
	}
	return slices.DeleteFunc(slices.Clone(cells), func(c engine.Cell) bool {
		return c.Gone || c.Same() == "" || f.sys.Protocol().IsNoValue(c.Same()) || present[[2]string{c.Key, c.Same()}]
	})
}

// isDecidedPrefix reports whether key lies in the prefix of the log that the node's host knows to
// be decided.
func (f *gistFinder) isDecidedPrefix(s *engine.Strip, id engine.NodeID, key string) bool {
	for _, on := range f.sys.NodesOn(f.sys.HostOf(id)) {
		if slices.ContainsFunc(f.marksOf(f.sys.Role(on).Strip, f.now, on), func(m engine.Mark) bool {
			return s.Log && m.Settles && m.Behind && m.Key != "" && s.Order(key, m.Key) <= 0
		}) {
			return true
		}
	}
	return false
}

func (f *gistFinder) marksOf(s *engine.Strip, w *engine.World, id engine.NodeID) []engine.Mark {
	if s == nil || s.Marks == nil {
		return nil
	}
	return s.Marks(w.Node(id))
}

func (f *gistFinder) findResponse() (Gist, bool) {
	for _, op := range endedOps(f.Step.From, f.now) {
		if op.Outcome == engine.OK || op.Outcome == engine.Failed {
			return Gist{Kind: GistResponse, Word: ShortResponse(op), Value: op.Value, Node: op.Client, Text: describeOutcome(f.now, op)}, true
		}
	}
	return Gist{}, false
}

// findShownResponse is findResponse with the word on the client's card. The value of a write would suggest that it has won.
func (f *gistFinder) findShownResponse() (Gist, bool) {
	g, found := f.findResponse()
	for _, op := range endedOps(f.Step.From, f.now) {
		if op.Client == g.Node && op.Outcome == engine.OK && op.Value != "" {
			g.Word = outlook.DeclaredRequest(f.now, op.Client).Response(op)
			if outlook.HasFailedCondition(f.now, op) {
				g.Word = "failed" // its details are too long for large letters
			}
		}
	}
	return g, found
}

// ShortResponse returns the response to op in a word or two, or "" if there is none.
func ShortResponse(op *engine.Op) string {
	switch {
	case op.Outcome == engine.Failed:
		return cmp.Or(op.Value, "failed")
	case op.Outcome != engine.OK:
		return ""
	case op.Value == "":
		return "done"
	}
	return op.Value
}

// findRejection finds a delivered write that changed nothing because it is below the receiver's
// bound. The gist's Word is that comparison.
func (f *gistFinder) findRejection() (Gist, bool) {
	m := f.Step.Taken
	if m == nil || f.Step.Choice.Verb != engine.DeliverMsg {
		return Gist{}, false
	}
	s := f.sys.Role(m.To).Strip
	if s == nil || s.Lands == nil || f.fieldsChanged(m.To) {
		return Gist{}, false
	}
	for _, c := range s.Lands(m) {
		for _, k := range f.marksOf(s, f.now, m.To) {
			if k.Key != "" && s.Order(c.Key, k.Key) < 0 {
				return Gist{
					Kind:  GistRefusal,
					Word:  c.Key + " < " + k.Key,
					Node:  m.To,
					Key:   k.Key,
					Held:  Cell(s, c),
					Value: c.Same(),
					From:  c.Key,
				}, true
			}
		}
	}
	return Gist{}, false
}

// findRefusal finds a rule by which the receiver refuses a message. The gist's Word is the rule's
// comparison.
func (f *gistFinder) findRefusal() (Gist, bool) {
	comparison := Refusal(f.Step)
	return Gist{Kind: GistRefusal, Word: comparison, Node: f.Step.Choice.To}, comparison != ""
}

// fieldsChanged reports whether the step changed any displayed field of a node.
func (f *gistFinder) fieldsChanged(id engine.NodeID) bool {
	return !slices.Equal(f.Step.From.Node(id).Fields(), f.now.Node(id).Fields())
}

func (f *gistFinder) findFault() (Gist, bool) {
	switch c := f.Step.Choice; c.Verb {
	case engine.CrashHost, engine.CutLink, engine.PartitionHosts, engine.DropMsg:
		return Gist{Kind: GistFault, Node: Actor(f.sys, c)}, true
	}
	return Gist{}, false
}

// findMilestone summarizes the step by its first milestone, such as a node learning a value. It reports whether the
// step has a milestone.
func (f *gistFinder) findMilestone() (Gist, bool) {
	all := Milestones(f.Step)
	if len(all) == 0 {
		return Gist{}, false
	}
	return milestoneGist(f.sys, GistMilestone, all[0]), true
}

func (f *gistFinder) findMovedBound() (Gist, bool) {
	for _, id := range f.Step.Changed() {
		s := f.sys.Role(id).Strip
		before := f.marksOf(s, f.Step.From, id)
		for _, m := range f.marksOf(s, f.now, id) {
			if !slices.Contains(before, m) {
				return Gist{Kind: GistBoundMoved, Node: id, Key: m.Key}, true
			}
		}
	}
	return Gist{}, false
}

func (f *gistFinder) findWrite() (g Gist, ok bool) {
	f.eachChangedStrip(func(id engine.NodeID, s *engine.Strip, before, after []engine.Cell) bool {
		if fresh := f.subtractCells(after, before); len(fresh) > 0 {
			g, ok = Gist{Kind: GistWrite, Node: id}.withCell(s, fresh[len(fresh)-1]), true
		}
		return ok
	})
	return g, ok
}

// findProposal finds a value that a message sent in this step would write.
func (f *gistFinder) findProposal() (Gist, bool) {
	for _, m := range slices.Concat(f.Step.Local, f.Step.Sent) {
		if s := f.sys.Role(m.To).Strip; s != nil && s.Lands != nil {
			for _, c := range s.Lands(m) {
				if c.Same() != "" {
					return Gist{Node: m.From}.withCell(s, c), true
				}
			}
		}
	}
	return Gist{}, false
}

// findCountedReply finds a delivered reply that changed its receiver.
func (f *gistFinder) findCountedReply() (Gist, bool) {
	m := f.Step.Taken
	if m == nil || f.Step.Choice.Verb != engine.DeliverMsg || !f.fieldsChanged(m.To) {
		return Gist{}, false
	}
	k := f.sys.Protocol().Kind(m.Kind)
	return Gist{Kind: GistReplyCounted, Node: m.To}, k != nil && k.Reply
}

func (f *gistFinder) findCall() (Gist, bool) {
	c := f.Step.Choice
	return Gist{Kind: GistRequest, Node: c.From, Word: strings.TrimSpace(c.Kind + " " + c.Key)}, c.Verb == engine.CallOp
}

// findOther applies to every step except those that only advance clocks.
func (f *gistFinder) findOther() (Gist, bool) {
	c := f.Step.Choice
	return Gist{Kind: GistOther, Node: Actor(f.sys, c)}, c.Verb != engine.AdvanceClock && c.Verb != engine.Wait
}

// Cell returns the display text of a cell. For a version that is its value and, for a hint, the
// intended node.
func Cell(s *engine.Strip, c engine.Cell) string {
	if !s.InTime || c.Is == "" {
		return c.Text
	}
	if c.IsHint() {
		return c.Is + " " + c.Text
	}
	return c.Is
}

// Actor returns the node that a choice acts on. For a choice on a host, that is the host's first
// node.
func Actor(sys *engine.System, c engine.Choice) engine.NodeID {
	if on := sys.NodesOn(engine.HostID(c.Actor())); len(on) > 0 && !slices.Contains(on, c.Actor()) {
		return on[0]
	}
	return c.Actor()
}
