package network_test

import (
	"slices"
	"strings"
	"testing"

	"synod/engine"
	"synod/internal/testenv"
	"synod/ui/internal/picture/network"
)

func TestTallyThatOmitsALateReplyIsCalledAQuorum(t *testing.T) {
	r := playAll(t, triangleHeader(""), complete("c1 put pet cat via dev1"), exchange("c2", "get pet", 1, 2, 3))
	wantText(t, textOf(cardOf(r.net.Layout(r.view(), 80, 17), "dev1")), "read quorum ●● A B")
}

func TestTallyOfARequestThatTimedOutSaysSo(t *testing.T) {
	for _, request := range []string{"put pet cat", "get pet"} {
		r := playAll(t, triangleHeader(""), exchange("c1", request, 1), []string{"fire dev1 timeout"})
		wantText(t, textOf(cardOf(r.net.Layout(r.view(), 80, 17), "dev1")), strings.Fields(request)[0]+" timed out ●○ A")
	}
}

func TestCoordinatorKeepsItsBadgeWhileItsTimeoutIsNext(t *testing.T) {
	r := playAll(t, triangleHeader(""), exchange("c1", "get pet", 1, 3), []string{"deliver dev1>c1", "crash dev2"})
	v := r.view()
	v.Next = parseChoice(t, "fire dev1 timeout")
	wantText(t, textOf(cardOf(r.net.Layout(v, 80, 17), "dev1")), "timeout", "coordinator")
}

func TestTallyBelowAnotherKeyNamesItsOwn(t *testing.T) {
	r := playAll(t, triangleHeader(""), complete("c1 put car volvo via dev1"), missA("c1", "put pet dog"), exchange("c2", "get pet", 1, 3))
	wantText(t, textOf(cardOf(network.New(r.points[0].World).Layout(r.view(), 80, 17), "dev1")), "volvo", "pet's quorum ●● A C", "dog wins")
}

func TestWireThatAWorkingLinkSharesIsNotDashed(t *testing.T) {
	r := play(t, "protocol: paxos\nparams: {acceptors: 5}\nmenu: {crashes: any}", "call P1 propose fig", "crash A4")
	v := r.view()
	v.Next = parseChoice(t, "deliver P1>A4")
	screen := paint(r.net.Layout(v, 100, 26), false).String()
	wantText(t, screen, "╌ Prepare 1.P1")
	wantNoText(t, screen, "│╌┼", "│╌┤")
}

func TestArrivalIsNotDashedByAMessageToACrashedNode(t *testing.T) {
	r := play(t, "protocol: multi-paxos\nmenu: {crashes: any}", "fire S1 lead", "deliver S1>A2 prepare", "deliver A2>S1 promise",
		"call c1 put fruit pear", "deliver c1>S1", "crash S3", "deliver S1>A2 accept", "deliver A2>S1 accepted")
	v := r.view()
	v.Before = r.last.Parent.World // the Decide to S3 is new, so its link is lit
	v.NumberedChoices = []engine.Choice{{}, parseChoice(t, "deliver S1>S2 decide")}
	v.InTurn = v.NumberedChoices
	pic := r.net.Layout(v, 80, 17)
	wantText(t, linesOf(pic, "S1"), "━ S2's Accepted slot 1 ▸")
	wantText(t, linesOf(pic, "S2"), "2 Decide")
	wantText(t, linesOf(r.net.Layout(v, 120, 28), "S3"), "╰╌")
}

func TestCutWireStaysDashedUnderAFilledLabel(t *testing.T) {
	r := play(t, "protocol: paxos\nparams: {acceptors: 5}\nmenu: {cuts: any}", "partition P2 A3", "call P1 propose fig")
	wantText(t, paint(r.net.Layout(r.view(), 80, 17), false).String(), "├╌")
}

func TestTwoTimeoutsAtOneNodeNameTheirRequests(t *testing.T) {
	r := playAll(t, triangleHeader(""), exchange("c1", "get pet", 1), exchange("c2", "get pet", 1), []string{"fire dev1 timeout"})
	wantText(t, textOf(cardOf(r.net.Layout(r.view(), 80, 17), "dev1")), "c1's get timed out", "c2's get timed out")
}

