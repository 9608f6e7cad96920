package network_test

import (
	"slices"
	"strings"
	"testing"

	"synod/engine"
	"synod/ui/internal/picture/network"
)

const fiveAcceptorsHeader = "protocol: paxos\nparams: {proposers: 2, acceptors: 5}"

// listFilled returns the texts of a picture that have a filled background.
func listFilled(pic *network.Picture) (texts []string) {
	add := func(line network.Line) {
		filled := slices.DeleteFunc(slices.Clone(line), func(s network.Span) bool { return s.Style&network.Filled == 0 })
		if text := strings.TrimSpace(filled.String()); text != "" {
			texts = append(texts, text)
		}
	}
	for _, card := range pic.Cards {
		for _, text := range append(card.Texts, card.Footer.Text) {
			add(text.Line)
		}
	}
	for _, mark := range pic.Marks {
		add(mark.Line)
	}
	for _, chip := range pic.Chips {
		add(chip.Line)
	}
	return texts
}

func TestOnlyTheLastStepIsFilledInALargePicture(t *testing.T) {
	inFlight := strings.Repeat(" | Prepare 1.P1", 4) // between columns, these are filled too
	for _, c := range []struct{ header, choices, want string }{
		{fiveServersHeader, "fire S2 election, deliver S2>S4", "S4 | vote granted"},
		{fiveServersHeader, "fire S2 election, deliver S2>S4, deliver S4>S2", "S2"}, // a delivered message is never filled
		{fiveServersHeader, "fire S2 election, deliver S2>S4, deliver S2>S5, deliver S4>S2, deliver S5>S2, deliver S2>S4 append", "S4 | ▏no-op t1 | ack up to 1"},
		{fiveServersHeader, "fire S2 election, crash S3", "S3"},
		{fiveAcceptorsHeader, "call P1 propose fig, deliver P1>A2", "A2 | Promise 1.P1" + inFlight},
		{fiveAcceptorsHeader, "call P1 propose fig, drop P1>A2", "Prepare 1.P1 lost" + inFlight},
	} {
		r := play(t, c.header, strings.Split(c.choices, ", ")...)
		if got := strings.Join(listFilled(r.net.Layout(r.view(), 80, 17)), " | "); got != c.want {
			t.Errorf("after %s: filled = %q, want %q", c.choices, got, c.want)
		}
	}
}

func TestOnlyTheLastStepsLinkIsBrightAmongFiveAcceptors(t *testing.T) {
	r := play(t, fiveAcceptorsHeader, "call P1 propose pear", "drop P1>A4 prepare", "drop P1>A5 prepare")
	var bright []engine.HostID
	for _, l := range r.net.Layout(r.view(), 80, 17).Links {
		if l.Style != network.Faint {
			bright = append(bright, l.From, l.To)
		}
	}
	if want := []engine.HostID{"P1", "A5"}; !slices.Equal(bright, want) {
		t.Errorf("bright links join %v, want %v", bright, want)
	}
}

func TestOtherExchangesAreCountedUntilSelectedOrThereIsRoom(t *testing.T) {
	r := play(t, fiveServersHeader, "fire S2 election", "fire S3 election")
	small := paint(r.net.Layout(r.view(), 80, 17), false).String()
	wantText(t, small, "4 older messages", "S3's RequestVote term 1 ▶")
	wantNoText(t, small, "S2's") // the only line is S3's
	wantText(t, r.screen(r.view()), "S2's RequestVote", "S3's RequestVote")

	v := r.view()
	v.Next = parseChoice(t, "deliver S2>S5")
	v.IsSelection = true
	wantText(t, linesOf(r.net.Layout(v, 80, 17), "S5"), "S2's RequestVote")
}

func TestIdleNodesGiveTheirLinesToTheReplicas(t *testing.T) {
	r := playScenario(t, "pw-too-late")
	pic := r.net.Layout(r.viewAt(4), 80, 17)
	if idle, busy := cardOf(pic, "dev1").H, cardOf(pic, "dev2").H; idle != 1 || busy != 3 {
		t.Errorf("got %d lines for A and %d for B, want 1 and 3:\n%s", idle, busy, paint(pic, false))
	}
}

