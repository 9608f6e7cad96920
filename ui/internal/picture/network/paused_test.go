package network_test

import (
	"fmt"
	"regexp"
	"slices"
	"testing"

	"synod/engine"
	"synod/internal/testenv"
	"synod/presets"
	"synod/ui/internal/picture/network"
)

// layOutPaused returns the picture of a paused cluster in a window of 80×24.
func (c *cluster) layOutPaused() *network.Picture {
	v := c.view()
	v.Running = false
	if next, exists, _ := c.sim.Next(); exists {
		v.Next = next.Choice
	}
	return c.net.Layout(v, 80, 17)
}

func startLog(t *testing.T, protocol, servers string, seed uint64) *cluster {
	p := presets.Protocols().Find(protocol)
	c := startCluster(t, p, withSetting(p.Play, "servers", servers))
	c.sim.Seed = seed
	return c
}

// stepThroughLogs visits the frames of both logs: untouched, with a crash, and with a partition.
func stepThroughLogs(t *testing.T, servers string, seed uint64, visit func(*cluster, *network.Picture)) {
	for _, protocol := range []string{"multi-paxos", "raft"} {
		for _, faults := range []map[int]string{nil, {40: "crash S1", 80: "restart S1"}, {40: "partition S1", 80: "heal"}} {
			c := startLog(t, protocol, servers, seed)
			for step := range 120 {
				if line := faults[step]; line != "" {
					c.inject(line)
				} else {
					c.step()
				}
				visit(c, c.layOutPaused())
			}
		}
	}
}

// findMisplacedDot describes the first dot that is off its wire or touches a label, or returns "".
func findMisplacedDot(pic *network.Picture) string {
	for _, dot := range pic.Chips {
		touches := func(t network.Text) bool {
			return t.Y == dot.Y && (t.X == dot.X+dot.Line.Width() || t.X+t.Line.Width() == dot.X)
		}
		isUnderDot := func(at network.Point) bool {
			x, y := at.Cell()
			return x == dot.X && y == dot.Y
		}

		switch {
		case dot.Labelled:
		case !slices.ContainsFunc(dot.Route.Path, isUnderDot):
			return fmt.Sprintf("%q is off its wire", dot.Line)
		case slices.ContainsFunc(pic.Links, func(l network.Link) bool {
			return l.Trunk != dot.Route.Trunk && slices.ContainsFunc(l.Path, isUnderDot)
		}):
			return fmt.Sprintf("%q is on another wire", dot.Line)
		case slices.ContainsFunc(pic.Chips, func(c network.Chip) bool { return c.Labelled && touches(c.Text) }),
			slices.ContainsFunc(pic.Marks, func(m network.Mark) bool { return m.Target.Peer != "" && touches(m.Text) }):
			return fmt.Sprintf("%q touches a label", dot.Line)
		}
	}
	return ""
}

var olderTotal = regexp.MustCompile(`\d older message`)

// findFalseAge describes the first drawn message that is as old as one that the total calls older, or returns "".
func findFalseAge(pic *network.Picture) string {
	for _, chip := range pic.Chips {
		for _, drawn := range chip.Messages {
			isNoOlder := func(counted engine.Envelope) bool { return counted.Sent >= drawn.Sent }
			if slices.ContainsFunc(pic.Undrawn, isNoOlder) && len(listMarks(pic, olderTotal)) > 0 {
				return fmt.Sprintf("the total is not older than %q", chip.Line)
			}
		}
	}
	return ""
}

func TestPausedLogsKeepTheirMessages(t *testing.T) {
	for servers, maxPercent := range map[string]float64{"3": 3, "5": 20} {
		var counted, inFlight int
		for seed := range uint64(testenv.Pick(1, 8)) {
			stepThroughLogs(t, servers, 101+seed, func(c *cluster, pic *network.Picture) {
				w := c.line.Cursor().State()
				counted += len(pic.Undrawn)
				inFlight += w.InFlight()
				if problem := findMisplacedDot(pic) + findFalseAge(pic); problem != "" && !t.Failed() {
					t.Errorf("%s in\n%s", problem, paint(pic, false))
				}
			})
		}

		got := 100 * float64(counted) / float64(inFlight)
		t.Logf("%s servers: %.1f %% of %d messages are only counted", servers, got, inFlight)
		if got > maxPercent {
			t.Errorf("with %s servers, got %.1f %%, want at most %v %%", servers, got, maxPercent)
		}
	}
}

func TestDropHidesNoOtherMessage(t *testing.T) {
	c := startLog(t, "raft", "5", 3)
	for range 15 {
		c.step()
	}
	for range 3 {
		c.inject(c.line.Cursor().State().Flight()[0].Choice(engine.DropMsg).Line())
		if pic := c.layOutPaused(); pic.Undrawn != nil {
			t.Fatalf("got\n%s\nwant every message drawn", paint(pic, false))
		}
	}
}

func TestContestedElectionShowsBothCandidatesRequests(t *testing.T) {
	c := startLog(t, "raft", "3", 12)
	for range 8 {
		c.step()
		if pic := c.layOutPaused(); pic.Undrawn != nil {
			t.Fatalf("got\n%s\nwant every message drawn", paint(pic, false))
		}
	}
}
