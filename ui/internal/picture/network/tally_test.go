package network_test

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"testing"

	"synod/ui/internal/picture/network"
)

// textOf returns the footer and the other texts of a card.
func textOf(card network.Card) string {
	text := card.Footer.Line.String()
	for _, t := range card.Texts {
		text += t.Line.String() + "\n"
	}
	return text
}

func listFilledSpans(line network.Line) (texts []string) {
	for _, span := range line {
		if span.Style&network.Filled != 0 {
			texts = append(texts, span.Text)
		}
	}
	return texts
}

// exchange returns a request up to its coordinator's answer. Only the given replicas get it, and respond.
func exchange(client, request string, via int, replicas ...int) []string {
	lines := []string{fmt.Sprintf("call %s %s via dev%d", client, request, via), fmt.Sprintf("deliver %s>dev%d", client, via)}
	kind := strings.Replace(strings.Fields(request)[0], "delete", "put", 1)
	for _, i := range replicas {
		lines = append(lines, fmt.Sprintf("deliver dev%d>dev%d %s", via, i, kind), fmt.Sprintf("deliver dev%d>dev%d", i, via))
	}
	return lines
}

// missA returns a finished write through B, which A does not get.
func missA(client, request string) []string {
	return append(exchange(client, request, 2, 3), "drop dev2>dev1", "deliver dev2>"+client)
}

func triangleHeader(params string) string {
	return "protocol: quorum\nparams: {" + params + "}\nnames: {dev1: A, dev2: B, dev3: C}\nmenu: {crashes: any, cuts: any, drops: any}"
}

func TestCoordinatorComparesRepliesThatDiffer(t *testing.T) {
	cat := complete("c1 put pet cat via dev1")
	for name, test := range map[string]struct {
		params       string
		writes       []string
		want, marked []string
	}{
		"newer": {"", slices.Concat(cat, missA("c1", "put pet dog")),
			[]string{"A: cat [A:1 B:0 C:0]", "C: dog [A:1 B:1 C:0]", "dog wins: B:1 > B:0"}, []string{"B:1"}},
		"tombstone": {"", slices.Concat(cat, missA("c1", "delete pet")), []string{"C: deleted", "delete wins: B:1 > B:0"}, []string{"B:1"}},
		"empty":     {"", missA("c1", "put pet dog"), []string{"empty", "A: nothing", "dog wins: A had none"}, nil},
		"siblings": {"", slices.Concat(cat, missA("c2", "put pet dog")),
			[]string{"C: dog", "concurrent: keep both"}, []string{"A:1", "B:1"}},
		"timestamps": {"versions: lww", slices.Concat(cat, []string{"clock dev2 +5"}, missA("c1", "put pet dog")),
			[]string{"A: cat t=1", "dog wins: t=5 > t=1"}, nil},
		"tie": {"versions: lww", slices.Concat(cat, missA("c1", "put pet dog")), []string{"wins: tie-break"}, nil},
		"two keys": {"", slices.Concat(complete("c1 put hat red via dev1"), cat, missA("c1", "put pet dog")),
			[]string{"hat: red", "pet: cat", "C: dog", "dog wins: B:1 > B:0"}, []string{"B:1"}},
	} {
		t.Run(name, func(t *testing.T) {
			r := playAll(t, triangleHeader(test.params), test.writes, exchange("c2", "get pet", 1, 3))
			card := cardOf(r.net.Layout(r.view(), 80, 17), "dev1")
			wantText(t, textOf(card), append(test.want, " coord", "●● A C")...)

			var marked []string
			for _, text := range card.Texts {
				if strings.Contains(text.Line.String(), "C: ") {
					marked = append(marked, listFilledSpans(text.Line)...)
				}
			}
			if !slices.Equal(marked, test.marked) {
				t.Errorf("marked counters = %q, want %q:\n%s", marked, test.marked, textOf(card))
			}
		})
	}
}

