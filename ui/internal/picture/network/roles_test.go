package network_test

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"synod/engine"
	"synod/internal/testenv"
	"synod/presets"
	"synod/ui/internal/picture/diagram"
	"synod/ui/internal/picture/network"
)

// listRoles returns the text of each coordinator's card, from the top.
func listRoles(pic *network.Picture) (texts []string) {
	for _, card := range pic.Cards {
		if card.IsRole {
			texts = append(texts, textOf(card))
		}
	}
	return texts
}

// wantRole checks that a picture has one coordinator's card, with some texts.
func wantRole(t *testing.T, pic *network.Picture, wanted ...string) {
	t.Helper()
	roles := listRoles(pic)
	if len(roles) != 1 {
		t.Fatalf("got %d coordinators, want 1:\n%s", len(roles), paint(pic, false))
	}
	wantText(t, roles[0], wanted...)
}

// putViaB is a put that D and A acknowledge. Its messages to C and E stay in flight.
var putViaB = []string{"call c1 put hat red via dev2", "deliver c1>dev2", "deliver dev2>dev4", "deliver dev4>dev2",
	"deliver dev2>dev1", "deliver dev1>dev2"}

func TestCoordinatorKeepsTheNamesOfItsQuorumUntilTheNextRequest(t *testing.T) {
	late := []string{"deliver dev2>c1", "deliver dev2>dev3", "deliver dev3>dev2"}
	r := playAll(t, replicasHeader(5), putViaB, late, []string{"call c1 get hat via dev3"})
	for step, want := range map[int][]string{
		1:  {"B as coordinator", "nothing from c1"},
		2:  {"acks ●○○ B\n"},
		4:  {"acks ●●○ B D\n"},
		6:  {"acks ●●● A B D\n", "answered ok"},
		9:  {"B as coordinator", "acks ●●● A B D\n"},
		10: {"C as coordinator", "nothing from c1"},
	} {
		v := &network.View{At: r.points[step]}
		wantRole(t, r.net.Layout(v, 80, 17), want...)
		v.UnmarkSteps() // as while a picker is open
		wantRole(t, r.net.Layout(v, 80, 17), want...)
	}
}

func TestCoordinatorSaysHowItsRequestHasEnded(t *testing.T) {
	for want, ending := range map[string][]string{
		"timed out":          {"fire dev2 timeout", "deliver dev2>c1"},
		"forgot the request": {"crash dev2", "restart dev2"},
	} {
		r := playAll(t, replicasHeader(5), putViaB[:4], ending)
		wantRole(t, r.net.Layout(r.view(), 80, 17), "acks ●●○ B D\n", want)
	}
}

func TestHintIsNotNamedAmongTheAcks(t *testing.T) {
	const header = "protocol: quorum\nparams: {nodes: 5, versions: lww, stand-in: hint}\nmenu: {crashes: any}"
	r := playAll(t, header, []string{"crash dev2"}, complete("c1 put lunch red via dev1"), // lunch is on dev2, dev3 and dev4
		[]string{"fire dev1 timeout", "call c1 put lunch blue via dev1", "deliver c1>dev1"})
	wantRole(t, r.net.Layout(r.view(), 120, 28), "acks ○○\n", "not counted: dev1")
}

func TestCoordinatorCountsItsOwnAckButNotItsHint(t *testing.T) {
	const header = "protocol: quorum\nparams: {nodes: 5, versions: lww, stand-in: hint}\nmenu: {crashes: any}"
	r := playAll(t, header, []string{"crash dev2"}, complete("c1 put lunch red via dev3"),
		[]string{"fire dev3 timeout", "call c1 put lunch blue via dev3", "deliver c1>dev3"})
	wantRole(t, r.net.Layout(r.view(), 200, 50), "not counted: dev3 (hint for dev2)")
}

