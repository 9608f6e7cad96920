package network_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"synod/engine"
	"synod/internal/testenv"
	"synod/presets"
	"synod/ui/internal/picture/network"
	"synod/ui/scene"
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

// playSplit returns a run in which a partition cuts off some hosts, and each client then starts a put. The coordinator
// is the farthest replica that the client can reach, so that its link is long.
func playSplit(t *testing.T, nodes int, side []string) *playedRun {
	lines := []string{"partition " + strings.Join(side, " ")}
	for i, client := range []string{"c1", "c2"} {
		var reached []string
		for node := 1; node <= nodes; node++ {
			if name := fmt.Sprint("dev", node); slices.Contains(side, name) == slices.Contains(side, client) {
				reached = append(reached, name)
			}
		}
		if i == 0 {
			slices.Reverse(reached)
		}
		if reached != nil {
			lines = append(lines, "call "+client+" put lunch tea via "+reached[0], "deliver "+client+">"+reached[0])
		}
	}
	return play(t, replicasHeader(nodes), lines...)
}

func TestNoWorkingLinkCrossesAnySplitOfAStore(t *testing.T) {
	for nodes := 4; nodes <= 6; nodes++ {
		hosts := append([]string{"dev1", "dev2", "dev3", "dev4", "dev5", "dev6"}[:nodes], "c1") // c2 is on the other side
		var sides [][]string
		for members := 1; members < 1<<len(hosts); members++ {
			var side []string
			for i, h := range hosts {
				if members>>i&1 == 1 {
					side = append(side, h)
				}
			}

			sides = append(sides, side)
		}

		for _, side := range testenv.Sample(t, sides, 31) {
			r := playSplit(t, nodes, side)
			for _, size := range storePictures {
				for _, at := range r.points[1:] {
					pic := r.net.Layout(&network.View{At: at}, size[0], size[1])
					problem := findCrossedWall(pic, at.World) + findOverlap(pic)
					if pic.Walls == nil && listCutOff(pic) == nil {
						problem += "the partition has neither a wall nor marks"
					}
					if problem != "" {
						t.Fatalf("%d nodes, partition %v, step %d: %s:\n%s", nodes, side, at.Step, problem, paint(pic, false))
					}
				}
			}
		}
	}
}

func TestSplitWithAClientOnEachSideHasAStraightWall(t *testing.T) {
	for nodes := 4; nodes <= 5; nodes++ {
		for upper := 1; upper < nodes; upper++ {
			r := playSplit(t, nodes, append([]string{"dev1", "dev2", "dev3", "dev4"}[:upper], "c1"))
			unscripted := network.New(r.points[0].World)
			for _, net := range []*network.Network{r.net, unscripted} {
				for _, size := range append(storePictures, [2]int{80, 18}, [2]int{120, 19}, [2]int{120, 21}) {
					pic := net.Layout(r.view(), size[0], size[1])
					if len(pic.Walls) < 80 {
						t.Fatalf("%d of %d nodes with c1: got no wall across the picture:\n%s", upper, nodes, paint(pic, false))
					}

					y := pic.Walls[0].Y
					isBent := slices.ContainsFunc(pic.Walls, func(w network.Wall) bool { return w.Y != y })
					if isBent || cardOf(pic, "c1").Y >= y || cardOf(pic, "c2").Y <= y {
						t.Errorf("%d of %d nodes with c1: got no straight wall between the clients:\n%s", upper, nodes, paint(pic, false))
					}
				}
			}
		}
	}
}

func TestClientsStayOnTopWithoutAClientOnEachSide(t *testing.T) {
	for _, fault := range []string{"crash dev4", "partition dev4 dev5"} {
		r := play(t, replicasHeader(5), fault)
		pic := r.net.Layout(r.view(), 80, 17)
		if cardOf(pic, "c2").Y > cardOf(pic, "dev1").Y || listCutOff(pic) != nil {
			t.Errorf("after %s: got c2 below the replicas, or marks in place of a wall:\n%s", fault, paint(pic, false))
		}
	}
}

