"""Handlers as they are written for AWS Lambda, with Powertools. They know nothing of Sluice."""

import os
import time
from typing import Any

from aws_lambda_powertools.utilities.batch import BatchProcessor, EventType, process_partial_response
from aws_lambda_powertools.utilities.parser import parse
from aws_lambda_powertools.utilities.parser.models import KinesisDataStreamModel, SnsModel, SqsModel

Event = dict[str, Any]
processor = BatchProcessor(event_type=EventType.SQS, raise_on_entire_batch_failure=False)


def _refuse_hundreds(record: Any) -> None:
    if int(record.body) % 100 == 0:
        raise ValueError(record.body)


def partial(event: Event, context: Any) -> Any:
    return process_partial_response(event, _refuse_hundreds, processor, context)


def misbehave(event: Event, context: Any) -> None:
    body = event["Records"][0]["body"]
    if body == "exit":
        os._exit(1)
    if body == "hang":
        time.sleep(60)
    raise ValueError("no such customer")


def parse_any(event: Event, context: Any) -> None:
    record = event["Records"][0]
    if "Sns" in record:
        text = parse(event, SnsModel).Records[0].Sns.Message
    elif "kinesis" in record:
        text = parse(event, KinesisDataStreamModel).Records[0].kinesis.data
    else:
        text = parse(event, SqsModel).Records[0].body
    print("parsed", text, flush=True)
