package cli

import (
	"path/filepath"
	"slices"

	"synod/engine/script"
	"synod/ui/internal/session"
	"synod/ui/internal/storage/recfile"
	"synod/ui/internal/storage/userdata"
)

// runFinder finds the recordings of one script: a file or a built-in scenario.
type runFinder struct {
	script  *script.Script
	name    string
	file    string // as in userdata.Source
	sources userdata.Sources
}

func newRunFinder(s *script.Script, name string, sources userdata.Sources) runFinder {
	f := runFinder{script: s, name: name, sources: sources}
	if !s.BuiltIn {
		f.file = userdata.SourceAt(s.File).File
	}
	return f
}

// isRun reports whether r is known to be a run of the script.
func (f runFinder) isRun(r userdata.Recording) bool {
	source := f.sources.Of(r.Path)
	if f.file == "" {
		return source.IsKnown && source.File == "" && r.Of(f.name)
	}
	return source.File != "" && userdata.IsSameFile(source.File, f.file)
}

// mayBeRun reports whether r is a run of the script, or has its name and is of no other script that still exists.
func (f runFinder) mayBeRun(r userdata.Recording) bool {
	return f.isRun(r) || (f.hasName(r) && (!f.sources.Of(r.Path).IsKnown || f.rateMove(r) > 0))
}

// hasName reports whether r is named like the script, or like the file that the script's path is a link to.
func (f runFinder) hasName(r userdata.Recording) bool {
	return r.Of(f.name) || (f.file != "" && r.Of(f.file))
}

// rateMove returns how many trailing elements the path of r's file shares with the script's, if that file is gone and may have
// become the script's. Otherwise it returns 0. For example, old/week2/talk gets 2 for new/week2/talk. It gets 0 for
// new/week1/talk if new/week2/talk exists, and else 1.
func (f runFinder) rateMove(r userdata.Recording) (shared int) {
	old := f.sources.Of(r.Path).File
	if old == "" || f.file == "" || isRegularFile(old) {
		return 0
	}

	tail := ""
	for depth, dir := 1, f.file; old != filepath.Dir(old) && dir != filepath.Dir(dir); depth++ {
		tail = filepath.Join(filepath.Base(old), tail)
		old, dir = filepath.Dir(old), filepath.Dir(dir)

		switch moved := filepath.Join(dir, tail); {
		case moved == f.file:
			shared = depth
		case isRegularFile(moved):
			return 0
		}
	}
	return shared
}

// hasHeader reports whether r has the script's title, and comes from the same built-in scenario, if from any.
func (f runFinder) hasHeader(r userdata.Recording) bool {
	recording, err := session.ReadRecording(r.Path)
	if err != nil {
		return false
	}

	from, _ := recfile.OriginOf(recording)
	hasTitle := recording.Head.Title == f.script.Head.Title || recfile.OverridesOf(recording, f.script) != ""
	if f.script.BuiltIn {
		return from != "" || hasTitle // scenarios get new titles
	}
	ownFrom, _ := recfile.OriginOf(f.script)
	return hasTitle && from == ownFrom && recording.Head.Protocol == f.script.Head.Protocol
}

// findRuns returns those of the recordings that are runs of the script. If none is known to be, it returns the first one that the
// script's file had before a move, or else the first one of an earlier release. It returns none if that is ambiguous.
func (f runFinder) findRuns(recordings []userdata.Recording) []userdata.Recording {
	if runs := slices.DeleteFunc(slices.Clone(recordings), func(r userdata.Recording) bool { return !f.isRun(r) }); len(runs) > 0 {
		return runs
	}

	var similar []userdata.Recording // for each source, the first run with the script's name and header
	for _, r := range recordings {
		hasSameSource := func(other userdata.Recording) bool { return f.sources.Of(other.Path) == f.sources.Of(r.Path) }
		if f.hasName(r) && !slices.ContainsFunc(similar, hasSameSource) && f.hasHeader(r) {
			similar = append(similar, r)
		}
	}
	if len(similar) == 1 && f.mayBeRun(similar[0]) {
		return similar
	}

	slices.SortFunc(similar, func(a, b userdata.Recording) int { return f.rateMove(b) - f.rateMove(a) })
	if len(similar) > 1 && f.rateMove(similar[0]) > f.rateMove(similar[1]) {
		return similar[:1]
	}
	return nil
}
