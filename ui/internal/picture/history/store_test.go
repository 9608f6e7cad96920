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
	"synod/ui/internal/narrate"
)

func TestStaleReadShowsBothQuorums(t *testing.T) {
	end := last(playPreset(t, "stale-read"))
	expect(t, draw(View{At: end}), "write quorum", "read quorum", "→ soup: stale", "after the get",
		"✗ Stale read: c2 gets soup, although the put of pasta had finished.", "share no node", "does not exceed N = 3")
	expect(t, draw(View{At: end, HidesGlobalFacts: true}), "read quorum", "!stale", "!Stale")
	expect(t, draw(View{At: last(playPreset(t, "sloppy-quorum"))}), "for B", "the fallback nodes E and F.")
	expect(t, draw(View{At: last(playPreset(t, "read-repair"))}), "in both", "repaired", "2 + 2 > N = 3, so they must overlap.")
}

// fiveVersions is the history in figure 3 of the Dynamo paper.
const fiveVersions = `
names: {dev1: Sx, dev2: Sy, dev3: Sz}
---
call c1 put k D1 via Sx
until flight() == 0
call c1 put k D2 via Sx
until flight() == 0
call c2 get k via Sz
until flight() == 0
call c1 put k D3 via Sy
call c2 put k D4 via Sz
until flight() == 0
mark siblings
call c1 get k via Sx
until flight() == 0
call c1 put k D5 via Sx
until flight() == 0
`

func TestDynamosFigureHasItsShapeUnderBothSchemes(t *testing.T) {
	for _, scheme := range []string{"dotted", "vectors"} {
		line := playScript(t, "synod: 1\nprotocol: quorum\nparams: versions="+scheme+fiveVersions)
		expect(t, draw(View{At: last(line)}), "[Sx:1 Sy:0 Sz:0]", "[Sx:2 Sy:0 Sz:0]", "▼──────────┴──────────▼",
			"│ [Sx:2 Sy:1 Sz:0] │ │ [Sx:2 Sy:0 Sz:1] │", "╰──────────▼──────────╯", "[Sx:3 Sy:1 Sz:1]", "!✗")
		if violations := narrate.Violations(last(line)); violations != nil {
			t.Errorf("%s: violations = %v, want none: the store does not promise linearizability", scheme, violations)
		}
		siblings := line[slices.IndexFunc(line, func(p *timeline.Point) bool { return p.Name == "siblings" })]
		expect(t, draw(View{At: siblings}), "Concurrent: keep both.", "Sx 2 = 2", "Each is ahead in one")
		if text := drawIn(View{At: siblings}, 80, 30); strings.Contains(text, "stores only [2 1 1] for all siblings") != (scheme == "vectors") {
			t.Errorf("%s: want a note on what a replica forgets only with plain vectors:\n%s", scheme, text)
		}
	}
}

func TestThreeSiblingsStandSideBySide(t *testing.T) {
	end := last(playScript(t, `synod: 1
protocol: quorum
params: clients=3
names: {dev1: A, dev2: B, dev3: C}
---
call c1 put lunch soup via A
call c2 put lunch rice via B
call c3 put lunch tea via C
deliver c1>A
deliver c2>B
deliver c3>C
until flight() == 0
`))
	expect(t, draw(View{At: end}), "soup c1 via A", "rice c2 via B", "tea c3 via C", "Concurrent: keep both.", "A has soup, rice, tea")
	checkLayout(t, View{At: end}, 80, 16)
}

func TestTimestampsShowTheLostWrite(t *testing.T) {
	expect(t, draw(View{At: last(playPreset(t, "clock-skew"))}), "t=9", "t=5", "timestamp 5 < 9", "✗ sage", "mint has the later timestamp")
}

func TestOperationsAndVersionsAgreeWithRandomRuns(t *testing.T) {
	menu := engine.Menu{Crashes: 1, Drops: 2, Dups: 1, Losses: []string{engine.Volatile, "disk"}, AnyVia: true}
	for _, s := range testenv.Sample(t, []enginetest.Setup{
		{}, {Settings: "r=1 w=1"}, {Settings: "versions=vectors truncate=1"}, {Settings: "versions=lww r=1"}, {Settings: "versions=latest"},
		{Settings: "versions=clients"}, {Settings: "nodes=5 stand-in=fallback", Start: "dev1 suspects dev2"}, {Settings: "stand-in=hint ask=enough digests=true repair=before"},
		{Start: "dev1 holds lunch fig {dev1:1}"}, {Off: "tombstones"}, {Off: "compare-versions persist-before-ack"},
	}, 2) {
		s.Menu, s.Calls = menu, "c1 put lunch soup, c2 put lunch rice, c1 get lunch, c2 get lunch, c1 delete lunch"
		forRandomRuns(t, "quorum", s, 90, func(line []*timeline.Point) {
			at := last(line)
			checkVersions(t, line, Of(View{At: at, Name: "versions"}).chart.Graph)
			checkOperations(t, line, Of(View{At: at, Name: "operations"}).chart)
			for _, name := range Names(at.World.System()) {
				checkLayout(t, View{At: at, Name: name}, 80, 16)
				checkLayout(t, View{At: at, Name: name, Viewer: "dev1"}, 80, 16)
			}
		})
	}
}

