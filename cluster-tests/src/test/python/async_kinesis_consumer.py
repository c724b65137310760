"""Prints the records that async-kinesis reads: async_kinesis_consumer.py ENDPOINT STREAM."""

import asyncio
import json
import sys

from kinesis import Consumer, DynamoDBCheckPointer


async def consume(endpoint: str, stream: str) -> None:
    leases = DynamoDBCheckPointer(name="async", endpoint_url=endpoint, session_timeout=5, heartbeat_frequency=1)
    async with Consumer(stream_name=stream, endpoint_url=endpoint, checkpointer=leases) as consumer:
        while True:
            async for record in consumer:
                print(json.dumps(record), flush=True)


asyncio.run(consume(*sys.argv[1:]))
