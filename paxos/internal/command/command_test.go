package command_test

import (
	"slices"
	"testing"

	"synod/internal/usertext"
	"synod/paxos/internal/command"
)

func FuzzSplitUndoesJoin(f *testing.F) {
	f.Add("time", "12:30:0")
	f.Add(":", "::3A")
	f.Fuzz(func(t *testing.T, key, value string) {
		if !usertext.IsWord(key) || !usertext.IsWord(value) {
			t.Skipf("the key %q or the value %q is not a word, so no command can hold it", key, value)
		}
		want := []string{"put", key, value}
		if got := command.Split(command.Join(want...)); !slices.Equal(got, want) {
			t.Errorf("got %q, want %q", got, want)
		}
	})
}
