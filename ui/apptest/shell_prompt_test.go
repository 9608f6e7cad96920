package apptest

import (
	"os"
	"strings"
	"testing"

	tea "charm.land/bubbletea/v2"

	"synod/engine"
	"synod/engine/script"
	"synod/internal/testenv"
	"synod/presets"
	"synod/ui/internal/narrate"
	"synod/ui/internal/session"
	"synod/ui/internal/widget/prompt"
)

// FuzzCompletion checks that every completion starts with the line that was typed.
func FuzzCompletion(f *testing.F) {
	for _, line := range []string{
		"", "de", "deliver ", "why crash", "expect ", `expect field("A1", "`, `until inflight("P1", "A`, `watch facts("`, "break when cho", "break k", "unwatch ",
		`expect chosen() == "pear" && up("`, `expect field("nobody", "`, "call P1 ", "labels ", "back ", "é", `expect "`, `until (((`, `expect outcome("`,
	} {
		f.Add(line)
	}
	src, err := os.ReadFile("testdata/lesson.synod")
	if err != nil {
		f.Fatal(err)
	}
	parsed, err := script.Parse("lesson", src)
	if err != nil {
		f.Fatal(err)
	}
	s, err := session.Open(parsed, presets.Protocols())
	if err != nil {
		f.Fatal(err)
	}
	s.Begin()
	for range 3 {
		s.Forward()
	}
	f.Fuzz(func(t *testing.T, line string) {
		line = narrate.Clean(line)
		fits := s.Inquiry.CompleteLine(line)
		for _, fit := range fits {
			if !strings.HasPrefix(fit, line) {
				t.Errorf("completion of %q = %q, want it to start with the line", line, fit)
			}
		}
		if len(fits) > 0 && !strings.HasPrefix(prompt.CommonPrefix(fits), line) {
			t.Errorf("common prefix for %q = %q, want it to start with the line", line, prompt.CommonPrefix(fits))
		}
	})
}

func TestCompletedChoicesAreLegal(t *testing.T) {
	p := openSample(t, 120, 40).press("right", "right", "right")
	s := p.session()
	n := 0
	for _, line := range s.Inquiry.CompleteLine("deliver ") {
		e, err := script.ParseEntry(line)
		if err != nil {
			t.Fatal(err)
		}
		if err := s.Timeline.Cursor().World.Legal(e.Choice); err != nil {
			t.Errorf("%s: %v", line, err)
		}
		n++
	}
	if n == 0 {
		t.Error("got no completions, want some")
	}
}

// A function that takes a host must be completed with hosts, not with the nodes on them.
func TestCompletedArgumentsCompile(t *testing.T) {
	s := openPreset(t, 120, 40, "pmmc").press(nextPage, "right").session()
	sys := s.Timeline.Cursor().World.System()
	if len(sys.Hosts()) == len(sys.Nodes()) {
		t.Fatal("each node has its own host, so the test shows nothing")
	}
	n := 0
	for _, call := range []string{`up("`, `field("`, `inflight("`, `flight("`, `facts("`, `held("`, `cut("`} {
		for _, line := range s.Inquiry.CompleteLine("expect " + call) {
			x := strings.TrimPrefix(line, "expect ") + ")"
			switch call {
			case `inflight("`, `cut("`:
				x = strings.Replace(x, `)`, `, "`+strings.Split(x, `"`)[1]+`")`, 1)
			case `field("`:
				x = strings.Replace(x, `)`, `, "`+s.Timeline.Cursor().World.Node(engine.NodeID(strings.Split(x, `"`)[1])).Fields()[0].ID+`")`, 1)
			}
			if _, err := script.Compile(x, sys); err != nil {
				t.Errorf("%s: %v", line, err)
			}
			n++
		}
	}
	if n < 20 {
		t.Errorf("got %d completions, want at least 20", n)
	}
}

