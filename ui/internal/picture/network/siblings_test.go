package network_test

import (
	"strings"
	"testing"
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
