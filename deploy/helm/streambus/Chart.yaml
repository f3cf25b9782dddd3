apiVersion: v2
name: streambus
description: StreamBus brokers with TLS, ACLs and a volume each
type: application
version: 0.1.0
