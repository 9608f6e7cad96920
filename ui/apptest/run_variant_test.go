package apptest

import (
	"io"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	tea "charm.land/bubbletea/v2"

	"synod/engine"
	"synod/engine/enginetest"
	"synod/engine/script"
	"synod/engine/vocabulary"
	"synod/internal/testenv"
	"synod/presets"
	"synod/ui/internal/feature/export"
	"synod/ui/internal/feature/export/transcript"
	"synod/ui/internal/picture/canvas"
	"synod/ui/internal/picture/pane"
	"synod/ui/tui"
)

func TestEnablingRuleRemovesViolation(t *testing.T) {
	p := openPresetWith(t, 120, 40, "promise-lost", Options{}).repeat(60, "right")
	p.expect("✗ agreement", "rule off: persist-promise").press("e").submit("+persist-promise")
	p.expect("persist-promise is now on. This new run follows the old steps.", "agreement ✓").expectNot("rule off:", "✗ agreement")
	expectRecordingReplays(t, p.session())
	p.press("R").expect("Started over", "rule off: persist-promise").repeat(60, "right").expect("✗ agreement")
}

func TestChangePromptReconfiguresCluster(t *testing.T) {
	p := openPresetWith(t, 120, 40, "basic-paxos", Options{}).repeat(5, "right").press("e", "space")
	p.expect("change", "acceptors=3", "network=bag").submit("acceptors=5")
	p.expect("acceptors is now 5, not 3", "A5", "3 of 5").press("e").submit("network=set acceptors=3")
	p.expect("the network is now set, not bag", "2 of 3").expectNot("╭ A5")
	expectRecordingReplays(t, p.session())
	p.press("e", "space")
	for line, wrong := range map[string]string{
		"acceptors=1000":  "is not a number from",
		"acceptor=4":      "'acceptors'?",
		"-persist-promis": "'persist-promise'?",
		"+persist-votes":  "switch",
		"faster":          "is not a change; expected NAME=VALUE",
		"network=tin":     "unknown network 'tin'",
	} {
		p.press("ctrl+u").submit(line).expect(wrong)
	}
	p.press("esc").submit("acceptors=3").expect("That changes nothing")
}

// What the main pane shows may not exist in the variant.
func TestChangeWorksFromEveryView(t *testing.T) {
	for _, key := range testenv.Sample(t, []string{"p", "v", "L", "T"}, 4) {
		p := openPresetWith(t, 120, 40, "chosen-but-unknown", Options{}).repeat(8, "right").press(key)
		p.screenText()
		p.press("e").submit("-adopt-highest-vote").expect("rule off: adopt-highest-vote").press("esc", "right").screenText()
	}
	p := openPresetWith(t, 120, 40, "promise-lost", Options{}).repeat(8, "right").press("B", "enter")
	p.screenText()
	p.press("e").submit("+persist-promise").expect("persist-promise is now on")
}

func TestLongChangeHintIsTruncatedWithCount(t *testing.T) {
	p := openPresetWith(t, 80, 24, "sloppy-quorum", Options{}).press("e", "space").expect("nodes=6", "more: tab")
	p.press("esc", "esc").press("P", "e", "space").expect("more: tab")
}

func TestChangePromptCompletesRules(t *testing.T) {
	p := openPresetWith(t, 120, 40, "basic-paxos", Options{}).press("e", "-", "a", "d", "tab")
	p.expect("change -adopt-highest-vote").press("space", "n", "e", "t", "w", "tab").expect("network=bag")
	p.press("esc").expect("setup").press("esc").expect("tab history")
}

func TestHomeReturnsFromVariant(t *testing.T) {
	for _, then := range [][]string{nil, {"s", "x", "enter"}, {"left", "left", "down", "enter"}} {
		p := openPresetWith(t, 120, 40, "basic-paxos", Options{}).repeat(5, "right")
		before := p.session().Timeline.Cursor().World.Fingerprint()
		p.press("e").submit("acceptors=5").expect("A5", "home script").press(then...).press("e").submit("acceptors=4")
		p.press("home").expect("step 5 of 2").expectNot("A4", "A5")
		if p.session().Timeline.Cursor().World.Fingerprint() != before {
			t.Errorf("after %v, home does not return to the original state:\n%s", then, p.screenText())
		}
	}
}

//synod:release
func TestEveryRuleToggleGivesReplayableRun(t *testing.T) {
	testenv.NeedLong(t, "it replays scenarios under every switch")
	for i, preset := range allPresets() {
		if i%24 != 0 {
			continue
		}
		opened := func() *program {
			return start(t, 64, 20, Options{Open: preset.Script, Name: preset.Name, NoRecord: true, Layout: "presenter"}).repeat(60,
				"right")
		}
		switches := slices.DeleteFunc(slices.Clone(opened().session().Timeline.Cursor().World.System().Protocol().Rules),
			func(r engine.Rule) bool { return !r.Switch })
		for _, rule := range switches {
			p := opened().press("y").selectSwitch(rule.ID).press("enter")
			p.repeat(40, "right").screenText()
			expectRecordingReplays(t, p.session())
		}
	}
}

