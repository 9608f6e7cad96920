package history

import (
	"strings"
	"testing"
)

func TestFallbackSeatDoesNotHideTheNodesOwnReply(t *testing.T) {
	const source = `synod: 1
protocol: quorum
params: {nodes: 4, ring: riak, stand-in: fallback, notfound-ok: true}
---
call c1 put dinner stew via dev3
deliver c1>dev3
deliver dev3>dev1
deliver dev3>dev4
deliver dev1>dev3
deliver dev4>dev3
deliver dev3>c1
fire dev3 suspect-dev1
fire dev3 suspect-dev2
call c1 get dinner via dev3
deliver c1>dev3
deliver dev3>c1
deliver dev3>dev4
deliver dev4>dev3
`
	picture := draw(View{At: last(playScript(t, source))})
	expect(t, picture, "→ stew", "in both")
	for _, unwanted := range []string{"nothing", "did not reply", "then repaired"} {
		if strings.Contains(picture, unwanted) {
			t.Errorf("got %q, want only dev3's own reply:\n%s", unwanted, picture)
		}
	}
}
