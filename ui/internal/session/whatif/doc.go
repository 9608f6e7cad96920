// Package whatif treats a run as a controlled experiment: a script or the scheduler drives it, and the user
// adds inputs (requests, faults and repairs). A what-if is a script that goes on after the user's fault.
//
// Suppose that a script crashes C, writes tea, restarts C and reads. The user crashes B before the write.
//
//   - The [InputLog] notes that the user has caused this step, and keeps the rest of the script as a [Runner].
//   - Playing on asks that Runner for each step. It makes the write, skips the deliveries to B, waits until the
//     write has timed out, and goes on with the restart and the read.
//   - [InputLog.Compare] plays the same Runner once with the crash and once without. After several faults, it
//     also plays their subsets, to find a smallest one that is enough for the difference.
//   - Undo asks the InputLog for the user's last input, and returns to the step before it.
//   - After a change of settings, a [Rerun] plays such a Runner with the crash on the new cluster.
//
// All four read one InputLog and play one kind of Runner, which is why they agree.
//
// A comparison takes a window of the user's run apart into an origin and inputs. Each side is a run from that
// origin with some of the inputs: the baseline has none of the faults, and the changed side has all. The sides
// are lined up by logical time, and played to a common horizon. Automatic clients run on the changed side only, and
// their calls are inputs of the other sides, so all sides get the same requests. As long as the baseline's own clients
// would make those calls too, it makes them when they would, and so is the cluster left alone. No side repeats a
// call that its own client could not choose there, such as a resend. If a side lacks the call that frees a lock, its own
// client makes it.
//
// Compare adds requests, to show what the faults would do. A [Recording] adds none, and closes a replay.
//
// The ledger of a comparison gives, for a few requests, the client's answer and the fate of the written value on
// both sides.
package whatif
