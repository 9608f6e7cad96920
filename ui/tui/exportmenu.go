package tui

import (
	"cmp"
	"context"
	"errors"
	"path/filepath"
	"runtime"
	"sync"
	"sync/atomic"
	"time"

	"charm.land/bubbles/v2/progress"
	tea "charm.land/bubbletea/v2"

	"synod/ui/internal/feature/export/clip"
	"synod/ui/internal/narrate"
	"synod/ui/internal/picture/canvas"
	"synod/ui/internal/session/document"
	"synod/ui/internal/widget"
	"synod/ui/internal/widget/keymap"
	"synod/ui/internal/widget/overlay"
	"synod/ui/internal/widget/prompt"
)

const (
	hintExport         = "A name is enough. Other formats by extension: svg, md, mmd, txt, json."
	msgExportInBrowser = "The browser makes only links. {record} saves the run, and synod export turns that into any format."
	msgExportCancelled = "The export is cancelled; no file was written."
)

// canExportFiles is a constant, so that the browser's program has neither the fonts nor the encoders.
const canExportFiles = runtime.GOOS != "js"

// showExportMenu pauses the run and offers the export formats. In a browser, it offers only to copy a link.
func (a *app) showExportMenu() tea.Cmd {
	items := a.fileExportItems()
	if a.options.inBrowser() {
		a.status = msgExportInBrowser
		items = []keymap.Command{{Key: "l", Name: "copy a link that carries the run", Run: a.copyLinkFromMenu}}
	}
	a.runScreen.Pause()

	const halfWidth, halfHeight = 30, 6 // roughly, to centre the menu
	w, h := a.Size()
	return a.OpenOverlay(&overlay.Menu{Title: "export", Items: items, X: w/2 - halfWidth, Y: h/2 - halfHeight})
}

// fileExportItems returns a menu item for each export format. Choosing an item prompts for a file name.
func (a *app) fileExportItems() []keymap.Command {
	item := func(key, name, extension string) keymap.Command {
		return keymap.Command{Key: key, Name: name, Run: keymap.With(a.promptExport, extension)}
	}

	linkText := "a URL that carries the run"
	if a.options.Site == "" {
		linkText = "needs a site that you host; send the page instead"
	}
	return []keymap.Command{
		item("f", "figure   this view as a picture for a slide", "png"),
		item("g", "GIF      an animation for slides and chats", "gif"),
		item("h", "HTML     a page that plays the run, also on a phone", "html"),
		item("c", "cast     a recording for asciinema", "cast"),
		item("l", "link     "+linkText, clip.LinkFormat),
	}
}

// copyLinkFromMenu copies a link to the run, and reports success or failure in the status bar.
func (a *app) copyLinkFromMenu() tea.Cmd {
	result := a.copyLink("")
	a.status = cmp.Or(result.Problem, result.Status)
	return result.Cmd
}

// promptExport asks for the file, and suggests one with the given extension.
func (a *app) promptExport(extension string) tea.Cmd {
	r := a.CurrentRun()
	name := document.SuggestName(cmp.Or(r.Journal.Header().Title, r.Name), "."+extension)
	return a.OpenPrompt(prompt.Prompt{
		Label:     "export to ",
		Value:     name,
		Suggested: true,
		Hint:      hintExport,
		Submit: func(file string) prompt.Result {
			return a.startExport(clip.WithExtension(file, extension), "picture")
		},
	})
}

// startExport starts writing the current run to a file, in the format of its extension. A still image
// shows subject, which is one of copySubjects.
func (a *app) startExport(file, subject string) prompt.Result {
	if !canExportFiles || a.options.inBrowser() {
		return prompt.Result{Problem: a.Expand(msgExportInBrowser)}
	}
	job, err := a.newExportJob(file, subject)
	if err != nil {
		return prompt.Reject(err)
	}
	ctx, cancel := a.exports.newContext()
	box := &exportBox{file: file, cancel: cancel}
	job.progress = func(done float64) bool {
		box.permille.Store(int32(1000 * done))
		return ctx.Err() == nil
	}
	box.write = func() tea.Msg {
		a.exports.writing.RLock()
		defer a.exports.writing.RUnlock()
		if ctx.Err() != nil {
			return exportDone{box: box, err: ctx.Err()}
		}
		return job.writeOutput(ctx, box)
	}
	a.OpenOverlay(box)
	prepare := func() tea.Msg {
		estimate, err := job.prepareOutput()
		switch {
		case err != nil:
			return exportDone{box: box, err: err}
		case estimate > clip.LargeSize:
			return exportIsLarge{box, estimate}
		}
		return box.write()
	}
	return prompt.Result{Cmd: tea.Batch(prepare, box.tick())}
}

