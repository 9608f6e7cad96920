package site

import (
	"bytes"
	"io"
	"runtime"
	"slices"
	"sync"

	"synod/internal/relay"
)

// RenderAhead renders the files of a Folder on all processors, in order. It returns files with the same content, whose
// Write waits for that. stop ends the work on those that are not needed any more.
func RenderAhead(files []File) (rendered []File, stop func()) {
	rendered = slices.Clone(files)
	todo := make(chan func(), len(files))
	for i, f := range files {
		r := &rendering{done: make(chan struct{})}
		rendered[i].Write = r.writeWhenDone
		todo <- func() { r.render(f) }
	}
	close(todo)

	var workers sync.WaitGroup
	for range runtime.GOMAXPROCS(0) {
		workers.Go(func() {
			for render := range todo {
				render()
			}
		})
	}
	return rendered, func() {
		for range todo { // discard them
		}
		workers.Wait()
	}
}

// rendering is the content of a file, which another goroutine writes.
type rendering struct {
	done     chan struct{} // closed when the other fields are final
	content  bytes.Buffer
	err      error
	panicked relay.Panic
}

func (r *rendering) render(f File) {
	defer close(r.done)
	defer r.panicked.Catch()
	r.err = f.Write(&r.content)
}

func (r *rendering) writeWhenDone(out io.Writer) error {
	<-r.done
	r.panicked.Resume()
	if r.err != nil {
		return r.err
	}
	_, err := out.Write(r.content.Bytes())
	return err
}
