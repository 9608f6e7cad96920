// Package answer solves a textbook problem, and puts the answers and their reasons into words.
package answer

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"strings"

	"synod/engine/script"
	"synod/internal/consistency/verdict"
	"synod/ui/internal/feature/solver/picture"
	"synod/ui/internal/feature/solver/textbook/notation"
	"synod/ui/internal/feature/solver/textbook/witness"
	"synod/ui/internal/text/textwidth"
)

// Report holds the answers to the usual questions about a problem.
type Report struct {
	Problem  *notation.Problem
	Reading  string // what kind of problem it was taken for
	Sections []Section
	// Witnesses names the runs that the simulator has replayed.
	Witnesses []string

	isImpossible bool // the last section says that the state cannot occur
	fields       any  // the JSON fields of the kind
	witness      func(name string) (witness.File, error)
}

// Section is a question with its answer.
type Section struct {
	Question    string   `json:"question"`
	Answer      string   `json:"answer"`
	Details     []string `json:"details"`
	Conventions []string `json:"conventions"` // what the answer assumes
	Undecided   bool     `json:"undecided"`
}

// Solve answers a problem. An error means that the simulator rejected a witness, which is a bug.
func Solve(p *notation.Problem) (*Report, error) {
	r := &Report{Problem: p}
	switch p.Kind {
	case notation.Raft:
		r.solveRaft(p.Raft)
	case notation.Paxos:
		r.solvePaxos(p.Paxos)
	case notation.History:
		r.solveHistory(p.History)
	case notation.Clocks:
		r.solveDiagram(p.Diagram)
	case notation.Vectors:
		r.solveVectors(p.Vectors)
	case notation.Quorum:
		r.solveQuorum(p.Quorum)
	}
	if r.witness == nil {
		return r, nil
	}
	file, err := r.witness("")
	for _, name := range file.Others {
		if _, err := r.witness(name); err != nil {
			return nil, err
		}
	}
	r.Witnesses = append(file.Runs, file.Others...)
	return r, err
}

// Witness returns a script with the run of the given name, or with all runs if the name is empty.
func (r *Report) Witness(name string) (*script.Script, error) {
	switch {
	case !slices.Contains([]notation.Kind{notation.Raft, notation.Paxos, notation.Quorum}, r.Problem.Kind):
		return nil, errors.New("only problems on Raft, Paxos and quorums have witness runs")
	case len(r.Witnesses) == 0:
		return nil, errors.New("no answer to this problem has a witness run")
	case name != "" && !slices.ContainsFunc(r.Witnesses, func(w string) bool { return strings.EqualFold(w, name) }):
		return nil, fmt.Errorf("there is no witness '%s'; expected one of %s", name, strings.Join(r.Witnesses, ", "))
	}
	file, err := r.witness(name)
	if err != nil {
		return nil, err
	}
	s, err := script.Parse("witness", []byte(file.Text))
	if err == nil && r.Problem.Title != "" {
		s.Head.Title = r.Problem.Title
	}
	return s, err
}

// IsUndecided reports whether some question has no answer.
func (r *Report) IsUndecided() bool {
	return slices.ContainsFunc(r.Sections, func(s Section) bool { return s.Undecided })
}

// Lines returns the report as text. Everything but the picture is wrapped to the width.
func (r *Report) Lines(width int) []string {
	reading := "Read as " + r.Reading + "."
	if other := r.Problem.Other; other != "" {
		reading = fmt.Sprintf("Read as %s, not as %s (for that, add --kind %[2]s): %s.", r.Problem.Kind, other, r.Reading)
	}
	lines := textwidth.Wrap(reading, width)
	for _, note := range r.Problem.Notes {
		lines = append(lines, Indent("", "  ", note, width)...)
	}
	lines = append(lines, "")
	for _, line := range picture.Solved(r.Problem).Text() {
		lines = append(lines, "  "+line)
	}
	sections := r.Sections
	if last := len(sections) - 1; r.isImpossible { // the other answers matter less
		sections = slices.Concat(sections[last:], sections[:last])
	}
	for _, s := range sections {
		lines = append(append(lines, "", s.Question), Indent("  ", "  ", s.Answer, width)...)
		for _, detail := range s.Details {
			lines = append(lines, Indent("  - ", "    ", detail, width)...)
		}
		if len(s.Conventions) > 0 {
			lines = append(lines, Indent("  ", "  ", "Convention: "+strings.Join(s.Conventions, " "), width)...)
		}
	}
	return lines
}

// Indent wraps text to a width, with one prefix for its first line and another for the rest.
func Indent(first, rest, text string, width int) []string {
	lines := textwidth.Wrap(text, max(width-max(textwidth.Cells(first), textwidth.Cells(rest)), 20))
	for i := range lines {
		lines[i], first = first+lines[i], rest
	}
	return lines
}

// MarshalJSON encodes the kind, the fields of that kind, and then the words of the report.
func (r *Report) MarshalJSON() ([]byte, error) {
	sections := slices.Clone(r.Sections)
	for i, s := range sections {
		sections[i].Details, sections[i].Conventions = orEmpty(s.Details), orEmpty(s.Conventions)
	}
	var members [][]byte
	for _, part := range []any{map[string]any{"kind": r.Problem.Kind}, r.fields, struct {
		Read      string        `json:"read"`
		OtherKind notation.Kind `json:"other_kind,omitempty"`
		Notes     []string      `json:"notes"`
		Answers   []Section     `json:"answers"`
		Witnesses []string      `json:"witnesses"`
	}{r.Problem.Format(), r.Problem.Other, orEmpty(r.Problem.Notes), sections, orEmpty(r.Witnesses)}} {
		object, err := json.Marshal(part)
		if err != nil {
			return nil, err
		}
		members = append(members, object[1:len(object)-1])
	}
	return slices.Concat([]byte("{"), bytes.Join(members, []byte(",")), []byte("}")), nil
}

// orEmpty returns a list that JSON encodes as [] instead of null.
func orEmpty[T any](list []T) []T { return append([]T{}, list...) }

// denial returns the answer that a state cannot occur.
func denial(v *verdict.Violation) string {
	return "No. It breaks the rule: " + v.Rule + ". " + v.Reason
}

// addIf appends a sentence to a list if a condition holds.
func addIf(list *[]string, condition bool, sentence string) {
	if condition {
		*list = append(*list, sentence)
	}
}
