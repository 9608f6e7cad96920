package network_test

import (
	"slices"
	"strings"
	"testing"
	"time"

	"synod/engine"
	"synod/internal/testenv"
	"synod/quorum"
	"synod/ui/internal/picture/network"
)

// playSiblings plays a store until a get has returned two values as siblings.
func playSiblings(t *testing.T, params, first, second string) *playedRun {
	t.Helper()
	const settle = "until flight() == 0"
	return play(t, "protocol: quorum\nparams: "+params,
		"call c1 put lunch "+first+" via dev1", "call c2 put lunch "+second+" via dev3", "deliver c1>dev1", "deliver c2>dev3", settle,
		"call c1 get lunch via dev2", settle)
}

func TestStoreKeepsSiblingsWhole(t *testing.T) {
	for _, c := range []struct {
		first, second string
		w, h          int
	}{
		{"tiramisu", "macaroni", 80, 17},
		{"chocolate", "pineapple", 80, 17},
		{"watermelon", "strawberry", 80, 17},
		{"blackcurrant", "strawberries", 100, 23},
	} {
		playSiblings(t, "nodes=3", c.first, c.second).eachView(func(net *network.Network, v *network.View) {
			pic := net.Layout(v, c.w, c.h)
			if cut := findCutTexts(pic); len(cut) > 0 {
				t.Fatalf("step %d: got %q, want %s and %s whole:\n%s", v.At.Step, cut, c.first, c.second, paint(pic, false))
			}
		})
	}
}

func TestWideStoreKeepsSiblingsWholeOnTheWayFromTheApex(t *testing.T) {
	const settle = "until flight() == 0"
	play(t, "protocol: quorum", "call c1 put lunch watermelon via dev1", "call c2 put lunch strawberry via dev1", settle,
		"call c1 get lunch via dev1", settle).eachView(func(net *network.Network, v *network.View) {
		net.MakeRoomFor(v.At.World)
		pic := net.Layout(v, max(80, net.WholeWordsWidth()), 23)
		if cut := findCutTexts(pic); cut["to c1"]+cut["to c2"] != "" {
			t.Fatalf("step %d: got %q, want no value cut:\n%s", v.At.Step, cut, paint(pic, false))
		}
	})
}

func TestReplicaLeavesOutAnotherKeyRatherThanLetters(t *testing.T) {
	const settle = "until flight() == 0"
	r := play(t, "protocol: quorum\nnames:\n  dev1: A\n  dev2: B\n  dev3: C",
		"call c1 put lunch chocolate via A", "call c2 put lunch pineapple via A", settle, "call c2 put dinner chocolate via C", settle)
	r.eachView(func(net *network.Network, v *network.View) {
		for w := 80; w <= 100; w += testenv.Pick(5, 1) { // some have room for the names in a vector, but not for its asterisk
			pic := net.Layout(v, w, 17)
			if cut := findCutTexts(pic); cut["dev1"]+cut["dev2"]+cut["dev3"] != "" {
				t.Fatalf("step %d: got %q, want no value cut on a replica:\n%s", v.At.Step, cut, paint(pic, false))
			}
		}
	})
}

func TestSiblingsCostTheLeadOfAListNoLetters(t *testing.T) {
	r := play(t, "protocol: quorum", "call c1 put lunch cherry via dev1", "call c2 put lunch banana via dev1", "deliver c1>dev1", "deliver c2>dev1")
	view := r.view()
	view.Next = r.last.Parent.World.Flight()[1].Choice(engine.DeliverMsg) // cherry's put to dev2, after c2's request
	wantText(t, paint(r.net.Layout(view, 80, 17), false).String(), "put cherry [1 0 0], put (2) [2 0 0] ▶")
}

func TestLongKeyAloneAsksForNoWidth(t *testing.T) {
	r := play(t, "protocol: quorum", "call c1 put shopping-cart tea via dev1", "until flight() == 0")
	if got := r.net.WholeWordsWidth(); got != 0 {
		t.Errorf("got %d columns, want 0, so that the panes stay as they are", got)
	}
}

func TestClientKeepsItsWidthIfSiblingsAvoidTheApex(t *testing.T) {
	r := playSiblings(t, "nodes=3\nnames:\n  dev1: A\n  dev2: B\n  dev3: C", "cherry", "banana")
	const afterPuts = 14
	wantText(t, paint(r.net.Layout(&network.View{At: r.points[afterPuts]}, 80, 17), false).String(), "put(lunch, banana) → ok")
}

func TestQuorumNoteNamesItsClientRatherThanCutItsValue(t *testing.T) {
	r := play(t, "protocol: quorum", "call c1 put lunch uncharacteristically", "until flight() == 0")
	if screen := paint(r.net.Layout(r.view(), 80, 17), false).String(); !strings.Contains(screen, "c1's write quorum") {
		t.Errorf("got\n%s\nwant c1's write quorum", screen)
	}
	wantText(t, paint(r.net.Layout(r.view(), 130, 26), false).String(), "write quorum: uncharacteristically")
}

