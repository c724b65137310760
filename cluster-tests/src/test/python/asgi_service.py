"""A service of ClientHostsTest, with FastAPI. It moves what it has stored on to QUEUE-done, under idempotency keys."""

import asyncio
import os
from contextlib import asynccontextmanager

import sluice.aio
from fastapi import FastAPI, Request

QUEUE = os.environ["QUEUE"]
client = sluice.aio.Client()
sender, done = sluice.aio.Sender(client, QUEUE), sluice.aio.Sender(client, f"{QUEUE}-done")


async def move_on(message):
    await done.send(message.body, idempotency_key=message.message_id)


@asynccontextmanager
async def lifespan(_):
    worker = sluice.aio.Worker(client, QUEUE, concurrency=8)
    async with client, sender, done, asyncio.TaskGroup() as tasks:
        tasks.create_task(worker.run(move_on))
        yield
        worker.stop()


app = FastAPI(lifespan=lifespan)


@app.post("/")
async def post(request: Request):
    await sender.send((await request.body()).decode())
