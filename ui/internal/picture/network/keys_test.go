package network_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"synod/engine"
)

const fiveNodeStore = "protocol: quorum\nparams:\n  nodes: 5\n  clients: 2\nnames: {dev1: A, dev2: B, dev3: C, dev4: D, dev5: E}\n"

func TestTableAndRingShowTheKeyOfTheLastStep(t *testing.T) {
	steps := []string{
		"call c1 get dinner via dev4", "deliver c1>dev4", "deliver dev4>dev3",
		"call c2 put lunch rice via dev3", "deliver c2>dev3",
	}
	r := play(t, fiveNodeStore, steps...)
	screen := paint(r.net.Layout(r.view(), 80, 17), false).String()
	wantText(t, screen, "── lunch", "◆ lunch", "1 more key: dinner", "dinner replies")

	r = play(t, fiveNodeStore, append(steps, "deliver dev3>dev4 getreply")...)
	screen = paint(r.net.Layout(r.view(), 80, 17), false).String()
	wantText(t, screen, "── dinner", "◆ dinner", "lunch belongs on B C D", "lunch acks")
}

func TestMessagesOfAnotherKeyNameIt(t *testing.T) {
	r := play(t, fiveNodeStore, "call c1 put dinner soup via dev4", "deliver c1>dev4", "deliver dev4>dev3", "call c2 get lunch via dev2")
	labelled := 0
	for _, chip := range r.net.Layout(r.view(), 120, 33).Chips {
		if len(chip.Messages) == 0 || chip.Messages[0].Key != "c1.1" || !chip.Labelled {
			continue
		}
		labelled++
		if label := chip.Line.String(); !strings.Contains(label, "dinner") {
			t.Errorf("got the label %q, want it to name dinner", label)
		}
	}
	if labelled == 0 {
		t.Error("got no label of the put, want some")
	}
}

func TestCoordinatorOfTheShownKeyIsMarked(t *testing.T) {
	r := play(t, fiveNodeStore, "call c1 put dinner soup via dev4", "call c2 get lunch via dev2", "deliver c2>dev2")
	wantText(t, paint(r.net.Layout(r.view(), 80, 17), false).String(), "── lunch", "coordinator")
}

func TestAnotherKeyLendsNeitherItsCoordinatorNorAWrongLabel(t *testing.T) {
	r := play(t, fiveNodeStore+"labels: cassandra\n", "call c1 put dinner soup via dev4", "deliver c1>dev4", "deliver dev4>dev3", "call c2 get lunch via dev2")
	var labels []string
	for width := 70; width <= 120; width += 2 {
		picture := r.net.Layout(r.view(), width, 17)
		if screen := paint(picture, false).String(); strings.Contains(screen, "coordinator") && !hasReplicaCards(picture) {
			t.Fatalf("got a coordinator in the table of lunch, which has none yet:\n%s", screen)
		}
		for _, chip := range picture.Chips {
			if len(chip.Messages) == 1 && chip.Messages[0].Kind == "putack" && chip.Labelled {
				labels = append(labels, chip.Line.String())
			}
		}
	}
	if labels == nil || slices.ContainsFunc(labels, func(label string) bool { return strings.Contains(label, "MUTATION dinner") }) {
		t.Errorf("got the labels %q for an ack, want some, and none that reads as a write", labels)
	}
}

func TestNodesKeepTheirPlacesOnTheRing(t *testing.T) {
	for _, params := range []string{"  nodes: 6\n", "  nodes: 5\n  ring: hash\n  vnodes: 16\n"} {
		fixed := play(t, "protocol: quorum\nparams:\n"+params, "crash c1").last.World.HashRing().Tokens // there is no key yet
		for i := range 40 {
			r := play(t, "protocol: quorum\nparams:\n"+params, fmt.Sprintf("call c1 get k%d", i))
			tokens := r.last.World.HashRing().Tokens
			hasMoved := func(token engine.Token) bool { return !slices.Contains(tokens, token) }
			if slices.ContainsFunc(fixed, hasMoved) || len(tokens) > len(fixed)+2 {
				t.Fatalf("the ring of k%d is %v, want %v and at most two more", i, tokens, fixed)
			}
		}
	}
}
