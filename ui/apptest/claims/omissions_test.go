package claims

import (
	"fmt"
	"math/rand/v2"
	"regexp"
	"slices"
	"strings"
	"testing"

	"synod/engine"
	"synod/engine/timeline"
	"synod/internal/testenv"
	"synod/ui/internal/narrate"
	"synod/ui/internal/narrate/explain"
)

// A caption can mislead without a false word. These checks find what has happened in a step from the states
// alone, and demand that its caption says so.

var (
	nodeLikeWord = regexp.MustCompile(`\b(?:[ASPLc]|dev)\d+\b`)
	canElect     = regexp.MustCompile(`((?:\w+\d(?:, | and )?)+) (?:is|are) a majority, and can elect`)
	canCommit    = regexp.MustCompile(`The leader (\w+) reaches a majority \(([^)]+)\)`)
)

// checkStory checks what holds for the caption and the rule card in every protocol, and returns them.
func checkStory(f *frame) explain.Story {
	moment, _ := explain.MomentAt(f.at)
	story := moment.Story(f.at)
	own := moment.AsOwnFault()
	preview, _ := narrate.Consequence(f.step.From, f.world, f.step.Choice, "")

	sys := f.world.System()
	all := strings.Join([]string{story.Caption(), story.Details, own.Headline, own.Reason, moment.Mark, preview}, " ")
	for _, name := range nodeLikeWord.FindAllString(all, -1) {
		isOnCard := func(host engine.HostID) bool { return sys.Protocol().NodeName(engine.NodeID(host)) == name }
		f.check("named nodes exist", slices.ContainsFunc(sys.Hosts(), isOnCard), "the picture has no %s: %s", name, all)
	}

	for sentence := range strings.SplitSeq(strings.TrimSuffix(story.Why, "."), ". ") {
		f.check("the card has the rule's reason", strings.Contains(story.Caption()+story.Details, sentence), "it lacks %q", sentence)
	}
	if f.step.Choice.Verb == engine.CrashHost && narrate.FindNewViolation(f.at) >= 0 {
		opening, _, _ := strings.Cut(preview, ":")
		warns := func(p engine.Property) bool { return strings.EqualFold(p.Broke(), opening) }
		f.check("the preview warns", slices.ContainsFunc(sys.Properties(), warns), "preview: %s", preview)
	}
	return story
}

// checkLeaders checks that each change of leader is mentioned, and what is said about majorities.
func checkLeaders(f *frame) {
	story := checkStory(f)
	caption := story.Caption()
	sys := f.world.System()

	for _, node := range sys.Nodes() {
		leads := func(w *engine.World) bool {
			return sys.Role(node.ID).Leads != nil && w.Up(node.ID) && sys.Role(node.ID).Leads(w.Node(node.ID))
		}
		says := func(words string) bool { return strings.Contains(caption, string(node.ID)+" "+words) }
		switch was, is := leads(f.step.From), leads(f.world); {
		case is && !was:
			f.check("new leader", says("becomes the leader") || says("leads with"), "caption: %s", caption)
		case was && !is:
			f.check("former leader", says("steps down") || says("is no longer the leader"), "caption: %s", caption)
		}
	}

	servers := storeNodes(f.world, sys.Role("S1").ID)
	if m := canCommit.FindStringSubmatch(caption); m != nil {
		isApart := func(id string) bool { return !f.world.Connected(engine.NodeID(m[1]), engine.NodeID(id)) }
		f.check("the leader's majority", !slices.ContainsFunc(strings.Split(m[2], ", "), isApart), "caption: %s", caption)
	}
	if m := canElect.FindStringSubmatch(caption); m != nil {
		isDown := func(id string) bool { return !f.world.Up(engine.NodeID(id)) }
		f.check("the electors", !slices.ContainsFunc(nodeLikeWord.FindAllString(m[1], -1), isDown), "caption: %s", caption)
	}
	if strings.Contains(caption, "Heal the network") || strings.Contains(caption, "The cluster is blocked") {
		isIntact := func(id engine.NodeID) bool {
			return !slices.ContainsFunc(sys.Nodes(), func(other engine.NodeSpec) bool {
				return !sys.Role(other.ID).Client && !f.world.Connected(id, other.ID)
			})
		}
		f.check("blocked", !slices.ContainsFunc(servers, isIntact), "a server reaches all others: %s", caption)
	}
}

