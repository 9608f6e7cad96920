package tui

import (
	"errors"
	"image/color"
	"io"

	tea "charm.land/bubbletea/v2"

	"synod/engine/script"
	"synod/presets"
	"synod/ui/internal/feature/lecture/notes"
	"synod/ui/internal/freeplay/sim"
	"synod/ui/internal/picture/canvas"
	"synod/ui/internal/text/termenv"
	"synod/ui/repl"
)

// This file starts the two other front ends, which share this package's options and its handling
// of terminals and signals.

// Talk runs the line-by-line interface until in ends, a line says quit, or a signal arrives. With
// asks it prints a prompt before each line. The error is the script's, an I/O error, an Ended or a *Left.
func Talk(o Options, in io.Reader, out io.Writer, asks bool) error {
	ended := make(chan error, 1)
	defer OnSignal(func(by Ended) { ended <- by })()
	var playlist []repl.Scene
	for _, s := range o.Playlist {
		playlist = append(playlist, repl.Scene{Name: s.Name, Script: s.Script})
	}
	var play *sim.Settings
	if o.Play != nil {
		play = new(o.Play.settings())
	}
	unsaved, err := repl.Run(repl.Options{
		Open: o.Open, Source: o.Source, Origin: o.Origin, Name: o.Name, At: o.At, Program: o.Program, Playlist: playlist,
		Scene: o.Scene, NoRecord: o.NoRecord, ASCII: o.ASCII, Play: play,
	}, in, out, asks, ended)
	if errors.Is(err, repl.ErrHungUp) {
		err = Ended{sighup}
	}
	return wrapUnsaved(unsaved, err)
}

// PrintNotes writes the speaker's notes of all scenes as plain text, each under its step.
func PrintNotes(out io.Writer, scenes []Scene, protocols script.Registry) error {
	return notes.Print(out, toNoteScenes(scenes), protocols)
}

// ShowNotes shows the speaker's notes in a terminal until the user quits. It follows the recording
// that another process makes of one of the scenes.
func ShowNotes(scenes []Scene, o Options) error {
	m, err := newNotesScreen(scenes, o)
	if err != nil {
		return err
	}
	if termenv.HasLightBackground() { // until the terminal reports its own
		m.Update(tea.BackgroundColorMsg{Color: color.White})
	}
	return runInTerminal(newAdapter(m, &o), tea.WithFPS(10))
}

func toNoteScenes(scenes []Scene) (converted []notes.Scene) {
	for _, s := range scenes {
		converted = append(converted, notes.Scene{Name: s.Name, Script: s.Script, Note: s.Note})
	}
	return converted
}

func newNotesScreen(scenes []Scene, o Options) (*notes.Screen, error) {
	theme := func(dark bool) *canvas.Theme { return o.chooseTheme(dark).ForProjector() }
	return notes.New(toNoteScenes(scenes), theme, o.ASCII, o.windowTitle("notes"), presets.Protocols())
}
