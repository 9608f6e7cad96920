package stress

import (
	"context"
	"errors"
	"fmt"

	"synod/engine"
	"synod/engine/maelstrom"
)

// Grade puts a program through the trials of a workload and then through a search. It returns the
// first failure and the name of its trial, or nil if the program passes. The settings override those
// of every trial.
func Grade(ctx context.Context, fork Fork, workload string, settings []engine.Setting) (failure *Finding, trial string, err error) {
	override := func(cfg engine.Config) engine.Config {
		for _, s := range settings {
			cfg = withSetting(cfg, s.Name, s.Values[0])
		}
		return cfg
	}
	trials := maelstrom.Trials(workload)
	protocol, stop := fork(true)
	for _, t := range trials {
		t.Config = override(t.Config)
		if !canStart(protocol, t.Config) { // a program may assume the usual size of a cluster
			t.Config = override(withSetting(t.Config, "nodes", trials[0].Config.Int("nodes")))
		}
		if failure, err = playTrial(ctx, fork, protocol, &t); failure != nil || err != nil {
			stop()
			return failure, t.Says, err
		}
	}
	stop()
	report, err := Search(ctx, fork, Options{Config: override(trials[0].Config), Seed: 1})
	switch {
	case err != nil || ctx.Err() != nil:
		return nil, "", errors.Join(err, ctx.Err())
	case report.Finding != nil:
		return report.Finding, fmt.Sprint("random run ", report.Runs), nil
	case report.Undecided("") != "":
		return nil, "", errors.New(report.Undecided(""))
	}
	return nil, "", nil
}

func canStart(protocol *engine.Protocol, cfg engine.Config) bool {
	_, err := engine.New(protocol, cfg)
	return err == nil
}

// playTrial plays a trial on the fast programs of protocol, and returns its confirmed failure, if any.
func playTrial(ctx context.Context, fork Fork, protocol *engine.Protocol, t *maelstrom.Trial) (*Finding, error) {
	start, err := engine.New(protocol, t.Config)
	if err != nil {
		return nil, err
	}
	run, broken, why, err := t.Play(start)
	if err != nil || why == "" {
		return nil, err
	}
	if broken != nil {
		original := newRunner(ctx, start)
		original.only = broken.ID
		original.follow(run)
		original.finish()
		if original.broken != nil {
			s := &shrinker{ctx: ctx, start: start, best: original}
			s.removeActions()
			if failure, err := confirm(ctx, fork, t.Config, s.best, original); failure != nil || err != nil {
				return failure, err
			}
		}
	}
	careful, stop := fork(false)
	if start, err = engine.New(careful, t.Config); err == nil {
		run, broken, why, err = t.Play(start)
	}
	if err != nil || why == "" {
		stop()
		return nil, err
	}
	end := newRunner(ctx, start)
	end.only = keptID
	end.follow(run)
	last := end.w.History().Last()
	unserved := broken == nil && last != nil && last.Outcome != engine.OK
	return &Finding{Start: start, Run: run, Property: broken, Unserved: unserved, Why: why, Found: run}, nil
}
