package presets_test

import (
	"strings"
	"testing"

	"synod/engine/script"
	"synod/presets"
)

// tieRecording was made by the release of 2026-12-26, in which v wins the tie at step 6.
const tieRecording = `synod: 1
protocol: quorum
params:
  versions: lww
properties: [CONVERGE]
encoding: 4
---
call c1 delete k via dev1  #856afa0b44b13240
call c2 put k v via dev2  #f85de9a28eb78fd7
deliver c1>dev1 client-put c1.1 (k deleted)  #b149746a34710f10
deliver c2>dev2 client-put c2.1 (k v)  #2f3c6b156bdd31d8
deliver dev1>dev3 put c1.1 (k deleted@dev1:1)  #bdf203b47dcad1c0
deliver dev2>dev3 put c2.1 (k v@dev2:1)  #272898f671d40d69
deliver dev3>dev2 putack c2.1  #96ae732b8eb1bb8b
`

func TestRecordingOfATimestampTiePlaysOnAndSaysSo(t *testing.T) {
	s, err := script.Parse("tie.synod", []byte(tieRecording))
	if err != nil {
		t.Fatal(err)
	}
	w, err := s.World(presets.Protocols())
	if err != nil {
		t.Fatal(err)
	}
	var notices string
	p := script.NewPlayer(s, w)
	for ev, more := p.Next(); more; ev, more = p.Next() {
		if ev.Err != nil {
			t.Fatal(ev.Err)
		}
		notices += ev.Notice
	}
	if want := "step 6: a rule was corrected after this was recorded (tombstone-wins-tie)"; !strings.Contains(notices, want) {
		t.Errorf("notices = %q, want %q", notices, want)
	}
}