func TestStoreCardsStayInPlaceWhileLongValuesMove(t *testing.T) {
	c := startCluster(t, quorum.Protocol(), engine.Config{})
	c.sim.Clients = false
	c.inject("call c1 put lunch strawberry via dev2")
	first := c.net.Layout(c.view(), 80, 17)

	later := map[int]string{1: "call c2 put lunch watermelon via dev3", 60: "call c1 get lunch via dev2"}
	for frame := range 120 {
		if call := later[frame]; call != "" {
			c.inject(call)
		}
		c.advance(200 * time.Millisecond)

		pic := c.net.Layout(c.view(), 80, 17)
		if moved, cut := findMovedCard(first, pic), findCutTexts(pic); moved != "" || len(cut) > 0 {
			t.Fatalf("frame %d: got %q and %q, want no card moved and no value cut:\n%s", frame, moved, cut, paint(pic, false))
		}
	}
}

// To make room for a typed value, the picture plays its put in advance.
func TestTypedValueExplainsNoVectorBeforeTheFirst(t *testing.T) {
	r := play(t, "protocol: quorum\nparams: nodes=5 n=3", "call c1 put lunch cherry")
	if screen := paint(network.New(r.points[0].World).Layout(r.view(), 120, 28), false).String(); strings.Contains(screen, "[dev1") {
		t.Errorf("got\n%s\nwant no order of components", screen)
	}
}

// drawTyped draws the last point of a run as a live cluster would, which does not know the steps to come.
func (r *playedRun) drawTyped(v *network.View, w, h int) *network.Picture {
	net := network.New(r.points[0].World)
	for _, at := range r.points {
		net.MakeRoomFor(at.World)
	}
	return net.Layout(v, w, h)
}

func TestReplyFromTheApexKeepsALongValueAndItsVector(t *testing.T) {
	r := playAll(t, "protocol: quorum", complete("c1 put colour watermelon via dev1"),
		[]string{"call c1 get colour via dev1", "deliver c1>dev1", "deliver dev1>dev3", "deliver dev3>dev1"})
	pic := r.drawTyped(r.view(), 80, 17)
	if !slices.ContainsFunc(pic.Chips, func(c network.Chip) bool {
		return c.Route.To == "c1" && strings.Contains(c.Line.String(), "reply watermelon [1 0 0]")
	}) {
		t.Errorf("got\n%s\nwant the value and its vector on the way to c1", paint(pic, false))
	}
}

func TestReplicasTakeRoomForADotOnlyOnceItOccurs(t *testing.T) {
	const header = "protocol: quorum\nparams: {put-reply: own}\nmenu: {drops: any}"
	r := play(t, header, "call c1 put colour watermelon via dev3", "deliver c1>dev3")
	v := r.view()
	toDev2 := slices.IndexFunc(r.last.World.Flight(), func(e engine.Envelope) bool { return e.To == "dev2" })
	v.Next, v.IsSelection = r.last.World.Flight()[toDev2].Choice(engine.DropMsg), true
	wantText(t, paint(r.drawTyped(v, 80, 17), false).String(), "drop: put watermelon [0 0 1] ▶")

	r = playAll(t, header+"\nnames: {dev1: A, dev2: B, dev3: C}",
		complete("c1 put colour watermelon via C"), complete("c2 put colour strawberry via C"))
	wantText(t, linesOf(r.drawTyped(r.view(), 80, 17), "dev1"), "colour:", "watermelon [0 0 1]", "strawberry [0 0 0]+C:2")
}

func TestSparseVersionsComeBeforeTheLongValuesOfClients(t *testing.T) {
	const header = "protocol: quorum\nparams: {nodes: 5, ring: riak, stand-in: fallback, put-reply: own}"
	r := playAll(t, header, complete("c1 put dinner pear via dev4"), complete("c2 put lunch rice via dev4"),
		complete("c2 put shelf ivy via dev5"), []string{"call c1 put colour watermelon via dev5"})
	for w := 110; w <= 130; w += testenv.Pick(7, 1) {
		wantText(t, linesOf(r.drawTyped(r.view(), w, 28), "dev4"), "dinner: pear", "lunch: rice", "shelf: ivy", "not a replica of colour")
	}
}

// A pane at the side of the picture leaves it WholeWordsWidth, or 100 columns if that is more.
func TestPaneBesideARingLeavesTheReplicasRoomForLongValues(t *testing.T) {
	const header = "protocol: quorum\nparams: {nodes: 5, ring: riak, stand-in: fallback, put-reply: own}"
	for _, value := range []string{"watermelon", "strawberries"} {
		r := playAll(t, header, complete("c1 put dinner pear via dev4"), complete("c2 put lunch rice via dev4"),
			complete("c2 put shelf ivy via dev5"), []string{"call c1 put colour " + value + " via dev5", "deliver c1>dev5"})
		net := network.New(r.points[0].World)
		for _, at := range r.points {
			net.MakeRoomFor(at.World)
		}

		pic := net.Layout(r.view(), max(100, net.WholeWordsWidth()), 28)
		wantText(t, linesOf(pic, "dev4"), "dinner: pear", "lunch: rice", "shelf: ivy", "not a replica of colour")
	}
}
