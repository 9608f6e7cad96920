package roleplay

// The user is the replica {Z}, and acknowledges the put whatever it stores.

// The principles of a replica.
const (
	replaceOlder   = "A version that is ahead of yours in some counter, and behind in none, is newer. Replace yours with it."
	ignoreOlder    = "A version that is behind yours in some counter, and ahead in none, is older. Ignore it, even though it arrives later."
	keepConcurrent = "If each of two versions is ahead in some counter, they are concurrent. Keep both, whatever their counters add up to."
	storeOnce      = "Equal vectors mean the same write. Keep one copy of it."
)

const escapeFalseConflict = "Clients must merge values that do not conflict."

// replicaAnswers returns the three things that a replica can do with a put. Those not named are deviations.
func replicaAnswers(right ...string) []answer {
	answers := []answer{
		{text: "Replace your version with it", deviation: "replace"},
		{text: "Ignore it", deviation: "ignore"},
		{text: "Keep both, as siblings", deviation: "keep-both"},
	}
	for i := range answers {
		for _, name := range right {
			if answers[i].deviation == name {
				answers[i].deviation = ""
			}
		}
	}
	return answers
}

// startPut returns the steps in which a client's put reaches its coordinator.
func startPut(client, value, coordinator string) string {
	return lines("call "+client+" put lunch "+value+" via "+coordinator, "deliver "+client+">"+coordinator)
}

// finishPut returns the steps in which one other replica acknowledges a put.
func finishPut(client, coordinator, other string) string {
	return lines("deliver "+coordinator+">"+other+" put", "deliver "+other+">"+coordinator, "deliver "+coordinator+">"+client)
}

// A write that the user can lose never reaches the third replica. Otherwise it could still come back.
var (
	putA = startPut("c1", "{a}", "{X}")
	ackA = lines("drop {X}>{Y} put") + finishPut("c1", "{X}", "{Z}")
	putB = startPut("c2", "{b}", "{Y}") + lines("drop {Y}>{X} put")
	getA = lines("call c2 get lunch via {Y}", "deliver c2>{Y}", "drop {Y}>{Z} get", "deliver {Y}>{X}", "deliver {X}>{Y}", "deliver {Y}>c2")
)

const ruleConcurrent = " are each ahead in one counter, so the writes are concurrent."

var replicaSituations = []*situation{
	{
		name: "newer version", principle: replaceOlder,
		setup: putA + ackA + getA + putB, door: "{Y}>{Z} put",
		question: "You hold {a} {X.vector}. {Y} sends you {b} {XY.vector}. What do you do?", answers: replicaAnswers("replace"),
		rule: "{XY.vector} is ahead of {X.vector} in one counter and behind in none, so {b} is newer.", escape: escapeFalseConflict,
	},
	{
		name:      "older version",
		principle: ignoreOlder,
		setup:     putA + finishPut("c1", "{X}", "{Y}") + getA + putB + finishPut("c2", "{Y}", "{Z}"),
		door:      "{X}>{Z} put",
		question:  "You hold {b} {XY.vector}. {X} sends you {a} {X.vector}. What do you do?",
		answers:   replicaAnswers("ignore"),
		rule:      "{X.vector} is behind {XY.vector} in one counter and ahead in none: {a} is older, although it arrives later.",
		escape:    escapeFalseConflict,
	},
	{
		name: "concurrent version", principle: keepConcurrent,
		setup: putA + ackA + putB, door: "{Y}>{Z} put",
		question: "You hold {a} {X.vector}. {Y} sends you {b} {Y.vector}. What do you do?", answers: replicaAnswers("keep-both"),
		rule: "{X.vector} and {Y.vector}" + ruleConcurrent,
	},
	{
		name: "concurrent version with a smaller sum", principle: keepConcurrent,
		isLopsided: true,
		setup:      startPut("c1", "{c}", "{X}") + ackA + putA + ackA + putB, door: "{Y}>{Z} put",
		question: "You hold {a} {XX.vector}. {Y} sends you {b} {Y.vector}. What do you do?", answers: replicaAnswers("keep-both"),
		rule: "{XX.vector} and {Y.vector}" + ruleConcurrent + " The size of the lead does not matter.",
	},
	{
		name:       "concurrent version with a larger sum",
		principle:  keepConcurrent,
		isLopsided: true,
		setup:      putA + ackA + startPut("c2", "{c}", "{Y}") + lines("drop {Y}>{Z} put") + finishPut("c2", "{Y}", "{X}") + putB,
		door:       "{Y}>{Z} put",
		question:   "You hold {a} {X.vector}. {Y} sends you {b} {YY.vector}. What do you do?",
		answers:    replicaAnswers("keep-both"),
		rule:       "{X.vector} and {YY.vector}" + ruleConcurrent + " The size of the lead does not matter.",
	},
	{
		name: "equal version", principle: storeOnce,
		setup: putA + lines("dup {X}>{Z} put") + ackA, door: "{X}>{Z} put",
		question: "You hold {a} {X.vector}. {X} sends you {a} {X.vector}. What do you do?", answers: replicaAnswers("replace", "ignore"),
		rule: "Equal vectors mean the same write, sent twice.", escape: escapeFalseConflict,
	},
}
