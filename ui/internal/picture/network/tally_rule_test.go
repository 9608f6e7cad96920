package network_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"synod/ui/internal/picture/network"
)

// layOutInPlay returns the picture of a run's end at 80×24, as free play has it: the cards are measured at the start.
func (r *playedRun) layOutInPlay() *network.Picture {
	return network.New(r.points[0].World).Layout(r.view(), 80, 17)
}

// catThenDog leaves A with cat, and B and C with dog.
var catThenDog = slices.Concat(complete("c1 put pet cat via dev1"), missA("c1", "put pet dog"))

func TestRepairDisplacesNeitherTheCountNorAVersion(t *testing.T) {
	r := playAll(t, triangleHeader("r: 3"), catThenDog, exchange("c2", "get pet", 2, 1, 3))
	wantText(t, textOf(cardOf(r.layOutInPlay(), "dev2")),
		"dog [A:1 B:1 C:0]", "read quorum ●●● A B C", "A: cat [A:1 B:0 C:0]", "read repair for A", "dog wins: B:1 > B:0", "coordinator")
}

func TestNewRepairOutranksAReplyOnAFullCard(t *testing.T) {
	r := playAll(t, triangleHeader(""), complete("c1 put garage volvo via dev1"), catThenDog, exchange("c2", "get pet", 1, 3, 2))
	wantText(t, textOf(cardOf(r.layOutInPlay(), "dev1")), "volvo", "●● A C", "repaired: was cat", "dog wins")
}

func TestLateReplyThatCausesARepairIsShown(t *testing.T) {
	r := playAll(t, triangleHeader(""), catThenDog, exchange("c2", "get pet", 2, 3, 1))
	wantText(t, textOf(cardOf(r.layOutInPlay(), "dev2")), "●● B C", "late A: cat", "read repair for A")

	dog := append(exchange("c1", "put pet dog", 1, 2, 3, 5), "drop dev1>dev4", "deliver dev1>c1")
	r = playAll(t, replicasHeader(5), complete("c1 put pet cat via dev1"), dog, exchange("c2", "get pet", 1, 2, 3, 4, 5))
	wantRole(t, r.layOutInPlay(), "●●● A B C", "late D: cat", "read repair for D")
}

func TestFinishedComparisonIsQuietAndEndsAtTheNextRequestOrFault(t *testing.T) {
	for _, params := range []string{"r: 3", "nodes: 5, n: 5, r: 3, w: 2", "nodes: 4, n: 4, r: 3, w: 2"} {
		read := slices.Concat(missA("c1", "put pet dog"), exchange("c2", "get pet", 1, 2, 3), []string{"deliver dev1>c2"})
		pic := playAll(t, triangleHeader(params), read).layOutInPlay()
		wantText(t, paint(pic, false).String(), "●●● A B C", "dog won")
		for _, card := range pic.Cards {
			if line := card.Footer.Line; strings.Contains(line.String(), "dog won") && line[0].Style&network.Bold != 0 {
				t.Errorf("%s: got a bold %q, want it quiet", params, line)
			}
		}

		for _, step := range []string{"crash dev3", "crash dev1", "partition dev3", "call c1 put pet eel via dev2", "call c1 get car via dev3"} {
			pic := playAll(t, triangleHeader(params), read, []string{step}).layOutInPlay()
			wantNoText(t, paint(pic, false).String(), "dog won", "dog wins", "result: dog", "C: dog", " had ")
		}
	}
}

func TestEndedReadKeepsItsCardAndItsLinksAfterAFault(t *testing.T) {
	r := playAll(t, replicasHeader(5), complete("c1 put pet cat via dev1"), complete("c2 get pet via dev3"), []string{"crash dev2"})
	if roles := listRoles(r.layOutInPlay()); len(roles) != 1 || !strings.Contains(roles[0], "C as coordinator") || strings.Contains(roles[0], "cat") {
		t.Errorf("coordinators = %q, want only C, without its result", roles)
	}
}

