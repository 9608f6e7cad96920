package apptest

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"synod/internal/prose"
	"synod/internal/testenv"
	"synod/ui/internal/feature/export"
	"synod/ui/internal/picture/canvas"
	"synod/ui/tui"
)

const (
	blockedRecording = `synod: 1
protocol: paxos
menu: {crashes: any}
encoding: 9
---
you crash A1
you crash A2
`
	blockedIntroduction = "In this recording, the author crashed A1 and A2."
	blockedClosing      = "Nothing is chosen, and the cluster is blocked."
)

func TestReplayBeginsWithItsFaultsAndClosesOnTheOutcome(t *testing.T) {
	for _, speed := range []float64{1, 8} {
		withOwnFile(t, blockedRecording, func(p *program) {
			p.expect(blockedIntroduction).press("G").expect(blockedClosing) // open shows it alike

			p = openOwnFile(p.t, Options{Replay: true, Speed: speed}).expect(blockedIntroduction).expectNot("blocked")
			p.wait(time.Minute).expect(blockedClosing, "Cause: A1 and A2 crashed.", "g watch again", "esc the cluster", "_ edit", "? menu")
			p.press("esc").expect("step 2 of 2").expectNot(blockedClosing)
			p.press("G").expect(blockedClosing).press("left").expect("step 2 of 2").press("left").expect("step 1 of 2")
			p.press("g", "space").expect(blockedIntroduction).wait(time.Minute).expect(blockedClosing)
		})
	}
}

func TestAnimationsOfARecordingHaveTheStatedLengthsAndMarkers(t *testing.T) {
	withOwnFile(t, blockedRecording, func(p *program) {
		measure := func(o Options) (length time.Duration, markers []time.Duration) {
			o.Open, o.Motion = p.session().Script, true
			film, err := tui.Film(o, 80, 24, export.Stretch{Last: 2})
			if err != nil {
				p.t.Fatal(err)
			}
			for frame := range film.Frames {
				if frame.Chapters != nil {
					markers = append(markers, length)
				}
				length += frame.Hold
			}
			return length, markers
		}

		steps, want := measure(Options{})
		cast, got := measure(Options{Replay: true})
		if want == nil || !slices.Equal(got, want) || cast < steps+10*time.Second {
			p.t.Errorf("the cast lasts %v with markers at %v, want %v and a closing, with markers at %v", cast, got, steps, want)
		}

		gif, _ := measure(Options{Replay: true, Image: true})
		stated := p.press("_").shownLength()
		p.expect(fmt.Sprintf("GIF %.0f s · not trimmed", gif.Seconds()), " s · t title")
		if got := openOwnFile(p.t, Options{Replay: true}).timePlaying(); (got - stated).Abs() > time.Second/4 {
			p.t.Errorf("the replay lasts %v, and the editor says %v", got, stated)
		}
	})
}

func TestRandomKeysOnTheClosingOfAReplay(t *testing.T) {
	t.Setenv("TMUX", "") // or copying would fill its buffer
	for seed := range uint64(testenv.Pick(3, 40)) {
		withOwnFile(t, blockedRecording, func(p *program) {
			m := &monkey{openOwnFile(p.t, Options{Replay: true}), rand.New(rand.NewPCG(seed, 5))}
			m.press("G").expect(blockedClosing).resize(10+m.random.IntN(120), 3+m.random.IntN(40)).expectValidFrame()
			for range 8 {
				m.act()
			}
		})
	}
}

func TestClosingOfALargeClusterKeepsEveryNode(t *testing.T) {
	const recording = `synod: 1
protocol: paxos
params: acceptors=7
menu: {crashes: any}
encoding: 9
---
you crash A1
call P1 propose pear
until flight() == 0
call P2 propose fig
until flight() == 0
> This note is long enough to take two of the rows that the picture of the closing needs.
`
	withOwnFile(t, recording, func(p *program) {
		openOwnFile(p.t, Options{Replay: true}).resize(80, 20).press("G").expect("pear is chosen", "\n A7 ", "Fault: ", "closing needs.”")
	})
}

