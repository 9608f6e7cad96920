// Package fault describes each kind of fault and repair, so that screens and exports use the same words for it.
package fault

import "synod/engine"

// Kind is a kind of fault, or of the repair of one.
type Kind struct {
	Step engine.Verb // the verb of its step; NoVerb for a delay and a release, which the timing of a step holds

	Noun string // as in "undo the drop"
	Verb string // as in "drop P1's Accept to A2"
	Past string // as in "You dropped P1's Accept."
	Mark string // what its message, host or link then is, as a label in a diagram: "Accept lost"
	Key  string // the default key that injects it, if there is one

	Repair *Kind // what ends it, or nil if nothing does
}

// The kinds of faults and repairs.
var (
	Drop      = &Kind{Step: engine.DropMsg, Noun: "drop", Verb: "drop", Past: "dropped", Mark: "lost", Key: "d"}
	Duplicate = &Kind{Step: engine.DupMsg, Noun: "duplicate", Verb: "duplicate", Past: "duplicated", Mark: "duplicated", Key: "u"}
	Delay     = &Kind{Noun: "delay", Verb: "delay", Past: "delayed", Mark: "delayed", Key: "#", Repair: Release}
	Crash     = &Kind{Step: engine.CrashHost, Noun: "crash", Verb: "crash", Past: "crashed", Mark: "down", Key: "x", Repair: Restart}
	Cut       = &Kind{Step: engine.CutLink, Noun: "cut", Verb: "cut", Past: "cut", Mark: "cut", Key: "c", Repair: Heal}
	Partition = &Kind{
		Step:   engine.PartitionHosts,
		Noun:   "partition",
		Verb:   "partition",
		Past:   "partitioned",
		Mark:   "cut off",
		Key:    "c",
		Repair: Heal,
	}
	Timeout = &Kind{Step: engine.FireTimer, Noun: "timeout", Verb: "time out", Past: "timed out", Mark: "timed out", Key: "*"}
	Clock   = &Kind{Step: engine.AdvanceClock, Noun: "clock change", Verb: "advance", Past: "advanced", Mark: "ahead"}

	Release = &Kind{Noun: "release", Verb: "release", Past: "released", Mark: "released", Key: "#"}
	Restart = &Kind{Step: engine.RestartHost, Noun: "restart", Verb: "restart", Past: "restarted", Mark: "up", Key: "x"}
	Heal    = &Kind{Step: engine.HealLink, Noun: "heal", Verb: "heal", Past: "healed", Mark: "healed", Key: "&"}
)

// Assumption has the words for an assume step. It is not among Kinds, since undo skips it.
var Assumption = &Kind{Step: engine.Assume, Verb: "assume", Past: "assumed"}

// Kinds lists all kinds. A timeout is a fault only if it comes early.
var Kinds = []*Kind{Drop, Duplicate, Delay, Crash, Cut, Partition, Timeout, Clock, Release, Restart, Heal}

// Of returns the kind of a step with the given verb, or nil if such a step is neither a fault nor a repair.
func Of(verb engine.Verb) *Kind {
	for _, k := range Kinds {
		if k.Step == verb && verb != engine.NoVerb {
			return k
		}
	}
	return nil
}

// IsRepair reports whether k ends a fault. k may be nil.
func (k *Kind) IsRepair() bool {
	for _, other := range Kinds {
		if k != nil && other.Repair == k {
			return true
		}
	}
	return false
}
