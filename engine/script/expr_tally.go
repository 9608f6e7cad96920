package script

import (
	"cmp"
	"slices"

	"synod/engine"
	"synod/engine/timeline"
)

// tallyAt returns the status of a property on the run to p. A timeline scores only the promised properties, whose
// violations it reports. Any other is scored here, once an expression names it.
func tallyAt(p *timeline.Point, id string) engine.Tally {
	sys := p.State().System()
	if i := indexOfProperty(sys.Properties(), id); i >= 0 && i < len(p.Score) {
		return p.Score[i]
	}

	if sys.Moot(id) || indexOfProperty(sys.AllProperties(), id) < 0 {
		return engine.Tally{}
	}

	start := p
	for start.Parent != nil {
		start = cmp.Or(start.Branch.Fork, start.Branch.Points[0])
	}
	return tallyFolds.At(start)[id].At(p)
}

// tallyFolds has one fold for each property. It is kept with the start of a run, so that all expressions about that
// run share their cached results.
var tallyFolds = timeline.Fold[map[string]*timeline.Fold[engine.Tally]]{
	Start: func(w *engine.World) map[string]*timeline.Fold[engine.Tally] {
		folds := map[string]*timeline.Fold[engine.Tally]{}
		for _, p := range w.System().AllProperties() {
			folds[p.ID] = newTallyFold(p.ID)
		}
		return folds
	},
}

func newTallyFold(id string) *timeline.Fold[engine.Tally] {
	propertyIn := func(w *engine.World) *engine.Property {
		all := w.System().AllProperties()
		return &all[indexOfProperty(all, id)]
	}

	return &timeline.Fold[engine.Tally]{
		Start: func(w *engine.World) (t engine.Tally) {
			if verdict := w.StartVerdict(propertyIn(w)); verdict.State == engine.Broken {
				t.Broken = verdict.Why
			}
			return t
		},
		Add: func(t engine.Tally, step *engine.Step, after *engine.World) engine.Tally {
			if t.State() == engine.Broken {
				return t
			}

			switch verdict := step.Verdict(propertyIn(after), after); {
			case verdict.State == engine.Held:
				t.Held++
			case verdict.State == engine.Broken:
				t.Broken = verdict.Why
			case verdict.State == engine.Unjudged && t.Unjudged == "":
				t.Unjudged, t.Since = verdict.Why, after.Steps()
			}
			return t
		},
	}
}

func indexOfProperty(properties []engine.Property, id string) int {
	return slices.IndexFunc(properties, func(p engine.Property) bool { return p.ID == id })
}
