package termenv

import "testing"

func TestHasLightBackground(t *testing.T) {
	for colours, want := range map[string]bool{"": false, "15;0": false, "7;8": false, "15;default": false, "0;15": true, "0;default;7": true} {
		t.Setenv("COLORFGBG", colours)
		if got := HasLightBackground(); got != want {
			t.Errorf("with COLORFGBG=%s got %t, want %t", colours, got, want)
		}
	}
}
