package view

import (
	"slices"
	"strconv"
	"strings"

	"synod/engine"
	"synod/engine/declare/subject"
	"synod/engine/vocabulary"
	"synod/internal/prose"
	"synod/quorum/internal/calls"
	"synod/quorum/internal/model"
	"synod/quorum/internal/wording"
	"synod/quorum/version"
)

// maxCardKeys is how many keys a card shows.
const maxCardKeys = 4

// maxZeroCounters is the longest vector with which a card shows an empty context. A longer one is clutter.
const maxZeroCounters = 4

// observedCard implements [engine.Setup.Card]. It returns a node's card with details that come from the history of
// the run and that the node does not store, such as the vector with which each sibling was written.
func (s *Cluster) observedCard(w *engine.World, id engine.NodeID) engine.Card {
	if r, isReplica := asReplica(w.Node(id)); isReplica {
		// The run's cluster holds the history of versions. A node that a script has replaced with "assume"
		// was built with a fresh one, which lacks that history.
		r.Settings, r.Cluster = s.Settings, s
		return r.cardIn(w)
	}

	request := engine.Request{Format: func(op *engine.Op) string { return s.formatResponse(w, op) }}
	return clientOf(w.Node(id)).cardWith(request, s.keyOfClient(w, id), usesSeveralKeys(w))
}

// keyOfClient returns the key of a client's latest request, or else the key in use.
func (s *Cluster) keyOfClient(w *engine.World, id engine.NodeID) string {
	if op := latestRequestOf(w, id); op != nil {
		return op.Args[0]
	}
	return calls.KeyInUse(s.Settings, w)
}

// Card shows what the replica stores, without what only an observer knows.
func (r Replica) Card() engine.Card { return r.cardIn(nil) }

// The room that a card usually needs, in lines and characters.
const (
	replicaCardLines = 4
	clientCardLines  = 2
	clientCardWidth  = 22
)

// The ranks of a card's rows. A small card drops the highest rank first.
const (
	mainKeyRank  = 0
	optionalRank = 1
)

// cardIn shows the replica's keys with their versions, and the quorums that it is waiting for. w may be nil.
func (r Replica) cardIn(w *engine.World) engine.Card {
	stored := r.Store.List()
	c := engine.Card{Width: r.Cluster.vectorWidth(), Lines: replicaCardLines, State: r.edgeText(w, stored)}
	if len(stored) == 0 {
		c.Rows = []engine.Row{{Label: "empty", Rank: optionalRank}}
	} else {
		c.Rows = r.storeRows(w)
	}

	for i := range r.Ops {
		op := &r.Ops[i]
		awaitsQuorum := op.Phase != model.Answered
		isRead := !op.Write
		isForOtherKey := r.sharesRingAmongKeys(w) && op.Key != calls.KeyInUse(r.Settings, w)
		if (awaitsQuorum || isRead) && !isForOtherKey { // an answered read still collects replies, for read repair
			c.Badge = "coordinator"
		}
		if awaitsQuorum {
			c.Tint = engine.Tint{By: op.Client()}
			c.Rows = append(c.Rows, r.quorumRow(w, op))
		}
	}

	if len(r.Suspects) > 0 {
		suspects := engine.Row{Label: "suspects", Field: "down", Text: model.SpaceList(r.Suspects), Rank: optionalRank}

		// The picture marks crashed nodes. A real system still lists them, since its failure detector picks the fallbacks.
		isTextbook := w != nil && w.System().Labels() == vocabulary.Plain
		if isTextbook && len(r.Ops) == 0 && !slices.ContainsFunc(r.Suspects, w.Up) {
			suspects.Rank = subject.LocalRank
		}
		c.Rows = append(c.Rows, suspects)
	}
	return c
}

// sharesRingAmongKeys reports whether several keys with different replicas are in use. A node then has a role for each
// key, so a word such as "coordinator" could be taken for the wrong one. w may be nil.
func (r Replica) sharesRingAmongKeys(w *engine.World) bool {
	return w != nil && !r.Cluster.storesEveryKeyEverywhere() && usesSeveralKeys(w)
}

// edgeText returns the words in the top edge of the replica's card: its state, or else its data centre. The state
// is about the node, as in "off ring", or about its stored entries, as in "2 siblings". w may be nil.
func (r Replica) edgeText(w *engine.World, stored []model.Entry) string {
	// The user would take "2 siblings" to be about the key in use. If the node stores only other keys,
	// describe none of its entries.
	entriesToDescribe := stored
	lacksKeyInUse := w != nil && r.Store.OfKey(calls.KeyInUse(r.Settings, w)) == nil
	if lacksKeyInUse {
		entriesToDescribe = nil
	}

	state := r.cardState(entriesToDescribe)
	if state == "" && r.NumCentres() > 1 {
		return "centre " + strconv.Itoa(r.Shape.Centre(r.ID)+1)
	}
	return state
}

