// Package persistent provides immutable collections whose versions share memory, so that keeping
// every state of a long run costs only what each step changes.
//
// All values are safe for concurrent use. [Append], [Text], [Memo] and [AppendEach] write to
// memory that versions share, but never change what an existing version reads, so results do not
// depend on which goroutine comes first.
package persistent
