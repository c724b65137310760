package sluice

import (
	"context"
	"errors"
	"strconv"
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

// Sender sends to one queue in batches, each message group in order.
func (c *Client) Sender(queue string) *Producer[*Message, *Sent] {
	call := func(batch []waiting[*Message, *Sent]) error {
		request := &apiv1.SendMessageBatchRequest{QueueUrl: queue}
		for i, one := range batch {
			one.entry.Id = strconv.Itoa(i)
			request.Entries = append(request.Entries, one.entry)
		}
		response, err := c.Queues.SendMessageBatch(context.Background(), request)
		assign(batch, response.GetSuccessful(), response.GetFailed())
		return err
	}
	return &Producer[*Message, *Sent]{client: c, batchMax: 10, key: groupOf[*Message], call: call}
}

// Publisher publishes to one topic in batches, each message group in order.
func (c *Client) Publisher(topic string) *Producer[*Publication, *Published] {
	call := func(batch []waiting[*Publication, *Published]) error {
		request := &apiv1.PublishBatchRequest{TopicArn: topic}
		for i, one := range batch {
			one.entry.Id = strconv.Itoa(i)
			request.PublishBatchRequestEntries = append(request.PublishBatchRequestEntries, one.entry)
		}
		response, err := c.Topics.PublishBatch(context.Background(), request)
		assign(batch, response.GetSuccessful(), response.GetFailed())
		return err
	}
	return &Producer[*Publication, *Published]{client: c, batchMax: 10, key: groupOf[*Publication], call: call}
}

// Putter puts to one stream in batches, each key in order.
func (c *Client) Putter(stream string) *Producer[*Record, *Put] {
	call := func(batch []waiting[*Record, *Put]) error {
		request := &apiv1.PutRecordsRequest{StreamName: stream}
		for _, one := range batch {
			request.Records = append(request.Records, one.entry)
		}
		response, err := c.Streams.PutRecords(context.Background(), request)
		for i, put := range response.GetRecords() {
			if batch[i].value = put; put.ErrorCode != "" {
				batch[i].err = &Error{Code: put.ErrorCode, Message: put.ErrorMessage}
			}
		}
		return err
	}
	return &Producer[*Record, *Put]{client: c, batchMax: 500, key: partitionKeyOf, call: call}
}

func groupOf[E interface{ GetMessageGroupId() string }](entry E) (string, error) {
	return entry.GetMessageGroupId(), nil
}

func partitionKeyOf(record *Record) (string, error) {
	if length := utf8.RuneCountInString(record.GetPartitionKey()); length < 1 || length > 256 {
		return "", errors.New("a partition key has 1 to 256 characters")
	}
	return record.PartitionKey, nil
}

type identified interface{ GetId() string }

func assign[E any, R identified](batch []waiting[E, R], successful []R, failed []*apiv1.BatchResultErrorEntry) {
	for _, one := range successful {
		batch[indexOf(one)].value = one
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
