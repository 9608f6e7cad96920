package maelstrom

import (
	"slices"
	"testing"

	"synod/engine"
)

func TestChipKeepsTermAndAnswerLongest(t *testing.T) {
	for _, row := range []struct {
		json   string
		want   []string
		denied bool
	}{
		{`{"type":"vote","last":0,"msg_id":4,"term":2}`, []string{"term 2 last:0", "term 2"}, false},
		{`{"type":"append_ok","match":0,"ok":false,"term":3}`, []string{"term 3 no match:0", "term 3 no", "no"}, true},
		{`{"type":"gossip","a":1,"b":2}`, []string{"a:1 b:2", "a:1"}, false},
		{`{"type":"error","code":11}`, []string{"temporarily-unavailable"}, true},
		{`{"type":"error","code":1000}`, []string{"code:1000"}, false},
	} {
		b, err := parseBody([]byte(row.json))
		if err != nil {
			t.Fatal(err)
		}
		if chip := b.Chip(); !slices.Equal(chip.Details, row.want) || chip.Denied != row.denied {
			t.Errorf("%s: got %q, denied %v; want %q, denied %v", row.json, chip.Details, chip.Denied, row.want, row.denied)
		}
	}
}

func TestCardShowsReportedLeaderAndStandardError(t *testing.T) {
	p := program{workload: registerWorkload(), at: initialPlace("n0").afterInput(Time)}
	p.at.Log = []string{`synod {"role":"Leader","term":3,"log":[1]}`, "elected"}
	card := p.Card()
	var labels []string
	for _, row := range card.Rows {
		labels = append(labels, row.Label)
	}
	if want := []string{"term", "log", "stderr"}; !slices.Equal(labels, want) {
		t.Errorf("rows = %q, want %q", labels, want)
	}
	if !reportsLeading(p) || card.Tint != (engine.Tint{Round: 3}) {
		t.Errorf("leads = %v, tint = %v; want a leader in the colour of term 3", reportsLeading(p), card.Tint)
	}
}

func TestTimerStepListsWhatWasSent(t *testing.T) {
	got := describeOutput([]string{`{"dest":"n0","body":{"type":"vote","term":2}}`, `{"dest":"n1","body":{"type":"vote","term":2}}`})
	if want := "vote (term 2) to n0, n1"; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestResultsNameTheirError(t *testing.T) {
	got := formatForDisplay("read → error-11, then error-1000")
	if want := "read → temporarily-unavailable, then error-1000"; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}
