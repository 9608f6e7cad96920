package zab

import (
	"cmp"
	"fmt"
	"strings"

	"synod/engine"
	"synod/engine/declare/subject"
	"synod/internal/persistent"
	"synod/internal/prose"
)

func (p peer) AppendTo(b []byte) []byte {
	b = p.history.appendTo(b)
	for _, n := range []int{p.acceptedEpoch, p.currentEpoch, p.committed, int(p.phase), p.round, p.epoch, int(p.repeatedAcks)} {
		b = engine.AppendInt(b, int64(n))
	}
	b = p.vote.appendTo(engine.AppendString(b, string(p.leader)))
	b = engine.AppendInt(b, int64(len(p.received)))
	for _, v := range p.received {
		b = v.appendTo(b)
	}
	b = engine.AppendInt(b, int64(len(p.phases)))
	hasClosed := p.connection > 0
	for i := range p.phases {
		hasClosed = hasClosed || p.connections[i] > 0
		last := p.lastZxids[i]
		for _, n := range []int{int(p.phases[i]), p.acceptedEpochs[i], last.epoch, last.counter, p.sent[i], p.logged[i]} {
			b = engine.AppendInt(b, int64(n))
		}
	}
	b = engine.AppendInt(b, int64(len(p.syncs)))
	for _, s := range p.syncs {
		b = engine.AppendInt(engine.AppendString(engine.AppendString(b, s.id), string(s.from)), int64(s.commitCount))
	}
	b = engine.AppendInt(b, int64(len(p.lastRequests)))
	for _, t := range p.lastRequests {
		b = engine.AppendString(b, t.id)
	}
	b = engine.AppendInt(b, int64(len(p.pending)))
	b = engine.AppendInt(b, int64(len(p.watches)))
	for _, w := range p.watches {
		b = engine.AppendString(engine.AppendString(b, string(w.client)), w.path)
		if w.session != initialSessionID(w.client) && p.corrections.Has("end-watch") {
			b = engine.AppendString(b, w.session)
		}
	}
	for _, a := range p.pending {
		b = engine.AppendInt(engine.AppendInt(engine.AppendString(b, a.id), int64(a.epoch)), int64(a.counter))
	}
	if !p.persistHistory {
		b = engine.AppendInt(b, int64(p.flushed))
	}
	if hasClosed { // stored fingerprints have no connections
		b = engine.AppendInt(b, int64(p.connection))
		for _, n := range p.connections {
			b = engine.AppendInt(b, int64(n))
		}
	}
	return b
}

func (v vote) appendTo(b []byte) []byte {
	b = engine.AppendInt(engine.AppendInt(b, int64(v.epoch)), int64(v.lastZxid.epoch))
	return engine.AppendString(engine.AppendInt(b, int64(v.lastZxid.counter)), v.candidate)
}

func (p peer) Fields() []engine.Field { return p.fieldsFrom(0) }

var _ subject.LongLog = peer{}

// FieldsAgainst implements [subject.LongLog].
func (p peer) FieldsAgainst(other engine.Node) []engine.Field {
	return p.fieldsFrom(max(0, persistent.CommonPrefix(p.history, other.(peer).history)-subject.LogContext))
}

// fieldsFrom returns the fields, without the transactions before the index first.
func (p peer) fieldsFrom(first int) []engine.Field {
	fields := []engine.Field{
		{ID: p.historyFieldID(), Text: p.history[first:].String(), Durable: p.persistHistory},
		{ID: "accepted", Text: itoa(p.acceptedEpoch), Durable: p.persistEpoch},
		{ID: "current", Text: itoa(p.currentEpoch), Durable: true},
		engine.Count{Have: p.committed, Need: len(p.history)}.Field("delivered", false),
		{ID: "role", Text: p.roleText()},
	}
	if p.hasTree {
		fields = append(fields, engine.Field{ID: "tree", Text: p.currentTree().String()},
			engine.Field{ID: "watches", Text: p.watchesText()})
	}
	if p.isLeader() {
		fields = append(fields, engine.Field{ID: "others", Text: p.followersText()})
	}
	return fields
}

// historyFieldID returns the ID of the history field, which is "log" if a tree is shown too.
func (p peer) historyFieldID() string {
	if p.hasTree {
		return "log"
	}
	return "history"
}

// watchesText lists the watches registered with this peer.
func (p peer) watchesText() string {
	text := prose.JoinFunc(p.watches, " ", func(w watch) string { return string(w.client) + ":" + w.path })
	return cmp.Or(text, "-")
}

// roleText describes the peer's role and phase in a few words.
func (p peer) roleText() string {
	switch {
	case p.phase == phaseLooking && p.vote.candidate != "":
		return fmt.Sprintf("looks, round %d, for %s", p.round, p.vote.candidate)
	case p.phase == phaseLooking:
		return "looks for a leader"
	case p.isLeader() && p.phase == phaseBroadcast:
		return fmt.Sprintf("leads %d", p.epoch)
	case p.isLeader():
		return fmt.Sprintf("about to lead, %s", phaseNames[p.phase])
	case p.phase == phaseBroadcast:
		return fmt.Sprintf("follows %s", p.leader)
	}
	return fmt.Sprintf("about to follow %s, %s", p.leader, phaseNames[p.phase])
}

// followersText describes each follower's progress, as the leader knows it.
func (p peer) followersText() string {
	var words []string
	for i, id := range p.peers {
		switch {
		case id == p.id || p.phases[i] == phaseLooking:
		case p.phases[i] == phaseBroadcast:
			words = append(words, fmt.Sprintf("%s:%d", id, p.logged[i]))
		default:
			words = append(words, fmt.Sprintf("%s %s", id, phaseNames[p.phases[i]]))
		}
	}
	if len(words) == 0 {
		return "-"
	}
	return strings.Join(words, " ")
}

// isEstablishedLeader reports whether a peer leads and has finished synchronization.
func isEstablishedLeader(n engine.Node) bool {
	p := n.(peer)
	return p.isLeader() && p.phase == phaseBroadcast
}
