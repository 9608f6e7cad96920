package session

import (
	"fmt"
	"slices"
	"strings"

	"synod/engine"
	"synod/engine/script"
	"synod/engine/timeline"
	"synod/ui/internal/narrate"
	"synod/ui/internal/narrate/outlook"
	"synod/ui/internal/session/action"
	"synod/ui/internal/session/debugger"
)

// runDebugCommand executes line if it is a debugger command, which handled reports.
func (in *Inquiry) runDebugCommand(line string) (msg, problem string, handled bool) {
	word, rest, _ := strings.Cut(line, " ")
	rest = strings.TrimSpace(rest)
	if word == "until" { // it takes steps, which the debugger cannot
		msg, problem = in.cmdUntil(rest)
		return narrate.Clean(msg), problem, true
	}

	msg, problem, handled = in.debug.Execute(word, rest)
	return narrate.Clean(msg), problem, handled
}

// Watched returns the watched expressions with their values at the cursor.
func (in *Inquiry) Watched() []debugger.Watch { return in.debug.Watched() }

// CompleteLine returns the completions of a partial line for Say: possible choices, commands with their
// arguments, and expressions.
func (in *Inquiry) CompleteLine(line string) []string {
	// The prompt accepts any legal step, even beyond the script's fault budgets.
	return in.debug.Complete(line, unlimitedMenu(in.session.menu))
}

// CompleteExpression returns the completions of an expression that follows no command.
func (in *Inquiry) CompleteExpression(x string) []string { return in.debug.CompleteExpression("", x) }

// maxRunSteps is the number of steps after which runUntil gives up.
const maxRunSteps = script.MostUntil

// runUntil takes steps until found describes a match or there is another reason to pause. It
// returns why it stopped, which is notFound after maxRunSteps.
func (in *Inquiry) runUntil(faultModel engine.Menu, notFound string, found func(*timeline.Point) string) string {
	s := in.session
	from := s.Timeline.Cursor()
	for n := 1; n <= maxRunSteps; n++ {
		if n > 1 && (s.Lesson.OpenDeferredQuestion() || s.Lesson.Question() != nil) {
			return MsgAsk
		}
		before := s.Timeline.Cursor()
		result, ok := s.stepOnce(from, faultModel)
		at := s.Timeline.Cursor()
		why := found(at)
		switch {
		case at == before:
			return result.Text
		case why != "":
			return "Stopped: " + why + " (" + narrate.FormatSteps(n) + " on)."
		}
		why = in.pauseReason(at)
		if why != "" {
			return why
		}
		if !ok || !slices.Contains([]action.Kind{action.Done, action.ScriptOver, action.ScriptGoesBack}, result.Kind) {
			return result.Text
		}
	}
	return notFound
}

// cmdUntil runs on, first with the script and then with the first available choices, until an
// expression holds.
func (in *Inquiry) cmdUntil(text string) (msg, problem string) {
	s := in.session
	if text == "" {
		return "", msgUntilWhat
	}
	x, err := script.Compile(text, s.Timeline.Cursor().World.System())
	if err != nil {
		return "", debugger.FormatLineError(err, len("until "))
	}
	if holds, err := x.HoldsAt(s.Timeline.Cursor()); err != nil {
		return "", debugger.FormatLineError(err, len("until "))
	} else if holds {
		return "It is already true here: " + text, ""
	}
	msg = in.runUntil(s.FaultModel(), fmt.Sprintf(msgRunMost, maxRunSteps), func(p *timeline.Point) string {
		if holds, err := x.HoldsAt(p); err == nil && holds {
			return text + " holds here"
		}
		return ""
	})
	return msg, ""
}

// findPause returns why autoplay must pause at p: a violation, the end of a replay or a breakpoint. Otherwise it is zero.
func (in *Inquiry) findPause(p *timeline.Point) action.Result {
	if p.Parent == nil {
		return action.Result{}
	}
	if why := in.session.DescribeViolation(p); why != "" {
		return action.Report(why)
	}
	if end := in.session.findEndOfReplay(p); end.Kind != action.Done {
		return end
	}
	return action.Report(in.debug.DescribeStop(p))
}

// pauseReason returns the text of findPause.
func (in *Inquiry) pauseReason(p *timeline.Point) string { return in.findPause(p).Text }

// SeekNextStepOf advances to the next step in which the host of node id takes part, playing on past the
// known run if necessary. It repairs no fault by itself.
func (in *Inquiry) SeekNextStepOf(id engine.NodeID) string {
	s := in.session
	name := in.nodeName(id)
	staysDown := func() bool {
		return !s.Timeline.Cursor().State().Up(id) && !s.HasStepsToReplay() && s.Timeline.Next() == nil
	}
	if staysDown() {
		return fmt.Sprintf(msgNodeStaysDown, name)
	}

	menu := s.FaultModel()
	menu.NoRepair = true
	menu.Ticks = 0 // or one clock would tick for ever in an idle cluster
	return in.runUntil(menu, fmt.Sprintf(msgNodeIdle, name, maxRunSteps), func(p *timeline.Point) string {
		switch isInvolved := debugger.InvolvesHostOf(p, id); {
		case isInvolved && p.Choice.Verb == engine.DropMsg:
			return "a message to " + name + " is lost"
		case isInvolved:
			return name + " takes part"
		case staysDown():
			return name + " stays down"
		}
		return ""
	})
}

// SeekPreviousStepOf goes back to the previous step in which the host of node id took part.
func (in *Inquiry) SeekPreviousStepOf(id engine.NodeID) string {
	for p := in.session.Timeline.Cursor().Parent; p != nil; p = p.Parent {
		if debugger.InvolvesHostOf(p, id) {
			in.session.Seek(p.Step)
			return ""
		}
	}
	return "Before this step " + in.nodeName(id) + " did nothing."
}

func (in *Inquiry) nodeName(id engine.NodeID) string {
	return outlook.Name(in.session.Timeline.Cursor().World.System(), id)
}
