package apptest

import (
	"math/rand/v2"
	"regexp"
	"slices"
	"strings"
	"testing"
	"testing/synctest"

	"synod/internal/testenv"
	"synod/presets"
	"synod/ui/internal/freeplay/playbook"
)

func (p *program) listsAction(action string) bool {
	p.m.View()
	return !slices.Contains(p.m.app.RunScreen.MenuState().Hidden, action)
}

func pausedCluster(t *testing.T, name string) *program {
	return start(t, 80, 24, clusterOptions(t, name, Options{})).press("space")
}

func TestSearchExamplesWorkInEveryCluster(t *testing.T) {
	var all []string
	for _, p := range presets.Protocols() {
		if !p.Outside {
			all = append(all, p.Name)
		}
	}
	for _, system := range playbook.Systems() {
		all = append(all, system.Name)
	}

	for _, name := range testenv.PickRows(t, []string{"quorum"}, all) {
		t.Run(name, func(t *testing.T) {
			p := pausedCluster(t, name)
			for _, key := range []string{"D", "W"} {
				example := regexp.MustCompile(`such as (.*);`).FindStringSubmatch(p.press(key).screenText())
				p.paste(example[1]).press("enter").expectNot("esc cancel").press("esc")
			}

			if p.listsAction("know") {
				t.Error("the menu lists K, want it only in scenarios")
			}
			p.press("K").expect("cannot know").expectNot("chosen()").paste("flight()").press("enter").expectNot("esc cancel")
		})
	}
}

func TestSearchExampleGetsAVerdict(t *testing.T) {
	const example = `outcome("c1.1") == "ok"`
	p := openPreset(t, 80, 24, "stale-read").press("W").expect(example).paste(example).pressAndWait("enter")
	if !p.session().Inquiry.OffersFoundRun() {
		t.Errorf("got\n%s\nwant a run to that state", p.screenText())
	}
}

func TestKnowledgeIsListedWhereItsDefaultWorks(t *testing.T) {
	if !openPreset(t, 80, 24, "chosen-but-unknown").listsAction("know") {
		t.Error("chosen-but-unknown does not list K")
	}
	for _, name := range testenv.PickRows(t, []string{"stale-read"}, presets.Names()) {
		if p := openPreset(t, 80, 24, name); p.listsAction("know") && p.session().Script.Head.Lesson.ID == "" {
			p.press("K").expect("chosen()").press("enter").expectNot("esc cancel")
		}
	}
}

func TestPartitionStartsOnTheClickedNode(t *testing.T) {
	p := pausedCluster(t, "paxos")
	p.rightClick(p.locateNode("A3")).click("partition…").expect("enter isolate A3")
}

func TestSystemKeepsItsCaveatsUnderThePlainNames(t *testing.T) {
	p := pausedCluster(t, "etcd").press("t")
	if !p.listsAction("differs") {
		t.Error("the menu lacks S")
	}
	p.press("S").expect("where etcd differs")
}

func TestSetupShowsTheSlowAcceptsOfTheDuel(t *testing.T) {
	p := pausedCluster(t, "paxos").press("!", "1", "e").click("on ▸  slow Accepts")
	p.click("replay these steps").expectNot("changes nothing").press("e").expect("off ▸  slow Accepts")
}

func TestPictureCanBeLookedUp(t *testing.T) {
	for _, row := range [][3]string{
		{"paxos", "what does the star mean", "Marks what is chosen."},
		{"multi-paxos", "what is ★", "Marks what is chosen."},
		{"etcd", "what is ★?", "Marks what is committed."},
		{"kafka", "★", "Marks what is acknowledged."},
		{"quorum", "what is a dot", "dot: The one write"},
		{"paxos", "what is 1.P1", "ballot: A numbered attempt"},
		{"multi-paxos", "what is ballot 12.S3?", "ballot: A numbered attempt"},
		{"paxos", "what is a promise quorum", "promise quorum: "},
		{"paxos", "what is an accept quorum", "accept quorum: "},
		{"raft", "what is commit index", "commit index: "},
		{"quorum", "what is lww", "last writer wins: "},
		{"quorum", "what does covers mean", "covering vector: "},
		{"quorum", "what does superseded mean", "superseded version: "},
	} {
		t.Run(row[1], func(t *testing.T) {
			pausedCluster(t, row[0]).press(":").paste(row[1]).press("enter").expectWrapped(row[2])
		})
	}
}

func TestRunBesideSaysWhyItRefusesAFault(t *testing.T) {
	openPreset(t, 80, 24, "basic-paxos").compareWith("acceptors=2").runCommands("crash A3").expect("Nothing: ")
}

func TestScenarioBesideOtherSettingsPlaysToItsResult(t *testing.T) {
	for _, row := range [][3]string{
		{"stale-read", "r=3", "A"}, {"basic-paxos", "acceptors=5", "A1"}, {"etcd-old-leader-reads", "+read-index", "S3"},
	} {
		p := openPreset(t, 80, 24, row[0]).compareWith(row[1]).press("G").expectNot("Nothing: ", "does not happen here", "does not answer")
		p.runCommands("crash " + row[2])

		other := p.m.app.RunScreen.Pairing().Right
		if got := other.State().History().AllPending(); len(got) > 0 || !strings.HasPrefix(other.Choice.Line(), "crash") {
			t.Errorf("%s: the other run ends in %s with %d open requests, want the user's crash and none", row, other.Choice.Line(), len(got))
		}
	}
}

func TestOtherProtocolThatTakesNoStepsGivesNoAnswer(t *testing.T) {
	p := openPreset(t, 200, 60, "log-basic").press("B").expectNot("protocol=").press("esc")
	p.compareWith("protocol=raft").press("G").expectNot("How many messages").expect("Can the protocol take these steps?")
}

func TestRandomKeysBesideAnAdaptedScenario(t *testing.T) {
	rows := [][2]string{{"stale-read", "r=3"}, {"first-steps", "acceptors=5"}, {"sloppy-quorum", "pw=2 pr=2"}}
	for seed, row := range rows {
		synctest.Test(t, func(t *testing.T) {
			m := &monkey{openPreset(t, 80, 24, row[0]).compareWith(row[1]), rand.New(rand.NewPCG(uint64(seed), 1))}
			keys := []string{"right", "right", "right", "left", "pgdown", "pgup", "G", "g", "z", "x enter", "d enter", "backspace", "home", "P"}
			for range testenv.Pick(15, 200) {
				m.press(strings.Fields(m.pick(keys))...).expectValidFrame()
			}
			expectRecordingReplays(t, m.session())
		})
	}
}

func TestNarrationStaysBesideAnAdaptedScenario(t *testing.T) {
	p := openPreset(t, 80, 24, "etcd-old-leader-reads").compareWith("+read-index")
	p.pressUntil("right", "S2 commits fig").pressUntil("right", "With ReadIndex").expectNot("does not answer")
}
