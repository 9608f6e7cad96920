//go:build unix

package cli

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"synod/internal/testenv"
)

const lectureScene = "synod: 1\ntitle: Voting\nprotocol: paxos\n---\n> Opening.\ncall P1 propose pear\n> Mistaken.\n" +
	"deliver P1>A1\n> Misspelt.\ndeliver P1>A2\n> Closing.\n"

// write writes a file beside the pages, and returns its path.
func (c classroom) write(name, text string) string {
	c.Helper()
	path := filepath.Join(c.pages, name)
	c.must(os.WriteFile(path, []byte(text), 0o600))
	return path
}

// expectCounts checks how often each text appears in a page or a frame.
func (c classroom) expectCounts(in string, want map[string]int) {
	c.Helper()
	for text, n := range want {
		if got := strings.Count(in, text); got != n {
			c.Errorf("got %q %d times, want %d", text, got, n)
		}
	}
}

func TestClickerPassesTheOfferOfUnsavedEdits(t *testing.T) {
	testenv.NeedLong(t, "it starts several programs in terminals")
	const pageUp, pageDown = "\x1b[5~", "\x1b[6~"
	c := newClassroom(t)
	file := c.write("vote.synod", lectureScene)
	list := c.write("monday.txt", "vote.synod\n== Interlude\n\nvote.synod\n")

	p := c.start("Opening", "present", list)
	p.send("l\" Improvised.\r))").readThrough("unsaved edits")
	p.send(pageDown + pageDown).readThrough("Mistaken")
	c.must(p.send("q").cmd.Wait())

	for _, key := range []string{pageUp, " "} {
		p = c.start("unsaved edits", "present", file)
		p.send(key + pageDown).readThrough("Mistaken")
		c.must(p.send("q").cmd.Wait())
	}
	c.start("unsaved edits", "open", file).send("rl").readThrough("Improvised")
}

func TestLastTakesTheEntryAsItIsNow(t *testing.T) {
	testenv.NeedLong(t, "it starts several programs in terminals")
	for name, test := range map[string]struct {
		entry, shown string
		fits         bool
		chapters     int
	}{
		"settings": {"one-round --with acceptors=5", "A5", false, 2},
		"scenario": {"vote.synod", "Opening", false, 2},
		"step":     {"one-round@2", "A1 crashes", true, 1},
	} {
		t.Run(name, func(t *testing.T) {
			c := newClassroom(t)
			c.write("vote.synod", lectureScene)
			list := c.write("monday.txt", "== Welcome\n\none-round\n")
			c.must(c.start("Welcome", "present", list).send(")l:crash A1\rq").cmd.Wait())

			c.write("monday.txt", "== Welcome\n\n"+test.entry+"\n")
			p := c.start(test.shown, "present", list, "--last")
			page := c.handOut(p, "l:crash A3\rq")
			if got := strings.Contains(p.allOutput(), "no longer fits"); got == test.fits {
				t.Errorf("got a notice = %v, want %v", got, !test.fits)
			}

			c.expectCrashes(page, "A1 A3")
			handOut, err := os.ReadFile(printedExport.FindStringSubmatch(p.allOutput())[1])
			c.must(err)
			entries, _, _ := strings.Cut(string(handOut), "# state")
			c.expectCounts(entries, map[string]int{".synod": test.chapters})
		})
	}
}

func TestHandOutTakesCorrectionsAfterClass(t *testing.T) {
	testenv.NeedLong(t, "it hands out a class")
	for _, entry := range []string{"vote.synod", "vote.synod@1 --with acceptors=5"} {
		c := newClassroom(t)
		file := c.write("vote.synod", lectureScene)
		p := c.start("Voting", "present", c.write("monday.txt", entry+"\n== Goodbye\n"))
		page := c.handOut(p, "ll:crash A3\r\"Improvised.\r)(l:crash L1\r\"? Asked? | No | +Yes = Reasoned.\r)q")
		list := printedExport.FindStringSubmatch(p.allOutput())[1]

		c.must(os.Remove(file))
		if c.export(list, "recorded.html") != c.readPage(page) {
			t.Errorf("%s: the page differs from that of the recording, although the file is unchanged", entry)
		}

		c.write("vote.synod", strings.NewReplacer("> Mistaken.\n", "", "Misspelt", "Corrected", "Voting", "Electing").Replace(lectureScene))
		corrected := c.export(list, "corrected.html")
		c.expectCrashes("corrected.html", "A3 L1")
		c.expectCounts(corrected, map[string]int{
			"Mistaken":   0,
			"Misspelt":   0,
			"Voting":     0,
			"Corrected":  strings.Count(c.readPage(page), "Misspelt"),
			"Reasoned":   max(1, strings.Count(c.readPage(page), "Reasoned")),
			"Improvised": max(1, strings.Count(c.readPage(page), "Improvised")),
		})

		c.write("vote.synod", strings.Replace(lectureScene, "paxos\n", "paxos\nlearners: 2\n", 1))
		c.export(list, "misfit.html")
		c.expectCrashes("misfit.html", "A3 L1")
	}
}
