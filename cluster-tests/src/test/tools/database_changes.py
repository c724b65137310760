"""Changes rows in PostgreSQL, kills a node halfway, and counts what Debezium brought: DEBEZIUM_FOLDER NODE_PID."""

import contextlib
import json
import os
import shutil
import signal
import socket
import subprocess
import sys
import tempfile
import time
from collections.abc import Callable, Iterator
from pathlib import Path

import boto3

DEPLOY = Path(__file__).resolve().parents[4] / "deploy"
DEBEZIUM, VICTIM = Path(sys.argv[1]), int(sys.argv[2])
ROWS, VERSIONS = 10, 30
STREAM, QUEUE = "store.public.products", "search-index.fifo"
OWNER = "postgres" if os.geteuid() == 0 else None  # PostgreSQL does not run as root
running = contextlib.ExitStack()
servers: list[subprocess.Popen] = []


def free_port() -> int:
    with socket.create_server(("127.0.0.1", 0)) as listener:
        return listener.getsockname()[1]


def start(*command: object, user: str | None = None, **variables: str) -> None:
    server = running.enter_context(subprocess.Popen(list(map(str, command)), user=user, env=os.environ | variables))
    running.callback(server.terminate)
    servers.append(server)


def wait(what: str, done: Callable[[], bool]) -> None:
    deadline = time.monotonic() + 300
    while not done():
        assert time.monotonic() < deadline and all(server.poll() is None for server in servers), what
        time.sleep(0.3)


def sql(statement: str) -> str:
    return subprocess.check_output(["psql", "-Atc", statement], text=True).strip()


def start_database() -> None:
    programs = max(Path("/usr/lib/postgresql").glob("*/bin"))
    subprocess.run([programs / "initdb", "-NU", "store", "-A", "trust", "database"], user=OWNER, check=True)
    start(programs / "postgres", "-D", "database", "-h", "127.0.0.1", "-k", "", "-c", "wal_level=logical", user=OWNER)
    wait("PostgreSQL", lambda: subprocess.call(["pg_isready", "-q"]) == 0)
    sql("CREATE TABLE products (id int PRIMARY KEY, version int)")


def start_debezium() -> None:
    shutil.copytree(DEPLOY / "examples/debezium", "config")
    class_path = f"{DEBEZIUM}/*:config:{DEBEZIUM}/lib/*"
    for sink in "kinesis", "sns":
        start("java", "-XX:TieredStopAtLevel=1", "-cp", class_path, "io.debezium.server.Main", SINK=sink)
    wait("Debezium", lambda: sql("SELECT count(*) FROM pg_stat_replication WHERE state = 'streaming'") == "2")


def from_topic() -> Iterator[list[str]]:
    sqs = boto3.client("sqs")
    while True:
        messages = sqs.receive_message(QueueUrl=QUEUE, MaxNumberOfMessages=10).get("Messages", [])
        for message in messages:
            sqs.delete_message(QueueUrl=QUEUE, ReceiptHandle=message["ReceiptHandle"])
        yield [message["Body"] for message in messages]


def from_stream() -> Iterator[list[str]]:
    kinesis = boto3.client("kinesis")
    oldest = {"StreamName": STREAM, "ShardIteratorType": "TRIM_HORIZON"}
    shards = kinesis.list_shards(StreamName=STREAM)["Shards"]
    iterators = [kinesis.get_shard_iterator(ShardId=one["ShardId"], **oldest)["ShardIterator"] for one in shards]
    while True:
        pages = [kinesis.get_records(ShardIterator=iterator) for iterator in iterators]
        iterators = [page["NextShardIterator"] for page in pages]
        yield [record["Data"].decode() for page in pages for record in page["Records"]]


def check(name: str, batches: Iterator[list[str]]) -> None:
    """Debezium delivers at least once, so the first arrival of each change counts."""
    changes: dict[tuple[int, int], None] = {}

    def has_all() -> bool:
        for change in map(json.loads, next(batches)):
            row = change["after"] or {**change["before"], "version": VERSIONS}
            changes.setdefault((row["id"], row["version"]))
        return len(changes) >= ROWS * (VERSIONS + 1)

    wait(name, has_all)
    for row in range(1, ROWS + 1):
        assert [version for key, version in changes if key == row] == list(range(VERSIONS + 1)), (name, row)
    print(f"{name}: {len(changes)} of {ROWS * (VERSIONS + 1)}, each row in order")


with running:
    os.chdir(running.enter_context(tempfile.TemporaryDirectory()))
    shutil.chown(".", OWNER or os.geteuid())
    balancer = f"127.0.0.1:{free_port()}"
    os.environ.update(PGHOST="127.0.0.1", PGPORT=str(free_port()), PGDATABASE="postgres", PGUSER="store")
    os.environ.update(PGPASSWORD="unused", AWS_ENDPOINT_URL=f"http://{balancer}", QUARKUS_LOG_LEVEL="WARN")
    subprocess.run([DEPLOY / "sluice", "apply", DEPLOY / "examples/debezium/resources.yaml"], check=True)
    start("/usr/sbin/haproxy", "-f", DEPLOY / "examples/haproxy.cfg", LISTEN=balancer)
    start_database()
    start_debezium()

    sql(f"INSERT INTO products SELECT generate_series(1, {ROWS}), 0")
    for version in range(1, VERSIONS):
        sql(f"UPDATE products SET version = {version}")
        if version == VERSIONS // 2:
            records = from_stream()
            wait("the first records", lambda records=records: bool(next(records)))
            os.kill(VICTIM, signal.SIGKILL)
    sql("DELETE FROM products")
    check("topic", from_topic())
    check("stream", from_stream())
