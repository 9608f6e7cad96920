package site

import (
	"bytes"
	"crypto/sha256"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"sync"
	"time"

	"github.com/adrg/xdg"

	"synod/ui/internal/storage/userdata"
)

// maxCachedFiles leaves room for the web apps of three executables, such as synod and two programs built on it.
const maxCachedFiles = 9

// cache keeps what one executable has compiled. Each file starts with the SHA-256 hash of its other bytes.
type cache struct {
	dir    string // empty if nothing can be cached
	prefix string // of the executable's files
}

// userCache returns the cache of the running executable.
var userCache = sync.OnceValue(func() cache {
	sum, err := hashExecutable()
	if err != nil {
		return cache{}
	}
	return cache{filepath.Join(xdg.CacheHome, "synod", "web"), fmt.Sprintf("%.12x-", sum)}
})

func hashExecutable() ([]byte, error) {
	path, err := os.Executable()
	if err != nil {
		return nil, err
	}
	file, err := os.Open(path)
	if err != nil {
		return nil, err
	}
	defer file.Close()

	hash := sha256.New()
	_, err = io.Copy(hash, file)
	return hash.Sum(nil), err
}

// load returns the named file. If it is missing or damaged, build makes it. A cache that cannot be written costs only time.
func (c cache) load(name string, build func() ([]byte, error)) ([]byte, error) {
	if c.dir == "" {
		return build()
	}

	path := filepath.Join(c.dir, c.prefix+name)
	if stored, err := os.ReadFile(path); err == nil && len(stored) >= sha256.Size {
		content := stored[sha256.Size:]
		if sum := sha256.Sum256(content); bytes.HasPrefix(stored, sum[:]) {
			_ = os.Chtimes(path, time.Time{}, time.Now()) // for evict
			return content, nil
		}
	}

	content, err := build()
	if err != nil {
		return nil, err
	}
	sum := sha256.Sum256(content)
	_ = os.MkdirAll(c.dir, 0o755)
	_ = userdata.Replace(path, userdata.Text(string(sum[:])+string(content)))
	c.evict()
	return content, nil
}

// evict removes all but the most recently used files.
func (c cache) evict() {
	entries, _ := os.ReadDir(c.dir)
	var files []os.FileInfo
	for _, e := range entries {
		if info, err := e.Info(); err == nil {
			files = append(files, info)
		}
	}

	slices.SortFunc(files, func(a, b os.FileInfo) int { return b.ModTime().Compare(a.ModTime()) })
	for _, f := range files[min(len(files), maxCachedFiles):] {
		_ = os.Remove(filepath.Join(c.dir, f.Name()))
	}
}
