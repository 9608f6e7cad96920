// Package searchtally adds up the work of the many searches that may lie behind one verdict of the model checker.
// A report describes only one of them. Like a trace, the tally travels in the context. So does the user's wish
// to cut those searches short.
package searchtally

import "context"

// Tally is the work of some searches, which must not run concurrently.
type Tally struct{ Searches, States int }

type contextKey struct{}

// NewContext returns a context whose searches are added to t.
func NewContext(ctx context.Context, t *Tally) context.Context {
	return context.WithValue(ctx, contextKey{}, t)
}

// Add adds a search of so many states to the tally of ctx, if it has one.
func Add(ctx context.Context, states int) {
	if t, ok := ctx.Value(contextKey{}).(*Tally); ok {
		t.Searches++
		t.States += states
	}
}
