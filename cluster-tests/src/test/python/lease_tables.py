"""boto3 uses the operations of DynamoDB that lease tables need: lease_tables.py ENDPOINT OTHER_ENDPOINT."""

import sys
import time

import boto3
import botocore.exceptions

db, other = (boto3.client("dynamodb", endpoint_url=url) for url in sys.argv[1:3])
ONE = {"N": "1"}


def refused(text, operation, **parameters):
    try:
        answer = operation(**parameters)
    except botocore.exceptions.ClientError as error:
        answer = error
    assert isinstance(answer, Exception) and text in str(answer), answer
    return answer.response


def schema(*names):
    return [{"AttributeName": name, "KeyType": "RANGE" if i else "HASH"} for i, name in enumerate(names)]


def types(*names, kind="S"):
    return [{"AttributeName": name, "AttributeType": kind} for name in names]


def create(name, keys=("id",), kind="S", **more):
    db.create_table(TableName=name, KeySchema=schema(*keys), AttributeDefinitions=types(*keys, kind=kind), **more)
    return {"TableName": name}


def key(text):
    return {"id": {"S": text}}


def tables():
    table = create("kept", DeletionProtectionEnabled=True)
    refused("ResourceInUseException", create, name="kept")
    refused("at most one RANGE key", create, name="three", keys=("a", "b", "c"))
    refused("the type S, N or B", create, name="listed", kind="L")
    refused("3 to 255", create, name="a/b")
    refused("not support StreamSpecification", create, name="new", StreamSpecification={"StreamEnabled": True})
    refused("not support DescribeLimits", db.describe_limits)
    refused("protected", db.delete_table, **table)
    db.put_item(**table, Item=key("a"))
    db.update_continuous_backups(**table, PointInTimeRecoverySpecification={"PointInTimeRecoveryEnabled": False})
    assert db.update_table(**table, DeletionProtectionEnabled=False)["TableDescription"]["ItemCount"] == 1
    assert "kept" in other.list_tables()["TableNames"]
    db.delete_table(**table)
    refused("ResourceNotFoundException", other.get_item, **table, Key=key("a"))
    assert db.scan(**create("kept"))["Items"] == []


def values():
    table = create("values")
    inner = [{"L": []}, {"M": {}}, {"S": ""}, {"B": b"\0"}, {"NULL": True}, {"BOOL": False}, {"NS": ["1", "2"]}]
    item = {**key("ü/😀"), "all": {"M": {"list": {"L": inner}}}, "set": {"SS": ["a", "b"]}, "n": ONE}
    db.put_item(**table, Item=item)
    assert other.get_item(**table, Key=key("ü/😀"))["Item"] == item
    db.update_item(**table, Key=key("ü/😀"), UpdateExpression="SET n = n")  # unpacks and packs every value
    db.put_item(**table, Item=item, Expected={name: {"Value": value} for name, value in item.items()})
    equal = {"set": {"Value": {"SS": ["b", "a"]}}, "n": {"Value": {"N": "0.10e1"}}}
    assert db.delete_item(**table, Key=key("ü/😀"), Expected=equal, ReturnValues="ALL_OLD")["Attributes"] == item
    for bad in {"N": "x"}, {"N": "1e999"}, {"SS": []}, {"SS": ["a", "a"]}, {"S": "a", **ONE}, {"S": "x" * 65536}:
        refused("ValidationException", db.put_item, **table, Item={**key("a"), "bad": bad})
    for bad in key(""), key("x" * 2049), {"id": ONE}, {**key("a"), "more": ONE}:
        refused("does not match the schema", db.get_item, **table, Key=bad)
    assert db.describe_table(**table)["Table"]["TableSizeBytes"] == 0


def conditions():
    lease = {**create("conditions"), "Key": key("a"), "ReturnValues": "ALL_NEW"}
    count = {"AttributeUpdates": {"n": {"Action": "ADD", "Value": ONE}}}
    first = db.update_item(**lease, **count, Expected={"id": {"Exists": False}})["Attributes"]
    stale = {"Expected": {"n": {"Value": {"N": "0"}}}, "ReturnValuesOnConditionCheckFailure": "ALL_OLD"}
    assert refused("ConditionalCheckFailedException", other.update_item, **lease, **count, **stale)["Item"] == first
    refused("ConditionalCheck", db.update_item, **lease, Expected={"n": {"ComparisonOperator": "NE", "Value": ONE}})
    refused("ConditionalCheck", db.update_item, **lease, Expected={"n": {"ComparisonOperator": "LT", "Value": ONE}})
    lease.update(ExpressionAttributeNames={"#n": "n"}, ExpressionAttributeValues={":v": ONE})
    refused("ConditionalCheck", db.update_item, **lease, ConditionExpression="#n < :v")
    refused('token: "!"', db.update_item, **lease, ConditionExpression="#n != :v")
    refused("at most 4096", db.update_item, **lease, ConditionExpression="#n = :v" + " " * 4090)
    refused("part of the key", db.update_item, **lease, UpdateExpression="REMOVE id")
    held = "(attribute_exists(id) AND #n = :v)"
    changed = db.update_item(**lease, ConditionExpression=held, UpdateExpression="SET a=:v, b=:v REMOVE #n")
    assert changed["Attributes"] == {**key("a"), "a": ONE, "b": ONE}


