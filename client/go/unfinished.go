package sluice

import (
	"cmp"
	"errors"
	"sync"
)

var errClientClosed = errors.New("the client is closed")

// unfinishedSends counts the entries in all producers of a client, so that closing the client drops none of them.
type unfinishedSends struct {
	mutex   sync.Mutex
	entries sync.WaitGroup
	closing bool
	failure error // the first since the closing began; earlier ones are for the producers to report
}

func (u *unfinishedSends) add() error {
	u.mutex.Lock()
	defer u.mutex.Unlock()
	if u.closing {
		return errClientClosed
	}
	u.entries.Add(1)
	return nil
}

// finish comes before the result is set, so that closing does not report a failure that its caller has seen.
func (u *unfinishedSends) finish(failure error) {
	u.mutex.Lock()
	defer u.mutex.Unlock()
	if u.closing {
		u.failure = cmp.Or(u.failure, failure)
	}
	u.entries.Done()
}

// close refuses further entries, waits for the others, and fails if one of them does. Each has a deadline.
func (u *unfinishedSends) close() error {
	u.mutex.Lock()
	u.closing = true
	u.mutex.Unlock()
	u.entries.Wait()
	return u.failure
}
