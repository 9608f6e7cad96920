// Package server serves a live run to browsers: the static page, the feed as server-sent events,
// and an endpoint for votes. It accepts no other input.
package server

import (
	"bytes"
	"context"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"io"
	"log"
	"net"
	"net/http"
	"strconv"
	"time"

	"golang.org/x/net/netutil"

	"synod/ui/internal/feature/lecture/live"
)

// Limits on the resources that clients can use.
const (
	maxConnections  = live.MostPages + 500 // further connections wait
	headerTimeout   = 5 * time.Second      // to receive a request
	idleTimeout     = 30 * time.Second     // between requests
	writeTimeout    = 10 * time.Second     // for each write
	rejectionDelay  = time.Second          // before a vote is rejected
	buildWait       = time.Second          // for a file that is being built
	maxHeaderBytes  = 4 << 10
	maxVoteBytes    = 256
	maxPageIDLength = 40
)

// Beat is the interval between heartbeats on an idle stream.
const Beat = 3 * time.Second

// Path and CardPath are the URL paths of the event stream and the card stream.
const (
	Path     = "live"
	CardPath = "cards"
)

// File is a static file of the page, with its content type.
type File struct {
	Name, Type string
	Text       []byte
}

// Server is the HTTP server of a live run.
type Server struct {
	room *live.Room
	mux  *http.ServeMux
	http http.Server
}

// New returns a server for the feed, the room and the page's files.
func New(feed *live.Feed, room *live.Room, files []File) *Server {
	s := &Server{room: room}
	mux := http.NewServeMux()
	s.mux = mux
	mux.HandleFunc("GET /"+Path, s.streamHandler(feed))
	mux.HandleFunc("POST /answer", s.handleVote)
	handleFiles(mux, files)
	s.http = http.Server{
		Handler:           mux,
		ReadHeaderTimeout: headerTimeout,
		ReadTimeout:       headerTimeout,
		IdleTimeout:       idleTimeout,
		WriteTimeout:      writeTimeout,
		MaxHeaderBytes:    maxHeaderBytes,
		ErrorLog:          discardLog,
	}
	return s
}

func handleFiles(mux *http.ServeMux, files []File) {
	for _, f := range files {
		serve := f.handler()
		mux.HandleFunc("GET /"+f.Name, serve)
		if f.Name == "index.html" {
			mux.HandleFunc("GET /{$}", serve)
		}
	}
}

// ExpectFiles announces further files, which are still being built. Until finish is called with them or with an error,
// a browser that asks for an unknown file gets a page that reloads itself.
func (s *Server) ExpectFiles() (finish func([]File, error)) {
	var failure error
	late, ready := http.NewServeMux(), make(chan struct{})
	s.mux.HandleFunc("GET /", func(w http.ResponseWriter, r *http.Request) {
		soon, cancel := context.WithTimeout(r.Context(), buildWait)
		defer cancel()

		select {
		case <-soon.Done():
			w.Header().Set("Refresh", "2")
			http.Error(w, "This view is being built, and opens when it is ready. Go back to follow and vote meanwhile.",
				http.StatusServiceUnavailable)
		case <-ready:
			if failure != nil {
				http.Error(w, "This view could not be built on the lecturer's computer. Go back to follow and vote.", http.StatusNotFound)
				return
			}
			late.ServeHTTP(w, r)
		}
	})

	return func(files []File, err error) {
		handleFiles(late, files)
		failure = err
		close(ready)
	}
}

// Cards also serves a feed of cards, for pages that do not run the program.
func (s *Server) Cards(feed *live.Feed) { s.mux.HandleFunc("GET /"+CardPath, s.streamHandler(feed)) }

// ServeHTTP implements http.Handler.
func (s *Server) ServeHTTP(w http.ResponseWriter, r *http.Request) { s.http.Handler.ServeHTTP(w, r) }

// Serve accepts connections on l until Close, and then returns nil.
func (s *Server) Serve(l net.Listener) error {
	err := s.http.Serve(netutil.LimitListener(l, maxConnections))
	if errors.Is(err, http.ErrServerClosed) {
		return nil
	}
	return err
}

// Close stops the server. Streams get half a second to finish.
func (s *Server) Close() error {
	soon, cancel := context.WithTimeout(context.Background(), time.Second/2)
	defer cancel()
	_ = s.http.Shutdown(soon)
	return s.http.Close()
}

// deadlineWriter sets a deadline for each write, which disconnects very slow readers.
type deadlineWriter struct {
	http.ResponseWriter
	control *http.ResponseController
}

