package apptest

import (
	"testing"

	"synod/ui/tui"
)

func TestPickerTakesANameAndNeverItsTail(t *testing.T) {
	experiment(t, "paxos", tui.Simulation{Seed: 1}, func(p *program) {
		p.press("n").submit("P2").submit("tea").expectTaken("call P2 propose tea")
		p.press("x").typeText("P1").expect("enter crash P1").expectNot("✗ down").press("enter").expectTaken("crash P1")
		p.press("x").submit("A31").expect("A31 is not listed", "Crash or restart which node?")
		p.submit("a2").expectTaken("crash A2")
		p.press("d").submit("A3").expectTaken("drop P2>A3")
	})
}

func TestPartitionTakesNamesThatBeginWithItsKey(t *testing.T) {
	experiment(t, "quorum", tui.Simulation{Seed: 1}, func(p *program) {
		p.press("c").submit("A B c1").expectTaken("partition dev1 dev2 c1 |")
		p.press("&", "c").submit("c2 C").expectTaken("partition dev3 c2 |")
	})
}

func TestClickOnTheNextMessageOpensItsMenu(t *testing.T) {
	experiment(t, "paxos", tui.Simulation{Seed: 1, Clients: true}, func(p *program) {
		before := p.press("space", "right", "right").step()
		if got := p.click("▶▶").expect("d drop", "deliver now").step(); got != before {
			t.Errorf("step after the click = %d, want %d", got, before)
		}
		if got := p.press("esc", "right").click("next: ").step(); got != before+2 {
			t.Errorf("step after a step and a click on the next one = %d, want %d", got, before+2)
		}
	})
}

func TestValueWithSpacesIsRefusedWhole(t *testing.T) {
	experiment(t, "paxos", tui.Simulation{Seed: 1}, func(p *program) {
		p.press("n", "1").expectNot("round").submit("room 101").expect("The value must be one word, such as room-101.")
		p.press("ctrl+u").submit(`"hello world"`).expect("Did you mean ‘P1 propose hello-world’?")
		p.press("ctrl+u").submit("room-101").expectTaken("call P1 propose room-101")
	})
	experiment(t, "quorum", tui.Simulation{Seed: 1}, func(p *program) {
		p.press("n", "1").submit("name John Smith via B").expect("such as John-Smith.")
	})
}

func TestMenuCutsAndHealsOneLink(t *testing.T) {
	experiment(t, "paxos", tui.Simulation{Seed: 1}, func(p *program) {
		p.selectInMenu("one link").press("enter").submit("P1 A3").expectTaken("cut P1 A3")
		p.selectInMenu("one link").press("enter", "3", "4").expect("enter heal link A3–P1").press("enter").expectTaken("heal P1 A3")
	})
}

func TestRequestKeyOffersMembershipChanges(t *testing.T) {
	experiment(t, "raft members=3", tui.Simulation{Seed: 1}, func(p *program) {
		p.waitFor("leader").press("n").submit("more").expect("add-member", "remove-member")
		p.submit("add-member").expect("add-member S5").press("enter").expectTaken("call c1 add-member S5")
	})
}
