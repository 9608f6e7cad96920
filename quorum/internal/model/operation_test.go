package model

import (
	"testing"

	"synod/quorum/ring"
	"synod/quorum/version"
)

func TestProgressOf(t *testing.T) {
	for _, row := range []struct {
		received, outstanding, needed int
		want                          QuorumState
	}{
		{0, 3, 1, Pending}, {1, 2, 1, Met}, {0, 0, 1, Failed}, {1, 1, 2, Pending},
		{2, 1, 2, Met}, {1, 0, 2, Failed}, {3, 0, 2, Met}, {0, 1, 2, Failed},
	} {
		if got := ProgressOf(row.received, row.outstanding, row.needed); got != row.want {
			t.Errorf("ProgressOf(%d, %d, %d) = %d, want %d", row.received, row.outstanding, row.needed, got, row.want)
		}
	}
}

func TestOnlyAnObjectAddsToADigest(t *testing.T) {
	digest := Response{From: "dev1", Digest: "1234abcd"}
	object := Response{From: "dev1", Object: version.ParseObject(version.Dotted, "soup {dev1:1}")}
	earlier := Responses{digest}
	if !earlier.IsRedundant(digest) || earlier.IsRedundant(object) {
		t.Errorf("after a digest, got redundant = %t for a digest and %t for an object, want true and false",
			earlier.IsRedundant(digest), earlier.IsRedundant(object))
	}
}

func TestReadWaitsForAnObjectAmongItsDigests(t *testing.T) {
	s := &Settings{N: 3, R: 2, NotfoundOK: true, Shape: &ring.Shape{}}
	op := &Operation{
		Seats: []ring.Seat{{Node: "dev1"}, {Node: "dev2"}, {Node: "dev3"}}, Asked: 3,
		Responses: Responses{{From: "dev2", Digest: "1234abcd"}, {From: "dev3", Digest: "1234abcd"}},
	}
	if got := s.DecideRead(op); got != ReadPending {
		t.Errorf("got the outcome %d, want %d, pending", got, ReadPending)
	}
}

// The encoding is part of every recorded fingerprint, and the model checker merges states in which it is the same.
func TestOperationKeepsItsEncoding(t *testing.T) {
	op := Operation{ID: "c1.1", Key: "lunch", Level: "one", Asked: 1, Seats: []ring.Seat{{Node: "dev1"}, {Node: "dev4", Name: "for dev2"}}}
	if got, want := version.Digest(op.AppendTo(nil)), "1ee5bd6c"; got != want {
		t.Errorf("got the digest %s, want %s", got, want)
	}
}
