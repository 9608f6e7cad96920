package merkle_test

import (
	"fmt"
	"slices"
	"testing"

	"pgregory.net/rapid"

	"synod/internal/testenv"
	"synod/quorum/merkle"
)

// Descending from the root finds the same keys as comparing all of them, and visits only segments
// that differ.
func TestDescentFindsDifferingKeys(t *testing.T) {
	testenv.CheckProperty(t, func(t *rapid.T) {
		draw := func(name string) []merkle.Key {
			held := map[string]string{}
			for range rapid.IntRange(0, 12).Draw(t, name) {
				held[fmt.Sprint("k", rapid.IntRange(0, 20).Draw(t, "key"))] = fmt.Sprint(rapid.IntRange(0, 2).Draw(t, "digest"))
			}
			var keys []merkle.Key
			for k, d := range held {
				keys = append(keys, merkle.Key{k, d})
			}
			return keys
		}
		one, other := draw("one"), draw("other")
		a, b := merkle.Of(one), merkle.Of(other)
		var got []string
		if a.Root() != b.Root() {
			for _, bucket := range merkle.Differ(a.Buckets(), b.Buckets()) {
				for _, s := range merkle.Differ(a.Bucket(bucket), b.Bucket(bucket)) {
					unlike := merkle.Unlike(a[bucket*merkle.Width+s], b[bucket*merkle.Width+s])
					if len(unlike) == 0 {
						t.Fatalf("segment %d.%d differs in no key", bucket, s)
					}
					got = append(got, unlike...)
				}
			}
		}
		want := merkle.Unlike(one, other)
		slices.Sort(got)
		if !slices.Equal(got, want) {
			t.Fatalf("differing keys = %v, want %v", got, want)
		}
	})
}

func TestEmptyTreeHasNoHash(t *testing.T) {
	var empty merkle.Tree
	if empty.Root() != "-" {
		t.Errorf("root of an empty tree = %q, want \"-\"", empty.Root())
	}
}
