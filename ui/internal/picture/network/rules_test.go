package network_test

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"synod/engine"
	"synod/internal/testenv"
	"synod/paxos"
	"synod/presets"
	"synod/ui/internal/picture/network"
)

// These tests apply the rules for every picture to scenarios, to running clusters with faults, and to partitions.

// findBrokenRule describes the first rule that a picture of a state breaks, or returns "".
func findBrokenRule(pic *network.Picture, v *network.View) string {
	w := v.At.State()
	return cmp.Or(findSecondLabel(pic, v), findCrossedWall(pic, w), findUncountedOmission(pic), findVoteWithoutBallot(pic, w))
}

// findSecondLabel describes a link that has two labels in one direction, although nothing moves.
func findSecondLabel(pic *network.Picture, v *network.View) string {
	labels := map[*network.Route]network.Line{}
	for _, c := range pic.Chips {
		if !c.Labelled || v.Running {
			continue
		}
		if other := labels[c.Route]; other != nil {
			return fmt.Sprintf("%q and %q are on one link", other, c.Line)
		}
		labels[c.Route] = c.Line
	}
	return ""
}

// listCutOff returns the hosts whose cards say that they are cut off.
func listCutOff(pic *network.Picture) (hosts []engine.HostID) {
	for _, card := range pic.Cards {
		if slices.ContainsFunc(card.Texts, func(t network.Text) bool { return strings.Contains(t.Line.String(), "✂") }) {
			hosts = append(hosts, card.Host)
		}
	}
	return hosts
}

// findCrossedWall describes a working link that passes through a wall, or a partition that is shown twice.
func findCrossedWall(pic *network.Picture, w *engine.World) string {
	if pic.Walls != nil && listCutOff(pic) != nil {
		return "the partition has both a wall and marks"
	}

	isWall := map[[2]int]bool{}
	for _, wall := range pic.Walls {
		isWall[[2]int{wall.X, wall.Y}] = wall.Style == network.Danger // any other is a preview
	}
	for _, l := range pic.Links {
		if l.From == "" || w.Cut(l.From, l.To) || w.Cut(l.To, l.From) {
			continue
		}
		for _, at := range l.Path {
			if x, y := at.Cell(); isWall[[2]int{x, y}] {
				return fmt.Sprintf("the link from %s to %s crosses the wall at %d,%d", l.From, l.To, x, y)
			}
		}
	}
	return ""
}

var omissionCount = regexp.MustCompile(`\d+ more|\+\d+`)

// findUncountedOmission describes a card that leaves something out without saying so.
func findUncountedOmission(pic *network.Picture) string {
	for _, card := range pic.Cards {
		isCount := func(t network.Text) bool { return omissionCount.MatchString(t.Line.String()) }
		if card.Hidden+card.HiddenKeys > 0 && !slices.ContainsFunc(card.Texts, isCount) {
			return string(card.Host) + " does not count what it leaves out"
		}
	}
	return ""
}

// findVoteWithoutBallot describes a Promise whose label has the reported value without its ballot.
func findVoteWithoutBallot(pic *network.Picture, w *engine.World) string {
	for _, c := range pic.Chips {
		promise, isPromise := c.Messages[0].Body.(paxos.Promise)
		if !isPromise || !promise.Voted.Cast() || len(c.Messages) > 1 {
			continue
		}
		text := c.Line.String()
		if strings.Contains(text, promise.Voted.Value) && !strings.Contains(text, w.Protocol().Named(promise.Voted.Ballot.String())) {
			return fmt.Sprintf("%q lacks the vote's ballot", text)
		}
	}
	return ""
}

