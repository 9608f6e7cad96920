package apptest

import "testing"

func TestStatusLineNamesACutInOneDirection(t *testing.T) {
	lecture := recordTwoEndings(t, "raft", "cut S1>S3", 1, [2][]string{{"cut S2>S3"}})
	openFile(t, 80, 24, lecture, Options{}).press("end", "esc").expect("S3 cannot hear S1 S2")
}
