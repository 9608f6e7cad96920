package apptest

import (
	"fmt"
	"testing"
	"time"

	"synod/internal/testenv"
	"synod/ui/tui"
)

func TestReadOfAFileShowsItsRecords(t *testing.T) {
	for _, system := range testenv.Sample(t, []string{"gfs", "hdfs"}, 2) {
		experiment(t, system, tui.Simulation{Seed: 1}, func(p *program) {
			p.press("space").resize(120, 35)
			reads := []string{"nothing", "r1", "r1, r2", "r1, r2, r3", "r1, r2, r3, r4", "…, r3, r4, r5"}
			for i, want := range reads {
				p.runCommands("call c2 read", fmt.Sprintf(`until outcome("c2.%d") == "ok"`, i+1)).expect("read() → " + want).expectNot("read() → " + want + ",")
				p.runCommands(fmt.Sprintf("call c1 append r%d", i+1), fmt.Sprintf(`until outcome("c1.%d") == "ok"`, i+1))
			}
		})
	}
}

func TestEtcdsCellsKeepTheirKeysWhereThereIsRoom(t *testing.T) {
	withCluster(t, "etcd", manualClients(), func(p *program) {
		p.resize(120, 35).wait(time.Minute).expect("committed no-op")
		p.runCommands("put alice 100").waitFor("▏alice=100")
	})
}