// checkVersions looks for each version of the run, at the step that created it.
func checkVersions(t *testing.T, line []*timeline.Point, g *chart.Graph) {
	var want, got []int
	for _, p := range line[1:] {
		if p.World.Facts().Count("put") > p.Parent.World.Facts().Count("put") {
			want = append(want, p.Step)
		}
	}
	for _, v := range g.Versions {
		if v.Step > 0 {
			got = append(got, v.Step)
		}
	}
	if !slices.Equal(got, want) {
		t.Errorf("the versions are of the steps %v, want %v", got, want)
	}
}

// checkOperations checks each cell's step, the quorums of the last step, and the verdict on a stale read.
func checkOperations(t *testing.T, line []*timeline.Point, c *chart.Chart) {
	at, table := last(line), c.Table
	for _, column := range table.Columns {
		for k, cell := range column.Forms[0].Lanes[0].Cells {
			choice, id := line[cell.Step].Choice, engine.NodeID(table.Rows[k].Node)
			if cell.Step > 0 && choice.To != id && choice.From != id {
				t.Errorf("%s's cell %q points to the step %s", id, cell.Text, choice.Line())
			}
		}
	}
	if at.Parent == nil {
		return
	}
	for _, q := range at.Explain().Quorums {
		slices.Sort(q.Nodes)
		if q.Name != "" && !slices.ContainsFunc(table.Columns, func(c chart.Column) bool { return slices.Equal(members(table, c.Forms[0].Lanes[0]), q.Nodes) }) {
			t.Errorf("the table lacks the %s quorum %v", q.Name, q.Nodes)
		}
	}
	stale := slices.IndexFunc(at.World.System().Properties(), func(p engine.Property) bool { return p.ID == "NO-STALE-AFTER-ACK" })
	showsStale := c.IsViolation() && strings.Contains(c.Verdict[0].String(), "although the put of")
	if tally := at.Score[stale]; (tally.Broken == "" && showsStale) || (tally.Broken != "" && tally.At == at.Step && !showsStale) {
		t.Errorf("the table shows a stale read = %v, but the property says %q", showsStale, tally.Broken)
	}
}

func TestGetDuringAPutSaysSo(t *testing.T) {
	const header = "synod: 1\nprotocol: quorum\nparams: clients=2\nnames: {dev1: A, dev2: B, dev3: C}\n---\ncall c1 put door Ann via A\n"
	const get = "call c2 get door via B\nuntil flight() == 0\n"
	expect(t, draw(View{At: last(playScript(t, header+get))}), "c2 get door", "during put Ann")
	expect(t, draw(View{At: last(playScript(t, header+"until flight() == 0\n"+get))}), "via B", "!during")
}

func TestFoldingKeepsTheFailedPutThatAGetReturns(t *testing.T) {
	const run = `synod: 1
protocol: quorum
params: clients=2
off: [unknown-is-not-failed]
properties: [HONEST]
names: {dev1: A, dev2: B, dev3: C}
---
call c1 put lunch tea via A
until flight() == 0
call c2 put lunch milk via B
deliver c2>dev2
fire dev2 timeout
until flight() == 0
call c1 put lunch soup via A
until flight() == 0
call c2 get lunch via C
until flight() == 0
expect broken("HONEST")
`
	at := last(playScript(t, run))
	for _, w := range []int{50, 80, 120} {
		expect(t, drawIn(View{At: at, Name: NameOfTable(at)}, w, 16), "c2 put milk", "c2 get", "!overlap", "!in both")
	}
}

func TestStaleReadOutranksAFailedPutThatWasRead(t *testing.T) {
	const run = `synod: 1
protocol: quorum
params: r=1 w=2
off: [unknown-is-not-failed]
properties: [HONEST, NO-STALE-AFTER-ACK]
---
partition dev1 c1 c2
call c1 put lunch udon via dev1
deliver c1>dev1
fire dev1 timeout
deliver dev1>c1
call c2 get lunch via dev1
until outcome("c2.1") == "ok"
heal
partition dev3 c2
call c1 put lunch porridge via dev1
until outcome("c1.2") == "ok"
call c2 get lunch via dev3
until outcome("c2.2") == "ok"
`
	at := last(playScript(t, run))
	expect(t, drawIn(View{At: at, Name: NameOfTable(at)}, 80, 16), "nothing: stale")
}

func TestStripHasTheVectorsOfWritesUnlessTheyCostARequest(t *testing.T) {
	strip := stripAt(playPreset(t, "concurrent-siblings"))
	expect(t, drawIn(strip, 120, stripHeight), "soup [1 0 0]", "pasta [0 1 0]", "buffet [2 1 0]", "get lunch")

	hasVectors := false
	for w := 60; w <= 120; w++ {
		picture := drawIn(strip, w, stripHeight)
		if hasVectors && !strings.Contains(picture, "buffet [2 1 0]") {
			t.Errorf("width %d: want the vectors that a narrower strip has:\n%s", w, picture)
		}
		hasVectors = strings.Contains(picture, "buffet [2 1 0]")
		if hasVectors {
			expect(t, picture, "put soup", "put pasta", "c1 get", "put buffet")
		}
	}
}
