package apptest

import (
	"fmt"
	"testing"
)

// expectQuorums checks N, R, W and DW of the open cluster.
func expectQuorums(t *testing.T, p *program, want string) {
	t.Helper()
	config := p.world().System().Config()
	if got := fmt.Sprint(config.Int("n"), config.Int("r"), config.Int("w"), config.Int("dw")); got != want {
		t.Errorf("N, R, W and DW = %s, want %s:\n%s", got, want, p.screenText())
	}
}

func TestSetupKeepsQuorumsAMajorityUnlessTheyWereChosen(t *testing.T) {
	p := startScreen(t, 80, 24, Options{NoRecord: true}).press("right", "e", "down", "down", "5")
	p.expect("◂   3 ▸  R", "◂   3 ▸  W", "Now nodes = 5,", "Now R = 3 and W = 3,").press("enter")
	expectQuorums(t, p, "5 3 3 0")

	// The user chooses the R that is a majority anyway. It stays in all later clusters.
	p.press("e", "down", "down", "down", "4", "up", "7").expect("◂   4 ▸  R", "◂   4 ▸  W").press("enter")
	expectQuorums(t, p, "7 4 4 0")
	p.press("e", "down", "down", "9").expect("◂   4 ▸  R", "◂   5 ▸  W").press("enter")
	expectQuorums(t, p, "9 4 5 0")
	p.press("e", "down", "down", "3").expect("Now R = 3, to keep the cluster valid.").press("enter")
	expectQuorums(t, p, "3 3 2 0")
}

func TestRiaksDurableWritesFollowN(t *testing.T) {
	withCluster(t, "riak", Options{}, func(p *program) {
		p.press("e").submit("n=5")
		expectQuorums(t, p, "5 3 3 3")
		p.runCommands("n=1").expect("◂   1 ▸  R").press("enter")
		expectQuorums(t, p, "1 1 1 1")
	})
}

func TestSloppyQuorumKeepsTheChosenNumberOfNodes(t *testing.T) {
	withCluster(t, "quorum", Options{}, func(p *program) {
		p.press("e").click("off ▸  sloppy quorum").expect("Now nodes = 5, so that sloppy quorum has an effect.").press("esc")
		p.press("e", "right").click("off ▸  sloppy quorum").expect("◂   4 ▸  nodes").press("enter")
		p.expect("nodes is now 4, not 3; sloppy quorum is now on")
	})
}