func TestEveryPromptDeletesAWord(t *testing.T) {
	for _, key := range testenv.Sample(t, []string{":", "/", "W", "e", "B", "m", "r", "Y", "K"}, 4) {
		p := openSample(t, 120, 40).press("right", key, "ctrl+u").typeText("ab").press("left", "alt+d")
		line := strings.Split(p.screenText(), "\n")[p.m.View().Cursor.Y]
		line = strings.TrimSpace(strings.Replace(line, "enter ok  esc cancel", "", 1))
		if !strings.HasSuffix(line, "a") || strings.HasSuffix(line, "ab") {
			t.Errorf("prompt %s: line = %q, want it to end in a", key, line)
		}
	}
}

func TestLongInputScrollsWithCursor(t *testing.T) {
	p := openSample(t, 80, 24).press(":").typeText("> it begins here, goes on and on for longer than any screen of eighty columns is wide, and it ends there")
	p.expect("it ends there").expectNot("it begins").press("home").expect("it begins").expectNot("it ends")
}

func TestPastedLinesRunOneByOne(t *testing.T) {
	const two = "deliver P1>A1\r\n\r\n# a remark\r\n  deliver P1>A2"
	for _, text := range []string{two, two + "\n", "```\n" + two + "\n```\n"} {
		p := openSample(t, 120, 40).press("right", ":").paste(text).expect("All 2 lines are done", "step 3")
		p.press("enter").expect("step 3").expectNot("lines are done")
		p.press(":", "up").expect(": deliver P1>A2").press("up").expect(": deliver P1>A1")
	}
	p := openSample(t, 120, 40).press("right", ":").typeText("A1").press("home").paste("deliver P1>A2\ndeliver P1>").expect("step 3")
	p.press("esc", ":").paste("deliver P1>A3\n").expect("step 3", ": deliver P1>A3").press("enter").expect("step 4")
}

func TestPasteStopsAtBadLineAndKeepsTheRest(t *testing.T) {
	const lines = "deliver P1>A1\ndeliver P1>A9\ndeliver P1>A2\nmark here"
	p := openSample(t, 120, 40).press("right", ":").paste(lines)
	p.expect("step 2", "Line 2 of 4 cannot be run: cannot deliver P1>A9", "Lines still to run: 2", ": deliver P1>A9")
	p.press("backspace", "3", "enter").expect("step 4", "All 4 lines are done", "here").press("enter")

	openSample(t, 120, 40).press("right", ":").paste(lines).press("ctrl+u", "enter").expect("step 3", "All 4 lines are done").press("enter")

	p = openSample(t, 120, 40).press("right", ":").paste(lines).press("esc").expect("step 2", "Lines not run: 2. : and then up")
	p.press(":", "up").expect(": mark here").press("up").expect(": deliver P1>A2").press("up").expect(": deliver P1>A9")

	p = openSample(t, 120, 40).press("right", ":").paste("deliver P1>A1\nexpect chosen() == \"pear\"\ndeliver P1>A2")
	p.expect("step 2", "Line 2 of 3 cannot be run: ✗ chosen()", "Lines still to run: 1")
}

func TestLongPasteCanBeCancelled(t *testing.T) {
	p := openSample(t, 120, 40).press(":")
	_, cmd := p.m.Update(tea.PasteMsg{Content: strings.Repeat("> a remark\n", 1000)})
	p.expect("of 1000 lines done").press("x", "enter").expect("of 1000 lines done").press("esc").expect("Lines not run: ")
	if _, more := p.m.Update(cmd()); more != nil {
		t.Error("the paste continues after esc")
	}
}

func TestPasteIntoOneLineIsJoinedAndTruncated(t *testing.T) {
	for _, key := range testenv.Sample(t, []string{"/", "W", "e", "B", "m", "r", "Y", "K"}, 8) {
		p := openSample(t, 120, 40).press("right", key, "ctrl+u").paste("one\n\n two\n").expect("one two", "2 lines were joined into one")
		p.paste(strings.Repeat("x ", 50_000)).expect("A line holds 4000 characters", "are left out")
		p.press("a").expectNot("left out").press("esc").expect("step 1")
	}
	p := openSample(t, 120, 40).press("ctrl+p").paste("spacetime\n").expect("v  Sequence diagram").press("esc", "E").paste("quorum").expect("> quorum")
	p.paste(strings.Repeat("x ", 50_000)).expect("left out")
}

