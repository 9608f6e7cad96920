package cli

import (
	"bytes"
	"compress/gzip"
	"encoding/base64"
	"encoding/json"
	"image/gif"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"synod/engine/script"
	"synod/engine/timeline"
	"synod/internal/testenv"
	"synod/presets"
	"synod/ui/internal/feature/export/cards"
	"synod/ui/internal/feature/export/clip"
	"synod/ui/internal/session"
	"synod/ui/internal/storage/link"
)

// The text of annotatedRecording, which is trimmed to steps 2 to 7.
const (
	sampleNote     = "Zebra crossing: this note has enough words to need three seconds."
	sampleChapter  = "Quokka"
	sampleQuestion = "Which walrus?"
	sampleReason   = "Narwhals."
	trimmedNote    = "Aardvark"
)

// annotatedRecording returns a recording of a running cluster with every kind of content, and the
// simulated time of its trimmed part.
func annotatedRecording(t *testing.T) (text string, length time.Duration) {
	t.Helper()
	s, err := session.OpenFreePlay("paxos", "", 1, presets.Protocols())
	if err != nil {
		t.Fatal(err)
	}
	s.Journal.Start("test", "paxos", nil)
	s.Elapse(10 * time.Second)
	for step, line := range map[int]string{1: "> " + trimmedNote, 3: "== " + sampleChapter, 4: "> " + sampleNote, 8: "> " + trimmedNote} {
		s.Seek(step)
		s.Execute(line)
	}
	s.Journal.SetTrim(2, 7)
	for _, p := range s.Timeline.Line()[3:8] {
		length += time.Duration(p.Timing.Delay) * time.Millisecond
	}
	snapshot, err := s.Journal.Snapshot()
	if err != nil {
		t.Fatal(err)
	}
	question := script.Entry{Kind: script.Ask, Text: sampleQuestion, Because: sampleReason, Answers: []script.Answer{{Text: "a", Right: true}, {Text: "b"}}}
	at := slices.IndexFunc(snapshot.Entries, func(e script.Entry) bool { return e.Text == sampleNote })
	snapshot.Entries = slices.Insert(snapshot.Entries, at+2, question)
	return snapshot.Print(), length
}

// exported is what a viewer gets from an export.
type exported struct {
	text   string
	delays []time.Duration // between the frames, cards or steps; nil if it has no timing
}

func exportRecording(t *testing.T, recording, format string) (out []byte, warnings string) {
	t.Helper()
	args := []string{"export", "-", "-f", format}
	if slices.Contains([]string{"gif", "cast", "cast3", "txt", "png"}, format) {
		args = append(args, "--size", "80x24")
	}
	var stdout, stderr bytes.Buffer
	if status := Main(args, strings.NewReader(recording), &stdout, &stderr); status != 0 {
		t.Fatalf("status %d: %s", status, &stderr)
	}
	return stdout.Bytes(), stderr.String()
}

// viewExport exports a recording and reads the result back.
func viewExport(t *testing.T, recording, format string) (v exported, warnings string) {
	out, warnings := exportRecording(t, recording, format)
	switch format {
	case "gif":
		return viewGIF(t, recording, out), warnings
	case "cast", "cast3":
		return viewCast(t, out, format == "cast3"), warnings
	case "html":
		return viewPage(t, out), warnings
	case linkFormat:
		return viewLink(t, out), warnings
	}
	return exported{text: string(out)}, warnings
}

// viewGIF counts a word as shown if the pixels change with it.
func viewGIF(t *testing.T, recording string, out []byte) (v exported) {
	decoded, err := gif.DecodeAll(bytes.NewReader(out))
	if err != nil {
		t.Fatal(err)
	}
	for _, delay := range decoded.Delay {
		v.delays = append(v.delays, time.Duration(delay)*10*time.Millisecond)
	}
	for _, word := range []string{"Zebra", sampleChapter, "walrus", sampleReason, trimmedNote} {
		if other, _ := exportRecording(t, strings.ReplaceAll(recording, word, strings.ToUpper(word)), "gif"); !bytes.Equal(other, out) {
			v.text += word + " "
		}
	}
	return v
}

func viewCast(t *testing.T, out []byte, isRelative bool) (v exported) {
	before := 0.0
	for _, line := range strings.Split(strings.TrimSpace(string(out)), "\n")[1:] {
		var event [3]any
		if err := json.Unmarshal([]byte(line), &event); err != nil {
			t.Fatal(err)
		}
		v.text += event[2].(string)
		v.delays = append(v.delays, time.Duration((event[0].(float64)-before)*float64(time.Second)))
		if !isRelative {
			before = event[0].(float64)
		}
	}
	return v
}

