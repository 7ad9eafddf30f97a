apiVersion: v2
name: switchmaster
description: Redis with Sentinel, whose master hands over before its pod stops.
type: application
kubeVersion: ">=1.30.0-0"
keywords:
  - redis
  - valkey
  - sentinel
  - high-availability
version: "0.5.0"
appVersion: "8.0"
