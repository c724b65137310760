// Turns each charge into one event and one receipt, also if it is killed. Ends at SIGINT or SIGTERM.
package main

import (
	"context"
	"errors"
	"log"
	"os/signal"
	"strconv"
	"syscall"

	"sluice.io/sluice"
	"sluice.io/sluice/apiv1"
)

func book(ctx context.Context, message *apiv1.Message) error {
	if _, err := strconv.ParseUint(message.Body, 10, 64); err != nil {
		return sluice.Reject("not an amount: " + message.Body) // a dead letter at once
	}
	step := sluice.CurrentDelivery(ctx)
	return errors.Join( // sent if, and only if, this delivery deletes the message
		step.Publish(ctx, "booked", &sluice.Output{MessageBody: message.Body}),
		step.Send(ctx, "receipts", &sluice.Output{MessageBody: "received " + message.Body + " cents"}),
	)
}

func main() {
	ctx, stop := signal.NotifyContext(context.Background(), syscall.SIGINT, syscall.SIGTERM)
	defer stop()
	client, err := sluice.NewClient(sluice.Settings{})
	if err != nil {
		log.Fatal(err)
	}
	defer client.Close()

	if err := client.WorkContext(ctx, "charges", sluice.WorkOptions{Concurrency: 4}, book); err != nil {
		log.Fatal(err)
	}
}