func newDeadlineWriter(w http.ResponseWriter) deadlineWriter {
	return deadlineWriter{w, http.NewResponseController(w)}
}

func (w deadlineWriter) Write(text []byte) (int, error) {
	_ = w.control.SetWriteDeadline(time.Now().Add(writeTimeout)) // not every writer supports deadlines
	return w.ResponseWriter.Write(text)
}

func (f File) handler() http.HandlerFunc {
	etag := etagOf(f.Text)
	return func(w http.ResponseWriter, r *http.Request) {
		h := w.Header()
		h.Set("Content-Type", f.Type)
		h.Set("Cache-Control", "no-cache")
		h.Set("X-Content-Type-Options", "nosniff")
		h.Set("ETag", etag)
		http.ServeContent(newDeadlineWriter(w), r, "", time.Time{}, bytes.NewReader(f.Text))
	}
}

// streamHandler serves a feed as server-sent events, whose IDs are feed cursors.
func (s *Server) streamHandler(feed *live.Feed) http.HandlerFunc {
	return func(w http.ResponseWriter, r *http.Request) { s.streamFeed(feed, w, r) }
}

func (s *Server) streamFeed(feed *live.Feed, w http.ResponseWriter, r *http.Request) {
	page, at := r.FormValue("page"), r.Header.Get("Last-Event-ID")
	if at == "" {
		at = r.FormValue("after")
	}
	if len(page) > maxPageIDLength {
		http.Error(w, "the name of the page is too long", http.StatusBadRequest)
		return
	}
	leave, ok := s.room.Enter(page)
	if !ok {
		http.Error(w, "the room is full", http.StatusServiceUnavailable)
		return
	}
	defer leave()
	out := newDeadlineWriter(w)
	_ = out.control.SetReadDeadline(time.Time{}) // the client sends nothing more
	h := w.Header()
	h.Set("Content-Type", "text/event-stream")
	h.Set("Cache-Control", "no-store")
	h.Set("X-Accel-Buffering", "no") // for reverse proxies
	beat := time.NewTicker(Beat)
	defer beat.Stop()
	for {
		text, next, more := feed.From(at)
		if err := out.sendEvent(text, next); err != nil || more == nil {
			return
		}
		at = next
		select {
		case <-more:
		case <-beat.C:
		case <-r.Context().Done():
			return
		}
	}
}

// sendEvent sends text as one server-sent event, or a heartbeat if it is empty.
func (w deadlineWriter) sendEvent(text []byte, mark string) error {
	var b bytes.Buffer
	if len(text) == 0 {
		b.WriteString("event: beat\ndata:\n\n")
	} else {
		b.WriteString("id: " + mark + "\n")
		for line := range bytes.Lines(text) {
			b.WriteString("data: ")
			b.Write(line)
		}
		b.WriteString("\n")
	}
	if _, err := w.Write(b.Bytes()); err != nil {
		return err
	}
	return w.control.Flush()
}

// countedHeader is the response header with the answer that is counted for the page, or 0. A page confirms a vote
// only on seeing it: a proxy may reply in the server's place, and a rejected vote may repeat one whose reply was lost.
const countedHeader = "Synod-Counted"

// handleVote records a page's answer to the open question.
func (s *Server) handleVote(w http.ResponseWriter, r *http.Request) {
	r.Body = http.MaxBytesReader(w, r.Body, maxVoteBytes)
	question, _ := strconv.Atoi(r.PostFormValue("question"))
	answer, _ := strconv.Atoi(r.PostFormValue("answer"))
	page := r.PostFormValue("page")

	err := s.room.Answer(page, question, answer)
	w.Header().Set(countedHeader, strconv.Itoa(s.room.AnswerOf(page, question)))
	if err != nil {
		status := http.StatusConflict
		if errors.Is(err, live.ErrStranger) {
			status = http.StatusForbidden // its stream is not connected yet
		}
		select { // rate-limit rejected votes
		case <-time.After(rejectionDelay):
		case <-r.Context().Done():
		}
		w.Header().Set("Connection", "close")
		http.Error(w, err.Error(), status)
		return
	}
	w.WriteHeader(http.StatusNoContent)
}

// discardLog keeps net/http's per-client errors from being printed over the screen.
var discardLog = log.New(io.Discard, "", 0)

// etagOf returns an ETag derived from the content.
func etagOf(text []byte) string {
	sum := sha256.Sum256(text)
	return `"` + hex.EncodeToString(sum[:12]) + `"`
}
