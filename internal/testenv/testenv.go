// Package testenv decides how much work tests do. By default, a sweep over all scenarios takes a
// fixed sample; with SYNOD_LONG=1, as in CI, it runs in full.
package testenv

import (
	"os"
	"runtime/debug"
	"testing"
)

// Long reports whether SYNOD_LONG is set.
func Long() bool { return os.Getenv("SYNOD_LONG") != "" }

// NeedLong skips the test unless SYNOD_LONG is set. The reason says what takes long.
func NeedLong(t testing.TB, reason string) {
	t.Helper()
	if !Long() {
		t.Skip(reason + ": set SYNOD_LONG=1")
	}
}

// Pick returns quick by default and long with SYNOD_LONG.
func Pick[T any](quick, long T) T {
	if Long() {
		return long
	}
	return quick
}

// Sample returns one item in every n, or all items with SYNOD_LONG. The offset depends on the
// test's name, so that different sweeps cover different items. A sample of a non-empty list is
// never empty.
func Sample[T any](t testing.TB, items []T, n int) []T {
	if Long() || len(items) == 0 {
		return items
	}
	offset := 0
	for _, c := range t.Name() {
		offset += int(c)
	}
	var sample []T
	for i := offset % min(n, len(items)); i < len(items); i += n {
		sample = append(sample, items[i])
	}
	return sample
}

// Tests allocate much and retain little, so collecting garbage less often saves much of their time.
// The long searches retain more.
func init() {
	if Long() {
		debug.SetGCPercent(400)
		return
	}
	debug.SetGCPercent(1500)
	debug.SetMemoryLimit(400 << 20)
}
