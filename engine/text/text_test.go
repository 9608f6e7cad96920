package text_test

import (
	"encoding/binary"
	"strings"
	"testing"
	"unicode/utf16"
	"unicode/utf8"

	"pgregory.net/rapid"

	"synod/engine/text"
	"synod/internal/testenv"
)

func encodeUTF16(s string, order binary.AppendByteOrder) string {
	var b []byte
	for _, u := range utf16.Encode([]rune(s)) {
		b = order.AppendUint16(b, u)
	}
	return string(b)
}

func TestReadDecodesEncodingsAndLineEndings(t *testing.T) {
	const want = "title: é “𝔸”\n\nend\n"
	dos := strings.ReplaceAll(want, "\n", "\r\n")
	for name, src := range map[string]string{
		"UTF-8": want, "a mark": "\ufeff" + want, "marks within": "\ufeff\ufefftitle: \ufeffé “𝔸”\n\nend\n",
		"UTF-16": "\xff\xfe" + encodeUTF16(want, binary.LittleEndian), "UTF-16, high byte first": "\xfe\xff" + encodeUTF16(want, binary.BigEndian),
		"no mark": encodeUTF16(dos, binary.LittleEndian), "no mark, high byte first": encodeUTF16(dos, binary.BigEndian),
		"Windows": dos, "old Mac": strings.ReplaceAll(want, "\n", "\r"), "ended twice": strings.ReplaceAll(want, "\n", "\r\r\n"),
		"mixed": "title: é “𝔸”\r\n\rend\n", "Unicode": "title: é “𝔸”\u2028\u0085end\u2029", "Word": "title: é “𝔸”\v\fend\n",
	} {
		if got, err := text.Read([]byte(src)); got != want || err != nil {
			t.Errorf("%s: got %q, %v, want %q", name, got, err, want)
		}
	}
}

// Each decoding error names its cause and a remedy.
func TestReadExplainsUndecodableInput(t *testing.T) {
	for src, want := range map[string]string{
		"a\r\nb\r\ncaf\xe9\r\n": "line 3: the byte 0xe9 is not valid UTF-8; the file probably uses a legacy encoding such as Windows-1252 (\"ANSI\"), so save it as UTF-8",
		"é\n“a\x94\n":           "line 2: the byte 0x94 is not valid UTF-8, although the text before it is; retype this character and save the file as UTF-8",
		"a\n\xe2\x80":           "line 2: the text ends in the middle of a character; it was probably truncated",
		"a\nb\n" + encodeUTF16("more\n", binary.LittleEndian): "line 3: the encoding changes to UTF-16 here, as when PowerShell's >> appends to a file; save the whole file as UTF-8",
		"\xff\xfea\x00b\x00\n":                                "line 1: the UTF-16 text ends in the middle of a character; it was truncated, or text in another encoding was appended",
		"\xff\xfea\x00\n\x00\x00\xd8b\x00":                    "line 2: invalid UTF-16 (an unpaired surrogate); retype this character and save the file as UTF-8",
		"PK\x03\x04\x14":                                      "this is a Word, Excel or ZIP file, not plain text; save it as plain text in UTF-8",
	} {
		if got, err := text.Read([]byte(src)); err == nil || err.Error() != want {
			t.Errorf("%q:\n got %q, %v\nwant %s", src, got, err, want)
		}
	}
}

func TestPlainConvertsTypography(t *testing.T) {
	for line, want := range map[string]string{
		"deliver\u00a0 P1>A1\u3000prepare":     "deliver  P1>A1 prepare",
		"\u200bdeliver P1>\u2060A1\u200e":      "deliver P1>A1",
		"expect chosen() == “pear”":            `expect chosen() == "pear"`,
		"expect chosen() == „pear“ or ‘a’ < 1": `expect chosen() == "pear" or 'a' < 1`,
		"expect chosen() == \"pear”":           `expect chosen() == "pear"`,
		"a == “pear” or b == \"fig\"":          `a == "pear" or b == "fig"`,
		`field("A1", "voted") == "–"`:          `field("A1", "voted") == "–"`,
		"field(“A1”, “it’s – so”) ≠ 2":         `field("A1", "it’s – so") ≠ 2`,
		`"a\"–" – 1`:                           `"a\"–" - 1`,
		"——— 90 % – 1":                         "--- 90 % - 1",
		"deliver P1＞A1 （pear）　～2：é":            "deliver P1>A1 (pear) ~2:é",
		"call P1 propose 梨":                    "call P1 propose 梨",
	} {
		if got := text.Plain(line); got != want {
			t.Errorf("Plain(%q) = %q, want %q", line, got, want)
		}
	}
}

// Read gives the same text for every encoding and line ending.
func TestReadRoundTrips(t *testing.T) {
	testenv.CheckProperty(t, func(t *rapid.T) {
		s := "a" + rapid.StringOf(rapid.RuneFrom([]rune("ab \n\té“値𝔸"))).Draw(t, "text")
		src := rapid.SampledFrom([]func(string) string{
			func(s string) string { return "\ufeff" + s },
			func(s string) string { return "\xff\xfe" + encodeUTF16(s, binary.LittleEndian) },
			func(s string) string { return "\xfe\xff" + encodeUTF16(s, binary.BigEndian) },
		}).Draw(t, "encoding")(strings.ReplaceAll(s, "\n", rapid.SampledFrom([]string{"\n", "\r\n", "\r", "\u2028"}).Draw(t, "end")))
		if got, err := text.Read([]byte(src)); got != s || err != nil {
			t.Errorf("Read(%q) = %q, %v, want %q", src, got, err, s)
		}
	})
}

func FuzzRead(f *testing.F) {
	for _, src := range []string{"a\r\nb", "\ufeffa", "\xff\xfea\x00", "a\x00b\x00", "caf\xe9", "\xfe\xff\xd8\x00", "a\xe2\x80", "“a’ – \u00a0"} {
		f.Add([]byte(src))
	}
	f.Fuzz(func(t *testing.T, src []byte) {
		s, err := text.Read(src)
		if err != nil {
			return
		}
		if again, err := text.Read([]byte(s)); !utf8.ValidString(s) || strings.ContainsAny(s, "\r\ufeff") || (err == nil && again != s) {
			t.Errorf("Read gave %q, and reading that gave %q, %v; want normalized, stable text", s, again, err)
		}
		for line := range strings.SplitSeq(s, "\n") {
			if p := text.Plain(line); text.Plain(p) != p {
				t.Errorf("Plain is not idempotent: %q became %q", p, text.Plain(p))
			}
		}
	})
}