func TestReplyNamesItsCoordinatorIfThereAreTwo(t *testing.T) {
	r := playAll(t, replicasHeader(5), putViaB[:3], []string{"call c2 put hat blue via dev1", "deliver c2>dev1"})
	wantText(t, linesOf(r.net.Layout(r.view(), 80, 17), "dev4"), "◀ ack to B")
}

func TestSiblingsShareALineBeforeTheirCardOpens(t *testing.T) {
	r := playBlindPuts(t, 5, "tea", "soup")
	wantText(t, linesOf(r.net.Layout(r.view(), 120, 17), "dev3"), "lunch: soup [0 1 0 0 0]  tea [1 0 0 0 0]", "╰─")
}

func TestOneCrashDoesNotLookLikeTwo(t *testing.T) {
	for steps, crossedCards := range map[int]int{4: 2, 6: 1} { // before and after the quorum
		screen := playAll(t, replicasHeader(5), putViaB[:steps], []string{"crash dev2"}).rowsScreen()
		if strings.Count(screen, "down") != 1 || strings.Count(screen, "╳") != 4*crossedCards {
			t.Errorf("got\n%s\nwant one node that is down, and %d crossed cards", screen, crossedCards)
		}
	}
}

func TestMovingPutKeepsItsVector(t *testing.T) {
	c := startCluster(t, presets.Protocols().Find("quorum"), play(t, replicasHeader(5)).last.World.System().Config())
	c.sim.Clients = false
	c.inject("call c2 put hat beige via dev1")

	places := map[int]bool{}
	for range 40 {
		c.advance(100 * time.Millisecond)
		for _, chip := range c.net.Layout(c.view(), 80, 17).Chips {
			if chip.Messages[0].Kind == "put" && chip.Messages[0].To == "dev2" {
				wantText(t, chip.Line.String(), "put beige [1 0 0 0 0]")
				places[chip.X] = true
			}
		}
	}
	if len(places) < 4 {
		t.Errorf("the label had %d places, want at least 4", len(places))
	}
}

func TestLocalViewHasACoordinatorOnlyWhileItsNodeHasTheRequest(t *testing.T) {
	r := playAll(t, replicasHeader(5), putViaB)
	for _, test := range []struct {
		viewer      engine.NodeID
		step, roles int
	}{{"dev2", 1, 0}, {"dev2", 4, 1}, {"dev2", 6, 0}, {"dev4", 4, 0}, {"c1", 4, 0}} {
		v := &network.View{At: r.points[test.step], LocalView: &diagram.LocalView{Node: test.viewer}}
		if pic := r.net.Layout(v, 80, 17); len(listRoles(pic)) != test.roles {
			t.Errorf("%s at step %d: want %d coordinators, got\n%s", test.viewer, test.step, test.roles, paint(pic, false))
		}
	}
}

func TestReadListsItsRepliesAndTheirResult(t *testing.T) {
	r := playAll(t, replicasHeader(5), putViaB, []string{"deliver dev2>c1", "call c1 get hat via dev3", "deliver c1>dev3",
		"deliver dev3>dev1", "deliver dev1>dev3", "deliver dev3>dev4", "deliver dev4>dev3"})
	for _, size := range storePictures {
		wantRole(t, r.net.Layout(r.view(), size[0], size[1]),
			"replies ●●● A C D", "A D: red [0 1 0 0 0]", "C: nothing", "red wins: C had none")
	}
}

func TestBlockingRepairDoesNotCallACurrentReplicaRepaired(t *testing.T) {
	header := strings.Replace(replicasHeader(5), "w: 3", "w: 3, repair: before", 1)
	r := playAll(t, header, putViaB, []string{"deliver dev2>c1", "call c1 get hat via dev1", "deliver c1>dev1",
		"deliver dev1>dev3", "deliver dev3>dev1", "deliver dev1>dev4", "deliver dev4>dev1"})
	wantRole(t, r.net.Layout(r.view(), 80, 17), "in sync ●●○ A D")
}

