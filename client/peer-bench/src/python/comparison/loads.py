"""Loads through each product's own client. All of them account for every message."""

import json
import resource
import time
from collections.abc import Callable
from dataclasses import dataclass
from pathlib import Path

from .servers import HOST, NODES, Server, Sluice, run

ROOT = Path(__file__).resolve().parents[5]
BROKER_JAR = ROOT / "client/peer-bench/target/sluice-peer-bench.jar"
CLIENT_WARMUP_SECONDS = 5
CLIENT_HEAP = (
    "-Xms1g -Xmx1g -XX:-UseG1GC -XX:+UseParallelGC -XX:NewRatio=1 -XX:InitialTenuringThreshold=1 -XX:+AlwaysPreTouch"
)


@dataclass(frozen=True)
class Result:
    """`cpu_micros` is what all server processes together used for each message."""

    value: float
    cpu_micros: float | None = None


Load = Callable[[Server, int], Result]


@dataclass(frozen=True)
class Bench:
    """Measures messages received a second, or with `latency` the 99th percentile from send to receiver."""

    sluice: str
    others: str = ""
    latency: bool = False
    warmup: int = CLIENT_WARMUP_SECONDS
    backlog: int = 0

    def __call__(self, server: Server, seconds: int) -> Result:
        span = ["--warmup", str(self.warmup), "--secs", str(seconds)]
        span += ["--backlog", str(self.backlog)] if self.backlog else []
        before = server.cpu_seconds()
        if isinstance(server, Sluice):
            output = server.cli("bench", *self.sluice.split(), *span, "--verify", "-o", "json")
        else:
            jars = f"{ROOT}/client/cli/target/sluice-cli.jar:{BROKER_JAR}:{BROKER_JAR.parent}/lib/*"
            java = ["java", f"@{ROOT}/deploy/launcher/node.options", *CLIENT_HEAP.split(), "-cp", jars]
            target = [type(server).__name__.upper(), f"{HOST}:{server.port}"]
            output = run(*java, "io.sluice.peers.BrokerBench", *target, *self.others.split(), *span)
        report = json.loads(output[output.index("{") :])
        millis = report.get("e2e_ms") or report["end_to_end_ms"]
        readers = round(report.get("received", report["acknowledged"]) / report["acknowledged"])
        cpu_micros = 1e6 * (server.cpu_seconds() - before) / (report["acknowledged"] + self.backlog)
        return Result(millis["p99"] if self.latency else report["received_per_s"] / readers, cpu_micros)


def idle_percent(servers: list[Server], seconds: int) -> list[Result]:
    """Of one core, for each node."""
    before = [server.cpu_seconds() for server in servers]
    time.sleep(seconds)
    used = [server.cpu_seconds() - earlier for server, earlier in zip(servers, before, strict=True)]
    return [Result(100 * cpu / seconds / len(NODES)) for cpu in used]


def command_cpu_seconds(server: Server, seconds: int) -> Result:
    assert isinstance(server, Sluice)
    server.cli("queue", "create", "command")
    before = resource.getrusage(resource.RUSAGE_CHILDREN)
    server.cli("send", "command", "hello")
    after = resource.getrusage(resource.RUSAGE_CHILDREN)
    return Result(after.ru_utime + after.ru_stime - before.ru_utime - before.ru_stime)
