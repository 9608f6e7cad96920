package claims

import (
	"cmp"
	"fmt"
	"math/rand/v2"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"synod/engine"
	"synod/internal/testenv"
	"synod/presets"
	"synod/ui/internal/narrate/explain"
	"synod/ui/internal/narrate/outlook"
	"synod/ui/internal/session"
)

// This file injects faults into a running store, as a user would. It reads the caption, the status line and the
// suggested requests, and compares them with what the simulator goes on to do.

// forecastGroup is a kind of cluster.
type forecastGroup struct {
	name, protocol string
	settings       func(rng *rand.Rand) string
	keys           int      // how many keys the user's requests have; 0 leaves the requests to the automatic clients
	levels         []string // the user's requests have one of these
}

// randomStore returns a source of settings for a store with N nodes or, if isRing is set, with more.
func randomStore(isRing bool, standIn string) func(*rand.Rand) string {
	return func(rng *rand.Rand) string {
		n := pick(rng, 3, 3, 3, 5)
		nodes := n
		if isRing {
			nodes += 1 + rng.IntN(7-n)
		}

		size := func() int { return pick(rng, n/2+1, n/2+1, 1+rng.IntN(n)) }
		versions := pick(rng, "dotted", "dotted", "dotted", "lww", "lww", "vectors", "clients", "latest")
		repair := pick(rng, "after", "after", "none", "before")
		return fmt.Sprintf("nodes=%d n=%d r=%d w=%d stand-in=%s versions=%s repair=%s", nodes, n, size(), size(), standIn, versions, repair)
	}
}

func defaultSettings(*rand.Rand) string { return "" }

func twoCentres(*rand.Rand) string { return "nodes=8 centres=2" }

var forecastGroups = []forecastGroup{
	{name: "default", protocol: "quorum", settings: defaultSettings},
	{name: "nodes=N", protocol: "quorum", settings: randomStore(false, "none"), keys: 2},
	{name: "strict", protocol: "quorum", settings: randomStore(true, "none")},
	{name: "strict-keys", protocol: "quorum", settings: randomStore(true, "none"), keys: 3},
	{name: "sloppy", protocol: "quorum", settings: randomStore(true, "fallback"), keys: 1},
	{name: "sloppy-keys", protocol: "quorum", settings: randomStore(true, "fallback"), keys: 3},
	{name: "cassandra", protocol: "cassandra", settings: defaultSettings},
	{name: "cassandra-levels", protocol: "cassandra", settings: defaultSettings, keys: 2, levels: []string{"ONE", "QUORUM", "ALL", "ANY"}},
	{name: "cassandra-centres", protocol: "cassandra", settings: twoCentres, keys: 2, levels: []string{"LOCAL_QUORUM", "EACH_QUORUM", "QUORUM"}},
	{name: "riak", protocol: "riak", settings: defaultSettings},
	{name: "riak-levels", protocol: "riak", settings: defaultSettings, keys: 2, levels: []string{"", "w:3", "pw:2", "r:1", "pr:2"}},
}

// TestStoreForecastsComeTrue fails on any statement that the simulator does not bear out.
func TestStoreForecastsComeTrue(t *testing.T) {
	testenv.NeedLong(t, "it needs many runs to meet every kind of forecast")
	tallies := map[string]*tally{}
	for _, group := range forecastGroups {
		t.Run(group.name, func(t *testing.T) {
			for i := range cmp.Or(*runs, 25) {
				group.play(t, *seed*1000+uint64(i), tallies)
			}
		})
	}
	reportTallies(t, tallies, "can", "cannot", "via", "not via", "no quorum", "other key", "cut off", "status", "suggestion")
}

