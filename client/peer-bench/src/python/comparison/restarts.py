"""What callers notice when nodes of Sluice restart or die under a steady load."""

import json
import time
from concurrent.futures import ThreadPoolExecutor
from typing import Any

from .loads import Result
from .servers import NODES, Failure, Server, Sluice

LOAD = "bench queue --senders 2 --receivers 2 --inflight 512 --rate 1000 --verify -o json"
CLIENT_WARMUP_SECONDS = 20
ROLLING_SECONDS = 110
PAUSE_SECONDS = 8


def bench(server: Server, seconds: int, *more: str) -> Any:
    assert isinstance(server, Sluice)
    output = server.cli(*LOAD.split(), "--warmup", str(CLIENT_WARMUP_SECONDS), "--secs", str(seconds), *more)
    report = json.loads(output[output.index("{") :])
    if report["failed"]:
        raise Failure(f"{server.name} failed {report['failed']} messages")
    return report


def steady(server: Server, seconds: int) -> Result:
    return Result(bench(server, seconds)["e2e_ms"]["p99"])


def rolling(server: Server) -> Result:
    """Restarts each node a few seconds after the one before is ready."""
    assert isinstance(server, Sluice)
    with ThreadPoolExecutor(1) as background:
        load = background.submit(bench, server, ROLLING_SECONDS)
        time.sleep(CLIENT_WARMUP_SECONDS)
        for node in NODES:
            time.sleep(PAUSE_SECONDS)
            server.cli("restart", str(node + 1))
        if load.done():
            raise Failure(f"the restarts of {server.name} outlasted the load")
        return Result(load.result()["e2e_ms"]["p99"])


def leader_killed(server: Server, seconds: int) -> Result:
    """The longest time without service, in milliseconds."""
    return Result(bench(server, seconds, "--kill-leader")["longest_stall_ms"])
