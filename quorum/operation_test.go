package quorum

import (
	"testing"

	"synod/quorum/ring"
	"synod/quorum/version"
)

func TestProgressOf(t *testing.T) {
	for _, row := range []struct {
		received, outstanding, needed int
		want                          quorumState
	}{
		{0, 3, 1, pending}, {1, 2, 1, met}, {0, 0, 1, failed}, {1, 1, 2, pending},
		{2, 1, 2, met}, {1, 0, 2, failed}, {3, 0, 2, met}, {0, 1, 2, failed},
	} {
		if got := progressOf(row.received, row.outstanding, row.needed); got != row.want {
			t.Errorf("progressOf(%d, %d, %d) = %d, want %d", row.received, row.outstanding, row.needed, got, row.want)
		}
	}
}

func TestResponsesFindStaleReplicas(t *testing.T) {
	old, other := version.ParseObject(version.Dotted, "soup {dev1:1}"), version.ParseObject(version.Dotted, "pasta {dev2:1}")
	var replies responses
	for _, x := range []response{{from: "dev2", object: other}, {from: "dev1", object: old}, {from: "dev3"}, {from: "dev2", object: other}} {
		replies = replies.addOnce(x)
	}
	found := replies.merged(version.Dotted)
	if got := replies.fieldList() + ": " + spaceList(nodesOf((&operation{responses: replies}).staleSeats(found))); found.Values() != "pasta soup" || got != "dev1 dev2 dev3: dev1 dev2 dev3" {
		t.Errorf("merged = %s, responders and stale replicas = %s; want pasta soup, with all three stale", found, got)
	}
	if up := replies.upToDate(version.Dotted, old); up.fieldList() != "dev1" {
		t.Errorf("up to date = %s, want dev1", up.fieldList())
	}
	if all := replies.insert(response{from: "dev2"}); len(all) != 4 {
		t.Errorf("responses after inserting a duplicate = %d, want 4", len(all))
	}
}

// Riak's decisions for a read of three replicas, by reply order: v is the value, n is not found.
// The number is that of the deciding reply.
//
// Source: computed from riak_kv_get_core, not from its documentation, which differs.
func TestReadDecisionsMatchRiak(t *testing.T) {
	for _, row := range []struct {
		notfoundOK bool
		basic      []bool
		r          int
		want       [5]string
	}{
		{true, []bool{false, true}, 1, [5]string{"notfound @1", "notfound @1", "value @1", "notfound @1", "notfound @1"}},
		{true, []bool{false, true}, 2, [5]string{"notfound @2", "value @2", "value @2", "value @2", "notfound @2"}},
		{false, []bool{false}, 1, [5]string{"value @3", "value @2", "value @1", "value @2", "notfound @3"}},
		{false, []bool{true}, 1, [5]string{"notfound @2", "value @2", "value @1", "value @2", "notfound @2"}},
		{false, []bool{false, true}, 2, [5]string{"notfound @2", "error (2,1) @3", "error (2,1) @3", "value @3", "notfound @2"}},
	} {
		for _, basic := range row.basic {
			s := &settings{n: 3, r: 2, notfoundOK: true, shape: &ring.Shape{}}
			for i, order := range replyOrders {
				if got := s.simulateRead(decisionRow{row.r, row.notfoundOK, basic}, order); got != row.want[i] {
					t.Errorf("notfound-ok %v, basic-quorum %v, R %d, %s: %s, want %s", row.notfoundOK, basic, row.r, order, got, row.want[i])
				}
			}
		}
	}
}
