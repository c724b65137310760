package sluice

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"log/slog"
	"os"
	"runtime/debug"
	"strings"
	"time"

	"sluice.io/sluice/apiv1"
)

const reasonRunesMax = 256

// Why the context of a handler has ended, as [context.Cause] tells.
var (
	ErrHandlerTimeout = errors.New("the handler did not finish within its timeout")
	ErrLeaseLost      = errors.New("the lease is lost")
	ErrStopped        = errors.New("the consumer stops")
)

// WorkOptions tune [Client.Work].
type WorkOptions struct {
	Concurrency  int   // handlers that run at once; 1 by default
	Batch        int32 // the most messages that are held for each, fewer while they are slow; 10 by default
	LeaseSeconds int32 // 30 by default
	RetrySeconds int32 // until a failed message comes again; by default the queue's RetryPolicy, or else 5

	RetrySecondsMax int32         // lets that delay double with each attempt, up to this
	Timeout         time.Duration // after which a handler is cancelled and its message has failed; none by default
	Drain           time.Duration // from a stop until running handlers are cancelled; 10 s by default
	Name            string        // shown in traces and dead letters
}

// Work is [Client.WorkContext] for a handler without a context.
func (c *Client) Work(ctx context.Context, queue string, options WorkOptions, handle func(*apiv1.Message) error) error {
	if handle == nil {
		return errNilHandler
	}
	return c.WorkContext(ctx, queue, options, func(_ context.Context, message *apiv1.Message) error {
		return handle(message)
	})
}

// WorkContext hands the messages of a queue to a function, and keeps them leased while it runs. A message is deleted if
// the function returns nil. After an error or a panic it comes again, and the cause shows in its trace and dead letter.
// The function's context has the sender's trace, and ends with [ErrHandlerTimeout], [ErrLeaseLost] or [ErrStopped].
// The message then comes again, even if the function returns nil. The function can add outputs to its
// [CurrentDelivery], and can return a [Reject].
//
// When ctx ends, running functions get the Drain time to finish, the other messages are given back, and WorkContext
// returns nil. It waits for a cluster that is down, and returns the errors that no retry can mend.
func (c *Client) WorkContext(
	ctx context.Context, queue string, options WorkOptions, handle func(context.Context, *apiv1.Message) error,
) error {
	if handle == nil {
		return errNilHandler
	}
	options.Concurrency, options.Batch = max(1, options.Concurrency), cmp.Or(options.Batch, 10)
	options.LeaseSeconds = cmp.Or(options.LeaseSeconds, 30)
	options.Drain = cmp.Or(options.Drain, 10*time.Second)
	options.Name = cmp.Or(options.Name, fmt.Sprintf("go-%d", os.Getpid()))
	if min(options.Batch, options.LeaseSeconds) < 0 || options.Timeout < 0 {
		return errors.New("the options of a worker must not be negative")
	}
	worker := &consumption{client: c, queue: queue, events: newMailbox[func()]()}
	worker.handling = newHandling(options, func(one *delivery) {
		own, cancel := context.WithCancelCause(c.tracing.continued(context.WithoutCancel(ctx), one.message))
		one.cancel = cancel
		go runHandler(own, options.Timeout, handle, one.message, &Delivery{tracing: c.tracing}, func(end ending) {
			cancel(nil)
			worker.events.put(func() { worker.handling.finish(one, end) })
		})
	})
	return worker.run(ctx)
}

var errNilHandler = errors.New("the handler is nil")

// runHandler reports the end of the handler, however it ends.
func runHandler(
	ctx context.Context, timeout time.Duration, handle func(context.Context, *apiv1.Message) error,
	message *apiv1.Message, current *Delivery, report func(ending),
) {
	if timeout > 0 {
		var cancel context.CancelFunc
		ctx, cancel = context.WithTimeoutCause(ctx, timeout, ErrHandlerTimeout)
		defer cancel()
	}
	end, id := ending{failure: "the handler ended its goroutine"}, message.MessageId
	defer func() {
		if panicked := recover(); panicked != nil {
			end.failure = fmt.Sprint("panic: ", panicked)
			slog.Error("sluice: a handler panicked", "message", id, "panic", panicked, "stack", string(debug.Stack()))
		}
		added, err := current.end()
		if end.outputs = added; err != nil {
			end.failure = cmp.Or(end.failure, err.Error())
		}
		report(end)
	}()
	err := handle(context.WithValue(ctx, deliveryKey{}, current), message)
	switch {
	case ctx.Err() != nil: // even without an error, its work may be unfinished
		end.failure = context.Cause(ctx).Error()
	case err != nil:
		end.failure = cmp.Or(err.Error(), "failed")
		_, end.rejected = errors.AsType[Reject](err)
	default:
		end.failure = ""
	}
}

func shortened(text string, runesMax int) string {
	runes := []rune(strings.ToValidUTF8(text, "?"))
	return string(runes[:min(runesMax, len(runes))])
}
