package engine_test

import (
	"strings"
	"testing"

	"synod/internal/usertext"
)

func TestNearest(t *testing.T) {
	many := strings.Fields("ab-one ab-two cd-one cd-two ef gh ij kl mn op qr st uv wx yz ac ae af ag ah ai")
	for _, c := range []struct {
		word string
		of   []string
		want string
	}{
		{"ab-on", many, "'ab-one'?"},
		{"AB-ONE", many, "'ab-one'?"},
		{"one", many[:4], "one of ab-one, cd-one"},
		{"b-two-three", many[:4], "one of ab-one, ab-two, cd-one, cd-two"},
		{"cd-three", many, "one of cd-one, cd-two, ab-one or 18 others"},
		{"x", nil, "nothing: there are none"},
		{"crash-a", []string{"no-crash-at-all", "drop"}, "'no-crash-at-all'?"},
	} {
		if got := usertext.Nearest(c.word, c.of); got != c.want {
			t.Errorf("Nearest(%q) = %s, want %s", c.word, got, c.want)
		}
	}
}
