package clip

import (
	"cmp"
	"errors"
	"fmt"
	"slices"

	"synod/engine/script"
	"synod/ui/internal/feature/export/transcript"
)

// CheckSteps returns an error if r lacks a recorded step that an export of the steps up to lastStep would show. A lastStep
// of 0 stands for all steps.
func CheckSteps(r *transcript.PlayedRun, lastStep int) error {
	isLost := func(ev script.Event) bool {
		return ev.Skipped && ev.Entry.Kind == script.Choose && (lastStep == 0 || ev.Point.Step < lastStep)
	}
	if !slices.ContainsFunc(r.Events, isLost) {
		return nil
	}

	first := firstNotice(r)
	problem := "this release cannot play the run as it was recorded: " + first.Notice
	lastFaithful := first.Point.Step
	if !first.Skipped {
		lastFaithful--
	}
	if lastFaithful < 1 {
		return errors.New(problem)
	}
	return fmt.Errorf("%s; export only the steps up to %d, with --steps or a trim", problem, lastFaithful)
}

// Notice returns the reason why r may differ from the run that was stored, or "".
func Notice(r *transcript.PlayedRun) string { return cmp.Or(r.Notice, firstNotice(r).Notice) }

func firstNotice(r *transcript.PlayedRun) script.Event {
	if i := slices.IndexFunc(r.Events, func(ev script.Event) bool { return ev.Notice != "" }); i >= 0 {
		return r.Events[i]
	}
	return script.Event{}
}
