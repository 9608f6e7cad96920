package network

import (
	"slices"

	"synod/engine"
)

// This file decides what stands out in a large picture at rest. The caption is about the last step, so only
// that step's host, messages and links are bright. Older messages are unfilled, and between rows grey.
// A small picture has few enough parts to show them all alike.

// needsFocus reports whether the picture should highlight its last step and dim the rest. That is for a paused
// picture with many parts: one in rows, one of a real system, or one with a large group of hosts.
func (f *frame) needsFocus() bool {
	if f.Running || f.isLocalView() || len(f.recent) == 0 {
		return false
	}
	isLarge := func(g *group) bool { return len(g.hosts) > maxBrightLinks }
	return f.plan.shape == rowShape || f.isRealSystem() || slices.ContainsFunc(f.groups, isLarge)
}

// isActor reports whether a host has taken the last step.
func (f *frame) isActor(h *host) bool {
	last := f.lastChoice()
	return actsOnHost(last) && f.byID[last.Actor()] == h
}

// isNew reports whether the last step has sent a message.
func (f *frame) isNew(m *message) bool { return int(m.Sent) == f.World.Steps() }

// isOutOfFocus reports whether a message is dimmed: it is from an earlier step, and neither the user nor the
// narration is concerned with it.
func (f *frame) isOutOfFocus(m *message) bool {
	if !f.hasFocus || f.isNew(m) {
		return false
	}

	hasNumberKey := m.number > 0
	isSelectedOrArriving := m.tier == nextTier && (f.IsSelection || f.arriving > 0)
	return !hasNumberKey && !isSelectedOrArriving && !m.isDelayed && !f.isNarratedNext(m.Envelope)
}

// isNarratedNext reports whether the narration is about to describe the delivery or the loss of a message.
func (f *frame) isNarratedNext(e engine.Envelope) bool {
	return slices.Contains(f.Awaited, e.Choice(engine.DropMsg)) || slices.Contains(f.Awaited, e.Choice(engine.DeliverMsg))
}

// yieldsLane reports whether the next message is placed only after those that the last step sent, since
// between rows they may share its lane.
func (f *frame) yieldsLane(d *chipDraft) bool {
	return d.tier == nextTier && f.plan.shape == rowShape && f.isOutOfFocus(&d.message)
}

// maxEarlierMessages is the number of earlier messages that the rows show on any trunk.
const maxEarlierMessages = 2

// setAsideTraffic removes the messages that have nothing to do with the last step from a picture in rows, because
// their links would cross those that matter. They are only counted. A large window keeps them, but places them last.
func (f *frame) setAsideTraffic() {
	// In Paxos itself, the rival proposer's messages are the lesson, so its columns keep them.
	mayFold := f.plan.shape == rowShape || (f.plan.shape == columnShape && f.isRealSystem())
	if !f.hasFocus || !mayFold {
		return
	}

	relevant, others := f.splitTraffic()
	if f.plan.isRoomy() {
		f.traffic = append(relevant, others...)
		return
	}

	f.traffic = relevant
	f.setAside = others
}

// splitTraffic separates the messages that belong with the last step from the others. A message belongs with it if
// it has the same owner, which is the host that made the request. While there are only a few, all are relevant.
func (f *frame) splitTraffic() (relevant, others []message) {
	activeOwners, earlier := f.findActiveOwners()
	isAfterFault := !actsOnHost(f.lastChoice())
	isCrowded := earlier > calmTraffic
	if earlier <= maxEarlierMessages || (isAfterFault && !isCrowded) {
		return f.traffic, nil
	}

	for _, m := range f.traffic {
		// After a fault, the caption is about what can still arrive, above all at a leader or a coordinator.
		owner := f.ownerOf(m.Message)
		belongs := slices.Contains(activeOwners, owner) || (isAfterFault && isBroadcasting(f.contents[owner.index]))
		isOldHeartbeat := isCrowded && f.isOutOfFocus(&m) && f.lookOf(m.Message).quiet

		if (belongs && !isOldHeartbeat) || m.tier == nextTier {
			relevant = append(relevant, m)
		} else {
			others = append(others, m)
		}
	}
	return relevant, others
}

// findActiveOwners returns the owners of the message that the last step took and of the messages in focus. It also
// counts the messages that are out of focus.
func (f *frame) findActiveOwners() (owners []*host, outOfFocus int) {
	if taken := f.recent[0].Taken; taken != nil {
		owners = append(owners, f.ownerOf(taken))
	}
	for i := range f.traffic {
		if m := &f.traffic[i]; f.isOutOfFocus(m) {
			outOfFocus++
		} else {
			owners = append(owners, f.ownerOf(m.Message))
		}
	}
	return owners, outOfFocus
}

// calmTraffic is the number of messages in flight up to which a small picture fills all labels.
const calmTraffic = 6

// labelStyles returns the styles of a label's text and of its payload.
func (f *frame) labelStyles(d *chipDraft) (text, payload Style) {
	if f.isOutOfFocus(&d.message) {
		if f.plan.shape != rowShape { // there, only its colour tells whose ballot or request it belongs to
			return d.look.hue, d.look.payloadHue
		}
		return Muted, Muted
	}

	isNext := d.tier == nextTier
	isOldInCrowd := !f.Running && d.tier == olderTier && len(f.traffic) > calmTraffic
	isMovingReply := !f.hasFocus && d.route.isBetweenRows() && d.look.reply
	isUnselected := d.number > 0 && !isNext && f.Next.Verb.OfMessage()
	isHeldBack := d.isDelayed && !isNext

	weight := Filled | Bold
	if isOldInCrowd || isMovingReply || isUnselected || isHeldBack || f.areSeparated(d.from, d.to) {
		weight = Bold
	}
	return d.look.hue | weight, d.look.payloadHue | weight
}

// arrivalWeight returns the emphasis of a message that has just arrived. If the step has sent nothing, the
// arrival is its only event.
func (f *frame) arrivalWeight() Style {
	switch {
	case !f.hasFocus:
		return Plain
	case slices.ContainsFunc(f.traffic, func(m message) bool { return f.isNew(&m) }):
		return Bold
	}
	return Filled | Bold
}
