package tui

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"slices"
	"strings"
	"time"

	"synod/engine/script"
	"synod/engine/variant"
	"synod/presets"
	"synod/ui/internal/feature/export"
	"synod/ui/internal/feature/export/clip"
	"synod/ui/internal/feature/export/generated"
	"synod/ui/internal/feature/export/raster"
	"synod/ui/internal/feature/export/story"
	"synod/ui/internal/feature/export/transcript"
	"synod/ui/internal/narrate"
	"synod/ui/internal/picture/exhibit"
	"synod/ui/internal/storage/link"
	"synod/ui/internal/storage/recfile"
	"synod/ui/internal/storage/userdata"
)

// exportJob writes the run on the screen to a file. It works on a snapshot and shares nothing with the
// screen, so that it can run in the background.
type exportJob struct {
	snapshot *script.Script
	source   *script.Script // what the run was opened from
	cursor   string         // the ID of the point that a still image shows
	subject  string         // what it shows there: one of copySubjects
	look     Options
	w, h     int
	progress func(done float64) bool

	format *clip.Format // nil for a link
	fonts  *raster.Fonts
	kind   *generated.Kind
	target *userdata.Target

	// The results of prepare.
	content func(io.Writer) error
	omitted string
	url     string

	length time.Duration // of an animation, once it is written
}

// newExportJob returns the job that exports the current run to a file. subject is what a still image shows:
// "picture", "screen" or "diagram". It fails if the file has no known format or must not be replaced.
func (a *app) newExportJob(file, subject string) (*exportJob, error) {
	r := a.CurrentRun()
	if r == nil {
		return nil, errors.New("there is no run on the screen")
	}

	j := &exportJob{
		subject: subject,
		look:    a.optionsForExport(),
		fonts:   &raster.Fonts{},
	}
	j.w, j.h = clampExportSize(a.Size())
	err := j.setTarget(file)
	if err != nil {
		return nil, err
	}

	// An image of the current view comes straight from the screen.
	defer a.ignoreTerminal()()
	isImage := !j.isLink() && j.format.IsImage()
	if shown := a.runScreen.Exhibit(); shown != nil && isImage {
		switch subject {
		case "picture":
			return j, j.prepareFigure(shown)
		case "screen":
			j.prepareScreenshot(a, shown)
			return j, nil
		}
	}

	// Everything else, including a "diagram", is made later by replaying a snapshot of the run.
	if !isImage {
		j.look.Beside = (*Beside)(a.runScreen.SecondRun())
	}
	j.source = r.Script
	snapshot, nameOf, err := r.Journal.SnapshotOfLine()
	j.snapshot, j.cursor = snapshot, nameOf(r.Timeline.Cursor())
	return j, err
}

// optionsForExport returns the options that make an export look like the user's screen, at normal speed.
func (a *app) optionsForExport() Options {
	return Options{
		Colours:  a.options.chooseTheme(a.darkBackground),
		ASCII:    a.options.ASCII,
		BoxLinks: a.options.BoxLinks,
		Site:     a.options.Site,
		Speed:    1,
	}
}

// clampExportSize returns the size of an exported screen: that of the window, kept between 80x24 and 120x40 cells.
func clampExportSize(windowW, windowH int) (w, h int) {
	return max(80, min(windowW, 120)), max(24, min(windowH, 40))
}

// isLink reports whether the job writes a URL, the only export without a clip.Format.
func (j *exportJob) isLink() bool { return j.format == nil }

// setTarget sets the file to write, and derives two things from its extension. j.format encodes the content, and
// stays nil for a link. j.kind recognizes files that synod has exported in that format, which may be overwritten.
// setTarget fails if the file must not be replaced.
func (j *exportJob) setTarget(file string) error {
	if extension := clip.Extension(file); extension == clip.LinkFormat {
		j.kind = clip.LinkKind("")
	} else {
		format, err := clip.FindFormat("", extension)
		if err != nil {
			return fmt.Errorf("'%s' names no format; expected an extension such as .gif, .html, .cast, .link or .png", file)
		}
		j.format = format
		j.kind = generated.Export(format.Name)
	}

	path := userdata.Typed(file) // expands a leading ~
	isEarlierExport := j.kind.Own
	j.target = &userdata.Target{Path: path, Own: isEarlierExport}
	return j.target.Check()
}

// prepareFigure renders what the screen shows as SVG. It does so at once, because it reads the run, which the
// user may change. Only the slow conversion to pixels, for a binary format, happens later in the background.
func (j *exportJob) prepareFigure(shown *exhibit.Exhibit) error {
	var figure strings.Builder
	err := export.Slide(&figure, shown)

	j.content = userdata.Text(figure.String())
	if j.format.Binary {
		j.content = func(out io.Writer) error { return j.fonts.PaintSVG(out, strings.NewReader(figure.String())) }
	}
	return err
}

// prepareScreenshot takes a picture of the run screen without its controls. The image encoders take an animation,
// so the picture becomes an animation of one frame.
func (j *exportJob) prepareScreenshot(a *app, shown *exhibit.Exhibit) {
	frame := &export.Frame{Step: shown.Panels[0].At.Step, Branch: shown.Panels[0].At.Branch.Name, Did: shown.Headline}
	a.runScreen.Shoot(&frame.Shot)

	film := &export.Film{Title: shown.Title, W: frame.W, H: frame.H, Theme: j.look.Colours, ASCII: j.look.ASCII, Fonts: j.fonts, Count: 1}
	film.Frames = slices.Values([]*export.Frame{frame})
	j.content = func(out io.Writer) error { return j.format.WriteFilm(film, out) }
}

