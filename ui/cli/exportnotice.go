package cli

import (
	"cmp"
	"strings"

	"synod/engine/script"
	"synod/ui/internal/feature/export"
	"synod/ui/internal/feature/export/clip"
	"synod/ui/internal/feature/export/transcript"
	"synod/ui/internal/storage/recfile"
)

// playToExport is playToShow for an export of all that a script's trim keeps; see acceptForExport.
func (a *app) playToExport(s *script.Script) (*transcript.PlayedRun, error) {
	r, err := playToShow(s)
	if err != nil {
		return nil, err
	}
	return a.acceptForExport(r, "")
}

// acceptForExport refuses a run that has lost some of the recorded steps that --steps selects. If the run may differ from
// its file in another way, it warns of that, and returns the run with the notice as its first note.
func (a *app) acceptForExport(r *transcript.PlayedRun, steps string) (*transcript.PlayedRun, error) {
	lastStep := r.Script.Head.End
	if steps != "" && !strings.HasSuffix(steps, "..") {
		stretch, err := export.Find(r, steps)
		if err == nil {
			lastStep = max(1, stretch.To)
		}
	}
	if err := clip.CheckSteps(r, lastStep); err != nil {
		return nil, &script.Error{File: r.Script.File, Problem: err.Error()}
	}

	notice := clip.Notice(r)
	if warning := cmp.Or(notice, script.DescribeEdition(r.Start.System())); warning != "" {
		a.warnf("%s: %s", r.Script.File, warning)
	}
	if notice == "" {
		return r, nil
	}
	return playAsWritten(recfile.WithNotice(r.Script, notice))
}
