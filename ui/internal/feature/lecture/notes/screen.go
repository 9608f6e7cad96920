package notes

import (
	"fmt"
	"slices"
	"time"

	tea "charm.land/bubbletea/v2"

	"synod/engine/script"
	"synod/ui/internal/picture/canvas"
	"synod/ui/internal/session"
	"synod/ui/internal/storage/playlist"
)

// Texts of the notes screen.
const (
	noteNoNotes   = "There is no note for this step."
	noteNextNotes = "The next notes are for step %d:"
	noteNext      = "Next: %s"
	noteNextSlide = "Next, a slide: %s"
	noteSlide     = "a slide"
	noteLast      = "The script ends here."
	noteBack      = "back to step %d: %s"
	noteRest      = "more lines above: %d, below: %d; up and down show them"
	noteWaits     = "no run is being recorded yet; recording starts with the first step on the screen"
	noteOff       = "The run has left the script. It left at"
)

// Screen is the Bubble Tea model of the second terminal. It follows a recording that is being made
// on this machine and shows the notes for its current step.
type Screen struct {
	decks     []deck
	protocols script.Registry
	canvas    *canvas.Canvas
	theme     func(dark bool) *canvas.Theme
	title     string
	w, h      int

	current, at int
	top         int        // the first visible line
	off         bool       // the run has left the script
	isFollowing bool       // a scene is on the projector
	seen        projection // when the files were last read
}

// pollMsg triggers a check of the recording.
type pollMsg struct{}

const pollInterval = 400 * time.Millisecond

// New returns the notes screen for some scenes. theme returns the colours for a dark or a light
// background, and title is the window's title.
func New(scenes []Scene, theme func(dark bool) *canvas.Theme, ascii bool, title string, protocols script.Registry) (*Screen, error) {
	s := &Screen{protocols: protocols, theme: theme, title: title, canvas: canvas.New(0, 0, theme(true), ascii)}
	for _, scene := range scenes {
		d, err := newDeck(scene, protocols)
		if err != nil {
			return nil, err
		}
		if s.decks == nil {
			s.at = d.findStep(d.firstStep)
		}
		s.decks = append(s.decks, d)
	}
	s.Look()
	return s, nil
}

// Init starts polling.
func (s *Screen) Init() tea.Cmd { return tea.Batch(tea.RequestBackgroundColor, s.schedulePoll()) }

func (s *Screen) schedulePoll() tea.Cmd {
	return tea.Tick(pollInterval, func(time.Time) tea.Msg { return pollMsg{} })
}

// Update handles one message.
func (s *Screen) Update(msg tea.Msg) (tea.Model, tea.Cmd) {
	switch msg := msg.(type) {
	case tea.WindowSizeMsg:
		s.w, s.h = msg.Width, msg.Height
		s.canvas.Resize(s.w, s.h)
	case tea.BackgroundColorMsg:
		s.canvas.SetTheme(s.theme(msg.IsDark()))
	case tea.KeyPressMsg:
		switch msg.String() {
		case "q":
			return s, tea.Quit
		case "down", "j", "pgdown", "space":
			s.top += max(1, s.h/2)
		case "up", "k", "pgup":
			s.top -= max(1, s.h/2)
		case "ctrl+c":
			return s, tea.Interrupt
		case "ctrl+z":
			return s, tea.Suspend
		}
	case pollMsg:
		s.Look()
		return s, s.schedulePoll()
	}
	return s, nil
}

// Look moves to where the projector is, if that has changed.
func (s *Screen) Look() {
	now := findProjection(s.decks)
	if now == s.seen || now == (projection{}) {
		return
	}

	d := &s.decks[now.deck]
	at, isOnScript, isFollowing := d.findStep(d.firstStep), true, true
	hasCursor := now.cursor != playlist.Cursor{}
	if now.recording != "" {
		recording, err := session.ReadRecording(now.recording)
		if err != nil {
			return // probably being written
		}

		isUnderWay := recording.CutOff() // a rehearsal's has its end mark
		isFollowing = now.isLecture || isUnderWay
		if isFollowing && !hasCursor {
			at, isOnScript = d.findStop(recording, s.protocols)
		}
	}
	if isFollowing && hasCursor {
		at, isOnScript = d.findCursor(now.cursor)
	}

	if now.deck != s.current || (isOnScript && at != s.at) {
		s.current, s.at, s.top = now.deck, at, 0
	}
	s.seen, s.off, s.isFollowing = now, !isOnScript, isFollowing
}

