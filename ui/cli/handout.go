package cli

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"net/url"
	"path/filepath"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"synod/engine/script"
	"synod/presets"
	"synod/ui/internal/feature/export"
	"synod/ui/internal/feature/export/clip"
	"synod/ui/internal/feature/export/generated"
	"synod/ui/internal/feature/export/transcript"
	"synod/ui/internal/feature/manual"
	"synod/ui/internal/storage/userdata"
	"synod/ui/tui"
)

func (a *app) handoutCommand() *cobra.Command {
	var exercise, blank bool
	var to outputFile
	var beside string
	const usage = "handout LESSON|NAME|FILE|PLAYLIST [--no-answers] [--exercise] [--beside WHAT] [-o OUT]"
	cmd := newCommand(usage, cobra.ExactArgs(1), func(args []string) error {
		switch {
		case exercise && beside != "":
			return usageErrorf("--beside cannot be combined with --exercise, which prints one file")
		case exercise:
			return a.writeExercise(args[0], &to)
		}
		title, scenes, err := a.loadHandoutScenes(args[0], beside)
		if err != nil {
			return err
		}
		h, err := a.buildHandout(title, scenes)
		if err != nil {
			return err
		}
		h.Blank = blank
		return a.writeHandout(&to, h)
	})
	cmd.Flags().BoolVar(&exercise, "exercise", false, "print the exercise as a .synod file, without its solution")
	cmd.Flags().BoolVar(&blank, "no-answers", false, "omit the answers and the steps that reveal them")
	addBesideFlag(cmd, &beside)
	to.addFlags(cmd)
	cmd.Flags().Lookup("output").Usage = "the file to write, with diagrams: OUT.md or OUT.html; by default, Markdown on standard output"
	return cmd
}

// loadHandoutScenes returns the scenes of a lesson, a script or a playlist, and a playlist's title.
func (a *app) loadHandoutScenes(arg, beside string) (title string, scenes []tui.Scene, err error) {
	if l, ok := presets.FindLesson(arg); ok {
		for _, p := range l.Scenes {
			scenes = append(scenes, tui.Scene{Name: p.Name, Script: p.Script})
		}
	} else {
		s, name, list, err := a.loadScriptOrPlaylist(arg)
		if err != nil {
			return "", nil, err
		}
		if list == nil {
			err := a.loadBeside(beside)
			return "", []tui.Scene{{Name: name, Script: s, Beside: a.screen.beside}}, err
		}
		title, scenes = a.playlistTitle(arg), list
	}
	if beside != "" {
		return "", nil, usageErrorf("--beside applies to a single scenario, but %s has several; a playlist takes it on each line", arg)
	}
	return title, scenes, nil
}

// buildHandout plays the scenes and collects them in a handout. The second run of a comparison
// follows the first, unless it is among the scenes.
func (a *app) buildHandout(title string, scenes []tui.Scene) (export.Handout, error) {
	h := export.Handout{Title: title, ASCII: a.ascii}
	for _, s := range scenes {
		r, err := a.playToPublish(s.Script)
		if err != nil {
			return h, err
		}
		b := s.Beside
		h.Runs = append(h.Runs, r)
		if b == nil {
			continue
		}
		if err := h.Compare(r, b.Words, b.Open, presets.Protocols()); err != nil {
			return h, usageErrorf("--beside %s: %w", b.Words, err)
		}
		if b.Open != nil && !slices.ContainsFunc(scenes, func(o tui.Scene) bool { return o.Name == b.Words }) {
			if r, err = a.playToPublish(b.Open); err != nil {
				return h, err
			}
			h.Runs = append(h.Runs, r)
		}
	}
	return h, nil
}

// writeHandout writes h as HTML with inlined diagrams, or as Markdown with diagrams in separate
// files. Standard output gets Markdown without diagrams.
func (a *app) writeHandout(to *outputFile, h export.Handout) error {
	if !to.isFile() {
		return h.Write(a.out)
	}
	switch ending := strings.ToLower(filepath.Ext(to.path)); ending {
	case ".html", ".htm":
		return a.writeOutput(context.Background(), to, generated.Handout("html"), func(out io.Writer) error {
			return writeHandoutHTML(out, h)
		})
	case ".md", ".markdown":
		pictures := 0
		h.Beside = func(p export.Picture) (string, error) {
			pictures++
			file := fmt.Sprintf("%s-%d.svg", strings.TrimSuffix(to.path, filepath.Ext(to.path)), pictures)
			beside := &outputFile{path: file, option: to.option, force: to.force}
			return (&url.URL{Path: filepath.Base(file)}).String(), a.writeOutput(context.Background(), beside, generated.Handout("svg"), p.SVG)
		}
		if err := a.checkWritable(to, generated.Handout("md")); err != nil {
			return err
		}
		return a.writeOutput(context.Background(), to, generated.Handout("md"), h.Write)
	}
	return usageErrorf("a handout is Markdown or HTML; name a file that ends in .md or .html with -o")
}

// writeHandoutHTML writes h as a printable HTML page.
func writeHandoutHTML(out io.Writer, h export.Handout) error {
	pictures := map[string]string{}
	h.Beside = func(p export.Picture) (string, error) {
		var drawn strings.Builder
		err := p.SVG(&drawn)
		name := fmt.Sprintf("%d.svg", len(pictures)+1)
		pictures[name] = drawn.String()
		return name, err
	}
	var text strings.Builder
	if err := h.Write(&text); err != nil {
		return err
	}
	_, err := io.WriteString(out, manual.Paper(cmp.Or(h.Title, h.Runs[0].Script.Head.Title), text.String(), pictures))
	return err
}

// writeExercise writes an exercise for students, without its solution.
func (a *app) writeExercise(arg string, to *outputFile) error {
	s, err := a.loadExercise(arg)
	if err != nil {
		return err
	}
	if s.Head.Lesson.Goal == "" {
		return usageErrorf("%s has no exercise: its header has no goal", arg)
	}
	r, err := a.playToPublish(s)
	if err != nil {
		return err
	}
	return a.writeOutput(context.Background(), to, generated.Exercise(), userdata.Text(r.Script.HandedOut().Print()))
}

// playToPublish plays a script, and returns as much of its run as others may have.
func (a *app) playToPublish(s *script.Script) (*transcript.PlayedRun, error) {
	r, err := a.playToExport(s)
	if err != nil {
		return nil, err
	}
	return clip.Publish(r), nil
}
