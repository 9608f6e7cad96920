//go:build page

package site

import _ "embed" // for go:embed

// Package main embeds all of ui. The underscore keeps it from embedding these files a second time.
var (
	//go:embed _released/synod.wasm.gz
	wasm []byte
	//go:embed _released/course.wasm.gz
	course []byte
	//go:embed _released/wasm_exec.js
	runner string
)

// released is the embedded program. It is nil unless built with the page tag.
var released = &Program{wasm, runner, course}
