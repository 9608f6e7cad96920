package session

import (
	"strings"
	"testing"

	"synod/engine"
	"synod/presets"
)

func TestNextStepOfANodeRestartsNothing(t *testing.T) {
	for node, want := range map[engine.NodeID]string{"A2": "A2 is down, and takes no step", "P1": msgNothing} {
		p, _ := presets.Find("first-steps")
		s, err := Open(p.Script, presets.Protocols())
		if err != nil {
			t.Fatal(err)
		}
		s.Begin()
		s.FollowScript()
		s.Execute("crash A2")

		var said []string
		for range 12 {
			said = append(said, s.Inquiry.SeekNextStepOf(node))
		}
		all := strings.Join(said, "\n")
		if s.Timeline.Cursor().State().Up("A2") || strings.Contains(all, "A2 takes part") || !strings.Contains(all, want) {
			t.Errorf("following %s: got\n%s\nwant %q, and A2 to stay down", node, all, want)
		}
	}
}

func TestCrashedNodeTakesNoPartInALostMessage(t *testing.T) {
	c := play(t, "paxos", 1)
	c.do("crash A2")
	crash := c.Timeline.Cursor().Step
	c.run(5)
	c.Seek(crash)
	if got, want := c.Inquiry.SeekNextStepOf("A2"), "a message to A2 is lost"; !strings.Contains(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}