func TestClosingHasItsArgumentAndInALargeWindowTheCluster(t *testing.T) {
	const recording = blockedRecording + "you restart A1\ncall P1 propose pear\nuntil flight() == 0\n"
	withOwnFile(t, recording, func(p *program) {
		p = openOwnFile(p.t, Options{Replay: true}).resize(80, 24).press("G")
		p.expect("▌ ★ pear is chosen.", "ballot 1.P1", "Can a later quorum miss pear?").expectNot("learned")
		p.resize(120, 35).expect("▌ ★ pear is chosen.", "Can a later quorum miss pear?", "learned")
	})
}

func TestReplayOfALogClosesOnItsCluster(t *testing.T) {
	testenv.NeedLong(t, "it records and replays whole runs")

	const recording = `synod: 1
protocol: raft
params: servers=3
menu: {crashes: any}
encoding: 9
---
fire S1 election
until flight() == 0
call c1 append pear via S1
until flight() == 0
you crash S1
fire S2 election
until leader() == "S2"
`
	const closing = "S2 took over."
	withOwnFile(t, recording, func(p *program) {
		p = openOwnFile(p.t, Options{Replay: true}).expect("the author crashed S1.").expectNot(closing)
		p.wait(3*time.Minute).expect(closing, "No request failed.", "Fault: S1 crashed.", "S3", "pear", "g watch again", "? menu").expectNot("script ends")
		p.press("esc").expectNot(closing)

		for _, isGIF := range []bool{false, true} {
			o := Options{Open: p.session().Script, Replay: true, Motion: true, Image: isGIF}
			film, err := tui.Film(o, 80, 24, export.Stretch{Last: p.session().Timeline.Cursor().Step})
			if err != nil {
				p.t.Fatal(err)
			}
			var cells []canvas.Glyph
			for frame := range film.Frames {
				cells = frame.Cells
			}
			last := prose.JoinFunc(cells, "", func(g canvas.Glyph) string { return g.Text })
			if !strings.Contains(last, closing) || !strings.Contains(last, "pear") {
				p.t.Errorf("the animation ends on\n%s\nwant the cluster and the closing", last)
			}
		}

		for seed := range uint64(30) {
			m := &monkey{openOwnFile(p.t, Options{Replay: true}), rand.New(rand.NewPCG(seed, 6))}
			m.press("G").expect(closing).resize(10+m.random.IntN(120), 3+m.random.IntN(40)).expectValidFrame()
			m.press("G").expectValidFrame()
		}
	})
}

func TestClosingLabelsAPendingEntryBeforeAHeartbeat(t *testing.T) {
	synctest.Test(t, func(t *testing.T) { // or a slow machine would split the jump
		p := openFile(t, 80, 24, "testdata/etcd-pending-delete.synod", Options{NoRecord: true, Replay: true})
		p.pressAndWait("G").expect("The recording ends here.", "MsgApp delete").expectNot("heartbeat prev")
	})
}

func TestClosingKeepsNoLaneForAnEarlierRival(t *testing.T) {
	p := openFile(t, 80, 24, "testdata/raft-two-takeovers.synod", Options{NoRecord: true, Replay: true})
	for range 180 { // by then, S5 is a rival of the leader, and has the second lane
		p.pressAndWait("right")
	}
	p.expect("step 180")
	p.pressAndWait("G").expect("The recording ends here.", "━┃▏no-op")
}

func TestClosingOfALogCitesNoBareRefusal(t *testing.T) {
	p := openFile(t, 80, 24, "testdata/raft-two-takeovers.synod", Options{NoRecord: true, Replay: true})
	p.pressAndWait("G").expect("c1's append(milk) got no result", "needed a retry").expectNot("refuses")
}
