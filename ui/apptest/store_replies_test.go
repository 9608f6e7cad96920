package apptest

import (
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"synod/internal/testenv"
	"synod/ui/tui"
)

func TestCaptionSaysWhyAReplyWins(t *testing.T) {
	const (
		cat    = "call c1 put pet cat via B; " + untilQuiet + "; "
		missA  = " via B; deliver c1>B; drop B>A; " + untilQuiet + "; "
		dog    = "call c1 put pet dog" + missA
		rivals = "call c2 put pet cat via A; deliver c2>A; drop A>B; drop A>C; " + untilQuiet + "; " + dog
	)
	for _, test := range []struct{ config, writes, want string }{
		{"", cat + dog, "dog [0 2 0] wins over A's cat [0 1 0]: B:2 > B:1, and no counter is lower."},
		{"", cat + dog, "R + W > N, so the quorums overlap."},
		{"", cat + dog, "R = 2, so A does not wait for B."},
		{"", cat + strings.ReplaceAll(dog, "c1", "c2"), "'s dog [0 0 0]+B:2 are concurrent"},
		{"clients=3", cat + dog, "B:2 > B:1"}, // a table
		{"n=5 r=2 w=2", cat + dog, "no counter is lower. R + W ≤ N, so the result may be stale."},
		{"repair=before", cat + dog, "B:2 > B:1"},
		{"", cat + "call c1 delete pet" + missA, "tombstone [0 2 0] wins over A's cat [0 1 0]: B:2 > B:1"},
		{"", dog, "dog [0 1 0] wins: A replied with no version."},
		{"versions=lww", cat + dog, "its timestamp is higher."},
		{"versions=lww repair=before ask=enough digests=on", cat + dog, "its timestamp is higher."},
		{"", rivals, "dog [0 1 0] are concurrent, so both are kept. To resolve these siblings"},
		{"", cat + "call c2 put pet eel via C; " + untilQuiet + "; call c1 get pet via B; " + untilQuiet + "; " + dog, "B's counter is higher, and none is lower."},
		{"versions=vectors", rivals, "dog [0 1 0] are concurrent, so both are kept."},
	} {
		withIdleCluster(t, "quorum "+test.config, test.writes+"call c1 get pet via A", func(p *program) {
			screen := p.pressUntil("right", "The get finds").screenText()
			if !strings.Contains(strings.Join(strings.Fields(screen), " "), test.want) {
				t.Errorf("%s: got\n%s\nwant %q", test.config, screen, test.want)
			}
		})
	}
}

func TestRepeatedPutIsCalledOne(t *testing.T) {
	const lostAnswer = "call c1 put pet cat via B; deliver c1>B; deliver B>A; deliver A>B; drop B>c1; " + untilQuiet
	withIdleCluster(t, "quorum", lostAnswer+"; fire c1 timeout; call c1 put pet cat via A; deliver c1>A", func(p *program) {
		p.expect("repeated put").expectNot("replaces nothing")
	})
}

func TestCardsAndHistoryAgreeOnWhoIsInBothQuorums(t *testing.T) {
	historyRow := regexp.MustCompile(`(?m)^[ │]*([A-E])  .*in both`)
	compared := 0
	for _, config := range testenv.PickRows(t, []string{""}, []string{"", "versions=lww", "n=5 r=3 w=3"}) {
		for _, seed := range testenv.PickRows(t, []uint64{6}, []uint64{1, 2, 3, 4, 5, 6, 7, 8}) {
			experiment(t, "quorum opening=conflict "+config, tui.Simulation{Seed: seed, Clients: true}, func(p *program) {
				p.resize(120, 35).wait(time.Second).press("space").repeat(40, "right")
				for range testenv.Pick(10, 50) {
					var inHistory []string
					for _, row := range historyRow.FindAllStringSubmatch(p.press("right").screenText(), -1) {
						inHistory = append(inHistory, "dev"+string('1'+rune(row[1][0]-'A')))
					}

					for place, text := range p.readPlaces() {
						if inHistory == nil || !strings.Contains(text, "in both") {
							continue
						}
						compared++
						if host, _, _ := strings.Cut(place, ">"); !slices.Contains(inHistory, host) {
							t.Fatalf("%s, seed %d: only the card says that %s is in both:\n%s", config, seed, host, p.screenText())
						}
					}
				}
			})
		}
	}
	if compared == 0 {
		t.Error("got no screen on which the history and a card mark an overlap")
	}
}

func TestHistoryKeepsItsWidthWhereWholeWordsCannotFit(t *testing.T) {
	const steps = "call c1 put lunch omelette; " + untilQuiet + "; call c1 get lunch; " + untilQuiet
	withIdleCluster(t, "quorum nodes=5", steps, func(p *program) {
		title := regexp.MustCompile(`╭[^╭]*History of operations[^╮]*╮`).FindString(p.resize(160, 45).screenText())
		if width := len([]rune(title)); width < 56 {
			t.Errorf("the history has %d columns, want at least 56:\n%s", width, p.screenText())
		}
	})
}

func TestRepairedCoordinatorKeepsItsNote(t *testing.T) {
	const stale = "call c1 put pet cat via A; " + untilQuiet + "; crash C; call c1 put pet dog via A; " + untilQuiet + "; restart C; "
	withIdleCluster(t, "quorum", stale+"call c2 get pet via C", func(p *program) {
		p.pressUntil("right", "repaired: was cat").press("right").expect("repaired: was cat", "dog won")
	})
}

func TestLateAckIsExplained(t *testing.T) {
	withIdleCluster(t, "quorum", "call c1 put pet cat via A", func(p *program) {
		p.pressUntil("right", "late ack").expectWrapped("A quorum, timeout or crash ends the wait.")
	})
}

func TestTableDrawsACountOnlyWithItsLabel(t *testing.T) {
	const read = "call c1 put lunch fig via B; deliver c1>B; deliver B>C; deliver C>B; deliver B>D; deliver D>B; deliver B>c1; " +
		"call c2 get lunch via C; deliver c2>C; deliver C>B; deliver C>D; deliver D>C"
	withIdleCluster(t, "quorum nodes=5", read, func(p *program) {
		p.expect("in both quorums").expectNot("●● C D").resize(160, 45).expect("replies ●● C D")
	})
}

func TestFallbackNodeThatHoldsTheValueForAnotherIsExplained(t *testing.T) {
	const read = "crash B; crash C; call c1 put lunch fig via D; deliver c1>D; fire D suspect-dev3; fire D suspect-dev2; " +
		"deliver D>E; deliver D>A; deliver E>D; deliver A>D; deliver D>c1; fire A suspect-dev2; fire A suspect-dev3; " +
		"call c2 get lunch via A; deliver c2>A; deliver A>E; deliver E>A"
	const reason = "A holds fig for B, but was asked in place of C."
	withIdleCluster(t, "quorum nodes=5 stand-in=fallback", read, func(p *program) {
		p.expect("finds nothing").expectWrapped(reason).runCommands("deliver A>c2").expect("Stale read", "quorum was sloppy").expectWrapped(reason)
	})
}
