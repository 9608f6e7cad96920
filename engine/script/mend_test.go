package script_test

import (
	"strings"
	"testing"

	"synod/engine/script"
)

// If exactly one line can be meant, the error suggests it and Mend writes it. Otherwise the file is
// unchanged.
func TestMendAppliesUnambiguousFixes(t *testing.T) {
	for line, want := range map[string]string{
		"C1 ask pear":                        "call C1 ask pear",
		"phone ask pear":                     "call phone ask pear",
		"call C1 askk pear":                  "call C1 ask pear",
		"  delivr C1>V1":                     "  deliver C1>V1",
		"deliver C1 V1 ask":                  "deliver C1>V1 ask",
		"send C1 to V1":                      "deliver C1>V1",
		"deliver all vot":                    "deliver all vote",
		"kill phone":                         "crash phone",
		"crash phne":                         "crash phone",
		"expect chosen = pear":               `expect chosen() == "pear"`,
		"expect chosn = pear":                `expect chosen() == "pear"`,
		"until chosen is pear":               `until chosen() == "pear"`,
		`chosen() == "pear"`:                 `expect chosen() == "pear"`,
		"expect outcome(C1.1) == ok":         `expect outcome("C1.1") == "ok"`,
		"expect up(V1) and steps > 2":        `expect up("V1") and steps() > 2`,
		"C1: ask pear":                       "call C1 ask pear",
		"call C1 pear":                       "", // pear may be meant as an operation
		`call C1 ask "pear"`:                 "call C1 ask pear",
		"deliver ask":                        "deliver all ask",
		"deliver all to V2":                  "deliver all *>V2",
		"drop everything from C1":            "",
		"drop C1>*":                          "drop all C1>*",
		"cut C1 from V1":                     "cut C1 V1",
		"partition C1 V1, V2":                "partition C1 V1 | V2",
		"heal all":                           "heal",
		"until chosen":                       `until chosen() != ""`,
		"ask pear":                           "", // C1 or C2
		"deliver all V1":                     "", // to it or from it
		"crash V9":                           "", // V1, V2 and V3 are equally near
		"drp C1>V1":                          "", // drop or dup
		"expect crashed(V9)":                 "",
		"expect pear":                        "",
		"what":                               "",
		"deliver C1>V1 #0123456789":          "",
		"? Who":                              "",
		"expect \"a\" == \"b\" = \"c\" or (": "",
	} {
		src := "synod: 1\nprotocol: election\nnames:\n  C1: phone\n---\n> before  \n" + line + "\n\n# after\n"
		out, mended, left := script.Mend("x", []byte(src), registry())
		if want == "" {
			if string(out) != src || len(mended) > 0 || left == nil {
				t.Errorf("%s: got\n%s\nand error %v, want the file unchanged and an error", line, out, left)
			}
			continue
		}
		if got := strings.Split(string(out), "\n")[6]; got != want || left != nil {
			t.Errorf("%s: got %s, %v; want %s", line, got, left, want)
		}
		if string(out) != strings.Replace(src, line, want, 1) {
			t.Errorf("%s: other lines changed too:\n%s", line, out)
		}
		if msg := allMessages(script.Check("x", []byte(src), registry())); !strings.Contains(msg, strings.TrimSpace(want)) && !strings.HasSuffix(msg, "'?") {
			t.Errorf("%s: the error suggests no fix: %s", line, msg)
		}
	}
}

// Mend corrects the header, then the body, and keeps the line endings.
func TestMendFixesHeaderAndBody(t *testing.T) {
	src := "synod: 1\r\nprotocol: elction\r\nparams:\r\n  voter: 3\r\nmenu:\r\n  calls:\r\n    - C3 ask x\r\n---\r\nC1 ask pear\r\n"
	out, mended, left := script.Mend("x", []byte(src), registry())
	want := strings.NewReplacer("elction", "election", "voter", "voters", "C1 ask", "call C1 ask").Replace(src)
	if string(out) != want || len(mended) != 3 {
		t.Errorf("got %q with corrections %v, want %q with 3", out, mended, want)
	}
	if msg := allMessages(left); !strings.Contains(msg, "x:7:") || strings.Contains(msg, "\n") {
		t.Errorf("got remaining errors\n%s\nwant only one, in line 7", msg)
	}
}

func TestMendTranslatesNaturalPhrases(t *testing.T) {
	for line, want := range map[string]string{
		"crash node 9":           "",
		"crash node V3":          "crash V3",
		"split C1,V1 V2":         "write partition C1 V1 | V2",
		"partition C1 V1,V2":     "write partition C1 | V1 V2",
		"crash voter 3":          "crash V3",
		"crash candidate 1":      "crash C1",
		"expect V1 is up":        `expect up("V1")`,
		"expect V1 is crashed":   `expect crashed("V1")`,
		`call C1 ask "red pear"`: "call C1 ask red-pear",
		"kill v2":                "crash v2",
		"call C1 ask(pear)":      "call C1 ask pear",
		"C1.ask pear":            "call C1 ask pear",
		"deliver C1>V1.":         "deliver C1>V1",
		"V1 crashes":             "crash V1",
		"isolate V1":             "partition V1",
		"crash V1 and V2":        "a line can have only one step; write crash V1 and then crash V2",
		"V1 becomes leader":      "this describes a result, not a step",
	} {
		_, mended, left := script.Mend("x", []byte("synod: 1\nprotocol: election\n---\n"+line+"\n"), registry())
		switch {
		case len(mended) == 1 && mended[0].Is == want && left == nil, len(mended) == 0 && left != nil && strings.Contains(left.Error(), want):
		default:
			t.Errorf("%s: %v, %v; want %s", line, mended, left, want)
		}
	}
	_, err := script.Parse("x", []byte("call C1 ask pear\ndeliver C1>V1\n"))
	if err == nil || !strings.HasPrefix(err.Error(), "x:1: the file has no header; add 'synod: 1'") {
		t.Errorf("got error %v, want one about the missing header", err)
	}
}
