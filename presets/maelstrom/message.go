package maelstrom

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"hash/fnv"
	"io"
	"maps"
	"slices"
	"strconv"
	"strings"

	"synod/engine"
	"synod/internal/usertext"
)

// body is the body of a Maelstrom message. kind is its type, key its message numbers, such as
// m1,re2, and text its other fields. Bodies with the same JSON are equal.
type body struct {
	kind, key, text string
	json            string // the whole body; see canonicalJSON
}

func (b body) Kind() string { return b.kind }
func (b body) Key() string  { return b.key }
func (b body) Text() string { return b.text }

// field returns a field of the body as JSON, or nil.
func (b body) field(name string) json.RawMessage {
	var all map[string]json.RawMessage
	if json.Unmarshal([]byte(b.json), &all) != nil {
		return nil
	}
	return all[name]
}

// forwardedPrefix marks, in a message's key, the src of a message that a node forwards on behalf of
// another.
const forwardedPrefix = "for-"

// claimedSender returns the src that the receiver sees: the original sender of a forwarded message,
// or else from.
func (b body) claimedSender(from engine.NodeID) string {
	for word := range strings.SplitSeq(b.key, ",") {
		if first, ok := strings.CutPrefix(word, forwardedPrefix); ok {
			return first
		}
	}
	return string(from)
}

// packet is a message body with its addresses.
type packet struct {
	src, dest string
	body
}

// parsePacket parses a line of a program's output. The error is a clause for use in a longer
// message.
func parsePacket(line string) (p packet, err error) {
	var raw struct {
		Src, Dest string
		Body      json.RawMessage
	}
	if !strings.HasPrefix(strings.TrimSpace(line), "{") {
		return p, errors.New("expected a line of JSON with src, dest and body")
	}
	if err := json.Unmarshal([]byte(line), &raw); err != nil {
		return p, fmt.Errorf("it is no JSON: %w", err)
	}
	if raw.Dest == "" {
		return p, errors.New("it has no dest")
	}
	p.src, p.dest = raw.Src, raw.Dest
	p.body, err = parseBody(raw.Body)
	return p, err
}

func parseBody(text []byte) (b body, err error) {
	d := json.NewDecoder(bytes.NewReader(text))
	d.UseNumber() // keep large numbers exact
	var all map[string]any
	if err := d.Decode(&all); err != nil || all == nil {
		return b, errors.New("its body is no object")
	}
	if _, err := d.Token(); !errors.Is(err, io.EOF) {
		return b, errors.New("its body is no object")
	}
	kind, _ := all["type"].(string)
	if !isValidType(kind) {
		return b, errors.New("its body has no type that is a word")
	}
	b.kind, b.json = kind, canonicalJSON(all)
	delete(all, "type")
	var numbers []string
	for _, n := range [][2]string{{"msg_id", "m"}, {"in_reply_to", "re"}} {
		switch id := all[n[0]].(type) {
		case nil:
			delete(all, n[0])
		case json.Number:
			if _, err := strconv.ParseInt(id.String(), 10, 64); err == nil {
				numbers = append(numbers, n[1]+id.String())
				delete(all, n[0])
			}
		}
	}
	b.key, b.text = strings.Join(numbers, ","), formatFields(all)
	return b, nil
}

// isValidType reports whether a message type can be written in a line of a .synod file.
func isValidType(s string) bool {
	for _, r := range s {
		if r <= ' ' || r > '~' || strings.ContainsRune(`()~#"`, r) {
			return false
		}
	}
	return s != "" && len(s) <= 40
}

// canonicalJSON encodes v as compact JSON with sorted keys, in ASCII and on one line.
func canonicalJSON(v any) string {
	var b bytes.Buffer
	e := json.NewEncoder(&b)
	e.SetEscapeHTML(false)
	if err := e.Encode(v); err != nil { // cannot happen: v came from a decoder
		return "null"
	}
	return escapeToASCII(strings.TrimSuffix(b.String(), "\n"))
}

