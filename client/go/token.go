package sluice

import (
	"cmp"
	"fmt"
	"os"
	"regexp"
	"sync"
	"time"
)

var jwtForm = regexp.MustCompile(`^[\w-]+\.[\w-]+\.[\w-]+$`)

// tokenFile reads a file again when a second has passed, and keeps its last token while it is unreadable.
type tokenFile struct {
	path, role string

	mutex  sync.Mutex
	token  string
	readAt time.Time
}

func (s Settings) tokenHeaders() (func() []string, error) {
	file := &tokenFile{
		path: cmp.Or(s.TokenFile, os.Getenv("SLUICE_TOKEN_FILE")),
		role: cmp.Or(s.Role, os.Getenv("SLUICE_ROLE")),
	}
	if file.path == "" {
		return func() []string { return nil }, nil
	}
	return file.headers, file.read()
}

func (f *tokenFile) headers() []string {
	f.mutex.Lock()
	defer f.mutex.Unlock()
	if time.Since(f.readAt) >= time.Second {
		_ = f.read() // the node says when the last token has expired
	}
	return []string{"authorization", "Bearer " + f.token, "sluice-role", f.role}
}

func (f *tokenFile) read() error {
	f.readAt = time.Now()
	content, err := readText(f.path)
	if !jwtForm.Match(content) {
		return cmp.Or(err, fmt.Errorf("%s does not hold a JWT", f.path))
	}
	f.token = string(content)
	return nil
}