def transactions_and_scans():
    old, new = create("old"), create("new")
    db.put_item(**old, Item=key("a"))
    items = [{**key(f"k{i:02}"), "worker": {"S": f"w{i % 2}"}, "n": ONE} for i in range(20)]
    puts = [{"Put": {**new, "Item": item, "ConditionExpression": "attribute_not_exists(id)"}} for item in items]
    db.transact_write_items(TransactItems=puts[:1])
    delete = [{"Delete": {**old, "Key": key("a")}}]
    refused("[None, ConditionalCheckFailed, None]", db.transact_write_items, TransactItems=delete + puts[:2])
    refused("multiple operations", db.transact_write_items, TransactItems=delete * 2)
    assert db.scan(**old)["Count"] == 1
    for node in db, other:
        node.transact_write_items(TransactItems=delete + puts[1:], ClientRequestToken="once")
    assert db.scan(**old)["Count"] == 0

    pages = (db.get_paginator("scan").paginate(**new, Limit=2, Segment=i, TotalSegments=3) for i in range(3))
    assert sorted((item for one in pages for item in one.search("Items")), key=lambda it: it["id"]["S"]) == items
    index = {"IndexName": "owners", "KeySchema": schema("worker", "id"), "Projection": {"ProjectionType": "KEYS_ONLY"}}
    db.update_table(**new, AttributeDefinitions=types("worker", "id"), GlobalSecondaryIndexUpdates=[{"Create": index}])
    new["ExpressionAttributeValues"] = {":w": {"S": "w1"}}
    assert db.scan(**new, FilterExpression="worker = :w")["Items"] == items[1::2]
    owned = db.query(**new, IndexName="owners", KeyConditionExpression="worker = :w")["Items"]
    assert owned == [{"id": item["id"], "worker": item["worker"]} for item in items[1::2]]
    refused("missed key schema element: id", db.query, **new, KeyConditionExpression="worker = :w")


def range_keys() -> None:
    shown = {"ProjectionType": "INCLUDE", "NonKeyAttributes": ["owner"]}
    index = {"IndexName": "ages", "KeySchema": schema("app", "age"), "Projection": shown}
    table = create("ranges", keys=("app", "shard"), kind="N")
    db.update_table(
        **table, AttributeDefinitions=types("app", "age", kind="N"), GlobalSecondaryIndexUpdates=[{"Create": index}]
    )
    for app in "1", "10":
        for shard in range(-3, 12):
            place = {"app": {"N": app}, "shard": {"N": str(shard)}, "age": {"N": str(shard % 3)}}
            db.put_item(**table, Item={**place, "owner": ONE, "state": {"S": "x" * 50_000}})

    def shards(condition: str, **options: object) -> list[int]:
        options.update(KeyConditionExpression=condition, ExpressionAttributeValues={":1": ONE})
        return [int(n) for n in other.get_paginator("query").paginate(**table, **options).search("Items[].shard.N")]

    assert shards("app = :1") == list(range(-3, 12))
    assert shards("app = :1 AND shard < :1", ScanIndexForward=False, Limit=3) == [0, -1, -2, -3]
    assert shards("app = :1 AND age >= :1", IndexName="ages", Limit=2) == [-2, 1, 4, 7, 10, -1, 2, 5, 8, 11]
    assert set(db.scan(**table, IndexName="ages", Limit=1)["Items"][0]) == {"app", "shard", "age", "owner"}
    assert sum(db.get_paginator("scan").paginate(**table, Select="COUNT").search("Count")) == 30
    refused("not supported", shards, condition="app = :1 AND shard <> :1")
    refused("shard of type N", db.get_item, **table, Key={"app": ONE})
    one = {**table, "Key": {"app": ONE, "shard": ONE}, "ExpressionAttributeValues": {":1": ONE}}
    refused("part of the key", db.update_item, **one, UpdateExpression="ADD shard :1")
    changed = db.update_item(**one, UpdateExpression="SET age = age + :1", ReturnValues="UPDATED_NEW")
    assert changed["Attributes"] == {"age": {"N": "2"}}


def tags_and_time_to_live() -> None:
    table = create("expiring", Tags=[{"Key": "a", "Value": "1"}], SSESpecification={"Enabled": False})
    arn = db.describe_table(**table)["Table"]["TableArn"]
    db.tag_resource(ResourceArn=arn, Tags=[{"Key": "b", "Value": ""}])
    db.untag_resource(ResourceArn=arn, TagKeys=["a"])
    assert other.list_tags_of_resource(ResourceArn=arn)["Tags"] == [{"Key": "b", "Value": ""}]
    refused("at most 50", db.tag_resource, ResourceArn=arn, Tags=[{"Key": str(n), "Value": ""} for n in range(50)])

    now = int(time.time())
    ends = {"ancient": ONE, "later": {"N": str(now + 3600)}, "text": {"S": str(now - 60)}}
    for name, end in (ends | {f"over{n}": {"N": str(now - 60)} for n in range(101)}).items():
        db.put_item(TableName=arn, Item={**key(name), "ends": end})
    db.update_time_to_live(**table, TimeToLiveSpecification={"Enabled": True, "AttributeName": "ends"})
    assert other.describe_time_to_live(**table)["TimeToLiveDescription"]["TimeToLiveStatus"] == "ENABLED"
    while db.scan(**table)["Count"] > len(ends) and time.time() < now + 120:
        time.sleep(0.2)
    assert [item["id"]["S"] for item in db.scan(**table)["Items"]] == list(ends)


tables()
range_keys()
tags_and_time_to_live()
values()
conditions()
transactions_and_scans()
print("all held")
