package version_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"synod/engine"
	"synod/internal/testenv"
	"synod/quorum/version"
)

func ExampleVector() {
	seen := version.Vector{}.Bump("dev1").Bump("dev1")
	other := version.Vector{}.Bump("dev2")
	fmt.Println(seen, other, seen.Concurrent(other), seen.Merge(other))
	// Output: {dev1:2} {dev2:1} true {dev1:2 dev2:1}
}

func TestVectorOrderAndMerge(t *testing.T) {
	for _, row := range []struct{ a, b, relation, merged string }{
		{"{}", "{}", "equal", "{}"},
		{"{dev1:1}", "{}", "descends", "{dev1:1}"},
		{"{dev1:2}", "{dev1:1}", "descends", "{dev1:2}"},
		{"{}", "{dev1:1}", "precedes", "{dev1:1}"},
		{"{dev1:1 dev2:1}", "{dev1:2 dev2:1}", "precedes", "{dev1:2 dev2:1}"},
		{"{dev1:1}", "{dev2:1}", "concurrent", "{dev1:1 dev2:1}"},
		{"{dev1:2 dev2:1}", "{dev1:1 dev2:1}", "descends", "{dev1:2 dev2:1}"},
		{"{dev1:2 dev2:1}", "{dev1:1 dev2:2}", "concurrent", "{dev1:2 dev2:2}"},
		{"{dev1:1 dev3:1}", "{dev2:4}", "concurrent", "{dev1:1 dev2:4 dev3:1}"},
	} {
		a, b := version.ParseVector(row.a), version.ParseVector(row.b)
		if got := relation(a, b); got != row.relation {
			t.Errorf("%s and %s: %s, want %s", a, b, got, row.relation)
		}
		if got := a.Merge(b).String(); got != row.merged || b.Merge(a).String() != got {
			t.Errorf("%s merged with %s is %s, want %s", a, b, got, row.merged)
		}
	}
}

func relation(a, b version.Vector) string {
	switch {
	case a.Concurrent(b):
		return "concurrent"
	case a.Descends(b) && b.Descends(a):
		return "equal"
	case a.Descends(b):
		return "descends"
	}
	return "precedes"
}

// The example of the DVVSet readme: v1 and v2 are blind writes, and v3 has seen v1. Only dots let
// the server tell that v3 replaces v1 and not v2.
func TestThreeWritesAtOneServer(t *testing.T) {
	for scheme, want := range map[version.Scheme]string{
		version.Dotted:  "v2@A:2 v3 {A:3}",
		version.Vectors: "v1 v2 v3 {A:3}",
	} {
		first := scheme.Write(version.Object{}, nil, version.Dot{Node: "A"}, "v1", 0)
		second := scheme.Write(first, nil, version.Dot{Node: "A"}, "v2", 0)
		third := scheme.Write(second, first.Clock, version.Dot{Node: "A"}, "v3", 0)
		if got := third.String(); got != want {
			t.Errorf("%s: %s, want %s", scheme, got, want)
		}
	}
}

// Client-side counters keep the same two siblings: c1 writes v1, c2 writes v2, and c1 writes v3
// over v1.
func TestThreeWritesOfTwoClients(t *testing.T) {
	v1 := version.Clients.Write(version.Object{}, nil, version.Dot{"c1", 1}, "v1", 0)
	v2 := version.Clients.Write(version.Object{}, nil, version.Dot{"c2", 1}, "v2", 0)
	v3 := version.Clients.Write(version.Object{}, v1.Clock, version.Dot{"c1", 2}, "v3", 0)
	if got := version.Clients.Merge(version.Clients.Merge(v1, v2), v3).String(); got != "v2@c2:1 v3@c1:2 {c1:2 c2:1}" {
		t.Errorf("merge of all three = %s, want v2@c2:1 v3@c1:2 {c1:2 c2:1}", got)
	}
	again := version.Clients.Write(version.Object{}, nil, version.Dot{"c1", 1}, "again", 0)
	if got := version.Clients.Merge(v1, again).Values(); got != "v1" {
		t.Errorf("merge of two writes with the same dot = %s, want v1", got)
	}
}

