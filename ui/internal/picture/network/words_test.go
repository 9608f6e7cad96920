package network_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"synod/engine"
	"synod/internal/testenv"
	"synod/paxos"
	"synod/presets"
	"synod/ui/internal/picture/network"
)

// playAdoption plays Paxos until P2 has adopted P1's value, which is word. Its own is as long.
func playAdoption(t *testing.T, acceptors int, word string) *playedRun {
	t.Helper()
	letters := []rune(word)
	return playContest(t, acceptors, word, string(letters[1:])+string(letters[0]))
}

// playContest plays Paxos until P2, which wants other, has adopted P1's word.
func playContest(t *testing.T, acceptors int, word, other string) *playedRun {
	t.Helper()
	const round = "deliver all prepare\ndeliver all promise\ndeliver all accept\ndeliver all accepted"
	return play(t, fmt.Sprint("protocol: paxos\nparams: acceptors=", acceptors), "call P1 propose "+word, round, "call P2 propose "+other, round)
}

// eachView calls f with each step of a run, first as a script and then as if the user typed it.
func (r *playedRun) eachView(f func(net *network.Network, v *network.View)) {
	for _, net := range []*network.Network{r.net, network.New(r.points[0].World)} {
		for i, at := range r.points[1:] {
			v := &network.View{At: at}
			if i+2 < len(r.points) {
				v.Next = r.points[i+2].Choice
			}
			f(net, v)
		}
	}
}

// findCutTexts returns the texts of a picture that have an ellipsis, by their place. The label of a message to the learner
// has the place "to L1".
func findCutTexts(pic *network.Picture) map[string]string {
	cut := map[string]string{}
	check := func(place string, line network.Line) {
		if strings.Contains(line.String(), "…") {
			cut[place] = line.String()
		}
	}

	for _, chip := range pic.Chips {
		if chip.Labelled {
			check("to "+string(chip.Route.To), chip.Line)
		}
	}
	for _, mark := range pic.Marks {
		check("to "+string(mark.Target.Peer), mark.Line)
	}
	for _, card := range pic.Cards {
		for _, text := range card.Texts {
			check(string(card.Host), text.Line)
		}
		if card.Footer.Target.Choice.Verb == engine.DeliverMsg {
			check("to L1", card.Footer.Line)
		} else {
			check("edge of "+string(card.Host), card.Footer.Line)
		}
	}
	return cut
}

func TestPaxosKeepsOrdinaryWordsWholeAt80Columns(t *testing.T) {
	for _, acceptors := range testenv.PickRows(t, []int{3}, []int{2, 3, 4, 5}) {
		for _, word := range testenv.Sample(t, []string{"banana", "avocado", "tiramisu", "王小明"}, 4) {
			playAdoption(t, acceptors, word).eachView(func(net *network.Network, v *network.View) {
				pic := net.Layout(v, 80, 17)
				if cut := findCutTexts(pic); len(cut) > 0 {
					t.Fatalf("%d acceptors, step %d: got %q, want %s whole:\n%s", acceptors, v.At.Step, cut, word, paint(pic, false))
				}
			})
		}
	}
}

func TestNineLettersStayWholeAt80Columns(t *testing.T) {
	for _, acceptors := range testenv.Sample(t, []int{3, 4, 5}, 3) {
		for _, words := range [][2]string{{"tomatoes", "raspberry"}, {"chocolate", "pineapple"}} {
			playContest(t, acceptors, words[0], words[1]).eachView(func(net *network.Network, v *network.View) {
				pic := net.Layout(v, 80, 17)
				cut := findCutTexts(pic)
				delete(cut, "to L1")
				if len(cut) > 0 {
					t.Fatalf("%d acceptors, step %d: got %q, want %q whole:\n%s", acceptors, v.At.Step, cut, words, paint(pic, false))
				}
			})
		}
	}
}

func TestWordCoversThePaddingOfItsCard(t *testing.T) {
	r := playAdoption(t, 5, "chocolate")
	wantText(t, paint(r.net.Layout(r.view(), 80, 17), false).String(), "┃chocolate┃")
}

func TestLongValuesLeaveFieldsTheirNames(t *testing.T) {
	for _, acceptors := range testenv.PickRows(t, []int{3}, []int{2, 3, 4, 5}) {
		for _, words := range testenv.PickNamed(t, [][2]string{{"tomatoes", "macaroni"}, {"watermelon", "pomegranate"}, {"blackcurrant", "strawberrycake"}}, "tomatoes") {
			hasAdopted := map[*network.Network]bool{}
			playContest(t, acceptors, words[0], words[1]).eachView(func(net *network.Network, v *network.View) {
				screen := paint(net.Layout(v, 80, 17), false).String()
				hasAdopted[net] = hasAdopted[net] || strings.Contains(screen, "Accept 1.P2")
				if !strings.Contains(screen, "accepted") || (hasAdopted[net] && !strings.Contains(screen, "wanted")) {
					t.Fatalf("%d acceptors, step %d: got\n%s\nwant the names accepted and wanted", acceptors, v.At.Step, screen)
				}
			})
		}
	}
}

