package apptest

import "testing"

func TestCaptionFollowsTheUsersRequestAtOnce(t *testing.T) {
	onEachSeed(t, "quorum", "", false, func(p *program) {
		p.press("n", "1", "enter", "n", "3", "enter").expect("c2 asks").expectNot("c1 asks")
	})
}
