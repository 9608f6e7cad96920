package pace

import (
	"fmt"
	"slices"
	"strings"

	"synod/engine"
	"synod/engine/script"
	"synod/engine/timeline"
	"synod/ui/internal/narrate"
	"synod/ui/internal/narrate/delay"
	"synod/ui/internal/narrate/explain"
	"synod/ui/internal/narrate/fault"
	"synod/ui/internal/narrate/moments"
	"synod/ui/internal/session/rundoc"
	"synod/ui/internal/session/whatif"
)

// DescribeRewind announces a jump from one point to another, as in "Back to step 12. What if A1 crashes instead?"
// next is the step that follows the jump. It is nil if no other ending begins there, or if the author explains the jump.
func DescribeRewind(from, to, next *timeline.Point) string {
	text := fmt.Sprintf("Back to step %d.", to.Step)
	switch {
	case from.Step < to.Step && to.Up(to.Step-from.Step) == from:
		text = fmt.Sprintf("On to step %d.", to.Step)
	case from.Step < to.Step || from.Up(from.Step-to.Step) != to:
		text = fmt.Sprintf("Back to step %d of an earlier ending.", to.Step)
	}

	if next == nil || next.Step <= to.Step {
		return text
	}
	return text + " What if " + describeDeparture(next, from) + " instead?"
}

// describeDeparture returns a clause such as "A1 crashes" for the step with which a branch begins. A delay that the
// line to left has too is no difference.
func describeDeparture(p, left *timeline.Point) string {
	c, w := p.Choice, p.Parent.State()
	delays := delay.Set(p.Timing.Delayed).AddedAt(p.Parent)
	if left != p.Parent && p.Parent.LeadsTo(left) {
		delays = slices.DeleteFunc(delays, delay.Set(left.Up(left.Step-p.Step).Timing.Delayed).Has)
	}
	if len(delays) > 0 {
		return narrate.Clean(explain.NameMessage(w, delays[0])) + " is " + fault.Delay.Mark
	}

	node := narrate.WithDisplayNames(w.System(), string(c.From))
	var clause string
	switch c.Verb {
	case engine.DeliverMsg:
		clause = explain.NameMessage(w, c) + " arrives next"
	case engine.DropMsg, engine.DupMsg:
		clause = explain.NameMessage(w, c) + " is " + fault.Of(c.Verb).Mark
	case engine.CrashHost:
		clause = node + " crashes"
	case engine.RestartHost:
		clause = node + " restarts"
	case engine.FireTimer:
		clause = node + " times out"
	case engine.CallOp:
		request := append([]string{c.Kind}, w.Protocol().NamedCall(c.Kind, c.Args())...)
		clause = node + " is asked to " + strings.Join(request, " ")
	case engine.Assume:
		clause = "we " + narrate.FormatTypable(w.Protocol(), c)
		if c.Key == engine.Wiped {
			clause = node + " loses its disk"
		}
	case engine.PartitionHosts, engine.CutLink, engine.HealLink:
		clause = whatif.Describe(w, c) + " happens"
	default:
		clause = "the next step is " + narrate.FormatTypable(w.Protocol(), c)
	}
	return narrate.Clean(clause)
}

// AnnounceJump returns the text that says that a run has jumped to a stop, or nil if it has not. after has the later stops of
// that pass.
func AnnounceJump(d *rundoc.Doc, stop rundoc.Stop, after []rundoc.Stop) *script.Entry {
	if !stop.IsJump() || stop.From == stop.At {
		return nil
	}

	isHeading := func(e *script.Entry) bool { return moments.IsChapter(e) && stop.At.Timing.Timed() }
	next := FindDeparture(d, after)
	if slices.ContainsFunc(stop.Entries, func(e *script.Entry) bool { return !isHeading(e) && e.Kind != script.Try }) {
		next = nil
	}

	text := DescribeRewind(stop.From, stop.At, next)
	if d.IsWhatIf(stop.From) && !d.IsWhatIf(stop.At) && !d.IsWhatIf(next) {
		text = "That was a what-if. " + DescribeRewind(stop.From, stop.At, nil)
	}
	return &script.Entry{Kind: script.Narrate, Text: text}
}

// FindDeparture returns the step with which another ending begins at a fork, or nil if the stops after it go on with the oldest
// branch. It skips a wait, with which a fault in simulated time may begin.
func FindDeparture(d *rundoc.Doc, after []rundoc.Stop) *timeline.Point {
	if len(after) == 0 || after[0].IsJump() || !d.HasOlderSibling(after[0].At) {
		return nil
	}
	for _, stop := range after {
		if stop.IsJump() {
			break
		}
		if stop.At.Choice.Verb != engine.Wait {
			return stop.At
		}
	}
	return nil
}

// announceRewind puts an announcement in front of the text of st, the step for stop i, if the run has jumped there.
func (r *stepReader) announceRewind(st *Step, i int) {
	if r.isPassedOver(i) {
		return
	}

	stop := r.tour.Stops[i]
	for origin := i - 1; origin > 0 && r.isPassedOver(origin); origin-- {
		stop.From = r.tour.Stops[origin].From
	}
	st.Announcement = AnnounceJump(r.tour.Doc, stop, r.tour.Stops[i+1:])
	if st.Announcement != nil {
		st.Text = slices.Concat([]*script.Entry{st.Announcement}, st.Text)
	}
}

// isPassedOver reports whether stop i is a jump that only leads to another jump. Of several in a row, only the last is shown.
func (r *stepReader) isPassedOver(i int) bool {
	st, next := r.read(i), r.read(i+1)
	return st.isJump && st.Text == nil && !st.hasHeading && next != nil && next.isJump
}
