package network

import (
	"slices"
	"strings"

	"synod/engine"
)

// This file words the labels of a store whose coordinators have cards. A link has one row there, which a message that
// has arrived shares with its reply:
//
//	├─◀ ack ── put fig arrived ▸┃ B

// endsAmongRoles returns the ends that a label names. It must name one that its link does not reach. In a paused picture
// with two requests, a reply may name its coordinator too, since only a colour would tell.
func (sf *surface) endsAmongRoles(r *Route) linkEnds {
	isReply := r.to.isRole() && r.from.group == sf.peers
	isAmbiguous := !sf.Running && len(sf.roles) > 1 && sf.roles[0].isBusy && sf.roles[1].isBusy && sf.roles[0].Node != sf.roles[1].Node
	if isReply && (isAmbiguous || sf.areOnTwoSides(r.from, r.to)) {
		return linkEnds{receiver: r.to.name}
	}
	return r.namedEnds
}

// needsEndsAmongRoles reports whether a label would mislead without the ends that it names.
func (sf *surface) needsEndsAmongRoles(r *Route) bool {
	return sf.hasRoles && (r.namedEnds != linkEnds{} || sf.areOnTwoSides(r.from, r.to))
}

// addTightForms returns the wordings of a label, each followed by one without padding, so that a vector stays. A moving
// label does without its padding if it could hardly be seen to move.
func (ml *messageLayer) addTightForms(forms []labelForm, r *Route) (all []labelForm) {
	for _, form := range forms {
		isCramped := ml.Running && r.hasLane() && !r.lanes[0].isAcross && form.width()+minTravel > r.lanes[0].capacity()
		if !isCramped {
			all = append(all, form)
		}
		form.tight = true
		all = append(all, form)
	}
	return all
}

// formatArrivalAmongRoles is formatArrival for a label that must say "arrived", and leave room for the messages that
// are still on its link. The receiver's card shows what it gives up for that.
func (ml *messageLayer) formatArrivalAmongRoles(m *engine.Message, route *Route) (labels []Line) {
	look := ml.lookOf(m)
	room := route.lanes[0].right - route.lanes[0].left
	sharesLane := func(d *messageDraft) bool {
		return !d.placed && d.route.hasLane() && d.route.lanes[0].y == route.lanes[0].y && d.route.lanes[0].right == route.lanes[0].right
	}
	if i := slices.IndexFunc(ml.drafts, sharesLane); i >= 0 {
		const doubledArrowAndGap = 2
		d := ml.drafts[i]
		other := ml.fittingFormsNaming(ml.lookOf(d.Message), d.route, d.route.namedEnds)[0]
		other.tight = true
		room -= other.width() + doubledArrowAndGap
	}

	weight := ml.arrivalWeight()
	for _, form := range append(slices.Clip(look.forms), labelForm{text: look.shortName}) {
		if form.nameless || form.tight || form.wordWidth > 0 { // a part of a word is worth less than "arrived"
			continue
		}

		body := formatBody(form.naming(route.namedEnds), look.hue|weight, look.payloadHue|weight|Bold)
		body = append(body, Span{Text: "arrived ", Style: body[len(body)-1].Style &^ Bold})
		tight := slices.Clone(body)
		tight[0].Text, tight[len(tight)-1].Text = strings.TrimLeft(tight[0].Text, " "), "arrived"

		for _, label := range []Line{body, tight} {
			if label.Width() < room { // the tip takes a cell
				labels = append(labels, label)
			}
		}
	}
	return labels
}

// misleadsAmongRoles reports whether a label that is off its link would be on a role's, or beyond a wall.
func (ml *messageLayer) misleadsAmongRoles(d *messageDraft, label Rect) bool {
	if !ml.hasRoles {
		return false
	}

	isBeyondWall := ml.border != nil && ml.sides[d.from.index] != noSide && !ml.border.encloses(label, ml.sides[d.from.index])
	return isBeyondWall || ml.hasRoleLinkIn(label.Y)
}

// listCopies returns the other messages that share a stub, and so its label.
func (ml *messageLayer) listCopies(d *messageDraft) []*messageDraft {
	return slices.DeleteFunc(slices.Clone(ml.drafts), func(other *messageDraft) bool {
		return !d.route.isStub() || other == d || other.placed || other.route != d.route
	})
}
