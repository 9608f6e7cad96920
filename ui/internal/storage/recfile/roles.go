package recfile

import (
	"synod/engine/script"
)

// role is what an entry means to a copy of a run. Whatever filters entries asks for their role, and never lists kinds,
// so that a new kind cannot be lost on one path and kept on another.
type role uint8

const (
	move    role = iota + 1 // a step or a jump
	input                   // it belongs to the next step
	status                  // it says what has become of a branch
	setup                   // later entries depend on it
	staging                 // it says how to draw all that follows
	text                    // what the audience reads
	gloss                   // it belongs to a text or to a step, and is shown with it
	detail                  // an assertion, or an instruction for lessons
	private                 // for the author alone
)

var roles = map[script.EntryKind]role{
	script.Choose: move, script.Back: move, script.All: move, script.Until: move,
	script.Delay: input, script.Queue: input, script.WhatIf: input,
	script.Keep: status,
	script.Mark: setup, script.Unlock: setup,
	script.Narrate: text, script.Chapter: text, script.Ask: text,
	script.Show: staging, script.Hide: staging,
	script.Highlight: gloss, script.Evidence: gloss,
	script.Expect: detail, script.Try: detail, script.Answered: detail, script.Blank: detail,
	script.Note: private, script.Comment: private,
}

// IsInput reports whether e is a delay, a queued request or the start of a what-if.
func IsInput(e script.Entry) bool { return roles[e.Kind] == input }

// AffectsRun reports whether a run would behave differently, or be drawn differently, without e.
func AffectsRun(e script.Entry) bool {
	r := roles[e.Kind]
	return r == move || r == input || r == status || r == setup || r == staging
}

// IsStaging reports whether e says how to draw all that follows it.
func IsStaging(e script.Entry) bool { return roles[e.Kind] == staging }

// IsText reports whether e is narration, a chapter title or a question.
func IsText(e script.Entry) bool { return roles[e.Kind] == text }

// IsTextOrGloss reports whether e is a text, a highlight or the evidence for a step. A copy that lacks room omits them together.
func IsTextOrGloss(e script.Entry) bool { return IsText(e) || roles[e.Kind] == gloss }

// IsPrivate reports whether e is a speaker's note or a comment.
func IsPrivate(e script.Entry) bool { return roles[e.Kind] == private }

// HidesBranch reports whether e is a jump that undoes or removes the steps that it leaves.
func HidesBranch(e script.Entry) bool { return e.Kind == script.Back && e.Hides != 0 }

// IsEndMarker reports whether e is the comment that ends a complete recording.
func IsEndMarker(e *script.Entry) bool {
	return e.Kind == script.Comment && e.Text == script.End().Text
}

// isStep reports whether an event has led from a point's parent to the point.
func isStep(ev script.Event) bool { return ev.Entry.Kind == script.Choose && ev.Err == nil }

// IsRemark reports whether e is a mark, a speaker's note or an assertion. The user can add those beside the texts.
func IsRemark(e script.Entry) bool {
	return e.Kind == script.Mark || e.Kind == script.Note || e.Kind == script.Expect
}
