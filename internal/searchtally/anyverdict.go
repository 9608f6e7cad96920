package searchtally

import "context"

type anyVerdictKey struct{}

// WithAnyVerdict returns a context for the searches of a user who wants the first verdict, and not the most telling one.
func WithAnyVerdict(ctx context.Context) context.Context {
	return context.WithValue(ctx, anyVerdictKey{}, true)
}

// AcceptsAnyVerdict reports whether ctx derives from WithAnyVerdict.
func AcceptsAnyVerdict(ctx context.Context) bool { return ctx.Value(anyVerdictKey{}) != nil }
