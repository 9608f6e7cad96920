package web

import (
	"runtime/debug"
	"syscall/js"

	tea "charm.land/bubbletea/v2"

	"synod/engine/script"
	"synod/ui/internal/picture/canvas"
	"synod/ui/internal/widget/keymap"
	"synod/ui/tui"
	"synod/ui/web/rest"
)

// The garbage collector shares the page's only thread. It runs rarely while the heap is small,
// and often near the size at which a browser might kill the page.
const (
	gcPercent   = 400
	memoryLimit = 768 << 20
)

// Main runs the program in a browser and never returns. The page must define a global object named
// synod with its settings and callbacks. Main adds the program's entry points to that object and
// then calls its ready function.
func Main() {
	debug.SetGCPercent(gcPercent)
	debug.SetMemoryLimit(memoryLimit)
	host := js.Global().Get("synod")
	script.BuiltAt = script.TimeOfVersion(host.Get("version").String())
	o := tui.Options{Program: "synod " + host.Get("version").String(), Motion: !host.Get("still").Bool(),
		Theme: host.Get("theme").String(), Layout: host.Get("layout").String()}
	for i, scenes := 0, host.Get("scenes"); i < scenes.Length(); i++ {
		o.Offer = append(o.Offer, readScene(scenes.Index(i))...)
	}
	o.Site = host.Get("site").String()
	if host.Get("isPlayer").Bool() { // in a page of the manual, Tab moves the focus, and Home is expected to rewind
		o.NoRecord = true
		o.Keys = keymap.Overrides{"pane": {"f2"}, "start": {"g", "home"}, "script": {"f4"}}
	}
	o.Follows = host.Get("follows").Bool()
	o.First = o.Offer == nil && !o.Follows && tui.FirstVisit()
	o.Shell = &tui.Shell{
		Copy: func(text string) { host.Call("copy", text) },
		Save: func(name, text string) error {
			host.Call("save", name, text)
			return nil
		},
		Touch:  host.Get("touch").Bool(),
		Rest:   rest.In(host),
		Answer: func(question, answer int) { host.Call("answer", question, answer) },
	}
	p, err := NewPage(o, func(f Frame) {
		host.Call("draw", f.Rows, f.Colours, f.Title, f.Said, f.Selected, f.Address, f.IsUnsaved,
			f.X, f.Y, f.Mouse, f.Buttons, f.Least[0], f.Least[1], f.HasFinishedRound)
	})
	if err != nil {
		host.Call("fail", err.Error())
		return
	}
	p.registerCallbacks(host)
	host.Call("ready")
	select {}
}

// readScene is Scene for an entry of the page's settings, with the run that it is compared with.
func readScene(entry js.Value) []tui.Scene {
	scenes := Scene(entry.Get("name").String(), entry.Get("text").String())
	if beside := entry.Get("beside"); beside.Truthy() && scenes != nil {
		scenes[0].Beside = &tui.Beside{Words: beside.Get("name").String()}
		if second := readScene(beside); second != nil {
			scenes[0].Beside.Open = second[0].Script
		}
	}
	return scenes
}

// registerCallbacks adds the functions that the page's script calls to host.
func (p *Page) registerCallbacks(host js.Value) {
	register := func(name string, do func(args []js.Value) any) {
		host.Set(name, js.FuncOf(func(_ js.Value, args []js.Value) any { return do(args) }))
	}
	register("size", func(a []js.Value) any {
		p.Send(tea.WindowSizeMsg{Width: a[0].Int(), Height: a[1].Int()})
		return nil
	})
	register("dark", func(a []js.Value) any {
		theme := canvas.Light()
		if a[0].Bool() {
			theme = canvas.Dark()
		}
		p.Send(tea.BackgroundColorMsg{Color: theme.Background()})
		return nil
	})
	register("key", func(a []js.Value) any {
		k, ours := Key(a[0].String(), a[1].String(), a[2].Bool(), a[3].Bool(), a[4].Bool(), a[5].Bool())
		if ours {
			p.Send(k)
		}
		return ours
	})
	register("type", func(a []js.Value) any {
		for _, r := range a[0].String() {
			p.Send(tea.KeyPressMsg{Code: r, Text: string(r)})
		}
		return nil
	})
	register("paste", func(a []js.Value) any {
		p.Send(tea.PasteMsg{Content: a[0].String()})
		return nil
	})
	register("mouse", func(a []js.Value) any { return p.Mouse(mouseMsg(a[0].String(), a[1].Int(), a[2].Int(), a[3].Int())) })
	register("visit", func(a []js.Value) any { return p.Visit(a[0].String()) })
	register("retry", func([]js.Value) any { return p.updateAndDraw((*tui.Model).Retry) })
	register("trace", func([]js.Value) any { return p.Trace() })
	register("resume", func(a []js.Value) any { return p.Resume(a[0].String()) })
	register("hear", func(a []js.Value) any {
		p.Send(tui.Followed{Lines: a[0].String()})
		return nil
	})
	register("counted", func(a []js.Value) any {
		p.Send(tui.Followed{Question: a[0].Int(), Counted: a[1].Int()})
		return nil
	})
	register("lost", func([]js.Value) any {
		p.Send(tui.Followed{Lost: true})
		return nil
	})
	register("open", func(a []js.Value) any {
		content := make([]byte, a[1].Length())
		js.CopyBytesToGo(content, a[1])
		return p.Open(a[0].String(), content)
	})
}

// mouseMsg converts a browser's pointer event on a cell to a message. For the wheel, the sign of
// button is the direction.
func mouseMsg(action string, x, y, button int) tea.MouseMsg {
	m := tea.Mouse{X: x, Y: y, Button: [...]tea.MouseButton{tea.MouseLeft, tea.MouseMiddle, tea.MouseRight}[min(max(button, 0), 2)]}
	switch action {
	case "down":
		return tea.MouseClickMsg(m)
	case "up":
		return tea.MouseReleaseMsg(m)
	case "wheel":
		m.Button = tea.MouseWheelDown
		if button < 0 {
			m.Button = tea.MouseWheelUp
		}
		return tea.MouseWheelMsg(m)
	}
	return tea.MouseMotionMsg(m)
}
