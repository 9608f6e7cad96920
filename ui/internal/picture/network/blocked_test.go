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
	"synod/ui/internal/picture/network"
)

// findPassedCut describes a message or a link that looks as if it got through a cut, or returns "".
func findPassedCut(pic *network.Picture, v *network.View) string {
	w := v.At.State()
	for _, l := range pic.Links {
		if l.From == "" || !w.Cut(l.From, l.To) {
			continue
		}
		if passesWall(pic, l.Path) {
			return fmt.Sprintf("the link from %s to %s passes the wall", l.From, l.To)
		}
		if l.Weight > network.Idle && touches(cardOf(pic, l.To).Rect, l.Path[len(l.Path)-1]) {
			return fmt.Sprintf("the cut link from %s is lit up to %s", l.From, l.To)
		}
	}

	for _, c := range pic.Chips {
		text := c.Line.String()
		isBright := func(s network.Span) bool {
			return !slices.Contains([]network.Style{network.Muted, network.Select}, s.Style.Role()) && s.Text != "✂"
		}
		switch isCut := w.Cut(c.Route.From, c.Route.To); {
		case !isCut && strings.Contains(text, "✂"):
			return fmt.Sprintf("%q is on a working link", text)
		case !isCut, v.Running && !c.Labelled: // a dot moves up to the cut
		case !strings.ContainsAny(text, "✂‖") || slices.ContainsFunc(c.Line, isBright):
			return fmt.Sprintf("%q is on a cut link, but is bright or has no scissors", text)
		}
	}
	return ""
}

func touches(card network.Rect, at network.Point) bool {
	x, y := at.Cell()
	return card.X <= x && x < card.X+card.W && card.Y <= y && y < card.Y+card.H
}

func isWallAt(pic *network.Picture, x, y int) bool {
	return slices.ContainsFunc(pic.Walls, func(w network.Wall) bool { return w.X == x && w.Y == y })
}

// passesWall reports whether a path meets a wall before its last cell.
func passesWall(pic *network.Picture, path network.Path) bool {
	endX, endY := path[len(path)-1].Cell()
	return slices.ContainsFunc(path, func(at network.Point) bool {
		x, y := at.Cell()
		return (x != endX || y != endY) && isWallAt(pic, x, y)
	})
}

// startSizedCluster starts a protocol with a number of servers. A store keeps each key on all of them.
func startSizedCluster(t *testing.T, protocol, size string) *cluster {
	p := presets.Protocols().Find(protocol)
	settings := map[string][]string{"paxos": {"acceptors"}, "quorum": {"nodes", "n"}, "raft": {"servers"}, "multi-paxos": {"servers"}}
	cfg := p.Play
	for _, name := range settings[protocol] {
		cfg = withSetting(cfg, name, size)
	}
	return startCluster(t, p, cfg)
}

// listCuts returns each way to split hosts in two, and a cut of each single link.
func listCuts(hosts []string) (faults []string) {
	for set := 1; set < 1<<(len(hosts)-1); set++ {
		fault := "partition"
		for i, host := range hosts {
			if set>>i&1 == 1 {
				fault += " " + host
			}
		}
		faults = append(faults, fault)
	}
	for i, a := range hosts {
		for _, b := range hosts[:i] {
			faults = append(faults, "cut "+a+" "+b)
		}
	}
	return faults
}

// listViews returns the cluster's present moment running, paused, without a clock, and with its messages numbered.
func (c *cluster) listViews() []*network.View {
	running, paused, picking := c.view(), c.view(), c.view()
	paused.Running, picking.Running = false, false
	if next, ok, _ := c.sim.Next(); ok {
		paused.Next = next.Choice
	}

	flight := running.At.State().Flight()
	for _, m := range flight[:min(len(flight), 5)] {
		picking.Next = m.Choice(engine.DropMsg)
		picking.NumberedChoices = append(picking.NumberedChoices, picking.Next)
	}
	picking.IsPicking, picking.IsSelection = true, true
	return []*network.View{running, paused, {At: running.At}, picking}
}

func TestMessageOnACutLinkNeverSeemsToGetThrough(t *testing.T) {
	for _, protocol := range []string{"paxos", "quorum", "raft", "multi-paxos"} {
		for _, size := range []string{"3", "5"} {
			t.Run(protocol+"/"+size, func(t *testing.T) {
				start := startSizedCluster(t, protocol, size)
				faults := listCuts(start.line.Cursor().World.System().HostNames())
				sample := testenv.EveryNth(t, faults, 13)
				// The moment of a fault depends on its position in the list.
				for _, list := range testenv.PickRows(t, [][]string{sample[:1]}, [][]string{sample, faults}) {
					for i, fault := range list {
						c := startSizedCluster(t, protocol, size)
						c.net = start.net // its arrangements are cached
						c.advance(time.Duration(2+i%9) * 1100 * time.Millisecond)
						c.checkCut(fault)
					}
				}
			})
		}
	}
}

// checkCut injects a fault, and checks the frames from just before it until some seconds later.
func (c *cluster) checkCut(fault string) {
	for frame := range 8 {
		if frame == 1 {
			c.inject(fault)
		}
		for _, v := range c.listViews() {
			for _, size := range [][2]int{{80, 17}, {120, 28}} {
				pic := c.net.Layout(v, size[0], size[1])
				if defect := cmp.Or(findPassedCut(pic, v), findDefect(pic, v.At.World), findMisplacedLabel(pic)); defect != "" {
					c.t.Fatalf("%s, frame %d at %v, running: %v: %s\n%s", fault, frame, size, v.Running, defect, paint(pic, false))
				}
			}
		}
		c.advance(time.Duration(frame) * 400 * time.Millisecond)
	}
}