// escapeToASCII escapes what a file or a terminal might not preserve in JSON text: non-ASCII
// characters, and leading, trailing and repeated spaces.
func escapeToASCII(s string) string {
	var b strings.Builder
	for i, r := range s {
		switch {
		case r == ' ' && (i == 0 || s[i-1] == ' ' || i == len(s)-1), r == 0x7f:
			fmt.Fprintf(&b, `\u%04x`, r)
		case r < 0x80:
			b.WriteRune(r)
		case r < 0x10000:
			fmt.Fprintf(&b, `\u%04x`, r)
		default: // a UTF-16 surrogate pair
			r -= 0x10000
			fmt.Fprintf(&b, `\u%04x\u%04x`, 0xd800+r>>10, 0xdc00+r&0x3ff)
		}
	}
	return b.String()
}

// maxTextLength is the length at which a message's text is truncated.
const maxTextLength = 240

// formatFields formats the fields of a body, as in "from:n1 message:7".
func formatFields(all map[string]any) string {
	words := make([]string, 0, len(all))
	for _, name := range slices.Sorted(maps.Keys(all)) {
		words = append(words, formatValue(name)+":"+formatValue(all[name]))
	}
	text := strings.Join(words, " ")
	if len(text) <= maxTextLength {
		return text
	}
	h := fnv.New64a()
	io.WriteString(h, text)
	return fmt.Sprintf("%s... %016x", text[:maxTextLength], h.Sum64()) // the hash keeps different messages distinct
}

// formatValue formats a value as JSON, but omits the quotes of an unambiguous word.
func formatValue(v any) string {
	if s, ok := v.(string); ok && usertext.IsWord(s) && escapeToASCII(s) == s && !json.Valid([]byte(s)) && !strings.Contains(s, ":") {
		return s
	}
	return canonicalJSON(v)
}

// encodePacket returns a message as a line of a program's input.
func encodePacket(src string, dest engine.NodeID, b body) string {
	return fmt.Sprintf(`{"src":%q,"dest":%q,"body":%s}`, src, dest, b.json)
}

// newBody returns a body with the given type and fields.
func newBody(kind string, fields map[string]any) body {
	all := maps.Clone(fields)
	all["type"] = kind
	b, err := parseBody([]byte(canonicalJSON(all)))
	if err != nil {
		panic(err) // callers pass only valid types
	}
	return b
}

// wordToJSON converts a typed argument to JSON. Valid JSON, such as a number, is unchanged;
// anything else becomes a string.
func wordToJSON(word string) json.RawMessage {
	if json.Valid([]byte(word)) {
		return json.RawMessage(word)
	}
	return json.RawMessage(canonicalJSON(word))
}

// intFromJSON returns a JSON integer as an int, or -1 if v is not one.
func intFromJSON(v json.RawMessage) int {
	n, err := strconv.Atoi(string(v))
	if err != nil {
		return -1
	}
	return n
}

// Line normalizes a line of a program's standard output so that a file preserves it. A JSON object
// becomes canonical JSON, and anything else printable ASCII.
func Line(text string) string {
	if canonical, ok := canonicalObject(text); ok {
		return canonical
	}
	readable := sanitize(text)
	if _, ok := canonicalObject(readable); ok {
		readable = "?" + readable // sanitizing must not turn it into a message
	}
	return readable
}

// canonicalObject returns text as canonical JSON, and false if it is not a JSON object.
func canonicalObject(text string) (string, bool) {
	if !strings.HasPrefix(strings.TrimSpace(text), "{") {
		return "", false
	}
	var all any
	d := json.NewDecoder(strings.NewReader(text))
	d.UseNumber()
	if d.Decode(&all) != nil || d.More() {
		return "", false
	}
	return canonicalJSON(all), true
}

// Log normalizes a line of a program's standard error so that a file preserves it.
func Log(text string) string { return sanitize(text) }

// Words formats a line of a program's output for the user, as in "echo_ok to c1 echo:hello". A line
// that is not a message is returned unchanged.
func Words(line string) string {
	m, err := parsePacket(line)
	if err != nil {
		return line
	}
	return strings.TrimSpace(m.kind + " to " + m.dest + " " + m.text)
}
