package claims

import (
	"regexp"
	"slices"
	"strconv"
	"strings"

	"synod/engine"
	"synod/engine/timeline"
	"synod/ui/internal/narrate"
	"synod/ui/internal/narrate/explain"
)

// outdatedOracle judges the captions of gets from calls, messages and displayed fields. It orders writes by real time,
// and uses neither vectors nor the protocol's observers. Every put writes a value of its own, such as v7.
type outdatedOracle struct {
	cfg          engine.Config
	lastShown    map[engine.NodeID]string     // the values in each client's last response
	seenByDelete map[string]string            // those of its client, by request
	responses    map[string][]*engine.Message // by request, those that arrived before the coordinator decided
	isDecided    map[string]bool
	needsFull    map[string]bool            // the digests of a get have differed
	created      map[string]*timeline.Point // by request, the step in which a coordinator made its version
}

func newOutdatedOracle(start *engine.World) *outdatedOracle {
	return &outdatedOracle{
		cfg: start.System().Config(), lastShown: map[engine.NodeID]string{}, seenByDelete: map[string]string{},
		responses: map[string][]*engine.Message{}, isDecided: map[string]bool{}, needsFull: map[string]bool{}, created: map[string]*timeline.Point{},
	}
}

func (o *outdatedOracle) follow(f *frame) {
	s := f.step
	if op := f.world.History().Pending(s.Choice.From); s.Choice.Verb == engine.CallOp && op != nil && op.Name == "delete" {
		o.seenByDelete[op.ID] = o.lastShown[op.Client]
	}
	if slices.ContainsFunc(s.Facts, func(fact engine.Fact) bool { return fact.Kind == "put" }) && o.created[s.Taken.Key] == nil {
		o.created[s.Taken.Key] = f.at
	}

	arrived := s.Local
	if s.Choice.Verb == engine.DeliverMsg {
		arrived = append([]*engine.Message{s.Taken}, arrived...)
	}
	for _, m := range slices.Concat(arrived, s.Sent) {
		isDigest := func(reply *engine.Message) bool { return reply.Kind == "digestreply" }
		asksAgain := slices.ContainsFunc(o.responses[m.Key], func(reply *engine.Message) bool { return isDigest(reply) && reply.From == m.To })
		switch {
		case o.isDecided[m.Key], o.needsFull[m.Key] && isDigest(m):
		case m.Kind == "get" && asksAgain && m != s.Taken:
			o.responses[m.Key], o.needsFull[m.Key] = slices.DeleteFunc(o.responses[m.Key], isDigest), true
		case slices.Contains(storeReplies, m.Kind) && slices.Contains(arrived, m):
			o.responses[m.Key] = append(o.responses[m.Key], m)
		case slices.Contains(storeAnswers, m.Kind), m.Kind == "repairput":
			o.isDecided[m.Key] = true
		}
	}

	if op := f.world.History().Last(); s.Returned() && op.Outcome == engine.OK {
		if op.Name == "get" {
			o.check(f, op)
		}
		o.lastShown[op.Client] = op.Value
	}
}

// isOutdated reports whether a get surely lacks a write that had finished before it.
func (o *outdatedOracle) isOutdated(h engine.History, read *engine.Op) bool {
	values := storeValue.FindAllString(read.Value, -1)
	for write := range h.Recent() {
		isPut := write.Name == "put"
		isBefore := (isPut || write.Name == "delete") && write.Outcome == engine.OK && write.HappensBefore(read)
		if !isBefore || (isPut && slices.Contains(values, write.Args[1])) {
			continue
		}

		areAllOlder, isAnyDeleted := true, false
		for other := range h.Recent() {
			isOlder := other.Outcome == engine.OK && other.HappensBefore(write)
			if other.Name == "put" && slices.Contains(values, other.Args[1]) {
				wasSeen := slices.Contains(strings.Fields(o.seenByDelete[write.ID]), other.Args[1])
				areAllOlder = areAllOlder && isOlder
				isAnyDeleted = isAnyDeleted || (isOlder && (o.cfg.Word("versions") == "lww" || wasSeen))
			} else if other.Name == "delete" {
				areAllOlder = areAllOlder && isOlder
			}
		}
		if (isPut && areAllOlder) || (!isPut && isAnyDeleted) {
			return true
		}
	}
	return false
}

