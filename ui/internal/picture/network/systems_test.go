package network_test

import (
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"synod/engine"
	"synod/engine/vocabulary"
	"synod/internal/testenv"
	"synod/presets"
	"synod/ui/internal/narrate"
	"synod/ui/internal/narrate/explain"
	"synod/ui/internal/narrate/outlook"
	"synod/ui/internal/picture/network"
)

func playScenario(t *testing.T, name string) *playedRun {
	t.Helper()
	scenario, _ := presets.Find(name)
	return playScript(t, scenario.Script)
}

// viewAt returns the view of a step on the way to the run's last point.
func (r *playedRun) viewAt(step int) *network.View {
	p := r.last
	for p.Step > step {
		p = p.Parent
	}
	return &network.View{At: p}
}

func TestNarrowPictureOfEtcdKeepsTheRevision(t *testing.T) {
	r := playScenario(t, "lock-in-etcd")
	wantText(t, paint(r.net.Layout(r.viewAt(12), 52, 30), false).String(), "revision 2")
}

func TestRealSystemsShowTheirSubject(t *testing.T) {
	for _, c := range []struct {
		scenario string
		step     int
		want     []string
	}{
		{"lock-in-line", 25, []string{"The lock /door", "held by  c1 (lock-1)",
			"c2 (lock-2) watches lock-1", "zxid  1.1 ★", "1.3 ★", "▏lock-3"}},
		{"etcd-wait-is-over", 8, []string{"c1 holds door", "c2 waits for door"}},
		{"etcd-leader-loss", 22, []string{"as S2 has applied it", "fruit = pear"}},
		{"rmq-redelivery", 21, []string{"ready           m1 requeued", "unacknowledged  none"}},
		{"in-sync-all", 8, []string{"▼ R1's high watermark 0", " ISR\n", "offset  0"}},
		{"clock-skew", 0, []string{"◆ tea", "replicas A B C"}},
	} {
		r := playScenario(t, c.scenario)
		v := r.viewAt(c.step)
		wantText(t, paint(r.net.Layout(v, 80, 17), false).String(), c.want...)

		v.HidesGlobalFacts = true
		wantNoText(t, paint(r.net.Layout(v, 80, 17), false).String(), "applied it", "held by", "requeued", "watermark")
	}
}

func TestPipelineIsAChain(t *testing.T) {
	r := playScenario(t, "hdfs-pipeline-recovery")
	var got [][2]engine.HostID
	for _, link := range r.net.Layout(r.viewAt(0), 80, 17).Links {
		got = append(got, [2]engine.HostID{link.From, link.To})
	}
	if want := [][2]engine.HostID{{"DN1", "DN2"}, {"DN2", "DN3"}}; !slices.Equal(got, want) {
		t.Errorf("got the links %v, want %v", got, want)
	}
}

// foreignTerms has the words of the shared models and of other systems, by protocol and label set.
var foreignTerms = map[string]string{
	"write-all kafka":                       `authority|members?|primary|configuration|the group|stamp|controller controller`,
	"write-all gfs":                         `authority|members?|leaders?|leads|followers?|epochs?|ISR|in.sync|configuration|the group|master master`,
	"write-all hdfs":                        `authority|members?|leaders?|leads|followers?|epochs?|ISR|in.sync|configuration|the group|chain`,
	"write-all rabbitmq-mirrored":           `authority|members?|followers?|epochs?|ISR|in.sync|offsets?|records?|configuration|the group`,
	"journal hdfs":                          `leaders?|ballots?|acceptors?|terms?|slots?`,
	"zab zookeeper":                         `peers?|terms?|ballots?|index|slots?`,
	"raft etcd":                             `servers?|AppendEntries|RequestVote|matchIndex|nextIndex|epochs?`,
	"raft rabbitmq":                         `servers?|AppendEntries|RequestVote|matchIndex|nextIndex|epochs?|accepts writes`,
	"lightweight-transactions cassandra":    `acceptors?|proposers?|learners?|chosen|terms?|epochs?|slots?|vnodes?|P2c`,
	"lightweight-transactions cassandra-v2": `acceptors?|proposers?|learners?|chosen|terms?|epochs?|slots?|vnodes?|P2c`,
	"quorum riak":                           `preference lists?|leaders?|digests?|mutations?`,
	"quorum cassandra":                      `vnodes?|preflists?|siblings?|vectors?|leaders?|sloppy|fallback|context`,
}

var ruleIDPattern = regexp.MustCompile(`[Rr]ules? (off: )?[a-z-]+(, [a-z]+-[a-z-]+)*`)

