package maelstromtest

import (
	"fmt"
	"os"
	"path/filepath"
	"strconv"
	"strings"
)

// newSaver returns a counter and generator of IDs for one node. It is correct, and survives a crash by keeping its number
// in a file. In the file's path, * stands for the node's ID.
func newSaver(n *node, pattern string) server {
	path := func() string { return strings.ReplaceAll(pattern, "*", n.id) }
	n.setUp = func(initialized func()) {
		text, _ := os.ReadFile(path()) // without the file, the number is 0
		n.counter, _ = strconv.Atoi(strings.TrimSpace(string(text)))
		initialized()
	}
	add := func(delta int) {
		n.counter += delta
		_ = os.MkdirAll(filepath.Dir(path()), 0o755)
		_ = os.WriteFile(path()+".new", fmt.Append(nil, n.counter), 0o644)
		_ = os.Rename(path()+".new", path())
	}

	return handlerFunc(func(m message) {
		switch m.kind() {
		case "add":
			add(int(m.body["delta"].(float64)))
			m.reply("add_ok")
		case "generate":
			add(1)
			m.reply("generate_ok", "id", n.counter)
		case "read":
			m.reply("read_ok", "value", n.counter)
		}
	})
}

// onLoggedRequest is a counter that forgets every addition. It reads the file settings, and appends to the file log.
func onLoggedRequest(m message) {
	_, _ = os.ReadFile("settings")
	if log, err := os.OpenFile("log", os.O_WRONLY|os.O_CREATE|os.O_APPEND, 0o644); err == nil {
		fmt.Fprintln(log, m.kind())
		log.Close()
	}
	m.reply(m.kind()+"_ok", "value", 0)
}
