package command_test

import (
	"slices"
	"testing"

	"synod/engine"
	"synod/paxos/internal/command"
)

func FuzzSplitUndoesJoin(f *testing.F) {
	f.Add("time", "12:30:0")
	f.Add(":", "::3A")
	f.Fuzz(func(t *testing.T, key, value string) {
		if !engine.IsWord(key) || !engine.IsWord(value) {
			t.Skipf("the key %q or the value %q is not a word, so no command can hold it", key, value)
		}
		want := []string{"put", key, value}
		if got := command.Split(command.Join(want...)); !slices.Equal(got, want) {
			t.Errorf("got %q, want %q", got, want)
		}
	})
}
