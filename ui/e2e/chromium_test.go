package e2e

import (
	"bufio"
	"encoding/json"
	"fmt"
	"io"
	"os"
	"os/exec"
	"slices"
	"strings"
	"testing"
	"time"
)

// chromium is a headless Chromium process. It speaks the DevTools protocol on a pipe, where each JSON message ends
// with a zero byte.
type chromium struct {
	cmd    *exec.Cmd
	home   string // the folder of its profile
	to     *os.File
	from   *bufio.Reader
	lastID int // the ID of the last call
}

var chromiumFlags = []string{
	"--headless", "--disable-gpu", "--disable-quic", "--no-first-run", "--disable-background-networking",
	"--disable-component-update", "--disable-sync", "--remote-debugging-pipe",

	// Chromium would prepare pages that no test sees, which takes longer than many a test.
	"--no-startup-window",
	"--disable-features=WebUIOmniboxPopup,WebUIOmniboxAimPopup,PreloadTopChromeWebUI,SpareRendererForSitePerProcess",
}

// startChromium starts Chromium with an empty profile. Chromium cannot use its sandbox when run as root.
func startChromium(t testing.TB) *chromium {
	t.Helper()
	path, err := exec.LookPath("chromium")
	if err != nil {
		t.Fatal("there is no chromium here; on Debian: apt-get install chromium")
	}
	home, err := os.MkdirTemp("", "synod-chromium")
	if err != nil {
		t.Fatal(err)
	}
	theirs, to, err := os.Pipe()
	if err != nil {
		t.Fatal(err)
	}
	defer theirs.Close()
	from, answers, err := os.Pipe()
	if err != nil {
		t.Fatal(err)
	}
	defer answers.Close()

	flags := append(slices.Clone(chromiumFlags), "--user-data-dir="+home)
	if os.Getuid() == 0 {
		flags = append(flags, "--no-sandbox")
	}
	cmd := exec.Command(path, flags...)
	cmd.ExtraFiles = []*os.File{theirs, answers}
	if err := cmd.Start(); err != nil {
		t.Fatal(err)
	}
	return &chromium{cmd: cmd, home: home, to: to, from: bufio.NewReader(from)}
}

// stop ends the process and removes its profile.
func (c *chromium) stop() {
	fmt.Fprintf(c.to, `{"id": %d, "method": "Browser.close"}`+"\x00", c.lastID+1)
	c.to.Close()
	go io.Copy(io.Discard, c.from) // a full pipe would block it
	_ = c.cmd.Wait()

	for range 50 { // child processes keep writing to the profile for a moment
		if os.RemoveAll(c.home) == nil {
			break
		}
		time.Sleep(20 * time.Millisecond)
	}
}

// sharedChromium serves all tests, so those that use it must not be parallel. It is nil until one needs it.
var sharedChromium *chromium

// browser drives one tab.
type browser struct {
	*chromium
	t        testing.TB
	context  string // the ID of the tab's browser context, or "" for the profile itself
	session  string
	sessions map[string]bool // of this tab and the others of its test
	requests []string        // the URLs requested so far
	console  []string        // exceptions, dialogs and console output
}

// startBrowser returns a blank tab with empty storage and caches. A benchmark gets a process of its own, as on a first visit.
func startBrowser(t testing.TB) *browser {
	t.Helper()
	b := &browser{t: t, sessions: map[string]bool{}}
	if _, isBenchmark := t.(*testing.B); isBenchmark {
		b.chromium = startChromium(t)
		t.Cleanup(b.stop)
		return b.newTab()
	}

	if sharedChromium == nil {
		sharedChromium = startChromium(t)
	}
	b.chromium = sharedChromium
	return b.newIsolatedTab()
}

// newTab returns a blank tab that shares b's storage.
func (b *browser) newTab() *browser {
	b.t.Helper()
	n := *b
	n.session = ""
	target := n.call("Target.createTarget", n.inContext(map[string]any{"url": "about:blank"}))
	n.session = n.call("Target.attachToTarget", map[string]any{"targetId": target["targetId"], "flatten": true})["sessionId"].(string)
	n.sessions[n.session] = true

	for _, part := range []string{"Page", "Network", "Runtime", "Log"} {
		n.call(part+".enable", nil)
	}
	return &n
}