func TestCoordinatorsDecisionAndTimerAreOnItsOwnCard(t *testing.T) {
	r := playAll(t, replicasHeader(5), putViaB[:4], []string{"fire dev2 timeout"})
	wantRole(t, r.net.Layout(r.view(), 80, 17), "timeout: 2 of 3 acks")

	before := &network.View{At: r.last.Parent, Next: r.last.Choice}
	wantRole(t, r.net.Layout(before, 80, 17), "▶▶ timeout")
}

func TestNodeThatForwardsAPutIsNotCalledItsCoordinator(t *testing.T) {
	const header = "protocol: quorum\nparams: {nodes: 5}"
	ring := play(t, header, "call c1 get hat").last.World.HashRing()
	outsider := slices.DeleteFunc([]engine.NodeID{"dev1", "dev2", "dev3", "dev4", "dev5"}, func(id engine.NodeID) bool {
		return slices.Contains(ring.Replicas, id)
	})[0]

	r := play(t, header, fmt.Sprint("call c1 put hat red via ", outsider), "deliver all", "deliver all")
	for step, want := range map[int]string{1: string(outsider) + " as proxy", 2: "has forwarded it", 3: string(ring.Replicas[0]) + " as coordinator"} {
		wantRole(t, r.net.Layout(&network.View{At: r.points[step]}, 120, 28), want)
	}
}

func TestNoCardMovesWhenACoordinatorAppears(t *testing.T) {
	r := playAll(t, replicasHeader(5), putViaB, complete("c2 get hat via dev5"))
	for _, size := range storePictures {
		idle := r.net.Layout(&network.View{At: r.points[0]}, size[0], size[1])
		if len(idle.Cards) != 7 || idle.Links != nil {
			t.Fatalf("got a card or a link for a coordinator before any request:\n%s", paint(idle, false))
		}

		pic := r.net.Layout(r.view(), size[0], size[1])
		if moved := findMovedCard(idle, pic); moved != "" || len(listRoles(pic)) != 2 {
			t.Errorf("%s, or a coordinator is missing:\n%s", moved, paint(pic, false))
		}
	}
}

func TestRequestsFlyRightAndRepliesLeft(t *testing.T) {
	r := playAll(t, replicasHeader(5), putViaB[:3])
	pic := r.net.Layout(r.view(), 80, 17)
	wantText(t, linesOf(pic, "dev1"), "put red [0 1 0 0 0] ▶")
	wantText(t, linesOf(pic, "dev2"), "same node")
	wantText(t, linesOf(pic, "dev4"), "◀ ack", "put red [0 1 0 0 0] ▸")
}

func TestClickOnACoordinatorMeansItsNode(t *testing.T) {
	r := playAll(t, replicasHeader(5), putViaB)
	pic := r.net.Layout(r.view(), 80, 17)
	role := pic.Cards[slices.IndexFunc(pic.Cards, func(c network.Card) bool { return c.IsRole })]
	if got := paint(pic, false).TargetAt(role.X+3, role.Y+1); got != (network.Target{Host: "dev2"}) {
		t.Errorf("got the target %v, want the node dev2", got)
	}
}

func TestBlockedAndLostMessagesNameTheirReceivers(t *testing.T) {
	r := play(t, replicasHeader(5), "partition dev1 dev2 c1", "call c1 put hat red via dev1", "deliver c1>dev1", "drop dev1>dev4",
		"call c2 get hat via dev2")
	for step, wanted := range map[int][]string{3: {"put red to C D E ✂"}, 4: {"put red to D lost", "put red to C E"}, 5: {"get hat to B", "✂"}} {
		pic := r.net.Layout(&network.View{At: r.points[step]}, 80, 17)
		wantText(t, paint(pic, false).String(), wanted...)
		if defect := findLabelBeyondWall(pic); defect != "" || len(listRoles(pic)) != 1 {
			t.Errorf("step %d: %s, or a request that cannot arrive has a coordinator:\n%s", step, defect, paint(pic, false))
		}
	}
}