// storeRows returns the card's rows for up to maxCardKeys keys, and a count of the rest. A small card drops the
// highest rank first, so the main key has the lowest rank and the others follow in order. w may be nil.
func (r Replica) storeRows(w *engine.World) (rows []engine.Row) {
	const maxOtherKeys = maxCardKeys - 1
	mainKey := r.chooseMainKey(w)

	otherKeys := 0
	for key := range r.Store.ByKey.All() {
		if key == mainKey {
			rows = r.appendKeyRows(rows, w, key, mainKeyRank)
			continue
		}
		otherKeys++
		if otherKeys <= maxOtherKeys {
			rows = r.appendKeyRows(rows, w, key, mainKeyRank+otherKeys)
		}
	}

	if omitted := otherKeys - maxOtherKeys; omitted > 0 {
		rows = append(rows, moreKeysRow(omitted))
	}
	return rows
}

// moreKeysRow returns the row that counts the keys which a card does not list.
func moreKeysRow(n int) engine.Row {
	return engine.Row{Label: prose.Count(n, "more key", "more keys"), Field: subject.MoreKeysField(n), Rank: maxCardKeys}
}

// chooseMainKey returns the key that has priority on the replica's card: the key that the clients are using, or
// else the first stored key. w may be nil.
func (r Replica) chooseMainKey(w *engine.World) string {
	if w != nil {
		if key := calls.KeyInUse(r.Settings, w); key != "" {
			return key
		}
	}
	for key := range r.Store.ByKey.All() {
		return key
	}
	return ""
}

// appendKeyRows appends the card's rows for one key, at the given rank: the node's own copy and any hints.
func (r Replica) appendKeyRows(rows []engine.Row, w *engine.World, key string, rank int) []engine.Row {
	copies := r.Store.OfKey(key)

	// If the node stores nothing but one copy of the main key, the card can do without the key's name.
	isOnlyEntry := r.Store.ByKey.Len() == 1 && len(copies) == 1
	isHeadingOptional := isOnlyEntry && rank == mainKeyRank

	for _, e := range r.mergeHints(copies) {
		field := subject.KeyField(key)
		if e.Owner != "" {
			field = subject.HintField(key)
		}
		for _, row := range r.entryRows(w, e, rank, isHeadingOptional) {
			row.Field = field
			rows = append(rows, row)
		}
	}
	return rows
}

// mergeHints shortens the entries of one key for display. Hints that would look the same become one entry that
// lists their owners, as in "hint for B C".
func (r Replica) mergeHints(stored []model.Entry) (merged []model.Entry) {
	for _, e := range stored {
		isSameHint := func(other model.Entry) bool {
			areHints := e.IsHint() && other.IsHint()
			return areHints && other.Object.Equal(e.Object) && r.IsOnDisk(other) == r.IsOnDisk(e)
		}

		if i := slices.IndexFunc(merged, isSameHint); i >= 0 {
			merged[i].Owner += " " + e.Owner
		} else {
			merged = append(merged, e)
		}
	}
	return merged
}

// cardState returns the words in the card's top edge: the node's place in the ring, or what is
// special about its only entry.
func (r Replica) cardState(store []model.Entry) string {
	switch {
	case r.Change.IsPending():
		return "moving"
	case !r.View.Has(r.ID):
		return "off ring"
	case len(store) == 1:
		return entryNote(store[0])
	}
	return ""
}

// entryNote returns "hint for dev3", "2 siblings" or "".
func entryNote(e model.Entry) string {
	switch n := len(e.Object.Siblings); {
	case e.Owner != "":
		return "hint for " + string(e.Owner)
	case n > 1:
		return strconv.Itoa(n) + " siblings"
	}
	return ""
}

// vectorWidth returns the width of a row with a word and a version vector.
func (s *Cluster) vectorWidth() int { return min(max(8+4*len(s.Writers), 22), 30) }

