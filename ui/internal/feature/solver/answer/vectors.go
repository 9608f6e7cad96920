package answer

import (
	"fmt"
	"slices"
	"strings"

	"synod/internal/prose"
	"synod/ui/internal/feature/solver/textbook/vectors"
)

type vectorFields struct {
	Components []string     `json:"components"`
	Pairs      []pairFields `json:"pairs"`
	Concurrent [][2]string  `json:"concurrent"`
	Siblings   []string     `json:"siblings"`
	Merge      []int        `json:"merge"`
}

type pairFields struct {
	First  string        `json:"first"`
	Second string        `json:"second"`
	Order  vectors.Order `json:"order"`
}

func (r *Report) solveVectors(s vectors.Set) {
	r.Reading = fmt.Sprintf("%d version vectors of %s", len(s.Versions), prose.Count(len(s.Merge()), "component", "components"))
	fields := vectorFields{Components: s.Components, Concurrent: [][2]string{}, Siblings: s.Siblings(), Merge: s.Merge()}
	pairs := Section{Question: "How are the versions ordered?",
		Answer: "One is before another if it is lower in some component, and higher in none. They are concurrent if each is higher somewhere."}
	if slices.ContainsFunc(s.Versions, vectors.Version.HasGap) {
		pairs.Answer = "One is before another if the other's bracket covers its bracket and its dot. They are concurrent if neither covers the other."
	}
	addIf(&pairs.Conventions, s.Components != nil, "A node that a vector does not name counts as 0.")
	for i, a := range s.Versions {
		for _, b := range s.Versions[i+1:] {
			order := a.Order(b)
			fields.Pairs = append(fields.Pairs, pairFields{a.Name, b.Name, order})
			if order == vectors.Concurrent {
				fields.Concurrent = append(fields.Concurrent, [2]string{a.Name, b.Name})
			}
			pairs.Details = append(pairs.Details, Order(s, a, b))
		}
	}
	r.fields, r.Sections = fields, []Section{pairs, Siblings(s), Merge(s)}
}

// Order explains how two versions are ordered, with the components that decide.
func Order(s vectors.Set, a, b vectors.Version) string {
	if a.HasGap() || b.HasGap() {
		return orderWithGap(s, a, b)
	}

	list := func(components []int, sign string) string {
		var words []string
		for _, i := range components {
			words = append(words, fmt.Sprintf("%s (%d %s %d)", s.Component(i), a.Vector[i], sign, b.Vector[i]))
		}
		return prose.List(words)
	}
	switch c := vectors.Compare(a.Vector, b.Vector); c.Order() {
	case vectors.Before:
		return fmt.Sprintf("%s is before %s: it is lower in %s, and higher in none.", a.Name, b.Name, list(c.Less, "<"))
	case vectors.After:
		return fmt.Sprintf("%s is after %s: it is higher in %s, and lower in none.", a.Name, b.Name, list(c.Greater, ">"))
	case vectors.Concurrent:
		return fmt.Sprintf("%s and %s are concurrent: %[1]s is higher in %[3]s, but lower in %s.",
			a.Name, b.Name, list(c.Greater, ">"), list(c.Less, "<"))
	}
	return fmt.Sprintf("%s and %s are equal in every component.", a.Name, b.Name)
}

// orderWithGap is Order for two versions of which at least one has a dot.
func orderWithGap(s vectors.Set, a, b vectors.Version) string {
	describeLack := func(v, other vectors.Version) string {
		i := v.Uncovered(other)[0]
		return fmt.Sprintf("the bracket of %s does not cover %s:%d", v.Name, s.Components[i], other.Latest()[i])
	}
	switch a.Order(b) {
	case vectors.Before:
		return fmt.Sprintf("%s is before %s: the bracket of %[2]s covers all of %[1]s.", a.Name, b.Name)
	case vectors.After:
		return fmt.Sprintf("%s is after %s: the bracket of %[1]s covers all of %[2]s.", a.Name, b.Name)
	case vectors.Concurrent:
		return fmt.Sprintf("%s and %s are concurrent: %s, and %s.", a.Name, b.Name, describeLack(a, b), describeLack(b, a))
	}
	return fmt.Sprintf("%s and %s have the same bracket and dot.", a.Name, b.Name)
}

// Siblings explains which versions a replica keeps.
func Siblings(s vectors.Set) Section {
	section := Section{
		Question: "Which versions are siblings?",
		Answer:   prose.List(s.Siblings()) + ": no other version is after them, so a replica keeps them all.",
	}
	isAfterAll := func(v vectors.Version) bool {
		return !slices.ContainsFunc(s.Versions, func(o vectors.Version) bool { return v.Order(o) == vectors.Before || v.Order(o) == vectors.Concurrent })
	}
	if slices.ContainsFunc(s.Versions, isAfterAll) {
		section.Answer = "There is no conflict: a replica keeps only " + strings.Join(s.Siblings(), " = ") + "."
	}
	for i, v := range s.Versions {
		if later := s.Dominator(i); later >= 0 {
			section.Details = append(section.Details, fmt.Sprintf("%s is discarded: it is before %s.", v.Name, s.Versions[later].Name))
		}
	}
	return section
}

// Merge explains the vector that descends from all versions.
func Merge(s vectors.Set) Section {
	return Section{Question: "What is their merge?", Answer: s.Format(s.Merge()) + ": the maximum of each component.",
		Conventions: []string{"A write that resolves a conflict then adds 1 to the component of the node that coordinates it."}}
}
