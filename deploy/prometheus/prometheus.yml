# Prometheus for three brokers. docs/guides/monitoring.md creates the user and its password.
rule_files:
  - streambus.rules.yml

scrape_configs:
  # The alerts and the dashboard select brokers by this name.
  - job_name: streambus
    scheme: https
    tls_config:
      ca_file: authority.pem
    basic_auth:
      username: prometheus
      password_file: prometheus.password
    static_configs:
      - targets: ["10.0.0.1:9644", "10.0.0.2:9644", "10.0.0.3:9644"]
        # The alerts group by this label. Give each further cluster, such as a standby, an entry with another value.
        labels: { broker_cluster: primary }
