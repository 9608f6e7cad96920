package quorum

import (
	"strings"
	"testing"

	"synod/engine"
	"synod/engine/enginetest"
	"synod/quorum/ring"
	"synod/quorum/version"
)

func TestVersionsAreDisplayedInOneNotation(t *testing.T) {
	for _, row := range []struct{ params, text, want string }{
		{"", "with the context {}.", "with the context [0 0 0]."},
		{"", "(lunch soup {dev2:1})", "(lunch soup [0 1 0])"},
		{"", "holds buffet@dev1:2 {dev1:2 dev2:1}, and", "holds buffet [2 1 0], and"},
		{"", "(pasta@dev2:1 soup@dev1:1 {dev1:1 dev2:1})", "(pasta [0 1 0] and soup [1 0 0])"},
		{"", "pasta@dev2:1 soup@dev1:2 {dev1:2 dev2:1}", "pasta [1 1 0] and soup [2 0 0]"},
		{"", "a@dev1:1 b@dev1:2 c@dev3:1 {dev1:2 dev3:1}", "a [1 0 0], b [2* 0 0] and c [0 0 1]"},
		{"", "holds pasta soup@dev1:1 {dev1:2}.", "holds pasta [2* 0 0] and soup [1 0 0]."},
		{"", "holds pasta@dev1:1 soup {dev1:2}.", "holds pasta [1 0 0] and soup [2* 0 0]."},
		{"", "(k a@dev1:1 b c@dev1:2 {dev1:3})", "(k a [1 0 0], b [3* 0 0] and c [2* 0 0])"},
		{"", "12:30@dev1:1 x/y@dev2:1 {dev1:1 dev2:1}", "12:30 [1 0 0] and x/y [0 1 0]"},
		{"", "soup {gone:4}", "soup [0 0 0 gone:4]"},
		{"", "{node} and {1} stay", "{node} and {1} stay"},
		{"nodes=9 spares=1", "{dev10:2 dev2:1}", "[0 1 0 0 0 0 0 0 0 2]"},
		{"versions=clients", "x {c2:1}", "x [0 1]"},
		{"versions=lww", "keeps soup@dev2:9.", "keeps soup (t=9)."},
		{"versions=latest", "has jam@5 {dev1:1}", "has jam [1 0 0] (t=5)"},
	} {
		p := enginetest.Setup{Settings: row.params}.World(t, Protocol()).System().Protocol()
		if got := p.Named(row.text); got != row.want || p.Named(got) != got {
			t.Errorf("%s: %q is displayed as %q and then as %q, want %q", row.params, row.text, got, p.Named(got), row.want)
		}
	}
}

func FuzzNotation(f *testing.F) {
	f.Add("pasta@dev2:1 soup@dev1:1 {dev1:1 dev2:1}", uint8(0))
	f.Add("jam@5 {dev1:1}", uint8(4))
	f.Fuzz(func(t *testing.T, text string, scheme uint8) {
		s := &settings{Scheme: version.Scheme(int(scheme) % len(version.Words)), writers: ring.Names(3)}
		got := s.displayVersions(text)
		if !strings.ContainsAny(text, "{@") && got != text {
			t.Errorf("%q has no version, but is displayed as %q", text, got)
		}
	})
}

// take returns the state after the choices, which are separated by commas.
func take(t *testing.T, w *engine.World, lines string) *engine.World {
	t.Helper()
	for line := range strings.SplitSeq(lines, ", ") {
		c, err := engine.ParseChoice(line)
		if err == nil {
			w, _, err = w.Take(c)
		}
		if err != nil {
			t.Fatal(err)
		}
	}
	return w
}

func TestCallsAcceptLettersAndIDs(t *testing.T) {
	cfg := engine.Config{Names: Protocol().Play.Names[:3], Settings: []engine.Setting{{Name: "nodes", Values: []string{"5"}}, {Name: "stand-in", Values: []string{"fallback"}}}}
	w, err := engine.New(Protocol(), cfg)
	if err != nil {
		t.Fatal(err)
	}
	byLetter := take(t, w, "call c1 put A B via E at QUORUM, call c2 get A via b, call D suspect A C, fire A suspect-B")
	byID := take(t, w, "call c1 put A B via dev5 at QUORUM, call c2 get A via dev2, call dev4 suspect dev1 dev3, fire dev1 suspect-dev2")
	if byLetter.Fingerprint() != byID.Fingerprint() {
		t.Error("letters and IDs lead to different states")
	}
	if got := strings.Join(byLetter.History().Pending("c1").Args, " "); got != "A B via dev5 at QUORUM" {
		t.Errorf("arguments = %q, want the key A and the value B unchanged", got)
	}
	if got := w.System().Protocol().Named("fire dev1 suspect-dev5"); got != "fire A suspect-E" {
		t.Errorf("got %q, want fire A suspect-E", got)
	}
}