func TestTableHasAWallBetweenTheClients(t *testing.T) {
	r := playAll(t, replicasHeader(5), []string{"call c1 put lunch blueberry via dev1"}, complete("c2 put lunch strawberry via dev5"),
		[]string{"partition dev1 dev2 dev3 c1"})
	pic := r.net.Layout(r.view(), 80, 17)
	wantText(t, linesOf(pic, "dev3"), "blueberry  [", "strawberry [", " partition ━━")
	wantText(t, linesOf(pic, "dev5"), "blueberry  [", "strawberry [")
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
	pic := r.net.Layout(r.view(), 80, 17)
	wantText(t, linesOf(pic, "dev2"), "lunch: soup [A:1 B:0 C:0 D:0", "write quorum")
	wantText(t, linesOf(pic, "dev4"), "╳", "✗ down")
	wantText(t, linesOf(pic, "dev5"), "empty", "behind")
}

func TestClientsHaveCardsAtTheLeftFromAHundredColumns(t *testing.T) {
	r := playAll(t, replicasHeader(5), complete("c1 put lunch soup via dev1"), complete("c1 put dinner pasta via dev1"))
	for _, size := range [][2]int{{100, 23}, {120, 17}} {
		pic := r.net.Layout(r.view(), size[0], size[1])
		if c1 := cardOf(pic, "c1"); c1.Frame == network.NoFrame || c1.X+c1.W > cardOf(pic, "dev1").X {
			t.Errorf("got no card for c1 at the left:\n%s", paint(pic, false))
		}
		wantText(t, paint(pic, false).String(), " put(dinner, pasta)", " dinner [1 0 0 0 0]", " lunch [1 0 0 0 0]")
	}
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
	wantText(t, linesOf(pic, "dev3"), "write quorum", "partition "+strings.Repeat("━", 50))
}

func TestCoordinatorAboveAWallKeepsItsCountAndItsDecision(t *testing.T) {
	r := playAll(t, replicasHeader(5), complete("c2 put x 1 via dev5"),
		[]string{"partition dev1 dev2 c1", "call c1 put x 2 via dev2", "deliver c1>dev2"})
	wantText(t, linesOf(r.net.Layout(r.view(), 80, 17), "dev2"), "put acks ●○○", "coordinator", "keep both")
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
	v.Eyes = &scene.Eyes{Node: "dev3"}
	for _, size := range storePictures {
		screen := paint(r.net.Layout(v, size[0], size[1]), false).String()
		wantText(t, screen, "cart: eggs")
		wantNoText(t, screen, "lunch:", "more key")
	}
}

func TestComparisonCutsNoSibling(t *testing.T) {
	r := playAll(t, replicasHeader(5), []string{"call c1 put lunch cheese via dev1"}, complete("c2 put lunch noodles via dev5"))
	v := r.view()
	v.Beside = r.points[0].World
	for _, size := range storePictures {
		pic := r.net.Layout(v, size[0], size[1])
		wantText(t, linesOf(pic, "dev3"), "≠ cheese", "≠ noodles")
		if cardOf(pic, "dev3").Cut {
			t.Errorf("got a version that is cut:\n%s", paint(pic, false))
		}
	}
}

func TestNewKeyDoesNotDisplaceTheSiblingsOfAnother(t *testing.T) {
	r := playAll(t, replicasHeader(5), []string{"call c1 put lunch soup via dev1"}, complete("c2 put lunch tea via dev5"),
		[]string{"call c1 put dinner pasta via dev2"})
	wantText(t, linesOf(r.net.Layout(r.view(), 100, 23), "dev3"), "soup [1 0 0 0 0]", "[0 0 0 0 1]", "dinner: –")
}

func TestOmittedKeysAreNamedOnce(t *testing.T) {
	r := playAll(t, replicasHeader(5), complete("c1 put cart eggs via dev1"), complete("c1 put dinner fig via dev1"),
		complete("c1 put lunch soup via dev1"))
	screen := r.rowsScreen()
	if got := strings.Count(screen, "all cards omit cart, dinner"); got != 1 || strings.Contains(screen, "more key") {
		t.Errorf("got\n%s\nwant \"all cards omit cart, dinner\" once", screen)
	}
}

