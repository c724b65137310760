package sluice

import (
	"cmp"
	"context"
	"errors"
	"strconv"
	"strings"
	"unicode/utf8"

	"sluice.io/sluice/apiv1"
)

// What producers take, and what they answer.
type (
	Message     = apiv1.SendMessageBatchRequestEntry
	Sent        = apiv1.SendMessageBatchResultEntry
	Publication = apiv1.PublishBatchRequestEntry
	Published   = apiv1.PublishBatchResultEntry
	Record      = apiv1.PutRecordsRequestEntry
	Put         = apiv1.PutRecordsResultEntry
)

const batchEntries = 100

var errNilEntry = errors.New("the entry is nil")

// Sender sends to one queue in batches, each message group in order.
func (c *Client) Sender(queue string) *Producer[*Message, *Sent] {
	p := &Producer[*Message, *Sent]{client: c, batchMax: batchEntries, promisesOrder: strings.HasSuffix(queue, ".fifo")}
	p.prepare = func(ctx context.Context, entry *Message) (string, error) {
		if entry == nil {
			return "", errNilEntry
		}
		if header := c.tracing.header(ctx); header != "" && len(entry.MessageSystemAttributes) == 0 {
			value := &apiv1.MessageAttributeValue{DataType: "String", StringValue: &header}
			entry.MessageSystemAttributes = map[string]*apiv1.MessageAttributeValue{traceHeader: value}
		}
		return entry.MessageGroupId, nil
	}
	p.call = func(ctx context.Context, batch []*pending[*Message, *Sent]) error {
		request := &apiv1.SendMessageBatchRequest{QueueUrl: queue, StopGroupAtFailure: true}
		for i, one := range batch {
			one.entry.Id = strconv.Itoa(i)
			request.Entries = append(request.Entries, one.entry)
		}
		response, err := c.Queues.SendMessageBatch(ctx, request)
		assign(batch, response.GetSuccessful(), response.GetFailed())
		return err
	}
	return p
}

// Publisher publishes to one topic in batches, each message group in order.
func (c *Client) Publisher(topic string) *Producer[*Publication, *Published] {
	p := &Producer[*Publication, *Published]{client: c, batchMax: batchEntries}
	p.promisesOrder = strings.HasSuffix(topic, ".fifo")
	p.prepare = func(ctx context.Context, entry *Publication) (string, error) {
		if entry == nil {
			return "", errNilEntry
		}
		entry.TraceHeader = cmp.Or(entry.TraceHeader, c.tracing.header(ctx))
		return entry.MessageGroupId, nil
	}
	p.call = func(ctx context.Context, batch []*pending[*Publication, *Published]) error {
		request := &apiv1.PublishBatchRequest{TopicArn: topic, StopGroupAtFailure: true}
		for i, one := range batch {
			one.entry.Id = strconv.Itoa(i)
			request.PublishBatchRequestEntries = append(request.PublishBatchRequestEntries, one.entry)
		}
		response, err := c.Topics.PublishBatch(ctx, request)
		assign(batch, response.GetSuccessful(), response.GetFailed())
		return err
	}
	return p
}

// Putter puts to one stream in batches, each key in order.
func (c *Client) Putter(stream string) *Producer[*Record, *Put] {
	p := &Producer[*Record, *Put]{client: c, batchMax: 500, promisesOrder: true, prepare: partitionKeyOf}
	p.call = func(ctx context.Context, batch []*pending[*Record, *Put]) error {
		request := &apiv1.PutRecordsRequest{StreamName: stream}
		for _, one := range batch {
			request.Records = append(request.Records, one.entry)
		}
		response, err := c.Streams.PutRecords(ctx, request)
		for i, put := range response.GetRecords() {
			if batch[i].value, batch[i].err = put, nil; put.ErrorCode != "" {
				batch[i].err = &Error{Code: put.ErrorCode, Message: put.ErrorMessage}
			}
		}
		return err
	}
	return p
}

func partitionKeyOf(_ context.Context, record *Record) (string, error) {
	if length := utf8.RuneCountInString(record.GetPartitionKey()); length < 1 || length > 256 {
		return "", errors.New("a partition key has 1 to 256 characters")
	}
	return record.PartitionKey, nil
}

type identified interface{ GetId() string }

func assign[E any, R identified](batch []*pending[E, R], successful []R, failed []*apiv1.BatchResultErrorEntry) {
	for _, one := range successful {
		batch[indexOf(one)].value, batch[indexOf(one)].err = one, nil
	}
	for _, one := range failed {
		batch[indexOf(one)].err = &Error{Code: one.Code, Message: one.Message}
	}
}

// indexOf reads an id that this client has given.
func indexOf(entry identified) int {
	index, _ := strconv.Atoi(entry.GetId())
	return index
}