func TestRepliesNeverReplaceStoredSiblings(t *testing.T) {
	r := playScenario(t, "concurrent-siblings")
	for h := 15; h <= 24; h++ {
		text := textOf(cardOf(r.net.Layout(&network.View{At: r.points[14]}, 80, h), "dev3"))
		wantText(t, text, "\npasta [A:0 B:1 C:0]", "\nsoup  [A:1 B:0 C:0]", "2 siblings", "●● A C", "concurrent: keep both")
		switch {
		case h >= 21:
			wantText(t, text, "in both quorums")
		case h >= 17: // a reply that differs matters more
			wantText(t, text, "A: soup")
		}
	}
}

func TestBadgeStaysOnlyWhileAMessageOfItsReadCanArrive(t *testing.T) {
	read := slices.Concat(missA("c1", "put pet dog"), exchange("c2", "get pet", 1, 3), []string{"deliver dev1>c2"})
	for step, stays := range map[string]bool{"crash dev3": true, "crash dev2": false, "partition dev2": false, "drop dev1>dev2": false} {
		r := playAll(t, triangleHeader(""), read, []string{step})
		text := textOf(cardOf(r.net.Layout(r.view(), 80, 17), "dev1"))
		if strings.Contains(text, "coordinator") != stays || (stays && !strings.Contains(text, "●● A C")) || (step == "crash dev2" && strings.Contains(text, "●●")) {
			t.Errorf("after %s: want badge and count = %v, got\n%s", step, stays, text)
		}
	}
}

func TestTimeoutDoesNotReplaceTheVerdict(t *testing.T) {
	r := playAll(t, triangleHeader(""), missA("c1", "put pet dog"), []string{"crash dev2"}, exchange("c2", "get pet", 1, 3),
		[]string{"deliver dev1>c2"})
	v := r.view()
	v.Next = parseChoice(t, "fire dev1 timeout")
	screen := paint(r.net.Layout(v, 80, 17), false).String()
	wantText(t, screen, "dog won")
	wantNoText(t, screen, "timeout")
}

func TestTwoRequestsAtOneNodeKeepTheirNames(t *testing.T) {
	r := playAll(t, triangleHeader(""), exchange("c1", "put pet cat", 1), exchange("c2", "get pet", 1, 3))
	wantText(t, textOf(cardOf(r.net.Layout(r.view(), 80, 17), "dev1")), "put acks ●○ A", "read quorum ●● A C", "cat wins")
}

func TestFinishedCoordinatorGivesItsRowsToTheReplies(t *testing.T) {
	r := playScenario(t, "five-split-store")
	pic := r.net.Layout(&network.View{At: r.points[26]}, 80, 17)
	wantRole(t, pic, "replies ●●● C D E", "C: soup  [1 0 0 0 0]", "E: pasta [0 0 0 1 0]", "concurrent: keep both")
	if moved := findMovedCard(r.net.Layout(&network.View{At: r.points[0]}, 80, 17), pic); moved != "" {
		t.Error(moved)
	}
}

func TestOnlyMessagesInFlightAreFilled(t *testing.T) {
	for _, r := range []*playedRun{
		playAll(t, replicasHeader(5), putViaB[:4]),
		play(t, "protocol: paxos\nparams: {acceptors: 5}", "call P1 propose fig", "deliver P1>A1", "deliver A1>P1"),
	} {
		pic := r.net.Layout(r.view(), 80, 17)
		isPlain := func(c network.Chip) bool { return listFilledSpans(c.Line) == nil }
		if len(pic.Chips) < 3 || slices.ContainsFunc(pic.Chips, isPlain) || findUnmarkedArrival(pic) != "" {
			t.Errorf("want the labels in flight filled, and the delivered one plain:\n%s", paint(pic, false))
		}
	}
}

// findWallOnVersion describes a wall in a line of a replica's card that has a version, or returns "".
func findWallOnVersion(pic *network.Picture) string {
	for _, card := range pic.Cards {
		for _, text := range card.Texts {
			isOnLine := func(w network.Wall) bool { return w.Y == text.Y && card.X <= w.X && w.X < card.X+card.W }
			if vectorPattern.MatchString(text.Line.String()) && slices.ContainsFunc(pic.Walls, isOnLine) {
				return fmt.Sprintf("the wall crosses %q", text.Line)
			}
		}
	}
	return ""
}

