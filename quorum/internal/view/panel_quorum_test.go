package view

import (
	"testing"

	"synod/quorum/internal/check"
	"synod/quorum/internal/model"
	"synod/quorum/ring"
)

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
			s := &model.Settings{N: 3, R: 2, NotfoundOK: true, Shape: &ring.Shape{}}
			cluster := New(check.New(s))
			for i, order := range replyOrders {
				if got := cluster.simulateRead(decisionRow{R: row.r, Notfound: row.notfoundOK, Basic: basic}, order); got != row.want[i] {
					t.Errorf("notfound-ok %v, basic-quorum %v, R %d, %s: %s, want %s", row.notfoundOK, basic, row.r, order, got, row.want[i])
				}
			}
		}
	}
}
