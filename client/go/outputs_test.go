package sluice

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"
	"time"

	"sluice.io/sluice/apiv1"
)

type entryFailure = apiv1.BatchResultErrorEntry

var refusedOutput = &entryFailure{Id: "a", Code: "AccessDenied", Message: "not allowed", SenderFault: true}

// forwarded returns the rules of a worker whose first handler has returned with one output.
func forwarded(all []*apiv1.Message) *rules {
	r := newRules()
	r.push(all)
	r.finish(r.started[0], ending{outputs: outputs{all: []*Output{{}}}})
	return r
}

func (r *rules) kinds() (all []string) {
	for _, request := range r.settlements.takeRequests() {
		all = append(all, strings.TrimPrefix(fmt.Sprintf("%T", request.Step), "*apiv1.ConsumeRequest_"))
	}
	return all
}

func (r *rules) answer(failed ...*entryFailure) {
	r.kinds()
	sent := slices.Collect(maps.Values(r.settlements.unanswered))[0]
	clear(r.settlements.unanswered)
	r.answered(sent, &apiv1.ConsumeOutcome{Failed: failed}, r.began)
	r.dispatch(r.began)
}

func TestAMessageGroupWaitsForTheOutputs(t *testing.T) {
	r := forwarded(messages("g", "a", "b"))
	r.dispatch(r.began)
	equal(t, r.kinds(), "DeleteAndSend")
	equal(t, []int{len(r.started), len(r.held)}, 1, 2)
	r.answer()
	equal(t, []int{len(r.started), len(r.held)}, 2, 1)
}

func TestARefusalFailsTheHandlerAndReturnsItsMessageGroup(t *testing.T) {
	r := forwarded(messages("g", "a", "b"))
	r.answer(refusedOutput)
	equal(t, r.requests(), "[b] true 0", "[a] false 2")
	equal(t, []string{r.settlements.unanswered[r.settlements.lastTag].reason}, "not allowed")
}

func TestAMessageThatIsGoneIsNotReleasedAndNoFollowerStarts(t *testing.T) {
	r := forwarded(messages("g", "a", "b"))
	r.answer(&entryFailure{Id: "a", Code: "AWS.SimpleQueueService.MessageNotInflight", SenderFault: true})
	equal(t, r.requests(), "[b] true 0")
	equal(t, []int{len(r.started)}, 1)
}

func TestThrottledOutputsAreSentAgainAfterGrowingPausesWithoutEnd(t *testing.T) {
	r := forwarded(messages("", "a"))
	for _, pause := range []time.Duration{100, 200, 400, 800, 1600, 2000, 2000, 2000} {
		r.answer(&entryFailure{Id: "a", Code: "RequestThrottled"})
		r.tick(r.began.Add((pause - 1) * time.Millisecond))
		equal(t, r.kinds())
		r.tick(r.began.Add(pause * time.Millisecond))
		equal(t, r.kinds(), "DeleteAndSend")
	}
}

func TestWaitingOutputsKeepTheirLeaseAndOutlastAStreamAndAStop(t *testing.T) {
	r := forwarded(messages("", "a"))
	r.kinds()
	r.streamEnded()
	r.stop(r.began)
	r.tick(r.began.Add(11 * time.Second))
	equal(t, r.kinds(), "Extend", "DeleteAndSend")
}

func TestARefusalAfterALostLeaseReleasesNothing(t *testing.T) {
	r := forwarded(messages("", "a"))
	r.tick(r.began.Add(30 * time.Second))
	r.answer(refusedOutput)
	equal(t, r.kinds())
	equal(t, []int{len(r.held)}, 0)
}

// endingWith runs a handler that adds these outputs and ignores the errors.
func endingWith(t *testing.T, bodies ...string) (ended ending) {
	runHandler(t.Context(), 0, func(ctx context.Context, _ *apiv1.Message) error {
		for _, body := range bodies {
			_ = CurrentDelivery(ctx).Send(ctx, "out", &Output{MessageBody: body})
		}
		return nil
	}, &apiv1.Message{}, &Delivery{}, func(end ending) { ended = end })
	return ended
}

