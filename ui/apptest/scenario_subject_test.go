package apptest

import "testing"

func TestPictureShowsWhatTheNoteIsAbout(t *testing.T) {
	for _, c := range []struct {
		scenario     string
		step         int
		want, absent string
	}{
		{"two-of-three", 12, "─ in both quorums ─", "▶▶ crash"},
		{"snapshot", 1, "snapshot up to 1", "snapshot up to 0"},
		{"reconfiguration", 5, "voters S1 S2 S3", "A3"},
		{"reconfiguration", 22, "voters S3 S4 S5", "voters S1"},
		{"stale-read", 15, "put pasta [2 0 0] ▶", "converge"},
	} {
		openPreset(t, 80, 24, c.scenario).stepTo(c.step).expect(c.want).expectNot(c.absent)
	}
}
