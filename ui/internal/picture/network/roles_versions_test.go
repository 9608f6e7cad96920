package network_test

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"synod/engine"
	"synod/presets"
	"synod/ui/internal/picture/diagram"
	"synod/ui/internal/picture/network"
)

// storePictures are the sizes of the picture in windows of 80×24, 100×30 and 120×35. The last has two: below the
// history, and without it.
var storePictures = [][2]int{{80, 17}, {100, 23}, {120, 17}, {120, 28}}

// replicasHeader returns the header of a store whose nodes all have every key, with majority quorums.
func replicasHeader(nodes int) string {
	return fmt.Sprintf("protocol: quorum\nparams: {nodes: %d, n: %[1]d, r: %d, w: %[2]d}\n"+
		"names: {dev1: A, dev2: B, dev3: C, dev4: D}\nmenu: {crashes: any, cuts: any, drops: any}", nodes, nodes/2+1)
}

// complete returns a client's request, followed by steps that deliver all the messages that it causes.
func complete(call string) []string {
	return append([]string{"call " + call}, slices.Repeat([]string{"deliver all"}, 4)...)
}

// playAll is play for several lists of lines.
func playAll(t *testing.T, header string, lines ...[]string) *playedRun {
	t.Helper()
	return play(t, header, slices.Concat(lines...)...)
}

func hasReplicaCards(pic *network.Picture) bool { return cardOf(pic, "dev1").Frame != network.NoFrame }

func TestTableHasAWallBetweenTheClients(t *testing.T) {
	r := playAll(t, replicasHeader(5), []string{"call c1 put lunch elderberry-jelly via dev1"}, complete("c2 put lunch strawberry via dev5"),
		[]string{"partition dev1 dev2 dev3 c1"})
	pic := r.net.Layout(r.view(), 80, 17)
	if hasReplicaCards(pic) {
		t.Fatalf("got cards, want the table:\n%s", paint(pic, false))
	}
	wantText(t, linesOf(pic, "dev3"), "elderberry", "strawberry", " partition ━━")
	wantText(t, linesOf(pic, "dev5"), "elderberry", "strawberry")
}

func TestClientStaysOnTopIfNoWallFits(t *testing.T) {
	r := play(t, replicasHeader(6), "partition dev1 dev2 dev3 c1")
	if pic := r.net.Layout(r.view(), 80, 17); pic.Walls == nil && cardOf(pic, "c2").Y > cardOf(pic, "dev1").Y {
		t.Errorf("got c2 below the replicas without a wall:\n%s", paint(pic, false))
	}
}

func TestReplicaCardShowsWhatTheTriangleDoes(t *testing.T) {
	r := playAll(t, replicasHeader(5), []string{"partition dev5"}, complete("c1 put lunch soup via dev1"),
		[]string{"drop dev1>dev5", "heal", "crash dev4"})
	wantText(t, linesOf(r.net.Layout(r.view(), 120, 17), "dev2"), "lunch: soup [A:1 B:0 C:0 D:0")

	pic := r.net.Layout(r.view(), 80, 17)
	wantText(t, paint(pic, false).String(), "vectors: [A B C D")
	wantText(t, linesOf(pic, "dev2"), "lunch: soup [1 0 0 0 0]", "write quorum")
	wantText(t, linesOf(pic, "dev4"), "╳", "✗ down")
	wantText(t, linesOf(pic, "dev5"), "empty", "behind")
}

func TestClientKeepsTheArgumentsOfItsRequest(t *testing.T) {
	for value, want := range map[string]string{"tea": "put(lunch, tea) → ok", "quiche": "put lunch quiche → ok"} {
		r := playAll(t, replicasHeader(5), complete("c1 put lunch "+value+" via dev1"))
		wantText(t, linesOf(r.net.Layout(r.view(), 80, 17), "c1"), want, "context [1 0 0 0 0]")
	}

	r := playAll(t, replicasHeader(5), complete("c1 put lunch soup via dev1"), complete("c1 put dinner pasta via dev1"))
	wantText(t, linesOf(r.net.Layout(r.view(), 100, 23), "c1"), "put(dinner, pasta)", " dinner [1 0 0 0 0]", " lunch [1 0 0 0 0]")
}

func TestClientAtTheLeftShowsItsConsistencyLevel(t *testing.T) {
	r := playScenario(t, "two-centres")
	for _, at := range r.points {
		pic := r.net.Layout(&network.View{At: at}, 120, 28)
		for op := range at.World.History().Recent() { // the latest request
			wantText(t, linesOf(pic, engine.HostID(op.Client)), "QUORUM")
			break
		}
	}
}

