package story

import "testing"

func TestClosingSaysWhyARefusalNeverArrived(t *testing.T) {
	s := startClusterFor(t, "raft", 1, 0)
	disturb(t, s, "clients off; call c1 append teal via S1; deliver c1>S1; partition c1; 20s")
	expectText(t, closeAndCheck(t, s), "S1 refuses c1's request, and that answer is lost.", "failed")
}
