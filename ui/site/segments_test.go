package site

import (
	"bytes"
	"testing"
)

const (
	wasmHeader    = "\x00asm\x01\x00\x00\x00"
	memorySection = "\x05\x03\x01\x00\x01"
	customSection = "\x00\x02\x01x"

	// splitModule has "cd" at address 5, and "ab" at address 1. Like Go's linker, it pads the section's size.
	splitModule = wasmHeader + memorySection + "\x0b\x8f\x80\x80\x80\x00\x02" +
		"\x00\x41\x05\x0b\x02cd" + "\x00\x41\x01\x0b\x02ab" + customSection
)

func TestJoinedSegmentsInitializeTheSameMemory(t *testing.T) {
	want := wasmHeader + memorySection + "\x0b\x0d\x01" + "\x00\x41\x00\x0b\x07\x00ab\x00\x00cd" + customSection
	got, err := joinDataSegments([]byte(splitModule))
	if string(got) != want || err != nil {
		t.Errorf("got %q and the error %v, want %q", got, err, want)
	}
}

func TestSegmentOfAnUnknownKindIsRefused(t *testing.T) {
	const passiveSegment = "\x01\x02ab"
	if got, err := joinDataSegments([]byte(wasmHeader + "\x0b\x05\x01" + passiveSegment)); err == nil {
		t.Errorf("got %q, want an error", got)
	}
}

func FuzzJoiningSegmentsTwiceChangesNothing(f *testing.F) {
	f.Add([]byte(splitModule))
	f.Fuzz(func(t *testing.T, wasm []byte) {
		once, err := joinDataSegments(wasm)
		if err != nil {
			return
		}
		if twice, err := joinDataSegments(once); err == nil && !bytes.Equal(twice, once) {
			t.Errorf("got %q, want %q", twice, once)
		}
	})
}
