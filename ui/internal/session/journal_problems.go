package session

import (
	"cmp"

	"synod/engine/script"
)

// This file reports the errors and notices of the opened file's entries.

// takeProblem returns the first error of the entries that have been revealed since the last call, or else a new notice.
func (j *Journal) takeProblem() (problem string) {
	problem = j.problem
	if problem == "" && j.isNoticeNew {
		problem = j.notice
	}
	j.problem, j.isNoticeNew = "", false
	return problem
}

// Failures returns the number of the script's entries that have failed so far. A notice is no failure.
func (j *Journal) Failures() int { return j.failures }

// Notice returns the first notice of the entries revealed so far, such as that the run differs from its file, or "".
func (j *Journal) Notice() string { return j.notice }

// OpeningNotice returns what the user should know about the whole script, or "".
func (j *Journal) OpeningNotice() string {
	return cmp.Or(j.scriptNotice, script.DescribeEdition(j.session.Timeline.Start().State().System()))
}
