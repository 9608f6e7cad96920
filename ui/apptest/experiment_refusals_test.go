package apptest

import (
	"regexp"
	"strings"
	"testing"
	"time"

	"synod/internal/testenv"
	"synod/ui/tui"
)

// overtaken leaves P1 in Phase 2 with five acceptors, of which A4 and A5 have promised P2's higher ballot.
const overtaken = "call P1 propose oak; deliver P1>A1; deliver P1>A2; deliver P1>A3; deliver A1>P1; deliver A2>P1; deliver A3>P1; " +
	"call P2 propose elm; deliver P2>A4; deliver P2>A5; "

func TestAcceptorsRefuseBallotsAndNotValues(t *testing.T) {
	withIdleCluster(t, "paxos acceptors=5", overtaken+"deliver P1>A4 accept", func(p *program) {
		p.resize(160, 45).expect("A4 refuses to vote in ballot 1.P1.", "✗ 1.P1").expectNot("✗ oak")
	})
}

func TestRefusalThatPutsTheQuorumOutOfReachSaysSo(t *testing.T) {
	for _, config := range testenv.Sample(t, []string{"paxos acceptors=5", "paxos acceptors=5 nacks=true"}, 2) {
		withIdleCluster(t, config, overtaken+"deliver P1>A4 accept", func(p *program) {
			p.expectNot("cannot get").runCommands("deliver P2>A3", "deliver P1>A3 accept").expectWrapped("P1 cannot get its quorum now")
		})
	}
}

func TestRefusalWithANackStillSaysHowBallotsCompare(t *testing.T) {
	const outbid = "call P2 propose elm; deliver P2>A1; deliver P2>A2; call P1 propose oak; deliver P1>A1; deliver P1>A2"
	withIdleCluster(t, "paxos nacks=true", outbid, func(p *program) {
		p.expectWrapped("Ballots compare by round, then by proposer.").expectWrapped("P1 cannot get its quorum now.")
	})
}

func TestRefusalOfANumberedBallotMentionsNoRounds(t *testing.T) {
	p, refusals := openPresetWith(t, 80, 24, "wikipedia-duel", Options{Layout: "presenter"}), 0
	for range 60 {
		if text := presenterText(p.press("l").screenText()); strings.Contains(text, "by round") {
			t.Fatalf("got %q, want no rounds where a ballot is one number", text)
		} else if strings.Contains(text, "is not higher") {
			refusals++
		}
	}
	if refusals == 0 {
		t.Error("got no refusal of an equal number, want one")
	}
}

func TestShortenedRefusalKeepsItsConsequence(t *testing.T) {
	experiment(t, "paxos opening=round", tui.Simulation{Seed: 872, Clients: true}, func(p *program) {
		p.resize(120, 35).playFromStart("call P2 propose elm; deliver P2>A1; deliver P2>A2; call P1 propose oak; deliver P1>A1; deliver P1>A2")
		p.expectWrapped("is lower. P1 cannot get its quorum now.")
	})
}

func TestQuorumIsNotOutOfReachIfAReplyMayCountTwice(t *testing.T) {
	const outbid = "call P2 propose elm; deliver P2>A1; deliver P2>A2; call P1 propose oak; deliver P1>A3; deliver P1>A1"
	withIdleCluster(t, "paxos -count-once", outbid, func(p *program) {
		p.expectWrapped("so P1 waits for its timer").expectNot("cannot get")
	})
}

func TestLowerBallotIsCalledLower(t *testing.T) {
	for config, want := range map[string][2]string{
		"paxos":                          {"1.P1 < 1.P2", "1.P1 is lower."},
		"paxos answer=always":            {"1.P1 < 1.P2", "1.P1 is lower."},
		"paxos notation=dotted":          {"1.1 < 1.2", "1.1 is lower."},
		"paxos notation=1.P1:10,1.P2:11": {"10 < 11", "10 is lower."},
	} {
		withIdleCluster(t, config, "call P1 propose oak; call P2 propose elm; deliver P2>A1; deliver P1>A1", func(p *program) {
			p.expect(want[0]).expectWrapped(want[1])
		})
	}
}

