package history

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"

	"synod/engine"
	"synod/engine/enginetest"
	"synod/engine/timeline"
	"synod/internal/testenv"
	"synod/ui/internal/picture/diagram"
	"synod/ui/internal/picture/diagram/cells"
)

const stripHeight = 8

// playPaxos returns the run of Paxos with the given header lines and steps, which "; " may separate.
func playPaxos(t *testing.T, header, steps string) []*timeline.Point {
	t.Helper()
	return playScript(t, "synod: 1\nprotocol: paxos\n"+header+"---\n"+strings.ReplaceAll(steps, "; ", "\n"))
}

func stripAt(line []*timeline.Point) View { return View{At: last(line)}.InStrip(StripOf(line[0])) }

// ballotsInTurn returns the steps in which two proposers take turns to complete a ballot for each value.
func ballotsInTurn(values ...string) (steps string) {
	for i, value := range values {
		steps += fmt.Sprintf("call P%d propose %s; until flight() == 0; ", 1+i%2, value)
	}
	return steps
}

func TestStripKeepsThePromisesBesideTheVotes(t *testing.T) {
	line := playPaxos(t, "", "call P1 propose plum; deliver all prepare; deliver all promise; crash A1; crash A2; deliver P1>A3 accept; drop all accept")
	for _, w := range []int{80, 120} {
		expect(t, drawIn(stripAt(line), w, stripHeight), "promises votes", "A1▼ ┏━ promised was down", "A3 promised accepted plum",
			"promise quorum failed", "!own value")
	}

	line = playPaxos(t, "", "call P1 propose plum; drop P1>A3; deliver all prepare; deliver all promise; drop P1>A3")
	expect(t, drawIn(stripAt(line), 120, stripHeight), "A3 ⊘ lost ⊘ lost")
}

func TestStripHasTwoLanesForAsLongAsAllBallotsFit(t *testing.T) {
	values := []string{"pear", "fig", "tea", "jam", "kiwi"}
	for w, most := range map[int]int{80: 2, 100: 3, 120: 3, 140: 4} {
		picture := drawIn(stripAt(playPaxos(t, "", ballotsInTurn(values[:most]...))), w, stripHeight)
		if got := strings.Count(picture, "votes"); got != most {
			t.Errorf("%d columns: got %d ballots with two lanes, want %d:\n%s", w, got, most, picture)
		}

		picture = drawIn(stripAt(playPaxos(t, "", ballotsInTurn(values[:most+1]...))), w, stripHeight)
		expect(t, picture, "ballot 1.P1", "ballot 1.P2", "!votes", "!earlier", "!more")
	}
}

// findLaneStarts returns the x of each lane's title, by ballot.
func findLaneStarts(v View, w int) map[string][]int {
	starts := map[string][]int{}
	for _, e := range Of(v).Place(cells.Ruler, w, stripHeight).Placed {
		if e.Text == "promises" && e.Y < stripHeight-1 || e.Text == "votes" {
			starts[e.Key] = append(starts[e.Key], e.X)
		}
	}
	return starts
}

func TestStripMovesOnlyForANewBallot(t *testing.T) {
	for _, values := range [][]string{{"pear", "fig", "tea"}, {"x", "lychee", "y"}, {"a", "梨と林檎", "b"}} {
		line := playPaxos(t, "", ballotsInTurn(values...))
		for _, w := range []int{120, 140} {
			var before map[string][]int
			for i := 1; i < len(line); i++ {
				v := stripAt(line[:i+1])
				starts := findLaneStarts(v, w)
				if len(starts) == 0 || (len(starts) == len(before) && !maps.EqualFunc(starts, before, slices.Equal)) {
					t.Fatalf("step %d: got lanes at %v, want %v:\n%s", i, starts, before, drawIn(v, w, stripHeight))
				}
				before = starts
			}
		}
	}
}

func TestStripLinesCellsUpWithTheirHeadings(t *testing.T) {
	v := stripAt(playPaxos(t, "", ballotsInTurn("pear", "fig", "tea")))
	starts := findLaneStarts(v, 120)
	for _, e := range Of(v).Place(cells.Ruler, 120, stripHeight).Placed {
		continuesLine := e.Text == e.Key || strings.HasPrefix(e.Text, "(")
		if e.Kind != diagram.Stroke && e.Key != "" && !continuesLine && !slices.Contains(starts[e.Key], e.X) {
			t.Errorf("got %q at %d, want it at one of %v:\n%s", e.Text, e.X, starts[e.Key], drawIn(v, 120, stripHeight))
		}
	}
}