func TestTwoAcceptorsKeepTheirRoomyCards(t *testing.T) {
	r := playContest(t, 2, "watermelon", "pomegranate")
	wantText(t, paint(r.net.Layout(r.view(), 80, 17), false).String(), "accepted 1.P2 watermelon★", "pomegranate")
}

func TestWallPassesBehindCardsThatTouch(t *testing.T) {
	r := play(t, "protocol: paxos\nparams: acceptors=5", "call P1 propose tomatoes", "deliver all prepare", "deliver all promise", "partition P1 A1 A2")
	screen := paint(r.net.Layout(r.view(), 80, 17), false).String()
	wantText(t, screen, " partition ━")
	if got := strings.Count(screen, "promise quorum"); got != 3 {
		t.Errorf("got %d notes, want those of A1, A2 and A3:\n%s", got, screen)
	}
}

// coversCard reports whether a wall is drawn over a part of a card.
func coversCard(pic *network.Picture) bool {
	for _, card := range pic.Cards {
		for _, wall := range pic.Walls {
			if card.X <= wall.X && wall.X < card.X+card.W && card.Y <= wall.Y && wall.Y < card.Y+card.H {
				return true
			}
		}
	}
	return false
}

func TestWallCoversNoCard(t *testing.T) {
	for _, acceptors := range testenv.Sample(t, []int{3, 4, 5, 6}, 4) {
		for _, word := range testenv.Sample(t, []string{"pear", "tomatoes", "blackcurrant"}, 3) {
			for _, side := range []string{"P1 A1", "P1 A1 A2", "P2 A3 L1"} {
				r := play(t, fmt.Sprint("protocol: paxos\nparams: acceptors=", acceptors), "call P1 propose "+word, "partition "+side)
				pic := r.net.Layout(r.view(), 80, 17)
				if coversCard(pic) || (pic.Walls == nil && listCutOff(pic) == nil) {
					t.Errorf("partition %s: got\n%s\nwant a wall beside the cards, or marks on them", side, paint(pic, false))
				}
			}
		}
	}
}

func TestPartitionHasAWallBesideLongValuesAndFramelessCards(t *testing.T) {
	sides := map[int]string{3: "P1 A1 A2", 4: "P1 A1", 6: "P1 A1 A2 A3"} // by the number of acceptors
	for acceptors, side := range sides {
		for _, word := range testenv.Sample(t, []string{"pear", "banana", "apricot", "hazelnut", "watermelon"}, 5) {
			r := play(t, fmt.Sprint("protocol: paxos\nparams: acceptors=", acceptors), "call P1 propose "+word, "partition "+side)
			if pic := network.New(r.points[0].World).Layout(r.view(), 80, 17); pic.Walls == nil {
				t.Errorf("partition %s: got\n%s\nwant a wall", side, paint(pic, false))
			}
		}
	}
}

func TestArrangementThatCutsNoWordIsKept(t *testing.T) {
	for _, c := range []struct {
		acceptors, w, h int
		word, want      string
	}{
		{3, 80, 36, "hazelnut", "0 of 2"},
		{3, 80, 36, "watermelon", "0 of 2"},
		{2, 80, 17, "mushroom", "0 of 2"},
		{3, 100, 13, "espresso", "Accepted ▶"},
	} {
		r := play(t, fmt.Sprint("protocol: paxos\nparams: acceptors=", c.acceptors),
			"call P1 propose "+c.word, "deliver all prepare", "deliver all promise", "deliver P1>A2 accept")
		pic := network.New(r.points[0].World).Layout(r.view(), c.w, c.h)
		wantText(t, paint(pic, false).String(), c.want, "Accept 1.P1 "+c.word, "accepted 1.P1 "+c.word)
	}
}

func TestLargerPictureCutsNoMore(t *testing.T) {
	testenv.NeedLong(t, "it draws at many sizes")

	sizes := [][2]int{{80, 17}, {84, 17}, {90, 17}, {96, 23}, {100, 23}, {106, 26}, {116, 26}, {130, 36}}
	for _, acceptors := range []int{3, 4, 5} {
		for _, word := range []string{"chocolate", "strawberry", "blackcurrant", "uncharacteristically"} {
			playAdoption(t, acceptors, word).eachView(func(net *network.Network, v *network.View) {
				var smaller map[string]string
				for i, size := range sizes {
					cut := findCutTexts(net.Layout(v, size[0], size[1]))
					delete(cut, "to L1")
					for place, text := range cut {
						if i > 0 && smaller[place] == "" {
							t.Fatalf("%d acceptors, step %d, %s: got %q at %v, want it whole as at %v", acceptors, v.At.Step, place, text, size, sizes[i-1])
						}
					}
					smaller = cut
				}
			})
		}
	}
}

