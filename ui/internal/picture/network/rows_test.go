package network_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"synod/engine"
	"synod/presets"
	"synod/ui/internal/picture/network"
)

// These tests read the rows of an 80x24 terminal without colours and without a caption.

const (
	fiveServersHeader = "protocol: raft\nparams: {servers: 5, clients: 1}"
	fiveNodesHeader   = "protocol: quorum\nparams: {nodes: 5, clients: 2, n: 3, r: 2, w: 2, stand-in: fallback}\nnames: {dev1: A, dev2: B, dev3: C, dev4: D, dev5: E}"
)

func (r *playedRun) rowsScreen() string { return paint(r.net.Layout(r.view(), 80, 17), false).String() }

// linesOf returns the lines of a picture in which a host has its card, with the lanes in front of it.
func linesOf(pic *network.Picture, host engine.HostID) string {
	card := cardOf(pic, host)
	return strings.Join(strings.Split(paint(pic, false).String(), "\n")[card.Y:card.Y+card.H], "\n")
}

func TestSplitVoteShowsTalliesAndWhoIsDenied(t *testing.T) {
	r := play(t, fiveServersHeader, "fire S2 election", "fire S3 election", "deliver S2>S4 vote", "deliver S4>S2 voted", "deliver S3>S4 vote")
	pic := r.net.Layout(r.view(), 80, 17)
	wantText(t, linesOf(pic, "S2"), "S2 candidate · term 1", "votes 2, needs 3")
	wantText(t, linesOf(pic, "S3"), "votes 1, needs 3", "━━━━━━━━━━")
	wantText(t, linesOf(pic, "S4"), "voted for S2", "✗ denies S3: has voted for S2", "◀ ✗ vote denied")
	wantText(t, linesOf(pic, "S5"), "RequestVote term 1 ▶")
}

func TestOverwrittenEntryStaysBelowItsSuccessor(t *testing.T) {
	r := play(t, raftHeader+"\nstart: [\"S1 log a@1 fig@1\", \"S2 log a@1 rice@2\", \"S3 log a@1 rice@2\", S1 term 2, S2 term 2, S3 term 2, S2 leads]",
		"fire S2 beat", "deliver S2>S1 append", "deliver S1>S2 appended", "deliver S2>S1 append")
	lines := strings.Split(linesOf(r.net.Layout(r.view(), 80, 12), "S1"), "\n")
	column := func(line, text string) int {
		before, _, _ := strings.Cut(line, text)
		return network.Width(before)
	}
	if !strings.Contains(lines[2], "was fig t1") || column(lines[1], "▏rice t2") != column(lines[2], " was fig t1") {
		t.Errorf("got\n%s\nwant \"was fig t1\" below rice", strings.Join(lines, "\n"))
	}
}

func TestNewLeaderShowsWhatWasReported(t *testing.T) {
	r := play(t, "protocol: multi-paxos\nparams: {servers: 3, clients: 2, candidates: 3, window: 4}",
		"fire S1 lead", "deliver S1>A2 prepare", "deliver A2>S1 promise", "call c1 put x fig", "deliver c1>S1", "call c2 put y pear", "deliver c2>S1",
		"deliver S1>A2 accept 1.S1/2", "crash S1", "fire S3 lead", "deliver S3>A2 prepare", "deliver A2>S3 promise")
	pic := r.net.Layout(r.view(), 80, 17)
	wantText(t, linesOf(pic, "S3"), "▏no-op   ▏y=pear", "▏1.S3    ▏1.S3", "slot 1 ●○",
		"slot 1: no vote, a gap: proposes no-op", "slot 2: highest vote y=pear 1.S1 by S2")
	wantText(t, linesOf(pic, "S2"), "1.S1", "Accept slots 1, 2")
	wantNoText(t, paint(pic, false).String(), "quorum")
}

func TestPartitionShowsLineAndBothLeaders(t *testing.T) {
	r := play(t, raftHeader, append(raftElection[:3:3], "partition S1", "fire S2 election", "deliver S2>S3 vote", "deliver S3>S2 voted")...)
	pic := r.net.Layout(r.view(), 80, 17)
	wantText(t, linesOf(pic, "S1"), "♛ leader · term 1")
	wantText(t, linesOf(pic, "S2"), "♛ leader · term 2")
	wantText(t, r.rowsScreen(), "━ partition ━")
	wantText(t, statusText(r.net, r.view()), "S1 and S2 think they lead")
}

func TestLongLogsKeepTheirFirstConflictInView(t *testing.T) {
	logOf := func(term int) string {
		var entries []string
		for index := 1; index <= 40; index++ {
			if index < 25 {
				entries = append(entries, fmt.Sprintf("v%d@1", index))
			} else {
				entries = append(entries, fmt.Sprintf("w%d@%d", index, term))
			}
		}
		return strings.Join(entries, " ")
	}
	r := play(t, raftHeader+fmt.Sprintf("\nstart: [\"S1 log %s\", \"S2 log %s\", S1 term 3, S2 term 3]", logOf(2), logOf(3)), "fire S3 election")
	wantText(t, r.rowsScreen(), "index …25      …37", "40\n", "▏w25 ", "▏w40 ", "▏term 2", "▏term 3")
}

