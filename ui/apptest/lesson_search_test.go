package apptest

import (
	"testing"
	"testing/synctest"
	"time"
)

func TestSearchResultWaitsForTheLessonThatStartedIt(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		p := openCard(t, "L2", "enter try it")
		p.pending = nil
		p.press("enter", "i").wait(time.Second) // the search ends behind the run screen
		p.press("i", "enter").expectNot("is trying every order", "enter try it")
	})
}
