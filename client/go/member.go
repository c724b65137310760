package sluice

import (
	"cmp"
	"context"
	"crypto/rand"
	"sync"
	"time"

	"google.golang.org/protobuf/proto"
	"sluice.io/sluice/apiv1"
)

const heartbeatInterval = 500 * time.Millisecond

// Consume joins a consumer group, and hands the batches of its shards to a function, one at a time. A batch is
// checkpointed when the function returns nil. Its error ends Consume, and the batch comes again.
//
// When the context ends, the current batch is checkpointed and Consume returns nil. It waits for a cluster that is
// down, and returns the errors that no retry can mend.
func (c *Client) Consume(ctx context.Context, join *apiv1.GroupJoin, handle func(*apiv1.ShardRecords) error) error {
	join = proto.CloneOf(join)
	join.MemberName = cmp.Or(join.MemberName, "go-"+rand.Text())
	for failures := 0; ctx.Err() == nil; failures++ {
		n := c.pick()
		s := session{handle: handle, owned: map[string]uint64{}}
		failure := s.run(c.authorized(ctx), n, join)
		if failure == nil || s.handlerErr != nil {
			return s.handlerErr
		}
		if !failure.Temporary() {
			return failure
		}
		warn("joining "+join.GroupName+" again", failure)
		n.report(failure)
		if s.heard {
			failures = 0
		}
		pause(ctx, failures)
	}
	return nil
}

type request = apiv1.ConsumeStreamRequest

// session is one call to one node. It reads only between batches, so the node holds back the rest.
type session struct {
	handle     func(*apiv1.ShardRecords) error
	handlerErr error
	call       apiv1.ConsumerGroupService_ConsumeStreamClient
	sending    sync.Mutex
	silence    *time.Timer
	owned      map[string]uint64
	unanswered int
	heard      bool
}

func (s *session) run(ctx context.Context, n *node, join *apiv1.GroupJoin) *Error {
	silent := &Error{Code: "DeadlineExceeded", Message: "the node sends no heartbeats"}
	open, end := context.WithCancel(context.WithoutCancel(ctx))
	defer end()
	s.silence = time.AfterFunc(silenceMax, end)
	defer s.silence.Stop()
	var err error
	if s.call, err = apiv1.NewConsumerGroupServiceClient(n.conn).ConsumeStream(open); open.Err() != nil {
		return silent
	} else if err != nil {
		return convert(err, nil)
	}
	s.send(&request{Step: &apiv1.ConsumeStreamRequest_Join{Join: join}})
	go func() {
		for ; open.Err() == nil; time.Sleep(heartbeatInterval) {
			s.send(&request{Step: &apiv1.ConsumeStreamRequest_Heartbeat{Heartbeat: &apiv1.GroupHeartbeat{}}})
		}
	}()
	for s.unanswered > 0 || s.goesOn(ctx) {
		response, err := s.call.Recv()
		if open.Err() != nil {
			return silent
		} else if err != nil {
			return convert(err, s.call.Trailer())
		}
		s.heard = true
		s.silence.Reset(silenceMax)
		s.take(ctx, response)
	}
	return nil
}

func (s *session) goesOn(ctx context.Context) bool { return ctx.Err() == nil && s.handlerErr == nil }

func (s *session) take(ctx context.Context, response *apiv1.ConsumeStreamResponse) {
	switch step := response.Step.(type) {
	case *apiv1.ConsumeStreamResponse_Assigned:
		s.owned[step.Assigned.ShardId] = step.Assigned.FencingNumber
		s.poll(step.Assigned)
	case *apiv1.ConsumeStreamResponse_Stalled:
		warn("cannot read a shard, will retry", &Error{Code: "ServiceUnavailable", Message: step.Stalled.Reason})
	case *apiv1.ConsumeStreamResponse_Lost:
		delete(s.owned, step.Lost.ShardId)
	case *apiv1.ConsumeStreamResponse_Revoking:
		if s.owns(step.Revoking) {
			s.checkpoint(&apiv1.ShardCheckpoint{Lease: step.Revoking, Release: true})
		}
	case *apiv1.ConsumeStreamResponse_Checkpointed:
		s.unanswered--
	case *apiv1.ConsumeStreamResponse_Records:
		if s.owns(step.Records.Lease) && s.goesOn(ctx) {
			s.process(step.Records)
		}
	}
}

func (s *session) process(batch *apiv1.ShardRecords) {
	done := &apiv1.ShardCheckpoint{Lease: batch.Lease, EndOfShard: batch.EndOfShard}
	if len(batch.Records) > 0 {
		done.SequenceNumber = batch.Records[len(batch.Records)-1].SequenceNumber
		s.silence.Stop()
		s.handlerErr = s.handle(batch)
		s.silence.Reset(silenceMax)
	}
	if s.handlerErr == nil {
		s.checkpoint(done)
	}
}

func (s *session) owns(lease *apiv1.Lease) bool { return s.owned[lease.ShardId] == lease.FencingNumber }

func (s *session) checkpoint(checkpoint *apiv1.ShardCheckpoint) {
	s.unanswered++
	s.send(&request{Step: &apiv1.ConsumeStreamRequest_Checkpoint{Checkpoint: checkpoint}})
	if checkpoint.Release || checkpoint.EndOfShard {
		delete(s.owned, checkpoint.Lease.ShardId)
	} else {
		s.poll(checkpoint.Lease)
	}
}

func (s *session) poll(lease *apiv1.Lease) {
	s.send(&request{Step: &apiv1.ConsumeStreamRequest_Poll{Poll: lease}})
}

func (s *session) send(step *request) {
	s.sending.Lock()
	defer s.sending.Unlock()
	_ = s.call.Send(step) // Recv tells why a call has ended
}