// findLabelBeyondWall describes a label that a wall separates from the start of its link, or returns "".
func findLabelBeyondWall(pic *network.Picture) string {
	isBlocked := map[[2]int]bool{}
	for _, wall := range pic.Walls {
		isBlocked[[2]int{wall.X, wall.Y}] = true
	}
	for _, card := range pic.Cards { // a wall passes behind them
		for i := range card.W * card.H {
			isBlocked[[2]int{card.X + i%card.W, card.Y + i/card.W}] = true
		}
	}
	right := cardOf(pic, "dev1").X

	for _, c := range pic.Chips {
		start := slices.IndexFunc(c.Route.Path, func(at network.Point) bool {
			x, y := at.Cell()
			return !isBlocked[[2]int{x, y}]
		})
		if !c.Labelled || start < 0 || isBlocked[[2]int{c.X, c.Y}] { // the last is on the short link of a client, in the wall
			continue
		}

		x, y := c.Route.Path[start].Cell()
		isReached := map[[2]int]bool{}
		for open := [][2]int{{x, y}}; len(open) > 0; open = open[1:] {
			at := open[0]
			if at[0] >= 0 && at[0] < right && at[1] >= 0 && at[1] < pic.H && !isBlocked[at] && !isReached[at] {
				isReached[at] = true
				open = append(open, [2]int{at[0] - 1, at[1]}, [2]int{at[0] + 1, at[1]}, [2]int{at[0], at[1] - 1}, [2]int{at[0], at[1] + 1})
			}
		}
		if !isReached[[2]int{c.X, c.Y}] {
			return fmt.Sprintf("%q is beyond the wall", c.Line)
		}
	}
	return ""
}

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

func TestEverySplitOfAStoreIsDrawnTruly(t *testing.T) {
	for nodes := 4; nodes <= 6; nodes++ {
		hosts := append([]string{"dev1", "dev2", "dev3", "dev4", "dev5", "dev6"}[:nodes], "c1") // c2 is on the other side
		var sets []int
		for members := 1; members < 1<<len(hosts); members++ {
			sets = append(sets, members)
		}

		for _, members := range testenv.Sample(t, sets, 78) {
			side := slices.DeleteFunc(slices.Clone(hosts), func(h string) bool { return members>>slices.Index(hosts, h)&1 == 0 })
			replicas := members &^ (1 << nodes)
			areClientsTogether, isFirstWithTop := replicas == members, replicas&(replicas+1) == 0

			r := playSplit(t, nodes, side)
			for _, size := range storePictures {
				for _, at := range r.points[1:] {
					pic := r.net.Layout(&network.View{At: at}, size[0], size[1])
					problem := cmp.Or(findCrossedWall(pic, at.World), findDefect(pic, at.World))
					switch {
					case pic.Walls == nil && listCutOff(pic) == nil:
						problem = "the partition has neither a wall nor marks"
					case !hasReplicaCards(pic):
					case pic.Walls == nil && (areClientsTogether || isFirstWithTop):
						problem = "the partition has no wall"
					default:
						problem = cmp.Or(problem, findLabelBeyondWall(pic), findBorrowedWire(pic, at.World))
					}
					if problem != "" {
						t.Fatalf("%d nodes, partition %v, step %d: %s:\n%s", nodes, side, at.Step, problem, paint(pic, false))
					}
				}
			}
		}
	}
}

// findUnmarkedArrival describes the label of a delivered message that looks like one in flight, or returns "".
func findUnmarkedArrival(pic *network.Picture) string {
	for _, m := range pic.Marks {
		text := m.Line.String()
		if m.Target.Peer != "" && strings.ContainsAny(text, "▸◂↑↓") && listFilledSpans(m.Line) != nil {
			return fmt.Sprintf("%q has arrived, but is filled", text)
		}
	}
	return ""
}

