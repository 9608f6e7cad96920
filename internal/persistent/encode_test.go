package persistent_test

import (
	"bytes"
	"fmt"
	"math/rand"
	"testing"

	"synod/internal/persistent"
)

func appendPair(b []byte, key, value int) []byte { return fmt.Appendf(b, "%d=%d ", key, value) }

func TestAppendEachEncodesEveryVersionAsAllYieldsIt(t *testing.T) {
	rng := rand.New(rand.NewSource(1))
	versions := []persistent.Map[int, int]{{}}
	for step := range 600 {
		m, key := versions[max(0, len(versions)-1-rng.Intn(2))], rng.Intn(400)
		if rng.Intn(4) == 0 {
			m = m.Delete(key)
		} else {
			m = m.Set(key, step)
		}
		versions = append(versions, m)

		for _, m := range []persistent.Map[int, int]{m, versions[rng.Intn(len(versions))]} {
			want := []byte("prefix ")
			for key, value := range m.All() {
				want = appendPair(want, key, value)
			}
			if got := persistent.AppendEach(m, []byte("prefix "), appendPair); !bytes.Equal(got, want) {
				t.Fatalf("step %d: got %s, want %s", step, got, want)
			}
		}
	}
}

func TestAppendEachEncodesOnlyTheEndOfAGrowingMap(t *testing.T) {
	const entries, mostPerVersion = 2000, 20

	var m persistent.Map[int, int]
	var b []byte
	for i := range entries {
		m = m.Set(i, i)
		encoded := 0
		b = persistent.AppendEach(m, b[:0], func(b []byte, key, value int) []byte {
			encoded++
			return appendPair(b, key, value)
		})
		if encoded > mostPerVersion {
			t.Fatalf("with %d entries, %d were encoded, want at most %d", m.Len(), encoded, mostPerVersion)
		}
	}
}
