package apptest

import "testing"

func TestSequenceDiagramNamesALongRaftEntry(t *testing.T) {
	const steps = "fire S1 election\nuntil flight() == 0\ncall c1 append elderberry-cordial via S1\ndeliver c1>S1\ndeliver S1>S3 append\n"
	raft := wordRun{name: "raft", header: "protocol: raft\n"}
	p := start(t, 200, 60, Options{Open: raft.parse(t, defaultWords, steps), Name: raft.name, NoRecord: true})
	p.press("G").expect("Append elderberry-cordial after 1")
}
