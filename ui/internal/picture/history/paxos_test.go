package history

import (
	"slices"
	"strings"
	"testing"

	"synod/engine"
	"synod/engine/declare/chart"
	"synod/engine/enginetest"
	"synod/engine/timeline"
	"synod/internal/testenv"
	"synod/presets"
	"synod/ui/internal/picture/diagram"
	"synod/ui/internal/picture/diagram/cells"
)

func TestAdoptionLeadsFromTheVoteToTheProposal(t *testing.T) {
	end := last(playPreset(t, "half-accepted"))
	expect(t, draw(View{At: end}), "adopts pear", "wanted apple", "accepted pear ━━━━━▶┏━ reports 1.P1 pear", "promise quorum",
		"Can a later quorum miss pear? No: each contains A1 or A2, which chose it.", "(A1, A2) (A1, A3) (A2, A3)")
	var lit []string
	for _, e := range Of(View{At: end}).Place(cells.Ruler, 80, 16).Placed {
		if e.Tone == diagram.Lit {
			lit = append(lit, e.Text)
		}
	}
	if want := []string{"proposes pear", "adopts pear", "▶"}; !slices.Equal(lit, want) {
		t.Errorf("lit = %q, want %q", lit, want)
	}
}

func TestTwoChosenValuesAreRedWithTheirCause(t *testing.T) {
	for name, texts := range map[string][]string{
		"promise-lost":       {"promised 1st (forgot)", "pear 2nd", "A2 is in both the quorum that chose pear (A1, A2) and the promise quorum of 2.P2 (A2, A3), but accepted pear after its promise", "A2 crashed and forgot its promise of 2.P2"},
		"disk-replaced":      {"A1 crashed and forgot its vote in 1.P1", "did not report that vote"},
		"votes-ignored":      {"ignores", "was told of"},
		"quorums-that-miss":  {"does not overlap the quorum that chose"},
		"most-frequent-wins": {"Reported: 1.P2 apple > 1.P1 pear. P3 takes pear instead"},
		"number-used-twice":  {"was used for two proposals"},
	} {
		line := playPreset(t, name)
		at := line[slices.IndexFunc(line, func(p *timeline.Point) bool { return Of(View{At: p}).Evidence() != nil })]
		expect(t, draw(View{At: at}), append(texts, "✗ Agreement violated")...)
		for _, e := range Of(View{At: at}).Place(cells.Ruler, 80, 16).Placed {
			if e.Tone == diagram.Good {
				t.Errorf("%s: %q is green", name, e.Text)
			}
		}
	}
}

const chosenByTwo = `
call P1 propose pear
deliver P1>A1 prepare
deliver P1>A2 prepare
deliver A1>P1
deliver A2>P1
deliver P1>A1 accept
deliver P1>A2 accept
`

func TestAnswerAboutLaterQuorumsFollowsTheConfiguration(t *testing.T) {
	for _, c := range []struct{ header, more, want string }{
		{"", "", "No: each contains A1 or A2, which chose it."},
		{"", "call P2 propose fig\nuntil flight() == 0", "each contains A1 or A2, which chose it in 1.P1."},
		{"", "crash A1 lose=disk", "Yes: the quorum (A1, A3) need not report it."},
		{"params: quorum1=2 quorum2=2 acceptors=4\n", "", "Yes: the quorum (A3, A4) need not report it."},
		{"off: [persist-vote]\n", "", "not enough with persist-vote off"},
		{"params: acceptors=5 quorum1=2 quorum2=4\n", "deliver P1>A3 accept\ndeliver P1>A4 accept", "No: each contains A1, A2, A3 or A4, which chose it."},
	} {
		expect(t, draw(View{At: last(playScript(t, "synod: 1\nprotocol: paxos\n"+c.header+"---"+chosenByTwo+c.more))}), c.want)
	}
	fromStart := playScript(t, "synod: 1\nprotocol: paxos\nparams: acceptors=5\nstart:\n  - A1 voted 1.P1 fig\n  - A2 voted 1.P1 fig\n  - A4 voted 1.P1 fig\n---\n")
	expect(t, draw(View{At: fromStart[0]}), "★ fig is chosen", "No: each contains A1, A2 or A4, which chose it.")
}

func TestLocalViewAndCoverHideWhatTheNodeCannotKnow(t *testing.T) {
	end := last(playScript(t, "synod: 1\nprotocol: paxos\n---"+chosenByTwo))
	expect(t, draw(View{At: end, HidesGlobalFacts: true}), "accepted pear", "!chosen", "!Can a later")
	expect(t, draw(View{At: end, HasOpenQuestion: true}), "★ pear is chosen", "!Can a later")
	expect(t, draw(View{At: end, Viewer: "P1"}), "promise quorum", "!accepted", "!chosen")
	expect(t, draw(View{At: end, Viewer: "A3"}), "No ballot has begun", "!pear")
	if own := draw(View{At: end, Viewer: "A1"}); strings.Count(own, "accepted pear") != 1 || strings.Contains(own, "quorum") {
		t.Errorf("A1's local view has more than its own vote:\n%s", own)
	}
}

