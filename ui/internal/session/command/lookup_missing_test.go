package command_test

import (
	"strings"
	"testing"

	"synod/ui/internal/session/command"
)

func TestQuestionAboutAMissingTermSaysSo(t *testing.T) {
	const lacks = "refused the glossary lacks "
	for _, c := range [][3]string{
		{"S1", "What is a shard?", lacks + "'shard'; "},
		{"P1", "what are random forests ?", lacks + "'random forests'; "},
		{"S1", "what is read latency", lacks + "'read latency'; "},
		{"P1", "what does zebra mean", lacks + "'zebra'; "},
		{"P1", "what is the status", lacks + "'status'; status describes the cluster"},
		{"P1", "define zebra", lacks + "'zebra'; "},

		// An entry whose name contains the term is offered, that of the run's protocol first.
		{"raft", "what is a heartbeat", "defines heartbeat: "},
		{"S1", "what is a vector", "defines version vector: "},
		{"S1", "what does stale mean", "defines stale read: "},
		{"S1", "what are concurrent writes", "defines concurrent: "},
		{"P1", "what is sloppy", "defines sloppy quorum: "},

		// The glossary of a run also has its rules and invariants.
		{"P1", "what is persist-promise", "defines the promise is on disk before it is sent (rule persist-promise): If it is switched off"},
		{"P1", "what is validity", "defines validity"},

		// These ask about the run, or about several terms.
		{"P1", "what is this", "refused questions are not understood"},
		{"P1", "what is going on", "refused questions are not understood"},
		{"P1", "what is A1 doing", "refused questions are not understood"},
		{"P1", "what are ballots and zebras", "refused questions are not understood"},
	} {
		for _, e := range []command.Prompt{command.Screen, command.Plain} {
			if got, _ := enter(openState(t, c[0]), c[1], e); !strings.HasPrefix(got, c[2]) {
				t.Errorf("%s in entrance %d: got %q, want %q", c[1], e, got, c[2])
			}
		}
	}
}
