"""The life of a Helm release, by the steps of kubernetes.md: scenario.py PACKAGES OLD_CHART SENDERS

PACKAGES has the chart, and the image unpacked in `bundle`, with the jars of the last release in
`bundle/node-VERSION`. SENDERS is a JSON object of commands. Needs root, and must be process 1 of new network, mount
and process namespaces, so that all it starts ends with it.
"""

import base64
import json
import os
import sys
import time
from pathlib import Path

from control_plane import ControlPlane, certify, run, wait_for
from kubelet import Kubelet
from login import check_login
from release import Release
from traffic import Load, sqs_client, start_service

PACKAGES, OLD_CHART, SENDERS = Path(sys.argv[1]), Path(sys.argv[2]), json.loads(sys.argv[3])
CHART = next(PACKAGES.glob("sluice-chart-*.tgz"))
# Several nodes share the machine.
SMALL_JVM = "-Xmx640m -XX:TieredStopAtLevel=1"
FIRST_VALUES = {"image": {"repository": "sluice"}, "config": {"warmUpMax": "1s"}}
BACKUP = {"schedule": "@daily", "location": "/backups/shop", "claim": "backups"}
BEGAN = time.monotonic()


def passed(what: str) -> None:
    print(f"{time.monotonic() - BEGAN:4.0f} s  {what}", flush=True)


def upgrade(release: Release, **values: object) -> None:
    release.helm("upgrade", CHART, values, "--reuse-values")


def refused(text: str, release: Release, **values: object) -> None:
    try:
        upgrade(release, **values)
    except RuntimeError as error:
        assert text in str(error), error
    else:
        raise AssertionError(f"{values} is accepted")


def all_active(release: Release, count: int) -> bool:
    return release.members() == {f"{release.name}-{number}": "active" for number in range(count)}


def install_upgrade_grow_and_roll(shop: Release) -> None:
    shop.helm("install", OLD_CHART, FIRST_VALUES)
    shop.await_rollout()
    shop.sluice("key", "create", "app", "--credentials", "app:app")
    load = Load()
    passed("the released chart is installed")

    issuers = [{"name": "kubernetes", "sessionMax": "1m"}]
    login = {"serviceAccountLogin": {"enabled": True}, "config": {"access": {"issuers": issuers}}}
    upgrade(shop, zoneFromNode=True, jvmOptions=SMALL_JVM, backup=BACKUP, **login)
    shop.await_rollout()
    shop.sluice("cluster", "finalize")
    refused("tlsSecretName", shop, tlsSecretName="tls")
    refused("backup.location", shop, backup={"location": "/tmp/shop"})
    # The released chart's pods stop while the service still leads calls to them.
    passed("it is upgraded: " + load.finish(tolerated="starting or stopping|Could not connect|Connection was closed"))

    load = Load()
    starts = shop.kubelet.starts
    upgrade(shop, replicas=5)
    shop.await_rollout()
    assert all_active(shop, 5) and shop.kubelet.starts == starts + 2
    assert all(f"zone-{zone}" in shop.sluice("status", "-o", "json") for zone in "abc")
    former = shop.api.call("GET", "/api/v1/namespaces/default/configmaps/shop")
    assert "raftPort" in former["data"]["node.yaml"], "a pod of the released chart could not restart"
    passed("it has grown to five pods in three zones")

    upgrade(shop, podAnnotations={"restarted": "once"})
    shop.await_rollout()
    assert shop.kubelet.starts == starts + 7
    passed("it has rolled to new addresses: " + load.finish())


def replace_a_lost_volume(shop: Release) -> None:
    lost = shop.kubelet.pods["shop-2"]
    run("kubectl", "delete", "pvc", "data-shop-2", "--wait=false")
    run("kubectl", "delete", "pod", "shop-2")
    wait_for("the new pod", lambda: shop.kubelet.pods.get("shop-2", lost) is not lost)
    shop.sluice("node", "replace", "shop-2", "--timeout", "300")
    shop.await_rollout()
    passed("a lost volume is replaced")


def shrink(shop: Release) -> None:
    refused("sluice node remove", shop, replicas=3)
    for node in "shop-4", "shop-3":
        shop.sluice("node", "remove", node, "--timeout", "300")
    upgrade(shop, replicas=3, shrinkTo=3)
    shop.await_rollout()
    run("kubectl", "delete", "pvc", "data-shop-3", "data-shop-4")
    assert all_active(shop, 3)
    passed("it has shrunk to three pods")


