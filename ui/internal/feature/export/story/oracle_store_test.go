package story

import (
	"cmp"
	"regexp"
	"slices"
	"strings"
	"time"

	"synod/engine"
	"synod/ui/internal/freeplay/sim"
	"synod/ui/internal/narrate/outlook"
	"synod/ui/internal/narrate/recap"
)

// This file is the oracle's part for the quorum store: which write has won, and which requests it can still serve.

func storeClaims() []claim {
	return []claim{
		{`(\w+) was acknowledged, but lost to a concurrent write\.`, func(o *oracle, m []string) bool {
			return o.hasOverwriter(m[1], func(winner, loser *engine.Op) bool {
				return !winner.HappensBefore(loser) && !loser.HappensBefore(winner) && o.findTimestamp(winner) >= o.findTimestamp(loser)
			})
		}},
		{`(\w+) lost to an earlier write with (?:a (higher)|the same) timestamp\.`, func(o *oracle, m []string) bool {
			return o.hasOverwriter(m[1], func(winner, loser *engine.Op) bool {
				lead := o.findTimestamp(winner) - o.findTimestamp(loser)
				return winner.HappensBefore(loser) && lead >= 0 && (lead > 0) == (m[2] != "")
			})
		}},
		{`(New requests(?: for (\w+))?(?: from .+?)? can reach a quorum via (.+?)(?:, but not via .+?)?)(?:, assuming (.+))?\.`, (*oracle).servesNewRequests},
	}
}

// hasOverwriter reports whether an acknowledged value is on no node, and another write of its key matches.
func (o *oracle) hasOverwriter(value string, matches func(winner, loser *engine.Op) bool) bool {
	return o.countHolders(value) == 0 && slices.ContainsFunc(o.listOps("", engine.OK), func(loser *engine.Op) bool {
		return findWrittenValue(loser) == value && slices.ContainsFunc(o.w.History().Ops(), func(winner *engine.Op) bool {
			return winner.ID != loser.ID && winner.Args[0] == loser.Args[0] && o.findTimestamp(winner) >= 0 && matches(winner, loser)
		})
	})
}

// findTimestamp returns the timestamp that a coordinator has given a write, or -1. Its fact reads "c1.2 dev1:608 milk".
func (o *oracle) findTimestamp(write *engine.Op) int {
	for f := range o.w.Facts().With("put", write.Args[0]) {
		if words := strings.Fields(f.Value); words[0] == write.ID {
			_, timestamp, _ := strings.Cut(words[1], ":")
			return number(timestamp)
		}
	}
	return -1
}

var levelPattern = regexp.MustCompile(`(writes|reads) (at \w+)`)

// isBlockedAt checks that a sentence about a blockage names the consistency levels that it assumes, and that no new request at
// one of them succeeds. An empty key is any key.
func (o *oracle) isBlockedAt(levels, key string) bool {
	key = cmp.Or(key, "probe")
	for _, level := range levelPattern.FindAllStringSubmatch(levels, -1) {
		name, args := "get", key
		if level[1] == "writes" {
			name, args = "put", key+" probe"
		}

		for _, n := range o.w.System().Nodes() {
			if o.w.Up(n.ID) && !o.w.System().Role(n.ID).Client && o.serves(name, args+" "+level[2]+" via "+string(n.ID)) {
				return false
			}
		}
	}
	return levels == outlook.Of(o.w).Levels
}

// servesNewRequests checks that a new put and a new get succeed through each node that a sentence names. They have the
// default level, unless it names another.
func (o *oracle) servesNewRequests(m []string) bool {
	key, coordinators := cmp.Or(m[2], "probe"), splitList(strings.Replace(m[3], " or ", " and ", 1))
	levels := map[string]string{}
	for _, level := range levelPattern.FindAllStringSubmatch(m[4], -1) {
		levels[level[1]] = " " + level[2]
	}

	for _, n := range o.w.System().Nodes() {
		via := " via " + string(n.ID)
		if slices.Contains(coordinators, o.name(n.ID)) && !(o.serves("put", key+" probe"+levels["writes"]+via) && o.serves("get", key+levels["reads"]+via)) {
			return false
		}
	}
	return isCapacityOf(o.w, m[1]+".")
}

// serves reports whether some client that makes a new request at the end gets an answer. It may repeat the request, since
// a coordinator takes a while to notice a failure.
func (o *oracle) serves(name, args string) bool {
	const attempts = 3
	return slices.ContainsFunc(o.w.System().Nodes(), func(n engine.NodeSpec) bool {
		if !o.w.System().Role(n.ID).Client {
			return false
		}

		fork := o.session.Sim.Fork(o.end)
		fork.Adopt(o.end.Timing)
		fork.Clients = false
		for range attempts {
			finishRequests(&fork)
			if !fork.InjectAt(engine.Choice{Verb: engine.CallOp, From: n.ID, Kind: name, Key: args}, fork.Now()) {
				return false
			}

			id := recap.CalledOpID(fork.World(), n.ID)
			finishRequests(&fork)
			if last := fork.World().History().Last(); last != nil && last.ID == id && last.Outcome == engine.OK {
				return true
			}
		}
		return false
	})
}

// finishRequests plays until no request is open, for at most a minute.
func finishRequests(fork *sim.Fork) {
	for deadline := fork.Now() + time.Minute; len(fork.World().History().AllPending()) > 0 && fork.Now() < deadline && fork.Step(); {
	}
}
