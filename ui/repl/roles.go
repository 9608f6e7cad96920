package repl

import (
	"context"
	"math/rand/v2"
	"strconv"
	"strings"

	"synod/internal/prose"
	"synod/presets"
	"synod/ui/internal/feature/course/roleplay"
	"synod/ui/internal/narrate"
	"synod/ui/internal/picture/network"
	"synod/ui/internal/session"
)

const msgHowRole = "A number decides, back takes the decision back, enter goes on, and stop returns to the run."

// startRound starts a round of decisions in a role, with an optional seed. The open run waits.
func (r *repl) startRound(rest string) {
	name, number, _ := strings.Cut(rest, " ")
	names := prose.FormatEach(roleplay.Roles, func(role *roleplay.Role) string { return role.Name })
	seed, err := 1+rand.Uint64N(9999), error(nil)
	if number != "" {
		seed, err = strconv.ParseUint(number, 10, 64)
	}
	role := roleplay.Find(name)
	if role == nil || err != nil {
		r.refuse("write be and one of %s, and optionally a number as the seed.", prose.ListWith(names, "or"))
		return
	}
	round, err := roleplay.NewRound(role, seed, presets.Protocols())
	if err != nil {
		r.refuse("%s", err)
		return
	}
	r.round = round
	r.printf("%s, seed %d. %s %s", role.Title, seed, msgHowRole, role.Notation)
	r.printDecision()
}

// execRoundLine executes an input line during a round.
func (r *repl) execRoundLine(line string) {
	d := r.round.Current
	option, err := strconv.Atoi(line)
	switch isOpen := d.Outcome == roleplay.Open; {
	case line == "stop", line == "" && !isOpen && r.round.IsLast():
		r.printf("%s", strings.Join(r.round.Result(), " "))
		r.closeRound()
	case line == "help":
		r.printf("%s", msgHowRole)
	case line == "?" && isOpen:
		r.printDecision()
	case line == "back":
		d.TakeBack()
		r.printDecision()
	case line == "" && !isOpen:
		if err := r.round.Next(); err != nil {
			r.refuse("%s", err)
			return
		}
		r.unkept = append(r.unkept, d.Run.Finish()...)
		r.printDecision()
	case err == nil && isOpen && option >= 1 && option <= len(d.Options):
		r.decide(option - 1)
	case isOpen:
		r.refuse("type a number from 1 to %d, or stop.", len(d.Options))
	default:
		r.refuse("you have decided. %s", msgHowRole)
	}
}

// closeRound finishes the recording of the round's current decision, if there is a round.
func (r *repl) closeRound() {
	if r.round != nil {
		r.unkept = append(r.unkept, r.round.Current.Run.Finish()...)
		r.round = nil
	}
}

// printDecision prints the user's local view, the question and the options.
func (r *repl) printDecision() {
	d := r.round.Current
	r.printf("%s. You are %s.", narrate.Capitalize(r.round.Position()), d.Name())
	for _, sentence := range network.New(d.States()...).Describe(d.NetworkView()) {
		r.printf("%s", sentence)
	}
	r.printf("%s", d.Question)
	for i, option := range d.Options {
		r.printf("%d: %s.", i+1, option)
	}
}

// decide takes an option, and prints its consequence and the verdict.
func (r *repl) decide(option int) {
	d := r.round.Current
	if err := d.Decide(option, func(s *session.Session) { r.startRecording(s, r.round.Role.Name) }); err != nil {
		r.refuse("%s", err)
		return
	}
	if d.Outcome == roleplay.Searching {
		d.Conclude(d.Search(context.Background(), nil)())
	}
	d.Run.Seek(d.Run.LastStep())
	for _, p := range d.Run.Timeline.Line()[d.Taken.Step:] {
		r.printf("Step %d: %s", p.Step, d.DescribeStep(p))
	}
	if d.Outcome == roleplay.Harmful {
		for _, sentence := range d.History().Sentences() {
			r.printf("%s", sentence)
		}
	}
	headline, proof := d.Verdict()
	r.printf("%s", headline)
	for _, part := range proof {
		r.printf("%s", part)
	}
	if d.OffersHarm() {
		r.printf("Enter shows a situation in which it does harm.")
	}
}
