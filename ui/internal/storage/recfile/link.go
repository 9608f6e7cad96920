package recfile

import (
	"slices"

	"synod/engine"
	"synod/engine/script"
	"synod/engine/variant"
	"synod/presets"
)

// UnknownOrigin is the "from" of a recording that has followed a script whose name is lost.
const UnknownOrigin = "?"

// ResolveLink is Resolve for the script of a link.
func ResolveLink(s *script.Script) {
	s.FromLink, s.LacksEncoding = true, s.Head.Encoding == 0
	ApplyEdits(s)
	s.ChooseEditionOfLink(presets.Protocols())
}

// OfLink returns the run in a link as the recording that it was made from, or s itself if it was a written script. A link
// has neither fingerprints nor the header keys of a recording, so that is told from its steps. lacksTiming is set if the
// run has losses or timeouts of the scheduler's, but the link had no room for their times.
func OfLink(s *script.Script) (_ *script.Script, lacksTiming bool) {
	followsScript := s.Head.Summary != "" || slices.ContainsFunc(s.Entries, func(e script.Entry) bool {
		return e.Kind == script.WhatIf || e.Author == script.Scripted || hasAddedParagraphs(e)
	})
	isGuided := followsScript && BeginsInTime(s)
	isUsers := func(e script.Entry) bool {
		return e.Author == script.You || hasAddedParagraphs(e) || (IsTimed(e) && !isGuided)
	}
	if !slices.ContainsFunc(s.Entries, isUsers) {
		return s, false
	}

	recording := *s
	recording.Head.Encoding, recording.Entries = variant.EncodingVersion, slices.Clone(s.Entries)
	if followsScript {
		recording.Head.From = UnknownOrigin
	}

	for i := range recording.Entries {
		e := &recording.Entries[i]
		e.Printed = false

		switch {
		case e.Author != 0 || IsTimed(*e):
		case IsEvidentFault(e.Choice, false): // a message that the network has lost would seem the user's fault
			e.Author, lacksTiming = script.Scripted, true
		case e.Choice.Verb == engine.FireTimer && !followsScript:
			lacksTiming = true
		}
	}
	return &recording, lacksTiming
}

// BeginsInTime reports whether the first step of a script is in simulated time, as that of a guided scenario is.
func BeginsInTime(s *script.Script) bool {
	first := slices.IndexFunc(s.Entries, func(e script.Entry) bool { return e.Kind == script.Choose })
	return first >= 0 && IsTimed(s.Entries[first])
}
