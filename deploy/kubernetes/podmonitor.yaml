# Generated from deploy/helm/streambus: see deploy/README.md.
# Checksum: 6b91fed10dab887a
---
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata:
  name: streambus
  labels:
    app.kubernetes.io/component: broker
    app.kubernetes.io/instance: streambus
    app.kubernetes.io/name: streambus
    app.kubernetes.io/part-of: streambus
spec:
  selector:
    matchLabels: { app: streambus }
  podMetricsEndpoints:
    - port: admin
      scheme: https
      relabelings:
        # The alerts and the dashboard select brokers by this label.
        - { action: replace, targetLabel: job, replacement: streambus }
        # The alerts group by this label, so each cluster in one Prometheus needs its own value.
        - action: replace
          sourceLabels: [__meta_kubernetes_namespace]
          targetLabel: broker_cluster
      basicAuth:
        username: { name: "streambus-prometheus", key: username }
        password: { name: "streambus-prometheus", key: password }
      tlsConfig:
        ca: { secret: { name: "streambus-tls", key: authority.pem } }
        serverName: streambus
