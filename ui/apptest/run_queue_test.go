package apptest

import (
	"testing"
	"time"
)

func TestTypedRequestOfABusyClientLeavesTheClusterRunning(t *testing.T) {
	withCluster(t, "quorum", manualClients(), func(p *program) {
		p.runCommands("c1 put a tea", "c1 get a").expect("It sends your request next.").expectNot("paused")
		p.runCommands("c1 put a jam").expectWrapped("Your request joins its queue.")
		p.wait(20 * time.Second).expectTaken("call c1 get")
	})
}