func TestBallotFailsOnlyWhenItCannotGetItsQuorum(t *testing.T) {
	const proposed = "call P1 propose pear; deliver all prepare; deliver all promise; "
	const preempted = proposed + "call P2 propose fig; deliver P2>A1; deliver P2>A2; "
	for _, c := range []struct{ header, steps, want string }{
		{"", proposed, "!failed"},
		{"", proposed + "deliver P1>A1; drop P1>A2", "!failed"},
		{"", proposed + "crash A1; crash A2", "!failed"},
		{"", proposed + "partition P1", "!failed"},
		{"", proposed + "dup P1>A1; drop P1>A1; drop P1>A2", "!failed"},
		{"", proposed + "drop P1>A1; drop P1>A2", "failed"},
		{"", preempted, "failed"},
		{"off: [check-promise]\n", preempted, "!failed"},
		{"off: [persist-promise]\n", preempted, "!failed"},
	} {
		line := playPaxos(t, c.header, c.steps)
		expect(t, drawIn(View{At: last(line)}, 160, 16), c.want, "!not chosen")
		expect(t, drawIn(stripAt(line), 120, stripHeight), c.want, "!not chosen")
	}
}

func TestStripOfRandomRunsFitsAndNeverChoosesAFailedBallot(t *testing.T) {
	faults := engine.Menu{Crashes: 2, Drops: 2, Dups: 1, Cuts: 1, Bounds: []engine.Bound{{Limit: "ballots", N: 3}}}
	for _, s := range testenv.Sample(t, []enginetest.Setup{{}, {Network: engine.SentSet}, {Off: "persist-promise"}, {Off: "prepare-first"}, {Settings: "hosts=true"}}, 3) {
		s.Menu, s.Calls = faults, "P1 propose pear, P2 propose pomegranate, P1 propose plum"
		var failed []string
		forRandomRuns(t, "paxos", s, 70, func(line []*timeline.Point) {
			if len(line) == 1 {
				failed = nil
			}

			v := stripAt(line)
			for _, w := range []int{80, 100, 120} {
				checkLayout(t, v, w, stripHeight)
			}
			for _, column := range Of(v).chart.Table.Columns {
				foot := column.Steady[0].Lanes[1].Foot.String()
				if foot == "failed" {
					failed = append(failed, column.Key)
				} else if slices.Contains(failed, column.Key) {
					t.Errorf("got the foot %q under %s, which had failed", foot, column.Key)
				}
			}
		})
	}
}

func TestVotesFromSeveralBallotsAreTheCauseOfAWrongAnswer(t *testing.T) {
	expect(t, draw(View{At: last(playPreset(t, "two-values-learned")), Terse: true}),
		"The votes for pear are from different ballots: 1.P1 (A2) and 2.P1 (A3).", "!highest reported")
}

// unheardVote is a run in which P2 proposes lime without a promise from A1, the only acceptor that has voted.
const unheardVote = "call P1 propose mango; deliver all prepare; deliver all promise; deliver P1>A1; drop all accept; " +
	"call P2 propose lime; deliver all prepare; deliver A2>P2; deliver A3>P2; "

func TestStripSaysWhyAReportedVoteIsNotCounted(t *testing.T) {
	for steps, want := range map[string]string{
		"":              "reports mango (too late)",
		"deliver A1>P2": "reports mango (too late)",
		"crash P2":      "reports mango (sent to P2▼)",
		"drop A1>P2":    "report of mango lost",
	} {
		for _, w := range []int{80, 120} {
			expect(t, drawIn(stripAt(playPaxos(t, "", unheardVote+steps)), w, stripHeight), "promises votes", "proposes lime", want)
		}
	}
}

func TestCrowdedStripStillExplainsAVoteThatSeemsIgnored(t *testing.T) {
	line := playPaxos(t, "", unheardVote+"deliver A1>P2; fire P2 retry")
	for w := 80; w <= 140; w += 10 {
		expect(t, drawIn(stripAt(line), w, stripHeight), "mango (too late)")
	}
}

func TestStripNamesTheBallotsOfCompetingReports(t *testing.T) {
	line := playPaxos(t, "", unheardVote+"deliver P2>A3; fire P2 retry; deliver P2>A1 prepare; deliver P2>A3 prepare")
	for _, w := range []int{110, 115, 120} {
		expect(t, drawIn(stripAt(line), w, stripHeight), "reports 1.P1 mango", "reports 1.P2 lime")
	}
}

func TestStripSetsAWarningApartFromTheProposal(t *testing.T) {
	expect(t, drawIn(stripAt(playPreset(t, "votes-ignored")), 120, stripHeight), "proposes apple (ignores pear)")
}