// play makes some requests, and then injects up to three faults or restarts.
func (g forecastGroup) play(t *testing.T, runSeed uint64, tallies map[string]*tally) {
	rng := rand.New(rand.NewPCG(runSeed, 1))
	settings := g.settings(rng)
	s, err := session.OpenFreePlay(g.protocol, settings, runSeed, presets.Protocols())
	if err != nil {
		t.Fatal(err)
	}
	s.Lesson.MutesViolations, s.Sim.Clients = true, g.keys == 0
	if runSeed%2 == 1 { // messages then outrun the failure detectors
		s.Sim.Latency = 200 * time.Millisecond
	}
	s.Begin()

	name := fmt.Sprintf("%s --with '%s' --seed %d --latency %v", g.protocol, settings, runSeed, s.Sim.Latency)
	g.advance(s, rng, 6+rng.IntN(30))
	for range 1 + rng.IntN(3) {
		if w := s.Timeline.Cursor().State(); w.InFlight() > 0 && rng.IntN(3) == 0 {
			delivery := pick(rng, w.Flight()...).Choice(engine.DeliverMsg)
			caption := explain.DescribeDelay(w, s.Sim.Instructions().Delayed, delivery)
			if s.Delay(delivery) == nil {
				newForecast(t, s, name, tallies).checkAttempt(caption, delivery.Key)
			}
		}

		fault := drawFault(rng, s.Timeline.Cursor().State())
		s.Inject(fault)
		if s.Timeline.Cursor().Choice.Verb != fault.Verb {
			continue
		}

		newForecast(t, s, name, tallies).checkAll()
		g.advance(s, rng, rng.IntN(6))
	}
}

// advance lets about half a second pass, so many times. If the group has keys, it makes requests meanwhile.
func (g forecastGroup) advance(s *session.Session, rng *rand.Rand, times int) {
	for range times {
		w := s.Timeline.Cursor().State()
		if g.keys > 0 && rng.IntN(3) == 0 {
			call := g.drawRequest(rng, w)
			if _, via := call.SplitVia(); w.Legal(call) == nil && w.Connected(call.From, via) {
				s.Take(call)
			}
		}
		s.Elapse(time.Duration(300+rng.IntN(400)) * time.Millisecond)
	}
}

func (g forecastGroup) drawRequest(rng *rand.Rand, w *engine.World) engine.Choice {
	key := pick(rng, []string{"lunch", "dinner", "supper"}[:g.keys]...)
	put := fmt.Sprintf("put %s v%d", key, w.Steps())
	request := pick(rng, put, put, "get "+key, "get "+key, "delete "+key)
	if g.levels != nil {
		request += atLevel(pick(rng, g.levels...))
	}

	call, _ := engine.ParseChoice(fmt.Sprintf("call %s %s via %s", pick(rng, "c1", "c2"), request, pick(rng, storeNodes(w, "replica")...)))
	return call
}

func atLevel(level string) string {
	if level == "" {
		return ""
	}
	return " at " + level
}

// drawFault returns a crash with or without the disk, a drop, a partition, a cut or a restart.
func drawFault(rng *rand.Rand, w *engine.World) engine.Choice {
	hosts := w.System().Hosts()
	for {
		node := pick(rng, storeNodes(w, "replica")...)
		line := "restart " + string(node)
		switch n := rng.IntN(100); {
		case n < 40:
			line = "crash " + string(node) + pick(rng, "", "", "", " lose=disk")
		case n < 65 && w.InFlight() > 0:
			line = pick(rng, w.Flight()...).Choice(engine.DropMsg).Line()
		case n < 80:
			line = "partition"
			for _, i := range rng.Perm(len(hosts))[:1+rng.IntN(len(hosts)/2)] {
				line += " " + string(hosts[i])
			}
		case n < 90:
			line = fmt.Sprintf("cut %s%s%s", node, pick(rng, " ", ">"), pick(rng, hosts...))
		}

		if c, err := engine.ParseChoice(line); err == nil && w.Legal(c) == nil {
			return c
		}
	}
}

// forecast is what the screen says after a fault.
type forecast struct {
	*frame
	*prober
	t       *testing.T
	session *session.Session
	name    string // of the run
	caption outlook.Consequence
}

