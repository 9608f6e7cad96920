package apptest

import "testing"

func TestTextSearchStaysInAWhatIf(t *testing.T) {
	p := openPresetWith(t, 80, 24, "half-accepted", Options{At: "6", NoRecord: true}).runCommands("crash A1")
	p.press("/").submit("promises").expect("A1 down", "has its promises").expectNot("branch b")
	p.press("home", "/").submit("promises 1.P2").expect("A2 promises 1.P2")
}
