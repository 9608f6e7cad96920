package session

import (
	"fmt"

	"synod/presets"
	"synod/ui/internal/storage/userdata"
)

// Progress saves a student's progress in a lesson.
type Progress struct {
	Lesson   string                     // the lesson's ID; empty: save nothing
	pending  []func(*userdata.Progress) // updates that are not written yet
	WriteErr error                      // the error of the last write; nil if nothing is pending
	reported bool
}

// EnableProgressSaving turns on saving the student's progress, if the script belongs to a built-in lesson.
func (l *Lesson) EnableProgressSaving() {
	id := l.session.Script.Head.Lesson.ID
	if builtIn, ok := presets.FindLesson(id); ok && builtIn.ID == id {
		l.Progress.Lesson = id
	}
}

// update saves a change to the stored progress, or queues it if the write fails.
func (p *Progress) update(do func(*userdata.Progress)) {
	if p.Lesson == "" {
		return
	}
	p.pending = append(p.pending, do)
	p.flush()
}

// noteAnswer saves whether the first answer to a question was right. It also settles a miss that an
// earlier release saved under the question's old wording.
func (p *Progress) noteAnswer(question string, right bool) {
	p.update(func(all *userdata.Progress) {
		l, _ := presets.FindLesson(p.Lesson)
		for i, missed := range all.Missed {
			if missed.Lesson == p.Lesson {
				all.Missed[i].Question = l.CurrentWording(missed.Question)
			}
		}
		all.Answered(p.Lesson, question, right)
	})
}

// flush writes the pending updates.
func (p *Progress) flush() {
	if len(p.pending) == 0 {
		return
	}
	p.WriteErr = userdata.ChangeProgress(func(all *userdata.Progress) {
		for _, do := range p.pending {
			do(all)
		}
	})
	if p.WriteErr == nil {
		p.pending = nil
	}
}

// TakeSaveNotice returns a message the first time that progress could not be saved, and otherwise "".
func (p *Progress) TakeSaveNotice() string {
	if p.WriteErr == nil || p.reported {
		return ""
	}
	p.reported = true
	return fmt.Sprintf(msgProgressWaits, p.WriteErr)
}
