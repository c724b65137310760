package sluice

import (
	"cmp"
	"context"
	"errors"
	"maps"
	"slices"
	"sync/atomic"
	"time"

	"google.golang.org/grpc"
	"google.golang.org/protobuf/proto"
	"sluice.io/sluice/apiv1"
)

const (
	heartbeatInterval     = 500 * time.Millisecond
	memberBufferBytes     = 64 << 20
	timeoutSecondsDefault = 3
)

type (
	request   = apiv1.ConsumeStreamRequest
	groupCall = apiv1.ConsumerGroupService_ConsumeStreamClient
)

type arrival struct {
	response *apiv1.ConsumeStreamResponse
	failure  *Error
}

type handledBatch struct {
	lease  *apiv1.Lease
	cancel context.CancelCauseFunc
}

// session is one call of a member to one node. Each shard has at most one batch here. All that has arrived is read
// before the next batch is handled, so that a shard which is taken away does not wait behind the batches of the others.
type session struct {
	join       *apiv1.GroupJoin
	handle     func(context.Context, *Batch) error
	patience   *patience
	stream     *stream[request]
	arrivals   *mailbox[arrival]
	owned      map[string]uint64
	ready      []*apiv1.ShardRecords
	unanswered int
	handlerErr error

	heard         atomic.Bool
	quietTicks    atomic.Int64
	bufferedBytes atomic.Int64
	current       atomic.Pointer[handledBatch]
	lastBeat      atomic.Pointer[time.Time] // stays old after a pause beyond the timeout
}

func newSession(join *apiv1.GroupJoin, handle func(context.Context, *Batch) error, silence *patience) *session {
	s := &session{join: join, handle: handle, patience: silence, arrivals: newMailbox[arrival]()}
	s.owned = map[string]uint64{}
	s.lastBeat.Store(new(time.Now()))
	return s
}

func (s *session) run(ctx context.Context, c *Client) *Error {
	alive, end := context.WithCancel(context.Background())
	defer end()
	open := func(ctx context.Context, conn grpc.ClientConnInterface) (groupCall, error) {
		return apiv1.NewConsumerGroupServiceClient(conn).ConsumeStream(ctx)
	}
	s.stream = openStream(ctx, c, open, func(response *apiv1.ConsumeStreamResponse, failure *Error) {
		s.deliver(alive, arrival{response, failure})
	})
	defer s.stream.cancel()
	s.stream.requests.put(&request{Step: &apiv1.ConsumeStreamRequest_Join{Join: s.join}})
	go s.sendHeartbeats(alive)
	for ctx.Err() == nil && s.handlerErr == nil {
		if failure := s.read(len(s.ready) == 0); failure != nil {
			return failure
		}
		if len(s.ready) > 0 && ctx.Err() == nil {
			batch := s.ready[0]
			s.dropBatch(batch.Lease.ShardId)
			s.process(ctx, batch)
		}
	}
	for until := time.Now().Add(silenceMax); s.unanswered > 0 && time.Now().Before(until); {
		if failure := s.read(true); failure != nil {
			return failure
		}
	}
	return nil
}

func (s *session) sendHeartbeats(alive context.Context) {
	for time.Sleep(heartbeatInterval); alive.Err() == nil && !s.wasPaused(); time.Sleep(heartbeatInterval) {
		s.lastBeat.Store(new(time.Now()))
		s.stream.requests.put(&request{Step: &apiv1.ConsumeStreamRequest_Heartbeat{Heartbeat: &apiv1.GroupHeartbeat{}}})
	}
}

// wasPaused tells whether the shards have other owners, though no message may have said so yet.
func (s *session) wasPaused() bool {
	return time.Since(*s.lastBeat.Load()) > time.Duration(cmp.Or(s.join.TimeoutSeconds, timeoutSecondsDefault))*time.Second
}

// deliver runs on the stream's goroutine. While the buffer is full, the node holds back the rest.
func (s *session) deliver(alive context.Context, one arrival) {
	current := s.current.Load()
	if current != nil && (one.failure != nil || proto.Equal(one.response.GetLost(), current.lease)) {
		current.cancel(ErrLeaseLost)
	}
	s.heard.CompareAndSwap(false, one.failure == nil)
	s.quietTicks.Store(0)
	s.bufferedBytes.Add(int64(proto.Size(one.response.GetRecords())))
	if one.response.GetHeartbeat() == nil {
		s.arrivals.put(one)
	}
	for s.bufferedBytes.Load() > memberBufferBytes && alive.Err() == nil {
		time.Sleep(tick)
	}
}