func newForecast(t *testing.T, s *session.Session, name string, tallies map[string]*tally) *forecast {
	at := s.Timeline.Cursor()
	fork := s.Sim.Fork(at)
	fork.Instructions = s.Sim.Instructions() // with a delay that no step has recorded yet
	return &forecast{
		frame: &frame{at: at, step: at.Explain(), world: at.State(), tallies: tallies}, prober: newProber(fork),
		t: t, session: s, name: name, caption: outlook.DescribeAt(at),
	}
}

func (f *forecast) checkAll() {
	if wait := f.caption.Wait; wait != nil {
		f.checkAttempt(f.caption.Text, wait.ID)
	}
	f.checkHarmlessDrop()
	f.checkLag()
	f.checkCoordinators()
	f.checkMissingQuorums()
	f.checkRestartAdvice()
	f.checkStatus()
	f.checkSuggestions()
	f.expect("labels", !verbAsLabel.MatchString(f.caption.Text), verbAsLabel.FindString(f.caption.Text))
}

// expect records whether a statement is true.
func (f *forecast) expect(kind string, isTrue bool, statement string) {
	f.check(kind, isTrue, "%s: %q", f.name, statement)
}

const namesPattern = `((?:\w+(?:, | or | and ))*\w+)`

var (
	attemptClaim   = regexp.MustCompile(`\w+ (can still|can now|can no longer|was already unable to|cannot) (\w+ its (?:\w+ )?quorum|meet|complete|finish its)[^.]*|No attempt by [^.]* can finish`)
	viaClaim       = regexp.MustCompile(`New requests (?:for (\w+) )?(?:from ` + namesPattern + ` )?can \w+ a quorum via ` + namesPattern + `(?:, but not via ` + namesPattern + `)?\.`)
	oneKindClaim   = regexp.MustCompile(`\. ` + namesPattern + ` (?:can serve only (reads|writes)|forwards? puts to)`)
	noQuorumClaim  = regexp.MustCompile(`New (writes|reads|requests) (?:(?:of|for) ` + namesPattern + ` )?\w+ no quorum`)
	deadKeyClaim   = regexp.MustCompile(namesPattern + ` ha(?:s|ve) no quorum`)
	otherKeyClaim  = regexp.MustCompile(`, but ` + namesPattern + ` has one\.`)
	cutOffClaim    = regexp.MustCompile(namesPattern + ` (?:is|are) cut off from every quorum(?: of (\w+))?(?:, but can use (\w+))?`)
	bothSidesClaim = regexp.MustCompile(`Both sides can accept writes(?: of (\w+))?`)
	lagClaim       = regexp.MustCompile(namesPattern + ` lacks? ([^.]+)`)
	restartClaim   = regexp.MustCompile(`(?:Restart|Restarting|or restart) ` + namesPattern + `(?: would be enough)?\.`)
	statusClaim    = regexp.MustCompile(`^no (write |read )?quorum(?: at [\w:+]*\w)?(?: for (\w+))?`)
	verbAsLabel    = regexp.MustCompile(`read (its|a|no|both) `) // the label for the noun "get" has replaced the verb
)

func splitNames(list string) []string {
	return strings.Fields(strings.NewReplacer(",", " ", " or ", " ", " and ", " ").Replace(list))
}

// nodesNamed returns the IDs of the nodes in a list such as "A, B or C".
func (f *forecast) nodesNamed(list string) (ids []engine.NodeID) {
	for _, name := range splitNames(list) {
		ids = append(ids, engine.NodeID(f.findNode(name, "replica")))
	}
	return ids
}

// keysNamed returns the keys in a list. A statement that names no key has to hold for all that a client may use next.
func (f *forecast) keysNamed(list string) []string {
	if list != "" {
		return splitNames(list)
	}
	return slices.Concat(f.usedKeys, []string{"lunch", "dinner"})
}

func every[T any](items []T, holds func(T) bool) bool {
	return !slices.ContainsFunc(items, func(item T) bool { return !holds(item) })
}

