package site

import (
	"encoding/binary"
	"errors"
	"slices"
)

// This file makes a WebAssembly module compress better. Go's linker leaves out each run of zeros in a program's data,
// by splitting the data into 100,000 segments. Their addresses take 200 KB after gzip, and the zeros almost nothing.
//
// Source: WebAssembly Core Specification, chapter "Binary Format".

// The parts of the binary format that joinDataSegments needs.
const (
	wasmHeaderSize = 8
	dataSectionID  = 11
	opI32Const     = 0x41
	opEnd          = 0x0b
)

var errWasmFormat = errors.New("cannot build the web app: this version of Go writes WebAssembly in an unknown form")

// joinDataSegments returns a module that differs only in that one segment initializes all its memory.
func joinDataSegments(wasm []byte) ([]byte, error) {
	r := wasmReader{rest: wasm}
	joined := slices.Clone(r.readBytes(wasmHeaderSize))
	for len(r.rest) > 0 {
		id := r.readByte()
		section := r.readBytes(r.readNumber())
		if id == dataSectionID {
			memory, err := readMemory(section)
			if err != nil {
				return nil, err
			}
			const segments, memoryIndex, address = 1, 0, 0
			section = appendSized([]byte{segments, memoryIndex, opI32Const, address, opEnd}, memory)
		}
		joined = appendSized(append(joined, id), section)
	}
	return joined, r.err
}

// readMemory returns the memory that a data section initializes, from address 0.
func readMemory(section []byte) (memory []byte, err error) {
	r := wasmReader{rest: section}
	for n := r.readNumber(); n > 0 && r.err == nil; n-- {
		r.expect(0) // the index of the memory
		r.expect(opI32Const)
		address := r.readNumber() // it is signed, but never negative
		r.expect(opEnd)
		data := r.readBytes(r.readNumber())

		missing := max(0, address+len(data)-len(memory))
		memory = append(memory, make([]byte, missing)...)
		copy(memory[address:], data)
	}
	return memory, r.err
}

// appendSized appends the length of content, and then content.
func appendSized(to, content []byte) []byte {
	return append(binary.AppendUvarint(to, uint64(len(content))), content...)
}

// wasmReader reads the output of Go's linker. After an error, it returns zero values.
type wasmReader struct {
	rest []byte
	err  error
}

func (r *wasmReader) fail() { r.rest, r.err = nil, errWasmFormat }

func (r *wasmReader) readBytes(n int) []byte {
	if n > len(r.rest) {
		r.fail()
		return nil
	}
	read := r.rest[:n]
	r.rest = r.rest[n:]
	return read
}

func (r *wasmReader) readByte() byte {
	if read := r.readBytes(1); read != nil {
		return read[0]
	}
	return 0
}

func (r *wasmReader) expect(want byte) {
	if r.readByte() != want {
		r.fail()
	}
}

// readNumber reads an unsigned number in the encoding LEB128.
func (r *wasmReader) readNumber() int {
	const maxNumber = 1 << 28 // far more than the size of a program
	n, size := binary.Uvarint(r.rest)
	if size <= 0 || n > maxNumber {
		r.fail()
		return 0
	}
	r.rest = r.rest[size:]
	return int(n)
}
