package claims

import (
	"cmp"
	"fmt"
	"math/rand/v2"
	"regexp"
	"slices"
	"strings"
	"testing"

	"synod/engine"
	"synod/engine/script"
	"synod/engine/timeline"
	"synod/internal/testenv"
	"synod/presets"
	"synod/ui/internal/narrate/explain"
)

// startStore returns the initial state of a store with some settings, such as "r=1 w=1".
func startStore(t *testing.T, params string) *engine.World {
	t.Helper()
	file, err := script.Parse("run.synod", fmt.Appendf(nil, "synod: 1\nprotocol: quorum\nparams: %s\n---\n", params))
	if err != nil {
		t.Fatal(err)
	}
	start, err := file.World(presets.Protocols())
	if err != nil {
		t.Fatal(err)
	}
	return start
}

// sweepWithLevels plays random runs with consistency levels and outages in each of some stores.
func sweepWithLevels(t *testing.T, stores []string, newChecker func(*engine.World) func(*frame), claims ...string) {
	t.Helper()
	s := sweep{steps: 160, request: callWithLevel, newChecker: newChecker}
	tallies := map[string]*tally{}
	for i := range cmp.Or(*runs, testenv.Pick(6, 240)) {
		playWithOutages(t, s, startStore(t, stores[i%len(stores)]), rand.New(rand.NewPCG(*seed, uint64(i+1))), tallies)
	}
	reportTallies(t, tallies, claims...)
}

func TestNoCaptionPromisesAnOverlapThatTheLastWriteLacked(t *testing.T) {
	testenv.NeedLong(t, "it sweeps four stores")

	stores := []string{"r=2 w=2", "r=1 w=3", "stand-in=hint", likeCassandra + "nodes=5"}
	sweepWithLevels(t, stores, func(start *engine.World) func(*frame) {
		var lastCall []string
		var lastAcks []engine.NodeID
		return func(f *frame) {
			if c := f.step.Choice; c.Verb == engine.CallOp && (c.Kind == "put" || c.Kind == "delete") {
				lastCall = c.Args()
			}

			isPromised := strings.Contains(strings.Join(f.caption(), " "), "overlaps every write quorum")
			for _, q := range f.step.Quorums {
				switch {
				case !q.Reads:
					lastAcks = q.Nodes
				case isPromised:
					isShared := func(id engine.NodeID) bool { return slices.Contains(q.Nodes, id) }
					f.check("no level", !slices.Contains(lastCall, "at"), "the last write is %v", lastCall)
					f.check("overlap", lastAcks == nil || slices.ContainsFunc(lastAcks, isShared), "the last write quorum is %v", lastAcks)
				}
			}
		}
	}, "no level", "overlap")
}

var (
	keptHints    = regexp.MustCompile(`(dev\d) keeps [^.]* as (?:a hint|hints) for [^.]*`)
	namedAsSpare = regexp.MustCompile(`fallback nodes? ((?:dev\d(?:, | and )?)+)(?:\.|, and dev)|(dev\d) is asked as a fallback|fallback node for \S+ request: (dev\d)`)
)

func TestCoordinatorTellsItsWriteBeforeItsHints(t *testing.T) {
	testenv.NeedLong(t, "it sweeps six stores")

	stores := []string{
		likeCassandra + "nodes=5", likeCassandra + "window=1", "stand-in=hint",
		"nodes=5 stand-in=fallback", "nodes=4 stand-in=fallback ring=riak partitions=8", "nodes=5 stand-in=fallback ring=riak",
	}
	sweepWithLevels(t, stores, func(*engine.World) func(*frame) {
		return func(f *frame) {
			checkOwnHints(f)
			checkFallbackNames(f)
		}
	}, "the write comes first", "success comes first", "every owner is named", "a fallback is no replica")
}

// checkOwnHints checks the caption of a step in which a coordinator keeps its own write for another node.
func checkOwnHints(f *frame) {
	c := f.step.Choice
	isCoordinating := c.Kind == "client-put" || (c.Verb == engine.FireTimer && strings.HasPrefix(c.Kind, "timeout"))
	var owners []string
	hasSucceeded := false
	for _, fact := range f.step.Facts {
		hasSucceeded = hasSucceeded || fact.Kind == "acked"
		if fact.Kind == "hinted" {
			owners = append(owners, strings.Fields(fact.Value)[0])
		}
	}
	m, isMoment := explain.MomentAt(f.at)
	if !isCoordinating || owners == nil || (isMoment && m.Kind == explain.Violation) {
		return
	}

	f.check("the write comes first", isMoment && !strings.Contains(m.Headline, "as a hint") && !keptHints.MatchString(m.Headline), "got the headline %q", m.Headline)
	if hasSucceeded && c.Kind == "client-put" {
		f.check("success comes first", m.ID != "write-leaves-out", "got the headline %q", m.Headline)
	}

	named := fmt.Sprint(keptHints.FindAllString(m.Reason, -1))
	isTold := func(why engine.Why) bool { return why.Rule == "kept-for" } // a read repair, or a version that loses
	for _, owner := range owners {
		f.check("every owner is named", strings.Contains(named, owner) || slices.ContainsFunc(f.step.Whys, isTold), "got %q, want %s", m.Reason, owner)
	}
}

