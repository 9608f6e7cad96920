package session

import (
	"context"
	"strings"
	"testing"

	"synod/engine"
	"synod/engine/explore"
	"synod/presets"
	"synod/ui/internal/modelcheck"
)

// A run that is found while the search still looks for a shorter one can be opened at once, which
// cancels the search.
func TestWalkInterimResult(t *testing.T) {
	p, _ := presets.Find("promise-lost")
	s, err := Open(p.Script, presets.Protocols())
	if err != nil {
		t.Fatal(err)
	}
	found := engine.Choice{Verb: engine.CallOp, From: "P1", Kind: "propose", Key: "pear"}
	told, ended := make(chan bool), make(chan bool)
	search, err := s.Inquiry.startQuery(s.Timeline.Cursor(), modelcheck.About{}, func(ctx context.Context, _ *engine.World, o explore.Options) (r, _ *explore.Report, err error) {
		o.Early(explore.Early{Report: &explore.Report{Found: true, Trace: []engine.Choice{found}}})
		told <- true
		<-ctx.Done()
		return &explore.Report{Stopped: "somebody"}, nil, nil
	})
	if err != nil {
		t.Fatal(err)
	}
	go func() { search(); ended <- true }()
	<-told
	if v := s.Inquiry.QueryAtCursor(); v == nil || !v.HasRun || !strings.Contains(v.Answer, "YES, in 1 step.") {
		t.Fatalf("Inquiry = %+v, want a run of 1 step", v)
	}
	s.Inquiry.AddFoundRun()
	<-ended
	if next := s.Timeline.Cursor().Children(); len(next) == 0 || s.Inquiry.OffersFoundRun() {
		t.Errorf("no run lies ahead, or it is offered again: %v", next)
	}
}
