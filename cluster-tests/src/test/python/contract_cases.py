"""Runs recorded answers of AWS against a node: contract_cases.py FOLDER ENDPOINT.

FOLDER has one subfolder of cases for each service. A case is left out only if the node says that it does not
support one of its operations.
"""

import datetime
import json
import pathlib
import re
import sys
import uuid

import boto3
import botocore.config
import botocore.exceptions

FORMS = {
    "<uuid>": r"[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}",
    "<digits>": r"\d+",
    "<iso-ms>": r"\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d\.\d{3}Z",
    "<url>": r"https?://\S+",
}
TYPES = {"<any>": object, "<number>": (int, float), "<time>": datetime.datetime}


class UnsupportedError(Exception):
    """The node does not have an operation of the case."""


def fill(value, names):
    if isinstance(value, str):
        return re.sub(r"\$\{([^}*]+)(?:\*(\d+))?}", lambda m: m[1] * int(m[2]) if m[2] else names[m[1]], value)
    if isinstance(value, list):
        return [fill(item, names) for item in value]
    if isinstance(value, dict):
        if "$bytes" in value:
            return fill(value["$bytes"], names).encode()
        return {key: fill(item, names) for key, item in value.items()}
    return value


def at(value, path):
    for step in path.split("."):
        value = value[int(step)] if isinstance(value, list) else value.get(step)
    return value


def matches(expected, actual, exact, exact_body):
    if isinstance(expected, dict):
        if "$regex" in expected:
            return bool(re.search(expected["$regex"], actual))
        if isinstance(actual, str):
            actual, exact = json.loads(actual), exact or exact_body
        keys = expected.keys() == actual.keys() if exact else expected.keys() <= actual.keys()
        return keys and all(matches(item, actual[key], exact, exact_body) for key, item in expected.items())
    if isinstance(expected, list):
        pairs = zip(expected, actual, strict=True)
        return len(expected) == len(actual) and all(matches(*pair, exact, exact_body) for pair in pairs)
    if expected in FORMS:
        return bool(re.fullmatch(FORMS[expected], actual))
    return isinstance(actual, TYPES[expected]) if expected in TYPES else expected == actual


def call(clients, service, step, names):
    operation = getattr(clients[step.get("service", service)], botocore.xform_name(step["operation"]))
    try:
        answer = operation(**fill(step["input"], names))
    except botocore.exceptions.ClientError as refused:
        error, status = refused.response["Error"], refused.response["ResponseMetadata"]["HTTPStatusCode"]
        if error["Message"] == f"Sluice does not support {step['operation']}.":
            raise UnsupportedError(step["operation"]) from refused
        return {"error": {"status": status, "code": error["Code"], "message": error["Message"]}}
    del answer["ResponseMetadata"]
    return answer


def run(clients, service, case):
    names = {"uid": uuid.uuid4().hex[:12], "account": "0" * 12, "region": "us-east-1", "other-region": "eu-west-1"}
    for step in case.get("setup", []):
        answer = call(clients, service, step, names)
        assert "error" not in answer, answer
        # Changes are complete when their calls return, so nothing needs to be polled.
        assert all(at(answer, path) == value for path, value in step.get("until", {}).items()), answer
        names.update({name: at(answer, path) for name, path in step.get("save", {}).items()})
    answer = call(clients, service, case["request"], names)
    expect = fill(case["expect"], names)
    while iterator := answer.get(expect.get("follow")):
        answer = call(clients, service, {**case["request"], "input": {"ShardIterator": iterator}}, names)
    assert ("error" in answer) == ("error" in expect), answer
    wanted = {"error": expect["error"]} if "error" in expect else expect.get("output", expect.get("contains"))
    assert matches(wanted, answer, "output" in expect, expect.get("exactBody")), f"{answer} is not {wanted}"
    assert all(at(answer, path) is None for path in expect.get("absent", [])), answer


def main(folder, endpoint):
    config = botocore.config.Config(parameter_validation=False)
    clients = {name: boto3.client(name, endpoint_url=endpoint, config=config) for name in ("sqs", "sns", "kinesis")}
    held, failed, left_out = 0, 0, []
    for path in sorted(pathlib.Path(folder).glob("*/*.json")):
        try:
            run(clients, path.parent.name, json.loads(path.read_text(encoding="utf-8")))
            held += 1
        except UnsupportedError as operation:
            left_out.append(str(operation))
        except AssertionError as difference:
            failed += 1
            print(f"{path.name}: {difference}")
    print(f"{held} hold, {failed} fail, {len(left_out)} need {sorted(set(left_out))}")
    return 0 if held and not failed else 1


if __name__ == "__main__":
    sys.exit(main(*sys.argv[1:]))
