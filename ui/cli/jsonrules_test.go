package cli

import (
	"strings"
	"testing"
)

func TestJSONKeepsTheReleasedNamesOfRewordedRules(t *testing.T) {
	const lateAck = `synod: 1
protocol: write-all
params: {members: 3, copies: 3, replication: chain, epochs: change, stale: delete, replacement: never}
---
call c1 append a
deliver c1>R1
deliver R1>R2
deliver R2>R3
deliver R3>R2
fire R1 lag-R3
deliver R1>auth
deliver auth>R1
deliver R2>R1 ack
`
	const tie = `synod: 1
protocol: quorum
params: {versions: lww}
---
call c1 put cup tea via dev1
call c2 put cup gin via dev2
deliver c1>dev1
deliver c2>dev2
deliver dev2>dev1
`
	for _, c := range []struct {
		name, input, rule, rewording string
		want                         int
	}{
		{"hints", "", "kept-for", "keeps-hints", 4},
		{"-", lateAck, "refuse-old-epoch", "late-epoch", 1},
		{"-", tie, "replica-later", "replica-wins-tie", 1},
	} {
		_, out := runOnText(c.input, "run", c.name, "--json")
		if got := strings.Count(out, `"`+c.rule+`"`); got != c.want || strings.Contains(out, c.rewording) {
			t.Errorf("got %s %d times, want %d times and no %s", c.rule, got, c.want, c.rewording)
		}
	}
}