func TestManyServersKeepTheirLogsAndTerms(t *testing.T) {
	p := presets.Protocols().Find("raft")
	for _, servers := range []int{7, 9} {
		c := startCluster(t, p, withSetting(p.Play, "servers", fmt.Sprint(servers)))
		c.advance(20 * time.Second)
		pic := c.net.Layout(&network.View{At: c.line.Cursor()}, 80, 16)
		for i := range servers {
			wantText(t, linesOf(pic, engine.HostID(fmt.Sprint("S", i+1))), "term 1", "▏pear  t1")
		}
	}
}

func TestHashRingShowsReplicasAndFallback(t *testing.T) {
	r := play(t, fiveNodesHeader, "crash dev3", "call dev2 suspect dev3", "call c1 put lunch soup via dev2", "deliver c1>dev2", "deliver dev2>dev5 put")
	pic := r.net.Layout(r.view(), 80, 17)
	wantText(t, paint(pic, false).String(), "HASH RING", "◆ lunch", "replicas B ✗C D", "fallback E")
	wantText(t, linesOf(pic, "dev1"), "not a replica")
	wantText(t, linesOf(pic, "dev5"), "fallback · hint for C", "soup")
	wantText(t, paint(r.net.Layout(r.view(), 56, 33), false).String(), "◆ lunch → B ✗C D → fallback E")

	isBraille := func(r rune) bool { return r > 0x2800 && r <= 0x28ff }
	v := r.view()
	v.UsesBoxDrawing = true
	if !strings.ContainsFunc(r.rowsScreen(), isBraille) || strings.ContainsFunc(paint(r.net.Layout(v, 80, 17), false).String(), isBraille) {
		t.Error("want the ring in braille unless box characters are asked for")
	}
}

func TestHashRingShowsWhatMovesToANewNode(t *testing.T) {
	scenario, _ := presets.Find("virtual-nodes")
	r := playScript(t, scenario.Script)
	pic := r.net.Layout(r.view(), 80, 17)
	wantText(t, paint(pic, false).String(), "17% moved to F")
	if !slices.ContainsFunc(pic.Links, func(l network.Link) bool { return !l.Square && l.Style == network.Good }) {
		t.Error("got no lit arc, want those of F")
	}
}

func TestThreeSiblingsFitARow(t *testing.T) {
	r := play(t, strings.Replace(fiveNodesHeader, "clients: 2", "clients: 3", 1),
		"call c1 put lunch soup via dev2", "deliver c1>dev2", "call c2 put lunch pasta via dev3", "deliver c2>dev3", "call c3 put lunch rice via dev4", "deliver c3>dev4",
		"deliver dev2>dev4 put", "deliver dev3>dev4 put")
	card := cardOf(r.net.Layout(r.view(), 80, 17), "dev4")
	wantText(t, fmt.Sprint(card.Texts), "soup", "pasta", "rice")
}

func TestServersWithAllRolesKeepTheAcceptorsRows(t *testing.T) {
	r := play(t, "protocol: paxos\nparams: {proposers: 5, acceptors: 5, learners: 5, hosts: true}", "call P1 propose pear", "deliver P1>A2 prepare")
	pic := r.net.Layout(r.view(), 80, 17)
	for _, host := range []engine.HostID{"S1", "S2", "S5"} {
		wantText(t, linesOf(pic, host), "promised", "accepted")
	}
}

func TestSelectedMessageToALearnerIsOnItsLink(t *testing.T) {
	r := play(t, paxosHeader, pearChosen...)
	for _, sender := range []engine.HostID{"A1", "A2"} {
		v := r.view()
		v.Next = parseChoice(t, "deliver "+string(sender)+">L1 accepted")
		pic := r.net.Layout(v, 80, 16)
		wantText(t, linesOf(pic, sender), "Accepted 1.P1 pear ▶▶")
		chip := pic.Chips[slices.IndexFunc(pic.Chips, func(c network.Chip) bool { return c.Route.From == sender && c.Route.To == "L1" })]
		if x, y := chip.Route.Path[0].Cell(); x+1 != chip.X || y != chip.Y {
			t.Errorf("%s's link starts at %d,%d, want it at the arrowhead:\n%s", sender, x, y, paint(pic, false))
		}
	}
}

func TestNewRequestClearsTheQuorumsOfTheLastOne(t *testing.T) {
	put := []string{"call c1 put lunch soup via dev2", "deliver c1>dev2", "deliver dev2>dev3 put", "deliver dev3>dev2 putack", "deliver dev2>c1"}
	wantText(t, play(t, fiveNodesHeader, put...).rowsScreen(), "write quorum")
	if got := play(t, fiveNodesHeader, append(put, "call c2 put lunch rice via dev4")...).rowsScreen(); strings.Contains(got, "quorum") {
		t.Errorf("got the first put's quorum during the second:\n%s", got)
	}
}

func TestRequestsNameTheirSenderOnlyAmongRivals(t *testing.T) {
	const header = fiveServersHeader + "\nstart: [S2 log a@1, S3 log a@1, S2 term 1, S3 term 1]"
	wantNoText(t, play(t, header, "fire S3 election").rowsScreen(), "S3's")
	wantText(t, play(t, header, "fire S2 election", "fire S3 election").rowsScreen(), "S3's vote? t2 last 1 (t1)")

	// S2 is still a candidate, although none of its requests is in flight.
	r := play(t, header, "fire S2 election", "drop S2>S1", "drop S2>S3", "drop S2>S4", "drop S2>S5", "fire S3 election")
	wantText(t, r.rowsScreen(), "S3's vote?")
}
