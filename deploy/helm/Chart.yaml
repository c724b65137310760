apiVersion: v2
name: sluice
description: Three nodes of Sluice, for durable queues, topics and streams
version: 0.1.0
appVersion: 0.1.0