func TestRepairedCoordinatorPutsItsOwnReplyInThePast(t *testing.T) {
	r := playAll(t, triangleHeader("r: 3"), catThenDog, exchange("c2", "get pet", 1, 2, 3))
	wantText(t, textOf(cardOf(r.layOutInPlay(), "dev1")), "dog [A:1 B:1 C:0]", "A had cat", "dog wins")
}

func TestOvertakenReadShowsItsRepliesUntilItsAnswerArrives(t *testing.T) {
	get := exchange("c2", "get pet", 1, 3)
	r := playAll(t, triangleHeader(""), complete("c1 put pet cat via dev1"), get[:3], exchange("c1", "put pet dog", 2),
		[]string{"deliver dev2>dev1 put"}, get[3:])
	wantText(t, textOf(cardOf(r.layOutInPlay(), "dev1")), "dog [A:1 B:1 C:0]", "read quorum ●● A C", "had cat")
}

func TestCardHasOneNotationAndMarksOnlyTheKeyThatWasRead(t *testing.T) {
	steps := slices.Concat(complete("c1 put garage volvo via dev2"), catThenDog, exchange("c2", "get pet", 1, 3, 2))
	r := playAll(t, triangleHeader(""), steps)
	for _, at := range r.points[len(r.points)-6:] {
		for _, card := range network.New(r.points[0].World).Layout(&network.View{At: at}, 80, 17).Cards {
			if problem := newLabelWatch().findChangedNotation(&network.Picture{Cards: []network.Card{card}}); problem != "" {
				t.Errorf("step %d: %s:\n%s", at.Step, problem, textOf(card))
			}
			for _, text := range card.Texts {
				if strings.Contains(text.Line.String(), "volvo") && listFilledSpans(text.Line) != nil {
					t.Errorf("step %d: %q has a mark, want none", at.Step, text.Line)
				}
			}
		}
	}
}

func TestTitleKeepsItsMarkApartFromTheBadge(t *testing.T) {
	steps := slices.Concat([]string{"partition dev1 c1"}, exchange("c1", "put cup tea", 1), exchange("c2", "put cup cola", 2),
		[]string{"deliver dev1>c1", "deliver dev2>c2", "drop all put", "heal"}, exchange("c2", "get cup", 2, 1))
	wantText(t, paint(playAll(t, triangleHeader("w: 1"), steps).layOutInPlay(), false).String(), "B ━ lacks tea ━ coord. ")

	put := playAll(t, triangleHeader(""), exchange("c1", "put cup tea", 2, 1))
	wantText(t, paint(put.layOutInPlay(), false).String(), "★ acked ━ coord. ")
}

func TestTableShowsTheCountAndTheVerdict(t *testing.T) {
	const header = "protocol: quorum\nparams: {nodes: 5}\nnames: {dev1: A, dev2: B, dev3: C, dev4: D, dev5: E}\nmenu: {drops: any}"
	ring := play(t, header, "call c1 get pet").last.World.HashRing()
	var at [3]int
	for i, id := range ring.Replicas {
		at[i] = int(id[len(id)-1] - '0')
	}

	put := append(exchange("c1", "put pet dog", at[0], at[1]), "drop all put", fmt.Sprintf("deliver dev%d>c1", at[0]))
	for via, want := range map[int][]string{at[2]: {"c2's read quorum", "dog wins"}, at[0]: {"in both quorums"}} {
		pic := playAll(t, header, put, exchange("c2", "get pet", via, at[1])).layOutInPlay()
		if hasReplicaCards(pic) {
			t.Fatalf("got cards, want the table:\n%s", paint(pic, false))
		}
		wantText(t, paint(pic, false).String(), want...)
		wantNoText(t, paint(pic, false).String(), "  ●● ") // without its label
	}

	r := playAll(t, header, put, exchange("c2", "get pet", at[0], at[1]))
	wider := network.New(r.points[0].World).Layout(r.view(), 110, 13)
	wantText(t, paint(wider, false).String(), "read quorum ●● ")
}

