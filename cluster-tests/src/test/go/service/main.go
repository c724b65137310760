// A service of ClientHostsTest: service PORT QUEUE. It answers a POST once its body is buffered, so it must flush at
// SIGTERM. Meanwhile it moves the messages on to QUEUE-done, each under its own idempotency key.
package main

import (
	"context"
	"errors"
	"io"
	"log"
	"net/http"
	"os"
	"os/signal"
	"syscall"

	"sluice.io/sluice"
	"sluice.io/sluice/apiv1"
)

func main() {
	ctx, stop := signal.NotifyContext(context.Background(), syscall.SIGTERM)
	defer stop()
	client, err := sluice.NewClient(sluice.Settings{})
	if err != nil {
		log.Fatal(err)
	}
	sender, done := client.Sender(os.Args[2]), client.Sender(os.Args[2]+"-done")
	server := &http.Server{Addr: "127.0.0.1:" + os.Args[1]}
	server.Handler = http.HandlerFunc(func(out http.ResponseWriter, in *http.Request) {
		body, err := io.ReadAll(in.Body)
		if err == nil {
			_, err = sender.Add(in.Context(), &sluice.Message{MessageBody: string(body)})
		}
		if err != nil {
			http.Error(out, err.Error(), http.StatusServiceUnavailable)
		}
	})
	go func() { log.Print(server.ListenAndServe()) }()

	moveOn := func(ctx context.Context, message *apiv1.Message) error {
		result, err := done.Add(ctx, &sluice.Message{MessageBody: message.Body, IdempotencyKey: message.MessageId})
		if err == nil {
			_, err = result.Get(ctx)
		}
		return err
	}
	err = client.WorkContext(ctx, os.Args[2], sluice.WorkOptions{Concurrency: 8}, moveOn)
	last := context.Background()
	if err := errors.Join(err, server.Shutdown(last), sender.Flush(last), client.Close()); err != nil {
		log.Fatal(err)
	}
}
