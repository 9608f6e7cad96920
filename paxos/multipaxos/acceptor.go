package multipaxos

import (
	"slices"
	"strconv"
	"strings"

	"synod/engine"
	"synod/engine/declare/subject"
	"synod/internal/persistent"
	"synod/paxos/ballot"
	"synod/paxos/internal/slots"
	"synod/paxos/members"
)

// acceptor stores one promise for all slots and its last vote in each slot. It persists both before
// it replies.
type acceptor struct {
	c          *cluster
	server     engine.NodeID // the server on the same host
	promised   ballot.Ballot
	votes      slots.Votes
	truncated  int          // slots up to here are chosen, and their votes discarded
	grant      grant        // only with reads=lease
	commitSeen int          // volatile: the commit index has been processed up to this slot
	initial    acceptorDisk // the state from the start lines, which survives a crash even with persistence off
}

// acceptorDisk is the promise and votes that start lines give an acceptor.
type acceptorDisk struct {
	promised ballot.Ballot
	votes    slots.Votes
}

func (a acceptor) AppendTo(b []byte) []byte {
	b = a.grant.appendTo(a.votes.AppendTo(a.promised.AppendTo(b)))
	return engine.AppendInt(engine.AppendInt(b, int64(a.truncated)), int64(a.commitSeen))
}

func (a acceptor) Fields() []engine.Field { return a.fieldsFrom(0) }

var _ subject.LongLog = acceptor{}

// FieldsAgainst implements [subject.LongLog].
func (a acceptor) FieldsAgainst(other engine.Node) []engine.Field {
	return a.fieldsFrom(persistent.LastShared(a.votes.Map, other.(acceptor).votes.Map) - subject.LogContext)
}

// fieldsFrom returns the fields, without those of the slots before first.
func (a acceptor) fieldsFrom(first int) []engine.Field {
	f := []engine.Field{{ID: "promised", Text: a.promised.String(), Durable: a.c.persistPromise}}
	if a.grant.to != "" {
		f = append(f, engine.Field{ID: "lease", Text: string(a.grant.to) + " until " + strconv.FormatInt(a.grant.until, 10), Durable: true})
	}
	if a.truncated > 0 {
		f = append(f, engine.Field{ID: "cut", Text: "up to " + strconv.Itoa(a.truncated), Durable: true})
	}
	f = append(f, engine.Field{ID: "votes", Text: formatVoteRanges(a.votes), Durable: a.c.persistVote})
	return a.appendSlotFields(f, first)
}

// appendSlotFields appends a field for each vote from firstSlot on. A long log has thousands, so their texts share
// one buffer.
func (a acceptor) appendSlotFields(fields []engine.Field, firstSlot int) []engine.Field {
	most := max(0, min(a.votes.Len(), a.votes.Last()-firstSlot+1))
	var text strings.Builder
	text.Grow(32 * most)
	join := func(first, second string) string {
		start := text.Len()
		text.WriteString(first)
		text.WriteString(" ")
		text.WriteString(second)
		return text.String()[start:]
	}
	fields = slices.Grow(fields, most)
	last, lastText := ballot.Ballot{}, ""
	for slot, v := range a.votes.From(firstSlot) {
		if v.Ballot != last {
			last, lastText = v.Ballot, v.Ballot.String()
		}
		fields = append(fields,
			engine.Field{ID: join("slot", strconv.Itoa(slot)), Text: join(lastText, stripRequestID(v.Value)), Durable: a.c.persistVote})
	}
	return fields
}

var _ engine.Growing = acceptor{}

// Entries implements [engine.Growing].
func (a acceptor) Entries() int { return a.votes.Len() }

// formatVoteRanges formats the ballots of the votes, merging adjacent slots, such as "slots 1-3 in
// 1.S1, 5 in 2.S2".
func formatVoteRanges(votes slots.Votes) string {
	type span struct {
		first, last int
		ballot      ballot.Ballot
	}
	var spans []span
	for slot, v := range votes.All() {
		if n := len(spans) - 1; n >= 0 && spans[n].last+1 == slot && spans[n].ballot == v.Ballot {
			spans[n].last = slot
		} else {
			spans = append(spans, span{slot, slot, v.Ballot})
		}
	}
	var parts []string
	for _, s := range spans {
		parts = append(parts, formatRange(s.first, s.last)+" in "+s.ballot.String())
	}
	switch votes.Len() {
	case 0:
		return "-"
	case 1:
		return "slot " + parts[0]
	}
	return "slots " + strings.Join(parts, ", ")
}

