package e2e

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"sync"
	"testing"
	"time"

	tea "charm.land/bubbletea/v2"

	"synod/presets"
	"synod/ui/tui"
)

// siteOutput is what synod site has printed for buildSite.
var siteOutput string

// buildSite runs synod site once for all tests and returns the folder.
var buildSite = sync.OnceValues(func() (string, error) {
	dir := filepath.Join(filepath.Dir(program), "site")
	out, err := exec.Command(program, "site", "-o", dir).CombinedOutput()
	if err != nil {
		err = fmt.Errorf("%w: %s", err, out)
	}
	siteOutput = string(out)
	return dir, err
})

// appPage drives the web app, served from a local test server.
type appPage struct {
	*browser
	server    string
	downloads string // the download directory
}

func newAppPage(t testing.TB) *appPage {
	t.Helper()
	dir, err := buildSite()
	if err != nil {
		t.Fatal(err)
	}
	server := httptest.NewServer(http.FileServer(http.Dir(dir)))
	t.Cleanup(server.Close)
	s := &appPage{startBrowser(t), server.URL + "/", t.TempDir()}
	s.call("Emulation.setDeviceMetricsOverride", map[string]any{"width": 1280, "height": 800, "deviceScaleFactor": 1, "mobile": false})
	s.call("Browser.setDownloadBehavior", s.inContext(map[string]any{"behavior": "allow", "downloadPath": s.downloads}))
	return s
}

// navigate loads an address relative to the server.
func (app *appPage) navigate(address string) *appPage {
	app.t.Helper()
	return app.loadAndWait("Page.navigate", map[string]any{"url": app.server + address})
}

func (app *appPage) reload() *appPage {
	app.t.Helper()
	return app.loadAndWait("Page.reload", nil)
}

// loadAndWait calls a navigation method and waits until the app is ready in a new document or at a
// new URL.
func (app *appPage) loadAndWait(method string, params map[string]any) *appPage {
	app.t.Helper()
	app.eval(`globalThis.before = location.href`)
	app.call(method, params)
	for end := time.Now().Add(waitTimeout); app.eval(`globalThis.before === location.href || !globalThis.synod?.size`) == "true"; time.Sleep(10 * time.Millisecond) {
		if time.Now().After(end) {
			app.t.Fatalf("%s %v timed out: %s", method, params, strings.Join(app.console, "\n"))
		}
	}
	return app
}

const screenExpression = `[...document.querySelectorAll("#screen > div")].map(e => e.textContent).join("\n")`

func (app *appPage) screenText() string { return app.eval(screenExpression) }

// waitForText waits until each text is on the screen.
func (app *appPage) waitForText(texts ...string) *appPage {
	app.t.Helper()
	for _, text := range texts {
		app.waitUntilShown(text, true)
	}
	return app
}

func (app *appPage) waitUntilShown(text string, there bool) {
	app.t.Helper()
	for end := time.Now().Add(waitTimeout); strings.Contains(app.screenText(), text) != there; time.Sleep(10 * time.Millisecond) {
		if time.Now().After(end) {
			app.t.Fatalf("%q is on the screen: %t\n%s\n%s", text, !there, app.screenText(), strings.Join(app.console, "\n"))
		}
	}
}

// pressUntil presses keys repeatedly until text is on the screen.
func (app *appPage) pressUntil(text string, keys ...string) *appPage {
	app.t.Helper()
	for range 60 {
		if strings.Contains(app.screenText(), text) {
			return app
		}
		app.pressKeys(keys...)
	}
	app.t.Fatalf("%v never lead to %q\n%s", keys, text, app.screenText())
	return app
}

func (app *appPage) pressKeys(keys ...string) *appPage {
	app.t.Helper()
	for _, k := range keys {
		app.pressKey(k)
	}
	return app
}

// locateText waits for text and returns its page coordinates.
func (app *appPage) locateText(text string) (x, y float64) {
	app.t.Helper()
	app.waitForText(text)
	for y, row := range strings.Split(app.screenText(), "\n") {
		if before, _, found := strings.Cut(row, text); found {
			at := fmt.Sprintf(`(() => { const e = document.querySelectorAll("#screen > div")[%d], r = document.createRange(); r.selectNodeContents(e); const all = r.getBoundingClientRect(); return [all.x + %d.5 * all.width / %d, all.y + all.height / 2] })()`, y, len([]rune(before)), len([]rune(row)))
			var left, top float64
			_, _ = fmt.Sscanf(app.eval(at), "%f,%f", &left, &top)
			return left, top
		}
	}
	return 0, 0
}

func (app *appPage) clickText(text string) *appPage {
	app.t.Helper()
	x, y := app.locateText(text)
	for _, eventType := range []string{"mousePressed", "mouseReleased"} {
		app.call("Input.dispatchMouseEvent", map[string]any{"type": eventType, "x": x, "y": y, "button": "left", "clickCount": 1})
	}
	return app
}

