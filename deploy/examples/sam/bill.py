"""The function of template.yaml. It knows nothing of Sluice."""

import json
from typing import Any


def handle(event: dict[str, Any], context: object) -> dict[str, Any]:
    failures = []
    for record in event["Records"]:
        try:
            order = json.loads(json.loads(record["body"])["Message"])
            print(f"billed {order['customer']}", flush=True)
        except (ValueError, KeyError, TypeError):
            failures.append({"itemIdentifier": record["messageId"]})
    return {"batchItemFailures": failures}
