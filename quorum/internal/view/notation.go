package view

import (
	"strings"

	"synod/engine"
	"synod/internal/prose"
	"synod/quorum/internal/calls"
	"synod/quorum/version"
)

// Fields, messages and facts write a version as "pasta@dev2:1 soup@dev1:1 {dev1:1 dev2:1}". Files and
// fingerprints depend on that form. This file turns it into the one that users see:
// "pasta [0 1 0] and soup [1 0 0]".

// Format implements [engine.Setup.Format]. Keys and values contain neither braces nor @.
func (s *Cluster) Format(w *engine.World, form, key, text string) string {
	if !strings.ContainsAny(text, "{@") {
		return text
	}
	switch form {
	case "version", "message handoff", "message handoffack", "fact took":
		return s.formatLeadingObject(w, key, text)
	case "vector", "message client-put", "fact put":
		return s.formatContexts(text)
	case "field":
		return s.formatField(w, key, text)
	case "message getreply", "message put-ok", "message get-ok":
		return s.formatLeadingObject(w, keyOfRequest(w, key), text)
	case "message put", "message repairput", "message reap", "message swap", "message pulled":
		return prose.JoinFunc(strings.Split(text, "; "), "; ", func(entry string) string {
			key, object, _ := strings.Cut(entry, " ")
			return key + " " + s.formatLeadingObject(w, key, object)
		})
	case "fact repaired":
		request, object, _ := strings.Cut(text, " ")
		return request + " " + s.formatLeadingObject(w, key, object)
	}
	return text
}

// formatField formats a replica's entry, or a client's contexts or counts.
func (s *Cluster) formatField(w *engine.World, id, text string) string {
	key, _, _ := strings.Cut(id, " ")
	isContexts := id == "context" && !strings.Contains(text, "@") && s.Scheme != version.LastWriter
	switch {
	case isContexts:
		return s.formatContexts(text)
	case strings.HasPrefix(text, "{"): // the counts, which are by key
		return text
	}
	return s.formatLeadingObject(w, key, text)
}

// formatLeadingObject formats the object that a text starts with, and keeps the rest, such as a seat.
func (s *Cluster) formatLeadingObject(w *engine.World, key, text string) string {
	end := strings.IndexByte(text, '}') + 1
	if s.Scheme == version.LastWriter {
		end = strings.IndexByte(text+" ", ' ')
	}
	object := version.ParseObject(s.Scheme, text[:end])
	if object.Empty() {
		return text
	}
	return s.Checker.FormatObject(w, key, object) + text[end:]
}

// formatContexts formats the vectors in a text that has no objects.
func (s *Cluster) formatContexts(text string) string {
	return prose.Expand(text, func(vector string) (string, bool) { return s.Checker.FormatContext(version.ParseVector(vector)), true })
}

// displayVector formats a vector for a text that has display names already.
func (s *Cluster) displayVector(w *engine.World, v version.Vector) string {
	return w.System().Protocol().Named(s.Checker.FormatContext(v))
}

// keyOfRequest returns the key of one of the latest requests in w, which may be nil, or else "".
func keyOfRequest(w *engine.World, id string) string {
	if w == nil {
		return ""
	}
	scanned := 0
	for op := range w.History().Recent() {
		if op.ID == id {
			return op.Args[0]
		}
		scanned++
		if scanned == calls.MaxScanned {
			break
		}
	}
	return ""
}
