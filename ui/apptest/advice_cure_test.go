package apptest

import (
	"fmt"
	"math/rand/v2"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"synod/engine"
	"synod/internal/testenv"
	"synod/ui/tui"
)

var (
	hintedRestart  = regexp.MustCompile(`x restart (.*?)(?:  |$)`)
	captionRestart = regexp.MustCompile(`[Rr]estart(?:ing)? ((?:\w+, )*\w+(?: (?:and|or) \w+)?)(?:\.| would be enough)`)
)

// hintLine returns the line above the key bar.
func (p *program) hintLine() string { return p.row(p.height() - 2) }

func (p *program) countDown() (n int) {
	for _, h := range p.world().System().Hosts() {
		if !p.world().HostUp(h) {
			n++
		}
	}
	return n
}

// followCure presses the keys that the hint offers until it offers none, and reports whether there were any.
func (p *program) followCure() (isOffered bool) {
	p.t.Helper()
	for range 12 {
		switch hint, down := p.hintLine(), p.countDown(); {
		case strings.Contains(hint, "& heal the network"), strings.Contains(hint, "& heal, and"):
			p.press("&")
		case hintedRestart.MatchString(hint):
			if got := p.press("x", "enter").countDown(); got != down-1 {
				p.t.Fatalf("after the hint %q: got %d nodes down, want %d:\n%s", hint, got, down-1, p.screenText())
			}
		default:
			return isOffered
		}
		isOffered = true
		p.expectCaptionAgreesWithHint()
	}
	p.t.Fatalf("got no end of the cure:\n%s", p.screenText())
	return true
}

// expectCaptionAgreesWithHint checks that a caption which advises a restart, and no heal, names the nodes of the hint.
func (p *program) expectCaptionAgreesWithHint() {
	p.t.Helper()
	text := strings.Join(strings.Fields(strings.Replace(p.screenText(), p.hintLine(), "", 1)), " ")
	advised := captionRestart.FindStringSubmatch(text)
	if advised == nil || strings.Contains(text, "Heal the network, or") {
		return
	}
	if hinted := hintedRestart.FindStringSubmatch(p.hintLine()); hinted == nil || hinted[1] != advised[1] {
		p.t.Errorf("got the hint %q, want a restart of %s:\n%s", p.hintLine(), advised[1], p.screenText())
	}
}

// isServed reports whether some client that is up can get a request served, if it tries a few times through each node.
func (p *program) isServed(request string) bool {
	sys := p.world().System()
	for range 2 {
		for _, n := range sys.Nodes() {
			for _, via := range append([]engine.HostID{""}, sys.Hosts()...) {
				line := fmt.Sprintf("call %s %s", n.ID, request)
				if via != "" {
					line += " via " + string(via)
				}
				c, err := engine.ParseChoice(line)
				if err != nil || p.world().Legal(p.world().Spell(c)) != nil || (via != "" && !p.world().Connected(n.ID, engine.NodeID(via))) {
					continue
				}

				p.runCommands(line)
				op := p.world().History().Pending(n.ID)
				for i := 0; i < 150 && p.world().History().Pending(n.ID) != nil; i++ {
					p.press("right")
				}
				if slices.ContainsFunc(p.world().History().Ops(), func(o *engine.Op) bool { return op != nil && o.ID == op.ID && o.Outcome == engine.OK }) {
					return true
				}
			}
		}
	}
	return false
}

func TestAdviceCuresSeededOutages(t *testing.T) {
	testenv.NeedLong(t, "it draws many frames")
	configs := []string{
		"quorum r=1 w=3", "quorum nodes=5", "paxos", "quorum", "quorum r=3 w=1", "quorum nodes=6 r=1 w=3", "paxos acceptors=5", "riak", "cassandra",
	}
	offered := 0
	for _, config := range configs {
		for seed := range uint64(40) {
			experiment(t, config, tui.Simulation{Seed: 1}, func(p *program) {
				random, hosts := rand.New(rand.NewPCG(seed, uint64(len(config)))), slices.Clone(p.world().System().Hosts())
				random.Shuffle(len(hosts), func(i, j int) { hosts[i], hosts[j] = hosts[j], hosts[i] })

				var faults []string
				for i, host := range hosts[:2+random.IntN(len(hosts)-1)] {
					if i == 0 && seed%3 == 2 {
						faults = append(faults, "partition "+string(host))
					} else {
						faults = append(faults, "crash "+string(host))
					}
				}

				p.playFromStart(strings.Join(faults, "; ")).expectCaptionAgreesWithHint()
				if p.followCure() {
					offered++
				}

				requests := []string{"put lunch tea", "get lunch"}
				if strings.HasPrefix(config, "paxos") {
					requests = []string{"propose tea"}
				}
				for _, request := range requests {
					if !p.isServed(request) {
						t.Errorf("%s, after %q and its cure: got no success of %s:\n%s", config, faults, request, p.screenText())
					}
				}
			})
		}
	}
	if offered == 0 {
		t.Error("got no outage with a cure, want some")
	}
}

func TestPartialOutageGetsItsCure(t *testing.T) {
	for _, c := range []struct{ config, faults, caption, hint string }{
		{"quorum nodes=5", "crash B; crash C", "Restart B or C.", "x restart B or C"},
		{"quorum r=1 w=3", "crash B", "Restart B.", "x restart B"},
		{"quorum r=3 w=1", "partition B", "Heal the network.", "& heal the network"},
		{"quorum r=1 w=3", "crash A; crash B; crash C; restart A", "Restart B and C.", "x restart B and C"},
		{"quorum", "crash c1; crash c2", "Restart c1 or c2.", "x restart c1 or c2"},
		{"paxos", "crash P1; crash P2", "Restart P1 or P2.", "x restart P1 or P2"},
	} {
		experiment(t, c.config, tui.Simulation{Seed: 1}, func(p *program) {
			p.playFromStart(c.faults).expectWrapped(c.caption).expectOffer(c.hint).expectNot("■ blocked")
			p.press("space").wait(5 * time.Second).expectOffer(c.hint).followCure()
		})
	}
}

func TestPartialOutageLeavesRoomForAnotherCrash(t *testing.T) {
	const outage = "call c1 put lunch tea via A; crash B"
	for name, keys := range map[string][]string{"a number": {"x", "1"}, "no hint": {"right", "x", "enter"}} {
		experiment(t, "quorum r=1 w=3", tui.Simulation{Seed: 1}, func(p *program) {
			if got := p.playFromStart(outage).expectOffer("x restart B").press(keys...).countDown(); got != 2 {
				t.Errorf("with %s: got %d nodes down, want 2:\n%s", name, got, p.screenText())
			}
		})
	}
}

func TestCureLetsSomeServerLead(t *testing.T) {
	// S4 alone would make a majority of the new voters, but only S1 campaigns, and it does not know them.
	openPresetWith(t, 80, 24, "old-voters-gone", Options{At: "3"}).expectWrapped("Restarting S3 and S4 would be enough.")
}

func TestComparisonNamesTheCure(t *testing.T) {
	withIdleCluster(t, "paxos", "call P1 propose oak; crash A1; crash A2", func(p *program) {
		p.pressAndWait("B").expectWrapped("Only A3 is up, and a quorum is 2. Restart A1 or A2.")
	})
}
