package session

import (
	"sync"

	"synod/engine/explore"
)

// searchReport is what a running search publishes for the screen. It is safe for concurrent use.
type searchReport struct {
	mu       sync.Mutex
	progress *explore.Progress
	interim  *interimResult
}

func (r *searchReport) setProgress(p explore.Progress) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.progress = &p
}

func (r *searchReport) setInterim(result *interimResult) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.interim = result
}

// read returns the latest progress and interim result. Each is nil until the search has published one.
func (r *searchReport) read() (*explore.Progress, *interimResult) {
	r.mu.Lock()
	defer r.mu.Unlock()
	return r.progress, r.interim
}
