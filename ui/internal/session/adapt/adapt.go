// Package adapt lets a built-in scenario play to its result under other settings, as the setup form does.
package adapt

import (
	"synod/engine/script"
	"synod/ui/internal/session"
	"synod/ui/internal/storage/recfile"
)

// Scenario returns changed, which is original with overrides, with its steps translated where they no longer fit.
// A lesson stays as it is, and so does a user's file, whose author needs to see what fails.
func Scenario(original, changed *script.Script, protocols script.Registry) *script.Script {
	session, err := session.Open(original, protocols)
	if err != nil || !original.BuiltIn || original.Head.Lesson.ID != "" {
		return changed
	}

	var variants []*script.Script
	for range session.Inquiry.VisitBranchEnds {
		v, err := session.Inquiry.VariantUnder(changed.Head.Config, protocols)
		if err != nil {
			return changed
		}
		variants = append(variants, v.Script)
	}
	return recfile.Adapt(original, changed, variants, protocols)
}
