package runscreen

import (
	"fmt"
	"slices"
	"sync"

	tea "charm.land/bubbletea/v2"

	"synod/engine"
	"synod/ui/internal/picture"
	"synod/ui/internal/picture/network"
	"synod/ui/internal/picture/pane"
	"synod/ui/internal/screen/part/intervene"
	"synod/ui/internal/screen/part/runview"
	"synod/ui/internal/session/quiz"
	"synod/ui/internal/session/whatif"
	"synod/ui/internal/widget/keymap"
)

// This file lets the user deliver messages with the number keys, and names those keys. intervene.Hand has the rule.

// planHand sets p.hand. The number keys deliver only in a paused run that the user has a part in, while its network is
// the picture, and no question, vote or lesson has those keys.
func (p *plan) planHand(in *situation) {
	r := in.run
	isFreePlay := isInFreePlay(r)
	isWatched := in.isExport || in.replayStep != nil || in.isOnRecording || in.config.isFilmed || in.config.Follower.InSync()
	hasPart := r.Browsing || (!isWatched && (isFreePlay || r.HasLeftScript()))
	isChoosing := hasPart && !in.isPlaying && !r.Running && r.View.Focus == pane.OnNext && !p.isSideViewFocused
	hasOtherUse := r.Lesson.HasOpenQuestion() || r.Lesson.Question() != nil || r.View.PollStatus != "" || r.Script.Head.Lesson.ID != ""
	showsMessages := !p.replacesNetwork && p.hasCaption() && p.mode == nil && !p.inFog && !p.isSummary

	p.hand = sync.OnceValue(func() intervene.Hand {
		if !isChoosing || hasOtherUse || !showsMessages || in.editing {
			return intervene.Hand{}
		}
		hand := intervene.HandAtCursor(r)
		if !isFreePlay && listKeys(listShownNumbers(hand, r)) == nil { // a stray digit must not change a script's run
			return intervene.Hand{}
		}
		return hand
	})
}

// isInFreePlay reports whether a run has no script, or the user has switched its script off.
func isInFreePlay(r *runview.Run) bool { return r.Mode.IsFreePlay() || r.InSandbox }

// listShownNumbers returns the messages that the picture numbers. While a step is covered, it shows the state before it.
func listShownNumbers(hand intervene.Hand, r *runview.Run) []engine.Choice {
	if r.View.Covered&pane.CoverSentence != 0 {
		return hand.BeforeStep
	}
	return hand.Deliveries
}

// listKeys returns the number keys that have a delivery.
func listKeys(deliveries []engine.Choice) (keys []string) {
	for i, c := range deliveries {
		if c.Verb != engine.NoVerb {
			keys = append(keys, keymap.Digits[i])
		}
	}
	return keys
}

// markHand numbers the hand's messages in the picture, and reports whether the user is selecting among them.
func (f *frame) markHand(view *network.View) (isSelecting bool) {
	hand := f.plan.hand()
	numbered := listShownNumbers(hand, f.Run)
	if listKeys(numbered) == nil {
		return false
	}

	view.NumberedChoices, view.InTurn = numbered, slices.Concat(hand.Owned, numbered)
	if f.Run.Browsing && !f.Run.IsCovered() {
		view.IsPicking = true
		view.UnmarkSteps() // the marks of the last step would compete with the selection
	}
	return view.IsPicking
}

// visibleHand returns the hand if the window has the network.
func (s *Screen) visibleHand() intervene.Hand {
	s.PrepareFrame() // keys may come faster than frames, and only the panes tell which picture is shown
	if s.plan.shows != picture.Network {
		return intervene.Hand{}
	}
	return s.plan.hand()
}

// pressNumber delivers the message with number n or, if no message has a number, answers the open question. A running
// cluster only pauses, and then shows its numbers.
func (s *Screen) pressNumber(n int) tea.Cmd {
	r := s.run
	if s.plan.asksOnLaterPage() {
		s.turnPage(1)
		return s.Notify("")
	}

	hand := s.visibleHand()
	if hand.Messages == nil {
		return s.course.answerQuestion(quiz.NumberAt(r.Lesson.Question(), n))
	}

	s.host.IgnoreEnter(keymap.ConfirmTime)
	if n > len(hand.Messages) {
		return s.Notify(describeFreeNumber(r, hand, n))
	}
	switch row := findRow(r, hand.Messages[n-1]); {
	case row >= 0 && r.View.Rows[row].Blocked != "":
		return s.Notify("Blocked: " + r.View.Rows[row].Blocked)
	case hand.Deliveries[n-1].Verb == engine.NoVerb:
		return s.Notify(describeFreeNumber(r, hand, n))
	case row < 0:
		return s.Notify(msgOnlyScriptedStep)
	}
	return s.takeChoice(hand.Deliveries[n-1])
}

// describeFreeNumber returns the refusal of a number that no message has, with the key that the user may need instead.
func describeFreeNumber(r *runview.Run, hand intervene.Hand, n int) string {
	refusal := fmt.Sprintf(msgNoSuchMessage, hand.Owner, n)
	if request := describeDueRequest(r); request != "" {
		return refusal + " {forward}: " + request + "."
	}
	if hand.NextOwner != "" {
		return refusal + fmt.Sprintf(suffixOtherTurn, hand.NextOwner)
	}
	return refusal
}

