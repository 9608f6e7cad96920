package apptest

import (
	"testing"

	"synod/ui/tui"
)

func TestReplyToTheClientNamesShortSiblings(t *testing.T) {
	for client, want := range map[string]string{"c1": "reply (bread, milk) [1 1 0] ╯", "c2": "reply (bread, milk) [1 1 0] ▶"} {
		withIdleCluster(t, "quorum", "c1 put cart milk via A; c2 put cart bread via B", func(p *program) {
			p.stepUntilIdle().runCommands(client+" get cart via A").pressUntil("right", "read quorum")
			p.expect(want).expectNot("2 values", "(2)")
		})
	}
}

func TestLabelWithoutRoomStaysOffOtherLinks(t *testing.T) {
	experiment(t, "quorum", tui.Simulation{Seed: 31}, func(p *program) {
		p.playFromStart("c1 put basket strawberry-cheesecake via A; c2 put basket chocolate-croissant via A").repeat(3, "right")
		p.expect("A's put 2 values [2 0 0] to B", "╰───────────────────────────────╮")
	})
}
