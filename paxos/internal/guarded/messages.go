package guarded

import (
	"strconv"
	"strings"
)

const (
	kindWrite = "write"
	kindWrote = "wrote"
)

// Write asks the resource to store a value. Token is the sender's fencing token.
type Write struct {
	ID    string
	Token int
	Value string
}

func (Write) Kind() string   { return kindWrite }
func (m Write) Key() string  { return m.ID }
func (m Write) Text() string { return m.Value + ", " + TokenText(m.Token) }

// Says implements [declare.Spoken].
func (m Write) Says() string { return "write " + m.Text() }

// Wrote reports whether the resource accepted a [Write].
type Wrote struct {
	ID string
	OK bool
}

func (Wrote) Kind() string  { return kindWrote }
func (m Wrote) Key() string { return m.ID }

func (m Wrote) Text() string {
	if m.OK {
		return "taken"
	}
	return "refused"
}

// Says implements [declare.Spoken].
func (m Wrote) Says() string { return "reply: " + m.Text() }

const tokenPrefix = "token-"

// TokenText formats a fencing token, such as "token-3".
func TokenText(token int) string { return tokenPrefix + strconv.Itoa(token) }

// ParseToken is the inverse of [TokenText]. It returns 0 for any other text.
func ParseToken(s string) int {
	if token, ok := strings.CutPrefix(s, tokenPrefix); ok {
		n, _ := strconv.Atoi(token)
		return n
	}
	return 0
}