// entryRows returns a heading for a stored key, and one row for each of its siblings. The heading of
// a node's only entry is left out first.
func (r Replica) entryRows(w *engine.World, e model.Entry, rank int, only bool) []engine.Row {
	heading := engine.Row{Label: e.Key + ":", Rank: rank}
	if only {
		heading.Rank = 2
	}
	if note := entryNote(e); !only || note != r.cardState([]model.Entry{e}) {
		heading.Text = note
	}
	rows := []engine.Row{heading}
	versions := r.Cluster.Checker.OwnVectors(w, e.Key, e.Object)
	sharesVector := versions == nil && len(e.Object.Siblings) > 1
	if versions == nil {
		versions = wording.StoredVersions(e.Object, r.Writers)
	}
	for _, v := range versions {
		row := engine.Row{Value: v, Rank: rank, Inline: heading.Text == "" && len(e.Object.Siblings) == 1}
		if r.Stamps() {
			row.Text = wording.StampText(e.Object)
		}
		rows = append(rows, row)
	}
	if sharesVector {
		shared := engine.Version{Vector: wording.Counters(e.Object.Clock, r.Writers)}
		rows = append(rows, engine.Row{Label: "for " + wording.ShortValue(e.Object), Value: shared, Rank: rank})
	}
	if !r.IsOnDisk(e) {
		rows = append(rows, engine.Row{Text: "not on disk", Rank: rank + 1})
	}
	return rows
}

// maxCountedKey is the longest key that fits in the label of a quorumRow.
const maxCountedKey = 8

// quorumRow returns the progress of an operation towards its first unmet requirement. On a ring with several keys,
// it may appear beside the versions of another key, and so names its own. w may be nil.
func (r Replica) quorumRow(w *engine.World, op *model.Operation) engine.Row {
	request := "get"
	switch {
	case op.Write:
		request = wording.WriteVerb(op.Value)
	case op.Phase == model.Repairing:
		request = ""
	}
	if len(op.Key) <= maxCountedKey && r.sharesRingAmongKeys(w) {
		request = op.Key
	}

	x, label := r.FirstUnmet(op), model.JoinWords(request, countedWord(op))
	return engine.Row{
		Label: label,
		Value: engine.Count{Have: r.CountReceived(op, x), Need: x.Count},
		Tint:  engine.Tint{By: op.Client()},
		Rank:  -1,
	}
}

// Card shows the client's request and its causal context.
func (c Client) Card() engine.Card {
	return c.cardWith(engine.Request{Writes: []string{"put", "delete"}, Lists: []string{"get"}}, "", false)
}

// cardWith shows the client's request and its causal context for ownKey, the key of that request, or "" if that is
// unknown. Other contexts take only spare room. A context is labelled with its key, unless only one key is in use.
func (c Client) cardWith(request engine.Request, ownKey string, hasSeveralKeys bool) engine.Card {
	card := engine.Card{Width: clientCardWidth, Lines: clientCardLines, Rows: []engine.Row{{Value: request}}}
	contexts := c.ListContexts()

	// An empty context is a vector of zeros. A long one is shown only if another key's could be mistaken for it.
	usesShortVectors := c.Scheme != version.LastWriter && len(c.Writers) <= maxZeroCounters
	switch own := (model.KeyContext{Key: ownKey, Clock: c.Contexts.Get(ownKey)}); {
	case len(contexts) == 0 && usesShortVectors:
		contexts = []model.KeyContext{own}
	case len(contexts) > 0 && ownKey != "":
		others := slices.DeleteFunc(contexts, func(other model.KeyContext) bool { return other.Key == ownKey })
		contexts = slices.Insert(others, 0, own)
	}

	for _, context := range contexts[:min(len(contexts), maxCardKeys)] {
		row := engine.Row{Label: "context", Value: engine.Version{Vector: wording.Counters(context.Clock, c.Writers)}}
		if len(contexts) > 1 || hasSeveralKeys {
			row.Label = context.Key
		}
		if ownKey != "" && context.Key != ownKey {
			row.Rank = subject.OptionalRank
		}
		card.Rows = append(card.Rows, row)
	}
	return card
}

// formatResponse returns all that the reply to an operation shows its client: "ok",
// "ok: eggs, milk" or "milk, a tombstone". The history records no tombstones.
func (s *Cluster) formatResponse(w *engine.World, op *engine.Op) string {
	if op.Outcome != engine.OK || (!calls.IsWrite(op) && op.Name != "get") {
		return op.Outcome.String()
	}
	values := s.Checker.RepliedValues(w, op)
	list := strings.Join(wording.WithTombstones(values), ", ")
	switch {
	case op.Name == "get" && op.Value == version.Nothing && values[0] != version.Nothing:
		return version.Nothing + " (" + list + ")"
	case op.Name == "get":
		return list
	case len(values) > 1, op.Name == "put" && values[0] != op.Args[1], op.Name == "delete" && values[0] != version.Deleted:
		return "ok: " + list
	}
	return "ok"
}
