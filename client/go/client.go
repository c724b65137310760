// Package sluice uses the queues, topics and streams of a Sluice cluster, with failover.
package sluice

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"google.golang.org/grpc"
	"google.golang.org/grpc/metadata"
	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protoreflect"
	"sluice.io/sluice/apiv1"
)

const retryMax = 100 * time.Second // a cluster knows a request id for two minutes

// Client has stubs whose calls go to one node until it fails, and are then repeated at another. They fail with
// an [Error]. The client is also the connection for any other stub of apiv1. It is safe for concurrent use.
type Client struct {
	Queues  apiv1.QueueServiceClient
	Topics  apiv1.TopicServiceClient
	Streams apiv1.StreamServiceClient
	Groups  apiv1.ConsumerGroupServiceClient

	nodes    *failover
	headers  func() []string
	timeout  time.Duration
	tracing  *Tracing
	idPrefix uint64
	ids      atomic.Uint64

	unfinished unfinishedSends
}

// NewClient checks the settings. The first call connects.
func NewClient(settings Settings) (*Client, error) {
	addresses, addressErr := settings.addresses()
	headers, headerErr := settings.headers()
	transport, transportErr := settings.transport()
	if err := errors.Join(addressErr, headerErr, transportErr); err != nil {
		return nil, err
	}
	nodes, err := newFailover(addresses, transport, settings.DialOptions)
	if err != nil {
		return nil, err
	}
	c := &Client{nodes: nodes, headers: headers, tracing: settings.Tracing, idPrefix: rand.Uint64()}
	c.timeout = cmp.Or(settings.Timeout, time.Minute)
	c.Queues, c.Topics = apiv1.NewQueueServiceClient(c), apiv1.NewTopicServiceClient(c)
	c.Streams, c.Groups = apiv1.NewStreamServiceClient(c), apiv1.NewConsumerGroupServiceClient(c)
	return c, nil
}

// Close waits for the entries that producers have buffered, and fails if one of them does. Then it ends all calls.
func (c *Client) Close() error { return errors.Join(c.unfinished.close(), c.nodes.close()) }

// Invoke implements [grpc.ClientConnInterface].
func (c *Client) Invoke(ctx context.Context, method string, request, response any, options ...grpc.CallOption) error {
	var wait time.Duration
	if receive, ok := request.(*apiv1.ReceiveMessageRequest); ok {
		wait = time.Duration(max(0, *cmp.Or(receive.WaitTimeSeconds, new(int32(20))))) * time.Second
	}
	request = c.withRequestID(request.(proto.Message))
	whole, cancel := context.WithTimeout(c.authorized(ctx), min(retryMax, c.timeout+wait))
	defer cancel()
	deadline, _ := whole.Deadline()
	enough := min(time.Second, time.Until(deadline)/2)
	var trailer metadata.MD
	options = append(slices.Clip(options), grpc.Trailer(&trailer))
	var last *Error
	for attempt, patience := 0, silenceMax; ; attempt++ {
		conn := c.nodes.acquire()
		trailer = nil
		cutShort := time.Until(deadline) < enough
		once, cancelOnce := context.WithTimeout(whole, wait+patience)
		err := conn.Invoke(once, method, request, response, options...)
		cancelOnce()
		if err == nil {
			c.nodes.release(conn, answered)
			return nil
		}
		failure := convert(err, trailer)
		if _, invalid := proto.Marshal(request.(proto.Message)); invalid != nil {
			c.nodes.release(conn, nil)
			return &Error{Code: "InvalidArgument", Message: invalid.Error(), cause: invalid} // gRPC says Internal
		}
		if cutShort && failure.is("DeadlineExceeded") { // which is not the node's fault
			c.nodes.release(conn, nil)
			failure = cmp.Or(last, failure)
		} else {
			c.nodes.release(conn, failure)
			failure = c.nodes.explain(whole, failure)
		}
		if last = failure; !failure.Temporary() || !pause(whole, attempt) {
			failure.cause = errors.Join(err, ctx.Err())
			return failure
		}
		if failure.is("DeadlineExceeded", "RequestTimeout") {
			patience += patience / 2 // the call may simply be slow
		}
	}
}

// NewStream implements [grpc.ClientConnInterface]. A streaming call stays with its node.
func (c *Client) NewStream(
	ctx context.Context, desc *grpc.StreamDesc, method string, options ...grpc.CallOption,
) (grpc.ClientStream, error) {
	conn := c.nodes.acquire()
	var once sync.Once
	finish := func(err error) {
		once.Do(func() {
			if err == nil || ctx.Err() != nil {
				c.nodes.release(conn, nil)
			} else {
				c.nodes.release(conn, convert(err, nil))
			}
		})
	}
	stream, err := conn.NewStream(c.authorized(ctx), desc, method, append(slices.Clip(options), grpc.OnFinish(finish))...)
	if err != nil {
		finish(err)
	}
	return stream, err
}

func (c *Client) authorized(ctx context.Context) context.Context {
	return metadata.AppendToOutgoingContext(ctx, c.headers()...)
}

func (c *Client) withRequestID(request proto.Message) proto.Message {
	field := request.ProtoReflect().Descriptor().Fields().ByName("request_id")
	if field == nil || request.ProtoReflect().Has(field) {
		return request
	}
	own := request.ProtoReflect().New()
	request.ProtoReflect().Range(func(given protoreflect.FieldDescriptor, value protoreflect.Value) bool {
		own.Set(given, value)
		return true
	})
	own.Set(field, protoreflect.ValueOfString(fmt.Sprintf("%016x-%d", c.idPrefix, c.ids.Add(1))))
	return own.Interface()
}

// pause backs off, and returns false if the context ends first.
func pause(ctx context.Context, attempt int) bool {
	select {
	case <-ctx.Done():
		return false
	case <-time.After(backoffAfter(attempt)):
		return ctx.Err() == nil
	}
}

func backoffAfter(attempt int) time.Duration {
	half := min(time.Second, 20*time.Millisecond<<min(attempt, 6)) / 2
	return half + rand.N(half)
}