// checkClean reports any console output and any request to another origin.
func (app *appPage) checkClean() {
	app.t.Helper()
	for _, url := range app.requests {
		if !strings.HasPrefix(url, app.server) && !strings.HasPrefix(url, "blob:") && !strings.HasPrefix(url, "data:") {
			app.t.Errorf("unexpected request for %s", url)
		}
	}
	if len(app.console) > 0 {
		app.t.Errorf("unexpected console output: %v", app.console)
	}
}

// In every scenario, the WebAssembly build draws the same screen as the native one.
func TestAppMatchesNativeScreen(t *testing.T) {
	s := newAppPage(t)
	s.call("Emulation.setEmulatedMedia", map[string]any{"features": []map[string]any{{"name": "prefers-reduced-motion", "value": "reduce"}}})
	s.navigate("all.html").waitForText("> Play")
	var w, h int
	fmt.Sscan(s.eval(`document.querySelector("#screen > div").textContent.length + " " + (document.querySelectorAll("#screen > div").length - 1)`), &w, &h)
	m, err := tui.New(tui.Options{NoRecord: true})
	if err != nil {
		t.Fatal(err)
	}
	m.Update(tea.WindowSizeMsg{Width: w, Height: h})
	keys := []struct {
		name string
		msg  tea.KeyPressMsg
	}{{"ArrowRight", tea.KeyPressMsg{Code: tea.KeyRight}}, {"Tab", tea.KeyPressMsg{Code: tea.KeyTab}}, {"ArrowDown", tea.KeyPressMsg{Code: tea.KeyDown}}, {"v", tea.KeyPressMsg{Code: 'v', Text: "v"}}}
	for _, name := range presets.Names() {
		if err := m.Visit(name); err != nil {
			t.Fatal(err)
		}
		m.Canvas() // the layout depends on the previous frame, so draw each one
		s.eval(fmt.Sprintf("synod.visit(%q)", name))
		for _, k := range keys {
			m.Update(k.msg)
			m.Canvas()
			s.eval(fmt.Sprintf(`synod.key(%q, "", false, false, false, false)`, k.name))
		}
		got, want := screenLines(s.screenText()), screenLines(m.Canvas().String())
		want[0], got[0] = withoutRecordingMark(want[0]), withoutRecordingMark(got[0])
		want[0], got[0] = strings.Join(strings.Fields(want[0]), " "), strings.Join(strings.Fields(got[0]), " ")
		if got, want := strings.Join(got, "\n"), strings.Join(want, "\n"); got != want {
			t.Fatalf("%s: got screen\n%s\nwant\n%s", name, got, want)
		}
	}
	s.checkClean()
}

// screenLines splits a screen into lines without trailing spaces.
func screenLines(screen string) []string {
	all := strings.Split(strings.TrimRight(screen, "\n "), "\n")
	for i := range all {
		all[i] = strings.TrimRight(all[i], " ")
	}
	return all
}

func TestAppURLTracksStep(t *testing.T) {
	s := newAppPage(t).navigate("all.html").waitForText("> Play").pressKeys("i").waitForText("synod first-steps", "? menu").pressKeys("Enter").waitForText("step 0 of")
	for i := 1; i <= 4; i++ {
		s.pressKeys("Enter").waitForText(fmt.Sprintf("step %d of", i))
	}
	for end := time.Now().Add(waitTimeout); s.eval("location.hash") != "#first-steps@4"; time.Sleep(10 * time.Millisecond) {
		if time.Now().After(end) {
			t.Fatalf("location.hash = %s, want #first-steps@4", s.eval("location.hash"))
		}
	}
	s.navigate("all.html#first-steps@9").waitForText("step 9 of").pressKeys("ArrowLeft").waitForText("step 8 of")
	s.checkClean()
}

// The app leads through a lesson card by card. The exercise is solved by number keys, and a reload
// keeps its progress.
func TestAppLessonSurvivesReload(t *testing.T) {
	s := newAppPage(t).navigate("all.html#L1").waitForText("Core 1 of 8 · L1", "enter next")
	for range 40 {
		s.pressKeys("Enter")
		if strings.Contains(s.screenText(), "your turn") {
			break
		}
		s.pressKeys("1", "2", "3", "x") // on a question, one of these is right; one card asks for a crash
	}
	s.waitForText("your turn", "1 Request").pressKeys("1").waitForText("1 step so far").pressKeys("1").waitForText("2 steps so far").reload().waitForText("2 steps so far")
	s.pressKeys("2").waitForText("3 steps so far").pressKeys("1").waitForText("Solved in 4 steps").reload().waitForText("Solved in 4 steps").pressKeys("q").waitForText("lessons done")
	s.checkClean()
}

