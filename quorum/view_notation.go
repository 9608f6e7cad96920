package quorum

import (
	"slices"
	"strconv"
	"strings"

	"synod/engine"
	"synod/internal/prose"
	"synod/quorum/version"
)

// Fields, messages and facts write a version as "pasta@dev2:1 soup@dev1:1 {dev1:1 dev2:1}". Files and
// fingerprints depend on that form. This file turns it into the one that users see:
// "pasta [0 1 0] and soup [1 0 0]".

// tellsSiblingsApart reports whether replicas decide as if each sibling had its own vector. Otherwise
// they have only the one that they store, and the screen shows that.
func (s *settings) tellsSiblingsApart() bool {
	return s.hasDots() && s.truncate == 0
}

// ownVectors returns each sibling of o with the vector that it was written with. It returns nil if the
// stored vector is to be shown, or if the run up to w, which may be nil, does not have the writes.
func (s *settings) ownVectors(w *engine.World, key string, o version.Object) (versions []engine.Version) {
	if w == nil || !s.tellsSiblingsApart() {
		return nil
	}
	written := s.lineageOf(w, key)
	for _, x := range o.Siblings {
		v := written.find(o, x)
		if v == nil {
			return nil
		}
		shown := engine.Version{Value: v.value, Vector: counters(v.vector(), s.writers)}
		if len(v.starred) > 0 {
			shown.Dot = engine.Counter(v.dot)
		}
		if len(o.Siblings) > 1 {
			shown.Ahead = []engine.NodeID{v.dot.Node}
		}
		versions = append(versions, shown)
	}
	return versions
}

// storedVersions returns the siblings of o. Only a single one has the stored vector, with the given
// columns first, because that of several belongs to none of them.
func storedVersions(o version.Object, columns []engine.NodeID) []engine.Version {
	versions := make([]engine.Version, len(o.Siblings))
	for i, x := range o.Siblings {
		versions[i].Value = x.Value
	}
	if len(versions) == 1 && o.Clock != nil {
		versions[0].Vector = counters(o.Clock, columns)
	}
	return versions
}

// counters returns the counter of each column, followed by any others that v has.
func counters(v version.Vector, columns []engine.NodeID) []engine.Counter {
	out := make([]engine.Counter, len(columns))
	for i, id := range columns {
		out[i] = engine.Counter{Node: id, Count: v.At(id)}
	}
	for _, d := range v {
		if !slices.Contains(columns, d.Node) {
			out = append(out, engine.Counter(d))
		}
	}
	return out
}

// formatVector formats the vector of v as "[1 0 0]". A dot has a star.
func (s *settings) formatVector(v engine.Version) string {
	parts := make([]string, len(v.Vector))
	for i, c := range v.Vector {
		parts[i] = strconv.Itoa(c.Count)
		if i >= len(s.writers) { // only a start line can name it
			parts[i] = version.Dot(c).String()
		}
		if c.Node == v.Dot.Node {
			parts[i] += "*"
		}
	}
	return "[" + strings.Join(parts, " ") + "]"
}

// formatContext formats a client's context or a stored vector.
func (s *settings) formatContext(v version.Vector) string {
	return s.formatVector(engine.Version{Vector: counters(v, s.writers)})
}

// stampText formats the timestamp of an object that has one, as "t=3".
func stampText(o version.Object) string { return "t=" + strconv.Itoa(o.Stamp()) }

// formatObject formats an object of a key as it is displayed in the state w, which may be nil.
func (s *settings) formatObject(w *engine.World, key string, o version.Object) string {
	if o.Empty() {
		return version.Nothing
	}
	if versions := s.ownVectors(w, key, o); versions != nil {
		return prose.List(prose.FormatEach(versions, func(v engine.Version) string { return v.Value + " " + s.formatVector(v) }))
	}
	text := listWords(o.Values())
	switch {
	case len(o.Siblings) > 1:
		text += " (one vector: " + s.formatContext(o.Clock) + ")"
	case o.Clock != nil:
		text += " " + s.formatContext(o.Clock)
	}
	if s.Stamps() {
		text += " (" + stampText(o) + ")"
	}
	return text
}

// format implements [engine.Setup.Format]. Keys and values contain neither braces nor @.
func (s *settings) format(w *engine.World, form, key, text string) string {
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
func (s *settings) formatField(w *engine.World, id, text string) string {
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
func (s *settings) formatLeadingObject(w *engine.World, key, text string) string {
	end := strings.IndexByte(text, '}') + 1
	if s.Scheme == version.LastWriter {
		end = strings.IndexByte(text+" ", ' ')
	}
	object := version.ParseObject(s.Scheme, text[:end])
	if object.Empty() {
		return text
	}
	return s.formatObject(w, key, object) + text[end:]
}

// formatContexts formats the vectors in a text that has no objects.
func (s *settings) formatContexts(text string) string {
	return prose.Expand(text, func(vector string) (string, bool) { return s.formatContext(version.ParseVector(vector)), true })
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
		if scanned == maxScannedCalls {
			break
		}
	}
	return ""
}
