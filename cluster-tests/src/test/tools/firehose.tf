# Delivery streams of each kind. The schema shop.orders must exist.
terraform {
  required_providers {
    aws = { source = "hashicorp/aws" }
  }
}

variable "endpoint" {}

variable "interval" {
  default = 60
}

provider "aws" {
  region                  = "eu-west-1"
  skip_metadata_api_check = true

  endpoints {
    firehose = var.endpoint
    iam      = var.endpoint
    kinesis  = var.endpoint
    sts      = var.endpoint
  }
}

locals {
  role   = "arn:aws:iam::000000000000:role/any"
  bucket = "arn:aws:s3:::tofu"
}

resource "aws_kinesis_stream" "source" {
  name        = "tofu"
  shard_count = 1
}

resource "aws_kinesis_firehose_delivery_stream" "direct" {
  name        = "tofu-direct"
  destination = "extended_s3"
  tags        = { interval = var.interval }

  server_side_encryption {
    enabled = true
  }

  extended_s3_configuration {
    role_arn           = local.role
    bucket_arn         = local.bucket
    buffering_interval = var.interval
  }
}

resource "aws_kinesis_firehose_delivery_stream" "parquet" {
  name        = "tofu-parquet"
  destination = "extended_s3"

  kinesis_source_configuration {
    kinesis_stream_arn = aws_kinesis_stream.source.arn
    role_arn           = local.role
  }

  extended_s3_configuration {
    role_arn            = local.role
    bucket_arn          = local.bucket
    buffering_size      = 64
    buffering_interval  = var.interval
    prefix              = "n=!{partitionKeyFromQuery:n}/!{timestamp:yyyy}/"
    error_output_prefix = "errors/!{firehose:error-output-type}/"

    dynamic_partitioning_configuration {
      enabled = true
    }

    processing_configuration {
      enabled = true
      processors {
        type = "MetadataExtraction"
        parameters {
          parameter_name  = "MetadataExtractionQuery"
          parameter_value = "{n:.n}"
        }
      }
    }

    data_format_conversion_configuration {
      input_format_configuration {
        deserializer {
          open_x_json_ser_de {}
        }
      }
      output_format_configuration {
        serializer {
          parquet_ser_de {}
        }
      }
      schema_configuration {
        database_name = "shop"
        table_name    = "orders"
        role_arn      = local.role
      }
    }
  }
}

resource "aws_kinesis_firehose_delivery_stream" "http" {
  name        = "tofu-http"
  destination = "http_endpoint"

  http_endpoint_configuration {
    url                = "https://127.0.0.1:1/never-called"
    access_key         = "secret"
    role_arn           = local.role
    buffering_interval = var.interval

    s3_configuration {
      role_arn   = local.role
      bucket_arn = local.bucket
    }
  }
}