func TestBallotThatReadsLikeThePromiseIsNotCalledLower(t *testing.T) {
	const lines = `protocol: paxos
params: {notation: "1.P1:7 1.P2:7"}
---
call P1 propose oak
call P2 propose elm
deliver P2>A1
deliver P1>A1
`
	openOwnScript(t, lines).stepTo(4).expectWrapped("promised ballot 7, and 7 is not higher.").expect("7 ≤ 7")
}

func TestOpeningCallsOnlyAPromiseWithAVoteAReport(t *testing.T) {
	promise := regexp.MustCompile(`(A\d) promises (?:ballot )?1\.P2`)
	experiment(t, "paxos acceptors=5 opening=round", tui.Simulation{Seed: 3, Clients: true}, func(p *program) {
		p.wait(time.Minute).press("space", "g")
		emptyPromises, isReported := 0, false
		for range 40 {
			m := promise.FindStringSubmatch(p.press("right").captionText())
			if m != nil && !p.hasVoted(m[1]) {
				emptyPromises++
				p.expect("It has no vote to report.").expectNot("This time")
			}
			isReported = isReported || strings.Contains(p.captionText(), "This time")
		}
		if emptyPromises == 0 || !isReported {
			t.Errorf("got %d promises without a vote, and a report = %v; want both", emptyPromises, isReported)
		}
	})
}

func TestOpeningNamesEveryAcceptorThatPromises(t *testing.T) {
	experiment(t, "paxos opening=round", tui.Simulation{Seed: 222, Clients: true}, func(p *program) {
		p.advanceUntil("P2's promises are told", func() bool { return strings.Contains(p.captionText(), "A1, A2 and A3 promise ballot 1.P2.") })
		p.expectWrapped("votes to report: A1 and A2 have accepted pear")
	})
}

func (p *program) hasVoted(acceptor string) bool {
	for vote := range p.world().Facts().Of("vote") {
		if string(vote.Node) == acceptor {
			return true
		}
	}
	return false
}

func TestDroppingSeveralRepliesDoesNotSayAlreadyUnable(t *testing.T) {
	const voted = overtaken + "drop P1>A4 accept; drop P1>A5 accept; deliver P1>A1 accept; deliver P1>A2 accept; deliver P1>A3 accept; "
	withIdleCluster(t, "paxos acceptors=5", voted+"drop all *>P1", func(p *program) {
		p.expectWrapped("P1 cannot get its quorum.").expectNot("already unable")
	})
}

func TestBlockedClusterGetsItsCuresAsAlternatives(t *testing.T) {
	for _, c := range []struct{ config, commands, want string }{
		{"paxos acceptors=5", "partition A1 A2 | A3 A4 A5; crash A4", "Heal the network, or restart A4."},
		{"quorum", "partition A | B C; crash C", "Heal the network, or restart C."},
		{"raft servers=3", "crash S3; partition S1", "Heal the network, or restart S3."},
	} {
		withIdleCluster(t, c.config, c.commands, func(p *program) {
			p.resize(160, 45).expectWrapped(c.want).expectNot("would be enough")
		})
	}

	withIdleCluster(t, "quorum", "cut A B; crash A; crash B; crash C", func(p *program) {
		p.resize(160, 45).expectWrapped("Heal the network, and restart A and B.")
	})
}

func TestStoreWithoutNodesNeedsOnlyAQuorumRestarted(t *testing.T) {
	const three = "crash A; crash B; crash C"
	for _, c := range []struct{ config, commands, want string }{
		{"quorum", three, "Restarting A and B would be enough."},
		{"quorum r=3 w=3", three, "Restart A, B and C."},
		{"quorum r=3 w=1", three, "Restart A, B and C."},
		{"quorum r=1 w=2", three, "Restarting A and B would be enough."},
		{"quorum nodes=4 stand-in=fallback", three + "; crash D", "Restarting A and B would be enough."},
		{"quorum r=1 w=1", three, "Restart A, B or C."},
		{"quorum nodes=5", three + "; crash D; crash E", "Restarting B and C would be enough."},
	} {
		withIdleCluster(t, c.config, c.commands, func(p *program) { p.resize(160, 45).expectWrapped(c.want) })
	}
}
