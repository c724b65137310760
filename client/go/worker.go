package sluice

import (
	"cmp"
	"context"
	"log/slog"
	"strconv"
	"sync"
	"sync/atomic"
	"time"

	"sluice.io/sluice/apiv1"
)

const pollSeconds = 2

// WorkOptions tune [Client.Work].
type WorkOptions struct {
	Concurrency  int   // goroutines; 1 by default
	Batch        int32 // messages that each takes at a time; 10 by default
	LeaseSeconds int32 // 30 by default
	RetrySeconds int32 // until a failed message comes again; 5 by default
}

// Work hands the messages of a queue to a function, and keeps them leased while it runs. A message is deleted if the
// function returns nil; otherwise it comes again, and the error shows in its trace and dead letter.
//
// When the context ends, running functions finish, the other messages are given back, and Work returns nil. It waits
// for a cluster that is down, and returns the errors that no retry can mend.
func (c *Client) Work(ctx context.Context, queue string, options WorkOptions, handle func(*apiv1.Message) error) error {
	options.LeaseSeconds, options.RetrySeconds = cmp.Or(options.LeaseSeconds, 30), cmp.Or(options.RetrySeconds, 5)
	w := worker{options, c.Queues, queue, handle}
	ctx, stop := context.WithCancel(ctx)
	defer stop()
	failures := make([]error, max(1, options.Concurrency))
	var loops sync.WaitGroup
	for i := range failures {
		loops.Go(func() {
			failures[i] = w.poll(ctx)
			stop()
		})
	}
	loops.Wait()
	return cmp.Or(failures...)
}

type worker struct {
	WorkOptions
	queues apiv1.QueueServiceClient
	queue  string
	handle func(*apiv1.Message) error
}

type lease struct {
	receipt string
	done    atomic.Bool
	ended   atomic.Bool
	failure error
}

func (w worker) poll(ctx context.Context) error {
	request := &apiv1.ReceiveMessageRequest{
		QueueUrl:                    w.queue,
		MaxNumberOfMessages:         new(cmp.Or(w.Batch, 10)),
		VisibilityTimeout:           &w.LeaseSeconds,
		WaitTimeSeconds:             new(int32(pollSeconds)),
		MessageSystemAttributeNames: []string{"All"},
		MessageAttributeNames:       []string{"All"},
	}
	for ctx.Err() == nil {
		response, err := w.queues.ReceiveMessage(ctx, request)
		if err == nil {
			w.process(ctx, response.Messages)
		} else if ctx.Err() == nil {
			if !isTemporary(err) {
				return err
			}
			warn("cannot receive, will retry", err)
		}
	}
	return nil
}

func (w worker) process(ctx context.Context, messages []*apiv1.Message) {
	leases := make([]*lease, len(messages))
	for i, message := range messages {
		leases[i] = &lease{receipt: message.ReceiptHandle}
	}
	settling, handled := context.WithoutCancel(ctx), make(chan struct{})
	go func() {
		defer close(handled)
		w.handleAll(ctx, messages, leases)
	}()
	for {
		select {
		case <-time.After(time.Duration(w.LeaseSeconds) * time.Second / 3):
			w.deleteDone(settling, leases)
			w.hide(settling, leases, w.LeaseSeconds)
		case <-handled:
			w.deleteDone(settling, leases)
			w.reportFailures(settling, leases)
			w.hide(settling, leases, 0)
			return
		}
	}
}

func (w worker) handleAll(ctx context.Context, messages []*apiv1.Message, leases []*lease) {
	failedGroups := map[string]bool{}
	for i, message := range messages {
		group := message.MessageId
		if _, fifo := message.Attributes["SequenceNumber"]; fifo {
			group = message.Attributes["MessageGroupId"]
		}
		if ctx.Err() != nil || failedGroups[group] || leases[i].ended.Load() {
			failedGroups[group] = true
			continue
		}
		leases[i].failure = w.handle(message)
		failedGroups[group] = leases[i].failure != nil
		leases[i].done.Store(leases[i].failure == nil)
	}
}

func (w worker) deleteDone(ctx context.Context, leases []*lease) {
	request := &apiv1.DeleteMessageBatchRequest{QueueUrl: w.queue}
	for i, one := range leases {
		if one.done.Swap(false) {
			one.ended.Store(true)
			request.Entries = append(request.Entries,
				&apiv1.DeleteMessageBatchRequestEntry{Id: strconv.Itoa(i), ReceiptHandle: one.receipt})
		}
	}
	if len(request.Entries) > 0 {
		response, err := w.queues.DeleteMessageBatch(ctx, request)
		for _, failed := range response.GetFailed() {
			err = &Error{Code: failed.Code, Message: failed.Message}
		}
		warn("cannot delete messages", err)
	}
}

func (w worker) hide(ctx context.Context, leases []*lease, seconds int32) {
	request := &apiv1.ChangeMessageVisibilityBatchRequest{QueueUrl: w.queue}
	for i, one := range leases {
		if !one.ended.Load() {
			request.Entries = append(request.Entries, &apiv1.ChangeMessageVisibilityBatchRequestEntry{
				Id: strconv.Itoa(i), ReceiptHandle: one.receipt, VisibilityTimeout: &seconds,
			})
		}
	}
	if len(request.Entries) > 0 {
		response, err := w.queues.ChangeMessageVisibilityBatch(ctx, request)
		for _, lost := range response.GetFailed() {
			leases[indexOf(lost)].ended.Store(true)
		}
		warn("cannot change leases", err)
	}
}

func (w worker) reportFailures(ctx context.Context, leases []*lease) {
	for _, one := range leases {
		if one.failure != nil && !one.ended.Swap(true) {
			reason := []rune(one.failure.Error())
			_, err := w.queues.ChangeMessageVisibility(ctx, &apiv1.ChangeMessageVisibilityRequest{
				QueueUrl:          w.queue,
				ReceiptHandle:     one.receipt,
				VisibilityTimeout: &w.RetrySeconds,
				Reason:            string(reason[:min(256, len(reason))]),
			})
			warn("cannot report a failure", err)
		}
	}
}

// warn is enough, because a message that cannot be settled comes again when its lease ends.
func warn(what string, err error) {
	if err != nil {
		slog.Warn("sluice: "+what, "error", err)
	}
}
