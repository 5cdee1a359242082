apiVersion: v2
name: skep
description: Process orchestration engine compatible with Zeebe models and clients
type: application
version: 0.6.0
appVersion: 0.6.0
kubeVersion: ">=1.26.0-0"
