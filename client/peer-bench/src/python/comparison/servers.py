"""Starts and stops the products, on loopback only."""

import os
import signal
import socket
import subprocess
import time
from collections.abc import Callable
from contextlib import suppress
from pathlib import Path
from shutil import rmtree
from typing import Self

HOST = "127.0.0.1"
NODES = range(3)
START_SECONDS_MAX = 180


class Failure(Exception):
    """A product did not start, or a run lost or changed a message."""


def run(*command: str | Path, **variables: str) -> str:
    done = subprocess.run(command, capture_output=True, text=True, env=os.environ | variables)
    if done.returncode != 0:
        raise Failure(f"{' '.join(map(str, command))} failed:\n{done.stdout[-1000:]}\n{done.stderr[-2000:]}")
    return done.stdout


def listens(port: int) -> bool:
    with socket.socket() as probe:
        return probe.connect_ex((HOST, port)) == 0


class Server:
    """The processes of one product. They run within a `with` block, and their data is deleted afterwards."""

    def __init__(self, name: str, port: int, work: Path) -> None:
        self.name = name
        self.port = port
        self.folder = work / name.replace(" ", "-")
        self.processes: list[subprocess.Popen[bytes]] = []

    def start(self) -> None:
        raise NotImplementedError

    def __enter__(self) -> Self:
        if listens(self.port):
            raise Failure(f"port {self.port} for {self.name} is taken")
        self.folder.mkdir()
        try:
            self.start()
        except BaseException:
            self.stop()
            raise
        return self

    def __exit__(self, *exception: object) -> None:
        self.stop()
        rmtree(self.folder, ignore_errors=True)

    def stop(self) -> None:
        for pid in self.cpu_by_process():
            with suppress(ProcessLookupError):
                os.kill(pid, signal.SIGKILL)
        for process in self.processes:
            process.wait()
        self.processes.clear()

    def launch(self, *command: str | Path, **variables: str) -> None:
        with (self.folder / "log").open("ab") as log:
            process = subprocess.Popen(
                command, stdin=subprocess.DEVNULL, stdout=log, stderr=log, env=os.environ | variables, cwd=self.folder
            )
        self.processes.append(process)

    def log(self) -> str:
        return (self.folder / "log").read_text(errors="replace")

    def wait_until(self, ready: Callable[[], bool]) -> None:
        deadline = time.monotonic() + START_SECONDS_MAX
        while not ready():
            if time.monotonic() > deadline or any(process.poll() is not None for process in self.processes):
                raise Failure(f"{self.name} did not start:\n{self.log()[-2000:]}")
            time.sleep(0.2)

    def pids(self) -> list[int]:
        return [process.pid for process in self.processes if process.returncode is None]

    def cpu_by_process(self) -> dict[int, float]:
        """The CPU-seconds of each process, and of the processes that those have started."""
        stats = {}
        for file in Path("/proc").glob("[0-9]*/stat"):
            with suppress(OSError):
                stats[int(file.parent.name)] = file.read_text().rpartition(")")[2].split()
        family = [pid for pid in self.pids() if pid in stats]
        for parent in family:
            family.extend(pid for pid, fields in stats.items() if int(fields[1]) == parent)
        return {pid: (int(stats[pid][11]) + int(stats[pid][12])) / os.sysconf("SC_CLK_TCK") for pid in family}

    def cpu_seconds(self) -> float:
        return sum(self.cpu_by_process().values())

    def resident_megabytes(self) -> float:
        """Of all its processes together."""
        pages = 0
        for pid in self.cpu_by_process():
            with suppress(OSError):
                pages += int(Path(f"/proc/{pid}/statm").read_text().split()[1])
        return pages * os.sysconf("SC_PAGE_SIZE") / 2**20


class Sluice(Server):
    """`port` is the first node's port for AWS's protocols."""

    def __init__(self, name: str, port: int, work: Path, root: Path) -> None:
        super().__init__(name, port, work)
        self.root = root

    def cli(self, *arguments: str) -> str:
        as_in_production = "-XX:TieredStopAtLevel=4 " + os.environ.get("SLUICE_JVM_OPTS", "")
        return run(self.root / "deploy/sluice", "--data", self.folder, *arguments, SLUICE_JVM_OPTS=as_in_production)

    def start(self) -> None:
        self.cli("up", "--port", str(self.port - 1))

    def stop(self) -> None:
        self.cli("down")

    def pids(self) -> list[int]:
        return [int(file.read_text()) for file in self.folder.glob("n*/pid")]


