package sluice

import (
	"cmp"
	"context"
	"fmt"
	"hash/crc32"
	"math"
	"slices"
	"sync"
	"time"

	"google.golang.org/protobuf/proto"
)

const (
	lanes              = 4
	batchBytesMax      = 250_000
	entryOverheadBytes = 500
	bufferBytesDefault = 8 << 20
	deadlineSpread     = time.Second // the entries of a batch share a deadline, so theirs must not lie further apart
)

var errNotMentioned = &Error{Code: "InternalFailure", Message: "the response does not mention the message"}

// Result is the outcome of one entry.
type Result[R any] struct {
	done  chan struct{}
	value R
	err   error
}

// Get waits until the entry is stored or has failed.
func (r *Result[R]) Get(ctx context.Context) (none R, err error) {
	select {
	case <-r.done:
		return r.value, r.err
	case <-ctx.Done():
		return none, ctx.Err()
	}
}

type pending[E, R any] struct {
	Result[R]
	entry    E
	key      string
	size     int
	number   int
	deadline time.Time
	batchMax int  // of a batch that begins with it
	again    bool // it is certainly not stored, and is sent again
}

// Producer sends what has gathered while the last calls were in flight. Each key has one call at a time, and so stays
// in order. It is safe for concurrent use.
type Producer[E proto.Message, R any] struct {
	// BufferBytes bounds what waits; 8 MiB by default. Set it before the first entry.
	BufferBytes int

	client        *Client
	promisesOrder bool
	prepare       func(context.Context, E) (key string, err error)
	call          func(context.Context, []*pending[E, R]) error // sets each value or error
	batchMax      int

	mutex      sync.Mutex
	queues     [lanes][]*pending[E, R]
	busy       [lanes]bool
	filling    int
	usedBytes  int
	freed      chan struct{}
	failedKeys failedKeys
	flushes    flushes
}

// Add takes a copy of an entry, and blocks while the buffer is full. The context ends only that wait, and gives the
// trace context.
func (p *Producer[E, R]) Add(ctx context.Context, entry E) (*Result[R], error) {
	entry = proto.CloneOf(entry)
	key, err := p.prepare(ctx, entry)
	encoded, invalid := proto.Marshal(entry)
	if err := cmp.Or(err, invalid); err != nil {
		return nil, err
	}
	one := &pending[E, R]{entry: entry, key: key, size: len(encoded), batchMax: math.MaxInt}
	one.done = make(chan struct{})
	p.mutex.Lock()
	defer p.mutex.Unlock()
	if err := p.awaitRoom(ctx); err != nil {
		return nil, err
	}
	if err := p.client.unfinished.add(); err != nil {
		return nil, err
	}
	one.number, one.deadline = p.flushes.add(), time.Now().Add(p.client.timeout)
	p.usedBytes += one.size + entryOverheadBytes
	if one.err = p.failedKeys.refusal(key); one.err != nil {
		p.finish(one)
		return &one.Result, nil
	}
	lane := p.laneOf(key)
	if p.queues[lane] = append(p.queues[lane], one); !p.busy[lane] {
		p.busy[lane] = true
		go p.drain(lane)
	}
	return &one.Result, nil
}

// Flush waits for all entries so far. It fails if one fails, or has failed and not been reported yet.
func (p *Producer[E, R]) Flush(ctx context.Context) error {
	if ctx.Err() != nil {
		return ctx.Err()
	}
	p.mutex.Lock()
	begun := p.flushes.begin()
	p.mutex.Unlock()
	select {
	case <-begun.done:
		return begun.failure
	case <-ctx.Done():
		p.mutex.Lock()
		defer p.mutex.Unlock()
		p.flushes.abandon(begun)
		return ctx.Err()
	}
}

// Resume accepts entries of these failed keys again; without keys, of all. Add their failed entries again first.
func (p *Producer[E, R]) Resume(keys ...string) {
	p.mutex.Lock()
	defer p.mutex.Unlock()
	if len(keys) == 0 {
		p.failedKeys = failedKeys{}
	}
	for _, key := range keys {
		delete(p.failedKeys.causes, key)
	}
}

// awaitRoom needs the mutex, and releases it while it waits.
func (p *Producer[E, R]) awaitRoom(ctx context.Context) error {
	for p.usedBytes > cmp.Or(max(0, p.BufferBytes), bufferBytesDefault) && ctx.Err() == nil {
		p.freed = cmp.Or(p.freed, make(chan struct{}))
		freed := p.freed
		p.mutex.Unlock()
		select {
		case <-freed:
		case <-ctx.Done():
		}
		p.mutex.Lock()
	}
	return ctx.Err()
}

