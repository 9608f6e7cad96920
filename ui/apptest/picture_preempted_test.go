package apptest

import (
	"testing"

	"synod/engine/script"
)

func TestCandidateThatPromisedAHigherBallotIsShownAsPreempted(t *testing.T) {
	s, err := script.Parse("rivals", []byte("synod: 1\nprotocol: multi-paxos\n---\nfire S2 lead\nfire S3 lead\ndeliver S3>A2 prepare\ndeliver A2>S3 promise\n"))
	if err != nil {
		t.Fatal(err)
	}
	p := start(t, 80, 24, Options{Open: s, Name: "rivals", NoRecord: true, Layout: "network"})
	p.stepTo(2).expect("candidate").expectNot("preempted")
	p.stepTo(4).expect("preempted").expectNot("candidate")
}