// newIsolatedTab returns a tab in a new browser context, which shares no storage with b and ends with the test.
func (b *browser) newIsolatedTab() *browser {
	b.t.Helper()
	n := *b
	n.session, n.requests, n.console = "", nil, nil
	n.context = n.call("Target.createBrowserContext", nil)["browserContextId"].(string)
	n.t.Cleanup(func() { n.call("Target.disposeBrowserContext", n.inContext(map[string]any{})) })
	return n.newTab()
}

// inContext adds b's browser context to the parameters of a method, and returns them.
func (b *browser) inContext(params map[string]any) map[string]any {
	if b.context != "" {
		params["browserContextId"] = b.context
	}
	return params
}

// call invokes a DevTools method and returns its result. It records the events that arrive
// meanwhile.
func (b *browser) call(method string, params map[string]any) map[string]any {
	b.t.Helper()
	b.lastID++
	request := map[string]any{"id": b.lastID, "method": method, "params": params}
	if b.session != "" {
		request["sessionId"] = b.session
	}
	text, _ := json.Marshal(request)
	if _, err := b.to.Write(append(text, 0)); err != nil {
		b.t.Fatal(err)
	}
	for {
		line, err := b.from.ReadBytes(0)
		if err != nil {
			b.t.Fatal(err)
		}
		var reply struct {
			ID        int
			SessionID string
			Method    string
			Params    map[string]any
			Result    map[string]any
			Error     any
		}
		if err := json.Unmarshal(line[:len(line)-1], &reply); err != nil {
			b.t.Fatal(err)
		}
		switch {
		case reply.ID == b.lastID && reply.Error != nil && strings.Contains(fmt.Sprint(reply.Error), "navigated"):
			return nil // the page navigated away during the call
		case reply.ID == b.lastID && reply.Error != nil:
			b.t.Fatalf("%s: %v", method, reply.Error)
		case reply.ID == b.lastID:
			return reply.Result
		case !b.sessions[reply.SessionID]: // such as a late event of an earlier test
		case reply.Method == "Network.requestWillBeSent":
			b.requests = append(b.requests, reply.Params["request"].(map[string]any)["url"].(string))
		case reply.Method == "Runtime.exceptionThrown", reply.Method == "Runtime.consoleAPICalled", reply.Method == "Log.entryAdded", reply.Method == "Page.javascriptDialogOpening":
			b.console = append(b.console, string(line))
		}
	}
}

// eval evaluates a JavaScript expression in the page and returns it as a string.
func (b *browser) eval(expression string) string {
	b.t.Helper()
	r := b.call("Runtime.evaluate", map[string]any{"expression": "String(" + expression + ")"})
	if r == nil {
		return b.eval(expression)
	}
	return fmt.Sprint(r["result"].(map[string]any)["value"])
}

// pressNativeKey presses Tab, Enter or the space bar with its code, without which the browser itself does not react.
func (b *browser) pressNativeKey(key string, withShift bool) {
	b.t.Helper()
	event := map[string]any{"key": key, "windowsVirtualKeyCode": map[string]int{"Tab": 9, "Enter": 13, " ": 32}[key]}
	if withShift {
		event["modifiers"] = 8
	}

	event["type"], event["text"] = "keyDown", map[string]string{"Enter": "\r", " ": " "}[key]
	b.call("Input.dispatchKeyEvent", event)
	event["type"], event["text"] = "keyUp", ""
	b.call("Input.dispatchKeyEvent", event)
}

func (b *browser) pressKey(key string) {
	b.t.Helper()
	text := ""
	if len(key) == 1 {
		text = key
	}
	b.call("Input.dispatchKeyEvent", map[string]any{"type": "keyDown", "key": key, "text": text})
	b.call("Input.dispatchKeyEvent", map[string]any{"type": "keyUp", "key": key})
}
