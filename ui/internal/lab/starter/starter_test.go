package starter

import (
	"testing"

	"synod/engine"
	"synod/engine/enginetest"
	"synod/engine/explore"
	"synod/engine/explore/exploretest"
	"synod/engine/script"
)

func TestRegisterKeepsTheNodeContract(t *testing.T) { enginetest.Check(t, Register()) }

func TestRegisterIsLinearizableOnlyIfReadsAreConfirmed(t *testing.T) {
	s, err := script.Parse("failover.synod", []byte(scenario))
	if err != nil {
		t.Fatal(err)
	}
	for _, off := range [][]string{nil, {"confirm-reads"}} {
		calls := s.Head.Config.Menu.Calls[:3]
		w, err := engine.New(Register(), engine.Config{Off: off, Menu: engine.Menu{Calls: calls}})
		if err != nil {
			t.Fatal(err)
		}
		r := exploretest.Search(t, w, explore.Options{Workers: 1})
		if got, want := r.Broken != nil, off != nil; got != want || !got && !r.Exhausted {
			t.Errorf("with %v off: violated = %v (%s), exhausted = %v; want violated = %v", off, got, r.Why, r.Exhausted, want)
		}
	}
}
