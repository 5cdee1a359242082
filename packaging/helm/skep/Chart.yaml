apiVersion: v2
name: skep
description: Process orchestration engine compatible with Zeebe models and clients
type: application
version: 0.7.0-SNAPSHOT
appVersion: 0.7.0-SNAPSHOT
kubeVersion: ">=1.26.0-0"