// Each default cluster is split in two in every possible way, and then runs on.
func TestEveryPartitionIsShownOnceAndTruly(t *testing.T) {
	type split struct {
		protocol *engine.Protocol
		side     []string
	}
	var splits []split
	for _, name := range []string{"paxos", "quorum", "raft", "multi-paxos"} {
		p := presets.Protocols().Find(name)
		hosts := startCluster(t, p, p.Play).line.Cursor().World.System().HostNames()
		for set := 1; set < 1<<(len(hosts)-1); set++ {
			s := split{protocol: p}
			for i, host := range hosts {
				if set>>i&1 == 1 {
					s.side = append(s.side, host)
				}
			}
			splits = append(splits, s)
		}
	}

	for _, s := range testenv.Sample(t, splits, 12) {
		c := startCluster(t, s.protocol, s.protocol.Play)
		c.advance(4 * time.Second)
		c.inject("partition " + strings.Join(s.side, " "))
		for frame := range 6 {
			v := c.view()
			v.Running = frame%2 == 1
			for _, size := range [][2]int{{80, 17}, {100, 23}, {116, 31}, {121, 51}} {
				pic := c.net.Layout(v, size[0], size[1])
				defect := cmp.Or(findDefect(pic, v.At.World), findBrokenRule(pic, v))
				if pic.Walls == nil && listCutOff(pic) == nil {
					defect = "the partition is not shown"
				}
				if defect != "" {
					t.Fatalf("%s, %v apart, at %v: %s\n%s", s.protocol.Name, s.side, size, defect, paint(pic, false))
				}
			}
			c.advance(1700 * time.Millisecond)
		}
	}
}

func TestLinkListsItsMessagesInOrder(t *testing.T) {
	r := playScenario(t, "fifo-broadcast")
	v := r.viewAt(13)
	v.Next = v.At.Children()[0].Choice
	wantText(t, linesOf(r.net.Layout(v, 80, 17), "p3"), "PROPOSAL, COMMIT, SYNC reply ▶▶")
}

func TestNothingLooksLostThatIsNot(t *testing.T) {
	for _, c := range []struct {
		scenario string
		step     int
		want     []string
	}{
		{"etcd-leader-loss", 14, []string{"pear: committed, not applied yet"}},
		{"longest-log-wins", 22, []string{"tx4★", "tx5✗", "but disputed"}},
		{"unclean-election", 16, []string{"m1★", "m2✗", "committed, but lost"}},
		{"gfs-slow-clock", 8, []string{"clock 1", "clock 2"}},
		{"reconfiguration", 12, []string{"config(S3, S4, S5)"}},
	} {
		r := playScenario(t, c.scenario)
		wantText(t, paint(r.net.Layout(r.viewAt(c.step), 80, 17), false).String(), c.want...)
	}
}

func TestCardCountsTheKeysThatItLeavesOut(t *testing.T) {
	var choices []string
	for _, key := range []string{"a", "b", "c", "d", "e", "f"} {
		choices = append(choices, "call c1 put "+key+" tea via dev1", "deliver c1>dev1", "deliver dev1>c1")
	}
	r := play(t, "protocol: quorum\nparams: {w: 1}", choices...)

	card := cardOf(network.New(r.points[0].World).Layout(r.view(), 80, 17), "dev1")
	shown := 0
	for _, text := range card.Texts {
		shown += strings.Count(text.Line.String(), "tea")
	}
	if shown+card.HiddenKeys != 6 {
		t.Errorf("got %d keys shown and %d counted, want 6 in all", shown, card.HiddenKeys)
	}
}

func TestStoreNamesItsRolesAndItsEmptyReplicas(t *testing.T) {
	wantText(t, play(t, "protocol: quorum").rowsScreen(), "c1 client", "dev1 replica", "empty")
	wantText(t, play(t, fiveNodesHeader).rowsScreen(), "CLIENT", "REPLICAS", "empty")
}

func TestASCIIHasNoCrownAndCountsInDigits(t *testing.T) {
	r := play(t, raftHeader, raftElection[:3]...)
	v := r.view()
	v.ASCII = true
	screen := paint(r.net.Layout(v, 70, 17), true).String()
	wantText(t, screen, " leader", "acks 1")
	wantNoText(t, screen, "W leader", "o.")
}

func TestCalmPictureDrawsEvenAbandonedMessages(t *testing.T) {
	for scenario, step := range map[string]int{"no-first-phase": 3, "one-vote-decides": 7, "hdfs-pipeline-recovery": 16} {
		r := playScenario(t, scenario)
		v := r.viewAt(step)
		v.Abandoned = func(*engine.Message) bool { return true }
		if pic := r.net.Layout(v, 80, 17); pic.Undrawn != nil {
			t.Errorf("%s: got %d messages only counted, want all drawn:\n%s", scenario, len(pic.Undrawn), paint(pic, false))
		}
	}
}
