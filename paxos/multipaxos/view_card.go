package multipaxos

import (
	"cmp"
	"math"
	"slices"
	"strconv"
	"strings"

	"synod/engine"
	"synod/engine/vocabulary"
	"synod/paxos/ballot"
	"synod/paxos/internal/card"
	"synod/paxos/internal/votes"
	"synod/paxos/members"
	"synod/quorum/sets"
)

// Card shows the client's request, and its fencing token if it holds a lock.
func (cl client) Card() engine.Card {
	shown := card.Client()
	if cl.token > 0 {
		shown.Rows = append(shown.Rows, card.Text("token", "token", strconv.Itoa(cl.token)))
	}

	request := shown.Request()
	defaultResponse := request.Response
	request.Format = func(op *engine.Op) string {
		return describeResult(command{words: append([]string{op.Name}, op.Args...)}, defaultResponse(op))
	}
	shown.Rows[0].Value = request
	return shown
}

// describeResult returns a command's result as it is shown. A put or a successful compare-and-set returns the value that
// it has written, which would look like the result of a get.
func describeResult(cmd command, result string) string {
	switch op := cmd.words[0]; {
	case op == opPut, op == opCAS && result == cmd.arg(2):
		return "ok"
	case op == opCAS && strings.HasPrefix(result, keptPrefix):
		return "failed (" + result + ")"
	}
	return result
}

// Card shows the server's role, its progress towards a majority, whom it asks if not all vote, and the commands that
// it knows to be chosen. A server does not keep its clock, so only buildCard can tell that its lease has expired.
func (s server) Card() engine.Card { return s.cardAt(0) }

// cardAt returns the server's card when its clock reads now.
func (s server) cardAt(now int64) engine.Card {
	c := engine.Card{State: "follower", Width: 27, Lines: 2}
	switch s.phase {
	case preparing:
		c.State, c.Tint = "candidate", engine.Tint(s.tried)
		c.Rows = []engine.Row{{Label: "promises", Value: card.Tally(s.c.acceptors, s.promised, s.votersFor(s.firstUnknown())),
			Tint: c.Tint, Inline: true}}
	case leading:
		c.State, c.Tint = "leader", engine.Tint(s.tried)
		if len(s.proposals) > 0 {
			p := s.proposals[0]
			c.Rows = []engine.Row{{Label: "slot " + strconv.Itoa(p.slot),
				Value: card.Tally(s.c.acceptors, p.voted, p.voters), Tint: c.Tint, Inline: true, Rank: 1}}
		}
	}
	if s.lease.until > 0 {
		c.Rows = append(c.Rows, card.Ranked(2, card.Lease("lease", s.lease.until, now)))
	}
	if voters := s.votersFor(s.firstUnknown()); s.phase != following && voters.Size() < len(s.c.acceptors) {
		names := s.c.acceptors
		if s.c.shareHosts {
			names = s.c.servers
		}
		c.Rows = append(c.Rows, engine.Row{Label: "voters", Text: strings.Join(names.Words(voters), " "), Rank: card.SecondaryRank})
	}
	if !s.c.executeInOrder { // the state then does not follow from the log
		c.Rows = append(c.Rows, card.Text("state", "state", s.state.String()))
	}
	log := engine.Log{
		First:  s.snapshotSlot + 1,
		Last:   max(s.log.lastSlot(s.snapshotSlot), s.reports.Last()),
		Chosen: factChosen,
		At:     s.cardEntry,
	}
	c.Rows = append(c.Rows, engine.Row{Label: "log", Value: log})
	return c
}

// cardEntry returns the command that the server knows to be chosen in a slot. The vote of an acceptor on its host
// replaces it. A proposal is no entry: it would look like a vote, although that acceptor may have refused it.
func (s server) cardEntry(slot int) engine.Entry {
	if value, known := s.log.valueAt(slot); known {
		return engine.Entry{Text: commandLabel(value), Value: value, Committed: true}
	}
	return engine.Entry{}
}

// voteEntry returns a vote as an entry of a log, or the zero value if none was cast.
func voteEntry(v ballot.Vote) engine.Entry {
	if !v.Cast() {
		return engine.Entry{}
	}
	return engine.Entry{Text: commandLabel(v.Value), Value: v.Value, Tint: engine.Tint(v.Ballot)}
}

