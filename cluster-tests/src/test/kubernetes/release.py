"""An installation of the chart, as its operator handles it."""

import json
from pathlib import Path
from typing import Any

from control_plane import ControlPlane, run, wait_for
from kubelet import Kubelet


class Release:
    def __init__(self, api: ControlPlane, kubelet: Kubelet, name: str) -> None:
        self.api, self.kubelet, self.name = api, kubelet, name

    def helm(self, verb: str, chart: Path, values: object, *options: str) -> None:
        run("helm", "lint", "--strict", chart)
        run("helm", verb, self.name, chart, "--values", "-", *options, input=json.dumps(values))

    def await_rollout(self) -> None:
        def done() -> bool:
            found = self.api.call("GET", f"/apis/apps/v1/namespaces/default/statefulsets/{self.name}")
            counts = {found["status"].get(count, 0) for count in ("replicas", "updatedReplicas", "availableReplicas")}
            current = found["status"].get("observedGeneration") == found["metadata"]["generation"]
            return current and counts == {found["spec"]["replicas"]}

        wait_for("the rollout", done, 900)

    def await_job(self, job: str) -> None:
        def status() -> Any:
            return self.api.call("GET", f"/apis/batch/v1/namespaces/default/jobs/{job}")["status"]

        wait_for(f"the job {job}", lambda: status().get("succeeded") or status().get("failed"))
        assert status().get("succeeded"), f"the job {job} has failed"

    def sluice(self, *words: str, credentials: str = "") -> str:
        """The command line in the first pod, by default with the root key."""
        pod = self.kubelet.pods[f"{self.name}-0"]
        variables = [f"SLUICE_CREDENTIALS={credentials}", "SLUICE_CREDENTIALS_FILE=/run/sluice/keys/root.key"]
        variables.append(f"SLUICE_ENDPOINTS={self.host(0)}:4565")
        if any(volume.get("secret", {}).get("secretName") == "tls" for volume in pod.spec["volumes"]):
            files = {"CERT": "tls.crt", "KEY": "tls.key"}
            variables += [f"SLUICE_TLS_{name}=/run/sluice/tls/{file}" for name, file in files.items()]
        return pod.execute("env", *variables, "sluice", *words)

    def members(self) -> dict[str, str]:
        nodes = json.loads(self.sluice("node", "list", "-o", "json"))["nodes"]
        return {node["node_id"]: node["state"] for node in nodes}

    def host(self, number: int) -> str:
        return f"{self.name}-{number}.{self.name}-peers.default.svc.cluster.local"