func TestLabelsChangeOnlyTheDisplay(t *testing.T) {
	p := openSample(t, 120, 40).press("right", "right")
	before := p.session().Timeline.Cursor().World.Fingerprint()
	p.expect("Prepare 1.P1", "Promise 1.P1").expectNot("NextBallot")
	p.press("t").expect("NextBallot 1.P1", "LastVote 1.P1", "Names as in The Part-Time Parliament").expectNot("1b 1.P1")
	if got := p.session().Timeline.Cursor().World.Fingerprint(); got != before {
		t.Errorf("fingerprint with other labels = %x, want %x", got, before)
	}
	if log := p.session().Journal.Text(); !strings.Contains(log, "deliver P1>A1 prepare") || strings.Contains(log, "labels") {
		t.Errorf("want only canonical names in the recording's steps, got\n%s", log)
	}
	p.press("right").expect("LastVote 1.P1")
	p.press("t").expect("prepare_ok")
	p.press("R").repeat(2, "right").expect("prepare_ok").press("t").expect("promises", "The protocol's own names.").expectNot("prepare_ok ")
	p.press(":").submit("labels parlament").expect("expected 'parliament'?")
}

func TestRealSystemTogglesWithItsProtocol(t *testing.T) {
	labels := func(p *program) string { return p.world().System().Labels() }
	for _, system := range testenv.Sample(t, []string{"etcd", "rabbitmq", "kafka", "gfs", "riak", "cassandra"}, 2) {
		experiment(t, system, tui.Simulation{Seed: 1}, func(p *program) {
			for range 2 {
				if got := labels(p.press("t").expect("The protocol's own names.")); got != vocabulary.Plain {
					t.Errorf("%s: got the names of %s, want the protocol's", system, got)
				}
				if got := labels(p.press("t")); got != system {
					t.Errorf("got the names of %s, want those of %s", got, system)
				}
			}
		})
	}

	if got := labels(openPreset(t, 80, 24, "hdfs-pipeline-recovery").press("t", "R", "t")); got != "hdfs" {
		t.Errorf("after starting over: got the names of %s, want those of hdfs", got)
	}
	if got := labels(openPreset(t, 80, 24, "raft-basic").press("t", "t")); got != "rabbitmq" {
		t.Errorf("got the names of %s in Raft, want those of its second system", got)
	}
}

func TestSystemDifferencesPage(t *testing.T) {
	openPreset(t, 80, 24, "basic-paxos").press("S").expect("This run models no particular system; t switches")
	s, err := script.Parse("lock.synod", []byte("synod: 1\ntitle: A lock\nprotocol: lock\nlabels: shop\nmenu: {calls: [c1 lock]}\n---\n"))
	if err != nil {
		t.Fatal(err)
	}
	lock := enginetest.Lock()
	lock.Labels = vocabulary.MustLabels("[shop] A shop\nversion: shops of 1900\ndiffers: A shop closes at night. " +
		"| The sign on its door\ndiffers: It has \x1bno sign. | Nobody")
	m, err := newModel(Options{Open: s, Name: "lock", NoRecord: true}, script.Registry{lock})
	if err != nil {
		t.Fatal(err)
	}
	m.Update(tea.WindowSizeMsg{Width: 80, Height: 24})
	p := &program{t: t, m: m}
	p.expect("S caveats").press("S").expect("where A shop differs", "This describes shops of 1900, unless another version",
		"A shop closes at night.", "│     The sign on its door", "It has")
	if _, below, _ := strings.Cut(p.screenText(), "its door"); strings.Trim(strings.Split(below, "\n")[1], "│ ") != "" {
		t.Errorf("want a blank line between two differences, got:\n%s", p.screenText())
	}
	p.press("down").expectNot("at night").press("S").expect("at night")
	p.press("esc").expectNot("at night").press("enter").expectNot("S caveats")
}

// The recording keeps the IDs.
func TestCustomNodeNamesAreShownAndAccepted(t *testing.T) {
	src, _ := presets.Find("promise-lost")
	text := strings.Replace(string(src.Source), "protocol: paxos\n", "protocol: paxos\nnames: {A1: db-eu-1, A2: db-eu-2, P2: web-us}\n", 1)
	s, err := script.Parse("incident.synod", []byte(text))
	if err != nil {
		t.Fatal(err)
	}
	p := start(t, 200, 60, Options{Open: s, NoRecord: true}).stepTo(13).press("shift+tab", showAnswer, nextPage, "right")
	p.expect("─ db-eu-2 ", "db-eu-2 (A2) · acceptor", "a broken promise (P1a): db-eu-2 accepted pear",
		"web-us's Accept 2.web-us apple reaches db-eu-2")
	p.press("v", "V").expect("db-eu-1", "web-us").press("V")
	p.press("s").runCommands("crash db-eu-1").expect("db-eu-1 down", "db-eu-1 crashes")
	if log := p.session().Journal.Text(); !strings.Contains(log, "\nyou crash A1 ") || !strings.Contains(log, "A1: db-eu-1") {
		t.Errorf("want only canonical names in the recording's steps, got\n%s", log)
	}
	expectRecordingReplays(t, p.session())
}

