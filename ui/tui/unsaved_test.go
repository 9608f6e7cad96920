package tui

import (
	"errors"
	"strings"
	"testing"
)

func TestExitErrorNamesTheRescuedFile(t *testing.T) {
	lost := []*Unkept{{What: "the run", Why: errors.New("no space left on device"), Path: "rescued.synod", IsComplete: true}}
	if left := wrapUnsaved(lost, ErrInterrupted); !errors.Is(left, ErrInterrupted) || !strings.HasPrefix(left.Error(), "the run is not among your recordings: no space left on device; all of it is in ") {
		t.Errorf("error = %v, want one that wraps ErrInterrupted and names the rescued file", left)
	}
}
