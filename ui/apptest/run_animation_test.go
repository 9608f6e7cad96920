package apptest

import (
	"io"
	"strings"
	"testing"
	"time"

	tea "charm.land/bubbletea/v2"

	"synod/internal/testenv"
	"synod/presets"
	"synod/ui/internal/picture/canvas"
	"synod/ui/internal/screen/part/animation"
)

// withAnimatedGrid runs Multi-Paxos in a terminal, with animation, and shows its state grid.
func withAnimatedGrid(t *testing.T, w, h int, do func(p *terminalProgram)) {
	t.Helper()
	inTerminal(t, io.Discard, func(t *testing.T) *program {
		return openPresetWith(t, w, h, "log-basic", Options{Motion: true}).press("F").pressUntil("l", "next: ")
	}, do)
}

// messageColumn returns the middle column of the moving message on the row that contains text, or -1.
func (p *terminalProgram) messageColumn(text string) int {
	c := p.m.app.Canvas()
	for y, line := range strings.Split(c.String(), "\n") {
		if !strings.Contains(line, text) {
			continue
		}
		sum, n := 0, 0
		for x := range p.width() {
			if _, st := c.Cell(x, y); st == canvas.Plain.Bold().Reverse() && x > 4 {
				sum, n = sum+x, n+1
			}
		}
		if n > 0 {
			return sum / n
		}
	}
	return -1
}

// Afterwards the frame is the same as without animation.
func TestMessageTravelsBeforeItsEffectIsShown(t *testing.T) {
	for _, size := range testenv.Sample(t, [][2]int{{80, 24}, {120, 40}, {200, 60}}, 3) {
		withAnimatedGrid(t, size[0], size[1], func(p *terminalProgram) {
			p.sendBytes("l")
			p.expect("step 1 of 27")
			p.advanceClock(time.Second)
			p.sendBytes("l")
			p.expect("step 1 of 27")
			first := p.messageColumn("S1 prepare")
			last := first
			for range 4 {
				p.advanceClock(60 * time.Millisecond)
				at := p.messageColumn("S1 prepare")
				if at > last {
					t.Fatalf("%v: from column %d the message goes to %d; it should go left\n%s", size, last, at, p.m.app.Canvas().String())
				}
				last = at
				if p.session().Timeline.Cursor().Step != 2 || strings.Contains(p.m.app.Canvas().String(), "step 2 of 27") {
					t.Fatal("during the animation, want the run at step 2 and the screen at step 1")
				}
			}
			if last > first-5 {
				t.Errorf("%v: the message goes from column %d to %d only", size, first, last)
			}
			p.advanceClock(280 * time.Millisecond)
			p.expect("step 2 of 27", "S2 promises")
			p.advanceClock(500 * time.Millisecond)
			moved := p.m.app.Canvas().Encode()
			if p.isAnimating() {
				t.Error("something still moves")
			}
			p.m.app.Redraw()
			if p.m.app.Canvas().Encode() != moved {
				t.Errorf("%v: the frame after the animation differs from a fresh one", size)
			}
		})
	}
}

func TestLostMessageIsAnimated(t *testing.T) {
	withAnimatedGrid(t, 120, 40, func(p *terminalProgram) {
		p.sendBytes("l")
		p.advanceClock(time.Second)
		p.sendBytes("dd")
		p.expect("✗ S1 prepare").expectNot("step 2 of")
		p.advanceClock(time.Second)
		p.expectNot("✗ S1 prepare")
		p.sendBytes("\r")
		p.advanceClock(time.Second)
		p.expect("S3 promises")
	})
}

func TestNextKeyEndsAnimation(t *testing.T) {
	withAnimatedGrid(t, 80, 24, func(p *terminalProgram) {
		p.sendBytes("lll")
		p.expect("step 2 of 27") // the third step is being animated
		p.advanceClock(500 * time.Millisecond)
		p.expect("step 3 of 27")
		began := time.Now()
		p.sendBytes("hll")
		p.sendBytes("h")
		p.expect("step 3 of 27")
		if time.Since(began) > 0 {
			t.Error("keys waited for an animation")
		}
	})
}

func TestAnimationFollowsPlayingSpeed(t *testing.T) {
	withAnimatedGrid(t, 80, 24, func(p *terminalProgram) {
		p.sendBytes("l ")
		p.expect("step 1 of 27", "▶ playing")
		p.advanceClock(600 * time.Millisecond)
		p.expect("step 2 of 27", "▶ playing")
		p.advanceClock(500 * time.Millisecond)
		p.expect("step 2 of 27")
		p.advanceClock(500 * time.Millisecond)
		p.expect("step 3 of 27")
		p.sendBytes(" ")
		p.sendBytes(">>>")
		p.sendBytes("h")
		p.sendBytes("l")
		p.expect("step 3 of 27")
		if p.isAnimating() {
			t.Error("a step is animated at 8 steps per second")
		}
	})
}

func TestInvisibleMessageIsNotAnimated(t *testing.T) {
	withAnimatedGrid(t, 80, 24, func(p *terminalProgram) {
		p.sendBytes("l")
		p.sendBytes("L")
		p.sendBytes("l")
		p.expect("◉ 2")
	})
}

func (p *program) isAnimating() bool {
	_, _, still := p.m.Heard()
	return !still
}

// startAnimation takes steps until one is animated, and returns the first tick of that.
func startAnimation(m *Model) animation.TickMsg {
	*m.app.Motion = true
	for {
		if _, cmd := m.Update(keyMsg("enter")); m.app.Animator.IsActive() {
			return cmd().(animation.TickMsg)
		}
	}
}

func TestFinishedAnimationSchedulesNoTicks(t *testing.T) {
	p := openPreset(t, 80, 24, "log-basic").press("F")
	tick := startAnimation(p.m)
	tick.Elapsed = time.Minute
	if _, cmd := p.m.Update(tick); cmd != nil { // the second phase
		tick = cmd().(animation.TickMsg)
		tick.Elapsed = time.Minute
	}
	for range 2 { // the last tick, and a late one
		if _, cmd := p.m.Update(tick); cmd != nil || p.isAnimating() || !*p.m.app.UpToDate {
			t.Errorf("after the end: command = %t, animating = %t, up to date = %t; want only the last", cmd != nil, p.isAnimating(), *p.m.app.UpToDate)
		}
	}
}

// animationFrames returns a function that shows another frame of a travelling message in the state grid.
func animationFrames(t testing.TB) func() {
	preset, _ := presets.Find("log-basic")
	m, err := New(Options{Open: preset.Script, At: "1", NoRecord: true})
	if err != nil {
		t.Fatal(err)
	}
	m.Update(tea.WindowSizeMsg{Width: 200, Height: 60})
	m.Update(keyMsg("F")) // the network is redrawn instead of patched
	tick := startAnimation(m)
	return func() {
		tick.Elapsed = (tick.Elapsed + 7*time.Millisecond) % (200 * time.Millisecond)
		m.Update(tick)
		if !m.app.Animator.IsActive() {
			t.Fatal("the animation has ended")
		}
		m.View()
	}
}

func TestAnimationFrameAllocatesLittle(t *testing.T) {
	if got := testing.AllocsPerRun(50, animationFrames(t)); got >= 30 {
		t.Errorf("allocations per frame = %v, want < 30", got)
	}
}

// BenchmarkMotion draws a frame in which only a message moves.
func BenchmarkMotion(b *testing.B) {
	nextFrame := animationFrames(b)
	b.ReportAllocs()
	for b.Loop() {
		nextFrame()
	}
}