func (a acceptor) Step(in engine.Input, fx *engine.Effects) engine.Node {
	switch in.Kind {
	case engine.Crash:
		return a.onCrash(fx)
	case engine.Restart:
		fx.Why("recover-acceptor", members.Said(a.promised))
	case engine.Deliver:
		switch m := in.Body.(type) {
		case prepare:
			return a.onPrepare(in.From, m, in.Now, fx)
		case accept:
			return a.onAccept(in.From, m, fx)
		case forget:
			return a.onForget(m, fx)
		case renew:
			return a.onRenew(in.From, m, in.Now, fx)
		case released:
			return a.onReleased(m, in.Now, fx)
		}
	}
	return a
}

// onPrepare is Phase 1(b) for all slots at once: promise only a ballot above every one promised so
// far, and report the votes in the requested slots. A lease granted to another server blocks the
// promise.
func (a acceptor) onPrepare(from engine.NodeID, m prepare, now int64, fx *engine.Effects) acceptor {
	if a.isLeasedToOther(from, now) {
		return a.onBarredPrepare(from, m, now, fx)
	}
	if !a.c.acceptance.MayPromise(a.promised, m.N) {
		return a.ignorePrepare(from, m, fx)
	}
	var reported ballot.Votes
	for _, slot := range m.Slots.Holes {
		if v := a.votes.Get(slot); v.Cast() {
			reported = append(reported, ballot.Entry{Slot: slot, Vote: v})
		}
	}
	for slot, v := range a.votes.From(m.Slots.From) {
		reported = append(reported, ballot.Entry{Slot: slot, Vote: v})
	}
	a.whyPromise(from, m, reported, fx)
	a.promised = m.N
	a = a.grantLease(from, now)
	fx.Fact(factPromise, m.N.String(), "")
	fx.Send(from, promise{m.N, reported, a.reportedTruncation()})
	return a
}

// ignorePrepare handles a Prepare that is a duplicate or below the promise.
func (a acceptor) ignorePrepare(from engine.NodeID, m prepare, fx *engine.Effects) acceptor {
	if a.promised == m.N {
		fx.Why("repeated-prepare", m.N.String(), string(from))
		return a
	}
	fx.Why("ignore-prepare", m.N.String(), string(from), a.promised.String(), a.c.formatSender(a.server, from, fx))
	a.maybeSendNack(from, m.N, fx)
	return a
}

// onAccept is Phase 2(b) in one slot: vote unless the slot is truncated or a higher ballot was
// promised (P1a).
func (a acceptor) onAccept(from engine.NodeID, m accept, fx *engine.Effects) acceptor {
	if m.Slot <= a.reportedTruncation() {
		fx.Why("cut-off", ballot.At(m.N, m.Slot), string(from), stripRequestID(m.Value), strconv.Itoa(a.truncated), strconv.Itoa(m.Slot))
		return a
	}
	if !a.c.acceptance.MayVote(a.promised, m.N) {
		a.whyRefuse(from, m, fx)
		a.maybeSendNack(from, m.N, fx)
		return a
	}
	a.whyVote(m, fx)
	a.votes = a.votes.With(m.Slot, a.c.acceptance.Keep(a.votes.Get(m.Slot), ballot.Vote{Ballot: m.N, Value: m.Value}))
	a.promised = a.c.acceptance.Raise(a.promised, m.N)
	fx.Fact(factVote, ballot.At(m.N, m.Slot), m.Value)
	fx.Send(from, accepted{m.N, m.Slot})
	return a.applyCommitIndex(from, m, fx)
}

// applyCommitIndex uses the commit index in an Accept: all lower slots are chosen. It passes to the
// local server each vote there that is from the sender's ballot; a vote from another ballot may be
// for a value that was not chosen.
func (a acceptor) applyCommitIndex(from engine.NodeID, m accept, fx *engine.Effects) acceptor {
	if m.First <= a.commitSeen+1 || from == a.server {
		return a
	}
	for slot, e := range a.votes.From(a.commitSeen + 1) {
		switch {
		case slot >= m.First:
		case !a.c.matchBallot:
			fx.Why("mark-anyway", strconv.Itoa(slot), stripRequestID(e.Value), e.Ballot.String(), m.N.String(), strconv.Itoa(m.First))
			fx.Send(a.server, decide{slot, e.Value})
		case e.Ballot == m.N:
			fx.Why("commit-index", strconv.Itoa(slot), stripRequestID(e.Value), m.N.String(), strconv.Itoa(m.First))
			fx.Send(a.server, decide{slot, e.Value})
		default:
			fx.Why("match-ballot", strconv.Itoa(slot), stripRequestID(e.Value), e.Ballot.String(), m.N.String(), strconv.Itoa(m.First))
		}
	}
	a.commitSeen = m.First - 1
	return a
}