func (s *session) read(wait bool) *Error {
	if wait {
		select {
		case <-s.arrivals.filled:
		case <-time.After(tick):
			s.quietTicks.Add(1) // not time, so that a pause of this process is not blamed on the node
		}
	}
	for _, one := range s.arrivals.takeAll() {
		if one.failure != nil {
			return one.failure
		}
		s.take(one.response)
	}
	if s.wasPaused() {
		return &Error{Code: "Unavailable", Message: "this process sent no heartbeats for longer than its timeout"}
	}
	if time.Duration(s.quietTicks.Load())*tick > s.patience.limit() {
		s.patience.ranOut()
		return s.stream.abandon()
	}
	return nil
}

func (s *session) take(response *apiv1.ConsumeStreamResponse) {
	switch step := response.Step.(type) {
	case *apiv1.ConsumeStreamResponse_Assigned:
		s.dropBatch(step.Assigned.ShardId)
		s.owned[step.Assigned.ShardId] = step.Assigned.FencingNumber
		s.poll(step.Assigned)
	case *apiv1.ConsumeStreamResponse_Stalled:
		warn("cannot read a shard, will retry", &Error{Code: "ServiceUnavailable", Message: step.Stalled.Reason})
	case *apiv1.ConsumeStreamResponse_Lost:
		s.disown(step.Lost)
	case *apiv1.ConsumeStreamResponse_Revoking:
		if s.disown(step.Revoking) {
			s.checkpoint(&apiv1.ShardCheckpoint{Lease: step.Revoking, Release: true})
		}
	case *apiv1.ConsumeStreamResponse_Checkpointed:
		if s.unanswered--; step.Checkpointed.Fenced {
			s.disown(step.Checkpointed.Checkpoint.Lease)
		}
	case *apiv1.ConsumeStreamResponse_Records:
		if s.owns(step.Records.Lease) {
			s.ready = append(s.ready, step.Records)
		} else {
			s.bufferedBytes.Add(-int64(proto.Size(step.Records)))
		}
	}
}

func (s *session) process(ctx context.Context, records *apiv1.ShardRecords) {
	done := &apiv1.ShardCheckpoint{Lease: proto.CloneOf(records.Lease), EndOfShard: records.EndOfShard}
	if len(records.Records) > 0 {
		done.SequenceNumber = records.Records[len(records.Records)-1].SequenceNumber
		batch := &Batch{ShardRecords: records, hasDeadLetterQueue: s.join.DeadLetterQueue != ""}
		batch.failures = map[string]string{}
		own, cancel := context.WithCancelCause(context.WithoutCancel(ctx))
		defer cancel(nil)
		s.current.Store(&handledBatch{done.Lease, cancel})
		if err := s.handle(own, batch); err != nil {
			if own.Err() == nil || !errors.Is(err, context.Canceled) && !errors.Is(err, ErrLeaseLost) {
				s.handlerErr = err
			}
			return
		}
		if own.Err() != nil {
			return // the function may have left the batch unfinished
		}
		for _, number := range slices.Sorted(maps.Keys(batch.failures)) {
			s.checkpoint(&apiv1.ShardCheckpoint{Lease: done.Lease, SequenceNumber: number, Failure: batch.failures[number]})
		}
	}
	if s.checkpoint(done); done.EndOfShard {
		s.disown(done.Lease)
	} else {
		s.poll(done.Lease)
	}
}

func (s *session) owns(lease *apiv1.Lease) bool {
	number, found := s.owned[lease.ShardId]
	return found && number == lease.FencingNumber
}

// disown returns whether the lease was current.
func (s *session) disown(lease *apiv1.Lease) bool {
	current := s.owns(lease)
	if current {
		delete(s.owned, lease.ShardId)
		s.dropBatch(lease.ShardId)
	}
	return current
}

func (s *session) dropBatch(shard string) {
	if at := slices.IndexFunc(s.ready, func(one *apiv1.ShardRecords) bool { return one.Lease.ShardId == shard }); at >= 0 {
		s.bufferedBytes.Add(-int64(proto.Size(s.ready[at])))
		s.ready = slices.Delete(s.ready, at, at+1)
	}
}

func (s *session) checkpoint(checkpoint *apiv1.ShardCheckpoint) {
	s.unanswered++
	s.stream.requests.put(&request{Step: &apiv1.ConsumeStreamRequest_Checkpoint{Checkpoint: checkpoint}})
}

func (s *session) poll(lease *apiv1.Lease) {
	s.stream.requests.put(&request{Step: &apiv1.ConsumeStreamRequest_Poll{Poll: lease}})
}
