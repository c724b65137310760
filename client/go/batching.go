package sluice

import (
	"cmp"
	"context"
	"hash/crc32"
	"sync"
	"time"

	"google.golang.org/protobuf/proto"
)

const (
	lanes              = 8
	batchBytesMax      = 250_000
	entryOverheadBytes = 500
	bufferBytesDefault = 8 << 20
)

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

type waiting[E, R any] struct {
	*Result[R]
	entry E
	size  int
}

// Producer sends what has gathered while the last call was under way. Each key has one call at a time, and so stays
// in order. It is safe for concurrent use.
type Producer[E proto.Message, R any] struct {
	// BufferBytes bounds what waits; 8 MiB by default. Set it before the first entry.
	BufferBytes int

	client   *Client
	batchMax int
	key      func(E) (string, error)
	call     func([]waiting[E, R]) error // sets the value or the error of each

	mutex     sync.Mutex
	queues    [lanes][]waiting[E, R] // each begins with its batch that is under way
	usedBytes int
	count     int
	failure   error
	changed   chan struct{}
}

// Add takes a copy of an entry, and blocks while the buffer is full. The context ends only that wait.
func (p *Producer[E, R]) Add(ctx context.Context, entry E) (*Result[R], error) {
	key, err := p.key(entry)
	encoded, invalid := proto.Marshal(entry) // here, or it would fail its whole batch
	if err := cmp.Or(err, invalid); err != nil {
		return nil, err
	}
	one := waiting[E, R]{&Result[R]{done: make(chan struct{})}, proto.CloneOf(entry), len(encoded)}
	p.mutex.Lock()
	defer p.mutex.Unlock()
	if err := p.awaitUsedAtMost(ctx, cmp.Or(max(0, p.BufferBytes), bufferBytesDefault)); err != nil {
		return nil, err
	}
	lane := p.count / p.batchMax
	if key != "" {
		lane = int(crc32.ChecksumIEEE([]byte(key)) % lanes)
	}
	p.count = (p.count + 1) % (lanes * p.batchMax)
	p.usedBytes += one.size + entryOverheadBytes
	if p.queues[lane] = append(p.queues[lane], one); len(p.queues[lane]) == 1 {
		go p.drain(lane)
	}
	return one.Result, nil
}

// Flush waits until nothing is buffered, and returns the first failure since the last flush.
func (p *Producer[E, R]) Flush(ctx context.Context) (err error) {
	p.mutex.Lock()
	defer p.mutex.Unlock()
	if err = p.awaitUsedAtMost(ctx, 0); err == nil {
		err, p.failure = p.failure, nil
	}
	return err
}

// awaitUsedAtMost needs the mutex, and releases it while it waits.
func (p *Producer[E, R]) awaitUsedAtMost(ctx context.Context, bytes int) error {
	for p.usedBytes > bytes && ctx.Err() == nil {
		p.changed = cmp.Or(p.changed, make(chan struct{}))
		changed := p.changed
		p.mutex.Unlock()
		select {
		case <-changed:
		case <-ctx.Done():
		}
		p.mutex.Lock()
	}
	return ctx.Err()
}

func (p *Producer[E, R]) drain(lane int) {
	for batch := p.nextBatch(lane, 0); len(batch) > 0; batch = p.nextBatch(lane, len(batch)) {
		deadline := time.Now().Add(p.client.timeout)
		for attempt, left := 0, p.send(batch, deadline); len(left) > 0; left = p.send(left, deadline) {
			attempt++
			pause(context.Background(), attempt)
		}
	}
}

func (p *Producer[E, R]) nextBatch(lane, sent int) []waiting[E, R] {
	p.mutex.Lock()
	defer p.mutex.Unlock()
	for _, one := range p.queues[lane][:sent] {
		p.usedBytes -= one.size + entryOverheadBytes
		p.failure = cmp.Or(p.failure, one.err)
	}
	if p.changed != nil {
		close(p.changed)
		p.changed = nil
	}
	clear(p.queues[lane][:sent])
	p.queues[lane] = p.queues[lane][sent:]
	size := 0
	for count, one := range p.queues[lane] {
		if size += one.size; count == p.batchMax || count > 0 && size > batchBytesMax {
			return p.queues[lane][:count]
		}
	}
	return p.queues[lane]
}

// send returns the entries that were throttled, and so are not stored.
func (p *Producer[E, R]) send(batch []waiting[E, R], deadline time.Time) (throttled []waiting[E, R]) {
	err := p.call(batch)
	for _, one := range batch {
		if isTemporary(one.err) && time.Now().Before(deadline) {
			one.err = nil
			throttled = append(throttled, one)
		} else {
			one.err = cmp.Or(err, one.err)
			close(one.done)
		}
	}
	return throttled
}
