package network

import (
	"slices"
	"strings"
)

// voteLabel is the label of a message that reports a vote.
type voteLabel struct {
	Text
	look  *messageLook
	route *Route
}

// noteVoteLabel records a label for addVoteBallots, if it has had to leave out the ballot of the vote that it reports.
func (ml *messageLayer) noteVoteLabel(label Text, look *messageLook, route *Route) {
	if look.vote != "" && !ml.Running && !strings.Contains(label.Line.String(), " "+look.voteBallot) {
		ml.voteLabels = append(ml.voteLabels, voteLabel{label, look, route})
	}
}

// addVoteBallots writes the ballots that labels have left out into the free rows beside their links:
//
//	◀Prom. 1.P2  (tir…)
//	      voted in 1.P1
func (ml *messageLayer) addVoteBallots() {
	for _, label := range ml.voteLabels {
		if ml.plan.shape != columnShape || !label.route.hasLane() {
			continue
		}
		for _, text := range []string{"voted " + label.look.vote, "voted in " + label.look.voteBallot, "(" + label.look.vote + ")"} {
			if ml.addBesideVoteLabel(label, text) {
				break
			}
		}
	}
}

// addBesideVoteLabel writes a text above or below the end of a label, and reports whether there was room.
func (ml *messageLayer) addBesideVoteLabel(label voteLabel, text string) bool {
	line := Line{{Text: text, Style: label.look.payloadHue}}
	for _, spare := range ml.listSpareLanes(label.route) {
		x := max(spare.left, min(label.X+label.Line.Width(), spare.right)-line.Width())
		fits := x+line.Width() <= spare.right && ml.reserved.isFree(x, spare.y, line.Width())
		if fits && abs(spare.y-label.Y) == 1 && ml.addMark(Mark{Text: Text{x, spare.y, line}}) {
			return true
		}
	}
	return false
}

// listSpareLanes returns the rows beside a route's lane in which no link runs. Above the cards, those include the lane
// of a node that the picture leaves out.
func (ml *messageLayer) listSpareLanes(r *Route) []lane {
	above := r.lanes[0]
	above.y--
	runsAbove := func(l Link) bool { return l.hasLane() && l.lanes[0].y == above.y }
	if !ml.plan.overhead || slices.ContainsFunc(ml.pic.Links, runsAbove) {
		return r.lanes[1:]
	}
	return append([]lane{above}, r.lanes[1:]...)
}
