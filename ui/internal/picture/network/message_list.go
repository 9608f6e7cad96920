package network

import (
	"cmp"
	"slices"
	"strings"
)

// This file gives the messages that rest on one link, in one direction, a single label that lists them in the order in
// which they were sent:
//
//	── PROPOSAL 1.1 tea, COMMIT, SYNC ▶──
//
// The most important message leads the list, which means that it keeps its data longest.

// maxListed is the number of messages in a list that does not have all those of its link.
const maxListed = 4

// canBeListed reports whether a message may share its label. One that moves, has a number key or is delayed has a
// position or a mark of its own.
func (ml *messageLayer) canBeListed(d *messageDraft) bool {
	return !ml.Running && d.number == 0 && !d.isDelayed && !d.route.isStub()
}

// hasListLabel reports whether a message could only share the label that its link has already.
func (ml *messageLayer) hasListLabel(d *messageDraft) bool {
	return ml.canBeListed(d) && slices.ContainsFunc(ml.drafts, func(other *messageDraft) bool {
		return other.placed && other.route == d.route && ml.canBeListed(other)
	})
}

// yieldsLinkLabel reports whether a routine message, such as a heartbeat, leaves its link's one label to another message. Its
// own is short, and would fit on a lane beside which stackLabels could have put the other.
func (ml *messageLayer) yieldsLinkLabel(d *messageDraft) bool {
	isMoreImportant := func(other *messageDraft) bool {
		isRival := !other.placed && other.route == d.route && ml.canBeListed(other) && ml.isLabelCandidate(other)
		return isRival && !ml.lookOf(other.Message).isRoutine && !ml.isOverdue(other)
	}
	mayYield := d.look.isRoutine && !ml.isEssential(d) && ml.canBeListed(d) && ml.labelsEveryMessage()
	return mayYield && slices.ContainsFunc(ml.drafts, isMoreImportant)
}

// isEssential reports whether a message must be seen: the text below the picture is about it, or it outlives its sender.
func (ml *messageLayer) isEssential(d *messageDraft) bool {
	return d.tier == nextTier || d.tier == freshTier || ml.isNarratedNext(d.Envelope) || ml.outlivesSender(&d.message)
}

// placeList gives lead and the other messages on its link one label, and reports whether it did. It leaves out the least
// important messages until the label fits.
func (ml *messageLayer) placeList(lead *messageDraft) bool {
	if !ml.canBeListed(lead) {
		return false
	}

	list := []*messageDraft{lead}
	for _, d := range ml.drafts { // the most important first
		if d != lead && !d.placed && d.route == lead.route && ml.canBeListed(d) && !ml.isObsolete(d.Message) {
			d.look = ml.currentLook(d)
			list = append(list, d)
		}
	}

	for ; len(list) > 1; list = list[:min(len(list)-1, maxListed)] {
		for _, label := range ml.formatLists(list) {
			if label.Width() <= ml.listWidthLimit(list) && ml.placeOnLink(lead, label, list[1:]...) {
				return true
			}
		}
	}
	return false
}

// listWidthLimit returns how wide the label of a list may be. It covers trunks only for a message that must be seen.
func (ml *messageLayer) listWidthLimit(list []*messageDraft) int {
	route := list[0].route
	switch {
	case !route.hasLane():
		return ml.plan.labelWidthLimit(route)
	case slices.ContainsFunc(list[1:], ml.isEssential):
		return route.lanes[0].capacity()
	}
	return route.lanes[0].right - route.lanes[0].left
}

