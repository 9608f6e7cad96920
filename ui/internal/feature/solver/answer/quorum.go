package answer

import (
	"fmt"
	"strings"

	"synod/internal/prose"
	"synod/quorum/calculator/arithmetic"
	"synod/ui/internal/feature/solver/textbook/quorums"
	"synod/ui/internal/feature/solver/textbook/witness"
)

type quorumSizeFields struct {
	Nodes          int                 `json:"nodes"`
	Votes          int                 `json:"votes"`
	ReadWrite      *arithmetic.Meeting `json:"reads_meet_writes"`
	WriteWrite     *arithmetic.Meeting `json:"writes_meet_writes"`
	ReadsTolerate  *int                `json:"reads_tolerate"`
	WritesTolerate *int                `json:"writes_tolerate"`
	MinimalPairs   [][2]int            `json:"minimal_pairs"`
}

func (r *Report) solveQuorum(s quorums.Sizes) {
	r.Reading = "quorums of " + prose.Count(len(s.Names), "replica", "replicas")
	if s.IsWeighted() {
		r.Reading += fmt.Sprintf(" with %d votes in all; N, R and W count votes", s.Total())
	}
	fields := &quorumSizeFields{Nodes: len(s.Names), Votes: s.Total(), MinimalPairs: s.MinimalPairs()}
	r.fields = fields
	if s.R > 0 {
		fields.ReadsTolerate = new(s.System(s.R).Spare())
	}
	if s.R > 0 && s.W > 0 {
		fields.ReadWrite = new(s.Meeting(s.R, s.W))
		r.Sections = append(r.Sections, ReadsMeetWrites(s))
	} else {
		r.Sections = append(r.Sections, PermittedSizes(s))
	}
	if s.W > 0 {
		fields.WriteWrite, fields.WritesTolerate = new(s.Meeting(s.W, s.W)), new(s.System(s.W).Spare())
		r.Sections = append(r.Sections, WritesMeetWrites(s))
	}
	if s.R > 0 || s.W > 0 {
		r.Sections = append(r.Sections, Tolerance(s))
	}
	canMiss := fields.ReadWrite != nil && !(fields.ReadWrite.Always && fields.WriteWrite.Always)
	if canMiss && len(s.Names) <= witness.MaxReplicas {
		r.witness = func(name string) (witness.File, error) { return witness.Quorum(s, name) }
	} else if canMiss {
		r.Sections[0].Details = append(r.Sections[0].Details,
			fmt.Sprintf("There is no witness run: the simulator has at most %d replicas.", witness.MaxReplicas))
	}
}

// explainMeeting says why quorums of two sizes meet, or which two do not.
func explainMeeting(s quorums.Sizes, one, other int, sum, miss string) string {
	m, sign := s.Meeting(one, other), "≤"
	if one+other > s.Total() {
		sign = ">"
	}
	comparison := fmt.Sprintf("%s = %d %s N = %d", sum, one+other, sign, s.Total())
	switch {
	case !m.Always:
		return fmt.Sprintf("No: %s. "+miss, comparison, prose.List(m.One), prose.List(m.Other))
	case one+other <= s.Total():
		return "Yes. Although " + comparison + ", these weights cannot be split into two such quorums."
	}
	return "Yes: " + comparison + ", so they have a replica in common."
}

// ReadsMeetWrites explains whether every read quorum intersects every write quorum.
func ReadsMeetWrites(s quorums.Sizes) Section {
	section := Section{Question: "Does every read quorum meet every write quorum?",
		Answer:      explainMeeting(s, s.R, s.W, "R + W", "A read from %s misses a write to %s."),
		Conventions: []string{"Quorums are strict: they consist of these replicas, never of fallback nodes."}}
	addIf(&section.Details, s.Meeting(s.R, s.W).Always,
		"So a read reaches a replica that has the last completed write. That does not imply linearizability: during a write, one read may return the new value and a later read the old one.")
	return section
}

// WritesMeetWrites explains whether any two write quorums intersect.
func WritesMeetWrites(s quorums.Sizes) Section {
	return Section{
		Question: "Do any two write quorums meet?",
		Answer:   explainMeeting(s, s.W, s.W, "2W", "A write to %s misses another to %s."),
	}
}

// Tolerance explains how many replicas may fail.
func Tolerance(s quorums.Sizes) Section {
	var parts []string
	for i, votes := range []int{s.R, s.W} {
		if votes == 0 {
			continue
		}
		part := []string{"Reads", "Writes"}[i] + " tolerate " + prose.Count(s.System(votes).Spare(), "failure", "failures")
		if !s.IsWeighted() {
			part += fmt.Sprintf(" (N - %c)", "RW"[i])
		}
		parts = append(parts, part+".")
	}
	section := Section{Question: "How many failures does each tolerate?", Answer: strings.Join(parts, " ")}
	addIf(&section.Conventions, s.IsWeighted(), "Any replicas may fail, also those with the most votes.")
	return section
}

// PermittedSizes lists the sizes that make quorums meet, for a problem that leaves R or W open.
func PermittedSizes(s quorums.Sizes) Section {
	var pairs []string
	for _, pair := range s.MinimalPairs() {
		pairs = append(pairs, fmt.Sprintf("(%d, %d)", pair[0], pair[1]))
	}
	n := s.Total()
	section := Section{
		Question: "Which sizes satisfy R + W > N and 2W > N?",
		Answer:   "The minimal pairs (R, W) are " + prose.List(pairs) + ". Either number may be higher.",
	}
	addIf(&section.Details, s.W > 0, fmt.Sprintf("With W = %d, R + W > %d needs R = %d or more.", s.W, n, n-s.W+1))
	addIf(&section.Details, s.R > 0, fmt.Sprintf("With R = %d, both need W = %d or more.", s.R, max(n-s.R+1, n/2+1)))
	return section
}