// Two clients each write with the context of their own last put. Plain vectors add a sibling with
// each put, while dots keep two.
func TestSiblingExplosion(t *testing.T) {
	for scheme, want := range map[version.Scheme][]string{
		version.Dotted:  {"a1", "a1 b1", "a2 b1", "a2 b2", "a3 b2", "a3 b3"},
		version.Vectors: {"a1", "a1 b1", "a1 a2 b1", "a1 a2 b1 b2", "a1 a2 a3 b1 b2", "a1 a2 a3 b1 b2 b3"},
	} {
		var held version.Object
		contexts := make([]version.Vector, 2)
		for i, values := range want {
			writer := i % 2
			held = scheme.Write(held, contexts[writer], version.Dot{Node: "S"}, fmt.Sprintf("%c%d", 'a'+writer, i/2+1), 0)
			contexts[writer] = held.Clock
			if held.Values() != values {
				t.Errorf("%s, put %d: %s, want %s", scheme, i+1, held.Values(), values)
			}
		}
	}
}

// Without dots, equal vectors can have different siblings: a replica that merges b before c never
// keeps the a that b replaced.
func TestPlainVectorsDependOnMergeOrder(t *testing.T) {
	for scheme, same := range map[version.Scheme]bool{version.Vectors: false, version.Dotted: true} {
		a := scheme.Write(version.Object{}, nil, version.Dot{Node: "X"}, "a", 0)
		b := scheme.Write(version.Object{}, a.Clock, version.Dot{Node: "Y"}, "b", 0)
		c := scheme.Write(version.Object{}, nil, version.Dot{Node: "Z"}, "c", 0)
		one, other := scheme.Merge(scheme.Merge(a, c), b), scheme.Merge(scheme.Merge(b, c), a)
		if one.Equal(other) != same || one.Clock.String() != other.Clock.String() {
			t.Errorf("%s: merge orders give %s and %s, want equal vectors, and equal objects = %v", scheme, one, other, same)
		}
		if again := scheme.Merge(one, other); !scheme.Merge(other, one).Equal(again) {
			t.Errorf("%s: replicas still differ after an exchange: %s and %s", scheme, again, scheme.Merge(other, one))
		}
	}
}

// With Latest, timestamps decide only between concurrent writes.
func TestLatestKeepsOneSibling(t *testing.T) {
	early := version.Latest.Write(version.Object{}, nil, version.Dot{Node: "A"}, "early", 1)
	late := version.Latest.Write(version.Object{}, nil, version.Dot{Node: "B"}, "late", 2)
	over := version.Latest.Write(late, late.Clock, version.Dot{Node: "B"}, "over", 1)
	for _, row := range []struct {
		what string
		got  version.Object
		want string
	}{
		{"concurrent", version.Latest.Merge(early, late), "late@2 {A:1 B:1}"},
		{"blind write with a slow clock", version.Latest.Write(late, nil, version.Dot{Node: "B"}, "lost", 1), "late@2 {B:2}"},
		{"causally later write with a slow clock", version.Latest.Merge(late, over), "over@1 {B:2}"},
		{"at the same time", version.Latest.Merge(early, version.Latest.Write(version.Object{}, nil, version.Dot{Node: "B"}, "zest", 1)), "zest@1 {A:1 B:1}"},
	} {
		if row.got.String() != row.want {
			t.Errorf("%s: %s, want %s", row.what, row.got, row.want)
		}
	}
	// With a slow clock, replicas that have seen the same writes differ until they merge.
	one, other := version.Latest.Merge(version.Latest.Merge(late, early), over), version.Latest.Merge(version.Latest.Merge(over, early), late)
	if one.Values() != "late" || other.Values() != "over" || version.Latest.Merge(one, other).String() != "late@2 {A:1 B:2}" {
		t.Errorf("got %s and %s, merged %s; want late and over, merged late@2 {A:1 B:2}", one, other, version.Latest.Merge(one, other))
	}
}

