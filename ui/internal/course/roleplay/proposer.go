package roleplay

// The user is the proposer with the highest ballot, and the message at the door completes its quorum.

const (
	askOneReport = "Your client wants {Q.value}. This Promise completes your quorum for {Q.ballot}: {X} reports {P.value} in {P.ballot}, and {Z} reports no vote."
	ruleAdopt    = "{P.value} may be chosen, now or later, with votes that you have not heard of. One report is enough: you must adopt it."

	askTwoReports = "Your client wants {R.value}. This Promise completes your quorum for {R.ballot}: {X} reports {P.value} in {P.ballot}, and {Y} reports {Q.value} in {Q.ballot}."
	ruleHighest   = "The highest reported ballot decides, and {Q.ballot} is above {P.ballot}. If a value is chosen, it is {Q.value}."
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
		name: "one report, of a value that can still be chosen", setup: ballot("P", "XY") + votes("P", "X") + ballot("Q", "X") + promiseOf("Q", "Z"),
		door: "{Z}>{Q} promise", question: askOneReport, answers: adoptP, sortsAnswers: true, rule: ruleAdopt,
	}
)

// promiseOf returns the step in which an acceptor answers a proposer's Prepare.
func promiseOf(proposer, acceptor string) string {
	return lines("deliver {" + proposer + "}>{" + acceptor + "} prepare")
}

var proposerSituations = []*situation{
	{
		name: "no report", setup: ballot("P", "XY") + votes("P", "Y") + ballot("Q", "X") + lines("drop {Q}>{Y} prepare") + promiseOf("Q", "Z"),
		door:     "{Z}>{Q} promise",
		question: "Your client wants {Q.value}. {X} has promised {Q.ballot}, and {Z}'s Promise arrives. Neither reports a vote. {Y} has not answered.",
		answers:  []answer{{text: "Wait for {Y}, which may have voted", refuses: true}, {text: "Propose {Q.value}"}}, stalls: "{Q}",
		rule: "A quorum has not voted below {Q.ballot}, and never will. So nothing can be chosen there, whatever {Y} did.",
	},
	{
		name: "one report, of a chosen value", setup: ballot("P", "XY") + votes("P", "XY") + ballot("Q", "Z") + promiseOf("Q", "X"),
		door: "{X}>{Q} promise", question: askOneReport, answers: adoptP, sortsAnswers: true, rule: ruleAdopt,
	},
	reportOfOpenBallot,
	{
		name:  "one report, of a value that cannot be chosen",
		setup: ballot("P", "XY") + votes("P", "X") + ballot("Q", "Z") + promiseOf("Q", "Y") + promiseOf("Q", "X"),
		door:  "{X}>{Q} promise", question: askOneReport, answers: adoptP, sortsAnswers: true, rule: ruleAdopt,
		escape: "{Y} happens to have promised you too, which you could not know.", harmfulTwin: reportOfOpenBallot,
	},
	{
		name: "the higher report comes last", proposers: 3, setup: secondIsChosen + ballot("R", "X") + promiseOf("R", "Y"),
		door: "{Y}>{R} promise", question: askTwoReports, answers: adoptQ, sortsAnswers: true, rule: ruleHighest,
	},
	{
		name: "the higher report comes first", proposers: 3, setup: secondIsChosen + ballot("R", "Y") + promiseOf("R", "X"),
		door: "{X}>{R} promise", question: askTwoReports, answers: adoptQ, sortsAnswers: true, rule: ruleHighest,
	},
	{
		name: "the highest report is not the most frequent", proposers: 3, acceptors: 5,
		setup: ballot("P", "XYZ") + votes("P", "XY") + ballot("Q", "ZVW") + votes("Q", "ZVW") + ballot("R", "XY") + promiseOf("R", "Z"), door: "{Z}>{R} promise",
		question: "Your client wants {R.value}. This Promise completes your quorum for {R.ballot}: {X} and {Y} report {P.value} in {P.ballot}, and {Z} reports {Q.value} in {Q.ballot}.",
		answers:  adoptQ, sortsAnswers: true, rule: "The highest reported ballot decides, not the number of reports: {Q.ballot} is above {P.ballot}.",
	},
	{
		name: "the highest report is the most frequent", proposers: 3, acceptors: 5,
		setup: ballot("P", "XYZ") + votes("P", "X") + ballot("Q", "ZVW") + votes("Q", "ZVW") + ballot("R", "XV") + promiseOf("R", "Z"), door: "{Z}>{R} promise",
		question: "Your client wants {R.value}. This Promise completes your quorum for {R.ballot}: {X} reports {P.value} in {P.ballot}, and {V} and {Z} report {Q.value} in {Q.ballot}.",
		answers:  adoptQ, sortsAnswers: true, rule: ruleHighest,
	},
}