// outdatedHeadline matches the headline of an outdated read. Its groups are the missed put's value, or the deleter.
var outdatedHeadline = regexp.MustCompile(`(?:Stale|Outdated) read: .* put\(x, (v\d+)\)|goes back in time(?:.* got (v\d+))?` +
	`|after (c\d)'s delete|although (c\d)'s delete`)

func (o *outdatedOracle) check(f *frame, read *engine.Op) {
	m, _ := explain.MomentAt(f.at)
	check := func(kind string, isTrue bool) { f.check(kind, isTrue, "caption: %s %s", m.Headline, m.Reason) }
	named := outdatedHeadline.FindStringSubmatch(m.Headline)
	if o.isOutdated(f.world.History(), read) {
		check("an outdated read is named", named != nil)
	}
	if named == nil {
		return
	}

	c := &readClaim{outdatedOracle: o, frame: f, read: read, heard: o.listResponders(read.ID)}
	isBackward := strings.Contains(m.Headline, "back in time")
	for op := range f.world.History().Recent() {
		isPut := op.Name == "put" && op.Args[1] == named[1]+named[2]
		isDelete := op.Name == "delete" && string(op.Client) == named[3]+named[4]
		if (isPut || isDelete) && (isBackward || (op.Outcome == engine.OK && op.HappensBefore(read))) {
			c.writes = append(c.writes, op)
		}
	}
	if !isBackward {
		check("a named read lacks a finished write", c.writes != nil && (named[1] == "" || !hasStoreValue(read.Value, named[1])))
	}
	if strings.HasPrefix(m.Headline, "Stale read") {
		i := slices.IndexFunc(f.world.System().Properties(), func(p engine.Property) bool { return p.ID == "NO-STALE-AFTER-ACK" })
		check("a stale read is a violation", f.at.Score[i].Broken != "")
		check("only the first stale read needs a stop", f.at.Score[i].At == f.at.Step || m.Kind == explain.Response || m.Mark != "")
	}

	cause, areKnown := "", true
	for _, sentence := range m.RankedReason() {
		i := slices.IndexFunc(readClaims, func(claim readClaimKind) bool { return claim.pattern.MatchString(sentence.Text) })
		if i < 0 {
			areKnown = areKnown && strings.HasSuffix(sentence.Text, "was never acknowledged.") // checkSurprises judges that
			continue
		}
		check(readClaims[i].kind, readClaims[i].isTrue(c, readClaims[i].pattern.FindStringSubmatch(sentence.Text)))
		if cause == "" && i > 1 {
			cause = sentence.Text
		}
	}
	check("every sentence is known", areKnown)
	check("plain mode has the same reason", m.Kind == explain.Violation || strings.Contains(strings.Join(narrate.DescribeForScreenReader(f.at), " "), m.Reason))
	if cause != "" {
		isInHistory := strings.Contains(strings.Join(f.picture("operations").Sentences(), " "), cause)
		check("the history has the same cause", isInHistory || isBackward || m.Kind == explain.Violation && m.ID == "NO-RESURRECT")
	}
}

func (o *outdatedOracle) listResponders(request string) (ids []engine.NodeID) {
	for _, m := range o.responses[request] {
		ids = append(ids, m.From)
	}
	slices.Sort(ids)
	return slices.Compact(ids)
}

// readClaim is a get whose caption calls it outdated.
type readClaim struct {
	*outdatedOracle
	*frame
	read   *engine.Op
	heard  []engine.NodeID
	writes []*engine.Op // those that the headline may mean
}

