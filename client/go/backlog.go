package sluice

import (
	"context"
	"slices"
	"time"

	"sluice.io/sluice/apiv1"
)

type stage int

const (
	waiting stage = iota
	running
	sending // handled, and being deleted with its outputs; it keeps its lease, and its message group waits
	settling
)

// delivery is one receive of a message. It copies what the worker needs, because a handler may change the message.
type delivery struct {
	message        *apiv1.Message
	receipt        string
	group          string // empty unless the queue is FIFO
	receives       int
	stage          stage
	since          time.Time
	leaseEnd       time.Time
	extending      bool
	lost           bool
	returning      bool
	failedRequests int
	outputs        outputs
	failedSends    int
	sendAgainAt    time.Time
	cancel         context.CancelCauseFunc
}

// backlog offers any waiting message to any handler, but only the first of each message group.
type backlog struct {
	ready     []*delivery
	groups    map[string][]*delivery
	returning map[string]int
}

func (b *backlog) add(one *delivery) {
	if one.group != "" {
		if b.groups[one.group] = append(b.groups[one.group], one); len(b.groups[one.group]) > 1 {
			return
		}
	}
	b.ready = append(b.ready, one)
}

func (b *backlog) take() (one *delivery) {
	one, b.ready[0], b.ready = b.ready[0], nil, b.ready[1:]
	return one
}

// finish lets the next message of its message group follow one that was taken.
func (b *backlog) finish(one *delivery) {
	if line := b.groups[one.group]; len(line) > 1 {
		b.groups[one.group], b.ready = line[1:], append(b.ready, line[1])
	} else {
		delete(b.groups, one.group)
	}
}

// removeWaiting removes the message if it waits, and all that wait in its message group.
func (b *backlog) removeWaiting(one *delivery) []*delivery {
	line := b.groups[one.group]
	if line == nil {
		line = []*delivery{one}
	}
	if line[0].stage == waiting {
		at := slices.Index(b.ready, line[0])
		b.ready = slices.Delete(b.ready, at, at+1)
		delete(b.groups, one.group)
		return line
	}
	if one.group != "" {
		b.groups[one.group] = line[:1:1]
	}
	return line[1:]
}

func (b *backlog) returns(one *delivery) {
	if one.group != "" {
		one.returning = true
		b.returning[one.group]++
	}
}

func (b *backlog) settled(one *delivery) {
	if one.returning {
		if b.returning[one.group]--; b.returning[one.group] == 0 {
			delete(b.returning, one.group)
		}
	}
}

// mayOvertake tells whether it may have been in transit while an earlier message of its message group was returned.
func (b *backlog) mayOvertake(one *delivery) bool { return b.returning[one.group] > 0 }
