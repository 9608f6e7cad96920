package network

import (
	"cmp"
	"slices"

	"synod/engine"
	"synod/engine/declare/subject"
	"synod/ui/internal/narrate"
)

// This file compares the entries of the logs with what is committed, and finds those that were replaced or are wrong.

// judgeEntry compares an entry with the one that an observer knows to be committed at its index.
func (t *logColumns) judgeEntry(log *logTail, index int, e engine.Entry) (fate entryFate) {
	if e.Value != "" && !t.layer.hidesOutcome() {
		for fact := range t.layer.World.Facts().With(log.chosen, itoa(index)) {
			if fact.Value == e.Value {
				return committedEntry
			}
			fate = conflictingEntry
		}
	}
	if fate != openEntry || e.Text == "" || (t.layer.hidesOutcome() && !e.Committed) {
		return fate
	}
	for _, c := range t.cards {
		if known := c.log.at(index).Entry; known.Committed {
			if !conflicts(e, known) {
				return committedEntry
			}
			fate = conflictingEntry
		}
	}
	return fate
}

// committedWord returns the protocol's word for an entry that is final.
func (n *Network) committedWord() string {
	if n.hasBallots() {
		return "chosen"
	}
	return cmp.Or(n.words.Committed, "committed")
}

// listUnapplied returns the committed entries that the host whose service is shown does not know to be committed.
func (t *logColumns) listUnapplied() (texts []string) {
	service := t.layer.subject.Service
	if service == nil || service.Node == "" {
		return nil
	}

	own := t.layer.contents[t.layer.net.byID[engine.NodeID(service.Node)].index].log
	if own == nil {
		return nil
	}
	for index := own.first; index <= t.last; index++ {
		isWrong := func(c *content) bool { return c.log.at(index).fault != "" }
		text, _ := t.findCommitted(index)
		if e := own.at(index); text != "" && !e.Committed && !e.differs() && !slices.ContainsFunc(t.cards, isWrong) {
			texts = append(texts, t.layer.net.shortenText(text, maxEntryWidth))
		}
	}
	return texts
}

// judgeEntries gives each entry its fate, and marks those that a violation is about.
func (t *logColumns) judgeEntries() {
	for _, c := range t.cards {
		for i, e := range c.log.entries {
			c.log.entries[i].fate = t.judgeEntry(c.log, c.log.first+i, e.Entry)
		}
	}
	if !t.layer.hasViolation() {
		return
	}

	var declared []subject.WrongEntries
	for _, property := range narrate.Violations(t.layer.At) {
		if wrong, ok := t.layer.At.Score[property].Evidence.(subject.WrongEntries); ok {
			declared = append(declared, wrong)
		}
	}

	leader := t.findNewestLeader()
	for _, c := range t.cards {
		for i := range c.log.entries {
			e, index := &c.log.entries[i], c.log.first+i
			if e.Text == "" {
				continue
			}

			e.fault = t.judgeCommit(e, index, leader)
			for _, wrong := range declared {
				isMeant := (wrong.Text == "" || wrong.Text == e.Text) && (wrong.Term == 0 || wrong.Term == e.Tint.Round)
				if wrong.First <= index && index <= wrong.Last && isMeant {
					e.fault = wrong.Fault
				}
			}
		}
	}
}

// judgeCommit returns the fault of a committed entry that differs from another committed entry, or that a later
// leader lacks. It returns "" for any other entry. leader may be nil.
func (t *logColumns) judgeCommit(e *logEntry, index int, leader *content) string {
	if e.fate != committedEntry && !e.Committed {
		return ""
	}

	contradicts := func(other *content) bool {
		rival := other.log.at(index)
		return rival.fate != openEntry && (rival.Committed || rival.fate == committedEntry) && conflicts(e.Entry, rival.Entry)
	}
	if slices.ContainsFunc(t.cards, contradicts) {
		return subject.Disputed
	}

	mustBeOnLeader := leader != nil && leader.round >= e.Tint.Round
	if mustBeOnLeader && (index > leader.log.last() || conflicts(e.Entry, leader.log.at(index).Entry)) {
		return subject.Lost
	}
	return ""
}

