package testenv_test

import (
	"slices"
	"testing"

	"synod/internal/testenv"
)

func TestSampleIsCompleteOnlyInALongRun(t *testing.T) {
	items := []int{0, 1, 2, 3, 4, 5}
	t.Setenv("SYNOD_LONG", "")
	if got := testenv.Sample(t, items, 3); len(got) != 2 || got[1] != got[0]+3 {
		t.Errorf("Sample(3) = %v, want every third item", got)
	}
	if got := testenv.Sample(t, items, 1000); len(got) != 1 {
		t.Errorf("Sample(1000) = %v, want one item", got)
	}
	t.Setenv("SYNOD_LONG", "1")
	if got := testenv.Sample(t, items, 3); !slices.Equal(got, items) {
		t.Errorf("long Sample(3) = %v, want %v", got, items)
	}
}