func TestPasteIsNotTreatedAsKeys(t *testing.T) {
	openSample(t, 80, 24).press("right").paste("deliver P1>A1\nx\nq\n").expect("step 1", "press : first").press(":").expect(": ")
	start(t, 80, 24, Options{NoRecord: true}).paste("lq\n").expect("press / first")
}

func TestCommandPromptHandlesCommonGuesses(t *testing.T) {
	p := openSample(t, 120, 40).press("right")
	p.press(":").submit("kill A1").expect("Read as: crash A1.")
	p.press(":").submit("crash node 3").expect("Read as: crash A3.")
	p.press(":").submit("help").expect("Run or pause").press("esc")
	_, cmd := p.press(":").typeText("quit").m.Update(keyMsg("enter"))
	if cmd == nil {
		t.Fatal("quit does nothing")
	}
	if _, quits := cmd().(tea.QuitMsg); !quits {
		t.Error("quit does not leave")
	}
}

func TestCommandPromptCompletes(t *testing.T) {
	p := openSample(t, 120, 40).press("right", "right", ":")
	p.typeText("del").press("tab").expect(": deliver ")
	p.press("tab").expect("tab: A1>P1", ": deliver A1>P1 promise").press("tab").expect(": deliver P1>A2").press("esc")
	p.press(":").typeText("call P2").press("tab").expect(": call P2 propose").press("esc")
	p.press(":").typeText("expect cho").press("tab").expect(": expect chosen(").press("esc")
	p.press(":").typeText("expect field(\"A").press("tab").expect(`: expect field("A1"`, "tab: ").press("tab").expect(`field("A2"`)
	p.press("shift+tab").expect(`field("A1"`).press("esc")
	p.press(":").typeText(`expect field("A1", "prom`).press("tab").expect(`field("A1", "promised"`).press("esc")
	p.press(":").typeText("why dro").press("tab").expect(": why drop", "tab: A1>P1").press("esc")
	p.press(":").typeText("labels par").press("tab").expect(": labels parliament").press("esc")
	p.press(":").typeText("zzz").press("tab").expect(": zzz").press("esc")
}

func TestPromptHistory(t *testing.T) {
	p := openSample(t, 120, 40).press("right", "right")
	p.press(":").submit("mark one").press(":").submit("mark two")
	p.press(":").typeText("mar").press("up").expect(": mark two").press("up").expect(": mark one").press("up").expect(": mark one")
	p.press("down", "down").expect(": mar").press("esc")
	p.press("R", ":", "up").expect(": mark two")
}

func TestPasteIsSanitized(t *testing.T) {
	p := openSample(t, 80, 24).press(":")
	p.m.Update(tea.PasteMsg{Content: "call P1 \x1b[31mpropose pear\rcall P2 propose apple"})
	p.press("enter").expectNot("\x1b").press("esc").expect("step 0")
	p.press(":")
	p.m.Update(tea.PasteMsg{Content: "call P1 propose pear\rcall P2 propose apple"})
	p.press("enter").expect("step 2 of")
}

func TestLongStatusMessageWraps(t *testing.T) {
	p := openSample(t, 80, 24)
	p.m.Tell("a message that is longer than the screen is wide, so that its end would not be seen if it had one line")
	p.expect("a message that is", "if it had one line")
}

func TestPromptHintsAndErrorsWrap(t *testing.T) {
	for _, size := range [][2]int{{80, 24}, {120, 40}} {
		p := openSample(t, size[0], size[1]).press(":").expect("what is a quorum", "tab completes")
		p.submit("mark here now").expect("'here now' is not a valid name for a mark", "expected up to 24", "reserved")
		p.expect(": mark here now")
	}
}
