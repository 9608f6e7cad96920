package cli

import (
	"slices"
	"strings"

	"synod/engine/script"
	"synod/engine/vocabulary"
	"synod/presets"
)

// usePlayNames makes a user's script label its nodes as synod play does, for example A, B and C instead of their
// IDs. If the script's narration mentions an ID, the IDs stay, so that text and picture agree. A recording is labelled
// like its script, so built-in scenarios and their recordings are never changed. s may be nil.
func usePlayNames(s *script.Script) {
	if s == nil || s.BuiltIn || s.Head.From != "" {
		return
	}
	protocol := presets.Protocols().Find(s.Head.Protocol)
	if protocol == nil {
		return
	}

	mentionsID := func(e script.Entry) bool {
		isProse := e.Kind == script.Narrate || e.Kind == script.Ask || e.Kind == script.Chapter
		return isProse && slices.ContainsFunc(protocol.Play.Names, func(n vocabulary.Name) bool { return strings.Contains(e.Text, n.ID) })
	}
	s.Head.Config.PlayNames = !slices.ContainsFunc(s.Entries, mentionsID)
}
