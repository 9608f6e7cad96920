package journal

import (
	"fmt"

	"synod/engine"
	"synod/paxos/members"
)

func (j journalnode) AppendTo(b []byte) []byte {
	for _, n := range []int{j.lastPromisedEpoch, j.lastWriterEpoch, j.openSegment, j.serial, j.download.epoch,
		j.download.serial, j.download.segment, j.download.last} {
		b = engine.AppendInt(b, int64(n))
	}
	b = engine.AppendString(engine.AppendString(b, j.download.source), string(j.download.writer))
	b = engine.AppendInt(b, int64(j.segments.Len()))
	for _, s := range j.segments.All() {
		b = s.appendTo(b)
	}
	b = engine.AppendInt(b, int64(len(j.recoveries)))
	for _, d := range j.recoveries {
		b = engine.AppendInt(engine.AppendInt(engine.AppendInt(b, int64(d.first)), int64(d.last)), int64(d.epoch))
	}
	return b
}

// Fields uses Hadoop's names for the durable state.
func (j journalnode) Fields() []engine.Field {
	fields := []engine.Field{
		{ID: "lastPromisedEpoch", Text: itoa(j.lastPromisedEpoch), Durable: j.persistPromise},
		{ID: "lastWriterEpoch", Text: itoa(j.lastWriterEpoch), Durable: true},
		{ID: "segments", Text: j.segments.String(), Durable: true},
		{ID: "accepted", Text: j.recoveries.String(), Durable: j.persistAccepted},
		{ID: "open", Text: "-"},
	}
	if j.openSegment != 0 {
		fields[4].Text = "segment " + itoa(j.openSegment)
	}
	if f := j.download; f.writer != "" {
		fields = append(fields, engine.Field{ID: "downloads",
			Text: fmt.Sprintf("segment %d from %s for %s", f.segment, f.source, f.writer)})
	}
	return fields
}

func (n namenode) AppendTo(b []byte) []byte {
	for _, x := range []int{int(n.phase), n.epoch, n.serial, int(n.succeeded), int(n.failed),
		int(n.outOfSync), n.segment, n.last, n.batchSize, int(n.unfenced)} {
		b = engine.AppendInt(b, int64(x))
	}
	for _, x := range []int{n.best.last, n.best.acceptedInEpoch, n.best.lastWriterEpoch} {
		b = engine.AppendInt(b, int64(x))
	}
	b = engine.AppendBool(b, n.best.finalized)
	for _, s := range []string{string(n.best.from), n.op.ID, n.op.Name, n.lastResult} {
		b = engine.AppendString(b, s)
	}
	return b
}

func (n namenode) Fields() []engine.Field {
	fields := []engine.Field{
		{ID: "role", Text: n.roleText()},
		{ID: "epoch", Text: "-"},
		{ID: "answers", Text: "-"},
		{ID: "segment", Text: "-"},
		{ID: "durable", Text: "-"},
		{ID: "outOfSync", Text: "-"},
	}
	if n.epoch > 0 {
		fields[1].Text = itoa(n.epoch)
	}
	if n.isWaiting() && n.phase != phaseFencing {
		fields[2] = members.CountField("answers", n.succeeded, n.quorum)
	}
	if n.segment > 0 {
		fields[3].Text = "from " + itoa(n.segment)
	}
	if n.segment > 0 && n.last >= n.segment {
		fields[4].Text = "up to " + itoa(n.last)
	}
	if n.outOfSync != 0 {
		fields[5].Text = n.journalnodes.Names(n.outOfSync)
	}
	if n.phase == phasePrepare && n.best.from != "" {
		fields = append(fields, engine.Field{ID: "best", Text: string(n.best.from) + ": " + n.best.Text()})
	}
	if n.unfenced != 0 {
		fields = append(fields, engine.Field{ID: "rivals", Text: n.namenodes.Names(n.unfenced)})
	}
	if n.lastResult != "" {
		fields = append(fields, engine.Field{ID: "told", Text: n.lastResult})
	}
	return fields
}

// roleText describes the NameNode's state in a few words.
func (n namenode) roleText() string {
	if !n.isWaiting() {
		return phaseNames[n.phase]
	}
	return "waits for " + phaseNames[n.phase]
}

// isWriter reports whether the NameNode has finished recovery and has not stopped.
func (n namenode) isWriter() bool { return n.phase >= phaseStartSegment && n.phase <= phaseActive }
