package cli

import (
	"slices"
	"strings"

	"synod/engine"
	"synod/engine/script"
	"synod/presets"
)

// usePlayNames has a user's own script, which may be nil, displayed with the names of free play, such as A, B
// and C. A recording keeps its names, and so does a script whose notes call the nodes by their IDs.
func usePlayNames(s *script.Script) {
	if s == nil || s.BuiltIn || s.Head.Encoding > 0 {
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