func TestSentencesTellTheTable(t *testing.T) {
	text := strings.Join(Of(View{At: last(playPreset(t, "half-accepted"))}).Sentences(), "\n")
	expect(t, text, "ballot 1.P2, adopts pear, although its client wanted apple. A1: promised and reports 1.P1 pear;", "promise quorum (A1, A2).", "★ pear is chosen (A1, A2).")
}

func TestBallotsAgreeWithRandomRuns(t *testing.T) {
	faults := engine.Menu{Crashes: 2, Drops: 2, Dups: 1, Bounds: []engine.Bound{{Limit: "ballots", N: 3}}}
	disks := faults
	disks.Losses = []string{"disk"}
	setups := []enginetest.Setup{
		{Menu: faults}, {Menu: disks}, {Menu: faults, Network: engine.SentSet}, {Menu: faults, Network: engine.Fifo},
		{Menu: faults, Settings: "acceptors=5 quorum1=4 quorum2=2"}, {Menu: faults, Settings: "hosts=true nacks=true answer=always"},
		{Menu: faults, Settings: "acceptors=4 quorum1=weights,2,1,1,1,need,3 quorum2=weights,2,1,1,1,need,3 contact=quorum"},
		{Menu: faults, Start: "A1 voted 1.P1 fig, A2 promised 1.P2"},
	}
	for _, rule := range presets.Protocols().Find("paxos").Rules {
		if rule.Switch {
			setups = append(setups, enginetest.Setup{Menu: faults, Off: rule.ID})
		}
	}
	for _, s := range testenv.Sample(t, setups, 3) {
		s.Calls = "P1 propose pear, P2 propose apple, P1 propose plum"
		wasProvedSafe := false
		forRandomRuns(t, "paxos", s, 70, func(line []*timeline.Point) {
			c := Of(View{At: last(line)}).chart
			checkVotes(t, line, c.Table)
			checkPromiseQuorum(t, last(line), c.Table)
			checkLayout(t, View{At: last(line)}, 80, 16)
			isSafe := slices.ContainsFunc(c.Notes, func(f chart.Forms) bool { return strings.Contains(f[0].String(), "? No:") })
			wasProvedSafe = len(line) > 1 && last(line).Choice.Kind != "disk" && (wasProvedSafe || isSafe)
			if wasProvedSafe && c.Evidence != nil && s.Menu.Losses == nil {
				t.Error("a second value is chosen, although the history said that no quorum could miss the first")
			}
		})
	}
}

// checkVotes compares the cells with the facts of the run, and each cell's step with the run's.
func checkVotes(t *testing.T, line []*timeline.Point, table *chart.Table) {
	w := last(line).World
	drawn := map[engine.Fact]bool{}
	for _, column := range table.Columns {
		for _, lane := range column.Forms[0].Lanes {
			for k, cell := range lane.Cells {
				id := engine.NodeID(table.Rows[k].Node)
				if c := line[cell.Step].Choice; cell.Step > 0 && w.System().HostOf(c.To) != w.System().HostOf(id) && w.System().HostOf(c.From) != w.System().HostOf(id) {
					t.Errorf("%s's cell %q points to the step %s", id, cell.Text, c.Line())
				}
				value, isVote := strings.CutPrefix(cell.Text[0].Text, "accepted ")
				switch {
				case isVote:
					drawn[engine.Fact{Kind: "vote", Node: id, Key: column.Key, Value: value}] = true
					chosen := engine.Fact{Kind: "chosen", Key: column.Key, Value: value}
					drawn[chosen] = drawn[chosen] || cell.Member
				case cell.Text[0].Text == "promised":
					drawn[engine.Fact{Kind: "promise", Node: id, Key: column.Key}] = true
				}
			}
		}
	}
	for f, isDrawn := range drawn {
		if isDrawn && !w.Facts().Has(f) {
			t.Errorf("the table has %v, which has not happened", f)
		}
	}
	for _, kind := range []string{"vote", "promise", "chosen"} {
		for f := range w.Facts().Of(kind) {
			if !drawn[f] && table.Columns[0].Omitted == 0 {
				t.Errorf("the table lacks %v", f)
			}
		}
	}
}

// checkPromiseQuorum looks for the rail of a promise quorum that the last step has formed.
func checkPromiseQuorum(t *testing.T, at *timeline.Point, table *chart.Table) {
	if at.Parent == nil {
		return
	}
	for _, q := range at.Explain().Quorums {
		if q.Reads && !slices.ContainsFunc(table.Columns, func(c chart.Column) bool { return slices.Equal(members(table, c.Forms[0].Lanes[0]), q.Nodes) }) {
			t.Errorf("the table lacks the promise quorum %v", q.Nodes)
		}
	}
}

func members(table *chart.Table, lane chart.Lane) (ids []engine.NodeID) {
	for k, cell := range lane.Cells {
		if cell.Member {
			ids = append(ids, engine.NodeID(table.Rows[k].Node))
		}
	}
	return ids
}