// findNewestLeader returns the card of the leader of the highest term, or nil. It also returns nil if the logs have
// ballots, because then even a leader's log may have gaps.
func (t *logColumns) findNewestLeader() (newest *content) {
	for _, c := range t.cards {
		if c.leads && !t.layer.net.hasBallots() && (newest == nil || c.round > newest.round) {
			newest = c
		}
	}
	return newest
}

// findCommitted reports whether an observer knows that an index is committed, and returns its entry if a log has it.
// If a violation has committed several, it names none of them.
func (t *logColumns) findCommitted(index int) (text string, isCommitted bool) {
	if t.layer.hidesOutcome() {
		return "", false
	}
	if t.isCommittedTwice(index) {
		return "twice", true
	}

	for _, c := range t.cards {
		if e := c.log.at(index); e.fate == committedEntry || e.learned != "" || (e.Committed && !e.differs()) {
			return t.nameEntry(index, cmp.Or(e.learned, e.Text), cmp.Or(e.learnedValue, e.Value)), true
		}
	}
	return "", t.hasCommitFact(t.layer.World, index)
}

// isCommittedTwice reports whether different entries were committed at an index. Without facts, only the logs can tell.
func (t *logColumns) isCommittedTwice(index int) bool {
	first := ""
	for fact := range t.layer.World.Facts().With(t.cards[0].log.chosen, itoa(index)) {
		first = cmp.Or(first, fact.Value)
		if fact.Value != first {
			return true
		}
	}
	return first == "" && t.hasDispute(index)
}

// hasDispute reports whether the logs disagree about what is committed at an index.
func (t *logColumns) hasDispute(index int) bool {
	return slices.ContainsFunc(t.cards, func(c *content) bool { return c.log.at(index).fault == subject.Disputed })
}

// isJustCommitted reports whether the last step has committed an index that is committed now. Without facts, that is
// when the first host learns it.
func (t *logColumns) isJustCommitted(index int) bool {
	wasKnown := func(c *content) bool { return c.log.at(index).isKnown() && !c.log.at(index).isJustLearned }
	return t.layer.Before != nil && t.layer.Compared == nil && !t.hasCommitFact(t.layer.Before, index) && !slices.ContainsFunc(t.cards, wasKnown)
}

// hasCommitFact reports whether a state has the fact that an index is committed.
func (t *logColumns) hasCommitFact(w *engine.World, index int) bool {
	for range w.Facts().With(t.cards[0].log.chosen, itoa(index)) {
		return true
	}
	return false
}

// noteReplaced gives each log the entries that it has lost in the recent steps.
func (cl *cardLayer) noteReplaced(contents []*content) {
	for _, s := range cl.recent {
		h := cl.net.byID[s.step.Choice.Actor()]
		if h != nil && contents[h.index].log != nil && contents[h.index].log.replaced == nil {
			log := contents[h.index].log
			log.replaced, log.isJustReplaced = cl.findReplaced(s, h), s.isTold || s.fresh
		}
	}
}

// findReplaced returns the entries that a step has removed from a host's log or overwritten.
func (cl *cardLayer) findReplaced(s recentStep, h *host) (replaced []oldEntry) {
	if replaced, known := cl.net.replacements[s.step]; known {
		return replaced
	}
	r := &reader{net: cl.net, View: &View{}}
	before, after := r.buildContent(s.step.From, h, r.readNodes(s.step.From, h)).log, r.buildContent(s.after, h, r.readNodes(s.after, h)).log
	for index := before.last(); before != nil && after != nil && index >= max(before.first, after.first); index-- {
		if old := before.at(index).Entry; conflicts(old, after.at(index).Entry) || (old.Text != "" && index > after.last()) {
			replaced = append(replaced, oldEntry{old, index})
		}
	}
	slices.Reverse(replaced)
	if cl.net.replacements == nil || len(cl.net.replacements) == maxLooks {
		cl.net.replacements = map[*engine.Step][]oldEntry{}
	}
	cl.net.replacements[s.step] = replaced
	return replaced
}
