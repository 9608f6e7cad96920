package primarybackup

import (
	"iter"
	"slices"

	"synod/engine"
	"synod/engine/declare/progress"
	"synod/internal/consistency/conflict"
	"synod/internal/prose"
)

// traceWrite implements [declare.Display.TraceWrite] for an append. It counts the members whose logs have the value.
// A member that is down counts only until another has replaced it, or a crash would seem to add a copy.
func (s *settings) traceWrite(w *engine.World, op *engine.Op, _ iter.Seq[*engine.Step]) progress.Write {
	if op.Name != opAppend || isSuperseded(w, op) {
		return progress.Write{}
	}

	write := progress.Write{Status: progress.Undecided, Value: op.Args[0]}
	conf := w.Node(s.authority).(authority).conf
	hasValue := func(r record) bool { return r.value == write.Value }
	isSpreading, running := false, 0
	for _, id := range s.members {
		log, isInSync := w.Node(id).(member).log, conf.inSync&s.setOf(id) != 0
		if i := slices.IndexFunc(log, hasValue); i >= 0 {
			write.Copies++
			if w.Up(id) {
				running++
			}
			write.IsRepeated = write.IsRepeated || (isInSync && slices.ContainsFunc(log[i+1:], hasValue))
		} else if isInSync && conf.leader != "" && w.Connected(conf.leader, id) { // it is about to get a copy
			isSpreading = true
		}
	}
	write.Copies = max(running, min(write.Copies, s.copies))
	if !isSpreading {
		write.Wanted = min(s.copies, len(s.members))
	}

	if op.Outcome == engine.OK && write.Copies == 0 {
		return progress.NewWrite(progress.Lost, write.Value, "lost")
	}
	if op.Outcome == engine.OK {
		write.Status = progress.Kept
	}
	write.Label = "no copy"
	if write.Copies > 0 {
		write.Label = prose.Count(write.Copies, "copy", "copies")
	}
	write.Predicate = "has " + write.Label
	return write
}

// isSuperseded reports whether an append has failed, while another of the same value has not. Copies are counted by value,
// so they would seem to come from the failed one.
func isSuperseded(w *engine.World, op *engine.Op) bool {
	return op.Outcome == engine.Failed && slices.ContainsFunc(w.History().Ops(), func(other *engine.Op) bool {
		return other.Name == opAppend && other.Args[0] == op.Args[0] && other.Outcome != engine.Failed
	})
}

// mayRetryAfter implements [declare.Role.MayRetryAfter]. A client asks who leads before it tries again. A steady one also
// keeps a record until it has resent it, whatever else it is asked to do.
func mayRetryAfter(w *engine.World, failed, other *engine.Op) bool {
	if other.Name == opLocate || failed.Name != opAppend {
		return other.Name == opLocate
	}

	c, value := w.Node(other.Client).(client), failed.Args[0]
	for op := range w.History().Recent() {
		if op.ID == failed.ID {
			break
		}
		if op.Client == c.id && op.Detail == conflict.Resent && op.Args[0] == value {
			return true
		}
	}
	return slices.ContainsFunc(c.unacked, func(r record) bool { return r.value == value })
}
