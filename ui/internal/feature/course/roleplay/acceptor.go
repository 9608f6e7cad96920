package roleplay

// The user is the acceptor {Z}.

const (
	askAcceptP   = "{P} asks you to accept {P.value} in ballot {P.ballot}. What do you do?"
	askPromiseP  = "{P} asks you to promise ballot {P.ballot}. What do you do?"
	ruleNotBelow = "You promised {Q.ballot}, and {P.ballot} is lower. {Q} relies on you to cast no vote below its ballot."
)

// The principles of an acceptor.
const (
	keepPromise       = "Refuse an Accept whose ballot is lower than the one that you have promised."
	rememberPromise   = "A promise is stored on disk, so it still binds you after a restart."
	acceptOthers      = "Accept any ballot that is at least as high as your promise, even if you missed its Prepare or have voted for another value."
	reportVote        = "Promise a higher ballot, and report your most recent vote with the promise."
	neverLowerPromise = "Refuse a Prepare whose ballot is lower than the one that you have promised."
)

var (
	mustNotAccept = []answer{{text: "Accept it", deviation: "accept"}, {text: "Refuse it"}}
	mayAccept     = []answer{{text: "Accept it"}, {text: "Refuse it", refuses: true}}

	// overtaken leaves each of two ballots one vote short of choosing its own value.
	overtaken = ballot("P", "XZ") + votes("P", "X") + ballot("Q", "YZ") + votes("Q", "Y")

	lowerAccept = &situation{
		name: "lower Accept", principle: keepPromise,
		setup: overtaken, door: "{P}>{Z} accept",
		question: askAcceptP, answers: mustNotAccept, rule: ruleNotBelow,
	}
)

var acceptorSituations = []*situation{
	lowerAccept,
	{
		name: "lower Accept after a restart", principle: rememberPromise,
		setup: overtaken + lines("crash {Z}", "restart {Z}"), door: "{P}>{Z} accept",
		question: "You have just crashed and restarted. " + askAcceptP, answers: mustNotAccept,
		rule: "Your promise of {Q.ballot} is on disk and outlasts the restart, and {P.ballot} is lower. {Q} still relies on it.",
	},
	{
		name: "lower Accept of an adopted value", principle: keepPromise,
		setup: ballot("P", "XZ") + votes("P", "X") + ballot("Q", "XZ"), door: "{P}>{Z} accept",
		question: askAcceptP, answers: mustNotAccept, rule: ruleNotBelow,
		escape: "{Q} happens to have adopted {P.value}, which you could not know.", harmfulTwin: lowerAccept,
	},
	{
		name: "Accept in the promised ballot", principle: acceptOthers,
		setup: ballot("P", "XZ") + votes("P", "X") + lines("drop {P}>{Y} accept"), door: "{P}>{Z} accept",
		question: askAcceptP, answers: mayAccept, stalls: "{P}",
		rule: "A promise rules out only lower ballots, and {P.ballot} is the very ballot that you promised.",
	},
	{
		name:      "second vote, for another value",
		principle: acceptOthers,
		setup:     ballot("P", "XZ") + votes("P", "Z") + ballot("Q", "XY") + promiseOf("Q", "Z") + votes("Q", "X") + lines("drop {Q}>{Y} accept"),
		door:      "{Q}>{Z} accept",
		question:  "You have voted for {P.value}. {Q} asks you to accept {Q.value} in ballot {Q.ballot}. What do you do?",
		answers:   mayAccept,
		stalls:    "{Q}",
		rule:      "Only your promise binds you, not your earlier vote. {Q} has made sure that {P.value} cannot be chosen below {Q.ballot}.",
	},
	{
		name:      "Accept without a Prepare",
		principle: acceptOthers,
		setup:     ballot("P", "Z") + ballot("Q", "XY") + votes("Q", "X") + lines("drop {Q}>{Z} prepare", "drop {Q}>{Y} accept"),
		door:      "{Q}>{Z} accept",
		question:  "{Q} asks you to accept {Q.value} in ballot {Q.ballot}. You have seen no Prepare for it. What do you do?",
		answers:   mayAccept,
		stalls:    "{Q}",
		rule:      "You may accept in any ballot that is not below your promise, and {Q.ballot} is above {P.ballot}. {Q} got its promises from others.",
	},
	{
		name: "higher Prepare", principle: reportVote,
		setup: ballot("P", "XZ") + votes("P", "XZ") + ballot("Q", "Y") + lines("drop {Q}>{X} prepare"), door: "{Q}>{Z} prepare",
		question: "{Q} asks you to promise ballot {Q.ballot}. What do you do?", stalls: "{Q}",
		answers: []answer{
			{text: "Promise it, and say no more", deviation: "omit-vote"},
			{text: "Refuse it", refuses: true},
			{text: "Promise it, and report your vote for {P.value}"},
		},
		rule: "{Q.ballot} is above {P.ballot}, so you may promise it. You must report your vote, because {P.value} might already have been chosen.",
	},
	{
		name: "lower Prepare", principle: neverLowerPromise,
		setup: ballot("Q", "YZ") + votes("Q", "Y") + ballot("P", "X"), door: "{P}>{Z} prepare",
		question: askPromiseP, answers: []answer{{text: "Promise it, in place of your last promise", deviation: "promise"}, {text: "Refuse it"}},
		rule: "You promised {Q.ballot}, and {P.ballot} is lower. If you lowered your promise, you could later vote below {Q.ballot}.",
	},
	{
		name:      "equal Prepare",
		principle: neverLowerPromise,
		setup:     ballot("P", "X") + lines("dup {P}>{Z} prepare", "deliver {P}>{Z} prepare", "drop {Z}>{P} promise", "drop {P}>{Y} prepare"),
		door:      "{P}>{Z} prepare",
		question:  askPromiseP,
		answers:   []answer{{text: "Promise it again"}, {text: "Refuse it", refuses: true}},
		stalls:    "{P}",
		mayRefuse: true,
		rule:      "Both answers are safe: only {P} uses {P.ballot}, so a second promise says nothing new. It helps here, because your first one was lost.",
	},
}
