package termenv

import (
	"strings"
	"testing"
)

func TestNeedsASCII(t *testing.T) {
	for environment, want := range map[string]bool{
		"":                                       false,
		"LANG=C":                                 false,
		"LANG=de_DE@euro":                        false,
		"LANG=C.utf8":                            false,
		"LC_CTYPE=UTF-8":                         false,
		"LANG=sr_RS.UTF-8@latin":                 false,
		"LANG=de_DE.ISO-8859-1":                  true,
		"LANG=de_DE.ISO-8859-1 LC_ALL=C":         false,
		"LANG=en_US.UTF-8 LC_CTYPE=ja_JP.eucJP":  true,
		"LANG=ja_JP.UTF-8 RUNEWIDTH_EASTASIAN=1": true,
		"LANG=ja_JP.UTF-8 RUNEWIDTH_EASTASIAN=0": false,
	} {
		for setting := range strings.FieldsSeq("LC_ALL= LC_CTYPE= LANG= RUNEWIDTH_EASTASIAN= " + environment) {
			name, value, _ := strings.Cut(setting, "=")
			t.Setenv(name, value)
		}
		if got := NeedsASCII(); got != want {
			t.Errorf("with %q got %t, want %t", environment, got, want)
		}
	}
}

func TestHasLightBackground(t *testing.T) {
	for colours, want := range map[string]bool{"": false, "15;0": false, "7;8": false, "15;default": false, "0;15": true, "0;default;7": true} {
		t.Setenv("COLORFGBG", colours)
		if got := HasLightBackground(); got != want {
			t.Errorf("with COLORFGBG=%s got %t, want %t", colours, got, want)
		}
	}
}
