package journal

import (
	"synod/engine"
	"synod/engine/declare/subject"
	"synod/internal/persistent"
	"synod/paxos/internal/card"
)

// chooseVocabulary implements [declare.Display.Vocabulary].
func chooseVocabulary(labels string) subject.Vocabulary {
	words := subject.Vocabulary{Leader: "active NameNode", Term: "epoch", Index: "txid", Committed: "finalized"}
	if labels == "hdfs" {
		words.System = "HDFS"
	}
	return words
}

func epochRow(label, field string, epoch int) engine.Row {
	return engine.Row{Label: label, Field: field, Text: itoa(epoch), Tint: engine.Tint{Round: epoch}}
}

// Card shows the NameNode's state and epoch, and its progress towards a quorum for the current call.
func (n namenode) Card() engine.Card {
	requestRow := engine.Row{Value: engine.Request{Format: formatResponse}, Rank: card.SecondaryRank}
	c := engine.Card{State: n.stateWord(), Width: 26, Lines: 3, Rows: []engine.Row{requestRow}}

	hasChosenEpoch := n.epoch > 0 && n.phase != phaseGetState
	if hasChosenEpoch {
		c.Rows = append(c.Rows, engine.Row{Label: "epoch", Field: "epoch", Text: itoa(n.epoch), Tint: epochTint(n.epoch)})
		isUsingEpoch := n.phase != phaseStopped && n.phase != phaseStandby
		if isUsingEpoch {
			c.Tint = epochTint(n.epoch)
		}
	}

	awaitsQuorum := n.isWaiting() && n.phase != phaseFencing
	hasWrittenInSegment := n.segment > 0 && n.last >= n.segment // a segment is named by its first txid
	if awaitsQuorum {
		replies := card.QuorumProgress(n.succeeded, n.quorum)
		c.Rows = append(c.Rows, engine.Row{Label: n.replyWord(), Field: "answers", Value: replies, Tint: c.Tint, Inline: true})
	} else if hasWrittenInSegment {
		c.Rows = append(c.Rows, engine.Row{Label: "last txid", Text: itoa(n.last), Inline: true})
	}
	return c
}

// phasePurposes completes a sentence that begins with a NameNode's name, on why it waits for a majority.
var phasePurposes = [...]string{
	phaseGetState:     "is taking over as the active NameNode. It has to hear the promised epochs of a majority, to pick a higher one",
	phaseNewEpoch:     "is taking over as the active NameNode. A majority has to promise its epoch, to fence off the previous writer",
	phasePrepare:      "is recovering the previous writer's log. It has to see the copies of a majority, to choose the best one",
	phaseAccept:       "is recovering the previous writer's log. A majority has to accept the copy that it has chosen",
	phaseFinalize:     "has recovered the previous writer's log. A majority has to finalize that segment before the next one starts",
	phaseStartSegment: "is starting a new segment of the log. A majority has to open it before any edit is written",
	phaseJournal:      "is logging a change to the file system, which is durable only when a majority of the JournalNodes has written it",
	phaseRoll:         "is closing its segment of the log. A majority has to finalize it before the next one starts",
}

// formatResponse formats the result of an operation. An edit returns a transaction ID, so "4" becomes "tx4".
func formatResponse(op *engine.Op) string {
	if op.Name == opEdit && op.Value != "" {
		return "tx" + op.Value
	}
	return engine.Request{}.Response(op)
}

// replyWord returns the label of the reply counter on the card. Consecutive phases of a takeover have different
// labels, so that the user sees why the counter starts again at zero.
func (n namenode) replyWord() string {
	switch n.phase {
	case phaseGetState:
		return "epochs"
	case phaseNewEpoch:
		return "grants"
	case phasePrepare:
		return "copies"
	case phaseAccept:
		return "accepts"
	}
	return "acks"
}

func (n namenode) stateWord() string {
	switch n.phase {
	case phaseGetState, phaseNewEpoch:
		return "taking over"
	case phasePrepare, phaseAccept, phaseFinalize:
		return "recovering"
	case phaseStartSegment, phaseJournal, phaseRoll:
		return "writing"
	case phaseFencing:
		return "fencing"
	}
	return phaseNames[n.phase]
}

// Card shows the JournalNode's epochs, its newest segment, and its transactions by ID.
func (j journalnode) Card() engine.Card {
	hasAcceptedRecovery := len(j.recoveries) > 0

	promised := epochRow("promised", "lastPromisedEpoch", j.lastPromisedEpoch)
	if !hasAcceptedRecovery { // there is room for "promised epoch 2" instead of "promised 2"
		promised.Text = "epoch " + promised.Text
	}
	writer := epochRow("writer's epoch", "lastWriterEpoch", j.lastWriterEpoch)
	c := engine.Card{Width: 24, Lines: 3, Rows: []engine.Row{promised, card.Ranked(subject.OptionalRank, writer)}}

	log := engine.Log{First: 1, At: j.segments.entryAt}
	if j.segments.Len() > 0 {
		newest := j.segments.newest()
		log.Last = newest.lastTxID()
		c.Rows = append(c.Rows, engine.Row{Label: "segment", Text: newest.String(), Rank: subject.OptionalRank})
	}

	// Like a Paxos vote, an accepted recovery constrains later recoveries. It therefore also goes into the
	// card's state, which is shown even if the optional rows do not fit.
	if hasAcceptedRecovery {
		latest := j.recoveries[len(j.recoveries)-1].String()
		c.State = "accepted " + latest
		c.Rows = append(c.Rows, engine.Row{Label: "accepted", Field: "accepted", Text: latest, Rank: subject.OptionalRank})
	}

	c.Rows = append(c.Rows, engine.Row{Label: "txids", Value: log})
	return c
}