// checkAttempt checks what a caption says about the request in progress with the given ID.
func (f *forecast) checkAttempt(caption, id string) {
	m := attemptClaim.FindStringSubmatch(caption)
	if m == nil {
		return
	}

	goal := requestGoal{id: id, reachesClient: m[2] == "finish its"}
	happens := goal.isMetAfter(f.start, firesAllTimers)
	switch {
	case !claimsPossible(m[1]):
		f.expect("cannot", !happens, m[0])
	case strings.HasSuffix(m[0], "if time permits"):
		f.expect("can", happens || goal.isMetAfter(f.start, firesNoTimeout), m[0])
	default:
		f.expect("can", happens, m[0])
	}
}

// checkHarmlessDrop checks that each request which succeeds without the drop also does so with it, and without
// asking another replica. A request that is merely slower and times out does not count.
func (f *forecast) checkHarmlessDrop() {
	const claim = "No quorum depends on it"
	if !strings.Contains(f.caption.Text, claim) {
		return
	}

	withoutDrop := f.session.Sim.Fork(f.at.Parent)
	withoutDrop.Instructions = f.start.Instructions
	for _, op := range f.world.History().AllPending() {
		goal := requestGoal{id: op.ID, reachesClient: true}
		isHarmed := goal.isMetAfter(withoutDrop, firesNoRequestTimer) && !goal.isMetAfter(f.start, firesNoRequestTimer)
		f.expect("harmless", !isHarmed, claim)
	}
}

// checkLag checks that a replica which is said to lack some values has none of them, and that another node does.
func (f *forecast) checkLag() {
	for _, m := range lagClaim.FindAllStringSubmatch(f.caption.Text, -1) {
		for _, value := range storeValue.FindAllString(m[2], -1) {
			lacks := func(id engine.NodeID) bool {
				isOwnCopy := func(field engine.Field) bool {
					return !strings.Contains(field.ID, " ") && hasStoreValue(field.Text, value)
				}
				return !slices.ContainsFunc(f.world.Node(id).Fields(), isOwnCopy)
			}
			f.expect("lag", every(f.nodesNamed(m[1]), lacks) && len(storeHolders(f.world, value)) > 0, m[0])
		}
	}
}

// checkCoordinators checks through which nodes, and for which clients, new requests are said to work.
func (f *forecast) checkCoordinators() {
	text := f.caption.Text
	if m := viaClaim.FindStringSubmatch(text); m != nil {
		for _, key := range f.keysNamed(m[1]) {
			servesBoth := func(via engine.NodeID) bool { return f.worksVia("get", key, via) && f.worksVia("put", key, via) }
			f.expect("via", every(f.nodesNamed(m[3]), servesBoth), m[0])
			for _, client := range f.nodesNamed(m[2]) {
				servesClient := func(via engine.NodeID) bool {
					return f.probe("get", key, client, via) && f.probe("put", key, client, via)
				}
				f.expect("via", every(f.nodesNamed(m[3]), servesClient), m[0])
			}

			for _, via := range f.nodesNamed(m[4]) {
				f.expect("not via", !f.worksVia("get", key, via) && !f.worksVia("put", key, via), m[0])
			}
			for _, only := range oneKindClaim.FindAllStringSubmatch(text, -1) {
				servesOneKind := func(via engine.NodeID) bool {
					return f.worksVia("get", key, via) == (only[2] != "writes") && f.worksVia("put", key, via) == (only[2] == "writes")
				}
				f.expect("not via", every(f.nodesNamed(only[1]), servesOneKind), only[0])
			}
		}
	}

	if m := cutOffClaim.FindStringSubmatch(text); m != nil {
		for _, client := range f.nodesNamed(m[1]) {
			isCutOff := func(key string) bool { return !f.worksFor("get", key, client) && !f.worksFor("put", key, client) }
			f.expect("cut off", every(f.keysNamed(m[2]), isCutOff), m[0])
			if other := m[3]; other != "" {
				f.expect("other key", f.worksFor("get", other, client) && f.worksFor("put", other, client), m[0])
			}
		}
	}

	if m := bothSidesClaim.FindStringSubmatch(text); m != nil {
		for _, key := range f.keysNamed(m[1]) {
			var coordinators []engine.NodeID
			for _, via := range storeNodes(f.world, "replica") {
				if f.worksVia("put", key, via) {
					coordinators = append(coordinators, via)
				}
			}
			reachesAll := func(a engine.NodeID) bool {
				return every(coordinators, func(b engine.NodeID) bool { return f.world.Connected(a, b) })
			}
			f.expect("both sides", !every(coordinators, reachesAll), m[0])
		}
	}
}

