"""Broadcasts tasks through SNS to two Celery workers, each of which must run all: celery_fanout.py HOST:PORT."""

import os
import subprocess
import sys
import threading

from celery import Celery, signals
from kombu.common import Broadcast

TASKS = 5
SECONDS_MAX = 120

app = Celery("fanout", broker=f"sqs://{sys.argv[1]}")
app.conf.update(
    broker_transport_options={"supports_fanout": True, "is_secure": False, "wait_time_seconds": 1},
    task_queues=(Broadcast("everybody"),),
    task_routes={"note": {"queue": "everybody", "exchange": "everybody"}},
    worker_enable_remote_control=False,
)


@app.task(name="note")
def note(number):
    os.write(1, f"ran {number}\n".encode())


@signals.worker_ready.connect
def ready(**_):
    os.write(1, b"ready\n")


def main():
    command = [sys.executable, __file__, sys.argv[1], "--quiet", "worker", "--pool=solo"]
    command += ["--without-mingle", "--without-gossip", "--without-heartbeat"]
    workers = [subprocess.Popen(command, stdout=subprocess.PIPE, text=True) for _ in range(2)]

    def stop():
        for worker in workers:
            worker.kill()

    deadline = threading.Timer(SECONDS_MAX, stop)
    deadline.start()
    try:
        assert all("ready\n" in worker.stdout for worker in workers), "a worker did not start"
        for number in range(TASKS):
            # Kombu publishes to SNS only if this process has declared the exchange.
            note.apply_async((number,), declare=[app.conf.task_queues[0].exchange])
        for worker in workers:
            ran = sorted(worker.stdout.readline() for _ in range(TASKS))
            assert ran == [f"ran {number}\n" for number in range(TASKS)], ran
        print(f"both workers ran {TASKS} tasks")
    finally:
        deadline.cancel()
        stop()


if __name__ == "__main__":
    if len(sys.argv) > 2:
        app.worker_main(sys.argv[2:])
    else:
        main()
