package checkplan_test

import (
	"reflect"
	"slices"
	"testing"

	"synod/engine/declare/checkplan"
)

// MissingCalls deletes the requests that are met, and a search asks for the cases many times.
func TestFixedCasesSurviveChangesToAResult(t *testing.T) {
	plan := checkplan.Fixed(checkplan.Calls("write "+checkplan.Value, "read"))
	first := plan.Cases(nil)
	first[0].Requests = slices.Delete(first[0].Requests, 0, 1)

	if got, want := plan.Cases(nil), checkplan.Calls("write "+checkplan.Value, "read"); !reflect.DeepEqual(got, want) {
		t.Errorf("got the cases %v, want %v", got, want)
	}
}
