package tui

import (
	"errors"
	"fmt"
	"os"
	"os/exec"
	"slices"
	"strings"

	tea "charm.land/bubbletea/v2"

	"synod/ui/internal/feature/export/clip"
	"synod/ui/internal/narrate"
	"synod/ui/internal/picture/canvas"
	"synod/ui/internal/picture/pane"
	"synod/ui/internal/screen/part/runview"
	"synod/ui/internal/storage/link"
	"synod/ui/internal/widget/layout"
	"synod/ui/internal/widget/prompt"
)

const (
	hintCopy        = "screen, picture, diagram, or link (a URL of this run); add ansi for colours, and to FILE for a new file · tab completes"
	msgLinkCopied   = "The link to this step is copied."
	msgLinkSent     = "The link was sent to the clipboard. Not all terminals support that; 'link to FILE' writes a file."
	msgLinkAlsoSent = "The link was also sent to the clipboard, if the terminal supports that."
	msgLinkFragment = "Append the link to the URL of a site made by synod site, or set site in the settings. An HTML export needs no site."
	msgLinkTooLong  = "this run is too long for a link; {record} saves it as a file, which the page can also open"
)

// copySubjects are what can be copied. The diagram is the sequence diagram of the whole run.
var copySubjects = []string{"screen", "picture", "diagram", "link"}

// exportedExtensions are those of the files that get an export instead of the copied text.
var exportedExtensions = []string{"gif", "png", "svg", "html", "cast", "mmd", "json", "itf.json", clip.LinkFormat}

// copyRequest is a parsed line of the copy prompt.
type copyRequest struct {
	subject string
	file    string // empty for the clipboard
	ansi    bool   // keep the colours
}

// parseCopyRequest parses "SUBJECT [ansi] [to FILE]".
func parseCopyRequest(line string) (req copyRequest, problem string) {
	words, file, hasFile := strings.Cut(line+" ", " to ")
	req = copyRequest{subject: "screen", file: clip.WithExtension(strings.TrimSpace(file), "txt")}
	for word := range strings.FieldsSeq(words) {
		switch {
		case slices.Contains(copySubjects, word):
			req.subject = word
		case word == "ansi":
			req.ansi = true
		case word != "text":
			return req, narrate.Clean("'" + word + "' cannot be copied; expected " + hintCopy)
		}
	}
	if hasFile && req.file == "" {
		return req, "to which file? such as: screen to here.txt"
	}
	return req, ""
}

func completeCopyRequest(prefix string) []string {
	var lines []string
	for _, subject := range copySubjects {
		lines = append(lines, subject, subject+" to ")
		if subject != "link" {
			lines = append(lines, subject+" ansi", subject+" ansi to ")
		}
	}
	slices.Sort(lines)
	return slices.DeleteFunc(lines, func(l string) bool { return !strings.HasPrefix(l, prefix) })
}

func (a *app) promptCopy() tea.Cmd {
	return a.OpenPrompt(prompt.Prompt{
		Label:    "copy ",
		Value:    "screen",
		Hint:     hintCopy,
		Complete: completeCopyRequest,
		Submit: func(line string) prompt.Result {
			req, problem := parseCopyRequest(line)
			switch {
			case problem != "":
				return prompt.Result{Problem: problem}
			case req.subject == "link":
				return a.copyLink(req.file)
			case slices.Contains(exportedExtensions, clip.Extension(req.file)):
				return a.startExport(req.file, req.subject)
			}
			return a.copyDrawing(req)
		},
	})
}

// copyDrawing copies the screen, the picture or the diagram to a file or the clipboard.
func (a *app) copyDrawing(req copyRequest) prompt.Result {
	text := a.renderForCopy(req)
	lines := strings.Count(text, "\n")
	if req.file != "" {
		if err := a.SaveFile(req.file, text); err != nil {
			return prompt.Reject(err)
		}
		return prompt.Result{Status: narrate.Clean(fmt.Sprintf("The %s is in %s: %d lines.", req.subject, req.file, lines))}
	}
	status := "The %s was sent to the clipboard: %d lines. Not all terminals support that; 'to FILE' writes a file."
	if a.options.inBrowser() {
		status = "The %s is copied: %d lines."
	}
	return prompt.Result{Status: fmt.Sprintf(status, req.subject, lines), Cmd: a.setClipboard(text)}
}