// exportGroup ties exports in the background to the life of the program. The zero value is ready.
type exportGroup struct {
	cancels []context.CancelFunc
	writing sync.RWMutex // held for reading by each export that has a temporary file
}

func (g *exportGroup) newContext() (context.Context, context.CancelFunc) {
	ctx, cancel := context.WithCancel(context.Background())
	g.cancels = append(g.cancels, cancel)
	return ctx, cancel
}

// stop cancels all exports, and waits until they have removed their temporary files.
func (g *exportGroup) stop() {
	for _, cancel := range g.cancels {
		cancel()
	}
	g.writing.Lock()
	defer g.writing.Unlock()
	g.cancels = nil
}

// The messages of an export in the background.
type (
	exportTick    struct{ box *exportBox }
	exportIsLarge struct {
		box  *exportBox
		size int64
	}
	exportDone struct {
		box    *exportBox
		status string
		url    string // of a link, for the clipboard
		err    error
	}
)

// updateExport handles the messages of an export.
func (a *app) updateExport(msg tea.Msg) (cmd tea.Cmd) {
	switch msg := msg.(type) {
	case exportTick:
		if a.IsOverlay(msg.box) && msg.box.estimate == 0 {
			cmd = msg.box.tick()
		}
	case exportIsLarge:
		msg.box.estimate = msg.size
	case exportDone:
		if a.IsOverlay(msg.box) {
			a.CloseOverlay()
		}
		msg.box.cancel()
		switch {
		case errors.Is(msg.err, context.Canceled):
		case msg.err != nil:
			a.status = narrate.Clean("Not exported: " + msg.err.Error() + ".")
		default:
			a.status = narrate.Clean(msg.status)
		}
		if msg.url != "" {
			cmd = a.setClipboard(msg.url)
		}
	}
	return cmd
}

// exportBox is the overlay of an export. It shows the progress, or asks whether a large file is wanted.
type exportBox struct {
	file     string
	permille atomic.Int32
	estimate int64 // the size that awaits the user's consent, or 0
	write    tea.Cmd
	cancel   func()
}

func (b *exportBox) tick() tea.Cmd {
	return tea.Tick(time.Second/5, func(time.Time) tea.Msg { return exportTick{b} })
}

// HandleKey cancels the export, or consents to a large file.
func (b *exportBox) HandleKey(h overlay.Host, msg tea.KeyPressMsg) tea.Cmd {
	return b.press(h, msg.String())
}

func (b *exportBox) press(h overlay.Host, key string) tea.Cmd {
	switch {
	case key == "esc":
		b.cancel()
		h.SetStatus(msgExportCancelled)
		return h.CloseOverlay()
	case key == "enter" && b.estimate > 0:
		b.estimate = 0
		return tea.Batch(b.write, b.tick())
	}
	return nil
}

// Click presses a button. A stray click does not cancel the export.
func (b *exportBox) Click(h overlay.Host, target canvas.Target) tea.Cmd {
	button, _ := target.(keymap.Button)
	return b.press(h, string(button))
}

// Scroll does nothing.
func (b *exportBox) Scroll(int) {}

// Draw draws the question or the progress bar.
func (b *exportBox) Draw(_ overlay.Host, c *canvas.Canvas) {
	const barWidth = 54
	inside, _ := widget.CenterBox(c, "export to "+narrate.Clean(filepath.Base(b.file)), barWidth+6, 4)
	buttons := inside.In(canvas.Rect{Y: 1, W: barWidth, H: 1})
	cancel := keymap.Hint{Label: "esc", Text: "cancel", Key: "esc"}
	if b.estimate > 0 {
		inside.Text(1, 0, "The file will have about "+clip.FormatSize(b.estimate)+". A trim makes it smaller.", canvas.Plain.Bold())
		keymap.DrawHints(buttons, 1, []keymap.Hint{{Label: "enter", Text: "write it", Key: "enter"}, cancel})
		return
	}

	bar := progress.New(progress.WithWidth(barWidth), progress.WithFillCharacters('━', '─'))
	bar.FullColor, bar.EmptyColor = widget.Style(canvas.Select).GetForeground(), widget.Style(canvas.Frame).GetForeground()
	widget.DrawStyled(inside, 1, 0, bar.ViewAs(float64(b.permille.Load())/1000))
	keymap.DrawHints(buttons, 1, []keymap.Hint{cancel})
}
