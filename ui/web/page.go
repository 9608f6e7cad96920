// Package web runs the program in a web page, with the same screen, keys and recordings as in a
// terminal. It only passes input messages in and cells out.
package web

import (
	"sync"

	tea "charm.land/bubbletea/v2"

	"synod/engine/script"
	"synod/presets"
	"synod/ui/internal/storage/recfile"
	"synod/ui/tui"
)

// Page is the program running in a web page.
type Page struct {
	mu     sync.Mutex // a command may finish while a key is being handled
	model  *tui.Model
	differ screenDiffer
	draw   func(Frame)
}

// NewPage starts the program. It calls draw with each new frame.
func NewPage(o tui.Options, draw func(Frame)) (*Page, error) {
	m, err := tui.New(o)
	if err != nil {
		return nil, err
	}
	p := &Page{model: m, draw: draw}
	p.startCommand(m.Init())
	return p, nil
}

// Send delivers a message to the program and draws any changes.
func (p *Page) Send(msg tea.Msg) { p.updateAndDraw(func(m *tui.Model) { p.dispatchMsg(msg) }) }

// Mouse is Send for mouse messages. It reports whether the program used the event; if not, the
// browser should handle it.
func (p *Page) Mouse(msg tea.MouseMsg) (used bool) {
	changed := p.updateAndDraw(func(m *tui.Model) {
		at := msg.Mouse()
		used = m.Holds() || m.Canvas().TargetAt(at.X, at.Y) != nil
		p.dispatchMsg(msg)
		used = used || m.Holds()
	})
	return used || changed
}

// updateAndDraw calls action with the model locked, draws any changes, and reports whether there
// were any.
func (p *Page) updateAndDraw(action func(*tui.Model)) bool {
	p.mu.Lock()
	defer p.mu.Unlock()
	action(p.model)
	f, changed := p.differ.nextFrame(p.model)
	if changed {
		p.draw(f)
	}
	return changed
}

func (p *Page) dispatchMsg(msg tea.Msg) {
	_, cmd := p.model.Update(msg)
	p.startCommand(cmd)
}

// startCommand runs cmd in a goroutine and sends its result to the program. Terminal queries get no
// reply here.
func (p *Page) startCommand(cmd tea.Cmd) {
	if cmd == nil {
		return
	}
	go func() {
		switch msg := cmd().(type) {
		case nil:
		case tea.BatchMsg:
			for _, cmd := range msg {
				p.startCommand(cmd)
			}
		default:
			p.Send(msg)
		}
	}()
}

// Scene returns the scenario for tui.Options.Offer: text parsed as a script, or the preset called
// name if text is empty. It returns nil for an invalid script or an unknown name; the site
// generator has already checked both.
func Scene(name, text string) []tui.Scene {
	if text != "" {
		if s, err := script.Parse(name, []byte(text)); err == nil {
			return []tui.Scene{{Name: name, Script: s}}
		}
		return nil
	}
	if p, ok := presets.Find(name); ok {
		return []tui.Scene{{Name: name, Script: p.Script}}
	}
	return nil
}

// Visit opens the view that a URL fragment names. On failure it shows the error on the screen and
// returns false.
func (p *Page) Visit(address string) bool {
	return p.tryUpdate(func(m *tui.Model) error { return m.Visit(address) })
}

// Trace returns the state from which Resume restores the screen after a reload, as JSON, or "".
func (p *Page) Trace() string {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.model.Trace()
}

// Resume restores a run from a Trace. It reports failure as Visit does.
func (p *Page) Resume(trace string) bool {
	return p.tryUpdate(func(m *tui.Model) error { return m.Resume(trace) })
}

// Open shows a script file that the user supplied; a recording opens at its last step. It reports
// failure as Visit does.
func (p *Page) Open(name string, content []byte) bool {
	return p.tryUpdate(func(m *tui.Model) error {
		s, warnings, err := recfile.Load(name, content)
		if err != nil {
			return err
		}

		at := ""
		if s.Head.Encoding != 0 {
			at = tui.AtEnd
		}
		if err := m.Show(s, name, at); err != nil {
			return err
		}

		if s.CutOff() {
			m.Tell(name + " is incomplete: its end is missing. This is the run up to there.")
		} else if len(warnings) > 0 { // the status has room for one
			m.Tell(warnings[0])
		}
		return nil
	})
}

// tryUpdate is updateAndDraw for an action that can fail. It shows any error on the screen and
// reports whether the action succeeded.
func (p *Page) tryUpdate(action func(*tui.Model) error) bool {
	var err error
	p.updateAndDraw(func(m *tui.Model) {
		if err = action(m); err != nil {
			m.Tell(err.Error())
		}
	})
	return err == nil
}
