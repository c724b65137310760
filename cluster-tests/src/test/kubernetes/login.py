"""AWS's SDKs log in with the tokens of a service account, and bad tokens are refused by name."""

import base64
import json
import os
import re
import signal
import subprocess
import time
from collections import Counter
from pathlib import Path

import boto3
from botocore.config import Config
from botocore.exceptions import ClientError
from control_plane import run, wait_for
from release import Release
from traffic import SERVICE, sqs_client

ROLE = "arn:aws:iam::000000000000:role/worker"
MESSAGES = 1_000
# The sends take longer than the issuer's sessionMax, so every SDK must renew its session.
PAUSE_MILLIS = 70


def check_login(release: Release, senders: dict[str, list[str]]) -> str:
    run("kubectl", "create", "serviceaccount", "worker")
    subject = "system:serviceaccount:default:work*"
    release.sluice("role", "create", "worker", "--issuer", "kubernetes", "--subject", subject)
    rows = catalog_rows(release)
    refuse_bad_tokens(release)
    for _ in range(1_000):
        assert log_in(release.api.folder.joinpath("token").read_text()) == "ok"
    assert catalog_rows(release) == rows

    send_through_changes(release, senders)
    logs = "".join(log.read_text() for log in release.api.folder.glob("pod-*.log"))
    assert not re.search(r"eyJ[\w-]+\.eyJ", logs), "a token is in the logs"
    logins = Counter(re.findall(r"role_session_name=(\w+)", logs))
    assert all(logins[name] > 1 for name in senders), logins
    return f"{MESSAGES} messages of each SDK; log-ins: {dict(logins)}"


def catalog_rows(release: Release) -> set[str]:
    found = set(re.findall(r'"rows": ?(\d+)', release.sluice("compare", "0", "-o", "json")))
    assert found
    return found


STS = boto3.client("sts", "us-east-1", endpoint_url=SERVICE, config=Config(retries={"total_max_attempts": 1}))


def log_in(token: str, role: str = ROLE) -> str:
    try:
        STS.assume_role_with_web_identity(RoleArn=role, RoleSessionName="check", WebIdentityToken=token)
    except ClientError as error:
        return error.response["Error"]["Code"]
    return "ok"


def refuse_bad_tokens(release: Release) -> None:
    api = release.api
    token = api.issue_token("worker", "sluice")
    (api.folder / "token").write_text(token)
    run("openssl", "genrsa", "-out", api.folder / "forger.key", 2048)
    issuers_key = api.signing_keys[0]
    for name, given, expected in [
        ("genuine", token, "ok"),
        ("of the largest size", sign_again(token, issuers_key, padding="x" * 14_000), "ok"),
        ("forged", sign_again(token, api.folder / "forger.key"), "InvalidIdentityToken"),
        ("of another issuer", sign_again(token, issuers_key, iss="https://other.test"), "InvalidIdentityToken"),
        ("for the API server", api.issue_token("worker", None), "InvalidIdentityToken"),
        ("without an expiry", sign_again(token, issuers_key, exp=None), "InvalidIdentityToken"),
        ("expired", sign_again(token, issuers_key, exp=int(time.time()) - 1), "ExpiredTokenException"),
        ("of another subject", api.issue_token("default", "sluice"), "AccessDenied"),
    ]:
        assert (found := log_in(given)) == expected, f"a token {name} gets {found}"
    assert log_in(token, ROLE + "s") == "AccessDenied"


def sign_again(token: str, key: Path, **changes: object) -> str:
    header, claims, _ = token.split(".")
    signed = header + "." + encode(json.dumps(json.loads(base64.urlsafe_b64decode(claims + "==")) | changes).encode())
    signature = subprocess.check_output(["openssl", "dgst", "-sha256", "-sign", key], input=signed.encode())
    return signed + "." + encode(signature)


def encode(data: bytes) -> str:
    return base64.urlsafe_b64encode(data).decode().rstrip("=")


def send_through_changes(release: Release, senders: dict[str, list[str]]) -> None:
    sqs, token_file, running = sqs_client(), release.api.folder / "token", {}
    for name, command in senders.items():
        variables = {"AWS_ENDPOINT_URL": SERVICE, "AWS_ENDPOINT_URL_STS": SERVICE}
        variables |= {"AWS_REGION": "us-east-1", "AWS_DEFAULT_REGION": "us-east-1"}
        variables |= {"AWS_ROLE_ARN": ROLE, "AWS_ROLE_SESSION_NAME": name, "AWS_WEB_IDENTITY_TOKEN_FILE": token_file}
        words = [*command, sqs.create_queue(QueueName=name)["QueueUrl"], str(MESSAGES), str(PAUSE_MILLIS)]
        running[name] = subprocess.Popen(words, env=os.environ | variables)

    def depths() -> list[int]:
        count = "ApproximateNumberOfMessages"
        responses = (sqs.get_queue_attributes(QueueUrl=name, AttributeNames=[count]) for name in senders)
        return [int(response["Attributes"][count]) for response in responses]

    wait_for("the first messages", lambda: min(depths()) > 0)
    release.api.rotate_signing_key()
    token_file.with_suffix(".new").write_text(release.api.issue_token("worker", "sluice"))
    token_file.with_suffix(".new").rename(token_file)
    wait_for("more messages", lambda: min(depths()) > MESSAGES / 4)
    release.kubelet.pods[f"{release.name}-1"].signal(signal.SIGKILL)

    assert (codes := {name: sender.wait(900) for name, sender in running.items()}) == dict.fromkeys(senders, 0), codes
    assert depths() == [MESSAGES] * len(senders), depths()
