package network_test

import (
	"slices"
	"strings"
	"testing"

	"synod/ui/internal/picture/network"
)

func TestNodeInBothQuorumsHighlightsEverySibling(t *testing.T) {
	const header = "protocol: quorum\nparams: {nodes: 2, clients: 3, n: 2, r: 2, w: 2, versions: dotted}"
	var choices []string
	for _, call := range []string{"c1 put lunch eggs", "c2 put lunch ham", "c3 put lunch soup", "c1 get lunch"} {
		client, _, _ := strings.Cut(call, " ")
		choices = append(choices, "call "+call+" via dev1", "deliver "+client+">dev1",
			"deliver dev1>dev2", "deliver dev2>dev1", "deliver dev1>"+client)
	}

	r := play(t, header, choices[:len(choices)-1]...) // stop when the read has its quorum
	pic := r.net.Layout(r.view(), 120, 28)
	pic.Chips = nil // the reply also names the values
	filled := strings.Join(listFilled(pic), " | ")
	for _, value := range []string{"eggs", "ham", "soup"} {
		if !strings.Contains(filled, value) {
			t.Errorf("filled = %q, want %q among them:\n%s", filled, value, paint(pic, false))
		}
	}
}

// playCart plays two concurrent puts through different nodes, and a get that returns both values.
func playCart(t *testing.T, params, first, second string) *playedRun {
	t.Helper()
	return play(t, "protocol: quorum\nparams: "+params,
		"call c1 put cart "+first+" via dev1", "until flight() == 0",
		"call c2 put cart "+second+" via dev2", "until flight() == 0",
		"call c1 get cart via dev1", "until flight() == 0")
}

// throughOneNode are the steps up to dev1's put of two siblings, of which the second has a gap.
func throughOneNode(first, second string) []string {
	return []string{"call c1 put cart " + first + " via dev1", "until flight() == 0", "call c2 put cart " + second + " via dev1", "deliver c2>dev1"}
}

func TestLabelGivesUpSpacesBeforeTheValuesOfSiblings(t *testing.T) {
	r := play(t, "protocol: quorum", throughOneNode("coffee", "milk+eggs")...)
	wantText(t, paint(r.net.Layout(r.view(), 80, 17), false).String(), "put (coffee,milk+eggs)[2 0 0]")
}

func TestSiblingsInASentenceKeepTheirVector(t *testing.T) {
	for first, want := range map[string]string{"bananas": "put (bananas, milk) [2 0 0]", "eggs+bacon+flour+butter": "put 2 values [2 0 0]"} {
		r := play(t, "protocol: quorum", throughOneNode(first, "milk")...)
		w := r.last.State()
		if got, _ := r.net.Label(w, w.Flight()[0].Message); got != want {
			t.Errorf("label = %q, want %q", got, want)
		}
	}
}

func TestClientCountsSiblingsRatherThanCutThemAll(t *testing.T) {
	r := playCart(t, "nodes=5 clients=3", "milk+eggs", "milk+ham")
	screen := paint(r.net.Layout(r.view(), 80, 17), false).String()
	wantText(t, screen, "→ 2 values")
	wantNoText(t, screen, "milk…", "mi…")
}

func TestCountOfHiddenFieldsLooksUnlikeADot(t *testing.T) {
	r := play(t, "protocol: quorum\nparams: clients=3", slices.Concat(throughOneNode("ham", "jam"),
		[]string{"until flight() == 0", "call c3 put cart oil via dev1", "until flight() == 0", "call c1 get cart via dev3", "until flight() == 0"})...)

	isCounted := false
	for _, at := range r.points {
		v := r.view()
		v.At = at
		screen := paint(r.net.Layout(v, 80, 17), false).String()
		isCounted = isCounted || strings.Contains(screen, "1 field")
		wantNoText(t, screen, "+1 field")
	}
	if !isCounted {
		t.Error("no card hides a field, want one that does")
	}
}

func TestReplyWithSiblingsStaysOnItsLinkPastAThirdReplica(t *testing.T) {
	for client, via := range map[string]int{"c1": 2, "c2": 3} {
		r := playAll(t, triangleHeader(""), complete("c1 put lunch cherry via dev1"), complete("c2 put lunch banana via dev3"),
			exchange(client, "get lunch", via, 1))
		pic := r.drawTyped(r.view(), 80, 17)

		isOnLink := func(c network.Chip) bool {
			return strings.Contains(c.Line.String(), "reply (banana, cherry) [1 0 1]") && slices.ContainsFunc(c.Route.Path, func(at network.Point) bool {
				x, y := at.Cell()
				return y == c.Y && x > c.X && x < c.X+c.Line.Width()-1
			})
		}
		if !slices.ContainsFunc(pic.Chips, isOnLink) {
			t.Errorf("got\n%s\nwant the reply to %s on its link, with both values", paint(pic, false), client)
		}
	}
}