// maybeSendNack tells the sender that ballot n was rejected, if nacks are enabled.
func (a acceptor) maybeSendNack(from engine.NodeID, n ballot.Ballot, fx *engine.Effects) {
	if a.c.nacks {
		fx.Send(from, nack{n, a.promised})
	}
}

// onCrash keeps the durable state.
func (a acceptor) onCrash(fx *engine.Effects) acceptor {
	durable := acceptor{
		c:         a.c,
		server:    a.server,
		promised:  a.promised,
		votes:     a.votes,
		truncated: a.truncated,
		grant:     a.grant,
		initial:   a.initial,
	}
	if !a.c.persistVote {
		durable.votes = a.initial.votes.Above(a.truncated)
	}
	if !a.c.persistPromise {
		durable.promised = durable.promiseFromVotes()
	}
	lost := slices.DeleteFunc(a.votes.List(), func(e ballot.Entry) bool { return durable.votes.Get(e.Slot) == e.Vote })
	if len(lost) > 0 {
		fx.Why("persist-vote", lost.String(), describeVotes(lost))
	}
	if durable.promised != a.promised {
		fx.Why("persist-promise", a.promised.String())
	}
	if len(lost) == 0 && durable.promised == a.promised {
		fx.Why("crash-acceptor", members.Said(a.promised))
	}
	return durable
}

// promiseFromVotes returns the promise that the start state and the stored votes imply. It is all
// that survives a crash with persist-promise switched off.
func (a acceptor) promiseFromVotes() ballot.Ballot {
	top := a.initial.promised
	for _, e := range a.votes.All() {
		top = ballot.Higher(top, e.Ballot)
	}
	return top
}

// whyPromise narrates a promise. Call it before the acceptor's state changes.
func (a acceptor) whyPromise(from engine.NodeID, m prepare, reported ballot.Votes, fx *engine.Effects) {
	if !fx.Explaining() {
		return
	}
	n, to, was := m.N.String(), string(from), members.Said(a.promised)
	switch {
	case len(reported) > 0:
		fx.Why("promise-votes", n, to, was, describeVotes(reported))
	case a.promised == ballot.Ballot{}:
		fx.Why("promise-first", n, to)
	default:
		fx.Why("promise", n, to, was)
	}
}

// describeVotes returns "its vote for 'put x fig' in slot 3", or "its votes in 4 slots".
func describeVotes(votes ballot.Votes) string {
	if len(votes) == 1 {
		return "its vote for '" + stripRequestID(votes[0].Value) + "' in slot " + strconv.Itoa(votes[0].Slot)
	}
	return "its votes in " + strconv.Itoa(len(votes)) + " slots"
}

// whyVote narrates a vote. Call it before the acceptor's state changes.
func (a acceptor) whyVote(m accept, fx *engine.Effects) {
	slot, n, v, was := strconv.Itoa(m.Slot), m.N.String(), stripRequestID(m.Value), members.Said(a.promised)
	switch {
	case m.N.Less(a.promised):
		fx.Why("vote-unchecked", slot, n, v, was)
	case a.promised == m.N:
		fx.Why("vote", slot, n, v)
	default:
		fx.Why("vote-unasked", slot, n, v, was)
	}
}

// whyRefuse narrates the refusal of an Accept. The screen has one name for an acceptor and its server, so a leader
// may seem to refuse itself.
func (a acceptor) whyRefuse(from engine.NodeID, m accept, fx *engine.Effects) {
	remark := ""
	if from == a.server {
		remark = " The proposal is its own: in this model, a leader does not see its own acceptor's promise."
	}
	fx.Why("check-promise", ballot.At(m.N, m.Slot), string(from), stripRequestID(m.Value),
		a.promised.String(), m.N.String(), strconv.Itoa(m.Slot), remark)
}
