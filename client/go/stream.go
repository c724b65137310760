package sluice

import (
	"context"
	"errors"
	"io"
	"sync"
	"time"

	"google.golang.org/grpc"
)

const (
	tick              = 100 * time.Millisecond
	silenceRemembered = 10 * time.Minute
	patienceMax       = 160 * time.Second
)

// patience is how long a stream may be silent. A large response on a slow link looks like silence, so each silence
// doubles the limit for a while. gRPC's keepalive, which sees each frame, still ends a really silent connection.
type patience struct {
	raised time.Duration
	until  time.Time
}

func (p *patience) limit() time.Duration {
	if time.Now().Before(p.until) {
		return p.raised
	}
	return silenceMax
}

func (p *patience) ranOut() {
	p.raised, p.until = min(patienceMax, 2*p.limit()), time.Now().Add(silenceRemembered)
}

// mailbox is a queue that never blocks its writers, whose protocol bounds what they write.
type mailbox[T any] struct {
	mutex  sync.Mutex
	items  []T
	filled chan struct{}
}

func newMailbox[T any]() *mailbox[T] { return &mailbox[T]{filled: make(chan struct{}, 1)} }

func (m *mailbox[T]) put(item T) {
	m.mutex.Lock()
	m.items = append(m.items, item)
	m.mutex.Unlock()
	select {
	case m.filled <- struct{}{}:
	default:
	}
}

func (m *mailbox[T]) takeAll() (items []T) {
	m.mutex.Lock()
	defer m.mutex.Unlock()
	items, m.items = m.items, nil
	return items
}

// stream is one bidirectional call to one node. None of its methods blocks.
type stream[Q any] struct {
	nodes    *failover
	conn     *connection
	requests *mailbox[*Q] // nil closes the sending side
	cancel   context.CancelFunc
}

type opener[Q, R any] func(context.Context, grpc.ClientConnInterface) (grpc.BidiStreamingClient[Q, R], error)

// openStream gives deliver each response, and last the reason for the end, on a goroutine of its own.
func openStream[Q, R any](ctx context.Context, c *Client, open opener[Q, R], deliver func(*R, *Error)) *stream[Q] {
	ctx, cancel := context.WithCancel(context.WithoutCancel(c.authorized(ctx)))
	s := &stream[Q]{nodes: c.nodes, conn: c.nodes.acquire(), requests: newMailbox[*Q](), cancel: cancel}
	go func() {
		defer cancel()
		failure := read(ctx, s, open, deliver)
		if ctx.Err() != nil || errors.Is(failure, io.EOF) {
			c.nodes.release(s.conn, nil)
			deliver(nil, &Error{Code: "Unavailable", Message: "the call has ended"})
		} else {
			c.nodes.release(s.conn, failure)
			deliver(nil, c.nodes.explain(ctx, failure))
		}
	}()
	return s
}

func read[Q, R any](ctx context.Context, s *stream[Q], open opener[Q, R], deliver func(*R, *Error)) *Error {
	call, err := open(ctx, s.conn)
	if err != nil {
		return convert(err, nil)
	}
	go s.write(ctx, call)
	for count := 0; ; count++ {
		response, err := call.Recv()
		if err != nil {
			return convert(err, call.Trailer())
		}
		if count == 0 {
			s.nodes.report(s.conn, answered)
		}
		deliver(response, nil)
	}
}

// write ignores errors, because Recv tells why a call has ended.
func (s *stream[Q]) write(ctx context.Context, call grpc.ClientStream) {
	for {
		select {
		case <-ctx.Done():
			return
		case <-s.requests.filled:
		}
		for _, request := range s.requests.takeAll() {
			if request == nil {
				_ = call.CloseSend()
				return
			}
			_ = call.SendMsg(request)
		}
	}
}

// abandon cancels the call because its node is silent.
func (s *stream[Q]) abandon() *Error {
	failure := &Error{Code: "DeadlineExceeded", Message: "the node does not answer"}
	s.nodes.report(s.conn, failure)
	s.cancel()
	return failure
}
