package engine_test

import (
	"testing"

	"synod/engine"
	"synod/engine/script"
)

func TestDeviationIsTheLastWordOfADelivery(t *testing.T) {
	for line, want := range map[string]string{
		"deliver P1>A2 deviate=accept":                      "accept",
		"deliver P1>A2 accept 1.P1 (pear) deviate=accept":   "accept",
		"deliver A2>P1 promise ~2 deviate=propose:fig":      "propose:fig",
		"deliver P1>A2 accept 1.P1 (a text with deviate=x)": "",
	} {
		c, err := engine.ParseChoice(line)
		if err != nil || c.Deviation != want || c.Line() != line {
			t.Errorf("%s: got %q with deviation %q and error %v, want deviation %q", line, c.Line(), c.Deviation, err, want)
		}
	}
	for _, line := range []string{"drop P1>A2 deviate=accept", "deliver P1>A2 deviate="} {
		if _, err := engine.ParseChoice(line); err == nil {
			t.Errorf("%s: got no error", line)
		}
	}
	if _, _, err := script.ParseAll("deliver all accept deviate=accept"); err == nil {
		t.Error("a pattern with a deviation: got no error")
	}
}
