// Sends the numbers from 0 with AWS's SDK as its variables set it up: QUEUE_URL COUNT PAUSE_MILLIS.
package main

import (
	"context"
	"errors"
	"log"
	"os"
	"strconv"
	"time"

	"github.com/aws/aws-sdk-go-v2/aws"
	"github.com/aws/aws-sdk-go-v2/config"
	"github.com/aws/aws-sdk-go-v2/service/sqs"
)

func main() {
	count, countErr := strconv.Atoi(os.Args[2])
	pause, pauseErr := time.ParseDuration(os.Args[3] + "ms")
	settings, settingsErr := config.LoadDefaultConfig(context.Background())
	if err := errors.Join(countErr, pauseErr, settingsErr); err != nil {
		log.Fatal(err)
	}
	client := sqs.NewFromConfig(settings)
	for number := range count {
		message := &sqs.SendMessageInput{QueueUrl: &os.Args[1], MessageBody: aws.String(strconv.Itoa(number))}
		if _, err := client.SendMessage(context.Background(), message); err != nil {
			log.Fatal(err)
		}
		time.Sleep(pause)
	}
}
