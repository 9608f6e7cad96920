package apptest

import (
	"strings"
	"testing"

	tea "charm.land/bubbletea/v2"

	"synod/ui/internal/screen/probe"
	"synod/ui/internal/storage/playlist"
	"synod/ui/internal/text/textwidth"
	"synod/ui/internal/widget/keymap"
	"synod/ui/tui"
)

func TestReboundKeysWorkAndAreShown(t *testing.T) {
	keys := keymap.Overrides{"forward": {"f5"}, "drop": {"D", "ctrl+d"}, "page down": {"pgdown"}, "branch after": {"f6"}, "quit": {"f10"}}
	for action := range keys {
		if err := tui.CheckKeys(keys, action); err != nil {
			t.Fatal(err)
		}
	}
	if action, err := tui.FindKeyConflict(keys); err != nil {
		t.Fatal(action, err)
	}
	p := openFile(t, 120, 40, "testdata/lesson.synod", Options{Keys: keys})
	p.expect("←/f5 step").press("right").expect("The key right does nothing here", "step 0")
	p.m.Update(keyMsg("enter"))
	p.expect("D drop").press("D", "D").expect("You dropped")
	p.press("?").expect("D  Drop a message").press("/").typeText("branch").expect("f6  Next branch", "[  Previous branch")
}

func TestInvalidKeySettingsAreRejected(t *testing.T) {
	for want, keys := range map[string]keymap.Overrides{
		"there is no action 'dorp'; expected 'drop'?":                                        {"dorp": {"D"}},
		"there is no key 'ctrl+' for drop; expected one such as D, ctrl+d, f5 or pgdown":     {"drop": {"ctrl+"}},
		"there is no key 'two words' for drop; expected one such as D, ctrl+d, f5 or pgdown": {"drop": {"two words"}},
		"the key 'x' for drop already belongs to crash/restart; give that another key too":   {"drop": {"x"}},
		"the key 'ctrl+c' for drop already belongs to quit; give that another key too":       {"drop": {"ctrl+c"}},
		"the key 'down' for group already belongs to select; give that another key too":      {"group": {"down"}},
	} {
		var err error
		for action := range keys {
			err = tui.CheckKeys(keys, action)
		}
		if err == nil {
			_, err = tui.FindKeyConflict(keys)
		}
		if err == nil || err.Error() != want {
			t.Errorf("%v: got error %v, want %s", keys, err, want)
		}
	}
}

// Settings stay valid when a release adds an action on a key that they already use.
func TestNewKeyYieldsToSettings(t *testing.T) {
	keys := keymap.Overrides{"drop": {"I"}}
	if _, err := tui.FindKeyConflict(keys); err != nil {
		t.Error(err)
	}
	openFile(t, 120, 40, "testdata/lesson.synod", Options{Keys: keys}).press("enter").expect("I drop").press("I",
		"I").expect("You dropped").press("ctrl+p").typeText("told").press("enter").expect("> Client operations")
	openPresetWith(t, 120, 40, "stale-read",
		Options{Keys: keymap.Overrides{"drop": {"I"}, "told": {"f9"}}}).press("f9").expect("> Client operations")
}

func TestPanesMentionReboundKeys(t *testing.T) {
	p := openPresetWith(t, 80, 24, "duelling-proposers", Options{Keys: keymap.Overrides{"fog": {"f7"}, "zoom": {"f8"}}}).stepTo(20)
	p.clickNode("A1").press("f7").expect("Only what A1 knows", "f7 see everything")
	p = openPresetWith(t, 120, 40, "chosen-but-unknown", Options{Keys: keymap.Overrides{"fog": {"f7"}}}).repeat(7, "right")
	p.clickNode("P2").press("K").pressAndWait("enter").press("f7").expect("they differ: f7 leaves the local view")
}