func (c *readClaim) anyWrite(isTrue func(write *engine.Op) bool) bool {
	return slices.ContainsFunc(c.writes, isTrue)
}

// anyGap is anyWrite for the writes that no replica of the get's quorum has acknowledged in time, for its own copy.
func (c *readClaim) anyGap(isTrue func(write *engine.Op) bool) bool {
	isShared := func(ack *engine.Message) bool {
		return slices.ContainsFunc(c.responses[c.read.ID], func(reply *engine.Message) bool {
			return reply.From == ack.From && !strings.Contains(ack.Text+reply.Text, "for dev")
		})
	}
	return c.anyWrite(func(write *engine.Op) bool {
		countsEveryAck := c.cfg.Int("centres") == 1 || !slices.Contains(write.Args, "LOCAL_QUORUM")
		return !(countsEveryAck && slices.ContainsFunc(c.responses[write.ID], isShared)) && isTrue(write)
	})
}

// anyQuorum reports whether the get, or a write that it has not met, has the given name and satisfies isTrue.
func (c *readClaim) anyQuorum(name string, isTrue func(request *engine.Op) bool) bool {
	return c.anyGap(func(write *engine.Op) bool {
		return (name == "get" && isTrue(c.read)) || (name == write.Name && isTrue(write))
	})
}

// sizeOf returns the number of responses that a request needs.
func (c *readClaim) sizeOf(op *engine.Op, setting string) int {
	n := c.cfg.Int("n")
	all := n * c.cfg.Int("centres")
	sizes := map[string]int{"ANY": 1, "ONE": 1, "QUORUM": all/2 + 1, "ALL": all, "LOCAL_QUORUM": n/2 + 1}
	if size, hasLevel := sizes[op.Args[len(op.Args)-1]]; hasLevel {
		return size
	}
	return c.cfg.Int(setting)
}

// loses reports whether a node has stopped displaying a value in a step, and returns that step. Unless another node still
// has the value, the get must have heard from that node.
func (c *readClaim) loses(node, value, step string) (at *timeline.Point, isTrue bool) {
	at, id := c.pointAt(step), engine.NodeID(node)
	if value == "a newer version" {
		return at, at.Choice.Actor() == id
	}
	isLeft := slices.ContainsFunc(storeNodes(c.world, "replica"), func(other engine.NodeID) bool { return displays(c.world, other, value) })
	isGone := !displays(at.State(), id, value) || value == "the tombstone" // tombstones look alike
	isRelevant := slices.Contains(c.heard, id) || !isLeft || value == "the tombstone"
	return at, displays(at.Parent.State(), id, value) && isGone && isRelevant
}

// haveCaughtUp reports whether the get has heard from the late nodes, and whether every other node that it has heard
// from either lacks a value, or has had it when the get began.
func (c *readClaim) haveCaughtUp(late []engine.NodeID, value string) bool {
	began := c.at
	for began.Parent.State().History().Pending(c.read.Client) != nil {
		began = began.Parent
	}

	agreesWithCard := func(id engine.NodeID) bool {
		isNew := storeValue.MatchString(value) && displays(c.world, id, value) && !displays(began.State(), id, value)
		hasHint := slices.ContainsFunc(c.world.Node(id).Fields(), func(f engine.Field) bool { return strings.HasPrefix(f.ID, "x") && f.ID != "x" })
		return !isNew || hasHint || slices.Contains(late, id)
	}
	wasHeard := func(id engine.NodeID) bool { return slices.Contains(c.heard, id) }
	return areAll(late, wasHeard) && areAll(c.heard, agreesWithCard)
}

func (c *readClaim) pointAt(step string) *timeline.Point { return c.at.Line()[atoi(step)] }

