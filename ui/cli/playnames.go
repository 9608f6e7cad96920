package cli

import (
	"slices"
	"strings"

	"synod/engine"
	"synod/engine/script"
	"synod/presets"
)

// usePlayNames makes a user's script show its nodes under the names of free play, such as A, B and C. It does
// not if the script's text calls the nodes by their IDs, which would then match nothing in the picture.
// Built-in scenarios and recordings keep their names too. s may be nil.
func usePlayNames(s *script.Script) {
	if s == nil || s.BuiltIn {
		return
	}
	if isRecording := s.Head.Encoding > 0; isRecording {
		return
	}
	protocol := presets.Protocols().Find(s.Head.Protocol)
	if protocol == nil {
		return
	}

	mentionsID := func(e script.Entry) bool {
		isProse := e.Kind == script.Narrate || e.Kind == script.Ask || e.Kind == script.Chapter
		return isProse && slices.ContainsFunc(protocol.Play.Names, func(n engine.Name) bool { return strings.Contains(e.Text, n.ID) })
	}
	s.Head.Config.PlayNames = !slices.ContainsFunc(s.Entries, mentionsID)
}
