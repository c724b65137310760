"""Measures Sluice beside other products in alternating turns, on Linux.

RabbitMQ and NATS take part if rabbitmq-server and nats-server are on the PATH. Single calls need wrk.
"""

import argparse
import sys
import time
from collections.abc import Sequence
from contextlib import ExitStack
from dataclasses import replace
from pathlib import Path
from shutil import which
from tempfile import TemporaryDirectory

from . import restarts, single_calls
from .loads import BROKER_JAR, ROOT, Bench, Load, Result, command_cpu_seconds, idle_percent
from .report import Phase, Report
from .servers import NODES, ElasticMq, Failure, Kafka, Nats, RabbitMq, Server, Sluice, run

FIRST_SECONDS = 10
# A rate is level when so many turns in a row have not beaten the best before them by this factor.
LEVEL_TURNS = 2
LEVEL_FACTOR = 1.05
PARTS = ["queues", "topics", "streams", "restarts", "calls"]
# Each product has 512 sends in flight, and two consumers that may hold 1,024 messages each.
QUEUE = Bench("queue --senders 2 --receivers 2 --inflight 512 --consume", "--senders 8 --batch 64")
PACED = Bench(f"{QUEUE.sluice} --single --rate 1000", "--senders 32 --batch 1 --rate 1000", latency=True, warmup=10)
STREAM = Bench("stream --readers 2 --senders 56 --poll-ms 500", "--senders 110 --batch 500")


def is_level(rates: Sequence[float]) -> bool:
    return len(rates) > LEVEL_TURNS and max(rates[-LEVEL_TURNS:]) <= LEVEL_FACTOR * max(rates[:-LEVEL_TURNS])


class Comparison:
    def __init__(self, options: argparse.Namespace, work: Path) -> None:
        self.options = options
        self.work = work
        self.report = Report()
        self.sluice = Sluice("Sluice", 21001, work, ROOT)
        self.builds: list[Server] = [self.sluice]
        if options.baseline:
            self.builds.append(Sluice("baseline", 21101, work, options.baseline.resolve()))

    def run(self) -> None:
        with ExitStack() as running:
            on_one_cluster = (self.queues, self.topics, self.streams, self.restarts)
            parts = [part for part in on_one_cluster if part.__name__ in self.options.only]
            for build in self.builds if parts else []:
                self.start_for_queues(running, build)
            for part in parts:
                part()
        if "calls" in self.options.only:
            self.calls()

    def start_for_queues(self, running: ExitStack, server: Server) -> Server:
        began = time.monotonic()
        running.enter_context(server)
        self.report.add("seconds from the start until then", server.name, Result(time.monotonic() - began), Phase.COLD)
        cpu = Result(server.cpu_seconds() / len(NODES))
        self.report.add("CPU-seconds of a node until then", server.name, cpu, Phase.COLD)
        self.memory("then", [server], Phase.COLD)
        self.first("queue, batches", replace(QUEUE, warmup=0), server)
        self.warm(QUEUE, [server])
        return server

    def memory(self, when: str, servers: Sequence[Server], phase: Phase = Phase.WARM) -> None:
        for server in servers:
            resident = Result(server.resident_megabytes() / len(NODES))
            self.report.add(f"resident MB of a node {when}", server.name, resident, phase)

    def first(self, name: str, load: Load, server: Server) -> None:
        row = f"{name}, first {FIRST_SECONDS} s: messages/s"
        self.report.add(row, server.name, load(server, FIRST_SECONDS), Phase.COLD)

    def warm(self, load: Load, servers: Sequence[Server]) -> None:
        """Loads each product until its rate is level."""
        for server in servers:
            rates: list[float] = []
            deadline = time.monotonic() + self.options.warmup
            while not is_level(rates) and time.monotonic() < deadline:
                rates.append(load(server, self.options.secs).value)
                print(f"warming up {server.name}: {rates[-1]:,.0f}/s", file=sys.stderr, flush=True)
            if not is_level(rates):
                self.report.notes.append(f"A rate of {server.name} was not level yet; raise --warmup.\n")

    def turns(self, servers: Sequence[Server], row: str, load: Load) -> None:
        for _ in range(self.options.turns):
            for server in servers:
                self.report.add(row, server.name, load(server, self.options.secs))

    def queues(self) -> None:
        peers = [
            ("rabbitmq-server", RabbitMq("RabbitMQ", 21200, self.work)),
            ("nats-server", Nats("NATS", 21300, self.work, syncs_each_write=False)),
            ("nats-server", Nats("NATS synced", 21350, self.work, syncs_each_write=True)),
        ]
        with ExitStack() as running:
            installed = [peer for program, peer in peers if which(program)]
            servers = self.builds + [self.start_for_queues(running, peer) for peer in installed]
            self.turns(servers, "queue, batches: messages/s", QUEUE)
            self.memory("after the batches", servers)
            for server in servers:
                PACED(server, self.options.secs)  # its rate is fixed, so one turn warms it up
            self.turns(servers, "1,000 single messages/s: ms to the receiver, 99th percentile", PACED)
            self.turns(self.builds, "`sluice send`: CPU-seconds", command_cpu_seconds)
            for server, result in zip(servers, idle_percent(servers, self.options.secs), strict=True):
                self.report.add("idle node: % of a core", server.name, result)
        behind = replace(QUEUE, backlog=500_000)(self.sluice, self.options.secs)
        self.report.add("queue, batches, over a backlog of 500,000: messages/s", "Sluice", behind)

    def topics(self) -> None:
        self.turns(self.builds, "topic to a queue, signed (default): messages/s", Bench("topic --delivery signed"))
        self.turns([self.sluice], "topic to ten queues, raw: messages/s to each", Bench("topic --queues 10"))

    def streams(self) -> None:
        with ExitStack() as running:
            servers = list(self.builds)
            if self.options.kafka:
                servers.append(running.enter_context(Kafka("Kafka", 21400, self.work, self.options.kafka)))
            self.warm(STREAM, servers)
            self.turns(servers, "stream, batches, two readers: records/s", STREAM)
            self.memory("after the streams", servers)

    def restarts(self) -> None:
        """Comes last, because it leaves the nodes cold."""
        latency = "ms to the receiver, 99th percentile"
        for build in self.builds:
            steady = restarts.steady(build, self.options.secs)
            self.report.add(f"no restart: {latency}", build.name, steady, Phase.RESTART)
            pause = restarts.leader_killed(build, self.options.secs)
            self.report.add("the leader is killed: ms without service", build.name, pause, Phase.RESTART)
            self.report.add(f"each node in turn: {latency}", build.name, restarts.rolling(build), Phase.RESTART)

    def calls(self) -> None:
        jars = self.options.elasticmq
        servers = self.builds + ([ElasticMq("ElasticMQ", 21500, self.work, jars)] if jars else [])
        with ExitStack() as running:
            for server in servers:
                self.first("single SendMessage", single_calls.send, running.enter_context(server))
            self.warm(single_calls.put, self.builds)
            self.warm(single_calls.send, servers)
            for _ in range(self.options.turns):
                for server in servers:
                    self.single_turn(server)
            self.turns(self.builds, "single Publish, signed: messages/s into the queue", single_calls.publish)

    def single_turn(self, server: Server) -> None:
        seconds = self.options.secs
        self.report.add("single SendMessage: messages/s", server.name, single_calls.send(server, seconds))
        if server in self.builds:
            self.report.add("single PutRecord, four shards: records/s", server.name, single_calls.put(server, seconds))


