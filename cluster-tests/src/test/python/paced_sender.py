"""Sends the numbers from 0 with AWS's SDK as its variables set it up: QUEUE_URL COUNT PAUSE_MILLIS."""

import sys
import time

import boto3

sqs = boto3.client("sqs")
for number in range(int(sys.argv[2])):
    sqs.send_message(QueueUrl=sys.argv[1], MessageBody=str(number))
    time.sleep(int(sys.argv[3]) / 1000)
