//go:build unix

package cli

import (
	"encoding/binary"
	"strings"
	"testing"
	"unicode/utf16"

	"synod/internal/testenv"
)

func TestPageOfEachClassIsSmallEnoughToMail(t *testing.T) {
	testenv.NeedLong(t, "it exports two whole classes")
	for _, class := range []string{"first-class", "second-class"} {
		page, err := synodProcess(t, "export", class, "--format", "html").Output()
		if err != nil || len(page) >= 300_000 {
			t.Errorf("%s: got %d bytes (%v), want fewer than 300,000", class, len(page), err)
		}
	}
}

func TestPlaylistTitleIsDecodedAsItsEntriesAre(t *testing.T) {
	const text = "# Woche 1: Grüße\none-round # a secret\n"
	utf16LE := []byte{0xff, 0xfe}
	for _, unit := range utf16.Encode([]rune(strings.ReplaceAll(text, "\n", "\r\n"))) {
		utf16LE = binary.LittleEndian.AppendUint16(utf16LE, unit)
	}

	for name, saved := range map[string][]byte{"UTF-16": utf16LE, "CR": []byte(strings.ReplaceAll(text, "\n", "\r"))} {
		if got, want := titleOfPlaylist(source{name: "monday.txt", text: saved}), "Woche 1: Grüße"; got != want {
			t.Errorf("%s: title = %q, want %q", name, got, want)
		}
	}
}