func TestRealSystemsUseTheirOwnTerms(t *testing.T) {
	perSystem := testenv.Pick(1, len(allPresets()))
	played := map[string]int{}
	for _, scenario := range allPresets() {
		system := scenario.Script.Head.Protocol + " " + scenario.Script.Head.Config.Labels
		if foreignTerms[system] == "" || played[system] == perSystem {
			continue
		}
		played[system]++

		r := playScript(t, scenario.Script)
		if r.net.SystemName() == "" {
			t.Errorf("%s names no system", scenario.Name)
		}
		foreign := regexp.MustCompile(`(?i)\b(` + foreignTerms[system] + `)\b`)
		sys := r.last.State().System()
		for _, id := range sys.Config().Off { // a caption's spare rows explain them
			text := vocabulary.Reword(sys.Protocol().Rule(id).Off, sys.Protocol().LabelSet(sys.Labels()).Words)
			if term := foreign.FindString(text); term != "" && !slices.Contains(outlook.Vocabulary(sys).AbsentRules, id) {
				t.Errorf("%s, rule %s: got %q in: %s", scenario.Name, id, term, text)
			}
		}
		for _, p := range testenv.Sample(t, r.points, 12) {
			v := &network.View{At: p}
			account := narrate.Tell(p)
			moment, _ := explain.MomentAt(p)
			texts := strings.Split(paint(r.net.Layout(v, 80, 17), false).String(), "\n")
			texts = append(texts, statusText(r.net, v), account.Did, account.Why, account.Consequence,
				moment.Headline, moment.Reason, moment.Mark)
			for _, text := range texts {
				if term := foreign.FindString(ruleIDPattern.ReplaceAllString(text, "")); term != "" {
					t.Errorf("%s, step %d: got %q in: %s", scenario.Name, p.Step, term, text)
				}
			}
		}
	}
	if len(played) != len(foreignTerms) {
		t.Errorf("got scenarios of %d systems, want %d", len(played), len(foreignTerms))
	}
}

func TestRuleThatASystemLacksIsNotOff(t *testing.T) {
	r := playScenario(t, "gfs-record-append")
	wantNoText(t, statusText(r.net, r.view()), "off")
}

func TestCaptionOfAGetIsAboutReading(t *testing.T) {
	why := narrate.Tell(playScenario(t, "etcd-leader-loss").viewAt(22).At).Why
	wantText(t, why, "read")
	wantNoText(t, why, "accepts writes")
}

func TestCrashOutshinesEarlierRefusals(t *testing.T) {
	p := presets.Protocols().Find("paxos")
	c := startCluster(t, p, withSetting(p.Play, "acceptors", "5"))
	c.sim.Clients = false
	for _, line := range []string{"call P1 propose fig", "call P2 propose pear", "deliver P2>A1", "deliver P1>A1", "crash A3"} {
		c.inject(line)
		c.advance(time.Millisecond)
	}

	v := c.view()
	v.Running = false
	pic := c.net.Layout(v, 80, 17)
	wantText(t, linesOf(pic, "A1"), "✗ 1.P1 < 1.P2")
	for _, card := range pic.Cards {
		if got, want := card.Style == network.Danger, card.Host == "A3"; got != want {
			t.Errorf("%s is red = %t, want %t", card.Host, got, want)
		}
	}
}

func TestRowsSayEachThingOnceAndInWords(t *testing.T) {
	for _, c := range []struct {
		scenario string
		step     int
		want     string
	}{
		{"longest-log-wins", 10, "JN3 in the quorum · promised epoch 3"},
		{"order-lost", 9, "zxid  1.1 or 1.2"},
	} {
		r := playScenario(t, c.scenario)
		wantText(t, paint(r.net.Layout(r.viewAt(c.step), 80, 17), false).String(), c.want)
	}
}

func TestVersionTableHasOneFrame(t *testing.T) {
	r := playScenario(t, "one-after-quorum")
	screen := paint(r.net.Layout(r.viewAt(5), 80, 17), false).String()
	for part, want := range map[string]int{"╭── tea ─": 1, "──╮": 1, "──┤": 4, "──╯": 1} {
		if got := strings.Count(screen, part); got != want {
			t.Errorf("got %q %d times, want %d:\n%s", part, got, want, screen)
		}
	}
}

func TestCrashedMemberOfAQuorumSaysDown(t *testing.T) {
	r := play(t, "protocol: paxos\nparams: {proposers: 2, acceptors: 5}", "call P1 propose pear",
		"deliver P1>A1", "deliver P1>A2", "deliver P1>A3", "deliver A1>P1", "deliver A2>P1", "deliver A3>P1", "crash A3")
	wantText(t, linesOf(r.net.Layout(r.view(), 80, 17), "A3"), "✗ down", " promise ")
}