// entryAt returns a transaction in the colour of its writer's epoch. It counts as committed once its
// segment is finalized.
func (ss segments) entryAt(tx int) engine.Entry {
	startedByTx := persistent.Below(ss.Map, tx+1) // segments are keyed by their first txid; this yields the newest first
	for _, s := range startedByTx {
		if s.first <= tx && tx <= s.lastTxID() {
			writerEpoch := s.epochs[tx-s.first]
			return engine.Entry{Text: "tx" + itoa(tx), Tint: epochTint(writerEpoch), Committed: s.finalized}
		}
	}
	return engine.Entry{}
}

// summarize reports a missing majority, and the last transaction that a writer has made durable.
// JournalNodes know that only of finalized segments, so it names the end of those too.
func (c *cluster) summarize(w *engine.World) []engine.Status {
	items := card.NoQuorum(w, c.journalnodes, c.quorum, "JournalNodes", c.namenodes...)
	durable, finalized := lastTxIDOf(w, factDurable), lastTxIDOf(w, factDecided)
	if durable == 0 {
		return items
	}
	item := engine.Status{Text: "txid " + itoa(durable) + " durable", Good: true}
	if finalized < durable {
		item.Text, item.Short = item.Text+", not yet finalized", item.Text
	}
	return append(items, item)
}

// lastTxIDOf returns the last transaction in the newest fact of a kind, or 0.
func lastTxIDOf(w *engine.World, kind string) int {
	for f := range w.Facts().Of(kind) {
		if ranges := parseTxRanges(f.Value); len(ranges) > 0 {
			return ranges[len(ranges)-1].last
		}
	}
	return 0
}

// epochTint returns the colour of everything that belongs to an epoch.
func epochTint(epoch int) engine.Tint { return engine.Tint{Round: epoch} }

func (getJournalState) Chip() engine.Chip { return engine.Chip{Short: "getState"} }
func (m journalState) Chip() engine.Chip {
	return engine.Chip{Name: "last epoch", Details: []string{itoa(m.lastPromisedEpoch)}}
}
func (m newEpoch) Chip() engine.Chip {
	return engine.Chip{Details: []string{itoa(m.epoch)}, Tint: epochTint(m.epoch)}
}
func (getJournal) Chip() engine.Chip { return engine.Chip{Name: "getJournal"} }
func (m segmentData) Chip() engine.Chip {
	return engine.Chip{Name: "edits", Details: []string{m.segment.String()}}
}
func (fenceRequest) Chip() engine.Chip  { return engine.Chip{Name: "fence"} }
func (fenceResponse) Chip() engine.Chip { return engine.Chip{Name: "fenced"} }

func (m newEpochResponse) Chip() engine.Chip {
	return engine.Chip{Name: "promised", Details: []string{itoa(m.epoch)}, Tint: epochTint(m.epoch)}
}
func (m successResponse) Chip() engine.Chip {
	return engine.Chip{Name: m.kind, Tint: epochTint(m.epoch)}
}

func (m errorResponse) Chip() engine.Chip {
	chip := engine.Chip{Name: "refused", Details: []string{"(" + m.reason + ")"}, Tint: epochTint(m.epoch)}
	chip.Denied = true
	return chip
}

func (m prepareRecovery) Chip() engine.Chip {
	return engine.Chip{Short: "prepare", Tint: epochTint(m.epoch)}
}

func (m segmentState) Chip() engine.Chip {
	if m.last == 0 {
		return engine.Chip{Name: "no segment", Tint: epochTint(m.epoch)}
	}
	return engine.Chip{Name: "has", Details: []string{"tx" + formatRange(m.segment, m.last)}, Tint: epochTint(m.epoch)}
}

func (m acceptRecovery) Chip() engine.Chip {
	return engine.Chip{Short: "accept", Details: []string{"tx" + formatRange(m.segment, m.last)}, Tint: epochTint(m.epoch)}
}

func (m finalizeLogSegment) Chip() engine.Chip {
	return engine.Chip{Short: "finalize", Details: []string{"tx" + formatRange(m.segment, m.last)}, Tint: epochTint(m.epoch)}
}

func (m startLogSegment) Chip() engine.Chip {
	return engine.Chip{Short: "start", Details: []string{"tx" + itoa(m.segment)}, Tint: epochTint(m.epoch)}
}

func (m journalEdits) Chip() engine.Chip {
	return engine.Chip{Details: []string{"tx" + formatRange(m.first, m.first+m.n-1)}, Tint: epochTint(m.epoch)}
}