func TestWallLeavesTheNoteOnItsCard(t *testing.T) {
	r := playAll(t, replicasHeader(5), []string{"partition dev1 dev2 dev3 c1"}, complete("c1 put lunch soup via dev1"))
	pic := r.net.Layout(r.view(), 80, 17)
	wantText(t, linesOf(pic, "dev3"), "write quorum", strings.Repeat("━", 50))
}

func TestWallDoesNotRunThroughAnOpenCard(t *testing.T) {
	r := playAll(t, replicasHeader(5), complete("c2 put x 1 via dev5"),
		[]string{"partition dev1 dev2 c1", "call c1 put x 2 via dev2", "deliver c1>dev2"})
	pic := r.net.Layout(r.view(), 80, 17)
	wantText(t, linesOf(pic, "dev2"), "1 [0 0 0 0 1]", "2 [0 1 0 0 0]", "keep both")
	if pic.Walls == nil || findWallOnVersion(pic) != "" {
		t.Errorf("want a wall below B's versions, got\n%s", paint(pic, false))
	}
}

func TestChoiceOnAReplicaLeavesItsQuorum(t *testing.T) {
	r := playAll(t, replicasHeader(5), []string{"partition dev4 dev5"}, complete("c1 put lunch soup via dev1"))
	v := r.view()
	v.Next = parseChoice(t, "crash dev2")
	wantText(t, linesOf(r.net.Layout(v, 80, 17), "dev2"), "crash", "write quorum")
}

func TestLocalViewOfAReplicaNamesOnlyItsOwnKeys(t *testing.T) {
	r := playAll(t, replicasHeader(5), complete("c1 put cart eggs via dev1"), []string{"call c1 put lunch soup via dev1", "deliver c1>dev1"})
	v := r.view()
	v.LocalView = &diagram.LocalView{Node: "dev3"}
	for _, size := range storePictures {
		screen := paint(r.net.Layout(v, size[0], size[1]), false).String()
		wantText(t, screen, "cart: eggs")
		wantNoText(t, screen, "lunch:", "more key")
	}
}

func TestComparisonCutsNoSibling(t *testing.T) {
	r := playAll(t, replicasHeader(5), []string{"call c1 put lunch cheese via dev1"}, complete("c2 put lunch noodles via dev5"))
	v := r.view()
	v.Compared = r.points[0].World
	for _, size := range storePictures {
		pic := r.net.Layout(v, size[0], size[1])
		wantText(t, linesOf(pic, "dev3"), "≠ cheese", "≠ noodles")
		if cardOf(pic, "dev3").IsTruncated {
			t.Errorf("got a version that is cut:\n%s", paint(pic, false))
		}
	}
}

func TestNewKeyDoesNotDisplaceTheSiblingsOfAnother(t *testing.T) {
	r := playAll(t, replicasHeader(5), []string{"call c1 put lunch soup via dev1"}, complete("c2 put lunch tea via dev5"),
		[]string{"call c1 put dinner pasta via dev2"})
	wantText(t, linesOf(r.net.Layout(r.view(), 100, 23), "dev3"), "lunch: soup [A:1", "tea  [A:0", "dinner: –")
}

func TestOmittedKeysAreNamedOnce(t *testing.T) {
	r := playAll(t, replicasHeader(5), complete("c1 put cart eggs via dev1"), complete("c1 put dinner fig via dev1"),
		complete("c1 put lunch soup via dev1"))
	screen := r.rowsScreen()
	if got := strings.Count(screen, "1 more key: dinner"); got != 1 || strings.Count(screen, "cart: eggs") != 5 {
		t.Errorf("got\n%s\nwant cart on each card, and dinner named once", screen)
	}
}

func TestOmittedKeysAreNamedBesideTheCardsIfThereIsRoom(t *testing.T) {
	header := "protocol: quorum\nparams: {nodes: 5, ring: riak, stand-in: fallback}\nmenu: {crashes: any}"
	r := playAll(t, header, []string{"call c1 put lunch pear via dev2"}, complete("c2 put lunch tea via dev3"),
		[]string{"crash dev1"}, complete("c2 put dinner milk via dev3"))
	for height := 17; height <= 28; height++ {
		pic := network.New(r.points[0].World).Layout(r.view(), 120, height)
		screen := paint(pic, false).String()
		if !strings.Contains(screen, "lunch: ") && !strings.Contains(screen, "lunch belongs on dev2 dev3 dev4") {
			t.Errorf("got\n%s\nwant the versions of lunch, or its replicas", screen)
		}

		hasFreeLine := cardOf(pic, "c2").Y < cardOf(pic, "dev1").Y-1
		for _, card := range pic.Cards {
			if hasFreeLine && hasReplicaCards(pic) && strings.HasPrefix(string(card.Host), "dev") {
				wantNoText(t, linesOf(pic, card.Host), "belongs on", "more key", "omit")
			}
		}
	}
}

