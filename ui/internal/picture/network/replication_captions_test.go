package network_test

import (
	"testing"

	"synod/ui/internal/narrate"
	"synod/ui/internal/narrate/explain"
)

func TestReplicationCaptionsFitTheSituation(t *testing.T) {
	for _, c := range []struct {
		scenario string
		step     int
		want     string
	}{
		{"last-in-sync", 15, "R3 lacks nothing so far, but has been silent for too long"},
		{"isr-one-slow", 7, "S3 has not acknowledged tea in time"},
		{"alone-in-sync", 2, "R1 commits a record when it has reached R3"},
		{"alone-in-sync", 5, "R1 commits each record alone"},
		{"not-enough-in-sync", 13, "R1 refuses writes, because it needs 2 replicas in the ISR"},
		{"rmq-when-synced", 5, "it waits for no second copy"},
		{"in-sync-all", 13, "Every replica in the ISR (R1 R2 R3) has stored it"},
		{"cut-to-high-watermark", 23, "Lost write: m2 was acknowledged by R1, but R2 leads epoch 2 without it"},
		{"cut-to-high-watermark", 25, "until its log matches the leader's"},
		{"last-in-sync", 32, "R1 has lost m2, which it knew to be committed"},
		{"gfs-record-append", 19, "everything it has: pad, r1."},
		{"one-after-quorum", 8, "c2 asks C to read the key tea, at level ONE."},
		{"one-after-quorum", 10, "Its coordinator, C,"},
	} {
		p := playScenario(t, c.scenario).viewAt(c.step).At
		account := narrate.Tell(p)
		moment, _ := explain.MomentAt(p)
		wantText(t, account.Did+" "+account.Why+"\n"+moment.Headline+" "+moment.Reason, c.want)
	}
}

func TestUnsynchronisedMirrorIsMarked(t *testing.T) {
	r := playScenario(t, "rmq-when-synced")
	wantText(t, linesOf(r.net.Layout(r.viewAt(2), 80, 17), "rabbit2"), "not synchronised")
}
