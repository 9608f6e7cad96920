package engine

import (
	"bytes"
	"fmt"
	"math"
	"reflect"
	"slices"
)

// AppendState appends an encoding of node that is derived from its type. It implements
// [Node]'s AppendTo in one line:
//
//	func (s server) AppendTo(b []byte) []byte { return engine.AppendState(b, s) }
//
// It encodes the name of node's type and every field, exported or not:
//
//   - Booleans, numbers, strings, arrays and structs are encoded by value.
//   - Slices and maps are encoded by their elements; the order in which a map was filled does not
//     matter. Nil differs from empty, because Step can tell them apart.
//   - Pointers are followed. Addresses are not part of the state, so Step must not compare
//     pointers with each other.
//   - Interfaces are encoded by their value and the name of its type, such as "paxos.vote". Types
//     that can occur in the same place must have different names.
//
// Only fields tagged `state:"-"` are left out. Use the tag for data that never changes, such as a
// pointer to the configuration or the node's own ID. AppendTo methods of fields are not called.
//
// AppendState panics with the name of the field if it meets a value that it cannot encode: a
// function, a channel, a uintptr or unsafe.Pointer, a pointer in a map key, or a cycle. [New] and
// [World.Try] report the panic as an error.
//
// Renaming a type or reordering its fields changes the encoding, and with it the fingerprints in
// stored recordings. An encoder written with [AppendInt] and [AppendString] avoids that, and is
// faster because it needs no reflection.
func AppendState(b []byte, node any) []byte {
	b, err := statePosition{}.appendValue(b, reflect.ValueOf(&node).Elem())
	if err != nil {
		panic(err)
	}
	return b
}

// maxStateDepth is the nesting depth at which AppendState assumes that a value is cyclic.
const maxStateDepth = 10_000

// statePosition is the position of AppendState within a node.
type statePosition struct {
	owner    reflect.Type // the innermost enclosing struct, or nil
	field    int          // the index of the field within owner
	depth    int
	inMapKey bool
}

// appendValue appends an encoding of v that is self-delimiting among the values of its type.
func (p statePosition) appendValue(b []byte, v reflect.Value) ([]byte, error) {
	p.depth++
	if p.depth > maxStateDepth {
		return nil, p.errorf("is cyclic, or nested more than %d levels deep; refer to shared values by index or ID", maxStateDepth)
	}
	switch kind := v.Kind(); {
	case kind == reflect.Bool:
		return AppendBool(b, v.Bool()), nil
	case v.CanInt():
		return AppendInt(b, v.Int()), nil
	case v.CanUint() && kind != reflect.Uintptr:
		return AppendInt(b, int64(v.Uint())), nil
	case v.CanFloat():
		return appendFloat(b, v.Float()), nil
	case v.CanComplex():
		return appendFloat(appendFloat(b, real(v.Complex())), imag(v.Complex())), nil
	case kind == reflect.String:
		return AppendString(b, v.String()), nil
	case kind == reflect.Struct:
		return p.appendFields(b, v)
	case kind == reflect.Array:
		return p.appendElements(b, v)
	case kind == reflect.Pointer && p.inMapKey:
		return nil, p.errorf("has a %s in a map key, which is compared by address; use a value or an ID as the key", v.Type())
	case kind == reflect.Pointer, kind == reflect.Interface, kind == reflect.Slice, kind == reflect.Map:
		return p.appendNilable(b, v)
	}
	return nil, p.errorf("holds a %s, which cannot be encoded; store plain data, or tag the field `state:\"-\"` if it never changes", v.Type())
}

// appendNilable encodes a pointer, interface, slice or map.
func (p statePosition) appendNilable(b []byte, v reflect.Value) ([]byte, error) {
	b = AppendBool(b, v.IsNil())
	if v.IsNil() {
		return b, nil
	}
	switch v.Kind() {
	case reflect.Slice:
		return p.appendElements(AppendInt(b, int64(v.Len())), v)
	case reflect.Map:
		return p.appendEntries(AppendInt(b, int64(v.Len())), v)
	case reflect.Interface:
		// The import path is left out: for package main it differs between go build and go test.
		b = AppendString(b, v.Elem().Type().String())
	}
	return p.appendValue(b, v.Elem())
}

// appendFields encodes the fields of a struct that are not tagged `state:"-"`.
func (p statePosition) appendFields(b []byte, v reflect.Value) (_ []byte, err error) {
	p.owner = v.Type()
	for p.field = 0; p.field < v.NumField() && err == nil; p.field++ {
		switch tag := p.owner.Field(p.field).Tag.Get("state"); tag {
		case "":
			b, err = p.appendValue(b, v.Field(p.field))
		case "-":
		default:
			err = p.errorf("has the tag `state:%q`; expected `state:\"-\"`", tag)
		}
	}
	return b, err
}

// appendElements encodes the elements of an array or slice.
func (p statePosition) appendElements(b []byte, v reflect.Value) (_ []byte, err error) {
	for i := 0; i < v.Len() && err == nil; i++ {
		b, err = p.appendValue(b, v.Index(i))
	}
	return b, err
}

// appendEntries encodes the entries of a map, sorted by their encodings.
func (p statePosition) appendEntries(b []byte, v reflect.Value) ([]byte, error) {
	inKey := p
	inKey.inMapKey = true
	entries := make([][]byte, 0, v.Len())
	for it := v.MapRange(); it.Next(); {
		entry, err := inKey.appendValue(nil, it.Key())
		if err == nil {
			entry, err = p.appendValue(entry, it.Value())
		}
		if err != nil {
			return nil, err
		}
		entries = append(entries, entry)
	}
	slices.SortFunc(entries, bytes.Compare)
	for _, entry := range entries {
		b = append(b, entry...)
	}
	return b, nil
}

// errorf returns an error that names the field at p.
func (p statePosition) errorf(format string, args ...any) error {
	subject := "the node"
	if p.owner != nil {
		subject = fmt.Sprintf("the field '%s' of %s", p.owner.Field(p.field).Name, p.owner)
	}
	return fmt.Errorf("AppendState: %s %s", subject, fmt.Sprintf(format, args...))
}

// appendFloat appends the bits of x. All NaNs get one encoding, because their bits depend on the
// processor.
func appendFloat(b []byte, x float64) []byte {
	if math.IsNaN(x) {
		x = math.NaN()
	}
	return AppendInt(b, int64(math.Float64bits(x)))
}