// checkFallbackNames checks that neither the caption nor the ring calls one of the key's own replicas a fallback node.
func checkFallbackNames(f *frame) {
	ring := f.world.HashRing()
	if ring == nil || len(ring.Replicas) == 0 {
		return
	}

	named := slices.Clone(ring.Fallbacks)
	for _, m := range findAll(namedAsSpare, f.caption()) {
		named = append(named, listNodes(strings.Join(m[1:], " "))...)
	}
	for _, id := range named {
		f.check("a fallback is no replica", !slices.Contains(ring.Replicas, id), "%s is one of %v", id, ring.Replicas)
	}
}

// playStore takes the steps in a new store. "settle" delivers every message that can arrive.
func playStore(t *testing.T, params string, steps ...string) *timeline.Point {
	t.Helper()
	line := timeline.New(startStore(t, params))
	take := func(c engine.Choice) {
		if _, err := line.Take(c); err != nil {
			t.Fatalf("%s: %v", c.Line(), err)
		}
	}

	for _, step := range steps {
		if step != "settle" {
			c, err := engine.ParseChoice(step)
			if err != nil {
				t.Fatal(err)
			}
			take(c)
			continue
		}
		for w := line.Cursor().State(); w.InFlight() > 0; w = line.Cursor().State() {
			take(w.Flight()[0].Choice(engine.DeliverMsg))
		}
	}
	return line.Cursor()
}

// reusingCounters is the rest of a header for a stored run in which a node that has lost its disk repeats its counters.
const reusingCounters = "r=2 w=2\nedition: 11 new-identity"

func TestReusedCounterIsNamedWhereItMatters(t *testing.T) {
	const cause = "dev1 lost its disk at step %d, and so reused a counter for green."
	red := []string{"call c1 put hat red via dev1", "settle"}
	green := []string{"crash dev1 lose=disk", "restart dev1", "call c2 put hat green via dev1", "deliver c2>dev1"}

	for name, test := range map[string]struct {
		steps []string
		want  string
	}{
		"replicas diverge": {slices.Concat(red, green), fmt.Sprintf(cause, 8)},
		"a replica keeps both": {
			slices.Concat(red, green, []string{"deliver dev1>dev2 put"}),
			fmt.Sprintf(cause, 8) + " The vectors cannot order",
		},
		"a replica takes the new value for an old one": {
			slices.Concat(red, []string{"call c1 put hat blue via dev1", "settle"}, green, []string{"deliver dev1>dev2 put"}),
			fmt.Sprintf(cause, 15) + " As a result, dev2 drops green.",
		},
		"a read keeps both": {
			slices.Concat(red, green, []string{"call c1 get hat via dev2", "deliver c1>dev2", "deliver dev2>dev1 get", "deliver dev1>dev2 getreply"}),
			fmt.Sprintf(cause, 8),
		},
	} {
		story := explain.StoryAt(playStore(t, reusingCounters, test.steps...))
		if !strings.HasPrefix(story.Reason, test.want) {
			t.Errorf("%s: got the caption %q, want its reason to start with %q", name, story.Caption(), test.want)
		}
	}
}

// After two lost disks, each new version covers the other's dot, so the merge drops both.
func TestReusedCounterIsNamedWhereValuesVanish(t *testing.T) {
	steps := []string{
		"call c1 put hat red via dev1", "deliver c1>dev1", "deliver dev1>dev3", "deliver dev3>dev1", "deliver dev1>c1", "drop dev1>dev2",
		"call c2 put hat blue via dev2", "deliver c2>dev2", "deliver dev2>dev3", "deliver dev3>dev2", "deliver dev2>c2", "drop dev2>dev1",
		"crash dev1 lose=disk", "restart dev1", "crash dev2 lose=disk", "restart dev2",
		"call c1 put hat green via dev2", "deliver c1>dev2", "call c2 put hat pink via dev1", "deliver c2>dev1", "deliver dev1>dev2",
	}
	for _, more := range [][]string{
		nil,
		{
			"deliver dev2>dev1 put", "deliver dev1>dev2", "deliver dev2>c1",
			"call c1 get hat via dev2", "deliver c1>dev2", "deliver dev2>dev1 get", "deliver dev1>dev2",
		},
		{"deliver dev2>c1"},
	} {
		steps = append(steps, more...)
		story := explain.StoryAt(playStore(t, reusingCounters, steps...))
		if want := "and so reused a counter for"; !strings.Contains(story.Reason, want) {
			t.Errorf("step %d: got the caption %q, want %q in its reason", len(steps), story.Caption(), want)
		}
	}
}

func TestReplacedValueIsNotBlamedOnReusedCounter(t *testing.T) {
	at := playStore(t, reusingCounters,
		"call c1 put hat red via dev1", "deliver c1>dev1", "drop dev1>dev2 put", "drop dev1>dev3 put", "crash dev1 lose=disk", "restart dev1",
		"call c2 put hat green via dev1", "settle", "call c2 put hat blue via dev2", "deliver c2>dev2")
	if caption := explain.StoryAt(at); strings.Contains(caption.Caption(), "reused") {
		t.Errorf("got %q, want no blame: the writer of blue had seen green", caption.Caption())
	}
}
