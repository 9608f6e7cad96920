package apptest

import (
	"regexp"
	"strings"
	"testing"

	"synod/internal/testenv"
)

// These tests enter published figures as a lecturer would, and compare the screen with them.

// enterFigure makes requests, each an entry of the list of requests and the arguments to type, such as "1 k v1". One that
// starts with a colon is a command.
func (p *program) enterFigure(requests string) *program {
	p.t.Helper()
	for request := range strings.SplitSeq(requests, "; ") {
		if command, isCommand := strings.CutPrefix(request, ":"); isCommand {
			p.runCommands(command)
		} else {
			entry, arguments, _ := strings.Cut(request, " ")
			p.press("n", entry).submit(arguments)
		}
		p.waitFor("○ idle")
	}
	return p
}

func TestStoreGivesTheVectorsOfPublishedFigures(t *testing.T) {
	type figure struct {
		name, cluster, requests string
		want                    []string // on the cards
		wantInTree              []string
	}
	figures := []figure{
		{
			name:       "Dynamo, figure 3",
			cluster:    "quorum nodes=Sx,Sy,Sz",
			requests:   "1 cart D1; 1 D2; 4; 1 D3 via Sy; 3 D4 via Sz; 2; 1 D5 via Sx",
			want:       []string{"D5 [3 1 1]"},
			wantInTree: []string{"[Sx:1 Sy:0 Sz:0]", "[Sx:2 Sy:0 Sz:0]", "[Sx:2 Sy:1 Sz:0]", "[Sx:2 Sy:0 Sz:1]", "[Sx:3 Sy:1 Sz:1]"},
		},
		{
			name:     "each client goes on writing its own sibling",
			cluster:  "quorum",
			requests: "1 k v1; 4; 1 b1 via B; 1 b2; 1 b3; 3 x1 via C; 3 x2; 3 x3",
			want:     []string{"b3 [A:1 B:3 C:0]", "x3 [A:1 B:0 C:3]"},
		},
		{
			name:     "Riak's replies",
			cluster:  "riak positions=k:A",
			requests: "1 k a1; 3 k b1; 3 b2; 1 a2",
			want:     []string{"[A:2]", "[B:2]"},
		},
		{
			name:       "dots on one server",
			cluster:    "quorum nodes=1",
			requests:   "1 k v1; 3 v2; 1 v3",
			want:       []string{"N=1 W=1 R=1", "2 siblings"},
			wantInTree: []string{"[A:0]+A:2", "[A:1]+A:3"},
		},
		{
			name:     "Dynamo, figure 2",
			cluster:  "quorum nodes=7 positions=K:B",
			requests: "1 K v",
			want:     []string{"replicas B C D", "context [B:1]"},
		},
		{
			name:     "a key on a ring of tokens",
			cluster:  "quorum nodes=n1,n2,n3,n4,n5 ring=hash positions=K:n4,n4:50,n5:60,n1:70,n2:10,n3:20",
			requests: "1 K v",
			want:     []string{"replicas n4 n5 n1", "context [n4:1]"},
		},
		{
			name:       "a preference list with two nodes down",
			cluster:    "quorum nodes=6 stand-in=fallback positions=k:A",
			requests:   ":crash B; :crash C; 1 k v1",
			want:       []string{"fallback D E", "context [A:1]"},
			wantInTree: []string{"[A:1]"},
		},
	}
	for _, f := range testenv.PickRows(t, figures[1:2], figures) {
		t.Run(f.name, func(t *testing.T) {
			withSmallCluster(t, f.cluster, manualClients(), func(p *program) {
				p.enterFigure(f.requests).expect(f.want...).expectNot("suspects", "more field")
				p.press("tab").expect(f.wantInTree...)
			})
		})
	}
}

func TestOnlyTheLocalViewListsCrashedSuspects(t *testing.T) {
	withCluster(t, "quorum nodes=6 stand-in=fallback", manualClients(), func(p *program) {
		p.enterFigure(":crash B").expectNot("suspects B")
		p.clickNode("dev1").press("esc", "f").expect("suspects B")
	})
}

func TestLargeRingHasOneNotationAndItsOwnNames(t *testing.T) {
	// A node's ID, or a vector with a zero or without names.
	foreign := regexp.MustCompile(`\b(dev\d|c\d\b[^.])|\[\d|\[[^\]]*:0\b`)
	config := "quorum nodes=Va,Vb,Vc,Vd,Ve,Vf clients=Ann,Bob stand-in=fallback opening=conflict"
	withCluster(t, config, Options{}, func(p *program) {
		p.press("space")
		for step := range testenv.Pick(20, 150) {
			if step == 60 || step == 100 {
				p.press("x", "5")
			}
			for _, keys := range [][]string{{"right"}, {"y"}, {"y", "tab"}} {
				if found := foreign.FindString(p.press(keys...).screenText()); found != "" {
					t.Fatalf("got %q in\n%s", found, p.screenText())
				}
			}
			p.press("esc")
		}
		p.expect("Ann", "[Vd:")
	})
}

func TestPromptTakesAVectorInBothForms(t *testing.T) {
	for _, vector := range []string{"[Ve:2 Vd:1]", "[0 0 0 1 2 0]"} {
		withSmallCluster(t, "quorum nodes=Va,Vb,Vc,Vd,Ve,Vf", manualClients(), func(p *program) {
			p.runCommands("assume Vd holds lunch soup " + vector).expect("soup  [Vd:1 Ve:2]")
		})
	}
}

func TestSetupKeepsTheNumbersThatItShows(t *testing.T) {
	withSmallCluster(t, "quorum nodes=X,Y", manualClients(), func(p *program) {
		p.expectStatus("N=2 W=2 R=2").runCommands("set nodes=4").press("enter").expectStatus("N=2 W=2 R=2")
		if got := p.world().Protocol().Named("dev1 dev2 dev3 dev4"); got != "X Y C D" {
			t.Errorf("got the names %s, want X Y C D", got)
		}
	})
}
