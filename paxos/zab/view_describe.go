package zab

import "strings"

// Transactions and roles as they appear in a sentence. Fields, facts and messages have the notation
// tea@1.2 instead.

// describe returns "tea (zxid 1.2)".
func (t txn) describe() string { return txnLabel(t.value) + " (zxid " + t.zxid.String() + ")" }

// describe returns one or two transactions, or else their number and the last.
func (h history) describe() string {
	switch len(h) {
	case 0:
		return "nothing"
	case 1:
		return h[0].describe()
	case 2:
		return h[0].describe() + " and " + h[1].describe()
	}
	return itoa(len(h)) + " transactions, up to " + h[len(h)-1].describe()
}

// describeText describes the text of a transaction or a history. Any other text stays as it is.
func describeText(text string) string {
	if !strings.Contains(text, "@") {
		return text
	}
	var h history
	for word := range strings.FieldsSeq(text) {
		h = append(h, parseTxn(word))
	}
	return h.describe()
}

// describeRole completes a sentence that begins with the peer's name.
func (p peer) describeRole() string {
	switch {
	case p.phase == phaseLooking:
		return "is looking for a leader"
	case p.isLeader() && p.phase == phaseBroadcast:
		return "leads epoch " + itoa(p.epoch)
	case p.isLeader():
		return "is about to lead"
	case p.phase == phaseBroadcast:
		return "follows " + string(p.leader)
	}
	return "is about to follow " + string(p.leader)
}
