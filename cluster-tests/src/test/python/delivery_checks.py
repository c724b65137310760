"""What the programs about deliveries and queues on streams share."""

import time

import botocore.exceptions


def refused(text, operation, **parameters):
    try:
        answer = operation(**parameters)
    except botocore.exceptions.ClientError as error:
        answer = error
    assert isinstance(answer, Exception) and text in str(answer), answer


def eventually(read, expected):
    deadline = time.monotonic() + 90
    while (found := read()) != expected:
        assert time.monotonic() < deadline, f"{found} instead of {expected}"
        time.sleep(0.2)


def on_demand_stream(kinesis, name):
    kinesis.create_stream(StreamName=name, StreamModeDetails={"StreamMode": "ON_DEMAND"})
    return kinesis.describe_stream_summary(StreamName=name)["StreamDescriptionSummary"]["StreamARN"]


def put_records(kinesis, stream, data):
    for start in range(0, len(data), 500):
        records = [{"Data": one, "PartitionKey": f"k{start + i}"} for i, one in enumerate(data[start : start + 500])]
        assert kinesis.put_records(StreamARN=stream, Records=records)["FailedRecordCount"] == 0
