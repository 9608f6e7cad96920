package maelstromtest

import (
	"fmt"
	"slices"
)

// paxos implements lin-kv with one round of Paxos for each request, as in CASPaxos. Its bugs are:
//
//	first-vote     a proposer adopts the first vote that it hears of, not the one with the highest ballot
//	no-promise     an acceptor accepts a ballot below its promise
//	no-write-back  a read skips phase 2
//	no-raise       an acceptor that accepts a ballot does not raise its promise to it
//	highest-value  a proposer adopts the greatest value, not the one with the highest ballot
//	same-ballot    two proposers can use the same ballot
//	false-failure  a proposer that is rejected in phase 2 reports a definite failure
//
// Source: Rystsov, CASPaxos, 2018
type paxos struct {
	*node
	bug       string
	round     int
	acceptors map[string]*acceptor // by key
}

type acceptor struct {
	promised, accepted int
	value              any
}

func newPaxos(n *node, bug string) server {
	return &paxos{node: n, bug: bug, acceptors: map[string]*acceptor{}}
}

func (p *paxos) handle(m message) {
	key, ballot := fmt.Sprint(m.body["key"]), toInt(m.body["ballot"])
	if p.acceptors[key] == nil {
		p.acceptors[key] = &acceptor{}
	}
	switch a := p.acceptors[key]; {
	case m.kind() == "prepare" && (ballot > a.promised || (ballot == a.promised && p.bug == "same-ballot")):
		a.promised = ballot
		m.reply("promise", "accepted", a.accepted, "value", a.value)
	case m.kind() == "accept" && (ballot >= a.promised || p.bug == "no-promise"):
		a.accepted, a.value = ballot, m.body["value"]
		if p.bug != "no-raise" {
			a.promised = max(a.promised, ballot)
		}
		m.reply("accepted")
	case m.kind() == "prepare" || m.kind() == "accept":
		m.reply("reject", "ballot", a.promised)
	default:
		p.round = max(p.round, a.promised/maxProposers) + 1
		ballot = p.round * maxProposers
		if p.bug != "same-ballot" {
			ballot += toInt(p.id[1:])
		}
		p.propose(m, ballot)
	}
}

// maxProposers separates the round of a ballot from its proposer.
const maxProposers = 100

func (p *paxos) propose(request message, ballot int) {
	key := request.body["key"]
	notApplied, maybeApplied, order := 11, 13, "accepted"
	switch p.bug {
	case "false-failure":
		maybeApplied = notApplied
	case "highest-value":
		order = "value"
	}
	p.runPhase(request, fields{"type": "prepare", "key": key, "ballot": ballot}, notApplied, func(promises []fields) {
		vote := slices.MaxFunc(promises, func(a, b fields) int { return toInt(a[order]) - toInt(b[order]) })
		if i := slices.IndexFunc(promises, func(f fields) bool { return toInt(f["accepted"]) > 0 }); i >= 0 && p.bug == "first-vote" {
			vote = promises[i]
		}
		value, reply := applyRequest(vote["value"], request.body)
		if request.kind() == "read" && p.bug == "no-write-back" {
			p.send(request.src, reply)
			return
		}
		p.runPhase(request, fields{"type": "accept", "key": key, "ballot": ballot, "value": value},
			maybeApplied, func([]fields) { p.send(request.src, reply) })
	})
}

// runPhase sends a message to all acceptors, and calls then with the replies of a majority. If one
// rejects it first, the client gets an error with the given code.
func (p *paxos) runPhase(request message, body fields, code int, then func([]fields)) {
	var replies []fields
	over := false
	p.callAll(body, func(reply fields) {
		switch {
		case over:
		case reply["type"] == "reject":
			over, p.round = true, max(p.round, toInt(reply["ballot"])/maxProposers)
			request.reply("error", "code", code)
		default:
			replies = append(replies, reply)
			if p.isMajority(len(replies)) {
				over = true
				then(replies)
			}
		}
	})
}