// buildCard returns a node's card. It shows a candidate as preempted, and a leader as overtaken, once the acceptor on
// its host has promised a higher ballot, although the server itself finds out only from a heartbeat or a Nack.
func (c *cluster) buildCard(w *engine.World, id engine.NodeID) engine.Card {
	s, isServer := w.Node(id).(server)
	if !isServer {
		return w.Node(id).(engine.CardNode).Card()
	}
	shown := s.cardAt(w.Clock(engine.HostID(id)))
	if !c.shareHosts {
		return shown
	}

	own := w.Node(c.acceptors[c.servers.Index(id)]).(acceptor)
	if s.snapshotSlot > 0 && max(s.log.Last(), own.votes.Last()) <= s.snapshotSlot+1 { // a longer log needs the room
		shown.Rows = append(shown.Rows,
			card.Ranked(card.SecondaryRank, card.Text("snapshot", "snapshot", "up to "+strconv.Itoa(s.snapshotSlot))))
	}

	switch {
	case s.phase == following:
		shown.Rows = append(shown.Rows, s.describeGaps(own)...)
	case s.phase == preparing && s.tried.Less(own.promised):
		shown.State, shown.Tint, shown.Rows = "preempted", engine.Tint{}, shown.Rows[1:] // without the count of promises
	case s.tried.Less(own.promised):
		shown.State = s.tried.String() + " overtaken"
	}
	return shown
}

// describeGaps returns a row such as "lacks 5–22" if the host has many gaps, which are slots with neither a vote nor a
// chosen command. A few are normal, since messages overtake each other. The range begins where catching up does.
func (s server) describeGaps(own acceptor) []engine.Row {
	gaps, lastGap, firstKnown := 0, 0, math.MaxInt
	for slot, end := s.firstUnknown(), max(s.log.Last(), own.votes.Last()); slot < end; slot++ {
		if s.knowsSlot(slot) {
			firstKnown = min(firstKnown, slot)
		} else if !own.votes.Get(slot).Cast() {
			gaps, lastGap = gaps+1, slot
		}
	}

	switch {
	case gaps <= s.c.window:
		return nil
	case lastGap < firstKnown:
		return []engine.Row{{Label: "lacks", Text: strconv.Itoa(s.firstUnknown()) + "–" + strconv.Itoa(lastGap)}}
	}
	return []engine.Row{{Text: strconv.Itoa(gaps) + " gaps"}}
}

// Card shows the acceptor's promise and its votes.
func (a acceptor) Card() engine.Card {
	log := engine.Log{First: a.truncated + 1, Last: max(a.truncated, a.votes.Last()), Chosen: factChosen, At: func(slot int) engine.Entry {
		return voteEntry(a.votes.Get(slot))
	}}
	return engine.Card{Width: 24, Rows: []engine.Row{card.Ballot("promised", "promised", a.promised), {Label: "log", Value: log}}}
}

// commandLabel returns a command in a word or two for a log entry.
func commandLabel(value string) string {
	cmd := parseCommand(value)
	switch {
	case len(cmd.words) < 2:
		return cmd.opText()
	case cmd.words[0] == opPut:
		return card.PutLabel(cmd.arg(0), cmd.arg(1))
	case cmd.words[0] == opCAS:
		return opCAS + " " + cmd.arg(2)
	}
	return cmd.words[0]
}

// labelWithKey implements [declare.Display.LabelWithKey].
func (c *cluster) labelWithKey(value string) string {
	switch cmd := parseCommand(value); {
	case len(cmd.words) == 3 && cmd.words[0] == opPut:
		return cmd.arg(0) + "=" + cmd.arg(1)
	case cmd.words[0] == opConfig && c.shareHosts: // an acceptor's card has its server's name
		for i, acceptor := range c.acceptors {
			value = vocabulary.Reword(value, []vocabulary.OwnWord{{Plain: string(acceptor), Own: string(c.servers[i])}})
		}
	}
	return stripRequestID(value)
}

// slotChoosers returns the acceptors whose votes chose a command. The newest vote completed their
// quorum.
func slotChoosers(before engine.Facts, chosen engine.Fact) []engine.NodeID {
	for vote := range before.Of(factVote) {
		if _, slot := ballot.ParseAt(vote.Key); strconv.Itoa(slot) == chosen.Key && vote.Value == chosen.Value {
			return slices.Compact(votes.Choosers(before, vote))
		}
	}
	return nil
}

// acceptQuorum names the acceptors that chose a command after its slot.
func acceptQuorum(chosen engine.Fact) engine.Quorum { return engine.Quorum{Name: "slot " + chosen.Key} }