// describeDueRequest returns words such as "c1 sends get" if the next step is a request that has waited for its
// client, and otherwise "". It has no message yet, and so no number.
func describeDueRequest(r *runview.Run) string {
	next, _ := r.NextAction()
	if next.Verb != engine.CallOp || len(r.Queued()) == 0 {
		return ""
	}
	return r.NodeName(next.From) + " sends " + next.Kind
}

// passTurn gives the numbers to the messages of the next owner.
func (s *Screen) passTurn() tea.Cmd {
	hand := s.visibleHand()
	row := findRow(s.run, hand.NextMessage)
	switch {
	case hand.Messages == nil && s.run.Running && isInFreePlay(s.run): // like any digit, it pauses to show the numbers
		return s.Notify("")
	case hand.Messages == nil:
		return s.keepPlaying(msgNoTurn)
	case hand.NextOwner == "":
		return s.Notify(fmt.Sprintf(msgNoOtherTurn, hand.Owner))
	case row < 0:
		return s.Notify(msgOnlyScriptedStep)
	}
	s.run.SelectChoice(row)
	return s.Notify("")
}

// IgnoresKey reports whether the key of an action must do nothing. A digit that comes too late for its question would
// otherwise remove the closing of a replay.
func (s *Screen) IgnoresKey(action string) bool {
	return (action == "answer" || action == "other turn") && s.run != nil && s.currentClosing() != nil
}

// adviseOnHand returns a banner that leaves its row to the hand's keys, if the user has just picked a message, or has
// started a race with a request or a timeout. The scheduler's next step is of no interest then. Otherwise it returns an
// empty banner.
func (p *plan) adviseOnHand(in *situation) banner {
	r, hint := in.run, in.keys.Hint
	at, hand := r.Timeline.Cursor(), p.hand()
	startsRace := (at.Choice.Verb == engine.CallOp || at.Choice.Verb == engine.FireTimer) && hand.NextOwner != ""
	isByHand := r.IsDeliveredByHand(at) || (startsRace && r.Inputs.AuthorOf(at) == whatif.User)
	if !isByHand || r.IsInWhatIf() || p.mainView != pictureView || listKeys(hand.Deliveries) == nil {
		return banner{}
	}

	keys := []keymap.Hint{hint("back", "take back"), hint("select", "select")}
	if request := describeDueRequest(r); request != "" {
		keys = slices.Insert(keys, 0, hint("forward", request))
	}
	return banner{keys: keys, shortKeys: keys[:1]}
}

// listHandHints returns the wordings of the hints for the number keys and for passing the turn, longest first.
func (f *frame) listHandHints() (wordings [][]keymap.Hint) {
	hand, sys := f.plan.hand(), f.Run.View.World.System()
	keys := listKeys(hand.Deliveries)
	if f.plan.mainView != pictureView || (keys == nil && hand.NextOwner == "") {
		return nil
	}

	// A learner is not among the nodes in the middle, so its number is hard to guess.
	var learners []keymap.Hint
	for i, c := range hand.Deliveries {
		if c.Verb != engine.NoVerb && sys.Role(c.To).Sink {
			learners = append(learners, keymap.Hint{Label: keymap.Digits[i], Text: "to " + f.Run.CardName(c.To)})
		}
	}
	if f.Run.IsCovered() { // a number that is gone would tell that a node has not answered
		keys, learners = keymap.Digits[:len(hand.Messages)], nil
	}

	format := func(deliver string, learners []keymap.Hint, pass string) (hints []keymap.Hint) {
		isNamed := func(key string) bool {
			return slices.ContainsFunc(learners, func(h keymap.Hint) bool { return h.Label == key })
		}
		if digits := keymap.LabelDigits(slices.DeleteFunc(slices.Clone(keys), isNamed)); digits != "" {
			hints = append(hints, keymap.Hint{Label: digits, Text: deliver})
		}
		hints = append(hints, learners...)
		if len(learners) > 0 && hints[0] == learners[0] {
			hints[0].Text = "deliver " + hints[0].Text
		}
		if pass != "" {
			hints = append(hints, f.keys.Hint("other turn", pass))
		}
		return hints
	}

	if hand.NextOwner != "" {
		pass := "switch to " + hand.NextOwner
		wordings = append(wordings,
			format("deliver "+hand.Owner+"'s messages", learners, pass), format("deliver for "+hand.Owner, learners, pass),
			format("deliver", learners, pass), format("deliver", nil, pass))
	}
	return append(wordings, format("deliver", learners, ""), format("deliver", nil, ""))
}

// fitHandHints returns the longest hints for the hand that fit in a width, followed by others or else by shortOthers.
// It returns nil if none fit.
func (f *frame) fitHandHints(width int, others, shortOthers []keymap.Hint) []keymap.Hint {
	for _, wording := range f.listHandHints() {
		for _, rest := range [][]keymap.Hint{others, shortOthers} {
			if hints := slices.Concat(wording, rest); keymap.TotalWidth(hints)-2 <= width {
				return hints
			}
		}
	}
	return nil
}
