apiVersion: v2
name: skep
description: Process orchestration for models and clients of Zeebe
type: application
version: 0.4.0
appVersion: 0.4.0
kubeVersion: ">=1.26.0-0"
