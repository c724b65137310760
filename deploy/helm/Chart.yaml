apiVersion: v2
name: sluice
description: Three to nine nodes of Sluice, for durable queues, topics and streams
version: 0.5.0
appVersion: 0.5.0
