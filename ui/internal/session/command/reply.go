package command

import (
	"fmt"
	"slices"
	"strings"

	"synod/engine"
	"synod/engine/declare/checkplan"
	"synod/internal/prose"
	"synod/ui/internal/narrate"
	"synod/ui/internal/narrate/outlook"
	"synod/ui/internal/session"
)

// This file has the commands that all front ends carry out alike.

// DescribeNodes returns a sentence about the state of the named node, or of each node if name is empty.
func DescribeNodes(w *engine.World, name string) (sentences []string) {
	ids := findNodes(name, w.System())
	if name == "" {
		for _, n := range w.System().Nodes() {
			ids = append(ids, n.ID)
		}
	}

	for _, id := range ids {
		sentences = append(sentences, describeNode(w, id))
	}
	return sentences
}

func describeNode(w *engine.World, id engine.NodeID) string {
	parts := []string{}
	if !w.Up(id) {
		parts = append(parts, "down")
	}

	p := w.Protocol()
	for _, f := range p.Shown(w.Node(id).Fields()) {
		text, where := narrate.FormatValue(f), "in memory"
		if narrate.DashIfEmpty(f.Text) != f.Text {
			text = "nothing"
		}
		if f.Durable {
			where = "on disk"
		}
		parts = append(parts, fmt.Sprintf("%s %s, %s", p.FieldName(f.ID), text, where))
	}
	return fmt.Sprintf("%s, %s: %s.", p.NodeName(id), w.System().Role(id).Label(), strings.Join(parts, "; "))
}

// DescribeProperties returns a sentence about each invariant and each watched expression at the cursor.
func DescribeProperties(s *session.Session) (sentences []string) {
	at := s.Timeline.Cursor()
	for i, p := range at.World.System().Properties() {
		line := narrate.Property(p, at.Score[i])
		sentences = append(sentences, strings.TrimPrefix(line, narrate.Mark(at.Score[i].State())+" ")+".")
	}
	if on := narrate.DescribeAssumptions(at.World); on != "" {
		sentences = append(sentences, on)
	}
	for _, w := range s.Inquiry.Watched() {
		sentences = append(sentences, "watched: "+w.Text+" is "+w.Value)
	}
	return sentences
}

// DescribeViolations returns a sentence about each violation up to the cursor. It leaves out those of the last step if
// they might answer an open question.
func DescribeViolations(s *session.Session) (sentences []string) {
	at := s.Timeline.Cursor()
	properties := at.World.System().Properties()
	if s.Lesson.HidesOutcome() && at.Parent != nil {
		at = at.Parent
	}

	for _, i := range narrate.Violations(at) {
		sentences = append(sentences, fmt.Sprintf("At step %d: %s.", at.Score[i].At, checkplan.NameViolation(&properties[i])))
		if text := outlook.FindRecovery(at, i).Text; text != "" && !slices.Contains(sentences, text+".") {
			sentences = append(sentences, text+".")
		}
	}
	return sentences
}

// DescribePosition returns a sentence about the cursor's place in the run.
func DescribePosition(s *session.Session) string {
	at := s.Timeline.Cursor()
	inFlight := prose.Count(len(at.World.Flight()), "message is", "messages are")
	return fmt.Sprintf("Step %d of %d on branch %s; %s in flight.", at.Step, s.LastStep(), s.Timeline.CurrentBranch().Name, inFlight)
}

// DescribeSimulation returns a sentence about the settings of the scheduler.
func DescribeSimulation(s *session.Session) string {
	clients := "off"
	if s.Sim.Clients {
		clients = "on"
	}
	return fmt.Sprintf("Clients %s, latency %g s, loss %g%%, seed %d.", clients, s.Sim.Latency.Seconds(), 100*s.Sim.Loss, s.Sim.Seed)
}

// SetSimulation carries out the command clients, latency or loss, with a value that Parse has accepted.
// It returns why that is not possible, or "".
func SetSimulation(s *session.Session, name, value string) (problem string) {
	switch name {
	case "clients":
		s.Sim.Clients = strings.EqualFold(value, "on")
	case "latency":
		s.Sim.Latency = ParseDuration(value)
	case "loss":
		percent := parseNumber(value)
		if percent > 0 && s.Timeline.Cursor().World.System().Config().Network == engine.Fifo {
			return "a FIFO link cannot lose just one message; cut the link instead"
		}
		s.Sim.Loss = percent / 100
	}
	return ""
}
