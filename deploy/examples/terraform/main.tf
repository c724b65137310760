# Ordinary resources of the AWS provider. Only the block `endpoints` is for Sluice.
terraform {
  required_providers {
    aws = { source = "hashicorp/aws" }
  }
}

variable "endpoint" {
  default = "http://127.0.0.1:4566"
}

provider "aws" {
  region                  = "eu-west-1"
  skip_metadata_api_check = true

  # With iam and kms too, so that no call goes to AWS.
  endpoints {
    dynamodb = var.endpoint
    iam      = var.endpoint
    kinesis  = var.endpoint
    kms      = var.endpoint
    sns      = var.endpoint
    sqs      = var.endpoint
    sts      = var.endpoint
  }
}

resource "aws_sqs_queue" "invoices" {
  name = "invoices"
}

resource "aws_sns_topic" "sales" {
  name = "sales"
}

resource "aws_sns_topic_subscription" "invoices" {
  topic_arn     = aws_sns_topic.sales.arn
  protocol      = "sqs"
  endpoint      = aws_sqs_queue.invoices.arn
  filter_policy = jsonencode({ state = ["paid"] })
}

resource "aws_kinesis_stream" "visits" {
  name        = "visits"
  shard_count = 2
}

resource "aws_dynamodb_table" "checkpoints" {
  name           = "checkpoints"
  hash_key       = "application"
  range_key      = "shard"
  read_capacity  = 5
  write_capacity = 5
  tags           = { team = "analytics" }

  attribute {
    name = "application"
    type = "S"
  }
  attribute {
    name = "shard"
    type = "S"
  }
  ttl {
    enabled        = true
    attribute_name = "expires"
  }
}
