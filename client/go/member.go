package sluice

import (
	"cmp"
	"context"
	"crypto/rand"
	"errors"
	"slices"
	"sync"

	"google.golang.org/protobuf/proto"
	"sluice.io/sluice/apiv1"
)

// Batch has the next records of a shard.
type Batch struct {
	*apiv1.ShardRecords

	hasDeadLetterQueue bool
	mutex              sync.Mutex
	failures           map[string]string
}

// DeadLetter sends one of its records to the member's DeadLetterQueue, when the batch is checkpointed.
func (b *Batch) DeadLetter(record *apiv1.ShardRecord, reason string) error {
	if !b.hasDeadLetterQueue {
		return errors.New("this member has no DeadLetterQueue")
	}
	if !slices.Contains(b.Records, record) {
		return errors.New("the record is not of this batch")
	}
	b.mutex.Lock()
	defer b.mutex.Unlock()
	b.failures[record.SequenceNumber] = cmp.Or(shortened(reason, 1024), "failed")
	return nil
}

// Consume is [Client.ConsumeContext] for a handler that needs no context and no dead letters.
func (c *Client) Consume(ctx context.Context, join *apiv1.GroupJoin, handle func(*apiv1.ShardRecords) error) error {
	if handle == nil {
		return errNilHandler
	}
	return c.ConsumeContext(ctx, join, func(_ context.Context, batch *Batch) error { return handle(batch.ShardRecords) })
}

// ConsumeContext joins a consumer group, and hands the batches of its shards to a function, one at a time. A batch is
// checkpointed when the function returns nil. Its error ends ConsumeContext, and the batch comes again. The function's
// context ends with [ErrLeaseLost]. The batch then comes again, and the member goes on if the function returns nil or
// that context's error.
//
// When ctx ends, the current batch is checkpointed and ConsumeContext returns nil. It waits for a cluster that is
// down, and returns the errors that no retry can mend.
func (c *Client) ConsumeContext(
	ctx context.Context, join *apiv1.GroupJoin, handle func(context.Context, *Batch) error,
) error {
	if handle == nil {
		return errNilHandler
	}
	join = proto.CloneOf(join)
	join.MemberName = cmp.Or(join.MemberName, "go-"+rand.Text())
	var silence patience
	for failures := 0; ctx.Err() == nil; failures++ {
		s := newSession(join, handle, &silence)
		failure := s.run(ctx, c)
		if failure == nil || s.handlerErr != nil {
			return s.handlerErr
		}
		if !failure.Temporary() {
			return failure
		}
		warn("joining "+join.GroupName+" again", failure)
		if s.heard.Load() {
			failures = 0
		}
		pause(ctx, failures)
	}
	return nil
}
