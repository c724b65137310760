package sluice

import (
	"context"
	"errors"
	"fmt"
	"runtime"
	"testing"
	"time"

	"sluice.io/sluice/apiv1"
)

func messages(group string, bodies ...string) (all []*apiv1.Message) {
	for _, body := range bodies {
		attributes := map[string]string{"MessageGroupId": group, "SequenceNumber": group}
		all = append(all, &apiv1.Message{Body: body, ReceiptHandle: body, Attributes: attributes})
	}
	return all
}

func TestHandlersThatPanicExitOrHangFailOnlyTheirOwnMessage(t *testing.T) {
	node, client := startFake(t, Settings{})
	node.pushed = messages("", "panic", "exit", "hang", "last")
	ctx, stop := context.WithCancel(t.Context())
	defer stop()

	must(t, client.Work(ctx, "q", WorkOptions{Timeout: 500 * time.Millisecond}, func(message *apiv1.Message) error {
		switch message.Body {
		case "panic":
			panic("bug")
		case "exit":
			runtime.Goexit()
		case "hang":
			<-t.Context().Done()
		}
		stop()
		return nil
	}))

	node.mutex.Lock()
	defer node.mutex.Unlock()
	var reasons []string
	for _, release := range node.releases {
		reasons = append(reasons, release.Reason)
	}
	equal(t, reasons, "panic: bug", "the handler ended its goroutine", ErrHandlerTimeout.Error())
	equal(t, node.deleted, "last")
}

const parent = "00-0123456789abcdef0123456789abcdef-0123456789abcdef-01"

type traceKey struct{}

type otherCarrier interface {
	Get(string) string
	Set(string, string)
}

type propagator struct{}

func (propagator) Inject(ctx context.Context, fields otherCarrier) {
	fields.Set("traceparent", ctx.Value(traceKey{}).(string))
}

func (propagator) Extract(ctx context.Context, fields otherCarrier) context.Context {
	return context.WithValue(ctx, traceKey{}, fields.Get("traceparent"))
}

func TestAHandlerHasItsSendersTraceAndLearnsOfAStop(t *testing.T) {
	node, client := startFake(t, Settings{Tracing: TraceWith(propagator{})})
	sender := client.Sender("q")
	_, err := sender.Add(context.WithValue(t.Context(), traceKey{}, parent), &Message{MessageBody: "m"})
	must(t, errors.Join(err, sender.Flush(t.Context())))
	header := node.stored[0].MessageSystemAttributes[traceHeader].GetStringValue()
	node.pushed = []*apiv1.Message{{Attributes: map[string]string{traceHeader: header}}}
	ctx, stop := context.WithCancel(t.Context())
	defer stop()
	var seen []any

	must(t, client.WorkContext(ctx, "q", WorkOptions{Drain: 1}, func(own context.Context, _ *apiv1.Message) error {
		stop()
		<-own.Done()
		seen = []any{own.Value(traceKey{}), context.Cause(own)}
		return own.Err()
	}))

	equal(t, seen, parent, any(ErrStopped))
}

func TestAHandlerThatReturnsAfterItWasCancelledHasNotSucceeded(t *testing.T) {
	for _, cause := range []error{ErrStopped, ErrLeaseLost, ErrHandlerTimeout} {
		ctx, cancel := context.WithCancelCause(t.Context())
		giveUp := func(context.Context, *apiv1.Message) error {
			cancel(cause)
			return nil
		}
		runHandler(ctx, 0, giveUp, &apiv1.Message{}, &Delivery{}, func(end ending) {
			equal(t, []string{end.failure}, cause.Error())
		})
	}
}

func TestABatchWhoseShardWasLostIsNotCheckpointed(t *testing.T) {
	lease := &apiv1.Lease{ShardId: "s", FencingNumber: 1}
	lost := &apiv1.ConsumeStreamResponse{Step: &apiv1.ConsumeStreamResponse_Lost{Lost: lease}}
	s := newSession(&apiv1.GroupJoin{}, nil, &patience{})
	s.stream = &stream[request]{requests: newMailbox[*request]()}
	s.handle = func(context.Context, *Batch) error {
		s.deliver(t.Context(), arrival{response: lost})
		return nil
	}

	s.process(t.Context(), &apiv1.ShardRecords{Lease: lease, Records: []*apiv1.ShardRecord{{SequenceNumber: "7"}}})

	equal(t, s.stream.requests.takeAll())
	must(t, s.handlerErr)
}

// rules drives those of a worker with a clock of its own.
type rules struct {
	*handling
	began   time.Time
	started []*delivery
	causes  []error
}

func newRules() *rules {
	r := &rules{began: time.Now()}
	options := WorkOptions{Concurrency: 2, Batch: 10, LeaseSeconds: 30, RetrySeconds: 2, RetrySecondsMax: 9}
	r.handling = newHandling(options, func(one *delivery) {
		one.cancel = func(cause error) { r.causes = append(r.causes, cause) }
		r.started = append(r.started, one)
	})
	return r
}

func (r *rules) push(all []*apiv1.Message) {
	for _, message := range all {
		r.receive(message, r.began)
	}
	r.dispatch(r.began)
}

func (r *rules) requests() (all []string) {
	for _, request := range r.settlements.takeRequests() {
		if release := request.GetRelease(); release != nil {
			all = append(all, fmt.Sprint(release.ReceiptHandles, release.Unseen, release.VisibilityTimeout))
		}
	}
	return all
}

func TestTheFollowersOfAFailedMessageReturnUnseenAlsoIfTheyArriveLate(t *testing.T) {
	r := newRules()
	r.push(messages("g", "a", "b"))
	r.finish(r.started[0], ending{failure: "failed"})
	r.push(messages("g", "c"))
	equal(t, r.requests(), "[b c] true 0", "[a] false 2")
}

func TestTheRetryDelayDoublesUpToItsMaximum(t *testing.T) {
	for receives, delay := range map[string]string{"2": "4", "3": "8", "1000": "9"} {
		r, one := newRules(), messages("", "a")
		one[0].Attributes["ApproximateReceiveCount"] = receives
		r.push(one)
		r.finish(r.started[0], ending{failure: "failed"})
		equal(t, r.requests(), "[a] false "+delay)
	}
}

func TestAMessageThatWaitsForLongGoesToOtherWorkers(t *testing.T) {
	r := newRules()
	r.push(messages("", "a", "b", "c"))
	r.tick(r.began.Add(3 * time.Second))
	equal(t, r.requests(), "[c] true 0")
}

func TestAnUnansweredExtensionIsRepeatedOnTheNextStream(t *testing.T) {
	r := newRules()
	r.push(messages("", "a"))
	r.tick(r.began.Add(11 * time.Second))
	r.requests()
	r.streamEnded()
	r.tick(r.began.Add(12 * time.Second))
	equal(t, r.settlements.takeRequests()[0].GetExtend().GetReceiptHandles(), "a")
}

func TestALostLeaseCancelsItsHandlerAndIsNeverReleased(t *testing.T) {
	r := newRules()
	r.push(messages("", "a"))
	r.tick(r.began.Add(30 * time.Second))
	r.finish(r.started[0], ending{failure: "cancelled"})
	equal(t, r.causes, ErrLeaseLost)
	equal(t, r.requests())
}

func TestAnIdleHandlerGetsCreditWhileMessagesWaitBehindTheirMessageGroup(t *testing.T) {
	r := newRules()
	r.push(messages("g", "a", "b"))
	equal(t, []int{r.wanted(0)}, 1)
}