func TestBlockedMessageSaysSoAndKeepsItsNumber(t *testing.T) {
	r := play(t, paxosHeader, "partition P1 A1", "call P1 propose pear")
	pic := r.net.Layout(r.view(), 80, 17)
	wantText(t, linesOf(pic, "A1"), "Prepare 1.P1 ▶")
	wantText(t, linesOf(pic, "A2"), "Prepare 1.P1 cut off")
	wantText(t, linesOf(pic, "A3"), "Prepare 1.P1 cut off")

	v := r.view()
	v.NumberedChoices = []engine.Choice{parseChoice(t, "drop P1>A1"), parseChoice(t, "drop P1>A2"), parseChoice(t, "drop P1>A3")}
	wantText(t, linesOf(r.net.Layout(v, 80, 17), "A3"), "3 P1's Prepare 1.P1 ✂")
}

func TestTwoCutWiresDoNotJoinUnderTheWall(t *testing.T) {
	r := play(t, fiveAcceptorsHeader, "call P1 propose plum", "deliver P1>A4", "deliver P1>A5", "partition P1 A1 A2")
	for _, size := range [][2]int{{80, 17}, {120, 28}, {160, 36}} {
		pic := r.net.Layout(r.view(), size[0], size[1])
		if pic.Walls == nil {
			t.Fatalf("got no wall:\n%s", paint(pic, false))
		}

		for _, l := range pic.Links {
			x, y := l.Path[len(l.Path)-1].Cell()
			touchesWall := isWallAt(pic, x, y) || isWallAt(pic, x, y-1) || isWallAt(pic, x, y+1)
			isStub := r.last.World.Cut(l.From, l.To) && len(l.Path) > 1
			if isStub && (l.Style != network.Faint || (touchesWall && l.Path[len(l.Path)-2].X == l.Path[len(l.Path)-1].X)) {
				t.Errorf("the cut link from %s to %s is bright, or runs into the wall:\n%s", l.From, l.To, paint(pic, false))
			}
		}
	}
}

func TestHealingRevivesABlockedMessage(t *testing.T) {
	r := play(t, paxosHeader, "partition P1 A1", "call P1 propose pear", "heal")
	screen := paint(r.net.Layout(r.view(), 80, 17), false).String()
	wantNoText(t, screen, "cut off", "✂")
	if got := strings.Count(screen, "Prepare 1.P1 ▶"); got != 3 {
		t.Errorf("got %d Prepares on their way, want 3:\n%s", got, screen)
	}
}

func TestMessagesOnASingleCutLinkSayThatTheyAreCutOffIfThereIsRoom(t *testing.T) {
	r := play(t, paxosHeader, "call P1 propose pear", "deliver P1>A1", "deliver P1>A2", "deliver A1>P1", "cut P1 A3", "deliver A2>P1")
	wantText(t, linesOf(r.net.Layout(r.view(), 80, 17), "A3"), "Accept 1.P1", "pear", "✂")
	wantText(t, linesOf(r.net.Layout(r.view(), 160, 28), "A3"), "Prepare 1.P1, Accept 1.P1 pear ✂")

	r = play(t, paxosHeader, "cut P1 A3", "call P1 propose pear")
	wantText(t, linesOf(r.net.Layout(r.view(), 120, 28), "A3"), "Prepare 1.P1 cut off")
}

func TestBlockedRequestStaysBesideItsClient(t *testing.T) {
	r := play(t, fiveServersHeader, "partition S4 S5", "call c1 append fig via S5")
	pic := r.net.Layout(r.view(), 80, 17)
	wantText(t, linesOf(pic, "c1"), "✂", "append fig to S5")
	wantNoText(t, linesOf(pic, "S5"), "fig")
}

func TestBlockedLabelKeepsItsDetails(t *testing.T) {
	for _, test := range []struct{ fault, label string }{
		{"partition A c1", "put risotto [1 0 0]"},
		{"cut A B", "[1 0 0]"},
	} {
		r := play(t, namedQuorumHeader, test.fault, "call c1 put lunch risotto via A", "deliver c1>A")
		pic := r.net.Layout(r.view(), 80, 17)
		screen := paint(pic, false).String()
		if got := strings.Count(screen, test.label); got != 2 {
			t.Errorf("%s: got %d labels with %q, want 2:\n%s", test.fault, got, test.label, screen)
		}
	}
}

func TestLabelBeyondTheWallNamesItsProposer(t *testing.T) {
	r := play(t, paxosHeader, "partition P1 A1", "call P1 propose pear")
	wantText(t, linesOf(r.net.Layout(r.view(), 100, 17), "A3"), "P1's Prepare 1.P1")
}

func TestBlockedLabelAtACoordinatorKeepsItsEvidence(t *testing.T) {
	const header = "protocol: quorum\nparams: n=4 r=2 w=3"
	r := play(t, header, "call c1 put tram blue via dev1", "deliver c1>dev1", "deliver dev1>dev2", "deliver dev1>dev3", "deliver dev1>dev4",
		"deliver dev2>dev1", "deliver dev3>dev1", "deliver dev4>dev1", "deliver dev1>c1", "partition dev1 dev3 c1",
		"call c2 delete tram via dev2", "call c1 put bus pink via dev1", "deliver c2>dev2", "drop dev2>dev3", "deliver c1>dev1")
	v := r.view()
	v.Next = parseChoice(t, "drop dev2>dev1")
	wantText(t, paint(r.net.Layout(v, 120, 28), false).String(), "put tram 2 values [1 1 0 0] to dev1")
}