// hasTimestamp reports whether some coordinator has given a value, or a tombstone, the timestamp t.
func (c *readClaim) hasTimestamp(value, t string) bool {
	for op := range c.world.History().Recent() {
		isWrite := (op.Name == "put" && op.Args[1] == value) || (op.Name == "delete" && value == "the tombstone")
		issued := engine.Field{ID: "issued", Text: t, Durable: true}
		if at := c.created[op.ID]; isWrite && at != nil && slices.Contains(at.State().Node(at.Choice.To).Fields(), issued) {
			return true
		}
	}
	return false
}

func atoi(digits string) int {
	n, _ := strconv.Atoi(digits)
	return n
}

func listNodes(text string) (ids []engine.NodeID) {
	for _, name := range storeNode.FindAllString(text, -1) {
		ids = append(ids, engine.NodeID(name))
	}
	return ids
}

func areAll(ids []engine.NodeID, isTrue func(engine.NodeID) bool) bool {
	return !slices.ContainsFunc(ids, func(id engine.NodeID) bool { return !isTrue(id) })
}

// displays reports whether a node shows a value of the key x, or "the tombstone".
func displays(w *engine.World, id engine.NodeID, value string) bool {
	return slices.ContainsFunc(w.Node(id).Fields(), func(field engine.Field) bool {
		hasValue := hasStoreValue(field.Text, value) || (value == "the tombstone" && strings.Contains(field.Text, "deleted"))
		return strings.HasPrefix(field.ID, "x") && hasValue
	})
}

// readClaimKind is a sentence in the reason for an outdated read. m has the groups of the pattern.
type readClaimKind struct {
	kind    string
	pattern *regexp.Regexp
	isTrue  func(c *readClaim, m []string) bool
}

const storedValue = `(v\d+|the tombstone|a newer version)`

