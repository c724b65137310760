// Package sluice uses the queues, topics and streams of a Sluice cluster, with failover.
package sluice

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"
	"sync/atomic"
	"time"

	"google.golang.org/grpc"
	"google.golang.org/grpc/backoff"
	"google.golang.org/grpc/metadata"
	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protoreflect"
	"sluice.io/sluice/apiv1"
)

const (
	silenceMax        = 5 * time.Second
	retryMax          = 100 * time.Second // a cluster knows a request id for two minutes
	failedNodePenalty = 30 * time.Second
)

// Client has stubs whose calls go to one node until it fails, and are then repeated at another. They fail with
// an [Error]. The client is also the connection for any other stub of apiv1. It is safe for concurrent use.
type Client struct {
	Queues  apiv1.QueueServiceClient
	Topics  apiv1.TopicServiceClient
	Streams apiv1.StreamServiceClient
	Groups  apiv1.ConsumerGroupServiceClient

	nodes    []*node
	headers  []string
	timeout  time.Duration
	idPrefix uint64
	ids      atomic.Uint64
}

type node struct {
	conn     *grpc.ClientConn
	failedAt atomic.Int64
}

// NewClient checks the settings. The first call connects.
func NewClient(settings Settings) (*Client, error) {
	addresses, addressErr := settings.addresses()
	headers, headerErr := settings.headers()
	transport, transportErr := settings.transport()
	if err := errors.Join(addressErr, headerErr, transportErr); err != nil {
		return nil, err
	}
	c := &Client{headers: headers, timeout: cmp.Or(settings.Timeout, time.Minute), idPrefix: rand.Uint64()}
	reconnect := grpc.ConnectParams{Backoff: backoff.DefaultConfig, MinConnectTimeout: 4 * silenceMax}
	reconnect.Backoff.MaxDelay = time.Second
	for _, i := range rand.Perm(len(addresses)) {
		conn, err := grpc.NewClient(addresses[i], grpc.WithTransportCredentials(transport),
			grpc.WithConnectParams(reconnect), grpc.WithDefaultCallOptions(grpc.MaxCallRecvMsgSize(32<<20)))
		if err != nil {
			return nil, errors.Join(err, c.Close())
		}
		c.nodes = append(c.nodes, &node{conn: conn})
	}
	c.Queues, c.Topics = apiv1.NewQueueServiceClient(c), apiv1.NewTopicServiceClient(c)
	c.Streams, c.Groups = apiv1.NewStreamServiceClient(c), apiv1.NewConsumerGroupServiceClient(c)
	return c, nil
}

// Close ends all calls. Flush producers first.
func (c *Client) Close() (err error) {
	for _, n := range c.nodes {
		err = errors.Join(err, n.conn.Close())
	}
	return err
}

// Invoke implements [grpc.ClientConnInterface].
func (c *Client) Invoke(ctx context.Context, method string, request, response any, options ...grpc.CallOption) error {
	var wait time.Duration
	if receive, ok := request.(*apiv1.ReceiveMessageRequest); ok {
		wait = time.Duration(max(0, *cmp.Or(receive.WaitTimeSeconds, new(int32(20))))) * time.Second
	}
	request = c.withRequestID(request.(proto.Message))
	whole, cancel := context.WithTimeout(c.authorized(ctx), min(retryMax, c.timeout+wait))
	defer cancel()
	var trailer metadata.MD
	options = append(slices.Clip(options), grpc.Trailer(&trailer))
	for attempt, patience := 0, silenceMax; ; attempt++ {
		n := c.pick()
		trailer = nil
		once, cancelOnce := context.WithTimeout(whole, wait+patience)
		err := n.conn.Invoke(once, method, request, response, options...)
		cancelOnce()
		if err == nil {
			return nil
		}
		failure := convert(err, trailer)
		if _, invalid := proto.Marshal(request.(proto.Message)); invalid != nil {
			return &Error{Code: "InvalidArgument", Message: invalid.Error(), cause: invalid} // gRPC says Internal
		}
		n.report(failure)
		if !failure.Temporary() || !pause(whole, attempt) {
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
	n := c.pick()
	stream, err := n.conn.NewStream(c.authorized(ctx), desc, method, options...)
	if err != nil {
		n.report(convert(err, nil))
	}
	return stream, err
}

func (c *Client) authorized(ctx context.Context) context.Context {
	return metadata.AppendToOutgoingContext(ctx, c.headers...)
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

func (c *Client) pick() *node {
	return slices.MinFunc(c.nodes, func(a, b *node) int { return cmp.Compare(a.failedAt.Load(), b.failedAt.Load()) })
}

// report puts a node that does not answer after those that only miss a leader.
func (n *node) report(failure *Error) {
	if failure.nodeFailed() {
		n.failedAt.Store(time.Now().Add(failedNodePenalty).UnixNano())
	} else if failure.leaderMissing() {
		n.failedAt.Store(time.Now().UnixNano())
	}
}

// pause backs off, and returns false if the context ends first.
func pause(ctx context.Context, attempt int) bool {
	half := min(time.Second, 20*time.Millisecond<<min(attempt, 6)) / 2
	select {
	case <-ctx.Done():
		return false
	case <-time.After(half + rand.N(half)):
		return true
	}
}