// playSiblingsAndKey returns a run with two siblings of the key city, and a value of another key.
func playSiblingsAndKey(t *testing.T, nodes int, first, second, put string) *playedRun {
	return playAll(t, replicasHeader(nodes), []string{"call c1 put city " + first + " via dev1"},
		complete("c2 put city "+second+" via dev4"), complete("c1 put "+put+" via dev2"))
}

func TestComfortableHeightKeepsTheKeysOfTheTable(t *testing.T) {
	for key, r := range map[string]*playedRun{
		"pet":     playSiblingsAndKey(t, 4, "Oslo", "Marrakesh", "pet hamster"),
		"dessert": playSiblingsAndKey(t, 5, "Amsterdam", "Copenhagen", "dessert tiramisu"),
	} {
		net := network.New(r.points[0].World)
		net.MakeRoomFor(r.last.World)
		pic := net.Layout(r.view(), 120, net.ComfortableHeight(120, 28))
		wantText(t, linesOf(pic, "dev3"), "city: ", key+": ")
		if got := strings.Count(linesOf(pic, "dev3"), "]"); got < 3 {
			t.Errorf("got %d vectors on C, want those of two siblings and of another key:\n%s", got, paint(pic, false))
		}
	}
}

func TestClientAtTheLeftShowsTheTimeToItsTimeout(t *testing.T) {
	c := startCluster(t, presets.Protocols().Find("quorum"), play(t, replicasHeader(5)).last.World.System().Config())
	c.sim.Clients = false
	c.inject("call c1 put lunch soup via dev1")
	c.advance(2 * time.Second)
	for _, size := range storePictures[1:] {
		wantText(t, linesOf(c.net.Layout(c.view(), size[0], size[1]), "c1"), "timeout in ")
	}
}

// playBlindPuts returns a run in which each value is written without a context, so that all become siblings.
func playBlindPuts(t *testing.T, nodes int, values ...string) *playedRun {
	var lines []string
	for i, value := range values {
		lines = slices.Concat(lines, []string{"call c1 forget"}, complete(fmt.Sprintf("c1 put lunch %s via dev%d", value, i%nodes+1)))
	}
	return play(t, replicasHeader(nodes), lines...)
}

func TestTableStaysWhereCardsWouldLoseAVersion(t *testing.T) {
	for _, test := range []struct {
		values   []string
		hasCards [4]bool // by storePictures
	}{
		{[]string{"blueberry", "strawberry"}, [4]bool{true, true, true, true}},
		{[]string{"tea", "soup", "fig"}, [4]bool{false, true, true, true}},
		{[]string{"watermelon", "clementine", "blackberry"}, [4]bool{false, true, false, true}},
	} {
		r := playBlindPuts(t, 5, test.values...)
		for i, size := range storePictures {
			pic := r.net.Layout(r.view(), size[0], size[1])
			if got := hasReplicaCards(pic); got != test.hasCards[i] {
				t.Errorf("%v at %v: has cards = %v, want %v:\n%s", test.values, size, got, test.hasCards[i], paint(pic, false))
			}
			for _, value := range test.values {
				hasVector := regexp.MustCompile(value + ` +\[[^]]+\]`).MatchString(linesOf(pic, "dev3"))
				if hasReplicaCards(pic) && !hasVector {
					t.Errorf("%v at %v: got no vector of %s on C:\n%s", test.values, size, value, paint(pic, false))
				}
			}
		}
	}
}

func TestHintDoesNotLookLikeASibling(t *testing.T) {
	const header = "protocol: quorum\nparams: {nodes: 5, n: 5, r: 3, w: 3, versions: lww, stand-in: hint}\nmenu: {crashes: any, drops: any}"
	r := playAll(t, header, []string{"crash dev2"}, complete("c1 put lunch soup via dev1"), []string{"fire dev1 timeout"})
	for _, size := range storePictures {
		pic := r.net.Layout(r.view(), size[0], size[1])
		for line := range strings.Lines(linesOf(pic, "dev1")) {
			if strings.Contains(line, "lunch: soup") && strings.Contains(line, "hint") {
				t.Errorf("at %v: got the hint in the line of the node's own copy:\n%s", size, paint(pic, false))
			}
		}
		if hasReplicaCards(pic) {
			wantText(t, linesOf(pic, "dev1"), "hint for dev2: soup")
		}
	}
}

