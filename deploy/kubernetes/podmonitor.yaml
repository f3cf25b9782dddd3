# Lets the Prometheus Operator read the metrics of the brokers. docs/guides/kubernetes.md creates the secret.
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata:
  name: streambus
spec:
  selector:
    matchLabels: { app: streambus }
  # The alerts and the dashboard select brokers by job="streambus", which is the value of this label.
  jobLabel: app
  podMetricsEndpoints:
    - port: admin
      scheme: https
      # The alerts group by this label, so each cluster in one Prometheus needs its own value.
      relabelings:
        - { sourceLabels: [__meta_kubernetes_namespace], targetLabel: broker_cluster }
      basicAuth:
        username: { name: streambus-prometheus, key: username }
        password: { name: streambus-prometheus, key: password }
      tlsConfig:
        # With cert-manager, the key is ca.crt.
        ca: { secret: { name: streambus-tls, key: authority.pem } }
        serverName: streambus
