package history

import (
	"strings"
	"testing"
)

func TestLostMessageKeepsItsMarkAtEveryWidth(t *testing.T) {
	const adopted = "synod: 1\nprotocol: paxos\n---" + chosenByTwo + `call P2 propose fig
deliver P2>A1 prepare
deliver P2>A3 prepare
deliver A1>P2
deliver A3>P2
deliver P2>A3 accept
`
	for _, fault := range []string{"drop P2>A1 accept", "drop A3>P2 accepted"} {
		at := last(playScript(t, adopted+fault+"\n"))
		for w := 36; w <= 80; w++ {
			if picture := drawIn(View{At: at}, w, 16); !strings.Contains(picture, "⊘") {
				t.Fatalf("%s leaves no mark in %d columns:\n%s", fault, w, picture)
			}
		}
	}
}

func TestFoldingKeepsTheLatestWrite(t *testing.T) {
	at := last(playScript(t, `synod: 1
protocol: quorum
params: {r: 1, w: 1}
---
call c1 put k strawberries via dev1
deliver c1>dev1
deliver dev1>c1
call c2 get k via dev1
deliver c2>dev1
deliver dev1>c2
call c1 put k x via dev1
`))
	for w := 50; w <= 80; w++ {
		picture := drawIn(View{At: at, Name: "operations"}, w, 16)
		heads := strings.Join(strings.Split(picture, "\n")[:headLines], "\n")
		if got := strings.Count(heads, "put"); got != 2 {
			t.Fatalf("%d columns show %d puts, want 2:\n%s", w, got, picture)
		}
	}
}

func TestEndingShowsTheReadThatItsVerdictJudges(t *testing.T) {
	line := playScript(t, `synod: 1
protocol: quorum
---
call c1 put lunch bun via dev1
until flight() == 0
call c2 get lunch via dev3
until flight() == 0
call c2 put lunch cod via dev2
`)
	for w := 30; w <= 80; w++ {
		for _, isEnding := range []bool{true, false} {
			picture := drawIn(View{At: last(line), Compared: last(line).Parent, Independent: isEnding, Name: "operations"}, w, 16)
			hasRead, hasVerdict := strings.Contains(picture, "c2 get"), strings.Contains(picture, "The get")
			if !hasRead && (hasVerdict || isEnding) {
				t.Errorf("%d columns lack the get, in an ending = %v:\n%s", w, isEnding, picture)
				return
			}
		}
	}
}