func TestRingKeepsItsCircle(t *testing.T) {
	r := playAll(t, "protocol: quorum\nparams: {nodes: 5}", complete("c1 put basket figs via dev2"))
	for _, size := range storePictures {
		pic := r.net.Layout(r.view(), size[0], size[1])
		wantText(t, paint(pic, false).String(), "HASH RING")
		if got, want := hasReplicaCards(pic), size[0] >= 100; got != want {
			t.Errorf("at %v: has cards = %v, want %v:\n%s", size, got, want, paint(pic, false))
		}
	}
}

func TestStoreThatIsTooLargeForRolesIsATable(t *testing.T) {
	for _, params := range []string{"nodes: 7, n: 7", "nodes: 5, n: 5, clients: 3"} {
		r := playAll(t, "protocol: quorum\nparams: {"+params+"}", complete("c1 put basket figs via dev2"))
		if pic := r.net.Layout(r.view(), 160, 40); hasReplicaCards(pic) {
			t.Errorf("%s: got cards, want the table:\n%s", params, paint(pic, false))
		}
	}
}

func TestTallQuestionChoosesTheLayoutOfEveryStep(t *testing.T) {
	r := playAll(t, replicasHeader(5), complete("c1 put lunch soup via dev1"))
	for least, want := range map[int]bool{15: true, 14: false} {
		for _, h := range []int{least, 17} {
			v := r.view()
			v.LeastHeight = least
			if pic := r.net.Layout(v, 80, h); hasReplicaCards(pic) != want {
				t.Errorf("in %d of at least %d rows: has cards = %v, want %v:\n%s", h, least, !want, want, paint(pic, false))
			}
		}
	}
}

func TestReplicaCardsLeaveAClientItsSecondLine(t *testing.T) {
	r := playAll(t, replicasHeader(5), []string{"call c1 put lunch internationalisation via dev1"},
		complete("c2 put lunch uncharacteristically via dev5"), complete("c1 get lunch via dev2"))
	wantText(t, linesOf(r.net.Layout(r.view(), 110, 23), "c1"), "internationalisation", "uncharacteristically")
}

func TestRunningStoreChangesToTheTableAtMostOnce(t *testing.T) {
	c := startCluster(t, presets.Protocols().Find("quorum"), play(t, replicasHeader(5)).last.World.System().Config())
	c.sim.Clients = false

	var layouts []bool // whether the replicas have cards, each time that changes
	request := func(call string) {
		c.inject("call " + call)
		for range 20 {
			c.advance(time.Second / 2)
			pic := c.net.Layout(c.view(), 80, 17)
			layouts = slices.Compact(append(layouts, hasReplicaCards(pic)))
			if hasReplicaCards(pic) && findCutCard(pic) != "" {
				t.Fatalf("after %s: %s:\n%s", call, findCutCard(pic), paint(pic, false))
			}
		}
	}

	request("c1 put lunch soup via dev1")
	request("c2 put lunch tea via dev2")
	if !slices.Equal(layouts, []bool{true}) {
		t.Fatalf("with two siblings, has cards = %v, want them throughout", layouts)
	}

	request("c2 forget")
	request("c2 put lunch fig via dev3")
	request("c1 get lunch via dev4")
	request("c1 put lunch stew via dev4") // it merges the three siblings
	screen := paint(c.net.Layout(c.view(), 80, 17), false).String()
	wantNoText(t, screen, "siblings")
	if !slices.Equal(layouts, []bool{true, false}) {
		t.Errorf("has cards = %v, want cards and then the table for good:\n%s", layouts, screen)
	}
}

func TestCardWithSeveralKeysSaysOfWhichItIsNoReplica(t *testing.T) {
	r := playAll(t, "protocol: quorum\nparams: {nodes: 5}", complete("c1 put basket figs via dev2"),
		complete("c2 put shelf oats via dev3"), []string{"call c1 get basket via dev2"})
	pic := r.net.Layout(r.view(), 132, 26)
	wantText(t, linesOf(pic, "dev5"), "shelf: oats", "not a replica of basket")
}

func TestCardIsClosedIfTheRowBelowItIsFree(t *testing.T) {
	r := playAll(t, replicasHeader(5), complete("c1 put supper pancakes via dev1"), complete("c2 put supper tacos via dev2"),
		complete("c1 put lunch soup via dev1"))
	for h := 17; h <= 40; h++ {
		pic := r.net.Layout(r.view(), 80, h)
		if upper, lower := cardOf(pic, "dev1"), cardOf(pic, "dev2"); upper.IsOpen && upper.Y+upper.H < lower.Y {
			t.Fatalf("got an open card above a free row:\n%s", paint(pic, false))
		}
	}
}