// View draws the notes.
func (s *Screen) View() tea.View {
	if s.w > 0 && s.h > 0 {
		s.draw()
	}
	v := tea.NewView(s.canvas.Encode())
	v.AltScreen, v.WindowTitle = true, s.title
	return v
}

// Canvas draws the screen and returns its canvas, for tests.
func (s *Screen) Canvas() *canvas.Canvas {
	s.View()
	return s.canvas
}

func (s *Screen) draw() {
	c, d := s.canvas, &s.decks[s.current]
	c.Clear()
	all := s.pageLines(d)
	rows := s.h
	if len(all) > s.h {
		rows--
	}
	s.top = max(0, min(s.top, len(all)-rows))
	for y, l := range all[s.top:min(len(all), s.top+rows)] {
		c.TextMax(1, y, s.w-2, l.text, l.ink)
	}
	if rows < s.h {
		c.Text(1, rows, fmt.Sprintf(noteRest, s.top, len(all)-s.top-rows), canvas.Select.Bold())
	}
}

// styledLine is a line of the notes screen.
type styledLine struct {
	text string
	ink  canvas.Style
}

// pageLines returns the notes for the current stop, and a preview of the next ones.
func (s *Screen) pageLines(d *deck) (out []styledLine) {
	add := func(all ...remark) {
		for _, r := range all {
			for _, l := range r.wrap(s.w - 2) {
				out = append(out, styledLine{l, r.ink})
			}
		}
	}
	gap := func() { out = append(out, styledLine{}) }
	here := &d.stops[s.at]
	add(remark{text: d.title, ink: canvas.Select.Bold()}, remark{text: s.statusLine(d, here)})
	gap()
	if s.at > 0 { // at the start, did is the title
		add(remark{text: here.did, ink: canvas.Plain.Bold()})
		if here.why != "" && len(here.remarks) == 0 {
			add(remark{text: here.why})
		}
		gap()
	}
	remarks := here.remarks
	if s.at > 0 && s.at == d.findStep(d.firstStep) {
		remarks = slices.Concat(d.sceneNote, remarks)
	}
	add(remarks...)
	if len(remarks) == 0 {
		add(remark{text: noteNoNotes})
	}
	gap()
	if s.at+1 == len(d.stops) {
		add(s.listComingSlides()...)
		return out
	}
	add(remark{text: fmt.Sprintf(noteNext, d.stops[s.at+1].describeMove())})
	if next := d.nextWithNote(s.at + 1); next > 0 {
		gap()
		add(remark{text: fmt.Sprintf(noteNextNotes, d.stops[next].step)})
		for _, r := range d.stops[next].remarks {
			if r.mark == "!" {
				add(remark{mark: r.mark, text: r.text})
			}
		}
	}
	return out
}

// listComingSlides returns what follows the last stop of the current deck: the slides up to the next run.
func (s *Screen) listComingSlides() (remarks []remark) {
	if !s.decks[s.current].isSlide {
		remarks = append(remarks, remark{text: noteLast})
	}

	for _, d := range s.decks[s.current+1:] {
		if !d.isSlide {
			break
		}
		remarks = append(remarks, remark{text: fmt.Sprintf(noteNextSlide, d.title), ink: canvas.Select.Bold()})
		remarks = append(remarks, d.stops[0].remarks...)
	}
	return remarks
}

// statusLine describes the position of the run, or why it cannot be followed.
func (s *Screen) statusLine(d *deck, here *stop) string {
	switch at := fmt.Sprintf("step %d of %d", here.step, d.lastStepOfBranch(s.at)); {
	case d.isSlide:
		return noteSlide
	case !s.isFollowing:
		return at + " · " + noteWaits
	case s.off:
		return noteOff + " " + at
	case here.chapter != "":
		return at + " · " + here.chapter
	default:
		return at
	}
}
