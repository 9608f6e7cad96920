package e2e

import (
	"compress/gzip"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"
)

// BenchmarkInAPage measures the latencies and the download size of the web app.
func BenchmarkInAPage(b *testing.B) {
	folder := b.TempDir()
	file := filepath.Join(folder, "all.html")
	if out, err := exec.Command(program, "export", "first-steps", "--play", "-o", file).CombinedOutput(); err != nil {
		b.Fatalf("%v: %s", err, out)
	}
	b.Run("first frame/server", func(b *testing.B) { benchFirstFrame(b, "") })
	b.Run("first frame/file", func(b *testing.B) { benchFirstFrame(b, "file://"+folder+"/") })
	b.Run("brotli", benchBrotliSize)
	b.Run("key", benchKeyLatency)
	b.Run("search", benchSearchSlowdown)
}

// benchFirstFrame measures the time from navigation to the first screen with a cold cache, over
// five runs. address is the folder of an exported page, or "" for the site.
func benchFirstFrame(b *testing.B, address string) {
	var took, busy []float64
	for b.Loop() {
		took, busy = took[:0], busy[:0]
		for range 5 {
			s, first := newAppPage(b), "> Play"
			if address != "" {
				s.server, first = address, "? menu"
			}
			before := s.cpuSeconds()
			s.navigate("all.html").waitForText(first)
			busy = append(busy, 1000*(s.cpuSeconds()-before))
			took = append(took, s.evalNumber(`performance.getEntriesByName("drawn")[0].startTime`))
		}
	}
	slices.Sort(took)
	slices.Sort(busy)
	b.ReportMetric(busy[2], "ms-of-a-core")
	b.ReportMetric(took[0], "ms-best")
	b.ReportMetric(took[2], "ms-median")
	b.ReportMetric(0, "ns/op")
}

// benchBrotliSize measures the size of the program when a server compresses it with Brotli.
func benchBrotliSize(b *testing.B) {
	dir, err := buildSite()
	if err != nil {
		b.Fatal(err)
	}
	size := 0
	for b.Loop() {
		f, err := os.Open(filepath.Join(dir, "synod.bin"))
		if err != nil {
			b.Fatal(err)
		}
		wasm, err := gzip.NewReader(f)
		if err != nil {
			b.Fatal(err)
		}
		cmd := exec.Command("brotli", "--quality=9", "--lgwin=24", "--stdout", "-")
		cmd.Stdin = wasm
		out, err := cmd.StdoutPipe()
		if err != nil || cmd.Start() != nil {
			b.Fatal("there is no brotli here; on Debian: apt-get install brotli")
		}
		n, _ := io.Copy(io.Discard, out)
		size = int(n)
		if err := cmd.Wait(); err != nil {
			b.Fatal(err)
		}
		f.Close()
	}
	b.ReportMetric(float64(size)/1e6, "MB")
	b.ReportMetric(0, "ns/op")
}

// benchKeyLatency measures the time from a key press to the finished layout at 160×50, over 60
// steps back and forth.
func benchKeyLatency(b *testing.B) {
	s := newAppPage(b)
	s.call("Emulation.setDeviceMetricsOverride", map[string]any{"width": 1744, "height": 900, "deviceScaleFactor": 1, "mobile": false})
	s.navigate("all.html#chosen-but-unknown").waitForText("step 0 of")
	var took []float64
	var busy float64
	for b.Loop() {
		took, busy = took[:0], s.cpuSeconds()
		for i := range 60 {
			key := "ArrowRight"
			if i/10%2 == 1 {
				key = "ArrowLeft"
			}
			took = append(took, s.evalNumber(`(() => { const began = performance.now(); synod.key("`+key+`", "", false, false, false, false); document.body.getBoundingClientRect(); document.querySelector("#caret").offsetTop; return performance.now() - began })()`))
		}
		busy = s.cpuSeconds() - busy
	}
	b.ReportMetric(1000*busy/60, "ms-of-a-core")
	slices.Sort(took)
	b.ReportMetric(took[0], "ms-best")
	b.ReportMetric(took[30], "ms-median")
	b.ReportMetric(took[59], "ms-worst")
	b.ReportMetric(0, "ns/op")
}

// benchSearchSlowdown compares a search in the browser with a native one on one core. It uses CPU
// time, so other load does not matter.
func benchSearchSlowdown(b *testing.B) {
	var page, native float64
	for b.Loop() {
		cmd := exec.Command(program, "check", "basic-paxos", "--symmetry")
		cmd.Env = append(os.Environ(), "GOMAXPROCS=1")
		if out, err := cmd.CombinedOutput(); err != nil {
			b.Fatalf("%v: %s", err, out)
		}
		native = (cmd.ProcessState.UserTime() + cmd.ProcessState.SystemTime()).Seconds()
		s := newAppPage(b).navigate("all.html#basic-paxos").waitForText("step 0 of")
		before := s.cpuSeconds()
		s.pressKeys("w")
		for end := time.Now().Add(5 * time.Minute); !strings.Contains(s.screenText(), "No: ") && time.Now().Before(end); {
			time.Sleep(time.Second) // polling costs CPU time too
		}
		s.waitForText("No: ")
		page = s.cpuSeconds() - before
	}
	b.ReportMetric(page, "s-page")
	b.ReportMetric(native, "s-alone")
	b.ReportMetric(page/native, "times")
	b.ReportMetric(0, "ns/op")
}

// cpuSeconds returns the CPU time of the page's main thread. It excludes background work such as
// the optimizing compiler.
func (app *appPage) cpuSeconds() (seconds float64) {
	app.t.Helper()
	app.call("Performance.enable", map[string]any{"timeDomain": "threadTicks"})
	for _, m := range app.call("Performance.getMetrics", nil)["metrics"].([]any) {
		if m := m.(map[string]any); m["name"] == "TaskDuration" {
			seconds = m["value"].(float64)
		}
	}
	return seconds
}

func (app *appPage) evalNumber(expression string) float64 {
	app.t.Helper()
	n, err := strconv.ParseFloat(strings.TrimSpace(app.eval(expression)), 64)
	if err != nil {
		app.t.Fatal(err)
	}
	return n
}
