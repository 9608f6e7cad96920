package network_test

import (
	"slices"
	"strings"
	"testing"

	"synod/presets"
	"synod/ui/internal/picture/network"
)

// unnamedHeader leaves the nodes their long names, dev1 to dev3, as plain mode does.
const unnamedHeader = "protocol: quorum\nmenu: {crashes: any, cuts: any, drops: any}"

func TestBadgeOfAFinishedRequestYieldsToTheReplicasState(t *testing.T) {
	for want, steps := range map[string][]string{
		"★ acked": exchange("c1", "put lunch pear", 1, 3),
		"behind":  slices.Concat(complete("c1 put lunch pear via dev1"), missA("c1", "put lunch plum"), exchange("c2", "get lunch", 1, 3)),
	} {
		r := playAll(t, unnamedHeader+"\nparams: repair=none", steps)
		pic := network.New(r.points[0].World).Layout(r.view(), 80, 17)
		wantText(t, textOf(cardOf(pic, "dev1")), want, "●● dev1 dev3")
	}
}

func TestNarrowTallySaysWhatItCounts(t *testing.T) {
	r := playAll(t, unnamedHeader, complete("c1 put tea sencha via dev1"), exchange("c1", "delete tea", 1, 3))
	for width := 60; width <= 80; width += 5 {
		wantText(t, textOf(cardOf(r.net.Layout(r.view(), width, 17), "dev1")), "delete acks ●●")
	}
}

func TestFinishedTallyIsNoHiddenField(t *testing.T) {
	r := playAll(t, unnamedHeader, complete("c1 put dinner pasta via dev1"), exchange("c1", "put supper sencha", 1, 3),
		exchange("c2", "get supper", 1, 3))
	pic := network.New(r.points[0].World).Layout(r.view(), 80, 17)
	if card := cardOf(pic, "dev1"); card.Hidden != 0 {
		t.Errorf("hidden fields = %d, want 0:\n%s", card.Hidden, paint(pic, false))
	}
}

func TestCountOfHiddenFieldsDoesNotRunIntoARole(t *testing.T) {
	scenario, _ := presets.Find("notfound-races")
	r := playScript(t, scenario.Script)
	pic := r.net.Layout(&network.View{At: r.points[18]}, 80, 16)

	lines := linesOf(pic, "dev1")
	wantText(t, lines, "…1 field", "  not a replica")
}

func TestReadThatMissesAConcurrentPutShowsNoOverlap(t *testing.T) {
	cat, dog := exchange("c1", "put pet cat", 1), exchange("c2", "put pet dog", 2)
	for _, puts := range [][]string{slices.Concat(cat, dog), slices.Concat(dog, cat)} {
		r := playAll(t, triangleHeader("r: 1, w: 1"), puts, []string{"deliver dev1>c1", "deliver dev2>c2"}, exchange("c1", "get pet", 1))
		screen := paint(r.net.Layout(r.view(), 80, 17), false).String()
		wantText(t, screen, "quorums do not overlap", "write quorum: dog")
		wantNoText(t, screen, "in both")
	}
}

func TestReadAfterALosingWriteKeepsItsOverlap(t *testing.T) {
	r := playScenario(t, "clock-skew")
	wantText(t, paint(r.net.Layout(&network.View{At: r.points[26]}, 80, 17), false).String(), "in both quorums")
}

func TestVerdictNamesTheReplyIfBothHaveOneValue(t *testing.T) {
	r := playAll(t, triangleHeader(""), complete("c1 put pet cat via dev1"), missA("c1", "put pet cat"), exchange("c2", "get pet", 1, 3))
	if text := textOf(cardOf(r.net.Layout(r.view(), 80, 17), "dev1")); !strings.Contains(text, "C's reply wins") {
		t.Errorf("got\n%s\nwant C's reply to win", text)
	}
}

