// Package session is the state of an interactive run, independent of any user interface. It has four parts:
//
//   - [Session] picks the next step: the script's, the scheduler's, or a fault or a request of the user's. Its History
//     has what has happened, and the cursor.
//   - [Journal] is the run as a file: its edits, its copies and its log.
//   - [Lesson] tells and asks: the text, questions, exercises and challenges.
//   - [Inquiry] asks about the run: the model checker, comparisons and the debugger.
//
// Suppose that the user opens a scenario, takes four steps, drops a message, and undoes that.
//
//   - [Session.Step] takes each step from the script. It becomes a point of the timeline, Session.Timeline.
//   - [Session.Inject] checks that the drop is allowed, and adds it as a child of step 4. The [Journal] gets
//     its line, and Session.Inputs notes that the user has caused it.
//   - Further steps play the rest of the script as a what-if, without the lost message; see package whatif.
//   - [Session.Undo] asks Session.Inputs for the drop, and moves the cursor back to step 4, from where the script
//     goes on. Nothing is deleted: the steps stay in the timeline, and the recording marks them as undone.
//
// A what-if is a script that goes on after the user's fault. The trim is the range of steps that replays and exports show.
//
// [Reader] leads through a lesson card by card. Methods that act return a
// message for the user, which is empty if there is nothing to report. A word in braces in a
// message, such as {forward}, names an action; the front end replaces it with its key or command.
//
// This layer has whatever changes or drives an open run without drawing it. It may import modelcheck and the layers below it.
package session