// readClaims has every sentence that such a reason may have. All but the first two are causes.
var readClaims = []readClaimKind{
	{"heard from", regexp.MustCompile(`^The read heard from (.*?)(?:, but ` + storedValue + `( or a newer version)? is on ([^;]*))?` +
		`(?:; (.*) caught up afterwards)?\.$`),
		func(c *readClaim, m []string) bool {
			holds := func(id engine.NodeID) bool {
				return !slices.Contains(c.heard, id) && (m[3] != "" || displays(c.world, id, m[2]))
			}
			return slices.Equal(listNodes(m[1]), c.heard) && areAll(listNodes(m[4]), holds) && c.haveCaughtUp(listNodes(m[5]), m[2])
		}},
	{"holders", regexp.MustCompile(`^(dev\d(?:(?:,| and) dev\d)*) ha(?:s|ve) ` + storedValue + `( or a newer version)?\.$`), func(c *readClaim, m []string) bool {
		holds := func(id engine.NodeID) bool { return m[3] != "" || displays(c.world, id, m[2]) }
		return areAll(listNodes(m[1]), holds)
	}},
	{"sizes", regexp.MustCompile(`W = (\d).* R = (\d).* need not overlap(?:: R \+ W does not exceed| in) N = (\d)`), func(c *readClaim, m []string) bool {
		isTooSmall := atoi(m[1])+atoi(m[2]) <= atoi(m[3]) && atoi(m[3]) == c.cfg.Int("n")*c.cfg.Int("centres")
		return isTooSmall && c.sizeOf(c.read, "r") == atoi(m[2]) && c.anyGap(func(write *engine.Op) bool { return c.sizeOf(write, "w") == atoi(m[1]) })
	}},
	{"other data centre", regexp.MustCompile(`^(\w+) counts one data centre, and the \w+ ran in the other`), func(c *readClaim, m []string) bool {
		hasLevel := func(op *engine.Op) bool { return slices.Contains(op.Args, m[1]) }
		return c.cfg.Int("centres") == 2 && hasLevel(c.read) && c.anyGap(hasLevel)
	}},
	{"fallback", regexp.MustCompile(`^The (\w+)'s quorum was sloppy: it counted (the fallback nodes? .*|dev\d in place of .*)`), func(c *readClaim, m []string) bool {
		counted := regexp.MustCompile(`in place of dev\d`).ReplaceAllString(m[2], "")
		return c.anyQuorum(m[1], func(request *engine.Op) bool {
			return areAll(listNodes(counted), func(id engine.NodeID) bool {
				isFallback := func(r *engine.Message) bool { return r.From == id && strings.Contains(r.Text, "for dev") }
				return slices.ContainsFunc(c.responses[request.ID], isFallback)
			})
		})
	}},
	{"hint for another replica", regexp.MustCompile(`^(dev\d) holds .* for (dev\d), but was asked in place of (dev\d)`), func(c *readClaim, m []string) bool {
		isAsked := func(r *engine.Message) bool { return string(r.From) == m[1] && strings.Contains(r.Text, "for "+m[3]) }
		isHint := func(f engine.Field) bool { return strings.HasPrefix(f.ID, "x") && strings.Contains(f.ID, m[2]) }
		return m[2] != m[3] && slices.ContainsFunc(c.responses[c.read.ID], isAsked) && slices.ContainsFunc(c.world.Node(engine.NodeID(m[1])).Fields(), isHint)
	}},
	{"hint", regexp.MustCompile(`^(At ANY, t|T)he (\w+) counted (?:a hint|hints) for ([^:]*)`), func(c *readClaim, m []string) bool {
		return c.anyQuorum(m[2], func(write *engine.Op) bool {
			mayCountHints := slices.Contains(write.Args, "ANY") == (m[1] != "T") && (m[1] != "T" || !c.cfg.On("hints-are-no-replicas"))
			return mayCountHints && len(c.listResponders(write.ID)) < c.sizeOf(write, "w")+len(listNodes(m[3]))
		})
	}},
	{"counted twice", regexp.MustCompile(`^The (\w+) counted (dev\d) twice: the rule count-replicas is off`), func(c *readClaim, m []string) bool {
		return !c.cfg.On("count-replicas") && c.anyQuorum(m[1], func(request *engine.Op) bool {
			return len(slices.DeleteFunc(slices.Clone(c.responses[request.ID]), func(r *engine.Message) bool { return string(r.From) != m[2] })) > 1
		})
	}},
	{"new ring", regexp.MustCompile(`^(.*) took over the key without its data|^The ring has changed: .* count (.*) among`),
		func(c *readClaim, m []string) bool {
			isHeard := func(id engine.NodeID) bool { return slices.Contains(c.heard, id) }
			hasChanged := c.world.Facts().Count("ring") > 0 && (m[1] == "" || !c.cfg.On("transfer-first"))
			return hasChanged && areAll(listNodes(m[0]), isHeard) && c.anyGap(func(*engine.Op) bool { return true })
		}},
	{"empty replies", regexp.MustCompile(`^Empty replies ended the read`), func(c *readClaim, _ []string) bool {
		return !c.cfg.Bool("notfound-ok") && c.read.Value == "nothing"
	}},
	{"unfinished", regexp.MustCompile(`^The put of (v\d+) had not succeeded`), func(c *readClaim, m []string) bool {
		return c.anyWrite(func(put *engine.Op) bool {
			return put.Args[1] == m[1] && (put.Outcome != engine.OK || !put.HappensBefore(c.read))
		})
	}},
	{"lost disk", regexp.MustCompile(`^(dev\d) had ` + storedValue + `, but lost its disk at step (\d+)`), func(c *readClaim, m []string) bool {
		at, isLost := c.loses(m[1], m[2], m[3])
		return isLost && at.Choice.Verb == engine.CrashHost && at.Choice.Kind == "disk"
	}},
	{"lost memory", regexp.MustCompile(`^(dev\d)'s crash at step (\d+) lost ` + storedValue + `: the rule persist-before-ack`),
		func(c *readClaim, m []string) bool {
			at, isLost := c.loses(m[1], m[3], m[2])
			return isLost && at.Choice.Verb == engine.CrashHost && at.Choice.Kind != "disk" && !c.cfg.On("persist-before-ack")
		}},
	{"overwritten", regexp.MustCompile(`^(dev\d) (?:overwrote|erased) ` + storedValue + `.* at step (\d+): the rule (\S+) is off`),
		func(c *readClaim, m []string) bool {
			at, isLost := c.loses(m[1], m[2], m[3])
			return isLost && at.Choice.Verb != engine.CrashHost && !c.cfg.On(m[4])
		}},
	{"purged", regexp.MustCompile(`^(.*) ha(?:s|ve) purged the tombstone`), func(c *readClaim, m []string) bool {
		return areAll(listNodes(m[1]), func(id engine.NodeID) bool {
			return c.world.Facts().Has(engine.Fact{Kind: "gone", Node: id, Key: "x", Value: "reaped"})
		})
	}},
	{"no tombstone", regexp.MustCompile(`^The delete left no tombstone`), func(c *readClaim, _ []string) bool {
		return !c.cfg.On("tombstones") && c.anyWrite(func(write *engine.Op) bool {
			return slices.ContainsFunc(c.heard, func(id engine.NodeID) bool {
				return c.world.Facts().Has(engine.Fact{Kind: "gone", Node: id, Key: "x", Value: write.ID})
			})
		})
	}},
	{"revival", regexp.MustCompile(`^Without one, .* any copy of (v\d+) wins`),
		func(c *readClaim, m []string) bool { return hasStoreValue(c.read.Value, m[1]) }},
	{"tie", regexp.MustCompile(`^Both writes got the timestamp (\d+), and ` + storedValue + ` wins the tie against ` + storedValue),
		func(c *readClaim, m []string) bool {
			return c.hasTimestamp(m[2], m[1]) && c.hasTimestamp(m[3], m[1])
		}},
	{"timestamps", regexp.MustCompile(storedValue + ` \(t=(\d+)\) beats ` + storedValue + ` \(t=(\d+)\)\.$`), func(c *readClaim, m []string) bool {
		return c.hasTimestamp(m[1], m[2]) && c.hasTimestamp(m[3], m[4]) && atoi(m[2]) > atoi(m[4]) && c.isClockBlamedRightly()
	}},
	{"one vector", regexp.MustCompile(`^Without dots, .* single out (v\d+)`), func(c *readClaim, m []string) bool {
		return c.cfg.Word("versions") == "vectors" && hasStoreValue(c.read.Value, m[1])
	}},
	{"counter reused", regexp.MustCompile(`^(\w+) (?:lost its (\w+).* at step (\d+), and so )?reused a counter for `), func(c *readClaim, m []string) bool {
		isCrash := func(p *timeline.Point) bool {
			return p.Choice.Verb == engine.CrashHost && string(p.Choice.From) == m[1]
		}
		if m[3] != "" && (!isCrash(c.pointAt(m[3])) || (c.pointAt(m[3]).Choice.Kind == "disk") != (m[2] == "disk")) {
			return false
		}

		uses := map[string]int{}
		for fact := range c.world.Facts().Of("put") { // "c1.2 dev1:2 v7"
			uses[strings.Fields(fact.Value)[1]]++
		}
		for fact := range c.world.Facts().Of("put") {
			if dot := strings.Fields(fact.Value)[1]; strings.HasPrefix(dot, m[1]+":") && uses[dot] > 1 {
				return true
			}
		}
		return false
	}},
}

var clockAhead = regexp.MustCompile(`(dev\d)'s clock was ahead of (dev\d)'s`)

// isClockBlamedRightly reports whether a clock that the caption calls ahead was so when the missed write was made.
func (c *readClaim) isClockBlamedRightly() bool {
	claims := findAll(clockAhead, c.caption())
	return claims == nil || c.anyWrite(func(write *engine.Op) bool {
		w := c.created[write.ID].State()
		return w.Clock(engine.HostID(claims[0][1])) > w.Clock(engine.HostID(claims[0][2])) && string(c.created[write.ID].Choice.To) == claims[0][2]
	})
}
