//go:build unix

package cli

import "testing"

func TestPageOfTheFirstClassIsSmallEnoughToMail(t *testing.T) {
	page, err := synodProcess(t, "export", "first-class", "--format", "html").Output()
	if err != nil || len(page) >= 300_000 {
		t.Errorf("got %d bytes (%v), want fewer than 300,000", len(page), err)
	}
}