// laneOf fills one batch after the other with entries that have no key, but uses an idle lane at once.
func (p *Producer[E, R]) laneOf(key string) int {
	if key != "" {
		return int(crc32.ChecksumIEEE([]byte(key)) % lanes)
	}
	if idle := slices.Index(p.busy[:], false); idle >= 0 {
		return idle
	}
	p.filling = (p.filling + 1) % (lanes * p.batchMax)
	return p.filling / p.batchMax
}

func (p *Producer[E, R]) drain(lane int) {
	throttles := 0
	for batch := p.nextBatch(lane); len(batch) > 0; batch = p.nextBatch(lane) {
		throttled := p.send(batch)
		p.settle(lane, batch)
		if throttles++; throttled {
			pause(context.Background(), throttles)
		} else {
			throttles = 0
		}
	}
}

func (p *Producer[E, R]) nextBatch(lane int) []*pending[E, R] {
	p.mutex.Lock()
	defer p.mutex.Unlock()
	queue, count, size := p.queues[lane], 0, 0
	for ; count < len(queue) && count < min(p.batchMax, queue[0].batchMax); count++ {
		size += queue[count].size
		if count > 0 && (size > batchBytesMax || queue[count].deadline.Sub(queue[0].deadline) > deadlineSpread) {
			break
		}
	}
	batch := slices.Clone(queue[:count])
	clear(queue[:count])
	p.queues[lane], p.busy[lane] = queue[count:], count > 0
	return batch
}

// send sets the outcome of each entry. An invalid batch is sent again in halves, until the entry at fault is alone.
func (p *Producer[E, R]) send(batch []*pending[E, R]) (throttled bool) {
	timeout := max(time.Until(batch[len(batch)-1].deadline), min(deadlineSpread, p.client.timeout))
	ctx, cancel := context.WithTimeout(context.Background(), timeout)
	defer cancel()
	for _, one := range batch {
		one.err, one.again = errNotMentioned, false
	}
	err := p.call(ctx, batch)
	for _, one := range batch {
		switch {
		case len(batch) > 1 && isInvalidRequest(err):
			one.err, one.again, one.batchMax = nil, true, len(batch)/2
		case err != nil:
			one.err = err
		case isTemporary(one.err):
			one.again, throttled = true, true
		}
	}
	return throttled
}

// settle takes the waiting entries of a failed key away at once, before anyone can resume it.
func (p *Producer[E, R]) settle(lane int, batch []*pending[E, R]) {
	p.mutex.Lock()
	defer p.mutex.Unlock()
	var again []*pending[E, R]
	failed, now := false, time.Now()
	for _, one := range batch {
		if one.again {
			again = append(again, one)
		} else {
			failed = failed || one.err != nil
			p.finish(one)
		}
	}
	queue := slices.Insert(p.queues[lane], 0, again...)
	if failed || len(queue) > 0 && now.After(queue[0].deadline) {
		queue = slices.DeleteFunc(queue, func(one *pending[E, R]) bool { return p.failIfHopeless(one, now) })
	}
	p.queues[lane] = queue
	p.flushes.endFinished()
	if p.freed != nil {
		close(p.freed)
		p.freed = nil
	}
}

func (p *Producer[E, R]) failIfHopeless(one *pending[E, R], now time.Time) bool {
	failure := p.failedKeys.refusal(one.key)
	if failure == nil && now.After(one.deadline) {
		text := fmt.Sprintf("the message was not sent within %v", p.client.timeout)
		failure = cmp.Or[error](one.err, &Error{Code: "DeadlineExceeded", Message: text})
	}
	if failure != nil {
		one.err = failure
		p.finish(one)
	}
	return failure != nil
}

func (p *Producer[E, R]) finish(one *pending[E, R]) {
	if one.err != nil && p.promisesOrder {
		if !isTemporary(one.err) { // otherwise the entry may be stored, which a refusal would deny
			one.err = cmp.Or(p.failedKeys.refusal(one.key), one.err)
		}
		p.failedKeys.add(one.key, one.err)
	}
	var none E
	one.entry = none // its result may live long
	p.usedBytes -= one.size + entryOverheadBytes
	p.flushes.finish(one.number, one.err)
	p.client.unfinished.finish(one.err)
	close(one.done)
}