def resize(shop: Release) -> None:
    starts = shop.kubelet.starts
    run("kubectl", "delete", "statefulset", "shop", "--cascade=orphan")
    upgrade(shop, storage={"size": "100Gi"})
    shop.await_rollout()
    assert shop.kubelet.starts == starts
    passed("new volumes have another size")


def turn_tls_on(shop: Release) -> None:
    stem = shop.api.folder / "shop"
    certify(stem, ",".join(f"DNS:{shop.host(number)}" for number in range(9)))
    files = {"tls.crt": "crt", "ca.crt": "crt", "tls.key": "key"}
    run("kubectl", "create", "secret", "generic", "tls", *(f"--from-file={n}={stem}.{end}" for n, end in files.items()))
    certificates = {"clientCaFile": "/run/sluice/tls/ca.crt", "clientCertificates": "required"}
    upgrade(shop, tlsSecret="tls", config={"tls": certificates})
    shop.await_rollout()
    assert all(pod.probe("livenessProbe") for pod in shop.kubelet.pods.values())

    refused("shrinkTo=0", shop, replicas=4)
    upgrade(shop, replicas=4, shrinkTo=0)
    shop.await_rollout()
    assert all_active(shop, 4)
    passed("it demands certificates, and grows with them")


def back_up_and_restore(shop: Release) -> None:
    claim = {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}}}
    claims = "/api/v1/namespaces/default/persistentvolumeclaims"
    shop.api.call("POST", claims, {"metadata": {"name": "backups"}, "spec": claim})
    run("kubectl", "create", "job", "now", "--from=cronjob/shop-backup")
    shop.await_job("now")
    run("helm", "uninstall", "shop")

    restored = Release(shop.api, shop.kubelet, "restored")
    values = FIRST_VALUES | {"existingSecret": "shop-keys", "jvmOptions": SMALL_JVM, "backup": {"claim": "backups"}}
    restored.helm("install", CHART, values | {"restore": {"from": BACKUP["location"]}})
    restored.await_job("restored-restore")
    upgrade(restored, restore={"from": ""})
    restored.await_rollout()
    assert "kept through it all" in restored.sluice("receive", "kept", credentials="app:app")
    passed("a backup is restored")
    use_the_charts_certificates(restored)


def use_the_charts_certificates(release: Release) -> None:
    def authority() -> bytes:
        secret = release.api.call("GET", f"/api/v1/namespaces/default/secrets/{release.name}-certificates")
        return base64.b64decode(secret["data"]["ca.crt"])

    trusted = release.api.folder / "ca.crt"
    trusted.write_bytes(authority())
    upgrade(release, backup=BACKUP | {"location": "/backups/restored"})
    assert authority() == trusted.read_bytes()
    sqs_client(f"https://{release.host(1)}:4566", trusted).send_message(QueueUrl="kept", MessageBody="over TLS")
    run("kubectl", "create", "job", "again", f"--from=cronjob/{release.name}-backup")
    release.await_job("again")
    passed("a new release has certificates, which an upgrade keeps")


def main() -> None:
    assert os.getpid() == 1, __doc__
    folder = PACKAGES / "kubernetes"
    folder.mkdir()
    (folder / "hosts").write_text("127.0.0.1 localhost\n")
    run("mount", "--bind", folder / "hosts", "/etc/hosts")
    (PACKAGES / "bundle/rootfs/etc/hosts").touch()
    for step in "link set lo up", "link add pods address 02:00:00:00:00:01 type bridge", "link set pods up":
        run("ip", *step.split())
    run("ip", "address", "add", "10.99.0.1/24", "dev", "pods")
    api = ControlPlane(folder)
    shop = Release(api, Kubelet(api, PACKAGES / "bundle"), "shop")
    start_service(shop.kubelet)

    install_upgrade_grow_and_roll(shop)
    sqs = sqs_client()
    sqs.send_message(QueueUrl=sqs.create_queue(QueueName="kept")["QueueUrl"], MessageBody="kept through it all")
    replace_a_lost_volume(shop)
    shrink(shop)
    passed("service accounts log in: " + check_login(shop, SENDERS))
    resize(shop)
    turn_tls_on(shop)
    back_up_and_restore(shop)
    assert not any("Failed to resolve name" in log.read_text() for log in folder.glob("pod-*.log"))
    print("all held")


main()