// slotChip returns the chip of a message that carries a command for a slot.
func slotChip(b ballot.Ballot, slot int, value string) engine.Chip {
	chip := engine.Chip{Payload: slotPayload(slot, value), Tint: engine.Tint(b), Slot: slot}
	if b != (ballot.Ballot{}) {
		chip.Details = []string{b.String()}
	}
	return chip
}

func slotPayload(slot int, value string) []string {
	number, command := strconv.Itoa(slot), commandLabel(value)
	return []string{"slot " + number + ": " + command, "#" + number + " " + command}
}

// summarize reports a missing majority among the newest voters, and how many slots are chosen.
func (c *cluster) summarize(w *engine.World) []engine.Status {
	newest := w.Node(c.servers[0]).(server)
	for _, id := range c.servers[1:] {
		if s := w.Node(id).(server); s.applied > newest.applied {
			newest = s
		}
	}
	voters := members.Group(c.acceptors.List(newest.votersFor(newest.firstUnknown())))
	plural := "acceptors"
	if sys := w.System(); sys.HostOf(c.acceptors[0]) == sys.HostOf(c.servers[0]) {
		plural = "servers"
	}
	if len(voters) < len(c.acceptors) {
		plural = "voters"
	}
	blocked := card.NoQuorum(w, voters, sets.Majority(len(voters)), plural, c.servers[:min(c.candidates, len(c.servers))]...)
	return append(blocked, card.SlotsStatus(w)...)
}

// Chip shows the command.
func (m clientRequest) Chip() engine.Chip {
	words := parseCommand(m.Command).words
	if words[0] == opConfig { // it lists acceptors, whose cards may have their servers' names
		words = words[:1]
	}
	return engine.Chip{Name: words[0], Details: []string{strings.Join(words[1:], " ")}}
}

// Chip shows the result.
func (m clientReply) Chip() engine.Chip {
	shown := cmp.Or(m.shown, m.Result)
	if strings.HasPrefix(m.Result, keptPrefix) {
		return engine.Chip{Details: []string{shown, "failed"}}
	}
	return engine.Chip{Details: []string{shown}}
}

// Chip shows the ballot.
func (m prepare) Chip() engine.Chip { return card.Chip(m.N, "") }

// Chip shows the ballot and the reported votes.
func (m promise) Chip() engine.Chip {
	chip := card.Chip(m.N, "")
	switch {
	case len(m.Votes) == 1:
		vote := m.Votes[0]
		return card.SlotPromise(m.N, slotPayload(vote.Slot, vote.Value), vote.Ballot)
	case len(m.Votes) > 1:
		chip.Payload = listVoteWordings(m.Votes)
	}
	return chip
}

// Chip shows the ballot, the slot and the command.
func (m accept) Chip() engine.Chip { return slotChip(m.N, m.Slot, m.Value) }

// Chip shows the slot, in the colour of the ballot.
func (m accepted) Chip() engine.Chip {
	return engine.Chip{Details: []string{"slot " + strconv.Itoa(m.Slot)}, Tint: engine.Tint(m.N), Slot: m.Slot}
}

// Chip shows the rejected ballot and the promised one.
func (m nack) Chip() engine.Chip { return card.Nack(m.N, m.Promised) }

// Chip shows the slot and the command.
func (m decide) Chip() engine.Chip { return slotChip(ballot.Ballot{}, m.Slot, m.Value) }

// Chip marks the message as routine.
func (m heartbeat) Chip() engine.Chip {
	return engine.Chip{Name: "heartbeat", Tint: engine.Tint(m.N), Quiet: true}
}

// Chip shows the first slot that is asked for.
func (m catchUp) Chip() engine.Chip {
	return engine.Chip{Details: []string{"from " + strconv.Itoa(m.From)}, Reply: true}
}

// Chip marks the message as routine.
func (m renew) Chip() engine.Chip {
	return engine.Chip{Details: []string{"lease"}, Tint: engine.Tint(m.N), Quiet: true}
}

// Chip marks the message as routine.
func (m renewed) Chip() engine.Chip { return engine.Chip{Tint: engine.Tint(m.N), Quiet: true} }

// Chip shows the last slot to forget.
func (m forget) Chip() engine.Chip {
	return engine.Chip{Details: []string{"up to " + strconv.Itoa(m.UpTo)}}
}

// Chip shows the last slot in the snapshot.
func (m snapshot) Chip() engine.Chip {
	return engine.Chip{Details: []string{"up to " + strconv.Itoa(m.UpTo)}}
}
