package history

import "testing"

func TestTableOfCardsShowsAnExpiredLease(t *testing.T) {
	const gfs = "synod: 1\nprotocol: write-all\nlabels: gfs\nparams: {replication: push, on-failure: report, lease: 2}\n---\n"
	for steps, want := range map[string]string{"wait 1\n": "primary", "wait 2\n": "lease expired"} {
		states := chartOfCards(last(playScript(t, gfs+steps)).State(), 0).Table.Columns[0]
		if got := states.Forms[0].Lanes[0].Cells[0].Text[0].Text; got != want {
			t.Errorf("after %q: got %q, want %q", steps, got, want)
		}
	}
}
