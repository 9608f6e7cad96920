package script_test

import (
	"strings"
	"testing"

	"synod/engine/script"
)

func TestShowLinesWithArgumentsAreChecked(t *testing.T) {
	for line, want := range map[string]string{
		"show compare x [A:1 B:0] y [A:0 B:12]": "",
		"show compare x [A:1 B:0] y [B:0 A:1]":  "two named vectors with the same nodes",
		"show compare x [A:1]":                  "two named vectors with the same nodes",
		"show compare x [A:1] y [A:-1]":         "two named vectors with the same nodes",
		"show routine ping":                     "",
		"show routine":                          "expected kinds of messages",
		"show grid now":                         "unknown picture",
	} {
		_, err := script.Parse("t.synod", []byte("synod: 1\nprotocol: paxos\n---\n"+line+"\n"))
		if (err == nil) != (want == "") || (err != nil && !strings.Contains(err.Error(), want)) {
			t.Errorf("%s: got error %v, want %q", line, err, want)
		}
	}
}
