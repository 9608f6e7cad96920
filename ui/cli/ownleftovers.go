package cli

import (
	"context"
	"errors"

	"synod/engine"
	"synod/engine/explore"
	"synod/ui/internal/feature/export/transcript"
)

// A program's files pass from one run into the next. Once it has read one, the commands that judge it give no verdict.

// stopAtLeftovers ends a search as soon as the programs have read a file of another run, as the time limit would.
func (p *ownPrograms) stopAtLeftovers() (release func()) {
	ctx, cancel := context.WithCancelCause(p.ctx)
	p.ctx = ctx
	p.OnLeftovers(func(description string) {
		cancel(errors.New(description))
		p.Interrupt()
	})
	return func() { cancel(nil) }
}

// errLeftovers ends a command whose report would be mistaken for a verdict. refuseVerdict replaces it.
var errLeftovers = errors.New("the program has read a file of another run")

// withholdReport returns errLeftovers if the programs have read a file of another run, unless JSON is wanted, which has
// a field for that.
func (p *ownPrograms) withholdReport() error {
	if asJSON, _ := p.cmd.Flags().GetBool("json"); asJSON || p.Leftovers() == "" {
		return nil
	}
	return errLeftovers
}

// undecidedWalks returns the report of random runs that the programs' leftovers have spoilt.
func (p *ownPrograms) undecidedWalks(sys *engine.System, seed uint64) (*explore.WalkReport, error) {
	return &explore.WalkReport{
		Seed:     seed,
		Score:    make(engine.Score, len(sys.Properties())),
		Stopped:  p.Leftovers(),
		Unjudged: describeNoVerdict(p.Leftovers()),
	}, p.withholdReport()
}

// doubtReplay fails a replay in which the user's programs, if any, have read a file of another run. It returns an error
// if the replay must not be printed.
func (a *app) doubtReplay(r *transcript.PlayedRun) error {
	if a.programs == nil {
		return nil
	}

	if r.Err != nil { // an expectation may have failed because of such a file
		a.programs.Investigate(r.Start.System().Config())
	}
	if leftovers := a.programs.Leftovers(); leftovers != "" {
		r.Err = errors.New("not decided: " + describeNoVerdict(leftovers))
	}
	return a.programs.withholdReport()
}

// describeNoVerdict returns why programs that have read the described leftovers get no verdict.
func describeNoVerdict(leftovers string) string {
	return "the program has read " + leftovers + "; for a verdict, keep its state in memory or in a service such as lin-kv"
}

// refuseVerdict reports that there is no verdict, and returns the error for that.
func (a *app) refuseVerdict(leftovers string) error {
	a.warnf("not decided: %s", describeNoVerdict(leftovers))
	return silentExit(exitUnfinished)
}
