package network_test

import (
	"slices"
	"testing"
	"time"

	"synod/engine"
	"synod/internal/testenv"
	"synod/ui/internal/picture/network"
)

// isProposal reports whether a message is an Accept, or an AppendEntries that has entries.
func isProposal(m engine.Envelope) bool {
	body, declares := m.Body.(engine.ChipBody)
	return declares && (m.Kind == "accept" || m.Kind == "append") && body.Chip().Payload != nil
}

// listProposals returns the proposals that are in flight.
func listProposals(w *engine.World) []engine.Envelope {
	return slices.DeleteFunc(slices.Clone(w.Flight()), func(m engine.Envelope) bool { return !isProposal(m) })
}

// step takes the next event of the simulation.
func (c *cluster) step() {
	e, ok, err := c.sim.Next()
	if !ok || err != nil {
		c.t.Fatalf("got no next event (%v), want one", err)
	}
	c.take(e)
}

func TestProposalsOfACrashedLeaderStayInThePicture(t *testing.T) {
	var moments []time.Duration
	for second := range 24 {
		moments = append(moments, time.Duration(5+second)*time.Second)
	}

	for _, protocol := range []string{"multi-paxos", "raft"} {
		for _, size := range testenv.Sample(t, []string{"3", "5"}, 2) {
			t.Run(protocol+"/"+size, func(t *testing.T) {
				for _, moment := range testenv.Sample(t, moments, 8) {
					c := startSizedCluster(t, protocol, size)
					c.advance(moment)
					for len(listProposals(c.line.Cursor().World)) == 0 {
						c.step()
					}
					c.crashAndFollowProposals()
				}
			})
		}
	}
}

// crashAndFollowProposals crashes the sender of the proposals in flight, and checks each step until all have arrived.
func (c *cluster) crashAndFollowProposals() {
	w := c.line.Cursor().World
	leader := listProposals(w)[0].From
	c.inject("crash " + string(w.System().HostOf(leader)))

	for ; ; c.step() {
		proposals := slices.DeleteFunc(listProposals(c.line.Cursor().World), func(m engine.Envelope) bool { return m.From != leader })
		if len(proposals) == 0 {
			return
		}

		for _, v := range c.listViews()[:2] { // running and paused
			for _, size := range [][2]int{{80, 17}, {120, 28}} {
				pic := c.net.Layout(v, size[0], size[1])
				for _, m := range proposals {
					if !showsProposal(pic, v, m) {
						c.t.Fatalf("step %d, running: %v: got no %s to %s:\n%s", v.At.Step, v.Running, m.Kind, m.To, paint(pic, false))
					}
				}
			}
		}
	}
}

// showsProposal reports whether a message's link has a label for a proposal. While time runs, a dot will do.
func showsProposal(pic *network.Picture, v *network.View, m engine.Envelope) bool {
	isAlike := func(drawn engine.Envelope) bool {
		return drawn.From == m.From && drawn.To == m.To && isProposal(drawn)
	}
	return slices.ContainsFunc(pic.Chips, func(c network.Chip) bool {
		return (c.Labelled || v.Running) && slices.ContainsFunc(c.Messages, isAlike)
	})
}

// playElectionAfterCrash returns the view of an election that starts while the crashed leader's entries are in flight.
func playElectionAfterCrash(t *testing.T, header string) (*playedRun, *network.View) {
	const start = "\nstart: [S1 log -@1, S2 log -@1, S3 log -@1, S1 leads]"
	r := play(t, header+start, "call c1 append fig", "deliver c1>S1", "crash S1", "fire S2 election")
	v := r.view()
	v.Before = r.last.Parent.World
	return r, v
}

func TestCrashedLeaderLeavesThePictureToAQuestionAboutTheElection(t *testing.T) {
	r, v := playElectionAfterCrash(t, fiveServersHeader)
	v.HasOpenQuestion = true
	pic := r.net.Layout(v, 80, 14)
	for _, c := range pic.Chips {
		if c.Route.From != "S2" || c.Y != cardOf(pic, c.Route.To).Y {
			t.Fatalf("got %q in row %d, want only S2's requests, each at its receiver's name:\n%s", c.Line, c.Y, paint(pic, false))
		}
	}
}

func TestEntryOfACrashedLeaderNamesItsSenderDuringAnElection(t *testing.T) {
	r, v := playElectionAfterCrash(t, raftHeader)
	wantText(t, linesOf(r.net.Layout(v, 80, 14), "S2"), "S1's Append fig")
}
