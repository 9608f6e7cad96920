package workload

import (
	"testing"

	"synod/engine"
	"synod/presets"
)

// CASPaxos has ballots and a read, like an author's register that declares a limit.
func TestInferredCaseReadsDespiteALimit(t *testing.T) {
	w, err := engine.New(presets.Protocols().Find("caspaxos"), engine.Config{})
	if err != nil {
		t.Fatal(err)
	}

	main := inferCases(w)[0].Requests
	if len(main) != 2 || accessOfRequest(w, main[0]) != write || accessOfRequest(w, main[1]) != read {
		t.Errorf("got the main case %v, want a write and a read", main)
	}
}