// fails reports whether no client can make requests of a kind for any of the keys. The kind starts with "write" or
// "read", or else stands for both.
func (f *forecast) fails(kind string, keys []string) bool {
	return every(keys, func(key string) bool {
		readsFail := strings.HasPrefix(kind, "write") || !f.works("get", key)
		writesFail := strings.HasPrefix(kind, "read") || !f.works("put", key)
		return readsFail && writesFail
	})
}

func (f *forecast) checkMissingQuorums() {
	text := f.caption.Text
	for _, m := range noQuorumClaim.FindAllStringSubmatch(text, -1) {
		f.expect("no quorum", f.fails(m[1], f.keysNamed(m[2])), m[0])
	}
	if m := deadKeyClaim.FindStringSubmatch(text); m != nil {
		f.expect("no quorum", f.fails("", splitNames(m[1])), m[0])
	}
	if m := otherKeyClaim.FindStringSubmatch(text); m != nil {
		f.expect("other key", every(splitNames(m[1]), func(key string) bool { return f.works("get", key) && f.works("put", key) }), m[0])
	}
	if strings.Contains(text, "is blocked") || strings.Contains(text, "is still blocked") {
		f.expect("blocked", f.fails("", append(f.keysNamed(""), "brunch", "snack")), "blocked")
	}
}

// checkRestartAdvice follows advice such as "Restart A or B", and checks that some request then works that did not.
func (f *forecast) checkRestartAdvice() {
	m := restartClaim.FindStringSubmatch(f.caption.Text)
	if m == nil {
		return
	}
	nodes := f.nodesNamed(m[1])
	if !strings.Contains(m[1], " and ") {
		nodes = nodes[len(nodes)-1:]
	}

	fork := f.start
	for _, id := range nodes {
		fork.InjectAt(engine.Choice{Verb: engine.RestartHost, From: id}, fork.Now())
	}
	repaired := newProber(fork)

	isRestored := func(key string) bool {
		for _, via := range storeNodes(f.world, "replica") {
			for _, name := range []string{"get", "put"} {
				if repaired.worksVia(name, key, via) && !f.worksVia(name, key, via) {
					return true
				}
			}
		}
		return false
	}
	f.expect("restart", slices.ContainsFunc(f.keysNamed(""), isRestored), m[0])
}

// checkStatus checks that the status line reports a missing quorum if, and only if, a key in use lacks one.
func (f *forecast) checkStatus() {
	isReported := false
	for _, item := range f.world.Status() {
		if m := statusClaim.FindStringSubmatch(item.Text); m != nil {
			isReported = true
			f.expect("status", f.fails(m[1], f.keysNamed(m[2])), item.Text)
		}
		if item.Blocks { // the header then says "blocked", and names no key
			f.expect("status: blocked", f.fails("", f.keysNamed("")), item.Text)
		}
	}

	if !isReported {
		f.expect("status: silent", every(f.usedKeys, func(key string) bool { return f.works("get", key) && f.works("put", key) }), "")
	}
}

// checkSuggestions checks that a suggested request succeeds, unless it would fail through every node.
func (f *forecast) checkSuggestions() {
	for _, r := range f.session.Requests() {
		args, suggested := engine.SplitVia(r.Choice.Args())
		if suggested == "" {
			continue
		}

		request := strings.Join(append([]string{r.Choice.Kind}, args...), " ")
		succeedsVia := func(via engine.NodeID) bool { return f.succeeds(r.Choice.From, request, via) }
		f.expect("suggestion", succeedsVia(suggested) || !slices.ContainsFunc(storeNodes(f.world, "replica"), succeedsVia), r.Choice.Line())
	}
}
