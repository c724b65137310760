package main

import (
	"context"
	"crypto/tls"
	"time"

	"google.golang.org/grpc"
	"sluice.io/sluice"
	"sluice.io/sluice/apiv1"
)

// This file uses all of the released API of the Go client, so it stops compiling when a change would break a program.
// Add to it after a release; never change what is here.

type (
	sender    = sluice.Producer[*apiv1.SendMessageBatchRequestEntry, *apiv1.SendMessageBatchResultEntry]
	publisher = sluice.Producer[*apiv1.PublishBatchRequestEntry, *apiv1.PublishBatchResultEntry]
	putter    = sluice.Producer[*apiv1.PutRecordsRequestEntry, *apiv1.PutRecordsResultEntry]
)

type releasedClient interface {
	grpc.ClientConnInterface
	Close() error
	Consume(context.Context, *apiv1.GroupJoin, func(*apiv1.ShardRecords) error) error
	Publisher(string) *publisher
	Putter(string) *putter
	Sender(string) *sender
	Work(context.Context, string, sluice.WorkOptions, func(*apiv1.Message) error) error
}

type releasedProducer[E, R any] interface {
	Add(context.Context, E) (*sluice.Result[R], error)
	Flush(context.Context) error
}

type releasedResult[R any] interface {
	Get(context.Context) (R, error)
}

type releasedError interface {
	error
	Temporary() bool
	Unwrap() error
}

func hasType[T any](...T) {}

func _(client *sluice.Client, settings sluice.Settings, options sluice.WorkOptions, failure *sluice.Error) {
	hasType[func(sluice.Settings) (*sluice.Client, error)](sluice.NewClient)
	hasType[releasedClient](client)
	hasType[*apiv1.QueueServiceClient](&client.Queues)
	hasType[*apiv1.TopicServiceClient](&client.Topics)
	hasType[*apiv1.StreamServiceClient](&client.Streams)
	hasType[*apiv1.ConsumerGroupServiceClient](&client.Groups)

	hasType[[]string](settings.Endpoints)
	hasType[string](settings.Credentials)
	hasType[*tls.Config](settings.TLS)
	hasType[time.Duration](settings.Timeout)

	hasType[int](options.Concurrency)
	hasType[int32](options.Batch, options.LeaseSeconds, options.RetrySeconds)

	hasType[releasedError](failure)
	hasType[string](failure.Code, failure.Message)

	hasType[releasedProducer[*sluice.Message, *sluice.Sent]](new(sender))
	hasType[releasedProducer[*sluice.Publication, *sluice.Published]](new(publisher))
	hasType[releasedProducer[*sluice.Record, *sluice.Put]](new(putter))
	hasType[int](new(sender).BufferBytes)
	hasType[releasedResult[*sluice.Sent]](new(sluice.Result[*sluice.Sent]))
}

type releasedContextClient interface {
	ConsumeContext(context.Context, *apiv1.GroupJoin, func(context.Context, *sluice.Batch) error) error
	WorkContext(context.Context, string, sluice.WorkOptions, func(context.Context, *apiv1.Message) error) error
}

type releasedPropagator interface {
	Inject(context.Context, map[string]string)
	Extract(context.Context, map[string]string) context.Context
}

func _(client *sluice.Client, settings sluice.Settings, options sluice.WorkOptions, batch *sluice.Batch) {
	hasType[releasedContextClient](client)
	hasType[error](sluice.ErrHandlerTimeout, sluice.ErrLeaseLost, sluice.ErrStopped)
	hasType[*apiv1.ShardRecords](batch.ShardRecords)
	hasType[func(*apiv1.ShardRecord, string) error](batch.DeadLetter)
	hasType[func(...string)](new(sender).Resume)

	hasType[[]grpc.DialOption](settings.DialOptions)
	hasType[string](settings.TokenFile, settings.Role)
	hasType[*sluice.Tracing](settings.Tracing, sluice.TraceWith(releasedPropagator(nil)))
	hasType[sluice.Propagator[map[string]string]](releasedPropagator(nil))

	hasType[int32](options.RetrySecondsMax)
	hasType[time.Duration](options.Timeout, options.Drain)
	hasType[string](options.Name)
}