// copyLink copies the URL of the current step to a file or, if file is empty, the clipboard.
func (a *app) copyLink(file string) prompt.Result {
	url, omitted, err := a.shareableURL()
	if err == nil && file != "" {
		err = a.SaveFile(file, url+"\n")
	}
	switch {
	case errors.Is(err, link.ErrLong):
		return prompt.Result{Problem: a.Expand(msgLinkTooLong)}
	case err != nil:
		return prompt.Result{Problem: err.Error()}
	}

	var result prompt.Result
	switch {
	case file != "":
		result.Status = narrate.Clean("The link is in " + file + ".")
	case a.options.inBrowser():
		result.Status, result.Cmd = msgLinkCopied, a.setClipboard(url)
	default:
		result.Status, result.Cmd = msgLinkSent, a.setClipboard(url)
	}

	if a.options.Site == "" {
		result.Status += " " + msgLinkFragment
	}
	if omitted != "" {
		result.Status += " " + narrate.Capitalize(omitted) + "."
	}
	return result
}

// renderForCopy returns the text to copy. The screen is drawn without the copy prompt.
func (a *app) renderForCopy(req copyRequest) string {
	defer a.ignoreTerminal()()
	restorePrompt := a.prompts.Hide()
	a.status = ""
	a.drawWindow()
	restorePrompt()
	c := a.canvas
	if r := a.CurrentRun(); r != nil && req.subject != "screen" {
		c = a.drawStandalone(r, req.subject)
	}
	text := c.String()
	if req.ansi {
		text = c.Encode() + "\n"
	}
	return strings.TrimRight(text, "\n ") + "\n"
}

// maxCopiedTextRows is the room for the text above a copied picture.
const maxCopiedTextRows = 60

// drawStandalone returns a canvas with what the user wants to copy: the whole sequence diagram if subject is
// "diagram", and otherwise the current view with its text.
func (a *app) drawStandalone(r *runview.Run, subject string) *canvas.Canvas {
	if subject == "diagram" {
		return a.drawWholeDiagram(r)
	}

	view := a.runScreen.Exhibit()
	if view == nil { // a lesson is in front, and its screen can be copied as it is
		return a.canvas
	}
	_, h := a.Size()
	pictureRows := max(layout.MinStudyH, h)
	c := a.newCopyCanvas(maxCopiedTextRows + pictureRows)
	view.Draw(c, pictureRows)
	return c
}

// drawWholeDiagram returns a canvas with the sequence diagram of a run, tall enough that it need not scroll.
func (a *app) drawWholeDiagram(r *runview.Run) *canvas.Canvas {
	// Reset what depends on the size of the screen.
	v := r.View
	v.Scroll = 0
	v.IsFrameless = false // the compact style
	v.Cache = &pane.Cache{}
	v.ScrollState = &pane.ScrollState{} // the scroll positions of the previous frame

	const fixedRows, rowsPerStep = 8, 3
	c := a.newCopyCanvas(fixedRows + rowsPerStep*len(r.Timeline.Line()))
	pane.DrawSequence(c, &v)
	return c
}

// newCopyCanvas returns a blank canvas for text to be copied. It has the screen's theme and about its width.
func (a *app) newCopyCanvas(rows int) *canvas.Canvas {
	const margins, maxRows = 2, 4000
	w, _ := a.Size()
	return canvas.New(max(layout.MinStudyW, w-margins), min(rows, maxRows), a.options.chooseTheme(a.darkBackground), a.options.ASCII)
}

// setClipboard sends text to the browser's or the terminal's clipboard. Inside tmux it also asks
// tmux, which by default blocks the terminal's escape sequence.
func (a *app) setClipboard(text string) tea.Cmd {
	if a.options.inBrowser() {
		a.options.Shell.Copy(text)
		return nil
	}
	if os.Getenv("TMUX") == "" {
		return tea.SetClipboard(text)
	}
	return tea.Batch(tea.SetClipboard(text), func() tea.Msg {
		load := exec.Command("tmux", "load-buffer", "-w", "-")
		load.Stdin = strings.NewReader(text)
		_ = load.Run() // an old tmux lacks -w; nothing more can be done then
		return nil
	})
}
