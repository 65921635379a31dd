# Reads the metrics of three nodes, each started with --monitor. Replace the addresses.
global:
  scrape_interval: 15s
rule_files: [alerts.yml]
scrape_configs:
  - job_name: sealane
    static_configs:
      - targets: ["10.0.0.1:9464", "10.0.0.2:9464", "10.0.0.3:9464"]
  # If you publish checkpoints for witnesses:
  # - job_name: sealane-checkpoints
  #   static_configs:
  #     - targets: ["10.0.0.1:9465"]
  # If you keep an audit log for PostgreSQL:
  # - job_name: sealane-audit
  #   static_configs:
  #     - targets: ["10.0.0.1:9466"]