func TestCaptionsMentionEveryChangeOfLeader(t *testing.T) {
	for _, protocol := range testenv.Sample(t, []string{"raft", "multi-paxos"}, 2) {
		t.Run(protocol, func(t *testing.T) {
			sweep{
				protocol: protocol, steps: 50, longRuns: 80,
				request: func(_ *timeline.Point, rng *rand.Rand) string {
					return "call c1 put x a via " + pick(rng, "S1", "S2", "S3")
				},
				newChecker: func(*engine.World) func(*frame) { return checkLeaders },
				claims:     []string{"new leader", "former leader", "named nodes exist", "the electors"},
			}.run(t)
		})
	}
}

// checkSurprises checks a run in which each put has a value of its own. seen has the values that were read
// since their puts ended.
func checkSurprises(f *frame, seen map[string]bool) {
	story := checkStory(f)
	told := story.Caption()
	if narrate.FindNewViolation(f.at) >= 0 { // the verdict leads, and the card has the rest
		told += story.Details
	}

	if strings.Contains(story.Why, "descends from the old one") {
		f.check("descent is no conflict", !strings.Contains(story.Why, "concurrent"), "card: %s", story.Why)
	}
	if f.step.Choice.Verb == engine.CrashHost {
		checkLostCopy(f, told)
	}

	read := f.world.History().Last()
	if !f.step.Returned() || read.Name != "get" || read.Outcome != engine.OK {
		return
	}

	goesBack := strings.Contains(told, "goes back in time")
	for _, p := range f.world.System().AllProperties() {
		if p.ID == "MR" && f.step.Verdict(&p, f.world).State == engine.Broken {
			f.check("older read", goesBack || outdatedHeadline.MatchString(told), "caption: %s", told)
		}
	}

	isNews := false
	for put := range f.world.History().Recent() {
		if put.Name == "put" && put.Outcome == engine.Unknown && slices.Contains(strings.Fields(read.Value), put.Args[1]) {
			isNews = isNews || !seen[put.Args[1]]
			seen[put.Args[1]] = true
		}
	}
	if says := strings.Contains(told, "was never acknowledged"); (isNews || says) && !goesBack {
		f.check("unknown put is read", isNews == says, "caption: %s", told)
	}
}

// checkLostCopy counts the replicas that display the only value that was put, if that put has succeeded.
func checkLostCopy(f *frame, told string) {
	isNoPut := func(op *engine.Op) bool { return op.Name != "put" }
	puts := slices.DeleteFunc(slices.Collect(f.world.History().Recent()), isNoPut)
	if len(puts) != 1 || puts[0].Outcome != engine.OK {
		return
	}

	countCopies := func(w *engine.World) (n int) {
		hasValue := func(field engine.Field) bool {
			return strings.HasPrefix(field.ID, "x") && strings.HasPrefix(field.Text, puts[0].Args[1])
		}
		for _, id := range storeNodes(w, "replica") {
			if slices.ContainsFunc(w.Node(id).Fields(), hasValue) {
				n++
			}
		}
		return n
	}

	left := countCopies(f.world)
	isShort := left < countCopies(f.step.From) && left < f.world.System().Config().Int("w")
	f.check("fewer than W copies", isShort == strings.Contains(told, "fewer than W"), "%d left; caption: %s", left, told)
}

func TestCaptionsMentionEverySurprise(t *testing.T) {
	testenv.NeedLong(t, "it needs twenty runs to meet each surprise")

	sweep{
		protocol: "quorum", steps: 70, longRuns: 80, playNames: true,
		request: func(at *timeline.Point, rng *rand.Rand) string {
			operation := pick(rng, fmt.Sprintf("put x v%d", at.Step), "get x", "get x")
			return fmt.Sprintf("call %s %s via %s", pick(rng, "c1", "c2"), operation, pick(rng, storeNodes(at.State(), "replica")...))
		},
		newChecker: func(*engine.World) func(*frame) {
			seen := map[string]bool{}
			return func(f *frame) { checkSurprises(f, seen) }
		},
		claims: []string{"named nodes exist", "unknown put is read", "fewer than W copies"},
	}.run(t)
}