class RabbitMq(Server):
    def start(self) -> None:
        mapper = {"ERL_EPMD_PORT": str(self.port + 9), "ERL_EPMD_ADDRESS": HOST}
        self.launch("epmd", **mapper)
        cookie = self.folder / ".erlang.cookie"
        cookie.touch(0o600)
        cookie.write_text(os.urandom(16).hex())
        (self.folder / "plugins").write_text("[].")
        shared = [f"cluster_formation.classic_config.nodes.{node} = node{node}@localhost" for node in NODES]
        shared += [f"distribution.listener.interface = {HOST}"]
        for node in NODES:
            settings = self.folder / f"{node}.conf"
            settings.write_text("\n".join([*shared, f"listeners.tcp.default = {HOST}:{self.port + node}", ""]))
            self.launch(
                "rabbitmq-server",
                HOME=str(self.folder),
                RABBITMQ_CONFIG_FILE=str(settings),
                RABBITMQ_DIST_PORT=str(self.port + 3 + node),
                RABBITMQ_ENABLED_PLUGINS_FILE=str(self.folder / "plugins"),
                RABBITMQ_LOGS="-",
                RABBITMQ_LOG_BASE=str(self.folder),
                RABBITMQ_MNESIA_BASE=str(self.folder),
                RABBITMQ_NODENAME=f"node{node}@localhost",
                **mapper,
            )
        self.wait_until(lambda: self.log().count("Server startup complete") == len(NODES))
        self.wait_until(lambda: all(f"node node{node}@localhost up" in self.log() for node in NODES))


class Nats(Server):
    def __init__(self, name: str, port: int, work: Path, syncs_each_write: bool) -> None:
        super().__init__(name, port, work)
        self.settings = "jetstream { sync_interval: always }" if syncs_each_write else "jetstream {}"

    def start(self) -> None:
        (self.folder / "settings").write_text(self.settings + "\n")
        routes = [f"nats://{HOST}:{self.port + 3 + node}" for node in NODES]
        for node in NODES:
            own = f"--name n{node} --addr {HOST} --port {self.port + node} --jetstream --store_dir {node}"
            cluster = f"--cluster_name comparison --cluster {routes[node]} --routes {','.join(routes)}"
            self.launch("nats-server", "--config", "settings", *own.split(), *cluster.split())
        self.wait_until(lambda: self.log().count("metadata leader") >= len(NODES))


class JavaServer(Server):
    def __init__(self, name: str, port: int, work: Path, jars: Path) -> None:
        super().__init__(name, port, work)
        self.java = ["java", "-Xmx1g", "-cp", f"{jars.resolve()}/*"]


class ElasticMq(JavaServer):
    def start(self) -> None:
        settings = f"-Drest-sqs.bind-hostname={HOST} -Drest-sqs.bind-port={self.port} -Drest-stats.enabled=false"
        self.launch(*self.java, *settings.split(), "org.elasticmq.server.Main")
        self.wait_until(lambda: listens(self.port))


class Kafka(JavaServer):
    CLUSTER_ID = "c2x1aWNlLWNvbXBhcmlzbw"

    def start(self) -> None:
        for node in NODES:
            settings = {
                "node.id": node,
                "process.roles": "broker,controller",
                "listeners": f"PLAINTEXT://{HOST}:{self.port + node},CONTROLLER://{HOST}:{self.port + 3 + node}",
                "controller.listener.names": "CONTROLLER",
                "controller.quorum.voters": ",".join(f"{each}@{HOST}:{self.port + 3 + each}" for each in NODES),
                "log.dirs": self.folder / str(node),
            }
            file = self.folder / f"{node}.properties"
            file.write_text("".join(f"{key}={value}\n" for key, value in settings.items()))
            run(*self.java, "kafka.tools.StorageTool", "format", "--cluster-id", self.CLUSTER_ID, "--config", file)
            self.launch(*self.java, "kafka.Kafka", file)
        self.wait_until(lambda: all(listens(self.port + node) for node in NODES))
