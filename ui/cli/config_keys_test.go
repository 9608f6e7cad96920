package cli

import (
	"os"
	"path/filepath"
	"reflect"
	"strings"
	"testing"

	"github.com/adrg/xdg"
	"github.com/spf13/pflag"

	"synod/ui/internal/picture/canvas"
	"synod/ui/internal/widget/keymap"
)

// loadSettings applies a configuration file, and returns the resulting flags and the warnings.
func loadSettings(t *testing.T, text string) (flags screenFlags, warnings string, err error) {
	t.Helper()
	home := t.TempDir()
	t.Cleanup(xdg.Reload)
	t.Setenv("XDG_CONFIG_HOME", home)
	xdg.Reload()

	if err := os.Mkdir(filepath.Join(home, "synod"), 0o700); err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(filepath.Join(home, "synod", "config.yaml"), []byte(text), 0o600); err != nil {
		t.Fatal(err)
	}

	var errs strings.Builder
	a := &app{errs: &errs}
	_, err = a.applyConfig(pflag.NewFlagSet("test", pflag.ContinueOnError))
	return a.screen, errs.String(), err
}

func TestSettingsOfEveryReleaseLoadWithoutAWarning(t *testing.T) {
	files, _ := filepath.Glob("testdata/settings/*.yaml")
	if len(files) == 0 {
		t.Fatal("got no stored settings")
	}
	for _, file := range files {
		text, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		if _, warnings, err := loadSettings(t, string(text)); err != nil || warnings != "" {
			t.Errorf("%s: got error %v and warnings %q, want neither", file, err, warnings)
		}
	}
}

func TestReleasedSettingsKeepTheirMeaning(t *testing.T) {
	text, err := os.ReadFile("testdata/settings/2027-01-02.yaml")
	if err != nil {
		t.Fatal(err)
	}
	got, warnings, err := loadSettings(t, string(text))
	if err != nil || warnings != "" {
		t.Fatalf("got error %v and warnings %q, want neither", err, warnings)
	}

	if want := (keymap.Overrides{"on": {"down"}, "reveal": {".", "f5"}}); !reflect.DeepEqual(got.keys, want) {
		t.Errorf("got keys %v, want %v", got.keys, want)
	}
	hall, err := canvas.Named("light").With("good", "#007a3d")
	if err != nil {
		t.Fatal(err)
	}
	if got.layout != "presenter" || got.theme != "hall" || !reflect.DeepEqual(got.userTheme, hall) {
		t.Errorf("got layout %s and theme %s, want presenter, and hall as light with its own green", got.layout, got.theme)
	}
}

func TestReleasedSettingsKeepTheirArrowKeys(t *testing.T) {
	text, err := os.ReadFile("testdata/settings/2027-01-02b.yaml")
	if err != nil {
		t.Fatal(err)
	}
	got, _, err := loadSettings(t, string(text))
	want := keymap.Overrides{"on": {"down"}, keymap.ClickerBack: {"up"}, "drop": {"d", "f4"}}
	if err != nil || got.theme != "seminar" || !reflect.DeepEqual(got.keys, want) {
		t.Errorf("got theme %s, keys %v and error %v, want seminar and %v", got.theme, got.keys, err, want)
	}
}

func TestReleasedSettingsKeepTheirMovedKeysAndHue(t *testing.T) {
	text, err := os.ReadFile("testdata/settings/2027-01-03.yaml")
	if err != nil {
		t.Fatal(err)
	}
	got, _, err := loadSettings(t, string(text))
	want := keymap.Overrides{"faster": {"]"}, "branch after": {"f8"}, "script": {"end"}, "end": {"G"}}
	if err != nil || got.theme != "lab" || !reflect.DeepEqual(got.keys, want) {
		t.Errorf("got theme %s, keys %v and error %v, want lab and %v", got.theme, got.keys, err, want)
	}

	lab, err := canvas.Named("dark").With("good", "46")
	if err == nil {
		lab, err = lab.With("hue3", "#00ffff")
	}
	if err != nil || !reflect.DeepEqual(got.userTheme, lab) {
		t.Errorf("got another theme and the error %v, want dark with its own green and third hue", err)
	}
}

func TestReleasedSettingsKeepTheirFunctionKeys(t *testing.T) {
	text, err := os.ReadFile("testdata/settings/2027-01-04.yaml")
	if err != nil {
		t.Fatal(err)
	}
	got, _, err := loadSettings(t, string(text))
	want := keymap.Overrides{"beside": {"f6"}, "take back": {"f7"}}
	if err != nil || got.theme != "hall" || !reflect.DeepEqual(got.keys, want) {
		t.Errorf("got theme %s, keys %v and error %v, want hall and %v", got.theme, got.keys, err, want)
	}
}

func TestArrowSignsAndPreviousAreResolved(t *testing.T) {
	for _, c := range []struct {
		written, warning string
		want             keymap.Overrides
	}{
		{"on: ↓, forward: →", "", keymap.Overrides{"on": {"down"}, "forward": {"right"}}},
		{"forward: ←, back: →, wider: ctrl+→", "", keymap.Overrides{"forward": {"left"}, "back": {"right"}, "wider": {"ctrl+right"}}},
		{"on: down, previous: up", "", keymap.Overrides{"on": {"down"}, keymap.ClickerBack: {"up"}}},
		{"on: ↓, previous: ↑", "", keymap.Overrides{"on": {"down"}, keymap.ClickerBack: {"up"}}},

		// These have always loaded, and their keys keep working.
		{"previous: f7", "", keymap.Overrides{"previous": {"f7"}}},
		{"previous: up, select above: k", "", keymap.Overrides{"previous": {"up"}, "select above": {"k"}}},
		{"back: ↑", "config.yaml:1: the key 'up' for back already belongs to select above", keymap.Overrides{}},
		{"drop: [↓, f5]", "'down' for drop", keymap.Overrides{"drop": {"↓", "f5"}}},
		{"drop: ↓, dup: d", "'down' for drop", keymap.Overrides{"drop": {"↓"}, "dup": {"d"}}},
	} {
		got, warnings, err := loadSettings(t, "keys: {"+c.written+"}")
		if err != nil || !reflect.DeepEqual(got.keys, c.want) {
			t.Errorf("%s: got %v and error %v, want %v", c.written, got.keys, err, c.want)
		}
		if !strings.Contains(warnings, c.warning) || (warnings == "") != (c.warning == "") {
			t.Errorf("%s: got warnings %q, want %q", c.written, warnings, c.warning)
		}
	}

	for written, want := range map[string]string{
		"back: up":                 "config.yaml:1: the key 'up' for back already belongs to select above",
		"on: down, previous: down": "config.yaml:1: the key 'down' for ",
		"clicker back: up":         "there is no action 'clicker back'",
	} {
		if _, _, err := loadSettings(t, "keys: {"+written+"}"); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: got error %v, want %q", written, err, want)
		}
	}
}