func TestLongValuesKeepTheirVectorsOrElseTheirLines(t *testing.T) {
	writes := slices.Concat(complete("c1 put jam strawberry via dev1"), missA("c1", "put jam marmalade"))
	r := playAll(t, triangleHeader(""), writes, exchange("c2", "get jam", 1, 3))
	wantText(t, textOf(cardOf(r.net.Layout(r.view(), 80, 17), "dev1")), "A: strawberry [1 0 0]", "C: marmalade  [1 1 0]")

	r = playAll(t, triangleHeader("nodes: 5, n: 5, r: 3, w: 2"), writes, exchange("c2", "get jam", 1, 2, 3))
	wantRole(t, r.net.Layout(r.view(), 80, 17), "A: strawberry", "[1 0 0 0 0]", "B C: marmalade", "[1 1 0 0 0]")
}

// catBesideDog leaves A with the siblings cat and dog. B and C have cat.
var catBesideDog = slices.Concat(complete("c1 put pet cat via dev2"), exchange("c2", "put pet dog", 1))

func TestReplyWithSiblingsIsShownWholeOrNotAtAll(t *testing.T) {
	r := playAll(t, triangleHeader("w: 1"), catBesideDog, []string{"drop all put", "deliver dev1>c2"},
		exchange("c1", "put pet eel", 2), []string{"drop all put", "deliver dev2>c1"}, exchange("c2", "get pet", 1, 2, 3))
	for h := 15; h <= 24; h++ {
		text := textOf(cardOf(network.New(r.points[0].World).Layout(r.view(), 80, h), "dev1"))
		text = strings.ReplaceAll(text, " had ", ": ")
		wantText(t, text, "concurrent")
		if strings.Contains(text, "A: cat") != strings.Contains(text, "A: dog") {
			t.Errorf("height %d: got a part of A's reply:\n%s", h, text)
		}
	}
}

func TestSiblingThatAPutCarriesIsNotSaidToBePut(t *testing.T) {
	wantRole(t, playAll(t, replicasHeader(5), catBesideDog).layOutInPlay(), "sent cat, dog")
}

func TestTableCountsRepairsOnlyOnce(t *testing.T) {
	r := playScenario(t, "monotonic-reads")
	screen := paint(r.net.Layout(r.viewAt(17), 80, 18), false).String()
	wantText(t, screen, "repaired ●○", "sage wins")
	wantNoText(t, screen, "●○ B")
}

func TestLongKeyDoesNotDisplaceWhoHasAnswered(t *testing.T) {
	r := playAll(t, triangleHeader(""), complete("c1 put pet cat via dev1"), exchange("c2", "get customer-address", 1, 3))
	wantText(t, textOf(cardOf(r.layOutInPlay(), "dev1")), "●● A C")
}

func TestSharedVersionIsNotCreditedToOneReplica(t *testing.T) {
	r := playAll(t, replicasHeader(5), complete("c1 put pet newt via dev1"), complete("c2 put pet crab via dev3"), exchange("c1", "get pet", 1, 2, 3))
	wantRole(t, r.layOutInPlay(), "A… crab", "A… newt")
}

func TestCoordinatorWithSiblingsShowsAReplyThatLacksOne(t *testing.T) {
	// A has cat, C has dog, and B has both.
	cat := append(exchange("c1", "put pet cat", 1, 2), "drop dev1>dev3", "deliver dev1>c1")
	dog := append(exchange("c2", "put pet dog", 3, 2), "drop dev3>dev1", "deliver dev3>c2")

	r := playAll(t, triangleHeader(""), cat, dog, exchange("c1", "get pet", 2, 3))
	wantText(t, textOf(cardOf(r.layOutInPlay(), "dev2")), "2 siblings", "●● B C", "C: dog", "concurrent: keep both")

	r = playAll(t, triangleHeader(""), cat, dog, exchange("c1", "get pet", 1, 3, 2))
	card := textOf(cardOf(r.layOutInPlay(), "dev1"))
	wantText(t, card, "2 siblings", "repaired: adds dog")
	wantNoText(t, card, "was cat")
}