func TestAppPresentsALectureAcrossAReload(t *testing.T) {
	s := newAppPage(t).navigate("all.html").waitForText("> Play").pressKeys("PageDown").waitForText("One round of Paxos")
	s.pressKeys("PageDown", "PageDown", "PageDown", "PageDown", "PageDown", "PageDown").waitForText("A late proposal")
	s.pressKeys("PageDown", "PageDown", "PageDown").waitForText("Predict").reload().waitForText("Predict")
	s.pressKeys("PageDown", "PageDown", "PageDown").waitForText("without adoption", "Agreement violated")
	s.checkClean()
}

// A link opens the user's run, in which a fault can be undone, and a truncated link shows an error.
func TestAppOpensRunLinks(t *testing.T) {
	s := newAppPage(t)
	file := filepath.Join(s.downloads, "mine.synod")
	if err := os.WriteFile(file, []byte("synod: 1\ntitle: Two promises\nprotocol: paxos\nmenu: {crashes: any}\n---\ncall P1 propose pear\ncrash A1\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	out, err := exec.Command(program, "export", file, "--format", "link", "--site", s.server).Output()
	to, ok := strings.CutPrefix(strings.TrimSpace(string(out)), s.server)
	if err != nil || !ok {
		t.Fatalf("%v: the link is %s", err, out)
	}
	s.navigate("all.html"+to).waitForText("Two promises", "step 0 of").pressKeys("ArrowRight", "ArrowRight").waitForText("✗ down")
	s.pressKeys("ArrowLeft").waitUntilShown("✗ down", false)
	s.pressKeys("x", "2").waitForText("╳ A2") // a crash of A1 would follow the script
	s.pressKeys("Backspace").waitForText("Undone: the crash").waitUntilShown("✗ down", false)
	s.navigate("all.html?cut" + to[:len(to)-5]).waitForText("truncated or damaged")
	s.checkClean()
}

func TestAppShowsWhyARuleIsNeeded(t *testing.T) {
	s := newAppPage(t).navigate("all.html").waitForText("enter play").pressKeys("Enter").waitForText("quorum: 2 of 3").pressKeys(" ", "y")
	s.pressUntil("Without persist-vote:", "ArrowDown").pressKeys("Enter", "w").waitForText("Safety fails.").pressKeys("Enter")
	s.pressUntil("The end.", "ArrowRight").waitForText("agreement violated")
	s.pressKeys("r").waitForText("save as").pressKeys("Enter").waitForText("is in your downloads")
	s.pressKeys("x", "1", "Backspace").waitForText("Undone: the crash")
	s.pressKeys("B", "Enter").waitForText("same steps, +persist-vote")
	s.pressUntil("paused", "Escape").checkClean()
}

// A counterexample can be stepped through, branched, reloaded, downloaded and dropped back onto the
// page.
func TestAppCounterexampleCanBeBranchedAndSaved(t *testing.T) {
	s := newAppPage(t).navigate("all.html#promise-lost").waitForText("step 0 of").pressKeys("w").waitForText("YES, counterexample in 16 steps").pressKeys("Enter")
	s.pressUntil("step 16 of 16", "ArrowRight").pressKeys("ArrowLeft", "ArrowLeft").clickText("x crash").pressKeys("3").waitForText("✗ down")
	s.pressKeys("T").waitForText("Branches")
	s.pressKeys("T")
	before := s.screenText()
	s.reload().waitForText("✗ down")
	withoutMark := func(screen string) string { // the next step starts a new recording
		header, rest, _ := strings.Cut(screen, "\n")
		return strings.Join(strings.Fields(strings.Replace(header, " · ● rec", "", 1)), " ") + "\n" + rest
	}
	if after := s.screenText(); withoutMark(after) != withoutMark(before) {
		t.Errorf("the screen changed from\n%s\nto this after a reload:\n%s", before, after)
	}
	s.pressKeys("r").waitForText("save as a-promise-lost-in-a-crash.synod").pressKeys("Enter").waitForText("is in your downloads")
	file := filepath.Join(s.downloads, "a-promise-lost-in-a-crash.synod")
	for end := time.Now().Add(waitTimeout); time.Now().Before(end); time.Sleep(20 * time.Millisecond) {
		if _, err := os.Stat(file); err == nil {
			break
		}
	}
	text, err := os.ReadFile(file)
	if out, err2 := exec.Command(program, "run", file).CombinedOutput(); err != nil || err2 != nil || !strings.Contains(string(out), "A3") {
		t.Errorf("the download does not replay the crash of A3: %v, %v: %s", err, err2, out)
	}
	s.navigate("all.html?again").waitForText("synod first-steps")
	s.eval(fmt.Sprintf(`(() => { const d = new DataTransfer(); d.items.add(new File([%q], "mine.synod")); document.body.dispatchEvent(new DragEvent("drop", { dataTransfer: d, bubbles: true })) })()`, text))
	s.waitForText("✗ down")
	s.checkClean()
}

// On a phone the key bar can be tapped, and a prompt opens the keyboard.
func TestAppWorksByTouch(t *testing.T) {
	s := newAppPage(t)
	s.call("Emulation.setDeviceMetricsOverride", map[string]any{"width": 844, "height": 390, "deviceScaleFactor": 2, "mobile": true})
	s.call("Emulation.setTouchEmulationEnabled", map[string]any{"enabled": true})
	s.navigate("all.html#first-steps").waitForText("step 0 of")
	tap := func(text string) *appPage {
		x, y := s.locateText(text)
		s.call("Input.dispatchTouchEvent", map[string]any{"type": "touchStart", "touchPoints": []map[string]any{{"x": x, "y": y}}})
		s.call("Input.dispatchTouchEvent", map[string]any{"type": "touchEnd", "touchPoints": []any{}})
		return s
	}
	tap("n request").waitForText("type to replace")
	if field := s.eval("document.activeElement.id"); field != "typing" {
		t.Errorf("focused element = %q, want typing", field)
	}
	tap("First steps").waitForText("→ step")
	readOn := func() {
		if strings.Contains(s.screenText(), "read on") {
			tap("read on").waitForText("next: ")
		}
	}
	readOn()
	tap("→ step").waitForText("step 1 of")
	readOn()
	tap("next: ").waitForText("step 2 of")
	s.checkClean()
}

// On a touch screen, the buttons below a lesson lead through it and on to the next.
func TestAppLessonWorksByTouch(t *testing.T) {
	r := newPhone(t)
	r.navigate("all.html#L1").waitForText("Core 1 of 8 · L1")
	for answer := 0; strings.Contains(r.screenText(), "Core 1 of 8 · L1"); answer++ {
		if answer > 60 {
			t.Fatalf("the lesson does not end\n%s", r.screenText())
		}
		if r.eval(`!!document.querySelector("#buttons .main")`) == "true" {
			r.tapElement(`document.querySelector("#buttons .main")`)
		} else if strings.Contains(r.screenText(), "your turn") {
			r.tapElement(`document.querySelector("#buttons .line")`) // every available step is needed, so take the first
		} else {
			r.tapElement(fmt.Sprintf(`document.querySelectorAll("#buttons .line")[%d %% document.querySelectorAll("#buttons .line").length]`, answer))
		}
	}
	r.checkClean()
}

func TestAppReportsFullStorage(t *testing.T) {
	s := newAppPage(t).navigate("all.html#first-steps").waitForText("step 0 of")
	s.eval(`(() => { for (let n = 1 << 22; n > 0; n >>= 1) try { localStorage.setItem("full" + n, "x".repeat(n)) } catch {} })()`)
	s.pressKeys("Enter").waitForText("✗ not recorded", "No space left")
	s.reload().waitForText("step 1 of")
	s.checkClean()
}

func TestSingleFileAppNeedsNoServer(t *testing.T) {
	s := newAppPage(t)
	file := filepath.Join(s.downloads, "page.html")
	if out, err := exec.Command(program, "export", "chosen-but-unknown", "--play", "-o", file).CombinedOutput(); err != nil {
		t.Fatalf("%v: %s", err, out)
	}
	s.server = "file://" + file
	s.navigate("").waitForText("step 0 of", "Chosen, and nobody knows").pressKeys("Enter").waitForText("step 1 of").pressKeys("s", "x", "1").waitForText("✗ down")
	s.checkClean()
}

func withoutRecordingMark(status string) string {
	return strings.TrimSuffix(strings.TrimSuffix(status, " ● rec"), " ·")
}

// On a phone, the list of lessons leads to a round, and its buttons to a mistake, back, and on to the next lesson.
func TestAppRoundWorksByTouch(t *testing.T) {
	r := newPhone(t)
	r.open("lessons.html")
	r.tapText("Decide: Be a replica")
	for r.waitForText("You see only"); ; r.waitForText("You see only") {
		r.tapText("Ignore it")
		r.waitUntilShown("You see only", false)
		if !strings.Contains(r.screenText(), "✓ Right.") {
			break
		}
		r.tapText("Next")
	}
	r.waitForText("leads to a lost write", "Harm:")
	r.tapText("Take back")
	r.waitForText("You see only")
	r.tapText("Leave")
	r.waitForText("what to remember")
	r.tapText("Continue")
	r.waitForValue("location.pathname", "/lesson/L27.html")
	r.checkClean()
}
