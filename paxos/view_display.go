package paxos

import (
	_ "embed"

	"synod/engine/declare"
	"synod/paxos/internal/card"
)

//go:embed algorithm.txt
var algorithmText string

// declareDisplay returns what captions, pictures and automatic clients know about the cluster.
func (c *cluster) declareDisplay() *declare.Display {
	d := &declare.Display{
		Progress:       c.reportProgress,
		DescribeFate:   c.describeFate,
		DescribeRisk:   c.describeRisk,
		DescribeStake:  c.describeStake,
		FindSurprise:   c.findSurprise,
		TraceWrite:     c.traceWrite,
		UsesMajorities: card.AreMajorities(c.quorum1, c.quorum2),
		History:        &declare.History{Names: []string{"ballots"}, Observe: c.observe},
		Roles: map[string]*declare.Role{
			"proposer": {
				DescribeLoss: describeLossToProposer,
				Revise:       revise,
				Opening:      &declare.Opening{IsRunning: c.isOpening, WaitsNow: c.waitsNow, PaceMessage: c.paceMessage},
			},
			"acceptor": {DescribeLoss: describeLossToAcceptor, DescribeSilence: describeRefusedSender},
			"learner":  {DescribeLoss: describeLossToLearner},
		},
	}
	if !c.own.isUsed() { // the pseudocode does not describe the user's own code
		d.Algorithm = algorithmText
	}
	return d
}
