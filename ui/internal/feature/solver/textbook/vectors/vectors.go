// Package vectors compares version vectors, or vector timestamps, and finds siblings and their merge.
package vectors

import (
	"slices"
	"strconv"
	"strings"
)

// Limits on a Set.
const (
	MaxVersions   = 26
	MaxComponents = 16
	MaxCount      = 1_000_000_000
)

// Version is a named vector. One with a gap, such as [A:1 B:0]+A:4, has its context in Vector, and a dot.
type Version struct {
	Name   string
	Vector []int
	Dot    Dot // the zero value if it has no gap
}

// Dot is one write: the Count-th of a component.
type Dot struct{ Component, Count int }

// HasGap reports whether the version has a dot.
func (v Version) HasGap() bool { return v.Dot.Count > 0 }

// Latest returns the latest write of each component that the version has, in its vector or as its dot.
func (v Version) Latest() []int {
	latest := slices.Clone(v.Vector)
	if v.HasGap() {
		latest[v.Dot.Component] = v.Dot.Count
	}
	return latest
}

// Uncovered returns the components in which other has a write that the vector of v does not cover.
func (v Version) Uncovered(other Version) []int { return Compare(v.Vector, other.Latest()).Less }

// Order returns the relation of v to other. A version is after another if its vector covers the other's vector and dot.
func (v Version) Order(other Version) Order {
	switch {
	case v.Dot == other.Dot && slices.Equal(v.Vector, other.Vector):
		return Equal
	case v.Uncovered(other) == nil:
		return After
	case other.Uncovered(v) == nil:
		return Before
	}
	return Concurrent
}

// Set holds versions whose vectors have the same length.
type Set struct {
	Components []string // the nodes that the components count; nil if they are given by position
	Versions   []Version
}

// Component returns the name of the i-th component.
func (s Set) Component(i int) string {
	if s.Components == nil {
		return "component " + strconv.Itoa(i+1)
	}
	if _, err := strconv.Atoi(s.Components[i]); err == nil {
		return "node " + s.Components[i]
	}
	return s.Components[i]
}

// Format returns a vector with all its components, as "[A:1 B:0]" or, without names, "[1 0]".
func (s Set) Format(vector []int) string {
	words := make([]string, len(vector))
	for i, count := range vector {
		words[i] = strconv.Itoa(count)
		if s.Components != nil {
			words[i] = s.Components[i] + ":" + words[i]
		}
	}
	return "[" + strings.Join(words, " ") + "]"
}

// FormatDot returns the dot of a version, as "+A:4", or "" if it has none. Only named components have dots.
func (s Set) FormatDot(v Version) string {
	if !v.HasGap() {
		return ""
	}
	return "+" + s.Components[v.Dot.Component] + ":" + strconv.Itoa(v.Dot.Count)
}

// Order is the relation of one vector to another. Its value is the name used in JSON.
type Order string

// The relations.
const (
	Before     Order = "before"
	After      Order = "after"
	Equal      Order = "equal"
	Concurrent Order = "concurrent"
)

// Inequalities lists the components in which a vector is less, and greater, than another.
type Inequalities struct{ Less, Greater []int }

// Compare compares a with b, component by component.
func Compare(a, b []int) (c Inequalities) {
	for i := range a {
		if a[i] < b[i] {
			c.Less = append(c.Less, i)
		} else if a[i] > b[i] {
			c.Greater = append(c.Greater, i)
		}
	}
	return c
}

// Order returns the relation of the first vector to the second.
func (c Inequalities) Order() Order {
	switch {
	case c.Less != nil && c.Greater != nil:
		return Concurrent
	case c.Less != nil:
		return Before
	case c.Greater != nil:
		return After
	}
	return Equal
}

// Dominator returns the first version that is after the i-th, or -1.
func (s Set) Dominator(i int) int {
	return slices.IndexFunc(s.Versions, func(v Version) bool { return s.Versions[i].Order(v) == Before })
}

// Siblings returns the names of the versions that no other version dominates.
func (s Set) Siblings() (names []string) {
	for i, v := range s.Versions {
		if s.Dominator(i) < 0 {
			names = append(names, v.Name)
		}
	}
	return names
}

// Merge returns the least vector that no version is after or concurrent with.
func (s Set) Merge() []int {
	merged := slices.Clone(s.Versions[0].Vector)
	for _, v := range s.Versions {
		for i, count := range v.Latest() {
			merged[i] = max(merged[i], count)
		}
	}
	return merged
}