func TestTallyOnAFullCardNamesItsOwnKey(t *testing.T) {
	keys := slices.Concat(complete("c1 put dinner pasta via dev1"), complete("c1 put supper soup via dev1"))
	for _, key := range []string{"dinner", "supper"} {
		for count, replicas := range map[string][]int{"●○ A": nil, "●● A C": {3}} {
			r := playAll(t, triangleHeader(""), keys, exchange("c2", "get "+key, 1, replicas...))
			pic := network.New(r.points[0].World).Layout(r.view(), 80, 17)
			wantText(t, strings.Join(strings.Fields(textOf(cardOf(pic, "dev1"))), " "), "dinner: pasta [1 0 0]", "supper: soup [1 0 0]", "get "+key+" "+count)
		}
	}
}

func TestLateReplyOutranksTheVectorOfRepliesThatAgree(t *testing.T) {
	r := playAll(t, "protocol: quorum\nparams: {n: 5, r: 2, w: 1}", complete("c1 put lunch pancakes via dev1"),
		exchange("c1", "put lunch omelette", 4), exchange("c2", "get lunch", 2, 3),
		[]string{"deliver dev2>dev4 get", "deliver dev4>dev2 getreply"})
	for _, size := range [][2]int{{100, 26}, {110, 28}, {120, 28}} {
		wantText(t, paint(r.net.Layout(r.view(), size[0], size[1]), false).String(), "dev3: pancakes", "late dev4: omelette")
	}
}

func TestDeliveredLabelInARowOfItsOwnSaysArrived(t *testing.T) {
	r := playScenario(t, "quiz-same-number")
	wantText(t, paint(r.net.Layout(&network.View{At: r.points[10]}, 80, 17), false).String(), "Promise 1.P1 arrived")
}

func TestReadDuringAPutIsComparedWithThePutThatItReturns(t *testing.T) {
	r := playAll(t, triangleHeader("r: 1, w: 1"), complete("c1 put pet cat via dev1"), exchange("c1", "put pet dog", 2), exchange("c2", "get pet", 2))
	screen := paint(r.net.Layout(r.view(), 80, 17), false).String()
	wantText(t, screen, "in both quorums")
	wantNoText(t, screen, "do not overlap")
}

func TestSelectedTimeoutIsAnnouncedBesideTheVerdict(t *testing.T) {
	r := playAll(t, triangleHeader(""), missA("c1", "put pet dog"), exchange("c2", "get pet", 1, 3))
	v := r.view()
	v.Next, v.IsSelection = parseChoice(t, "fire dev1 timeout"), true
	wantText(t, paint(r.net.Layout(v, 80, 17), false).String(), "timeout", "dog wins")
}

func TestFinishedPutShowsItsSiblings(t *testing.T) {
	r := playAll(t, triangleHeader(""), complete("c1 put pet cat via dev2"), exchange("c2", "put pet dog", 1, 3))
	wantText(t, textOf(cardOf(network.New(r.points[0].World).Layout(r.view(), 80, 17), "dev1")), "2 siblings", "●● A C")
}

func TestFinishedTallyIsNotAboveTheQuorumOfAnotherPut(t *testing.T) {
	r := playAll(t, triangleHeader(""), exchange("c2", "put pet dog", 3, 2), []string{"drop dev3>dev1"}, exchange("c1", "put pet cat", 1, 3))
	text := textOf(cardOf(r.net.Layout(r.view(), 80, 17), "dev3"))
	wantText(t, text, "write quorum: cat")
	wantNoText(t, text, "●● B C")
}

func TestTallyLeavesAHintItsLabel(t *testing.T) {
	for _, key := range []string{"tea", "supper"} {
		r := playAll(t, unnamedHeader+"\nparams: {versions: lww, stand-in: hint}", exchange("c1", "put "+key+" chai", 2), []string{"fire dev2 timeout"})
		for height := 16; height <= 28; height++ {
			wantText(t, textOf(cardOf(network.New(r.points[0].World).Layout(r.view(), 80, height), "dev2")), "hint for")
		}
	}
}

func TestRuleAboveRepliesIsOnTheCountOfTheirRead(t *testing.T) {
	r := playAll(t, triangleHeader(""), missA("c1", "put pet dog"), exchange("c1", "put car volvo", 1), exchange("c2", "get pet", 1, 3))
	text := textOf(cardOf(r.net.Layout(r.view(), 120, 28), "dev1"))
	wantText(t, text, "put acks ●○ A\n", "●● A C ─", "dog wins")
}
