package sluice

import (
	"cmp"
	"fmt"
	"slices"
)

const failedKeysMax = 100_000 // with more, all keys count as failed

// failedKeys take no further entry, because it would overtake a failed one.
type failedKeys struct {
	causes     map[string]error
	causeOfAll error
}

func (f *failedKeys) add(key string, cause error) {
	if f.causes == nil {
		f.causes = map[string]error{}
	}
	if len(f.causes) >= failedKeysMax {
		f.causeOfAll = cmp.Or(f.causeOfAll, cause)
	} else if key != "" {
		f.causes[key] = cmp.Or(f.causes[key], cause)
	}
}

func (f *failedKeys) refusal(key string) error {
	cause := cmp.Or(f.causes[key], f.causeOfAll)
	if cause == nil {
		return nil
	}
	text := fmt.Sprintf("%s takes no message until it is resumed; it failed with %v", key, cause)
	return &Error{Code: "EarlierMessageFailed", Message: text}
}

type flush struct {
	last    int // the number of the last entry that it waits for
	left    int
	failure error
	done    chan struct{}
}

// flushes decides when flushes end and which of them fail. A flush fails if an entry fails that it waits for. It cannot
// know who has added an entry that failed earlier, so such failures are reported once for each entry, until a report is
// followed by a new entry.
type flushes struct {
	waiting     []*flush
	added       int
	unfinished  int
	failure     error
	reportsLeft int
	reported    bool
}

// add returns the number of a new entry.
func (f *flushes) add() int {
	if f.reported {
		f.reportsLeft, f.reported = 0, false
	}
	f.added++
	f.unfinished++
	return f.added
}

func (f *flushes) begin() *flush {
	begun := &flush{last: f.added, left: f.unfinished, done: make(chan struct{})}
	if f.reportsLeft > 0 {
		begun.failure = f.failure
	}
	f.waiting = append(f.waiting, begun)
	f.endFinished()
	return begun
}

func (f *flushes) abandon(abandoned *flush) {
	f.waiting = slices.DeleteFunc(f.waiting, func(one *flush) bool { return one == abandoned })
}

func (f *flushes) finish(number int, failure error) {
	f.unfinished--
	if failure != nil {
		if f.reported || f.reportsLeft == 0 {
			f.failure, f.reported = failure, false
			warn("a producer cannot send a message", failure) // the program may never flush
		}
		f.reportsLeft++
	}
	for _, one := range f.waiting {
		if number <= one.last {
			one.left--
			one.failure = cmp.Or(one.failure, failure)
		}
	}
}

func (f *flushes) endFinished() {
	f.waiting = slices.DeleteFunc(f.waiting, func(one *flush) bool {
		if one.left > 0 {
			return false
		}
		if one.failure != nil && f.reportsLeft > 0 {
			f.reportsLeft--
			f.reported = true
		}
		close(one.done)
		return true
	})
}