// Only the keys of operations and the script itself keep the IDs.
func TestCustomNodeNamesReplaceIDsInAllOutput(t *testing.T) {
	for _, name := range testenv.Sample(t, []string{
		"no-first-phase", "fast-majorities", "abd-register", "caspaxos-delete", "coordinator-dies", "slot-used-twice", "naive-quorum-half",
		"quorum-read-write", "raft-old-entry", "fifo-broadcast", "old-leader-reads", "same-epoch-race", "two-phase-commit",
	}, 13) {
		r, ids := playWithNodeNames(t, name)
		leak := regexp.MustCompile(`(^|[^\w.\-])(` + strings.Join(ids, "|") + `)($|[^\w\-.])`)
		expectNoID := func(what, text string) {
			for line := range strings.Lines(text) {
				if leak.MatchString(line) {
					t.Errorf("%s, %s: a node ID appears in %q", name, what, line)
					return
				}
			}
		}
		var out strings.Builder
		for what, err := range map[string]error{
			"plain text": r.Text(&out, transcript.Options{}), "Mermaid": export.Diagram{Run: r, Stretch: export.Whole(r)}.Mermaid(&out),
			"ShiViz":  export.ShiViz(&out, r, export.Whole(r)),
			"SVG":     export.Picture{Line: r.Line(), From: 1, To: r.End.Step}.SVG(&out),
			"handout": export.Handout{Runs: []*transcript.PlayedRun{r}}.Write(&out),
			"figure":  writeFigure(&out, r),
		} {
			if err != nil {
				t.Errorf("%s: %s: %v", name, what, err)
			}
		}
		expectNoID("in words", out.String())
		out.Reset()
		if err := (export.Page{Run: r, From: 1, To: r.End.Step}).Markdown(&out); err != nil {
			t.Fatal(err)
		}
		page, _, _ := strings.Cut(out.String(), "```synod")
		expectNoID("Markdown", page)
		for _, layout := range tui.Layouts {
			f, err := tui.Film(Options{Open: r.Script, Layout: layout, Speed: 1}, 200, 60, export.Whole(r))
			if err != nil {
				t.Fatal(err)
			}
			for frame := range f.Frames {
				expectNoID(layout, intendedIDs.ReplaceAllString(frameText(frame), ""))
			}
		}
		w := r.End.World
		for _, p := range w.System().Panels() {
			c := canvas.New(150, 90, canvas.Dark(), false)
			pane.DrawDocument(c, p.Draw(w, w.System().Nodes()[0].ID), &pane.View{World: w})
			var shot export.Frame
			c.Capture(&shot.Shot)
			expectNoID(p.Title, frameText(&shot))
		}
	}
}

// intendedIDs matches the ID that the node pane shows on purpose, after the name.
var intendedIDs = regexp.MustCompile(`\(\w+\) · `)

// playWithNodeNames plays a preset's choices with a custom name for each node.
func playWithNodeNames(t *testing.T, preset string) (r *transcript.PlayedRun, ids []string) {
	t.Helper()
	p, ok := presets.Find(preset)
	if !ok {
		t.Fatal(preset)
	}
	s := *p.Script
	s.Head.Title, s.Head.Summary = "T", ""
	s.Entries = slices.Clone(s.Entries)
	s.Entries = slices.DeleteFunc(s.Entries, func(e script.Entry) bool {
		return !slices.Contains([]script.EntryKind{script.Choose, script.Back, script.Mark, script.Unlock}, e.Kind)
	})
	w, err := s.World(presets.Protocols())
	if err != nil {
		t.Fatal(err)
	}
	for i, n := range w.System().Nodes() {
		if id := string(n.ID); strings.ContainsAny(id, "0123456789") { // an ID without a digit is also an ordinary word
			ids = append(ids, id)
			s.Head.Config.Names = append(s.Head.Config.Names, vocabulary.Name{ID: id, Name: "host-" + string(rune('a'+i))})
		}
	}
	if r, err = transcript.Play(&s, presets.Protocols()); err != nil || r.Err != nil {
		t.Fatal(preset, err, r.Err)
	}
	return r, ids
}

// writeFigure writes the last ten steps of a run as SVG.
func writeFigure(out io.Writer, r *transcript.PlayedRun) error {
	f, err := export.FigureOf(r, strconv.Itoa(max(1, r.End.Step-9))+".."+strconv.Itoa(r.End.Step))
	if err != nil {
		return err
	}
	return f.SVG(out)
}