func unpackPage(t *testing.T, page []byte) (deck cards.Lesson) {
	packed := regexp.MustCompile(`id="data">([^<]*)<`).FindSubmatch(page)[1]
	text, err := gzip.NewReader(base64.NewDecoder(base64.StdEncoding, bytes.NewReader(packed)))
	if err == nil {
		err = json.NewDecoder(text).Decode(&deck)
	}
	if err != nil {
		t.Fatal(err)
	}
	return deck
}

func viewPage(t *testing.T, out []byte) (v exported) {
	deck := unpackPage(t, out)
	for _, c := range deck.Cards {
		v.text += c.Title + " " + c.Text + " " + c.Because + " "
		for _, item := range c.Status {
			v.text += item.Text + " "
		}
		v.delays = append(v.delays, time.Duration(c.Hold)*time.Millisecond)
	}
	return v
}

func viewLink(t *testing.T, out []byte) (v exported) {
	fragment, at, _ := strings.Cut(strings.Trim(string(out), "#\n"), "@")
	s, err := link.Read(fragment)
	if err != nil {
		t.Fatal(err)
	}
	if at != "" && at != strconv.Itoa(s.Head.Begin) {
		t.Errorf("the link opens at step %s, want %d", at, s.Head.Begin)
	}
	v.text = s.Print()
	for _, e := range s.Entries {
		v.delays = append(v.delays, time.Duration(e.Timing(&timeline.Point{}).Delay)*time.Millisecond)
	}
	return v
}

// Every format either shows a kind of content or says that it does not, and never both. Only the timing goes without saying.
func TestExportsKeepContentOrSaySo(t *testing.T) {
	recording, length := annotatedRecording(t)
	for _, format := range testenv.Sample(t, append(clip.FormatNames(), linkFormat), 3) {
		t.Run(format, func(t *testing.T) {
			v, warnings := viewExport(t, recording, format)
			var total time.Duration
			for _, delay := range v.delays {
				total += delay
			}
			for content, isKept := range map[string]bool{
				"the notes":     strings.Contains(v.text, "Zebra"),
				"the chapters":  strings.Contains(v.text, sampleChapter),
				"the questions": strings.Contains(v.text, "walrus") && strings.Contains(v.text, sampleReason),
			} {
				if isReported := strings.Contains(warnings, content); isKept == isReported {
					t.Errorf("%s: kept = %t, with the warning %q", content, isKept, warnings)
				}
			}
			hasTiming := total >= length && slices.ContainsFunc(v.delays, func(d time.Duration) bool { return d > 0 && d < time.Second })
			if want := slices.Contains([]string{"gif", "cast", "cast3", "html", linkFormat}, format); hasTiming != want || strings.Contains(warnings, "timing") {
				t.Errorf("has the timing = %t, with the warning %q; want %t, and no warning about it", hasTiming, warnings, want)
			}
			if strings.Contains(v.text, trimmedNote) {
				t.Error("the export has a note from outside the trim")
			}
			if v.delays != nil && format != linkFormat && slices.Max(v.delays) < 3*time.Second {
				t.Errorf("the longest pause = %v, want 3 s for the note", slices.Max(v.delays))
			}
		})
	}
}

const ruleOffRun = "synod: 1\nprotocol: paxos\noff: [persist-promise]\n---\ncall P1 propose pear\ndeliver all\ncrash L1\n"

func TestExportsOfUnannotatedRunHaveChapters(t *testing.T) {
	for _, format := range []string{"cast", "html"} {
		out, _ := exportRecording(t, ruleOffRun, format)
		if !regexp.MustCompile(`("m", "|<h2>)L1 crashes`).Match(out) {
			t.Errorf("%s has no chapter for the crash", format)
		}
	}
}

func TestEveryPictureSaysThatRuleIsOff(t *testing.T) {
	for _, flags := range []string{
		"-f svg", "-f mermaid", "-f md", "-f txt --size 80x24 --steps 2", "-f txt --layout presenter --size 80x24 --steps 2",
		"-f svg --layout figure --bare", "-f svg --layout figure --steps 1,2", "-f svg --layout figure --steps 1..3",
	} {
		var out, errs bytes.Buffer
		Main(append([]string{"export", "-"}, strings.Fields(flags)...), strings.NewReader(ruleOffRun), &out, &errs)
		if !regexp.MustCompile(`persist-promise|(?i)rules? off`).Match(out.Bytes()) {
			t.Errorf("export %s does not say that a rule is off; stderr: %s", flags, &errs)
		}
	}
	if v, _ := viewExport(t, ruleOffRun, "html"); strings.Count(v.text, "rule off: persist-promise") != len(v.delays) {
		t.Errorf("not all %d cards say that the rule is off: %s", len(v.delays), v.text)
	}
}
