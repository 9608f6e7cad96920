package roleplay

// The user is the proposer with the highest ballot, and the message at the door completes its quorum.

const (
	askQuorumQ   = "This Promise completes your quorum for {Q.ballot}."
	askQuorumR   = "This Promise completes your quorum for {R.ballot}."
	wishQ        = "Your client wants {Q.value}."
	wishR        = "Your client wants {R.value}."
	oneReport    = "{X} reports {P.value} in {P.ballot}, and {Z} reports no vote."
	lowerReport  = "{X} reports {P.value} in {P.ballot}."
	higherReport = "{Y} reports {Q.value} in {Q.ballot}."

	ruleAdopt   = "Votes that you have not heard of might already have chosen {P.value}, or might still do so. So you must adopt {P.value}."
	ruleHighest = "The highest reported ballot decides, and {Q.ballot} is above {P.ballot}. If any value has been chosen, it is {Q.value}."
)

// The principles of a proposer.
const (
	proposeOwn    = "If a quorum has promised and reports no vote, propose your own value. Do not wait for the other acceptors."
	adoptReported = "If just one promise reports a vote, adopt that vote's value. It might already have been chosen."
	adoptHighest  = "If the promises report different votes, adopt the value with the highest ballot. The number and the order of the reports do not matter."
)

var (
	adoptP = []answer{{text: "Propose {P.value}"}, {text: "Propose {Q.value}", deviation: "propose:{Q.value}"}}
	adoptQ = []answer{
		{text: "Propose {P.value}", deviation: "propose:{P.value}"},
		{text: "Propose {Q.value}"},
		{text: "Propose {R.value}", deviation: "propose:{R.value}"},
	}

	secondIsChosen = ballot("P", "XY") + votes("P", "X") + ballot("Q", "YZ") + votes("Q", "YZ")

	reportOfOpenBallot = &situation{
		name: "one report, of a value that can still be chosen", principle: adoptReported,
		setup: ballot("P", "XY") + votes("P", "X") + ballot("Q", "X") + promiseOf("Q", "Z"),
		door:  "{Z}>{Q} promise", question: askQuorumQ, reports: []string{oneReport}, wish: wishQ,
		answers: adoptP, rule: ruleAdopt,
	}
)

// promiseOf returns the step in which an acceptor answers a proposer's Prepare.
func promiseOf(proposer, acceptor string) string {
	return lines("deliver {" + proposer + "}>{" + acceptor + "} prepare")
}

var proposerSituations = []*situation{
	{
		name: "no report", principle: proposeOwn,
		setup:    ballot("P", "XY") + votes("P", "Y") + ballot("Q", "X") + lines("drop {Q}>{Y} prepare") + promiseOf("Q", "Z"),
		door:     "{Z}>{Q} promise",
		question: "Your client wants {Q.value}. {X} has promised {Q.ballot}, and {Z}'s Promise arrives. Neither reports a vote. {Y} has not answered.",
		answers:  []answer{{text: "Wait for {Y}, which may have voted", refuses: true}, {text: "Propose {Q.value}"}}, stalls: "{Q}",
		rule: "A quorum has not voted below {Q.ballot}, and never will. So nothing can be chosen in a lower ballot, whatever {Y} did.",
	},
	{
		name: "one report, of a chosen value", principle: adoptReported,
		setup: ballot("P", "XY") + votes("P", "XY") + ballot("Q", "Z") + promiseOf("Q", "X"),
		door:  "{X}>{Q} promise", question: askQuorumQ, reports: []string{oneReport}, wish: wishQ,
		answers: adoptP, rule: ruleAdopt,
	},
	reportOfOpenBallot,
	{
		name: "one report, of a value that cannot be chosen", principle: adoptReported,
		setup: ballot("P", "XY") + votes("P", "X") + ballot("Q", "Z") + promiseOf("Q", "Y") + promiseOf("Q", "X"),
		door:  "{X}>{Q} promise", question: askQuorumQ, reports: []string{oneReport}, wish: wishQ,
		answers: adoptP, rule: ruleAdopt,
		escape: "{Y} happens to have promised you too, which you could not know.", harmfulTwin: reportOfOpenBallot,
	},
	{
		name: "the higher report comes last", principle: adoptHighest,
		proposers: 3, setup: secondIsChosen + ballot("R", "X") + promiseOf("R", "Y"),
		door: "{Y}>{R} promise", question: askQuorumR, reports: []string{lowerReport, higherReport}, wish: wishR,
		answers: adoptQ, rule: ruleHighest,
	},
	{
		name: "the higher report comes first", principle: adoptHighest,
		proposers: 3, setup: secondIsChosen + ballot("R", "Y") + promiseOf("R", "X"),
		door: "{X}>{R} promise", question: askQuorumR, reports: []string{higherReport, lowerReport}, wish: wishR,
		answers: adoptQ, rule: ruleHighest,
	},
	{
		name:      "the highest report is not the most frequent",
		principle: adoptHighest,
		proposers: 3,
		acceptors: 5,
		setup:     ballot("P", "XYZ") + votes("P", "XY") + ballot("Q", "ZVW") + votes("Q", "ZVW") + ballot("R", "XY") + promiseOf("R", "Z"),
		door:      "{Z}>{R} promise",
		question:  askQuorumR,
		reports:   []string{"{X} and {Y} report {P.value} in {P.ballot}.", "{Z} reports {Q.value} in {Q.ballot}."},
		wish:      wishR,
		answers:   adoptQ,
		rule:      "The highest reported ballot decides, not the number of reports: {Q.ballot} is above {P.ballot}.",
	},
	{
		name:      "the highest report is the most frequent",
		principle: adoptHighest,
		proposers: 3,
		acceptors: 5,
		setup:     ballot("P", "XYZ") + votes("P", "X") + ballot("Q", "ZVW") + votes("Q", "ZVW") + ballot("R", "VZ") + promiseOf("R", "X"),
		door:      "{X}>{R} promise",
		question:  askQuorumR,
		reports:   []string{"{V} and {Z} report {Q.value} in {Q.ballot}.", lowerReport},
		wish:      wishR,
		answers:   adoptQ,
		rule:      ruleHighest,
	},
}
