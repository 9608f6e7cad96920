// Package declare has what a protocol tells the front ends besides its cards and chips. A protocol's Build stores a
// [Display] in engine.Setup.Display. The packages below this one have the types of the answers, and checkplan has the
// model checker's part.
//
// Every field is optional. No function may change a state, and none affects fingerprints or searches.
package declare

import (
	"iter"

	"synod/engine"
	"synod/engine/declare/chart"
	"synod/engine/declare/progress"
	"synod/engine/declare/subject"
	"synod/internal/prose/ranked"
)

// Display answers questions about the whole cluster. Its functions may close over the configuration.
type Display struct {
	// Roles answers questions about single nodes, by the ID of their role.
	Roles map[string]*Role

	// Progress reports who waits for whom, and why the cluster is blocked.
	Progress func(now *engine.World) progress.Report
	// DescribeFate says what a crash, a restart or a change of the links between two states means for the data.
	DescribeFate func(before, after *engine.World) progress.Fate
	// DescribeRisk returns a sentence about how a later request can overturn a decision, or "".
	DescribeRisk func(now *engine.World) string
	// DescribeStake returns sentences about the value that a step decides against, saves or leaves unharmed, or "". It is
	// called for every delivery, so it has to dismiss most of them quickly.
	DescribeStake func(before, after *engine.World) string
	// FindSurprise returns an outcome of a step that users may not expect, or the zero Surprise. It is called for every
	// step, so it has to dismiss an ordinary one quickly.
	FindSurprise func(before, after *engine.World) progress.Surprise
	// RemarkOn returns sentences for the caption of a step that the acting node cannot know, or nil. rule is the ID of the
	// rule that has the headline, if any. recall has to follow the whole run, so an ordinary step must not call it.
	RemarkOn func(s *engine.Step, rule string, recall func() progress.Recollection) ranked.Text
	// TraceWrite returns what has become of the value that op writes. It is zero if op is no write, or if the protocol
	// cannot tell. steps yields the explained steps from op's call up to the state now.
	TraceWrite func(now *engine.World, op *engine.Op, steps iter.Seq[*engine.Step]) progress.Write
	// Remedies are the IDs of the rules by which the cluster makes up for a fault, as read repair does. The summary of a run
	// quotes their captions.
	Remedies []string

	// Subject returns the service, the links at rest and the keys that the picture shows.
	Subject func(now *engine.World) subject.Subject
	// Vocabulary returns a real system's words, for a label set.
	Vocabulary func(labels string) subject.Vocabulary
	// Algorithm is the pseudocode, in the format of algorithm.txt.
	Algorithm string
	// UsesMajorities is set if all quorums are majorities, so that the status line can say on which side one remains.
	UsesMajorities bool
	// LabelWithKey returns the text of a log entry with its key, such as "alice=100", given its engine.Entry.Value. It is
	// for entries that leave out the key to stay short.
	LabelWithKey func(value string) string
	// Store is set if Subject returns a subject.Store.
	Store *Store

	// History is set if the protocol has charts of a run's past.
	History *History
}

// Store answers questions about the keys of a replicated store. All fields are required.
type Store struct {
	// KeyOfMessage returns the one key that a message reads or writes, or answers about, or else "".
	KeyOfMessage func(now *engine.World, m *engine.Message) string
	// PlaceKey returns the hash ring with a key on it, or nil if every node stores every key.
	PlaceKey func(now *engine.World, key string) *engine.HashRing
	// ValuesRead returns the values that a read quorum has found. There are several if they are siblings.
	ValuesRead func(read *engine.Quorum) []string
}

// History declares the charts of a run's past. Names and Observe are required.
type History struct {
	Names []string // of the charts, such as "ballots"
	// Observe returns the observer of a run that begins in start.
	Observe func(start *engine.World) chart.Observer
	// Recollect returns the causes and outcomes that such an observer remembers.
	Recollect func(chart.Observer) progress.Recollection
	// Coordination returns the coordinators that such an observer remembers.
	Coordination func(chart.Observer) subject.Coordination
}

// Of returns the display of a system, which is zero if its protocol declares none.
func Of(sys *engine.System) Display {
	if display, _ := sys.Declarations(); display != nil {
		return *display.(*Display)
	}
	return Display{}
}

// RoleOf returns the display of a node's role, which is zero if there is none, or no such node.
func RoleOf(sys *engine.System, id engine.NodeID) Role {
	role, roles := sys.Role(id), Of(sys).Roles
	if role == nil || roles[role.ID] == nil {
		return Role{}
	}
	return *roles[role.ID]
}
