package paxos

import (
	"synod/engine"
	"synod/internal/checkplan"
)

// TestCases implements [checkplan.Source]. The main case is two competing proposals.
func (p proposer) TestCases(*engine.World) []checkplan.Case {
	cases := checkplan.CompetingWrites("propose")
	if !p.c.persistTried { // a proposer reuses a ballot only if it is called again after a crash
		propose := checkplan.Request{Node: string(p.c.proposers[0]), Call: "propose " + checkplan.Value}
		cases = append(cases, checkplan.Case{Requests: []checkplan.Request{propose, propose}, Crashes: 1})
	}
	return cases
}

// HarmInvariants implements [checkplan.HarmSource].
func (proposer) HarmInvariants() []string { return []string{"AGREE", "VALID", "LEARN", "LEARN-AGREE"} }
