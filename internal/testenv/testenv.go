// Package testenv decides how much work tests do. By default, a sweep over all scenarios takes a
// fixed sample; with SYNOD_LONG=1, as in CI, it runs in full. So does a test that -run selects.
package testenv

import (
	"flag"
	"fmt"
	"iter"
	"os"
	"runtime"
	"runtime/debug"
	"slices"
	"strings"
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

// Pick returns quick by default and long with SYNOD_LONG. It suits an amount, such as a number of seeds, whose quick
// form is the beginning of the long one. For other values use PickCase, and for the rows of a table PickRows.
func Pick[T any](quick, long T) T {
	if Long() {
		return long
	}
	return quick
}

// coversAllRows reports whether SYNOD_LONG or -run is set.
func coversAllRows() bool { return Long() || flag.Lookup("test.run").Value.String() != "" }

// PickCase returns long with SYNOD_LONG or -run, and otherwise quick. It suits a value that changes what a sweep does
// with each row. With Pick, -run would combine the quick value with all rows, which neither tier does.
func PickCase[T any](quick, long T) T {
	if coversAllRows() {
		return long
	}
	return quick
}

// PickRows returns all rows with SYNOD_LONG or -run, so that a new row runs when its author tries
// the test. Otherwise it returns quick, and logs how many rows that leaves out.
func PickRows[T any](t testing.TB, quick, all []T) []T {
	t.Helper()
	if coversAllRows() {
		return all
	}
	if len(quick) < len(all) {
		t.Logf("this sample leaves out %d of %d rows: name the test with -run to run all", len(all)-len(quick), len(all))
	}
	return quick
}

// PickNamed is PickRows for a table of cases that is too slow to run whole. Its quick rows are those whose text, as
// %+v formats it, contains one of the names. So a new row never displaces another.
func PickNamed[T any](t testing.TB, rows []T, names ...string) []T {
	t.Helper()
	var quick []T
	unused := slices.Clone(names)
	for _, row := range rows {
		text := fmt.Sprintf("%+v", row)
		isInRow := func(name string) bool { return strings.Contains(text, name) }
		if slices.ContainsFunc(names, isInRow) {
			quick = append(quick, row)
			unused = slices.DeleteFunc(unused, isInRow)
		}
	}
	if len(unused) > 0 {
		t.Errorf("no row of the table contains %q", unused)
	}
	return PickRows(t, quick, rows)
}

// Sample is PickRows with one item in every n as the quick rows. The offset depends on the test's
// name, so that different sweeps cover different items. A sample of a non-empty list is never empty.
// It suits seeds, sizes and scenarios, but no table of cases: a new item shifts the sample.
func Sample[T any](t testing.TB, items []T, n int) []T {
	t.Helper()
	return PickRows(t, EveryNth(t, items, n), items)
}

// SampleIndexed is Sample for a sweep that derives a seed or size from an index. It yields each item with its index in
// items, which is the same in every tier.
func SampleIndexed[T any](t testing.TB, items []T, n int) iter.Seq2[int, T] {
	t.Helper()
	indexes := make([]int, len(items))
	for i := range indexes {
		indexes[i] = i
	}
	sample := Sample(t, indexes, n)

	return func(yield func(int, T) bool) {
		for _, i := range sample {
			if !yield(i, items[i]) {
				return
			}
		}
	}
}

// EveryNth returns the quick rows of Sample, even with SYNOD_LONG or -run. A test whose quick form has seeds
// of its own uses it to include them in the long form.
func EveryNth[T any](t testing.TB, items []T, n int) []T {
	if len(items) == 0 {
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

// UseOneThread runs the rest of a test on one thread, unless SYNOD_LONG is set. It suits a test that starts many
// small searches with a memory limit: each begins with a garbage collection, which costs more on several threads.
// The test must not be parallel.
func UseOneThread(t testing.TB) {
	if !Long() {
		threads := runtime.GOMAXPROCS(1)
		t.Cleanup(func() { runtime.GOMAXPROCS(threads) })
	}
}

// Tests allocate much and retain little, so collecting garbage less often saves much of their time.
// The long searches retain more. Each collection would also walk the memory profile, so that needs -memprofilerate.
func init() {
	runtime.MemProfileRate = 0
	if Long() {
		debug.SetGCPercent(700)
		return
	}
	debug.SetGCPercent(1500)
	debug.SetMemoryLimit(400 << 20)
}
