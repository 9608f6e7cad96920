package readback

import (
	"image"
	"slices"
	"strings"
)

// This file checks the servers of Multi-Paxos and Raft. A slot is also an index of Raft's log.

func (t *truth) leads(name string) bool {
	return t.isUp(name) && strings.HasPrefix(t.field(name, "role"), "leads")
}

// decidedEntries returns the chosen or committed entry of each slot.
func (t *truth) decidedEntries() map[string]string {
	entries := map[string]string{}
	facts := slices.Concat(t.factsOf("chosen", ""), t.factsOf("committed", ""))
	if t.Protocol().Name == "zab" {
		facts = t.factsOf("delivered", "")
	}
	for _, f := range facts {
		entries[f.Key] = f.Value
	}
	return entries
}

// entryOf returns a server's entry, such as "oak t2" or "1.S1 put lunch oak", and whether it knows that to be decided.
func (t *truth) entryOf(name, slot string) (entry string, isKnown bool) {
	if t.Protocol().Name == "raft" {
		log := findAll(t.field(name, "log"), `\S+@\d+`)
		if number(slot) > len(log) {
			return "", false
		}
		value, term, _ := strings.Cut(log[number(slot)-1], "@")
		return strings.Replace(value, "-", "no-op", 1) + " t" + term, number(slot) <= number(t.field(name, "committed"))
	}

	entry = t.voteOf(name, slot)
	for _, learnt := range t.factsOf("learnt", slot) {
		if learnt.Node != idOf(name) {
			continue
		}
		isKnown = true
		if value := spellNoOp(learnt.Value); !strings.HasSuffix(entry, value) {
			entry = value
		}
	}
	return entry, isKnown
}

// voteOf returns a Multi-Paxos server's latest vote in a slot, such as "1.S1 put lunch oak", or "".
func (t *truth) voteOf(name, slot string) (entry string) {
	for _, vote := range t.factsOf("vote", "") {
		if ballot, isSlot := strings.CutSuffix(vote.Key, "/"+slot); isSlot && t.nameOf(vote.Node) == name {
			entry = ballot + " " + spellNoOp(vote.Value)
		}
	}
	return entry
}

func spellNoOp(value string) string { return strings.Replace(value, "noop", "no-op", 1) }

// supportersOf returns the servers whose promises or votes a candidate has.
func (t *truth) supportersOf(name string) []string {
	heard := t.arrived.to(name)
	if t.Protocol().Name != "raft" {
		return heard.of(t.field(name, "tried"), "promise").senders()
	}

	isGranted := func(m message) bool { return !strings.HasPrefix(m.Text, "no") }
	return append(heard.of(t.field(name, "term"), "voted").where(isGranted).senders(), name)
}

// checkServer checks the edges of a server's card.
func (f *frame) checkServer(name, text string) {
	title, _, _ := strings.Cut(text, "\n")
	f.check("card crown", has(title, `♛`) == f.leads(name), text)
	f.checkIf("card role", title, `follower`, f.field(name, "role") == "follows")

	f.checkField(name, "promised", text, `promised (BALLOT|–)`)
	f.checkField(name, "term", title, `^[^:]*?term (\d+)`)
	f.checkField(name, "voted", text, `vote[ds] for (NODE)`)

	f.checkEach("card match", title, `S\d:\d+`, func(m []string) bool {
		return slices.Contains(strings.Fields(f.field(name, "match")), m[0])
	})
	f.checkEach("card decision", text, `lacks slot (\d+)`, func(m []string) bool {
		_, isKnown := f.entryOf(name, m[1])
		return !isKnown
	})
	f.checkIf("card free slot", text, `\bfree\b|no vote[a-z ]*, so `, len(f.supportersOf(name)) >= f.majority())
	f.checkEach("card tally", title, `(?:votes|promises) ((?:NODE ?)+), needs (\d) more`, func(m []string) bool {
		want := f.supportersOf(name)
		return isSameSet(strings.Fields(m[1]), want) && len(want)+number(m[2]) == f.majority()
	})
}

// checkLog checks a server's cell under each number of the heading. With the first server, it checks the heading too.
func (f *frame) checkLog(name string, card image.Rectangle) {
	y := slices.IndexFunc(f.rows, func(row []rune) bool { return has(string(row[:card.Max.X]), `(slot|index) [ …]\d`) })
	if y < 0 {
		return
	}

	starts := append(f.locateAll(`[ …]\d+\b`, y, card.Min.X, card.Max.X), placedText{x: card.Max.X})
	for i, start := range starts[:len(starts)-1] {
		slot, left, right := strings.Trim(start.text, " …"), start.x, starts[i+1].x
		f.checkLogCell(name, slot, f.textIn(image.Rect(left, card.Min.Y, right, card.Max.Y)))

		if name == "S1" {
			heading, decided := f.textIn(image.Rect(left+1, y, right+1, card.Min.Y)), f.decidedEntries()[slot]
			f.check("log star", has(heading, `★`) == (decided != "") && isSubset(valuesIn(heading), valuesIn(decided)), heading)
		}
	}
}

// checkLogCell checks the part of a card that is under one slot.
func (f *frame) checkLogCell(name, slot, text string) {
	cell := strings.Join(findAll(text, `(?m)^▏.*`), " ")
	cell = remove(cell, `BALLOT [<>] BALLOT`) // a card without a bottom edge has its decision here
	words := findAll(strings.Replace(cell, "term ", "t", 1), `VALUE|BALLOT|get|no-op|t\d+`)

	entry, isKnown := f.entryOf(name, slot)
	if isKnown && has(cell, `≠`) { // the cell has the server's vote, and a remark has the value that it knows
		vote := f.voteOf(name, slot)
		showsVote := words != nil && isSubset(words, strings.Fields(vote))
		f.check("log other vote", showsVote && vote != entry && !has(cell, `✓`), name, slot, cell, vote, entry)
		return
	}
	f.check("log cell", isSubset(words, strings.Fields(entry)) && (words == nil) == (entry == ""), name, slot, cell, entry)
	if cell != "" {
		f.check("log tick", has(cell, `✓`) == isKnown, name, slot, cell)
	}
}
