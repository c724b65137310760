package sluice

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"testing"
	"time"

	"google.golang.org/grpc"
)

// send returns the code of each message, once all have one.
func send(t *testing.T, sender *Producer[*Message, *Sent], group string, bodies ...string) (codes []string) {
	var results []*Result[*Sent]
	for _, body := range bodies {
		result, err := sender.Add(t.Context(), &Message{MessageBody: body, MessageGroupId: group})
		must(t, err)
		results = append(results, result)
	}
	for _, result := range results {
		_, err := result.Get(t.Context())
		failure, _ := errors.AsType[*Error](err)
		codes = append(codes, cmp.Or(failure, answered).Code)
	}
	return codes
}

func TestBatchesGrowToWhatTheNodeAllows(t *testing.T) {
	node, client := startFake(t, Settings{})
	sender := client.Sender("q.fifo")
	node.answering.Lock()
	for _, body := range numbers(250) {
		_, err := sender.Add(t.Context(), &Message{MessageBody: body, MessageGroupId: "g"})
		must(t, err)
	}
	node.answering.Unlock()

	must(t, sender.Flush(t.Context()))
	equal(t, node.bodies(), numbers(250)...)
	equal(t, []int{slices.Max(node.batches)}, 100)
}

func TestAnInvalidMessageFailsAloneInAStandardQueue(t *testing.T) {
	_, client := startFake(t, Settings{})
	equal(t, send(t, client.Sender("q"), "g", "a", "b", "invalid", "c"), "OK", "OK", "InvalidParameterValue", "OK")
}

func TestAFailureStopsItsMessageGroupUntilItIsResumed(t *testing.T) {
	node, client := startFake(t, Settings{})
	sender := client.Sender("q.fifo")
	equal(t, send(t, sender, "g", "a", "invalid", "b"), "OK", "InvalidParameterValue", "EarlierMessageFailed")
	send(t, sender, "h", "other")

	sender.Resume("g")
	send(t, sender, "g", "c")

	equal(t, node.bodies(), "a", "other", "c")
}

func TestAFullQueueFailsTheMessageWithoutARetry(t *testing.T) {
	node, client := startFake(t, Settings{})
	node.refuses = func(string) string { return "OverLimit" }

	equal(t, send(t, client.Sender("q"), "", "m"), "OverLimit")

	node.mutex.Lock()
	defer node.mutex.Unlock()
	equal(t, node.batches, 1)
}

func TestAnOutageCostsOneTimeoutAndEachCallerOfFlushLearnsOfIt(t *testing.T) {
	node, client := startFake(t, Settings{Timeout: time.Second})
	node.refuses = func(string) string { return "ServiceUnavailable" }
	sender := client.Sender("q")

	send(t, sender, "g", numbers(300)...)

	node.mutex.Lock()
	defer node.mutex.Unlock()
	if len(node.ids) >= 10 {
		t.Errorf("%d of 30 batches had a timeout of their own", len(node.ids))
	}
	for range 8 {
		if sender.Flush(t.Context()) == nil {
			t.Fatal("a flush succeeded")
		}
	}
}

func TestClosingTheClientSendsWhatIsBuffered(t *testing.T) {
	node, client := startFake(t, Settings{})
	sender := client.Sender("q")
	for _, body := range numbers(300) {
		_, err := sender.Add(t.Context(), &Message{MessageBody: body, MessageGroupId: "g"})
		must(t, err)
	}

	must(t, client.Close())

	equal(t, node.bodies(), numbers(300)...)
	if _, err := sender.Add(t.Context(), &Message{MessageBody: "late"}); err == nil {
		t.Fatal("a closed client took a message")
	}
}

func TestClosingTheClientFailsIfABufferedMessageFails(t *testing.T) {
	node, client := startFake(t, Settings{Timeout: time.Second})
	node.refuses = func(string) string { return "ServiceUnavailable" }
	_, err := client.Sender("q").Add(t.Context(), &Message{MessageBody: "m"})
	must(t, err)

	if client.Close() == nil {
		t.Fatal("closing succeeded")
	}
}

func TestAMessageThatTheResponseDoesNotMentionHasFailed(t *testing.T) {
	_, client := startFake(t, Settings{})
	equal(t, send(t, client.Sender("q"), "g", "a", "omitted"), "OK", "InternalFailure")
}

func TestAConnectionThatOnlyRefusesIsReplacedAndInterceptorsSeeEachAttempt(t *testing.T) {
	attempts, first := 0, ""
	count := func(
		ctx context.Context, method string, in, out any, conn *grpc.ClientConn, next grpc.UnaryInvoker,
		options ...grpc.CallOption,
	) error {
		attempts++
		return next(ctx, method, in, out, conn, options...)
	}
	node, client := startFake(t, Settings{DialOptions: []grpc.DialOption{grpc.WithUnaryInterceptor(count)}})
	node.refuses = func(peer string) string {
		first = cmp.Or(first, peer)
		return map[string]string{first: "RequestThrottled"}[peer]
	}
	only := client.nodes.nodes[0]
	only.conn.usedAt, only.refusingSince = time.Now().Add(-time.Minute), time.Now().Add(-time.Minute)

	equal(t, send(t, client.Sender("q"), "", "m"), "OK")
	equal(t, []int{attempts, len(node.ids)}, 2, 1)
}