// Replicas that have seen the same writes are equal, regardless of order, duplicates and
// intermediate merges.
func TestMergeIsOrderIndependent(t *testing.T) {
	for _, scheme := range []version.Scheme{version.Dotted, version.LastWriter, version.Latest} {
		testenv.CheckProperty(t, func(t *rapid.T) {
			versions := drawVersions(t, scheme)
			var forward, shuffled version.Object
			for _, v := range versions {
				forward = scheme.Merge(forward, v)
			}
			for _, i := range rapid.Permutation(indices(versions)).Draw(t, "order") {
				shuffled = scheme.Merge(shuffled, scheme.Merge(versions[i], shuffled))
			}
			if !forward.Equal(shuffled) {
				t.Fatalf("%v: %s one way, %s the other", versions, forward, shuffled)
			}
			if again := version.ParseObject(scheme, forward.String()); !again.Equal(forward) {
				t.Fatalf("%s reads back as %s", forward, again)
			}
		})
	}
}

// drawVersions returns the objects that three replicas store during a random run of writes and
// merges.
func drawVersions(t *rapid.T, scheme version.Scheme) []version.Object {
	held := make([]version.Object, 3)
	versions := []version.Object{{}}
	for i := range rapid.IntRange(1, 8).Draw(t, "steps") {
		at := rapid.IntRange(0, 2).Draw(t, "replica")
		seen := rapid.SampledFrom(versions).Draw(t, "seen")
		if rapid.Bool().Draw(t, "merge") {
			held[at] = scheme.Merge(held[at], seen)
		} else {
			held[at] = scheme.Write(held[at], seen.Clock, version.Dot{engine.NodeID("dev" + fmt.Sprint(at+1)), i + 1}, fmt.Sprint("v", i), i+1)
		}
		versions = append(versions, held[at])
	}
	return versions
}

func indices(of []version.Object) []int {
	out := make([]int, len(of))
	for i := range out {
		out[i] = i
	}
	return out
}

// event is a write in the reference implementation. It carries its whole causal history, and
// replaces the events in that history.
type event struct {
	value string
	saw   map[*event]bool
}

type events map[*event]bool

func (e events) withHistory() events {
	all := events{}
	for x := range e {
		all[x] = true
		for y := range x.saw {
			all[y] = true
		}
	}
	return all
}

// heads returns the events that are in no other event's history.
func (e events) heads() events {
	out := events{}
	for x := range e {
		seen := false
		for y := range e {
			seen = seen || y.saw[x]
		}
		if !seen {
			out[x] = true
		}
	}
	return out
}

func (e events) values() string {
	var values []string
	for x := range e {
		values = append(values, x.value)
	}
	slices.Sort(values)
	if len(values) == 0 {
		return version.Nothing
	}
	return strings.Join(values, " ")
}

