//go:build unix

// These tests need Unix: on Windows, os.Process.Signal cannot send an interrupt.

package cli

import (
	"bytes"
	"os"
	"os/signal"
	"strings"
	"testing"
	"time"
)

func TestInterruptedSearchPrintsPartialResult(t *testing.T) {
	for _, args := range [][]string{
		{"check", "chosen-but-unknown", "--full", "--crashes", "3"},
		{"walk", "basic-paxos", "--runs", "100000000"},
		{"walk", "basic-paxos", "--runs", "1", "--steps", "1000000000"},
	} {
		var out, errs bytes.Buffer
		status := runInterrupted(t, args, &out, &errs)
		if status != exitInterrupted || !strings.Contains(out.String(), "stopped by an interrupt") || strings.Contains(out.String(), "No:") {
			t.Errorf("%v: got status %d, want 130 and a partial result\n%s%s", args, status, &out, &errs)
		}
	}
}

func TestInterruptedToolPrintsPartialResult(t *testing.T) {
	for _, args := range [][]string{{"staleness", "--trials", "1000000000"}, {"staleness", "--trials", "1000000000", "--json"}} {
		var out, errs bytes.Buffer
		status := runInterrupted(t, args, &out, &errs)
		if status != exitInterrupted || (!strings.Contains(out.String(), "Stopped early") && !strings.Contains(out.String(), `"stopped": true`)) {
			t.Errorf("%v: got status %d, want 130 and a partial result\n%s%s", args, status, &out, &errs)
		}
	}
}

// runInterrupted runs Main and sends this process interrupts until Main returns.
func runInterrupted(t *testing.T, args []string, out, errs *bytes.Buffer) int {
	t.Helper()
	// Keep the test process alive while Main has no handler. This is never undone, because the last
	// interrupt may arrive late.
	signal.Notify(make(chan os.Signal, 1), os.Interrupt)
	me, err := os.FindProcess(os.Getpid())
	if err != nil {
		t.Fatal(err)
	}
	ended := make(chan int)
	go func() { ended <- Main(args, nil, out, errs) }()
	tick := time.NewTicker(50 * time.Millisecond)
	defer tick.Stop()
	for {
		select {
		case status := <-ended:
			return status
		case <-tick.C:
			if err := me.Signal(os.Interrupt); err != nil {
				t.Error("the program cannot be interrupted:", err)
			}
		}
	}
}
