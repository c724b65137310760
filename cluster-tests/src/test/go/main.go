// The application of ClientScenarioTest. Each line of its input is a text to write; it ends with the input.
package main

import (
	"bufio"
	"context"
	"errors"
	"fmt"
	"log"
	"os"
	"sync"
	"time"

	"sluice.io/sluice"
	"sluice.io/sluice/apiv1"
)

func main() {
	name := os.Args[1]
	client, err := sluice.NewClient(sluice.Settings{})
	check(err)
	ctx, stop := context.WithCancel(context.Background())
	_, err = client.Queues.GetQueueUrl(ctx, &apiv1.GetQueueUrlRequest{QueueName: "missing"})
	if failure, ok := errors.AsType[*sluice.Error](err); ok {
		show("error", "", failure.Code)
	}

	var running sync.WaitGroup
	for source, queue := range map[string]string{"queue": name, "topic": name + ".fifo"} {
		running.Go(func() {
			check(client.Work(ctx, queue, sluice.WorkOptions{Concurrency: 2}, func(message *apiv1.Message) error {
				show(source, message.MessageId, message.Body)
				return nil
			}))
		})
	}
	jobs := sluice.WorkOptions{Concurrency: 2, Batch: 1, LeaseSeconds: 6, RetrySeconds: 1}
	running.Go(func() { check(client.Work(ctx, name+"-work", jobs, doJob)) })
	running.Go(func() { check(client.Consume(ctx, &apiv1.GroupJoin{StreamName: name, GroupName: "readers"}, read)) })
	write(ctx, client, name)
	stop()
	running.Wait()
	check(client.Close())
}

func write(ctx context.Context, client *sluice.Client, name string) {
	sender, publisher, putter := client.Sender(name), client.Publisher(name+".fifo"), client.Putter(name)
	sender.BufferBytes = 10_000
	for lines := bufio.NewScanner(os.Stdin); lines.Scan(); {
		text := lines.Text()
		_, sendErr := sender.Add(ctx, &sluice.Message{MessageBody: text})
		_, publishErr := publisher.Add(ctx, &sluice.Publication{Message: text, MessageGroupId: text[:1]})
		_, putErr := putter.Add(ctx, &sluice.Record{PartitionKey: text[:1], Data: []byte(text)})
		check(sendErr, publishErr, putErr)
	}
	check(sender.Flush(ctx), publisher.Flush(ctx), putter.Flush(ctx))
}

func doJob(message *apiv1.Message) error {
	if message.Body != "slow" {
		return errors.New("card declined")
	}
	time.Sleep(8 * time.Second)
	show("job", message.MessageId, message.Body)
	return nil
}

func read(batch *apiv1.ShardRecords) error {
	for _, record := range batch.Records {
		show("stream", record.SequenceNumber, string(record.Data))
	}
	return nil
}

func show(source, id, text string) {
	fmt.Printf(`{"source": %q, "id": %q, "text": %q}`+"\n", source, id, text)
}

func check(errs ...error) {
	if err := errors.Join(errs...); err != nil {
		log.Fatal(err)
	}
}
