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
