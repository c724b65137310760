"""A real etcd, kube-apiserver and kube-controller-manager, in a network namespace without a route to the outside."""

import json
import os
import secrets
import ssl
import subprocess
import time
import urllib.request
from collections.abc import Callable
from pathlib import Path
from typing import Any, TypeVar

ISSUER = "https://kubernetes.default.svc.cluster.local"
PODS = "/api/v1/namespaces/default/pods"
CONTROLLERS = "statefulset,serviceaccount,root-ca-cert-publisher,garbagecollector,job,pvc-protection"

T = TypeVar("T")


def run(*words: object, **options: Any) -> str:
    """The output of a command, which must succeed."""
    done = subprocess.run(list(map(str, words)), capture_output=True, text=True, **options)
    if done.returncode:
        raise RuntimeError(f"{words[:6]} ends with {done.returncode}: {done.stdout}{done.stderr}")
    return done.stdout


def wait_for(what: str, condition: Callable[[], T], seconds: float = 300) -> T:
    """Polls until the result is true. Failures to ask count as not yet."""
    deadline, failure = time.monotonic() + seconds, None
    while time.monotonic() < deadline:
        try:
            if result := condition():
                return result
        except (OSError, RuntimeError) as error:
            failure = error
        time.sleep(0.5)
    raise AssertionError(f"waited in vain for {what}; last failure: {failure}")


class ControlPlane:
    def __init__(self, folder: Path) -> None:
        self.folder, self.signing_keys = folder, list[Path]()
        self._token, self._certificate = secrets.token_hex(), folder / "apiserver.crt"
        certify(folder / "apiserver", "IP:127.0.0.1,DNS:kubernetes.default.svc")
        self._tls = ssl.create_default_context(cafile=self._certificate)
        (folder / "tokens.csv").write_text(f"{self._token},admin,admin,system:masters\n")
        self._start("etcd", f"--data-dir={folder}/etcd")
        self._start_api_server()

        os.environ["KUBECONFIG"] = f"{folder}/kubeconfig"
        server = ["--server=https://127.0.0.1", f"--certificate-authority={self._certificate}"]
        run("kubectl", "config", "set-cluster", "test", *server)
        run("kubectl", "config", "set-credentials", "admin", f"--token={self._token}")
        run("kubectl", "config", "set-context", "test", "--cluster=test", "--user=admin")
        run("kubectl", "config", "use-context", "test")
        self._start(
            "kube-controller-manager",
            *(f"--kubeconfig={folder}/kubeconfig", f"--root-ca-file={self._certificate}", "--secure-port=0"),
            *(f"--controllers={CONTROLLERS}", "--leader-elect=false"),
        )
        wait_for("the controllers", lambda: self.call("GET", "/api/v1/namespaces/default/serviceaccounts/default"))

    def call(self, method: str, path: str, body: object = None) -> Any:
        kind = "application/merge-patch+json" if method == "PATCH" else "application/json"
        headers = {"Authorization": f"Bearer {self._token}", "Content-Type": kind}
        data = None if body is None else json.dumps(body).encode()
        request = urllib.request.Request("https://127.0.0.1" + path, data, headers, method=method)
        with urllib.request.urlopen(request, context=self._tls, timeout=30) as response:
            return json.load(response) if "json" in response.headers["Content-Type"] else response.read().decode()

    def issue_token(self, account: str, audience: str | None) -> str:
        request = {"spec": {"audiences": [audience] if audience else None}}
        path = f"/api/v1/namespaces/default/serviceaccounts/{account}/token"
        return self.call("POST", path, request)["status"]["token"]

    def rotate_signing_key(self) -> None:
        """New tokens get a new key, and the old one stays valid."""
        self._api_server.kill()
        self._api_server.wait()
        self._start_api_server()

    def _start_api_server(self) -> None:
        self.signing_keys.append(self.folder / f"signing-{len(self.signing_keys)}.key")
        run("openssl", "genrsa", "-out", self.signing_keys[-1], 2048)
        self._api_server = self._start(
            "kube-apiserver",
            *("--etcd-servers=http://127.0.0.1:2379", "--secure-port=443", "--advertise-address=10.99.0.1"),
            *(f"--tls-cert-file={self._certificate}", f"--tls-private-key-file={self.folder}/apiserver.key"),
            *(f"--token-auth-file={self.folder}/tokens.csv", "--authorization-mode=RBAC"),
            *(f"--service-account-issuer={ISSUER}", f"--service-account-signing-key-file={self.signing_keys[-1]}"),
            *(f"--service-account-key-file={key}" for key in self.signing_keys),
            *("--service-cluster-ip-range=10.98.0.0/24", "--watch-cache=false"),
        )
        wait_for("the API server", lambda: self.call("GET", "/readyz") == "ok")

    def _start(self, *words: str) -> subprocess.Popen:
        return subprocess.Popen(words, stdout=(self.folder / f"{words[0]}.log").open("a"), stderr=subprocess.STDOUT)


def certify(stem: Path, names: str) -> None:
    """Writes STEM.key, and STEM.crt as its own authority."""
    key = ["-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-256", "-nodes", "-keyout", f"{stem}.key"]
    subject = ["-subj", f"/CN={stem.name}", "-addext", f"subjectAltName={names}"]
    run("openssl", "req", "-x509", *key, *subject, "-out", f"{stem}.crt")