// countWallRows returns the number of walls that have a row of their own between two replicas that otherwise touch.
func countWallRows(pic *network.Picture) int {
	if pic.Walls == nil {
		return 0
	}
	return (cardOf(pic, "dev5").Y - cardOf(pic, "dev1").Y) % 4
}

func TestSplitOfAFilledStoreKeepsItsWall(t *testing.T) {
	stores := [][]string{
		slices.Concat(complete("c1 put pet cat via dev1"), complete("c2 put pet dog via dev5")),
		slices.Concat(complete("c1 put pet cat via dev1"), complete("c2 put hat red via dev5")),
	}
	for _, split := range []struct {
		side    string
		readers []int // the coordinator of c2's get, and those that reply
		hasWall bool  // in every window
	}{
		{"dev1 c1", []int{5, 3, 4}, true}, {"dev1 dev2 c1", []int{3, 4, 5}, true}, {"dev1 dev2 dev3 c1", []int{4, 5}, true},
		{"dev4 dev5", []int{1, 2, 3}, true}, {"dev3", []int{5, 1, 2}, true}, {"dev2 dev4", []int{1, 3, 5}, false},
	} {
		for _, store := range stores {
			via := split.readers[0]
			during := slices.Concat([]string{"partition " + split.side}, exchange("c2", "put pet eel", via),
				[]string{fmt.Sprintf("fire dev%d timeout", via), fmt.Sprintf("deliver dev%d>c2", via)},
				exchange("c2", "get pet", via, split.readers[1:]...))
			r := playAll(t, replicasHeader(5), store, during)

			for _, size := range storePictures {
				hasWall := split.hasWall || r.net.Layout(r.view(), size[0], size[1]).Walls != nil
				for _, at := range r.points[len(r.points)-len(during):] {
					pic := r.net.Layout(&network.View{At: at}, size[0], size[1])
					problem := cmp.Or(findWallOnVersion(pic), findCrossedWall(pic, at.World), findDefect(pic, at.World))
					if (pic.Walls != nil) != hasWall || (!hasWall && listCutOff(pic) == nil) {
						problem = "the wall or the marks are missing, or come and go"
					}
					if problem != "" {
						t.Fatalf("partition %s, step %d: %s:\n%s", split.side, at.Step, problem, paint(pic, false))
					}
				}
			}
		}
	}
}

func TestCoordinatorInBothQuorumsStillComparesInFreePlay(t *testing.T) {
	r := playAll(t, triangleHeader(""), complete("c1 put pet cat via dev1"), missA("c1", "put pet dog"), exchange("c2", "get pet", 3, 1))
	pic := network.New(r.points[0].World).Layout(r.view(), 80, 17)
	wantText(t, textOf(cardOf(pic, "dev3")), " in both ", "read quorum ●● A C", "A: cat", "C: dog", "dog wins: B:1 > B:0")
}

func TestFinishedTallyHidesNoKey(t *testing.T) {
	r := playAll(t, triangleHeader(""), complete("c1 put dinner pasta via dev1"), complete("c1 put supper soup via dev1"),
		missA("c1", "put supper stew"), exchange("c2", "get supper", 1, 3))
	pic := network.New(r.points[0].World).Layout(r.view(), 80, 17)
	wantText(t, textOf(cardOf(pic, "dev1")), "dinner: pasta [1 0 0]", "supper: soup [1 0 0]", "●● A C", "C: stew [1 1 0]", "stew wins")
}

func TestVerdictKeepsTheCornersAndYieldsToANewerLateReply(t *testing.T) {
	r := playAll(t, replicasHeader(5), complete("c1 put pet cat via dev1"), exchange("c1", "delete pet", 2, 3, 4),
		[]string{"deliver dev2>c1"}, exchange("c1", "put pet dog", 5),
		exchange("c2", "get pet", 1, 3, 4), []string{"deliver dev1>dev5 get", "deliver dev5>dev1 getreply"})
	wantText(t, paint(r.net.Layout(&network.View{At: r.last.Parent}, 80, 17), false).String(), "╰delete wins: B:1>B:0")
	wantNoText(t, paint(r.net.Layout(r.view(), 80, 17), false).String(), " wins")
}
