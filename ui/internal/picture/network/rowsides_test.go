package network_test

import (
	"slices"
	"testing"
	"time"

	"synod/engine"
	"synod/presets"
	"synod/ui/internal/picture/network"
)

func TestStarIsOnlyOnTheCommittedEntry(t *testing.T) {
	r := play(t, raftHeader, append(raftElection[:3:3], "partition S1", "fire S2 election", "deliver S2>S3 vote", "deliver S3>S2 voted",
		"deliver S2>S3 append", "deliver S3>S2 appended")...)
	pic := r.net.Layout(r.view(), 80, 17)
	wantText(t, linesOf(pic, "S1"), "no-op¹ ≠ committed")
	wantText(t, linesOf(pic, "S2"), "no-op²★")
	wantText(t, linesOf(pic, "S3"), "no-op²☆")
	wantNoText(t, r.rowsScreen(), "1★", "¹★", "¹☆")

	covered := r.view()
	covered.Covers = true
	wantNoText(t, paint(r.net.Layout(covered, 80, 17), false).String(), "≠", "²☆")
}

func TestHealthyLogsHaveStarsAndNoConflict(t *testing.T) {
	for _, name := range []string{"raft", "multi-paxos", "zab", "pmmc", "write-all"} {
		p := presets.Protocols().Find(name)
		c := startCluster(t, p, p.Play)
		c.advance(25 * time.Second)
		screen := paint(c.net.Layout(c.view(), 120, 30), false).String()
		wantText(t, screen, "★")
		wantNoText(t, screen, "≠")
	}
}

func TestPartitionIsALineOrNamesTheSides(t *testing.T) {
	adjacent := play(t, fiveServersHeader, "partition c1 S1 S2 | S3 S4 S5")
	wantText(t, linesOf(adjacent.net.Layout(adjacent.view(), 80, 17), "S2"), " partition: S1 S2 cut off ")
	wantNoText(t, linesOf(adjacent.net.Layout(adjacent.view(), 80, 17), "S1"), "cut off")
	wantNoText(t, adjacent.rowsScreen(), "side")

	apart := play(t, fiveServersHeader, "partition S2 S4 | c1 S1 S3 S5")
	pic := apart.net.Layout(apart.view(), 80, 17)
	for host, want := range map[engine.HostID]string{"c1": "S1's side", "S1": "side S1 S3 S5", "S2": "side S2 S4", "S4": "side S2 S4", "S5": "side S1 S3 S5"} {
		wantText(t, linesOf(pic, host), want)
	}
	if pic.Walls != nil {
		t.Errorf("got a line, want none:\n%s", apart.rowsScreen())
	}
}

func TestInterleavedAcceptorsNameTheirSides(t *testing.T) {
	r := play(t, "protocol: paxos\nparams: {proposers: 2, acceptors: 5}", "partition A1 A3 A4")
	pic := r.net.Layout(r.view(), 80, 17)
	for host, want := range map[engine.HostID]string{"P1": "side A2 A5", "A2": "side A2 A5", "A3": "side A1 A3 A4"} {
		wantText(t, cardOf(pic, host).Footer.Line.String(), want)
	}
}

func TestMessageDoesNotCrossThePartition(t *testing.T) {
	r := play(t, fiveServersHeader, "fire S1 election", "partition S1")
	v := r.view()
	v.Next = parseChoice(t, "drop S1>S4 vote")
	pic := r.net.Layout(v, 80, 17)
	wantText(t, linesOf(pic, "S1"), "S1→S4:")
	if slices.ContainsFunc(pic.Chips, func(c network.Chip) bool { return c.Y > pic.Walls[len(pic.Walls)-1].Y }) {
		t.Errorf("got a message beyond the line:\n%s", paint(pic, false))
	}
}

func TestReplyLostAtAPartitionIsOnALane(t *testing.T) {
	r := play(t, fiveServersHeader, "fire S1 election", "deliver S1>S3", "partition S1", "drop S3>S1")
	wantText(t, linesOf(r.net.Layout(r.view(), 80, 17), "S3"), "S3→S1: vote granted lost ╌")
}

func TestClientAboveThePartitionSaysWhomItCannotReach(t *testing.T) {
	r := play(t, fiveServersHeader, "partition S1 S2")
	wantText(t, r.rowsScreen(), "S3's side")
	wantText(t, r.screen(r.view()), "cannot reach S1 S2")
}

func TestIsolatedServerIsEnclosed(t *testing.T) {
	for _, server := range []string{"S1", "S3"} {
		r := play(t, fiveServersHeader, "partition "+server)
		pic := r.net.Layout(r.view(), 80, 17)
		wantText(t, linesOf(pic, engine.HostID(server)), " ┃ ", " ┗━", "partition: "+server+" cut off")
		wantText(t, r.rowsScreen(), " ┏━━━")
		wantNoText(t, r.rowsScreen(), "side", "cannot reach")
	}
}
