"""Turns each message of one queue into exactly one of another: process_once.py INPUT_URL OUTPUT_URL

The output queue needs Extensions=true. This program may be killed at any moment, and may run many times at once.
"""

import sys

import boto3

# Unlike MessageId, it stays the same when a dead letter is redriven. "All" does not include it.
FIRST_ID = "sluice.firstMessageId"


def process(body: str) -> str:
    return body.upper()


source, target = sys.argv[1:]
sqs = boto3.client("sqs")
while True:
    messages = sqs.receive_message(
        QueueUrl=source, MaxNumberOfMessages=10, WaitTimeSeconds=20, MessageSystemAttributeNames=[FIRST_ID]
    ).get("Messages")
    if not messages:
        continue
    sent = sqs.send_message_batch(
        QueueUrl=target,
        Entries=[
            {
                "Id": str(index),
                "MessageBody": process(message["Body"]),
                "MessageAttributes": {
                    "sluice.idempotencyKey": {"DataType": "String", "StringValue": message["Attributes"][FIRST_ID]}
                },
            }
            for index, message in enumerate(messages)
        ],
    )
    # A mismatch means that an earlier attempt has sent another result, so the message is done too.
    done = sent.get("Successful", []) + [
        entry for entry in sent.get("Failed", []) if entry["Code"].startswith("IdempotentParameterMismatch")
    ]
    if done:
        sqs.delete_message_batch(
            QueueUrl=source,
            Entries=[{"Id": one["Id"], "ReceiptHandle": messages[int(one["Id"])]["ReceiptHandle"]} for one in done],
        )
