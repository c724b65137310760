"""A pod's network namespace and volumes, in which commands run as in a container of the image."""

import base64
import json
import shlex
import subprocess
from pathlib import Path
from typing import Any

from control_plane import ControlPlane, run

NAMESPACE = "/api/v1/namespaces/default"


class Sandbox:
    def __init__(self, api: ControlPlane, bundle: Path, pod: Any, number: int) -> None:
        self.address = f"10.99.0.{number}"
        self._api, self._pod, self._link = api, pod, f"pod{number}"
        self._root, self._image = bundle / "rootfs", json.loads((bundle / "config.json").read_text())["process"]
        self._volumes = {volume["name"]: self._create_volume(volume) for volume in pod["spec"]["volumes"]}
        holder = ["unshare", "--net", "sh", "-c", "echo; exec sleep infinity"]
        self._holder = subprocess.Popen(holder, stdout=subprocess.PIPE)
        self._holder.stdout.readline()
        self._enter = ["nsenter", "--target", str(self._holder.pid), "--net"]
        run("ip", "link", "add", self._link, "type", "veth", "peer", "name", "eth0", "netns", self._holder.pid)
        run("ip", "link", "set", self._link, "master", "pods", "up")
        inside = f"ip link set lo up; ip address add {self.address}/24 dev eth0; ip link set eth0 up"
        run(*self._enter, "sh", "-ec", inside)

    def command(self, container: Any, words: list[str] | None = None) -> list[str]:
        """Runs the container's own command, or these words, as process 1 on a read-only root."""
        words = words or container.get("command", self._image["args"]) + container.get("args", [])
        mounts = {mount["mountPath"]: self._volumes[mount["name"]] for mount in container["volumeMounts"]}
        for path in "/dev", *mounts:
            (self._root / path[1:]).mkdir(parents=True, exist_ok=True)
        released_node = self._root.parent / f"node-{container['image'].rpartition(':')[2]}"
        if released_node.exists():  # today's image, with the node of the release that the tag names
            mounts["/opt/sluice/lib/node"] = released_node
        user = self._pod["spec"]["securityContext"]["runAsUser"]
        variables = self._image["env"] + [f"{one['name']}={self._value(one)}" for one in container.get("env", [])]
        script = [
            f"mount -o bind,ro {self._root} {self._root}; cd {self._root}",
            "mount -t proc proc proc; mount --rbind /dev dev; mount --bind /etc/hosts etc/hosts",
            *(f"mount --bind {source} .{path}" for path, source in mounts.items()),
            f"exec chroot --userspec={user}:{user} . env -i {shlex.join(variables + words)}",
        ]
        return [*self._enter, "unshare", "--mount", "--pid", "--fork", "sh", "-ec", "\n".join(script)]

    def refresh_config_maps(self) -> None:
        for volume in self._pod["spec"]["volumes"]:
            if "configMap" in volume:
                self._fill(self._volumes[volume["name"]], volume)

    def close(self) -> None:
        run("ip", "link", "delete", self._link)
        self._holder.kill()

    def _value(self, variable: Any) -> str:
        if "valueFrom" not in variable:
            return variable.get("value", "")
        fields = {"metadata.name": self._pod["metadata"]["name"], "spec.nodeName": self._pod["spec"]["nodeName"]}
        return fields.get(variable["valueFrom"]["fieldRef"]["fieldPath"], "")

    def _create_volume(self, volume: Any) -> Path:
        folder = self._api.folder / "volumes" / self._pod["metadata"]["uid"] / volume["name"]
        if claim := volume.get("persistentVolumeClaim"):
            claimed = self._api.call("GET", f"{NAMESPACE}/persistentvolumeclaims/{claim['claimName']}")
            folder = self._api.folder / "volumes" / claimed["metadata"]["uid"]
            (folder / "lost+found").mkdir(0o700, parents=True, exist_ok=True)
        run("install", "-d", "-m", "2775", "-g", self._pod["spec"]["securityContext"]["fsGroup"], folder)
        for source in volume.get("projected", {}).get("sources", [volume]):
            self._fill(folder, source)
        return folder

    def _fill(self, folder: Path, source: Any) -> None:
        files = {}
        if "configMap" in source:
            files = self._api.call("GET", f"{NAMESPACE}/configmaps/{source['configMap']['name']}")["data"]
        elif "secret" in source:
            secret = self._api.call("GET", f"{NAMESPACE}/secrets/{source['secret']['secretName']}")
            files = {name: base64.b64decode(text).decode() for name, text in secret["data"].items()}
        elif "serviceAccountToken" in source:
            token = self._api.issue_token(self._pod["spec"]["serviceAccountName"], None)
            files = {source["serviceAccountToken"]["path"]: token}
        for name, text in files.items():
            if not (folder / name).exists() or (folder / name).read_text() != text:
                (folder / "..new").write_text(text)
                (folder / "..new").rename(folder / name)