// Dots and client-side counters keep exactly the concurrent values. Plain vectors keep those and
// sometimes more.
func TestSchemesMatchCausalHistories(t *testing.T) {
	more := 0
	for _, scheme := range []version.Scheme{version.Dotted, version.Clients, version.Vectors} {
		testenv.CheckProperty(t, func(t *rapid.T) {
			held, model := make([]version.Object, 3), make([]events, 3)
			saw, sawModel, counts := make([]version.Vector, 3), make([]events, 3), make([]int, 3)
			for i := range rapid.IntRange(1, 40).Draw(t, "steps") {
				at, other := rapid.IntRange(0, 2).Draw(t, "replica"), rapid.IntRange(0, 2).Draw(t, "other")
				client := rapid.IntRange(0, 2).Draw(t, "client")
				switch rapid.SampledFrom([]string{"put", "get", "merge"}).Draw(t, "what") {
				case "put":
					dot := version.Dot{Node: engine.NodeID(fmt.Sprint("dev", at))}
					if scheme == version.Clients {
						counts[client]++
						dot = version.Dot{engine.NodeID(fmt.Sprint("c", client)), counts[client]}
					}
					e := &event{fmt.Sprintf("v%02d", i), sawModel[client].withHistory()}
					held[at] = scheme.Merge(held[at], scheme.Write(held[at], saw[client], dot, e.value, 0))
					model[at] = union(model[at], events{e: true}).heads()
					if scheme == version.Clients { // a client has seen its own writes
						saw[client], sawModel[client] = saw[client].With(dot), union(sawModel[client], events{e: true})
					}
				case "get":
					saw[client], sawModel[client] = saw[client].Merge(held[at].Clock), union(sawModel[client], model[at])
				case "merge":
					held[at] = scheme.Merge(held[at], held[other])
					model[at] = union(model[at], model[other]).heads()
				}
				got, want := held[at].Values(), model[at].values()
				if scheme != version.Vectors && got != want {
					t.Fatalf("%s: step %d: %s, want %s", scheme, i, held[at], want)
				}
				if scheme == version.Vectors {
					for e := range model[at] {
						if !strings.Contains(got, e.value) {
							t.Fatalf("%s: step %d: %s, want %s", scheme, i, held[at], want)
						}
					}
					if len(held[at].Siblings) > len(model[at]) {
						more++
					}
				}
			}
		})
	}
	if more == 0 {
		t.Error("plain vectors never kept a false sibling, want at least one case")
	}
}

func union(a, b events) events {
	out := events{}
	for x := range a {
		out[x] = true
	}
	for x := range b {
		out[x] = true
	}
	return out
}

// After truncation, a replaced value can come back as a sibling.
func TestTruncationRevivesReplacedValue(t *testing.T) {
	old := version.Dotted.Write(version.Object{}, nil, version.Dot{Node: "A"}, "old", 0)
	next := version.Dotted.Write(old, old.Clock, version.Dot{Node: "B"}, "next", 0)
	if got := version.Dotted.Merge(next, old).Values(); got != "next" {
		t.Errorf("merge without truncation = %s, want next", got)
	}
	if got := version.Dotted.Merge(next.Truncate(1, "B"), old).Values(); got != "next old" {
		t.Errorf("merge after truncation = %s, want next old", got)
	}
	long := version.ParseObject(version.Dotted, "x@D:1 {A:3 B:1 C:2 D:1}")
	if got := long.Truncate(2, "D").String(); got != "x@D:1 {A:3 D:1}" {
		t.Errorf("Truncate(2, D) = %s, want x@D:1 {A:3 D:1}", got)
	}
}

func ExampleVector_Ahead() {
	a, b := version.ParseVector("{dev1:2 dev2:1}"), version.ParseVector("{dev1:1 dev3:1}")
	fmt.Println(a.Ahead(b), b.Ahead(a))
	// Output: [dev1:2 dev2:1] [dev3:1]
}

func FuzzParseObject(f *testing.F) {
	for _, text := range []string{"nothing", "soup {dev1:1}", "a@dev1:1 b@dev2:1 {dev1:1 dev2:1}", "x@dev1:9", "{", "@:{:", "deleted {dev1:2}"} {
		f.Add(text)
	}
	f.Fuzz(func(t *testing.T, text string) {
		for m := range version.Scheme(len(version.Words)) {
			o := version.ParseObject(m, text)
			if !slices.IsSortedFunc(o.Clock, func(a, b version.Dot) int { return strings.Compare(string(a.Node), string(b.Node)) }) {
				t.Errorf("%q: the vector of %s is not in order", text, o)
			}
			version.ParseObject(m, o.String())
		}
	})
}
