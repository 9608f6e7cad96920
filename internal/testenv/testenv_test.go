package testenv_test

import (
	"flag"
	"fmt"
	"slices"
	"strings"
	"testing"

	"synod/internal/testenv"
)

var items = []int{0, 1, 2, 3, 4, 5}

// startedWith sets SYNOD_LONG and the pattern of -run until the test ends, and returns a test that keeps its log.
func startedWith(t *testing.T, long, pattern string) *loggedTest {
	t.Setenv("SYNOD_LONG", long)

	run := flag.Lookup("test.run").Value
	before := run.String()
	t.Cleanup(func() { _ = run.Set(before) })
	if err := run.Set(pattern); err != nil {
		t.Fatal(err)
	}
	return &loggedTest{TB: t}
}

type loggedTest struct {
	testing.TB
	log string
}

func (t *loggedTest) Logf(format string, args ...any) { t.log += fmt.Sprintf(format, args...) }

func (t *loggedTest) Errorf(format string, args ...any) { t.log += fmt.Sprintf(format, args...) }

func TestNewRowDisplacesNoNamedRow(t *testing.T) {
	type row struct{ name, want string }
	rows := []row{{"a crash", "blocked"}, {"a cut", "slow"}, {"a drop", "retried"}}
	for position := range len(rows) + 1 {
		grown := slices.Insert(slices.Clone(rows), position, row{"a bystander", "no change"})
		if got := testenv.PickNamed(startedWith(t, "", ""), grown, "a cut", "a drop"); !slices.Equal(got, rows[1:]) {
			t.Errorf("with a new row at %d: got %v, want %v", position, got, rows[1:])
		}
	}
}

func TestNameOfNoRowFailsTheTest(t *testing.T) {
	test := startedWith(t, "1", "")
	testenv.PickNamed(test, []string{"a crash"}, "a crash", "a cut")
	if want := `no row of the table contains ["a cut"]`; test.log != want {
		t.Errorf("got the error %q, want %q", test.log, want)
	}
}

func TestQuickSampleLogsWhatItLeavesOut(t *testing.T) {
	quick := startedWith(t, "", "")
	if got := testenv.Sample(quick, items, 3); len(got) != 2 || got[1] != got[0]+3 {
		t.Errorf("Sample(3) = %v, want every third item", got)
	}
	if want := "leaves out 4 of 6 rows"; !strings.Contains(quick.log, want) {
		t.Errorf("got the log %q, want %q in it", quick.log, want)
	}
	if got := testenv.Sample(quick, items, 1000); len(got) != 1 {
		t.Errorf("Sample(1000) = %v, want one item", got)
	}
}

func TestSampledItemKeepsItsIndex(t *testing.T) {
	quick := startedWith(t, "", "")
	var indexes []int
	for i, item := range testenv.SampleIndexed(quick, items, 3) {
		if item != items[i] {
			t.Errorf("got the item %d with the index %d, want %d", item, i, items[i])
		}
		indexes = append(indexes, i)
	}
	if want := testenv.Sample(quick, items, 3); !slices.Equal(indexes, want) {
		t.Errorf("got the indexes %v, want %v", indexes, want)
	}
}

func TestLongOrNamedTestRunsAllRows(t *testing.T) {
	for _, c := range []struct{ long, pattern string }{{"1", ""}, {"", "Captions"}, {"1", "^(TestA|TestB)$"}} {
		test := startedWith(t, c.long, c.pattern)
		if got := testenv.Sample(test, items, 3); !slices.Equal(got, items) || test.log != "" {
			t.Errorf("%+v: got the sample %v and the log %q, want %v and no log", c, got, test.log, items)
		}
		if got := testenv.PickRows(test, items[:1], items); !slices.Equal(got, items) {
			t.Errorf("%+v: got the rows %v, want %v", c, got, items)
		}
		if got := testenv.PickCase("quick", "long"); got != "long" {
			t.Errorf("%+v: got the %s case, want the long one", c, got)
		}
	}
}
