package readback

import (
	"slices"
	"strings"

	"synod/engine"
)

// This file checks the cards and the history of single-decree Paxos.

// isChosen reports whether a value is chosen in a ballot, or in any if that is "".
func (t *truth) isChosen(ballot, value string) bool {
	return slices.ContainsFunc(t.factsOf("chosen", ballot), func(f engine.Fact) bool { return f.Value == value })
}

// isInFirstMajority reports whether a host is among the first senders that make a majority.
func (t *truth) isInFirstMajority(name string, ms messages) bool {
	senders := ms.senders()
	return len(senders) >= t.majority() && slices.Contains(senders[:t.majority()], name)
}

func (t *truth) isInPromiseQuorum(name, ballot string) bool {
	return t.isInFirstMajority(name, t.arrived.of(ballot, "promise"))
}

func (t *truth) isInAcceptQuorum(name, ballot string) bool {
	return t.isInFirstMajority(name, t.sent.of(ballot, "accepted"))
}

// lastProposal returns the ballot that was the last to get its promises and begin Phase 2, or "".
func (t *truth) lastProposal() string {
	for _, m := range slices.Backward(t.sent) {
		if m.Kind == "accept" {
			return m.Key
		}
	}
	return ""
}

func (f *frame) checkPaxosCard(name, text string) {
	f.checkField(name, "learnt", text, `learned\W+?(VALUE|–)`)
	f.checkEach("card chosen", text, `chosen +(VALUE)`, func(m []string) bool { return f.isChosen("", m[1]) })

	switch name[0] {
	case 'P':
		f.checkProposer(name, text)
	case 'A':
		f.checkAcceptor(name, text)
		f.checkQuorumBadge(name, text)
	}
}

func (f *frame) checkProposer(name, text string) {
	f.checkField(name, "tried", text, `ballot +(BALLOT|–)`)
	f.checkField(name, "accepting", text, `value +(VALUE)`)

	ballot, heard := f.field(name, "tried"), f.arrived.to(name)
	f.checkEach("card source", text, `(VALUE) ← (NODE)`, func(m []string) bool {
		return heard.of(ballot, "promise").from(m[2]).carry(m[1])
	})

	replies := map[string]int{
		"promises": len(heard.of(ballot, "promise").senders()),
		"accepts":  len(heard.of(ballot, "accepted").senders()),
	}
	f.checkEach("card tally", text, `(promises|accepts) +([●○]+)`, func(m []string) bool {
		return strings.Count(m[2], "●") == min(replies[m[1]], f.majority()) && len([]rune(m[2])) == f.majority()
	})
	f.checkEach("card count", text, `(promises|accepts) [ ●○]*(\d) of (\d)`, func(m []string) bool {
		return number(m[2]) == min(replies[m[1]], f.majority()) && number(m[3]) == f.majority()
	})
}

func (f *frame) checkAcceptor(name, text string) {
	// A card of one row has no labels: "1.P1  1.P1 pear★".
	f.checkField(name, "promised", text, `(?:promised|[│┃╎]) (BALLOT|–)`)
	f.checkField(name, "voted", text, `(?:accepted|BALLOT|–) +(BALLOT VALUE|–)`)

	f.checkEach("card star", text, `(BALLOT) (VALUE)(★?)`, func(m []string) bool {
		if m[3] == "" {
			return !f.isChosen(m[1], m[2])
		}
		return f.isChosen("", m[2])
	})

	// The higher ballot of a decision is the promised one: "✓ 2.P1 > 1.P2" or "✗ 1.P1 < 1.P2".
	f.checkEach("card decision", text, `✓ (BALLOT) >|< (BALLOT)`, func(m []string) bool {
		return m[1]+m[2] == f.field(name, "promised")
	})
}

func (f *frame) checkQuorumBadge(name, text string) {
	ballot := f.lastProposal()
	_, proposer, _ := strings.Cut(ballot, ".")
	hasPromised := f.isInPromiseQuorum(name, ballot)
	hasChosen := slices.ContainsFunc(f.factsOf("chosen", ""), func(c engine.Fact) bool { return f.isInAcceptQuorum(name, c.Key) })

	f.checkIf("card promise quorum", text, `promise quorum`, hasPromised && f.field(proposer, "tried") == ballot)
	f.checkIf("card accept quorum", text, `accept quorum|★ chosen`, hasChosen)
	f.checkIf("card both quorums", text, `in both`, hasPromised && hasChosen)
}

// checkBallot checks a ballot's column of the history.
func (f *frame) checkBallot(c column) {
	ballot := findFirst(c.title, `BALLOT`)
	hasMajority := len(f.sent.of(ballot, "accepted").senders()) >= f.majority()
	f.check("history star", has(c.foot, `★`) == hasMajority, c.title, c.foot)
	f.checkEach("history proposal", c.head, `(?:proposes|adopts)\s+(VALUE)`, func(m []string) bool {
		return f.sent.of(ballot, "accept").carry(m[1])
	})

	for name, cell := range c.cells {
		f.checkBallotCell(name, ballot, name+" in "+ballot+": "+cell)
	}
}

func (f *frame) checkBallotCell(name, ballot, cell string) {
	exchanged := func(ms messages, kinds ...string) messages {
		return ms.of(ballot, kinds...).where(func(m message) bool { return m.from == name || m.to == name })
	}
	in := func(ms messages, kinds ...string) bool { return exchanged(ms, kinds...) != nil }
	anyKind := []string{"prepare", "promise", "accept", "accepted"}
	hasRefused := in(f.arrived, "prepare") != in(f.sent, "promise") || in(f.arrived, "accept") != in(f.sent, "accepted")

	f.checkIf("history promised", cell, `(\d: |■ ?)promised`, in(f.sent, "promise"))
	f.checkIf("history refused", cell, `refused`, hasRefused)
	f.checkIf("history lost", cell, `Prepare lost`, in(f.dropped, "prepare"))
	f.checkIf("history lost", cell, `Accept lost`, in(f.dropped, "accept"))
	f.checkIf("history lost", cell, `(Promise|report|of VALUE) lost`, in(f.dropped, "promise"))
	f.checkIf("history lost", cell, `reply lost`, in(f.dropped, "promise", "accepted"))
	f.checkIf("history loss mark", cell, `⊘|was down`, in(f.dropped, anyKind...))
	f.checkIf("history in flight", cell, `in flight|cut off`, in(f.inFlight, anyKind...))
	f.checkIf("history quorum", cell, `■`, f.isInPromiseQuorum(name, ballot) || f.isInAcceptQuorum(name, ballot))

	const report, refusal = `(?:reports|has|report of) ((?:BALLOT )?VALUE)`, `refused (VALUE)`
	f.checkEach("history report", cell, report, func(m []string) bool { return exchanged(f.sent, "promise").carry(m[1]) })
	f.checkEach("history refused", cell, refusal, func(m []string) bool { return exchanged(f.sent, "accept").carry(m[1]) })

	// Any other value is the acceptor's vote.
	if vote := findFirst(remove(cell, report+"|"+refusal), `VALUE`); vote != "" {
		f.check("history vote", exchanged(f.sent, "accepted").carry(vote), cell)
	} else {
		f.check("history no vote", !in(f.sent, "accepted"), cell)
	}
}
