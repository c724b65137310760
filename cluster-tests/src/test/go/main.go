// A stock gRPC client sends each text through a topic and through a stream, and reads both, while a node dies.
//
// It has no retry loop: the published service config fails over, and request ids make each call take effect once.
// So a second copy of a text counts as invented. Arguments and output are those of queue_client.py.
package main

import (
	"context"
	"crypto/rand"
	"flag"
	"fmt"
	"io"
	"log"
	"os"
	"strings"
	"time"

	"google.golang.org/grpc"
	"google.golang.org/grpc/credentials/insecure"
	_ "google.golang.org/grpc/health"
	"google.golang.org/grpc/resolver"
	"google.golang.org/grpc/resolver/manual"
	"google.golang.org/protobuf/proto"

	"fanout/api"
)

var (
	name      = flag.String("queue", "", "name of the queue, the topic and the stream")
	addresses = flag.String("addresses", "", "gRPC addresses of the nodes")
	config    = flag.String("service-config", "", "file with the service config")
	count     = flag.Int("messages", 0, "texts to send")
	seconds   = flag.Int("seconds", 0, "time limit")
)

func must[T any](value T, err error) T {
	if err != nil {
		log.Fatal(err)
	}
	return value
}

func connect() *grpc.ClientConn {
	var state resolver.State
	for _, address := range strings.Split(*addresses, ",") {
		state.Addresses = append(state.Addresses, resolver.Address{Addr: address})
	}
	nodes := manual.NewBuilderWithScheme("nodes")
	nodes.InitialState(state)
	return must(grpc.NewClient("nodes:///sluice",
		grpc.WithResolvers(nodes),
		grpc.WithTransportCredentials(insecure.NewCredentials()),
		grpc.WithDefaultServiceConfig(string(must(os.ReadFile(*config))))))
}

func readStream(ctx context.Context, streams api.StreamServiceClient) map[string]int {
	copies := map[string]int{}
	for _, shard := range must(streams.ListShards(ctx, &api.ListShardsRequest{StreamName: *name})).Shards {
		iterator := must(streams.GetShardIterator(ctx, &api.GetShardIteratorRequest{
			StreamName: *name, ShardId: shard.ShardId, ShardIteratorType: "TRIM_HORIZON"})).ShardIterator
		for _, record := range must(streams.GetRecords(ctx, &api.GetRecordsRequest{ShardIterator: iterator})).Records {
			copies[string(record.Data)]++
		}
	}
	return copies
}

func readQueue(ctx context.Context, queues api.QueueServiceClient) map[string]int {
	copies := map[string]int{}
	for {
		messages := must(queues.ReceiveMessage(ctx, &api.ReceiveMessageRequest{
			QueueUrl: *name, MaxNumberOfMessages: proto.Int32(10), WaitTimeSeconds: proto.Int32(1),
			VisibilityTimeout: proto.Int32(600), RequestId: rand.Text()})).Messages
		for _, message := range messages {
			copies[message.Body]++
		}
		if len(messages) == 0 && len(copies) >= *count {
			return copies
		}
	}
}

func report(records, messages map[string]int) {
	received, copies := 0, 0
	for number := range *count {
		if text := fmt.Sprint(number); records[text] > 0 && messages[text] > 0 {
			received++
		}
	}
	for _, read := range []map[string]int{records, messages} {
		for _, n := range read {
			copies += n
		}
	}
	fmt.Printf(`{"sent": %d, "received": %d, "lost": %d, "invented": %d}`+"\n",
		*count, received, *count-received, copies-2*received)
}

func main() {
	flag.Parse()
	ctx, cancel := context.WithTimeout(context.Background(), time.Duration(*seconds)*time.Second)
	defer cancel()
	connection := connect()
	queues := api.NewQueueServiceClient(connection)
	topics := api.NewTopicServiceClient(connection)
	streams := api.NewStreamServiceClient(connection)

	must(queues.CreateQueue(ctx, &api.CreateQueueRequest{QueueName: *name}))
	must(topics.CreateTopic(ctx, &api.CreateTopicRequest{Name: *name}))
	must(topics.Subscribe(ctx, &api.SubscribeRequest{
		TopicArn: *name, Protocol: "sqs", Endpoint: *name,
		Attributes: map[string]string{"RawMessageDelivery": "true"}}))
	must(streams.CreateStream(ctx, &api.CreateStreamRequest{
		StreamName: *name, ShardCount: proto.Int32(3), RequestId: rand.Text()}))

	for number := range *count {
		if number == *count/2 {
			fmt.Println(`{"event": "half_sent"}`)
			must(io.ReadAll(os.Stdin)) // until the test has gathered all clients for one fault
		}
		text := fmt.Sprint(number)
		must(topics.Publish(ctx, &api.PublishRequest{TopicArn: *name, Message: text, RequestId: rand.Text()}))
		must(streams.PutRecord(ctx, &api.PutRecordRequest{
			StreamName: *name, PartitionKey: text, Data: []byte(text), RequestId: rand.Text()}))
	}

	records := readStream(ctx, streams)
	fmt.Println(`{"event": "half_received"}`)
	report(records, readQueue(ctx, queues))
}