func TestARequestHasAHundredOutputsOfAMebibyte(t *testing.T) {
	fit := func(bodies ...string) int {
		one := &delivery{outputs: endingWith(t, bodies...).outputs}
		return fitting(step{kind: deleteAndSend}, slices.Repeat([]*delivery{one}, 200))
	}
	equal(t, []int{fit(numbers(10)...), fit(strings.Repeat("x", 400_000)), fit(strings.Repeat("x", 1<<20))}, 10, 2, 1)
}

func TestAnOutputThatCannotBeAddedFailsItsHandler(t *testing.T) {
	for cause, bodies := range map[string][]string{
		"at most 10 outputs": numbers(11),
		"at most 1 MiB":      {strings.Repeat("x", 1<<20), "x"},
		"UTF-8":              {"\xff"},
	} {
		if failure := endingWith(t, bodies...).failure; !strings.Contains(failure, cause) {
			t.Errorf("got %q, want %q", failure, cause)
		}
	}
}

// workOnce handles one message, whose sender had a trace.
func workOnce(t *testing.T, options WorkOptions, act func(context.Context, *apiv1.Message) error) *fakeNode {
	node, client := startFake(t, Settings{Tracing: TraceWith(propagator{})})
	header := client.tracing.header(context.WithValue(t.Context(), traceKey{}, parent))
	node.pushed = []*apiv1.Message{{MessageId: "id", Attributes: map[string]string{traceHeader: header}}}
	ctx, stop := context.WithCancel(t.Context())
	defer stop()
	must(t, client.WorkContext(ctx, "q", options, func(own context.Context, message *apiv1.Message) error {
		stop()
		return act(own, message)
	}))
	node.mutex.Lock()
	defer node.mutex.Unlock()
	return node
}

func TestOutputsGoWithTheDeleteAndCarryTheTrace(t *testing.T) {
	var kept context.Context
	node := workOnce(t, WorkOptions{}, func(ctx context.Context, message *apiv1.Message) error {
		kept = ctx
		return CurrentDelivery(ctx).Publish(ctx, "paid", &Output{MessageBody: message.FirstMessageId})
	})

	output := node.sent[0].Outputs[0]
	equal(t, []string{output.GetTopicArn(), output.MessageBody}, "paid", "id")
	equal(t, []string{output.TraceHeader}, node.pushed[0].Attributes[traceHeader])
	equal(t, node.deleted)
	equal(t, []error{CurrentDelivery(kept).Send(kept, "q", &Output{})}, ErrHandlerEnded)
	equal(t, []error{CurrentDelivery(t.Context()).Send(kept, "q", &Output{})}, errNoDelivery)
}

func TestAnOlderNodeEndsTheWorker(t *testing.T) {
	node, client := startFake(t, Settings{})
	node.isOld, node.pushed = true, messages("", "a")
	err := client.WorkContext(t.Context(), "q", WorkOptions{}, func(ctx context.Context, _ *apiv1.Message) error {
		return CurrentDelivery(ctx).Send(ctx, "out", &Output{MessageBody: "x"})
	})
	equal(t, []bool{strings.Contains(err.Error(), "too old")}, true)
}

func releaseAfter(t *testing.T, options WorkOptions, failure error) *apiv1.ConsumeRelease {
	node := workOnce(t, options, func(ctx context.Context, _ *apiv1.Message) error {
		return errors.Join(CurrentDelivery(ctx).Send(ctx, "out", &Output{MessageBody: "x"}), failure)
	})
	equal(t, node.sent)
	return node.releases[0]
}

func TestARejectionCarriesItsReasonAndSendsNothing(t *testing.T) {
	release := releaseAfter(t, WorkOptions{}, fmt.Errorf("order 7: %w", Reject("no such customer")))
	equal(t, []any{release.Reject, release.Reason}, true, "order 7: no such customer")
}

func TestOnlyTheDefaultDelayYieldsToTheQueue(t *testing.T) {
	for options, want := range map[WorkOptions]bool{{}: true, {RetrySeconds: 5}: false, {RetrySecondsMax: 9}: false} {
		release := releaseAfter(t, options, errors.New("failed"))
		equal(t, []any{release.DefaultDelay, release.Reject, release.VisibilityTimeout}, any(want), false, any(int32(5)))
	}
}