func TestIdleNodesShrinkWithoutAScript(t *testing.T) {
	r := play(t, strings.Replace(fiveNodesHeader, "nodes: 5", "nodes: 7", 1), "call c1 put lunch soup via dev2", "deliver c1>dev2")
	pic := network.New(r.last.Parent.Parent.State()).Layout(r.view(), 80, 17)
	for _, card := range pic.Cards {
		want := 1
		if slices.Contains(r.last.World.HashRing().Replicas, engine.NodeID(card.Host)) {
			want = 3
		}
		if card.H != want {
			t.Errorf("got %d lines for %s, want %d:\n%s", card.H, card.Host, want, paint(pic, false))
		}
	}
}

func TestFiveAcceptorsHaveTheirValuesUnderOneHeading(t *testing.T) {
	r := play(t, fiveAcceptorsHeader, "call P1 propose fig", "deliver P1>A1", "deliver P1>A2", "deliver P1>A3",
		"deliver A1>P1", "deliver A2>P1", "deliver A3>P1", "deliver P1>A1 accept", "call P2 propose pear", "deliver P2>A1")
	pic := r.net.Layout(r.view(), 80, 17)
	card := cardOf(pic, "A1")
	lines := strings.Split(paint(pic, false).String(), "\n")

	for i, want := range []string{"  promised accepted", "┏ A1 ━━━━━━━━━━━━", "┃ 1.P2     1.P1 fig"} {
		if got := string([]rune(lines[card.Y-1+i])[card.X:]); !strings.HasPrefix(got, want) {
			t.Errorf("got %q, want it to start with %q", got, want)
		}
	}
}

func TestReplyArrivesAtItsReceiverEvenFromACrashedSender(t *testing.T) {
	r := play(t, fiveServersHeader, "fire S2 election", "deliver S2>S4", "crash S4", "deliver S4>S2")
	wantText(t, linesOf(r.net.Layout(r.view(), 80, 17), "S2"), "S4's vote granted arrived ▸", "sent before the crash")
}

func TestCardRecallsItsLostDisk(t *testing.T) {
	r := play(t, fiveAcceptorsHeader+"\nmenu: {losses: [disk]}", "crash A2 lose=disk", "restart A2", "crash A3", "restart A3")
	pic := r.net.Layout(r.view(), 80, 17)
	wantText(t, linesOf(pic, "A2"), "lost its disk")
	wantNoText(t, linesOf(pic, "A3"), "lost")
}

func TestTwoClientsOfFiveServersHaveALineEach(t *testing.T) {
	for _, header := range []string{fiveNodesHeader, "protocol: raft\nparams: {servers: 5, clients: 2}"} {
		r := play(t, header, "partition c1")
		if pic := r.net.Layout(r.view(), 80, 17); cardOf(pic, "c1").Y == cardOf(pic, "c2").Y {
			t.Errorf("got both clients on one line, where c2's link would end at c1:\n%s", paint(pic, false))
		}
	}
}

func TestCutOffNodeIsNotIdle(t *testing.T) {
	r := play(t, strings.Replace(fiveNodesHeader, "nodes: 5", "nodes: 6", 1), "call c1 get lunch via dev1", "partition dev1")
	pic := network.New(r.last.Parent.Parent.State()).Layout(r.view(), 80, 17)
	wantText(t, linesOf(pic, "dev1"), "not a replica", "✂ cut off")
}

func TestCallShowsOperandsWithoutOptions(t *testing.T) {
	for _, c := range []struct{ header, call, want string }{
		{"protocol: journal", "call NN1 edit 3", "edit(3)"},
		{"protocol: lightweight-transactions", "call X1 delete if-exists", "delete(if-exists)"},
		{fiveNodesHeader, "call c1 put lunch at via dev1", "put(lunch, at)"},
		{fiveNodesHeader, "call c1 put lunch soup at ONE", "put(lunch, soup)"},
	} {
		r := play(t, c.header, c.call)
		wantText(t, r.screen(r.view()), c.want)
	}
}

func TestRowsHaveAHeightAtEveryWidth(t *testing.T) {
	for _, header := range []string{fiveServersHeader, fiveNodesHeader, fiveAcceptorsHeader} {
		r := play(t, header)
		for width := range 40 {
			if least, ideal := r.net.Heights(width); least < 1 || ideal < least {
				t.Errorf("Heights(%d) = %d, %d, want at least 1 and no decrease, for:\n%s", width, least, ideal, header)
			}
		}
	}
}
