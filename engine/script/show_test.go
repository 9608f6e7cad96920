package script_test

import (
	"strings"
	"testing"

	"synod/engine/script"
	"synod/paxos"
)

func TestShowLinesWithArgumentsAreChecked(t *testing.T) {
	for line, want := range map[string]string{
		"show compare x [A:1 B:0] y [A:0 B:12]": "",
		"show compare x [A:1 B:0] y [B:0 A:1]":  "two named vectors with the same nodes",
		"show compare x [A:1]":                  "two named vectors with the same nodes",
		"show compare x [A:1] y [A:-1]":         "two named vectors with the same nodes",
		"show routine ping":                     "",
		"show algorithm check-promise retry":    "",
		"show routine":                          "expected kinds of messages",
		"show grid now":                         "unknown picture",
	} {
		_, err := script.Parse("t.synod", []byte("synod: 1\nprotocol: paxos\n---\n"+line+"\n"))
		if (err == nil) != (want == "") || (err != nil && !strings.Contains(err.Error(), want)) {
			t.Errorf("%s: got error %v, want %q", line, err, want)
		}
	}
}

func TestExcerptOfTheAlgorithmNamesRules(t *testing.T) {
	src := []byte("synod: 1\nprotocol: paxos\n---\nshow algorithm retry check-promis\n")
	err := script.Check("t.synod", src, script.Registry{paxos.Protocol()})
	if want := "unknown rule 'check-promis'; expected 'check-promise'"; err == nil || !strings.Contains(err.Error(), want) {
		t.Errorf("got error %v, want %q", err, want)
	}
}
