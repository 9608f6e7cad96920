package enginetest

import (
	"math/bits"
	"strconv"

	"synod/engine"
)

// Ballots returns a minimal single-decree Paxos, as a benchmark for searches. It has only the
// messages Prepare, Promise and Accept, no learners or clients, and no state that safety does not
// need. Each proposer may start its next ballot at any time, up to rounds times. If observed is
// set, votes and chosen values are facts, so states also differ by their history of votes.
func Ballots(acceptors, proposers, rounds int, observed bool) *engine.Protocol {
	b := &ballotsConfig{proposers: proposers, rounds: rounds, quorum: acceptors/2 + 1, observed: observed}
	for i := range acceptors {
		b.acceptors = append(b.acceptors, engine.NodeID("A"+strconv.Itoa(i+1)))
	}
	return &engine.Protocol{
		Name:  "ballots",
		Roles: []engine.Role{{ID: "leader"}, {ID: "elector", Column: 1}},
		Build: func(engine.Config) (engine.Setup, error) { return b.buildSetup(), nil },
	}
}

// ballotsConfig is the configuration that all nodes share.
type ballotsConfig struct {
	acceptors         []engine.NodeID
	proposers, rounds int
	quorum            int
	observed          bool
}

func (c *ballotsConfig) buildSetup() engine.Setup {
	s := engine.Setup{Derive: c.deriveChosen, Properties: []engine.Property{
		{ID: "AGREE", Reads: []string{"chosen"}, OnFact: func(before engine.Facts, fresh engine.Fact) engine.Verdict {
			for f := range before.Of("chosen") {
				if f.Value != fresh.Value {
					return engine.Breaks(f.Value + " is chosen in " + f.Key + ", and " + fresh.Value + " in " + fresh.Key)
				}
			}
			return engine.Holds()
		}},
		{
			ID:        "CHOSEN",
			Sometimes: true,
			Reads:     []string{"chosen"},
			OnFact:    func(engine.Facts, engine.Fact) engine.Verdict { return engine.Holds() },
		},
	}}
	for i := range c.proposers {
		id := engine.NodeID("P" + strconv.Itoa(i+1))
		s.Nodes = append(s.Nodes, engine.NodeSpec{ID: id, Role: "leader", Node: proposer{cfg: c, index: i}, Arm: []string{"next"}})
	}
	for _, id := range c.acceptors {
		s.Nodes = append(s.Nodes, engine.NodeSpec{ID: id, Role: "elector", Node: acceptor{observed: c.observed}})
	}
	return s
}

func (c *ballotsConfig) deriveChosen(before engine.Facts, fresh engine.Fact, conclude func(engine.Fact)) {
	votes := 1
	for range before.With("vote", fresh.Key) {
		votes++
	}
	if fresh.Kind == "vote" && votes == c.quorum {
		conclude(engine.Fact{Kind: "chosen", Key: fresh.Key, Value: fresh.Value})
	}
}

// ballotMessage is a Prepare, Promise or Accept. Its vote is the last vote in a Promise, and the
// proposal in an Accept.
type ballotMessage struct {
	kind   string
	ballot int
	vote   vote
}

type vote struct {
	ballot int // 0 means no vote
	value  string
}

func (m ballotMessage) Kind() string { return m.kind }
func (m ballotMessage) Key() string  { return strconv.Itoa(m.ballot) }
func (m ballotMessage) Text() string {
	if m.vote == (vote{}) {
		return ""
	}
	return strconv.Itoa(m.vote.ballot) + " " + m.vote.value
}

// proposer is a Paxos proposer. Proposers take ballot numbers in turn, so no two share one.
type proposer struct {
	cfg         *ballotsConfig
	index       int
	round       int
	promised    uint64 // bit set of the acceptors that promised; 0 once Accept is sent
	accepting   bool
	highestVote vote // the highest vote that the promises report
}

func (p proposer) currentBallot() int { return (p.round-1)*p.cfg.proposers + p.index + 1 }

func (p proposer) AppendTo(b []byte) []byte {
	b = engine.AppendInt(engine.AppendInt(b, int64(p.round)), int64(p.promised))
	b = engine.AppendInt(engine.AppendBool(b, p.accepting), int64(p.highestVote.ballot))
	return engine.AppendString(b, p.highestVote.value)
}

func (p proposer) Fields() []engine.Field {
	return []engine.Field{{ID: "round", Text: strconv.Itoa(p.round)}}
}

func (p proposer) Step(in engine.Input, fx *engine.Effects) engine.Node {
	if in.Kind == engine.Fire {
		return p.startBallot(fx)
	}
	if m := in.Body.(ballotMessage); !p.accepting && m.ballot == p.currentBallot() {
		return p.onPromise(in.From, m, fx)
	}
	return p
}

func (p proposer) startBallot(fx *engine.Effects) engine.Node {
	p = proposer{cfg: p.cfg, index: p.index, round: p.round + 1}
	if p.round < p.cfg.rounds {
		fx.Arm("next")
	}
	fx.Broadcast(p.cfg.acceptors, ballotMessage{kind: "prepare", ballot: p.currentBallot()})
	return p
}

func (p proposer) onPromise(from engine.NodeID, m ballotMessage, fx *engine.Effects) engine.Node {
	for i, id := range p.cfg.acceptors {
		if id == from {
			p.promised |= 1 << i
		}
	}
	if m.vote.ballot > p.highestVote.ballot {
		p.highestVote = m.vote
	}
	if bits.OnesCount64(p.promised) < p.cfg.quorum {
		return p
	}
	value := p.highestVote.value
	if value == "" {
		value = "v" + strconv.Itoa(p.index+1)
	}
	fx.Broadcast(p.cfg.acceptors, ballotMessage{"accept", p.currentBallot(), vote{p.currentBallot(), value}})
	return proposer{cfg: p.cfg, index: p.index, round: p.round, accepting: true}
}

type acceptor struct {
	observed bool
	promised int
	vote     vote
}

func (a acceptor) AppendTo(b []byte) []byte {
	b = engine.AppendInt(engine.AppendInt(b, int64(a.promised)), int64(a.vote.ballot))
	return engine.AppendString(b, a.vote.value)
}

func (a acceptor) Fields() []engine.Field {
	return []engine.Field{{ID: "promised", Text: strconv.Itoa(a.promised)}}
}

func (a acceptor) Step(in engine.Input, fx *engine.Effects) engine.Node {
	switch p := in.Body.(ballotMessage); {
	case p.kind == "prepare" && p.ballot > a.promised:
		a.promised = p.ballot
		fx.Send(in.From, ballotMessage{"promise", p.ballot, a.vote})
	case p.kind == "accept" && p.ballot >= a.promised:
		a.promised, a.vote = p.ballot, p.vote
		if a.observed {
			fx.Fact("vote", strconv.Itoa(p.ballot), p.vote.value)
		}
	}
	return a
}
