package sluice

import (
	"context"
	"time"

	"google.golang.org/grpc"
	"sluice.io/sluice/apiv1"
)

const (
	pingTicks   = 20
	settlingMax = 8 * time.Second // after the last handler: enough to leave a silent node
	closingMax  = 2 * time.Second

	unknownStep = "A step of the stream has no content." // how a node of 0.4.0 ends a stream that has outputs
)

// consumption is the goroutine of a worker. It keeps a Consume stream open, and all others only post events to it.
type consumption struct {
	client   *Client
	queue    string
	handling *handling
	events   *mailbox[func()]

	stream     *stream[apiv1.ConsumeRequest]
	streams    int
	patience   patience
	started    bool
	credit     int
	failures   int
	quietTicks int
	connectAt  time.Time
	refusal    error
}

func (c *consumption) run(ctx context.Context) error {
	ticks := time.NewTicker(tick)
	defer ticks.Stop()
	for handlersRanAt := time.Now(); ; {
		now := time.Now()
		if ctx.Err() != nil || c.refusal != nil {
			c.handling.stop(now)
		}
		if c.handling.running > 0 || !c.handling.isStopped() {
			handlersRanAt = now
		} else if len(c.handling.held) == 0 || c.refusal != nil || now.Sub(handlersRanAt) > settlingMax {
			refusal := c.refusal
			c.close()
			return refusal
		}
		if c.stream == nil && c.refusal == nil && !now.Before(c.connectAt) {
			c.connect(ctx)
		}
		c.send()
		c.handling.dispatch(now)
		select {
		case <-c.events.filled:
			c.runEvents()
		case <-ticks.C:
			c.runEvents()
			c.handling.tick(time.Now())
			c.watchStream()
		}
	}
}

func (c *consumption) runEvents() {
	for _, event := range c.events.takeAll() {
		event()
	}
}

func (c *consumption) connect(ctx context.Context) {
	c.streams++
	number := c.streams
	open := func(ctx context.Context, conn grpc.ClientConnInterface) (apiv1.QueueService_ConsumeClient, error) {
		return apiv1.NewQueueServiceClient(conn).Consume(ctx)
	}
	c.stream = openStream(ctx, c.client, open, func(response *apiv1.ConsumeResponse, failure *Error) {
		c.events.put(func() {
			if c.stream != nil && c.streams == number {
				c.take(response, failure)
			}
		})
	})
	c.quietTicks, c.credit = 0, c.handling.wanted(0)
	c.stream.requests.put(&apiv1.ConsumeRequest{Step: &apiv1.ConsumeRequest_Start{Start: &apiv1.ConsumeStart{
		QueueUrl:                    c.queue,
		VisibilityTimeout:           &c.handling.LeaseSeconds,
		MessageSystemAttributeNames: []string{"All"},
		MessageAttributeNames:       []string{"All"},
		KeepLeases:                  true,
		Credit:                      int32(c.credit),
		ConsumerName:                c.handling.Name,
	}}})
}

func (c *consumption) send() {
	if !c.started {
		return
	}
	wasIdle := len(c.handling.settlements.unanswered) == 0
	for _, request := range c.handling.settlements.takeRequests() {
		if c.stream.requests.put(request); wasIdle {
			c.quietTicks = 0
		}
	}
	if wanted := c.handling.wanted(c.credit); wanted > 0 {
		c.credit += wanted
		credit := &apiv1.ConsumeCredit{Messages: int32(wanted)}
		c.stream.requests.put(&apiv1.ConsumeRequest{Step: &apiv1.ConsumeRequest_Credit{Credit: credit}})
	}
}

// watchStream counts ticks and not time, so that a pause of this process is not blamed on the node.
func (c *consumption) watchStream() {
	switch c.quietTicks++; {
	case c.stream == nil:
	case c.started && len(c.handling.settlements.unanswered) == 0:
		if c.quietTicks >= pingTicks {
			c.quietTicks = 0
			c.stream.requests.put(c.handling.settlements.ping())
		}
	case time.Duration(c.quietTicks)*tick > c.patience.limit():
		c.patience.ranOut()
		c.streamEnded(c.stream.abandon())
	}
}

func (c *consumption) take(response *apiv1.ConsumeResponse, failure *Error) {
	c.quietTicks = 0
	switch step := response.GetStep().(type) {
	case *apiv1.ConsumeResponse_Started:
		c.started = true
	case *apiv1.ConsumeResponse_Messages:
		c.failures, c.credit = 0, c.credit-len(step.Messages.Messages)
		now := time.Now()
		for _, message := range step.Messages.Messages {
			c.handling.receive(message, now)
		}
	case *apiv1.ConsumeResponse_Outcome:
		sent := c.handling.settlements.unanswered[step.Outcome.Tag]
		delete(c.handling.settlements.unanswered, step.Outcome.Tag)
		c.failures = 0
		c.handling.answered(sent, step.Outcome, time.Now())
	}
	if failure != nil {
		c.streamEnded(failure)
	}
}

func (c *consumption) streamEnded(failure *Error) {
	c.stream, c.started = nil, false
	c.handling.streamEnded()
	c.connectAt = time.Now().Add(backoffAfter(c.failures))
	if failure.Message == unknownStep {
		failure = &Error{Code: "UnsupportedOperation", Message: "the node is too old for outputs; upgrade the cluster"}
	}
	if c.failures++; !failure.Temporary() {
		c.refusal = failure
	} else if c.failures == 1 && !c.handling.isStopped() {
		warn("consuming "+c.queue+" again", failure)
	}
}

// close lets the node return the messages that are in transit, before the process can end.
func (c *consumption) close() {
	open := c.stream
	if open == nil {
		return
	}
	defer open.cancel()
	if len(c.handling.held) > 0 {
		return
	}
	over := time.After(closingMax)
	for closed := false; c.stream != nil; c.runEvents() {
		if c.started && !closed {
			closed = true
			open.requests.put(&apiv1.ConsumeRequest{Step: &apiv1.ConsumeRequest_Finish{Finish: &apiv1.ConsumeFinish{}}})
			open.requests.put(nil)
		}
		select {
		case <-c.events.filled:
		case <-over:
			return
		}
	}
}