// prepareOutput plays the snapshot and sets j.content, the function that writes the file. For a long animation it
// returns the estimated size in bytes, and otherwise 0.
func (j *exportJob) prepareOutput() (estimate int64, err error) {
	if j.content != nil { // an image of the current view was prepared when the job was created
		return 0, nil
	}

	notice, err := j.checkSource()
	if err != nil {
		return 0, err
	}

	r, err := transcript.Play(recfile.WithNotice(j.snapshot, notice), presets.Protocols())
	switch {
	case err != nil:
		return 0, err
	case j.isLink():
		return 0, j.prepareLink(r)
	case j.format.IsImage():
		return 0, j.prepareStill(r)
	}
	return j.prepareClip(r)
}

// checkSource returns the notice of a file from another release, or an error if the snapshot lacks some of its steps.
func (j *exportJob) checkSource() (notice string, err error) {
	encoding := j.source.Head.Encoding
	if !j.source.LacksEncoding && (encoding == 0 || encoding == variant.EncodingVersion) {
		return j.source.Notice, nil
	}

	r, err := transcript.Play(j.source, presets.Protocols())
	if err != nil {
		return "", err
	}
	return clip.Notice(r), clip.CheckSteps(r, j.snapshot.Head.End)
}

// prepareClip sets j.content for a format that shows many steps: a web page of cards, an animation, or a
// description of the run. For a long animation it returns the estimated size in bytes, and otherwise 0.
func (j *exportJob) prepareClip(r *transcript.PlayedRun) (estimate int64, err error) {
	format, page := j.format, clip.PageOptions{ASCII: j.look.ASCII, Progress: j.progress}
	if beside := j.look.Beside; beside != nil {
		page.Beside, page.Second = beside.Words, beside.Open
	}
	c, err := format.ClipOf(r, j.look.Beside == nil)
	if err != nil {
		return 0, err
	}

	switch {
	case format.Cards:
		j.content, err = c.PageWriter(page)
	case format.WriteFilm != nil:
		estimate, err = j.prepareFilm(c.Run, c.Stretch)
	default:
		j.content = func(out io.Writer) error {
			return format.WriteRun(out, c.Run, c.Stretch, clip.RunOptions{ASCII: j.look.ASCII})
		}
	}
	j.omitted = c.Omitted(format)
	return estimate, err
}

func (j *exportJob) prepareLink(r *transcript.PlayedRun) error {
	beside := cmp.Or(j.look.Beside, &Beside{})
	fragment, omitted, err := clip.Link(r, link.Contents{Beside: beside.Words, Second: beside.Open})
	if errors.Is(err, link.ErrLong) {
		return errors.New("the run is too long for a link; set an earlier end, or export it as HTML")
	}
	j.url, j.omitted = j.look.Site+"#"+fragment, omitted
	j.content = userdata.Text(j.url + "\n")
	return err
}

// prepareStill prepares a diagram of the trimmed run or, outside the run screen, an image of the cursor's state.
func (j *exportJob) prepareStill(r *transcript.PlayedRun) error {
	steps := j.cursor
	switch h := &r.Script.Head; j.subject {
	case "screen":
		s, err := export.Find(r, steps)
		if err == nil {
			_, err = j.prepareFilm(r, s)
		}
		return err
	case "diagram":
		steps = fmt.Sprintf("%d..%d", h.Begin+1, min(cmp.Or(h.End, r.End.Step), r.End.Step))
	}
	figure, err := export.FigureOf(r, steps)
	if err != nil {
		return err
	}
	j.content = figure.SVG
	if j.format.Name == "png" {
		j.content, figure.Fonts = figure.PNG, j.fonts
	}
	return nil
}

func (j *exportJob) prepareFilm(r *transcript.PlayedRun, s export.Stretch) (estimate int64, err error) {
	o := j.look
	o.Open, o.Motion, o.Image = r.Script, j.format.Animated, j.format.IsImage() || j.format.IsMovingImage()
	o.Replay = o.Beside == nil && story.IsToldInAnimation(r.Script)
	if o.Replay && j.format.IsMovingImage() {
		j.w, j.h = clip.MovingImageW, clip.MovingImageH
	}

	film, err := Film(o, j.w, j.h, s)
	if err != nil {
		return 0, err
	}
	film.Fonts = j.fonts
	watched := clip.WithLength(clip.WithProgress(film, j.progress), &j.length)
	j.content = func(out io.Writer) error { return j.format.WriteFilm(watched, out) }
	return clip.EstimateSize(j.format, film), nil
}

// writeOutput writes the file that prepareOutput has decided on, and returns the outcome for the screen.
func (j *exportJob) writeOutput(ctx context.Context, box *exportBox) exportDone {
	err := j.target.Write(ctx, func(out io.Writer) error { return j.kind.Write(out, j.content) })
	if err != nil {
		return exportDone{box: box, err: err}
	}
	sentences := []string{"Exported to " + box.file + "."}
	switch info, err := os.Stat(j.target.Path); {
	case j.url != "" && j.look.Site == "":
		sentences = append(sentences, msgLinkAlsoSent, msgLinkFragment)
	case j.url != "":
		sentences = append(sentences, msgLinkAlsoSent)
	case err == nil:
		sentences[0] = "Exported to " + box.file + ", " + clip.FormatSize(info.Size()) + "."
	}
	if j.length > 0 && j.format.Animated {
		sentences = append(sentences, "It lasts "+clip.FormatLength(j.length)+".")
	}
	if j.look.Beside != nil && !j.isLink() && !j.format.Cards && j.format.WriteFilm == nil {
		sentences = append(sentences, "It leaves out the other run; gif and html do not.")
	}
	for _, warning := range []string{j.fonts.Warning(), j.omitted} {
		if warning != "" {
			sentences = append(sentences, narrate.Capitalize(warning)+".")
		}
	}
	return exportDone{box: box, status: strings.Join(sentences, " "), url: j.url}
}