func TestOmittedKeysAreNamedBesideTheCardsIfThereIsRoom(t *testing.T) {
	header := "protocol: quorum\nparams: {nodes: 5, ring: riak, stand-in: fallback}\nmenu: {crashes: any}"
	r := playAll(t, header, []string{"call c1 put lunch pear via dev2"}, complete("c2 put lunch tea via dev3"),
		[]string{"crash dev1"}, complete("c2 put dinner milk via dev3"))
	for height := 17; height <= 28; height++ {
		pic := network.New(r.points[0].World).Layout(r.view(), 120, height)
		screen := paint(pic, false).String()
		if !strings.Contains(screen, "lunch: ") && !strings.Contains(screen, "lunch on dev2 dev3 dev4") {
			t.Errorf("got\n%s\nwant the versions of lunch, or its replicas", screen)
		}

		hasFreeLine := cardOf(pic, "c2").Y < cardOf(pic, "dev1").Y-1
		for _, card := range pic.Cards {
			if hasFreeLine && hasReplicaCards(pic) && strings.HasPrefix(string(card.Host), "dev") {
				wantNoText(t, linesOf(pic, card.Host), "lunch on", "more key", "omit")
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
		wantText(t, linesOf(pic, "dev3"), "city: ", "2 siblings", key+": ")
	}
}

func TestCountOfSiblingsDoesNotComeBetweenThem(t *testing.T) {
	r := playAll(t, replicasHeader(4), []string{"call c1 put city Oslo via dev1"}, complete("c2 put city Marrakesh via dev4"),
		complete("c1 put pet hamster via dev2"), complete("c2 get city via dev3"))
	wantText(t, linesOf(r.net.Layout(r.view(), 100, 17), "dev2"), "Marrakesh [0 0 0 1]  Oslo [1 0 0 0]")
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

func TestTableStaysWhereCardsWouldLoseAVersion(t *testing.T) {
	r := playAll(t, replicasHeader(5), []string{"call c1 put lunch blueberry via dev1"}, complete("c2 put lunch strawberry via dev5"))
	for _, size := range storePictures {
		pic := r.net.Layout(r.view(), size[0], size[1])
		if got, want := hasReplicaCards(pic), size[0] > 80; got != want {
			t.Errorf("at %v: has cards = %v, want %v:\n%s", size, got, want, paint(pic, false))
		}
		wantText(t, linesOf(pic, "dev3"), "blueberry  [", "strawberry [", "0]", "1]")
	}
}

func TestReplicaCardsLeaveAClientItsSecondLine(t *testing.T) {
	r := playAll(t, replicasHeader(5), []string{"call c1 put lunch internationalisation via dev1"},
		complete("c2 put lunch uncharacteristically via dev5"), complete("c1 get lunch via dev2"))
	wantText(t, linesOf(r.net.Layout(r.view(), 110, 23), "c1"), "internationalisation", "uncharacteristically")
}

func TestRunningStoreChangesToTheTableAtMostOnce(t *testing.T) {
	p := presets.Protocols().Find("quorum")
	cfg := play(t, replicasHeader(5)).last.World.System().Config()
	for _, size := range storePictures {
		c := startCluster(t, p, cfg)
		hadCards := true
		for second := range 120 {
			switch second {
			case 10:
				c.inject("partition dev1 dev2 dev3 c1")
			case 70:
				c.inject("heal")
			}
			c.advance(time.Second)

			pic := c.net.Layout(c.view(), size[0], size[1])
			if hasReplicaCards(pic) && (!hadCards || findCutCard(pic) != "") {
				t.Fatalf("at %v after %d s: the cards have returned, or cut a value:\n%s", size, second, paint(pic, false))
			}
			hadCards = hasReplicaCards(pic)
		}
	}
}

func TestCardWithSeveralKeysSaysOfWhichItIsNoReplica(t *testing.T) {
	r := playAll(t, "protocol: quorum\nparams: {nodes: 5}", complete("c1 put basket figs via dev2"),
		complete("c2 put shelf oats via dev3"), []string{"call c1 get basket via dev2"})
	pic := r.net.Layout(r.view(), 132, 26)
	wantText(t, linesOf(pic, "dev5"), "shelf: oats", "not a replica of basket")
}