def parse_options() -> argparse.Namespace:
    parser = argparse.ArgumentParser(prog="compare", description=__doc__)
    parser.add_argument("--only", nargs="+", choices=PARTS, default=PARTS)
    parser.add_argument("--turns", type=int, default=3, help="of each product under each load (default: 3)")
    parser.add_argument("--secs", type=int, default=15, help="measured in each turn (default: 15)")
    parser.add_argument("--warmup", type=int, default=300, help="seconds at most until a rate is level (default: 300)")
    parser.add_argument("--kafka", type=Path, metavar="DIR", help="the jars of Kafka 4")
    parser.add_argument("--elasticmq", type=Path, metavar="DIR", help="the jars of ElasticMQ")
    parser.add_argument("--baseline", type=Path, metavar="DIR", help="another source tree of Sluice")
    parser.add_argument("--output", type=Path, default=ROOT / "target", help="for results, and data meanwhile")
    options = parser.parse_args()
    if min(options.turns, options.secs, options.warmup) < 1:
        parser.error("--turns, --secs and --warmup must be at least 1")
    for folder in filter(None, [options.kafka, options.elasticmq, options.baseline]):
        if not folder.is_dir():
            parser.error(f"{folder} is no directory")
    if "calls" in options.only and not which("wrk"):
        parser.error("single calls need wrk: install it, or leave them out with --only")
    return options


def main() -> None:
    options = parse_options()
    if not BROKER_JAR.exists():
        print("building", file=sys.stderr, flush=True)
        run(ROOT / "mvnw", *"-q -Dquick -Dmaven.test.skip -pl node,client/peer-bench -am package".split())
    options.output.mkdir(parents=True, exist_ok=True)
    with TemporaryDirectory(dir=options.output) as work:
        comparison = Comparison(options, Path(work).resolve())
        comparison.run()
    (options.output / "performance.svg").write_text(comparison.report.chart())
    print(comparison.report.tables(), end="")


try:
    main()
except Failure as failure:
    sys.exit(f"compare: {failure}")
