// The program of ClientBehaviourTest: behaviour MODE NAME [NUMBER...]. See BehaviourProgram.
package main

import (
	"bufio"
	"context"
	"errors"
	"fmt"
	"io"
	"log"
	"os"
	"strconv"
	"strings"
	"time"

	"sluice.io/sluice"
	"sluice.io/sluice/apiv1"
)

func main() {
	client, err := sluice.NewClient(sluice.Settings{Timeout: number(os.Getenv("TIMEOUT_SECONDS")) * time.Second})
	check(err)
	ctx, name := context.Background(), os.Args[2]
	switch os.Args[1] {
	case "send":
		send(ctx, client.Sender(name))
	case "call":
		for lines := bufio.NewScanner(os.Stdin); lines.Scan(); {
			_, err := client.Queues.SendMessage(ctx, &apiv1.SendMessageRequest{QueueUrl: name, MessageBody: lines.Text()})
			say("called", outcome(err))
		}
	case "publish":
		publish(ctx, client.Publisher(name))
	case "put":
		putter := client.Putter(name)
		for i := range int(number(os.Args[3])) {
			_, err := putter.Add(ctx, &sluice.Record{PartitionKey: "key", Data: []byte(strconv.Itoa(i))})
			check(err)
		}
		check(putter.Flush(ctx))
	case "work":
		options := sluice.WorkOptions{LeaseSeconds: 6, RetrySeconds: 1, Drain: time.Second}
		options.Concurrency, options.Timeout = int(number(os.Args[3])), number(os.Args[4])*time.Second
		check(client.WorkContext(untilEndOfInput(), name, options, handle))
	case "member":
		join := &apiv1.GroupJoin{StreamName: name, GroupName: "readers", MaxRecords: 2, DeadLetterQueue: name}
		check(client.ConsumeContext(untilEndOfInput(), join, read))
	}
	check(client.Close())
}

func send(ctx context.Context, sender *sluice.Producer[*sluice.Message, *sluice.Sent]) {
	for lines := bufio.NewScanner(os.Stdin); lines.Scan(); {
		if lines.Text() == "resume" {
			sender.Resume("g")
			continue
		}
		var results []*sluice.Result[*sluice.Sent]
		for body := range strings.FieldsSeq(lines.Text()) {
			result, err := sender.Add(ctx, &sluice.Message{MessageBody: body, MessageGroupId: "g"})
			check(err)
			results = append(results, result)
		}
		say("flushed", map[bool]string{true: "ok", false: "failed"}[sender.Flush(ctx) == nil])
		var outcomes []string
		for _, result := range results {
			_, err := result.Get(ctx)
			outcomes = append(outcomes, outcome(err))
		}
		say("outcomes", strings.Join(outcomes, " "))
	}
}

func publish(ctx context.Context, publisher *sluice.Producer[*sluice.Publication, *sluice.Published]) {
	for lines := bufio.NewScanner(os.Stdin); lines.Scan(); {
		var results []*sluice.Result[*sluice.Published]
		for word := range strings.FieldsSeq(lines.Text()) {
			key, body, _ := strings.Cut(word, "=")
			result, err := publisher.Add(ctx, &sluice.Publication{Message: body, IdempotencyKey: key})
			check(err)
			results = append(results, result)
		}
		var outcomes []string
		for _, result := range results {
			if published, err := result.Get(ctx); published.GetReplayed() {
				outcomes = append(outcomes, "replayed")
			} else {
				outcomes = append(outcomes, outcome(err))
			}
		}
		say("outcomes", strings.Join(outcomes, " "))
	}
}

func handle(ctx context.Context, message *apiv1.Message) error {
	say("begin", message.Body)
	if words := strings.Fields(message.Body); words[0] == "output" {
		check(sluice.CurrentDelivery(ctx).Publish(ctx, words[1], &sluice.Output{MessageBody: words[2]}))
		check(sluice.CurrentDelivery(ctx).Send(ctx, words[1], &sluice.Output{MessageBody: words[2]}))
	}
	switch message.Body {
	case "reject":
		return sluice.Reject("no such card")
	case "fail":
		return errors.New("card declined")
	case "panic":
		panic("card declined")
	case "exit":
		os.Exit(3)
	case "hang":
		<-ctx.Done()
		say("cancelled", "")
		return ctx.Err()
	}
	say("end", message.Body)
	return nil
}

func read(_ context.Context, batch *sluice.Batch) error {
	for _, record := range batch.Records {
		if record.PartitionKey == "fail" {
			check(batch.DeadLetter(record, "card declined"))
		} else {
			say("record", record.PartitionKey)
		}
		time.Sleep(number(os.Args[3]) * time.Millisecond)
	}
	return nil
}

func untilEndOfInput() context.Context {
	ctx, stop := context.WithCancel(context.Background())
	go func() {
		_, _ = io.Copy(io.Discard, os.Stdin)
		stop()
	}()
	return ctx
}

func outcome(err error) string {
	if failure, ok := errors.AsType[*sluice.Error](err); ok {
		return failure.Code
	}
	check(err)
	return "ok"
}

func number(text string) time.Duration {
	value, err := strconv.Atoi(text)
	check(err)
	return time.Duration(value)
}

func say(event, text string) { fmt.Printf(`{"event": %q, "text": %q}`+"\n", event, text) }

func check(err error) {
	if err != nil {
		log.Fatal(err)
	}
}
