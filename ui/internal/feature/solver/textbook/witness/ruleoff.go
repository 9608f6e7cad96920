package witness

import (
	"synod/paxos"
	"synod/quorum/sets"
	"synod/ui/internal/feature/solver/textbook/acceptors"
)

// RuleOff is the name of the run in which a figure occurs because a rule of Paxos is off.
const RuleOff = "rule-off"

// ruleChoices lists the rules that a figure may lack. A narrow fault comes before a wider one that includes it: an
// acceptor that never checks its promise also behaves like one that has forgotten it.
var ruleChoices = [][]string{
	{"persist-promise"}, {"persist-vote"}, {"raise-on-accept"},
	{"raise-on-accept", "keep-highest-vote"}, // the simulator has two switches for what most figures take as one rule
	{"check-promise"}, {"compare-ballots"}, {"two-ballots"}, {"ballots-before-counts"}, {"adopt-highest-vote"}, {"prepare-first"},
}

// WithRuleOff returns the first of ruleChoices without which the simulator can play a figure from State.Relaxed,
// and that run. The rules are nil if there is none.
func WithRuleOff(st acceptors.State) (rules []string, _ File) {
	for _, rules := range ruleChoices {
		r := &paxosRecorder{state: st, off: rules}
		r.listBallots()
		r.assignProposers()
		r.begin(r.formatHeader(), nil)
		r.playFigure()

		chosen := st.MajorityVotes()
		for _, v := range chosen {
			r.writef("expect chosen(%q) == %q", r.formatBallot(v.Ballot), v.Value)
		}
		if len(chosen) > 1 {
			r.writef(`expect broken("AGREE")`)
		}
		r.file.Runs = []string{RuleOff}
		if file, err := r.finish(nil); err == nil {
			return rules, file
		}
	}
	return nil, File{}
}

// DescribeRulesOff returns what Paxos does without the rules.
func DescribeRulesOff(rules []string) (sentences []string) {
	for _, id := range rules {
		sentences = append(sentences, paxos.Protocol().Rule(id).Off)
	}
	return sentences
}

// deliverPromisesFor delivers the promises of a quorum that makes the proposer send the proposal, if there is one.
// Without compare-ballots their order matters too.
func (p *figurePlayer) deliverPromisesFor(v acceptors.Vote) {
	_, proposer := p.split(v.Ballot)
	for quorum := range sets.First(len(p.ids)) + 1 {
		if quorum.Size() != p.state.Majority() {
			continue
		}
		for _, first := range quorum.Members() {
			deliver := func(r *paxosRecorder) {
				r.deliverAll(p.formatBallot(v.Ballot), "promise", sets.Of(first))
				r.deliverAll(p.formatBallot(v.Ballot), "promise", quorum)
			}
			trial := &paxosRecorder{world: p.world, ids: p.ids}
			deliver(trial)
			if trial.field(proposer, "accepting") == v.Value {
				deliver(p.paxosRecorder)
				return
			}
		}
	}
}
