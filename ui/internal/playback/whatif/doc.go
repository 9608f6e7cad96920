// Package whatif treats a run as a controlled experiment: a baseline plus the user's inputs. The baseline
// is a script, or the undisturbed scheduler.
//
// Suppose that a script crashes C, writes tea, restarts C and reads. The user crashes B before the write.
//
//   - The [Account] notes that the user has caused this step, and keeps the rest of the script as a [Run].
//   - Playing on asks that Run for each step. It makes the write, skips the deliveries to B, waits until the
//     write has timed out, and goes on with the restart and the read.
//   - [Account.Compare] plays the same Run once with the crash and once without. After several faults, it
//     also plays their subsets, to find a smallest one that is enough for the difference.
//   - Undo asks the Account for the user's last input, and returns to the step before it.
//
// All three read one account and play one kind of Run, which is why they agree.
package whatif
