package whatif_test

import (
	"strings"
	"testing"
)

func TestRepeatedScriptedFaultIsOnBothSides(t *testing.T) {
	original := play(t, "paxos", 1)
	original.Sim.Clients = false
	do(t, original, "call P1 propose pear; crash A1; 100ms; crash A2")
	original = reopen(t, parse(t, strings.Replace(original.Journal.Text(), "you crash A2", "scripted crash A2", 1)))

	s := changeSettings(t, original, "learners=2")
	without, _ := ends(s.Inquiry.CompareWithoutFaults())
	if w := without.State(); !w.Up("A1") || w.Up("A2") {
		t.Errorf("without the user's crash, A1 is up: %t, A2 is up: %t; want only A1 up", w.Up("A1"), w.Up("A2"))
	}
}
