package roleplay

// The user is the replica {Z}, and acknowledges the put whatever it stores.

const escapeFalseConflict = "Keeping too much is safe, but hands clients a conflict that is none."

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

// firstWrite returns the steps in which {a} is written through {X} and one other replica.
func firstWrite(other string) string {
	return lines("deliver {X}>"+other+" put", "deliver "+other+">{X}", "deliver {X}>c1")
}

var (
	putA = lines("call c1 put lunch {a} via {X}", "deliver c1>{X}")
	putB = lines("call c2 put lunch {b} via {Y}", "deliver c2>{Y}")
	getA = lines("call c2 get lunch via {Y}", "deliver c2>{Y}", "drop {Y}>{Z} get", "deliver {Y}>{X}", "deliver {X}>{Y}", "deliver {Y}>c2")
)

var replicaSituations = []*situation{
	{
		name: "newer version", setup: putA + firstWrite("{Z}") + lines("drop {X}>{Y} put") + getA + putB, door: "{Y}>{Z} put",
		question: "You hold {a} {X.vector}. {Y} sends you {b} {XY.vector}. What do you do?", answers: replicaAnswers("replace"),
		rule: "{XY.vector} is ahead of {X.vector} in one counter and behind in none: the writer of {b} had seen {a}.", escape: escapeFalseConflict,
	},
	{
		name: "older version", setup: putA + firstWrite("{Y}") + getA + putB + lines("deliver {Y}>{Z} put", "deliver {Z}>{Y}", "deliver {Y}>c2"), door: "{X}>{Z} put",
		question: "You hold {b} {XY.vector}. {X} sends you {a} {X.vector}. What do you do?", answers: replicaAnswers("ignore"),
		rule: "{X.vector} is behind {XY.vector} in one counter and ahead in none: {a} is older, although it arrives later.", escape: escapeFalseConflict,
	},
	{
		name: "concurrent version", setup: putA + firstWrite("{Z}") + putB, door: "{Y}>{Z} put",
		question: "You hold {a} {X.vector}. {Y} sends you {b} {Y.vector}. What do you do?", answers: replicaAnswers("keep-both"),
		rule: "{X.vector} and {Y.vector} are each ahead in one counter. The writes are concurrent, so neither may replace the other.",
	},
	{
		name: "equal version", setup: putA + lines("dup {X}>{Z} put") + firstWrite("{Z}"), door: "{X}>{Z} put",
		question: "You hold {a} {X.vector}. {X} sends you {a} {X.vector}. What do you do?", answers: replicaAnswers("replace", "ignore"),
		rule: "Equal vectors mean the same write, sent twice. Replacing and ignoring come to the same.", escape: escapeFalseConflict,
	},
}
