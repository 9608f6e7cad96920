package e2e

import (
	"fmt"
	"strings"
	"testing"
)

func TestSiteCommandSaysHowToViewAndPublish(t *testing.T) {
	dir, err := buildSite()
	if err != nil {
		t.Fatal(err)
	}
	for _, want := range []string{dir, "http.server", "to publish"} {
		if !strings.Contains(siteOutput, want) {
			t.Errorf("synod site printed %q, want %q in it", siteOutput, want)
		}
	}
}

func TestPagesFromTheDiskAskForAServerOnlyIfTheyNeedOne(t *testing.T) {
	const mentions = `document.body.innerText.split("needs a web server").length - 1`
	r := newPhone(t)
	dir, _ := buildSite()
	r.server = "file://" + dir + "/"

	for _, address := range []string{"all.html", "run.html#run1=AAAA", "play.html", "index.html"} {
		r.call("Page.navigate", map[string]any{"url": r.server + address})
		r.waitForValue("location.href", r.server+address)
		r.waitForValue(mentions, "1")
	}

	// A tap cannot take effect, so the recording goes on.
	r.tapElement(`document.querySelector('[data-host="A2"]')`)
	r.waitForValue(fmt.Sprintf("%s !== %q", description, r.eval(description)), "true")

	r.openCard("L1", `card.kind === "turn"`)
	r.waitForValue(mentions, "1")
	r.tapText("See how it can end")
	r.waitForValue(mentions, "0")

	r.open("scenario/first-steps.html#end")
	r.waitForValue(mentions, "0")
	r.checkClean()
}
