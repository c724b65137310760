package sluice

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"sync"

	"google.golang.org/protobuf/proto"
	"sluice.io/sluice/apiv1"
)

const (
	outputsMax     = 10
	outputBytesMax = 1 << 20 // for a message, and for a request
)

// Output is a message for a queue or a topic. [Delivery] sets its target.
type Output = apiv1.Output

// ErrHandlerEnded is the error of an output that comes after its handler has returned.
var ErrHandlerEnded = errors.New("the handler has ended, so this output would not be sent")

var errNoDelivery = errors.New("only the context of a handler of WorkContext has a delivery")

// Reject is the error of a handler whose message can never succeed, also if it is wrapped. The message becomes a dead
// letter at once, with the error's text as the reason. Without a dead-letter queue it has failed like any other.
type Reject string

func (r Reject) Error() string { return string(r) }

// Delivery is one receive of a message. Its outputs are sent if, and only if, this receive deletes the message. It has
// up to 10, of 1 MiB together. If one cannot be added, or the cluster refuses one, the handler has failed even if it
// returns nil. It is safe for concurrent use.
type Delivery struct {
	tracing *Tracing

	mutex   sync.Mutex
	outputs outputs
	bytes   int
	failure error
	ended   bool
}

type outputs struct {
	all          []*Output
	encodedBytes int
}

type deliveryKey struct{}

// CurrentDelivery returns the delivery of a handler's context. Elsewhere it returns nil, whose methods fail.
func CurrentDelivery(ctx context.Context) *Delivery {
	current, _ := ctx.Value(deliveryKey{}).(*Delivery)
	return current
}

// Send adds a copy of an output for a queue, given by its name or URL. The context gives the trace context.
func (d *Delivery) Send(ctx context.Context, queue string, output *Output) error {
	own := cmp.Or(proto.CloneOf(output), &Output{})
	own.Target = &apiv1.Output_QueueUrl{QueueUrl: queue}
	return d.add(ctx, own)
}

// Publish adds a copy of an output for a topic, given by its name or ARN. The context gives the trace context.
func (d *Delivery) Publish(ctx context.Context, topic string, output *Output) error {
	own := cmp.Or(proto.CloneOf(output), &Output{})
	own.Target = &apiv1.Output_TopicArn{TopicArn: topic}
	return d.add(ctx, own)
}

func (d *Delivery) add(ctx context.Context, output *Output) error {
	if d == nil {
		return errNoDelivery
	}
	output.TraceHeader = cmp.Or(output.TraceHeader, d.tracing.header(ctx))
	encoded, err := proto.Marshal(output) // now, or invalid UTF-8 would break the stream for all messages
	d.mutex.Lock()
	defer d.mutex.Unlock()
	bytes := d.bytes + countedBytes(output)
	switch {
	case d.ended:
		warn("an output is dropped", ErrHandlerEnded)
		return ErrHandlerEnded
	case len(d.outputs.all) == outputsMax:
		err = fmt.Errorf("a message has at most %d outputs", outputsMax)
	case bytes > outputBytesMax:
		err = fmt.Errorf("the outputs of a message have at most 1 MiB, not %d bytes", bytes)
	case err == nil:
		d.outputs, d.bytes = outputs{append(d.outputs.all, output), d.outputs.encodedBytes + len(encoded)}, bytes
	}
	d.failure = cmp.Or(d.failure, err)
	return err
}

// end returns the outputs, or why one of them could not be added.
func (d *Delivery) end() (outputs, error) {
	d.mutex.Lock()
	defer d.mutex.Unlock()
	d.ended = true
	return d.outputs, d.failure
}

// countedBytes are those of the body and the attributes, as a node counts them.
func countedBytes(output *Output) int {
	bytes := len(output.MessageBody)
	for name, value := range output.MessageAttributes {
		bytes += len(name) + len(value.GetDataType()) + len(value.GetStringValue()) + len(value.GetBinaryValue())
	}
	return bytes
}
