package repl

import (
	"maps"
	"slices"
	"testing"

	"synod/ui/internal/session/command"
)

func TestEveryCommandHasAHandler(t *testing.T) {
	got, want := slices.Sorted(maps.Keys(handlers)), slices.Sorted(slices.Values(command.ListCommands(command.Plain)))
	if !slices.Equal(got, want) {
		t.Errorf("got handlers for %q, want %q", got, want)
	}
}
