package recfile

import (
	"synod/engine"
	"synod/engine/script"
)

// WithShortSteps returns the script that was played, with each message named only by its ends and its
// kind where that identifies it.
func WithShortSteps(head script.Head, events []script.Event) *script.Script {
	s := &script.Script{Head: head}
	for _, ev := range events {
		if ev.Skipped {
			continue
		}
		e := *ev.Entry
		if full := ev.Point.Choice; e.Kind == script.Choose && full.Verb.OfMessage() {
			short := engine.Choice{Verb: full.Verb, From: full.From, To: full.To, Kind: full.Kind}
			if resolved, err := ev.Point.Parent.State().Resolve(short); err == nil && resolved == full {
				e.Choice = short
			}
		}
		s.Entries = append(s.Entries, e)
	}
	return s
}
