package e2e

import "testing"

func TestPlayPageBeginsWithOneRoundOfPaxos(t *testing.T) {
	r := newPhone(t)
	r.open("play.html")
	r.waitForCardText("P1 wants pear")
	r.tapText("Pause")

	// Only the opening has this caption.
	const tellsRefusal = `document.body.textContent.includes("pear stays chosen")`
	r.waitForValue(`(`+tellsRefusal+` || document.querySelector('[data-action="next"]').click(), `+tellsRefusal+`)`, "true")
	r.checkCaptionIsWhole()
	r.checkClean()
}

// The recording has the captions, and the program goes on with them.
func TestFrontPageNarratesTheOpening(t *testing.T) {
	r := newPhone(t)
	release := r.withholdProgram()
	r.open("")
	r.waitForCardText("P1 wants pear")
	r.checkCaptionIsWhole()

	release()
	r.waitForValue(`document.querySelector("#card").innerText.includes("Loading")`, "false")
	r.tapElement(`document.querySelector('[data-host="A3"]')`)
	r.waitForCardText("A3 crashes")
	r.waitForValue(`document.querySelector("#card").innerText.includes("A3 crashes")`, "false")
	r.checkCaptionIsWhole()
	r.checkClean()
}
