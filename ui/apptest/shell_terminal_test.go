package apptest

import (
	"io"
	"strings"
	"testing"
)

func TestNamedThemePaintsItsBackground(t *testing.T) {
	const white = "48;2;255;255;255m"
	for _, o := range []Options{{Theme: "light"}, {Theme: "auto"}, {Theme: "mono"}, {Theme: "light", NoColor: true}} {
		want := o.Theme == "light" && !o.NoColor
		for row := range strings.SplitSeq(openPresetWith(t, 80, 24, "basic-paxos", o).m.View().Content, "\n") {
			if strings.Contains(row, "48;2;") != want || (want && strings.Count(row, white) < strings.Count(row, "\x1b[m")) {
				t.Fatalf("theme %s: got row %q, want it painted = %t", o.Theme, row, want)
			}
		}
	}
}

func TestNonLatinLayout(t *testing.T) {
	const (
		hasKittyProtocol = "\x1b[?5u"
		letterOnComma    = "\x1b[1073::44;;1073u" // б
		shift            = "\x1b[57441;2u"
		capitalOnPeriod  = "\x1b[1102:1070:46;2;1070u" // Ю
	)
	open := func(t *testing.T) *program { return openPreset(t, 80, 24, "basic-paxos") }
	inTerminal(t, io.Discard, open, func(p *terminalProgram) {
		p.sendBytes("б")
		p.expect("layout is Cyrillic. Switch", "step 0")
		p.sendBytes(hasKittyProtocol + "б")
		if !p.expect("Press the key again").m.View().KeyboardEnhancements.ReportAllKeysAsEscapeCodes {
			p.t.Error("the terminal is not asked for base keys")
		}
		p.sendBytes(letterOnComma + shift)
		p.expect("speed 0.5×").expectNot("does nothing")
		p.sendBytes(capitalOnPeriod)
		p.expect("speed 1×")
		p.sendBytes("?/" + letterOnComma)
		p.expect("> б").press("esc")
	})
}

func TestCombiningMarkUsesItsBaseKey(t *testing.T) {
	open := func(t *testing.T) *program { return openPreset(t, 80, 24, "basic-paxos") }
	inTerminal(t, io.Discard, open, func(p *terminalProgram) {
		p.sendBytes("\x1b[2306::120;1;2306u" + "1") // x on a Hindi keyboard
		p.expect("crashes")
	})
}
