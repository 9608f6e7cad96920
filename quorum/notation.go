package quorum

import (
	"regexp"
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

// versionsOf returns one version for each sibling of o. Its vector has the given columns first.
//
// An object stores one vector, and for each sibling only the dot of its write. A sibling's vector is
// therefore the object's without the writes of the other siblings.
func versionsOf(o version.Object, columns []engine.NodeID) []engine.Version {
	versions := make([]engine.Version, len(o.Siblings))
	for i, s := range o.Siblings {
		v := engine.Version{Value: s.Value}
		clock := o.Clock
		if len(o.Siblings) > 1 && s.Dot.Count > 0 {
			clock = withoutOtherSiblings(o, s)
			if clock.At(s.Dot.Node) < s.Dot.Count-1 { // it has not seen an earlier write of its own writer
				v.Dot = engine.Counter(s.Dot)
			}
			clock = clock.With(s.Dot)
			v.Ahead = []engine.NodeID{s.Dot.Node}
		}
		if o.Clock != nil {
			v.Vector = counters(clock, columns)
		}
		versions[i] = v
	}
	return versions
}

// withoutOtherSiblings returns the vector of o, lowered below the dots of all siblings except s.
func withoutOtherSiblings(o version.Object, s version.Sibling) version.Vector {
	clock := o.Clock
	for _, other := range o.Siblings {
		if other != s && clock.Covers(other.Dot) {
			clock = clock.With(version.Dot{Node: other.Dot.Node, Count: other.Dot.Count - 1})
		}
	}
	return clock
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

// stampText formats the timestamp of an object that has one, as "t=3".
func stampText(o version.Object) string { return "t=" + strconv.Itoa(o.Stamp()) }

// The parts of an object in a text.
const (
	vectorSyntax = `\{(?:[^\s{}]+:\d+ ?)*\}`
	dottedSyntax = `(?:[^\s(@]+@[^\s{}]*\d )` // a value with a dot or a timestamp
	bareSyntax   = `(?:[^\s(@{}]+ )`
)

var (
	// objectPattern matches a vector, with the siblings before it if any has a dot or a timestamp. One
	// sibling may lack its dot, so the word before them is included.
	objectPattern = regexp.MustCompile(`(?:` + bareSyntax + `?` + dottedSyntax + `+` + bareSyntax + `?` + dottedSyntax + `*)?` + vectorSyntax)
	// timestampPattern matches the dot of a last-writer-wins version.
	timestampPattern = regexp.MustCompile(`@[^\s:]+:(\d+)`)
)

// displayVersions rewrites the versions and vectors in a text; see [engine.Setup.Notation].
func (s *settings) displayVersions(text string) string {
	switch {
	case s.Scheme == version.LastWriter && strings.Contains(text, "@"):
		return timestampPattern.ReplaceAllString(text, " (t=$1)")
	case s.Scheme != version.LastWriter && strings.Contains(text, "{"):
		return objectPattern.ReplaceAllStringFunc(text, s.displayObject)
	}
	return text
}

// displayObject rewrites one match of objectPattern.
func (s *settings) displayObject(text string) string {
	o := version.ParseObject(s.Scheme, text)
	first, rest, _ := strings.Cut(text, " ")
	if !strings.ContainsAny(first, "@{") {
		others := version.ParseObject(s.Scheme, rest)
		isImplied := func(x version.Sibling) bool { return len(o.Clock) != 1 || x.Dot == o.Clock[0] }
		if s.Scheme == version.Latest || slices.ContainsFunc(others.Siblings, isImplied) { // no sibling is missing
			return first + " " + s.displayObject(rest)
		}
	}
	if o.Empty() {
		return s.formatVector(engine.Version{Vector: counters(o.Clock, s.writers)})
	}
	var parts []string
	for _, v := range versionsOf(o, s.writers) {
		parts = append(parts, v.Value+" "+s.formatVector(v))
	}
	if s.Scheme == version.Latest {
		return parts[0] + " (" + stampText(o) + ")"
	}
	return prose.List(parts)
}
