"""boto3 manages platform applications, devices, phone numbers and policies: sns_account.py ENDPOINT."""

import json
import sys

import boto3
import botocore.exceptions

sns = boto3.client("sns", endpoint_url=sys.argv[1])


def refused(text, operation, **parameters):
    try:
        answer = operation(**parameters)
    except botocore.exceptions.ClientError as error:
        answer = error
    assert isinstance(answer, Exception) and text in str(answer), answer


def devices():
    made = sns.create_platform_application(Name="boto", Platform="GCM", Attributes={"PlatformCredential": "secret"})
    app = {"PlatformApplicationArn": made["PlatformApplicationArn"]}
    assert sns.get_platform_application_attributes(**app)["Attributes"] == {"Enabled": "true"}
    assert {**app, "Attributes": {"Enabled": "true"}} in sns.list_platform_applications()["PlatformApplications"]

    arns = [sns.create_platform_endpoint(**app, Token=f"t{number}")["EndpointArn"] for number in range(101)]
    pages = sns.get_paginator("list_endpoints_by_platform_application").paginate(**app)
    assert [one["EndpointArn"] for page in pages for one in page["Endpoints"]] == sorted(arns)
    refused("same Token, but different", sns.create_platform_endpoint, **app, Token="t0", CustomUserData="x")
    refused("same Token", sns.set_endpoint_attributes, EndpointArn=arns[0], Attributes={"Token": "t1"})
    sns.set_endpoint_attributes(EndpointArn=arns[0], Attributes={"Token": "new", "Enabled": "False"})
    assert sns.create_platform_endpoint(**app, Token="new")["EndpointArn"] == arns[0]
    assert sns.create_platform_endpoint(**app, Token="t0")["EndpointArn"] != arns[0]
    refused("(EndpointDisabled)", sns.publish, TargetArn=arns[0], Message="x")

    sns.delete_endpoint(EndpointArn=arns[1])
    refused("No endpoint found", sns.publish, TargetArn=arns[1], Message="x")
    sns.set_platform_application_attributes(**app, Attributes={"Enabled": "false"})
    refused("(PlatformApplicationDisabled)", sns.publish, TargetArn=arns[2], Message="x")
    sns.delete_platform_application(**app)
    refused("Endpoint does not exist", sns.get_endpoint_attributes, EndpointArn=arns[2])


def numbers():
    number = "+15555550100"
    refused("DefaultSMSType is invalid", sns.set_sms_attributes, attributes={"DefaultSMSType": "x"})
    sns.set_sms_attributes(attributes={"DefaultSMSType": "Transactional"})
    assert sns.get_sms_attributes()["attributes"] == {"DefaultSMSType": "Transactional", "MonthlySpendLimit": "1"}
    sns.opt_in_phone_number(phoneNumber=number)
    assert not sns.check_if_phone_number_is_opted_out(phoneNumber=number)["isOptedOut"]
    assert sns.list_phone_numbers_opted_out()["phoneNumbers"] == sns.list_origination_numbers()["PhoneNumbers"] == []
    sns.create_sms_sandbox_phone_number(PhoneNumber=number)
    refused("password is wrong", sns.verify_sms_sandbox_phone_number, PhoneNumber=number, OneTimePassword="00000")
    assert sns.list_sms_sandbox_phone_numbers()["PhoneNumbers"] == [{"PhoneNumber": number, "Status": "Pending"}]
    sns.delete_sms_sandbox_phone_number(PhoneNumber=number)
    refused("(ResourceNotFound)", sns.delete_sms_sandbox_phone_number, PhoneNumber=number)


def policies():
    topic = sns.create_topic(Name="boto-policies")["TopicArn"]
    before = sns.get_topic_attributes(TopicArn=topic)["Attributes"]
    grant = {"TopicArn": topic, "Label": "shop", "AWSAccountId": ["1" * 12], "ActionName": ["Publish"]}
    sns.add_permission(**grant)
    refused("Statement already exists", sns.add_permission, **grant)
    sns.remove_permission(TopicArn=topic, Label="shop")
    sns.put_data_protection_policy(ResourceArn=topic, DataProtectionPolicy='{"Name": "p"}')
    assert sns.get_data_protection_policy(ResourceArn=topic)["DataProtectionPolicy"] == '{"Name": "p"}'
    assert sns.get_topic_attributes(TopicArn=topic)["Attributes"] == before

    mail = {"TopicArn": topic, "Protocol": "email", "Endpoint": "reader@example.org"}
    slow = json.dumps({"throttlePolicy": {"maxReceivesPerSecond": 0}})
    refused("maxReceivesPerSecond must be >= 1", sns.subscribe, **mail, Attributes={"DeliveryPolicy": slow})
    refused("Email address", sns.subscribe, **{**mail, "Endpoint": "a@example.org\r\nBcc: b@example.org"})
    refused("internal endpoints", sns.subscribe, TopicArn=topic, Protocol="http", Endpoint=sys.argv[1])
    assert sns.subscribe(**mail)["SubscriptionArn"] == "pending confirmation"
    listed = sns.list_subscriptions_by_topic(TopicArn=topic)["Subscriptions"]
    assert [one["SubscriptionArn"] for one in listed] == ["PendingConfirmation"]


devices()
numbers()
policies()
print("all held")
