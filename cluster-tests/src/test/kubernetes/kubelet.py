"""Stands in for scheduler, kubelet and DNS: runs the pods that the real controllers create, each at a new address."""

import itertools
import os
import signal
import ssl
import subprocess
import threading
import time
import traceback
import urllib.request
from collections.abc import Callable
from contextlib import suppress
from pathlib import Path
from typing import Any

from control_plane import PODS, ControlPlane, run, wait_for
from sandbox import Sandbox

MACHINES = 6
# As in a real cluster, a service learns late that a pod terminates.
ENDPOINT_DELAY_SECONDS = 2


def in_background(task: Callable[[], None]) -> None:
    """A failure of the stand-in ends the test."""

    def guarded() -> None:
        try:
            task()
        except Exception:
            traceback.print_exc()
            os._exit(1)

    threading.Thread(target=guarded, daemon=True).start()


class Pod:
    def __init__(self, api: ControlPlane, sandbox: Sandbox, described: Any) -> None:
        self.name, self.sandbox, self.spec = described["metadata"]["name"], sandbox, described["spec"]
        self.labels, self.container = described["metadata"]["labels"], self.spec["containers"][0]
        self.serves, self.deleted = False, threading.Event()
        self._api, self._log = api, (api.folder / f"pod-{self.name}.log").open("a")

    def execute(self, *words: str) -> str:
        return run(*self.sandbox.command(self.container, list(words)))

    def signal(self, number: int) -> None:
        with suppress(OSError, ValueError):  # it has ended
            os.kill(int(Path(f"/proc/{self._process.pid}/task/{self._process.pid}/children").read_text()), number)

    def live(self) -> None:
        """Returns when the pod has terminated."""
        for container in self.spec.get("initContainers", []):
            run(*self.sandbox.command(container))
        self._start()
        if self.spec["restartPolicy"] == "Never":
            self._report({"phase": "Failed" if self._process.wait() else "Succeeded"})
            self.deleted.wait()
            return
        self._report_ready(False)
        while not self.deleted.wait(self.container["readinessProbe"]["periodSeconds"]):
            if self._process.poll() is not None:
                self._start()
            with suppress(OSError):
                self.sandbox.refresh_config_maps()
            if (ready := self.probe("readinessProbe")) != self.serves:
                self._report_ready(ready)
        threading.Timer(ENDPOINT_DELAY_SECONDS, lambda: setattr(self, "serves", False)).start()
        if "lifecycle" in self.container:
            self.execute(*self.container["lifecycle"]["preStop"]["exec"]["command"])
        self.signal(signal.SIGTERM)
        self._process.wait(self.spec["terminationGracePeriodSeconds"])

    def probe(self, kind: str) -> bool:
        probe = self.container[kind]
        try:
            if "exec" in probe:
                self.execute(*probe["exec"]["command"])
            else:
                url = f"{probe['httpGet']['scheme']}://{self.sandbox.address}:4566{probe['httpGet']['path']}"
                urllib.request.urlopen(url, timeout=probe["timeoutSeconds"], context=ssl._create_unverified_context())
        except (OSError, RuntimeError):
            return False
        return True

    def _start(self) -> None:
        self._process = subprocess.Popen(self.sandbox.command(self.container), stdout=self._log, stderr=self._log)

    def _report_ready(self, ready: bool) -> None:
        self.serves = ready
        now = time.strftime("%Y-%m-%dT%H:%M:%SZ", time.gmtime())
        condition = {"type": "Ready", "status": str(ready), "lastTransitionTime": now}
        self._report({"phase": "Running", "conditions": [condition]})

    def _report(self, status: object) -> None:
        path = f"{PODS}/{self.name}/status"
        wait_for("a report", lambda: self.deleted.is_set() or self._api.call("PATCH", path, {"status": status}))


class Kubelet:
    def __init__(self, api: ControlPlane, bundle: Path) -> None:
        self.pods: dict[str, Pod] = {}
        self.starts = 0
        self._api, self._bundle, self._addresses = api, bundle, itertools.count(10)
        self._known: dict[str, Pod] = {}
        self._hosts_lock = threading.Lock()
        self._publish_names()
        for number in range(MACHINES):
            labels = {"topology.kubernetes.io/zone": "zone-" + "abc"[number % 3]}
            api.call("POST", "/api/v1/nodes", {"metadata": {"name": f"machine-{number}", "labels": labels}})
        in_background(self._watch)

    def _watch(self) -> None:
        while True:
            for described in wait_for("the pods", lambda: self._api.call("GET", PODS))["items"]:
                self._follow(described)
            time.sleep(0.5)

    def _follow(self, described: Any) -> None:
        metadata = described["metadata"]
        if "nodeName" not in described["spec"]:
            machine = "machine-" + metadata["labels"].get("apps.kubernetes.io/pod-index", "0")
            binding = {"metadata": {"name": metadata["name"]}, "target": {"name": machine}}
            with suppress(OSError):  # deleted meanwhile
                self._api.call("POST", f"{PODS}/{metadata['name']}/binding", binding)
        elif metadata["uid"] not in self._known:
            with suppress(OSError):  # a volume does not exist yet
                pod = Pod(self._api, Sandbox(self._api, self._bundle, described, next(self._addresses)), described)
                self._known[metadata["uid"]] = self.pods[pod.name] = pod
                self.starts += 1
                in_background(lambda: self._run(pod))
        elif "deletionTimestamp" in metadata:
            self._known[metadata["uid"]].deleted.set()

    def _run(self, pod: Pod) -> None:
        self._publish_names()
        pod.live()
        pod.serves = False
        pod.sandbox.close()
        del self.pods[pod.name]
        self._publish_names()
        with suppress(OSError):  # one that has completed is gone already
            self._api.call("DELETE", f"{PODS}/{pod.name}", {"gracePeriodSeconds": 0})

    def _publish_names(self) -> None:
        """Overwrites the file in place, because every pod has mounted it."""
        with self._hosts_lock, open("/etc/hosts", "r+") as hosts:
            lines = [f"127.0.0.1 localhost {os.uname().nodename}", "10.99.0.1 kubernetes.default.svc"]
            for pod in list(self.pods.values()):
                if subdomain := pod.spec.get("subdomain"):
                    lines.append(f"{pod.sandbox.address} {pod.name}.{subdomain}.default.svc.cluster.local")
            hosts.write("\n".join([*lines, " " * 2_000])[:2_000] + "\n")