func TestFinishedPutSaysWhichValueItLacks(t *testing.T) {
	r := playAll(t, triangleHeader(""), missA("c2", "put pet crab"), exchange("c1", "put pet newt", 1), []string{"fire dev1 timeout"})
	wantText(t, textOf(cardOf(network.New(r.points[0].World).Layout(r.view(), 80, 17), "dev1")), "lacks crab")
}

func TestLateSiblingsAreListed(t *testing.T) {
	r := playAll(t, replicasHeader(5), complete("c1 put pet newt via dev1"), complete("c2 put pet crab via dev3"),
		exchange("c1", "get pet", 1, 2, 3, 4))
	wantText(t, paint(r.net.Layout(r.view(), 120, 28), false).String(), "late D: crab", "late D: newt")
}

func TestVerdictIsPastBesideALaterWriteQuorum(t *testing.T) {
	for _, key := range []string{"pet", "loaf"} {
		get, put := exchange("c2", "get pet", 1, 3), exchange("c1", "put "+key+" rye", 3, 1)
		for _, steps := range [][]string{slices.Concat(get, put), slices.Concat(get[:3], put[:2], []string{"deliver dev3>dev1 getreply"}, put[2:])} {
			r := playAll(t, triangleHeader(""), missA("c1", "put pet dog"), steps)
			text := textOf(cardOf(network.New(r.points[0].World).Layout(r.view(), 80, 17), "dev1"))
			wantText(t, text, "★ acked", "write quorum: rye", "dog won")
			wantNoText(t, text, "dog wins")
		}
	}
}

func TestVerdictIsPastOnceAWriteOvertakesTheRead(t *testing.T) {
	get := exchange("c2", "get pet", 1, 3)
	for name, steps := range map[string][]string{
		"a later put":              slices.Concat(get, exchange("c1", "put pet lynx", 2)),
		"a later put of a new key": slices.Concat(get, exchange("c1", "put car volvo", 2)),
		"a later delete":           slices.Concat(get, exchange("c1", "delete pet", 2)),
		"an earlier put arrives":   slices.Concat(exchange("c1", "put pet lynx", 2), get, []string{"deliver dev2>dev1 put"}),
		"a put during the read":    slices.Concat(get[:3], exchange("c1", "put pet lynx", 1), get[3:]),
	} {
		for _, params := range testenv.Sample(t, []string{"", "nodes: 4, n: 4, r: 2, w: 2", "nodes: 5, n: 5, r: 2, w: 2"}, 3) {
			t.Run(name+" "+params, func(t *testing.T) {
				draw := func(steps []string) string {
					r := playAll(t, triangleHeader(params), missA("c1", "put pet dog"), steps)
					return paint(r.net.Layout(r.view(), 120, 28), false).String()
				}
				wantText(t, draw(get), "dog wins")
				wantNoText(t, draw(steps), "dog wins")
				wantText(t, draw(steps), "●● A C", "dog won")
			})
		}
	}
}

func TestRestartedNodeHasNoTally(t *testing.T) {
	for _, request := range []string{"get pet", "put pet eel"} {
		r := playAll(t, triangleHeader(""), missA("c1", "put pet dog"), exchange("c2", request, 1, 3), []string{"crash dev1", "restart dev1"})
		wantText(t, textOf(cardOf(r.net.Layout(&network.View{At: r.last.Parent.Parent}, 80, 17), "dev1")), "●● A C")
		wantNoText(t, textOf(cardOf(r.net.Layout(r.view(), 80, 17), "dev1")), "coordinator", "●", "wins")
	}
}

func TestEqualRepliesShareARowToMakeRoomForLateOnes(t *testing.T) {
	r := playAll(t, triangleHeader("nodes: 5, n: 5, r: 3, w: 2"), missA("c1", "put pet dog"), exchange("c2", "get pet", 1, 2, 3, 4, 5))
	wantText(t, paint(r.net.Layout(r.view(), 120, 28), false).String(), "B C: dog", "late ", "dog wins")
}