func TestCardsStayInPlaceWhileLongValuesMove(t *testing.T) {
	c := startCluster(t, paxos.Protocol(), engine.Config{})
	c.sim.Clients = false
	c.inject("call P1 propose tiramisu")
	first := c.net.Layout(c.view(), 80, 17)

	for frame := range 120 {
		if frame == 10 {
			c.inject("call P2 propose banana")
		}
		c.advance(200 * time.Millisecond)

		pic := c.net.Layout(c.view(), 80, 17)
		if moved, cut := findMovedCard(first, pic), findCutTexts(pic); moved != "" || len(cut) > 0 {
			t.Fatalf("frame %d: got %q and %q, want no card moved and no value cut:\n%s", frame, moved, cut, paint(pic, false))
		}
	}
}

func TestScriptMakesRoomForTheUsersLongerValue(t *testing.T) {
	scripted := playAdoption(t, 3, "pear")
	own := playAdoption(t, 3, "tiramisu")
	for _, at := range own.points {
		if cut := findCutTexts(scripted.net.Layout(&network.View{At: at}, 80, 17)); len(cut) > 0 {
			t.Fatalf("step %d: got %q, want tiramisu whole", at.Step, cut)
		}
	}
}

func TestCardCutsOnlyTheWordThatDoesNotFit(t *testing.T) {
	const round = "deliver all prepare\ndeliver all promise\ndeliver all accept"
	r := play(t, "protocol: paxos", "call P1 propose uncharacteristically", round, "call P2 propose strawberry")
	wantText(t, paint(r.net.Layout(r.view(), 80, 17), false).String(), "strawberry", "unchara…")
}

func TestMultiPaxosKeepsValuesWhole(t *testing.T) {
	r := play(t, "protocol: multi-paxos\nparams: servers=3 clients=2", "fire S1 lead", "until flight() == 0",
		"call c1 put x blackcurrant", "deliver c1>S1", "deliver S1>A2 accept")
	wantText(t, paint(r.net.Layout(r.view(), 80, 17), false).String(), "Accept 1.S1 #1 x=blackcurrant", "1 x=blackcurrant ★", "▏x=blackcurrant")
}

func TestClientWithALongValueSaysThatItWaits(t *testing.T) {
	r := play(t, "protocol: multi-paxos\nparams: servers=3 clients=2", "fire S1 lead", "until flight() == 0",
		"call c1 put x watermelon", "until flight() == 0", "call c2 put y watermelon")
	wantText(t, paint(r.net.Layout(r.view(), 80, 17), false).String(), "waiting: put(y, watermelon)")
}

// findCallWithValue returns a client's first call that takes a value, with word as that value.
func findCallWithValue(sys *engine.System, word string) (line string, found bool) {
	for _, node := range sys.Nodes() {
		for _, spec := range sys.CallSpecs(node.ID) {
			switch {
			case len(spec.Args) > 0 && spec.Args[0].Name == "value":
				return fmt.Sprint("call ", node.ID, " ", spec.Name, " ", word), true
			case len(spec.Args) > 1 && spec.Args[0].Name == "key" && spec.Args[1].Name == "value":
				return fmt.Sprint("call ", node.ID, " ", spec.Name, " x ", word), true
			}
		}
	}
	return "", false
}

func TestEveryProtocolDrawsLongValues(t *testing.T) {
	for _, p := range testenv.Sample(t, presets.Protocols(), 8) {
		for _, word := range []string{"tiramisu", "uncharacteristically"} {
			c := startCluster(t, p, engine.Config{})
			c.sim.Clients = false
			call, found := findCallWithValue(c.line.Cursor().World.System(), word)
			if !found {
				continue
			}
			if _, _, err := c.line.Cursor().World.Take(parseChoice(t, call)); err != nil { // its default workload has no such call
				continue
			}

			c.advance(15 * time.Second) // for an election
			c.inject(call)
			for range 20 {
				c.advance(500 * time.Millisecond)
				for _, size := range [][2]int{{80, 17}, {116, 26}} {
					pic := c.net.Layout(c.view(), size[0], size[1])
					if overlap := findOverlap(pic); overlap != "" {
						t.Fatalf("%s, %s: got %s, want no overlap:\n%s", p.Name, word, overlap, paint(pic, false))
					}
				}
			}
		}
	}
}