// formatLists returns the labels for a list of messages, longest first. The first message is the lead.
func (ml *messageLayer) formatLists(list []*messageDraft) (labels []Line) {
	lead := list[0]
	ends := ml.endsToName(lead.route)
	add := func(ends linkEnds, formOf func(*messageDraft) labelForm) {
		labels = append(labels, ml.formatList(list, ends, formOf))
	}
	onlyNames := func(*messageDraft) labelForm { return labelForm{} }

	// The lead gives up letters or data only for a message that must be seen too.
	hasOtherEssential := slices.ContainsFunc(list[1:], ml.isEssential)

	if len(list) <= maxListed {
		add(ends, func(d *messageDraft) labelForm { return d.look.forms[0] })
		if slices.ContainsFunc(list, func(d *messageDraft) bool { return d.look.countedForms() != nil }) {
			for shortness := range maxCountedForms {
				add(ends, func(d *messageDraft) labelForm {
					if counted := d.look.countedForms(); counted != nil {
						return counted[min(shortness, len(counted)-1)]
					}
					return d.look.forms[0]
				})
			}
		}
		hasLongEvidence := func(d *messageDraft) bool { // siblings are never shortened
			return d.look.hasEvidence && d.look.hasLongParts && d.look.versions <= 1
		}
		if slices.ContainsFunc(list[1:], hasLongEvidence) {
			add(ends, func(d *messageDraft) labelForm {
				whole := d.look.wholeForms()
				switch {
				case d == lead && !hasOtherEssential:
					return d.look.forms[0]
				case whole != nil && d.look.versions == 0: // only a vector is worth letters
					return whole[len(whole)-1]
				}
				return d.look.forms[d.look.usualForm()]
			})
		}
	}
	isOtherKind := func(d *messageDraft) bool { return d.Kind != lead.Kind || d.look.slot == 0 }
	if !slices.ContainsFunc(list, isOtherKind) {
		add(ends, onlyNames) // the slots tell them apart
	}

	alone := ml.bestForm(lead.look, lead.route)
	for _, form := range lead.look.forms {
		keepsData := form.dataKey == alone.dataKey && (form.wordWidth == alone.wordWidth || (lead.look.hasEvidence && hasOtherEssential))
		keepsWords := slices.Contains(lead.look.wholeForms(), form)
		lacksPadding := form.tight && form.hasTwoParts() // formatList restores it to the others
		countsSiblings := slices.Contains(lead.look.countedForms(), form)
		if (keepsData || keepsWords || countsSiblings) && !form.nameless && !lacksPadding {
			add(ends, func(d *messageDraft) labelForm {
				if d.look.fullWording() == lead.look.fullWording() {
					return form
				}
				return labelForm{}
			})
		}
	}

	if hasOtherEssential {
		add(ends, onlyNames)
		add(linkEnds{}, onlyNames)
	}
	return labels
}

// listItem is a run of consecutive messages that share their words in a list.
type listItem struct {
	first *messageDraft // the most important, which sets the style
	form  labelForm     // the zero value for only the name
	count int
	slots []int
}

// formatList returns one label for a list of messages. formOf returns a message's wording, or the zero value for its name.
func (ml *messageLayer) formatList(list []*messageDraft, ends linkEnds, formOf func(*messageDraft) labelForm) Line {
	var items []listItem
	for _, d := range slices.SortedFunc(slices.Values(list), func(a, b *messageDraft) int { return a.order - b.order }) {
		form, n := formOf(d), len(items)
		if n == 0 || items[n-1].form != form || items[n-1].first.look.shortName != d.look.shortName {
			items = append(items, listItem{first: d, form: form})
		}
		item := &items[len(items)-1]
		item.count++
		if d.look.slot != 0 {
			item.slots = append(item.slots, d.look.slot)
		}
		if d.tier < item.first.tier {
			item.first = d
		}
	}

	var body Line
	for i, item := range items {
		form := item.describe()
		form.tight = form.tight && form.hasTwoParts() // the padding separates the items
		if i == 0 {
			form = form.naming(linkEnds{sender: ends.sender})
		}
		if i == len(items)-1 {
			form = form.naming(linkEnds{receiver: ends.receiver})
		}
		textStyle, payloadStyle := ml.labelStyles(item.first)
		words := formatBody(form, textStyle, payloadStyle)
		if i < len(items)-1 {
			end := &words[len(words)-1]
			end.Text = strings.TrimRight(end.Text, " ") + ","
		}
		body = append(body, words...)
	}

	tipOwner := slices.MinFunc(list, func(a, b *messageDraft) int { return cmp.Compare(a.tier, b.tier) })
	return ml.addTip(tipOwner, labelForm{}, body)
}

// describe returns the item's words, such as "Accept slots 2–11" or "heartbeat ×2".
func (item *listItem) describe() labelForm {
	form := item.form
	if form == (labelForm{}) {
		form.text = item.first.look.shortName
		slots := slices.Compact(slices.Sorted(slices.Values(item.slots)))
		if len(slots) > 1 {
			form.text += " " + describeSlots(slots)
			return form
		}
	}
	if item.count > 1 {
		return form.followedBy("×" + itoa(item.count))
	}
	return form
}

// describeSlots returns the words for several slots of a log, which must be sorted and distinct.
func describeSlots(slots []int) string {
	first, last := slots[0], slots[len(slots)-1]
	switch {
	case len(slots) == 2:
		return "slots " + itoa(first) + ", " + itoa(last)
	case last-first+1 == len(slots):
		return "slots " + itoa(first) + "–" + itoa(last)
	}
	return itoa(len(slots)) + " slots"
}
