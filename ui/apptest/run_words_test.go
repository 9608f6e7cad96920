package apptest

import "testing"

func TestPromptUnderstandsTheScreensWords(t *testing.T) {
	p := openPresetWith(t, 80, 24, "basic-paxos", Options{NoRecord: true})
	p.press(":").submit("step").expect("step 1")
	p.press(":").submit("step 2").expect("step 3")
	p.press(":").submit("status").expect("Status: ")
	p.press(":").submit("kill A3").expect("Read as: crash A3.", "down")
	p.press(":").submit("propose fig").expect("Read as: call P2 propose fig.")
	p.press(":").submit("frobnicate").expect("try step, propose VALUE or help").press("esc")
	p.press(":").submit("run").expectStatus("▶")
}