// findBorrowedWire describes a handoff in the row of a coordinator's link, or a blocked message in the row of a working
// link. It returns "" if there is none.
func findBorrowedWire(pic *network.Picture, w *engine.World) string {
	right := cardOf(pic, "dev1").X
	for _, c := range pic.Chips {
		isHandoff := strings.HasPrefix(c.Messages[0].Kind, "handoff")
		isBlocked := w.Cut(c.Route.From, c.Route.To) && c.X > cardOf(pic, "c1").X+cardOf(pic, "c1").W

		for _, l := range pic.Links {
			isOfCoordinator := l.Trunk != "side" && l.Trunk != "stub"
			if !hasReplicaCards(pic) {
				isOfCoordinator, isBlocked = strings.HasPrefix(string(l.From), "c") || strings.HasPrefix(string(l.To), "c"), false
			}
			isWorking := l.From != "" && !w.Cut(l.From, l.To)
			isInRow := slices.ContainsFunc(l.Path, func(at network.Point) bool {
				x, y := at.Cell()
				return x == right-1 && y == c.Y
			})
			if c.Labelled && isInRow && isOfCoordinator && (isHandoff || (isBlocked && isWorking)) {
				return fmt.Sprintf("%q is on the link from %s to %s", c.Line, l.From, l.To)
			}
		}
	}
	return ""
}

func TestRunningStoreWithFaultsIsDrawnTruly(t *testing.T) {
	testenv.NeedLong(t, "it draws every frame of long runs")
	settings := []string{"n: 5, r: 3, w: 3", "n: 5, r: 3, w: 3, versions: lww, stand-in: hint", "stand-in: fallback, ring: riak"}
	faults := [][]string{
		{"partition dev1 dev2 c1", "heal"}, {"crash dev2", "restart dev2"}, {"partition dev2 dev4", "heal"},
		{"cut c1 dev1", "heal"}, {"cut dev1 dev3", "heal"}, {"partition dev3 dev4 dev5 c1", "heal"},
	}

	handoffs := 0
	for i, params := range settings {
		for _, fault := range faults {
			header := "protocol: quorum\nparams: {nodes: 5, " + params + "}\nmenu: {crashes: any, cuts: any, drops: any}"
			c := startCluster(t, presets.Protocols().Find("quorum"), play(t, header).last.World.System().Config())
			first := map[string]*network.Picture{} // by size and by the rows of the walls
			for frame := range 80 {
				if frame%40 == 3+i {
					c.inject(fault[frame/40])
				}
				c.advance(900 * time.Millisecond)

				for _, v := range c.listViews() {
					for _, size := range storePictures[:3] {
						pic := c.net.Layout(v, size[0], size[1])
						if !hasReplicaCards(pic) {
							if defect := findBorrowedWire(pic, v.At.World); defect != "" {
								t.Fatalf("%s, %s, frame %d: %s:\n%s", params, fault[0], frame, defect, paint(pic, false))
							}
							continue
						}
						layout := fmt.Sprint(size, countWallRows(pic))
						first[layout] = cmp.Or(first[layout], pic)
						if slices.ContainsFunc(pic.Chips, func(c network.Chip) bool { return c.Messages[0].Kind == "handoff" }) {
							handoffs++
						}

						w := v.At.World
						defect := cmp.Or(findDefect(pic, w), findCrossedWall(pic, w), findPassedCut(pic, v), findLabelBeyondWall(pic),
							findUnmarkedArrival(pic), findBorrowedWire(pic, w), findMovedCard(first[layout], pic))
						if defect != "" {
							t.Fatalf("%s, %s, frame %d: %s:\n%s", params, fault[0], frame, defect, paint(pic, false))
						}
					}
				}
			}
		}
	}
	if handoffs == 0 {
		t.Error("got no frame with a handoff")
	}
}