func TestArrowKeysAreWordsInASCII(t *testing.T) {
	p := openFile(t, 120, 40, "testdata/lesson.synod", Options{ASCII: true}).expect("left/right step").expectNot("<> step")
	p.press("?").expect("up/down").expect("right  Step forward", "left  Step back")
}

func TestSuspendIsHiddenWhereUnsupported(t *testing.T) {
	defer func(was bool) { *probe.CanSuspend = was }(*probe.CanSuspend)
	for _, *probe.CanSuspend = range []bool{true, false} {
		p := openFile(t, 120, 60, "testdata/lesson.synod", Options{Keys: keymap.Overrides{"suspend": {"f9"}}})
		p.press("?", "/").typeText("susp")
		if got := strings.Contains(p.screenText(), "f9"); got != *probe.CanSuspend {
			t.Errorf("help offers suspend = %t, want %t\n%s", got, *probe.CanSuspend, p.screenText())
		}
	}
}

func TestOldActionNameStillWorksInSettings(t *testing.T) {
	keys := keymap.Overrides{"tour": {"f9"}}
	if err := tui.CheckKeys(keys, "tour"); err != nil {
		t.Error(err)
	}
	start(t, 80, 24, Options{NoRecord: true, Keys: keys}).press("f9").expect("> Play")
}

func TestFooterKeysCanBeClicked(t *testing.T) {
	p := openSample(t, 120, 40)
	click := func(word string) {
		t.Helper()
		rows := strings.Split(p.screenText(), "\n")
		at := strings.Index(rows[39], word)
		if at < 0 {
			t.Fatalf("there is no %s in %q", word, rows[39])
		}
		p.m.Update(tea.MouseClickMsg{X: textwidth.Cells(rows[39][:at]), Y: 39, Button: tea.MouseLeft})
	}
	click("step")
	p.expect("step 1 of")
	click("←")
	p.expect("step 0 of")
	click("? menu")
	p.expect("Run or pause")
}

func TestTransientFooterKeysDoNotMoveOthers(t *testing.T) {
	foot := func(p *program) string {
		lines := strings.Split(strings.TrimRight(p.screenText(), "\n"), "\n")
		return lines[len(lines)-1]
	}
	p := openPreset(t, 120, 40, "chosen-but-unknown").press("right")
	usual := foot(p)
	from := strings.Index(usual, "tab ")
	for key, word := range map[string]string{"C": "b show", "s": "home script"} {
		line := foot(p.press(key))
		if !strings.Contains(line, word+" ") || strings.Index(line, "tab ") != from || strings.Index(line, word) < from {
			t.Errorf("%s moves the keys:\n%s\n%s", key, usual, line)
		}
		p.press(key)
	}
}

func TestClickerKeysCanBeBound(t *testing.T) {
	keys := keymap.Overrides{"on": {"down"}, "reveal": {"f5"}, keymap.ClickerBack: {"up"}}
	scenes := []tui.Scene{slideEntry(t, playlist.Slide{Title: "Welcome"}), builtInEntry(t, "one-round")}
	p := start(t, 80, 24, Options{Open: scenes[0].Script, Name: scenes[0].Name, Playlist: scenes, Layout: "presenter", Keys: keys})

	p.press("f5").expectNot("Welcome").press("f5").expect("Welcome")
	p.press("down").expectNot("Welcome").press("pgup").expect("Welcome")
	p.press("down").expectNot("Welcome").press("up").expect("Welcome")
	p.press("space").expectNot("Welcome").press("pgup").press("pgdown").expectNot("Welcome").repeat(3, "down")
	if p.step() == 0 {
		t.Errorf("got step 0 after three clicks, want a later one:\n%s", p.screenText())
	}

	lesson := openLesson(t, 80, 24, "L1", Options{Keys: keys, NoRecord: true})
	if first := lesson.cardText(); lesson.press("enter").cardText() == first {
		t.Errorf("got the same card after enter, want the next:\n%s", lesson.screenText())
	}
}
