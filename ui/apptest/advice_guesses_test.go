package apptest

import (
	"testing"
)

func TestPromptNamesNoKeyForAnotherPurpose(t *testing.T) {
	withIdleCluster(t, "paxos", "propose tea; partition A1", func(p *program) {
		for line, want := range map[string]string{
			"where was the crash":    "‘Previous key moment’",
			"when was the partition": "‘Previous key moment’",
			"stop losing packets":    "Press % for",
			"fault":                  "Press x for",
			"cause a fault":          "no command 'cause'",
			"make a request":         "its key is n.",
			"cancel the request":     "its key is backspace.",
			"remove the fault":       "‘Undo your last",
			"end the partition":      "‘Heal all links’",
			"slow down the network":  "‘Message latency’",
			"no more faults":         "no command 'no'",
			"not so fast":            "no command 'not'",
			"read the value":         "no command 'read'",
			"write it to demo.synod": "no command 'write'",
			"load demo.synod":        "no command 'load'",
		} {
			p.press(":").paste(line).press("enter").expectWrapped(want).press("esc")
		}
	})
}

func TestMenuRanksLooselyRelatedActionsLast(t *testing.T) {
	withIdleCluster(t, "paxos", "propose tea", func(p *program) {
		p.press("ctrl+p").paste("partition")
		_, heal := p.locate("Heal all links")
		if _, moment := p.locate("key moment"); moment < heal {
			p.t.Errorf("got key moments before healing, want them after it:\n%s", p.screenText())
		}
	})
}

func TestOfferSaysThatItHasIgnoredEnter(t *testing.T) {
	withIdleCluster(t, "paxos", "shut down A1", func(p *program) {
		p.expectNot("too soon").press("enter").expectWrapped("too soon").expect("‘crash A1’").expectCursorAt(0)
		p.confirm().expectTaken("crash A1")
	})
}

func TestKnowledgeSearchNamesANodeByItsCard(t *testing.T) {
	withIdleCluster(t, "multi-paxos", "clients off", func(p *program) {
		p.press("K").expect("what S1's acceptor").expectNot("what A1")
	})
}

func TestNegatedRequestIsNotTakenForATypo(t *testing.T) {
	withIdleCluster(t, "quorum", "clients off", func(p *program) {
		for _, line := range []string{"undelete a", "c1 undelete a", "Unput a b"} {
			p.press(":").paste(line).press("enter").expectCursorAt(0).expectNot("Did you mean").press("esc")
		}
	})
}
