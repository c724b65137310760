# Scrapes the three nodes that `deploy/sluice up` starts. Elsewhere, replace the targets by your nodes' HTTP ports.
#   prometheus --config.file=deploy/prometheus/prometheus.yaml
global:
  scrape_interval: 15s
  evaluation_interval: 15s

rule_files:
  - alerts.yaml

scrape_configs:
  - job_name: sluice
    # A cluster with access keys needs ID:SECRET of a key that allows sluice:GetMetrics.
    # authorization: {credentials_file: metrics.key}
    static_configs:
      - targets: ["127.0.0.1:4566", "127.0.0.1:4576", "127.0.0.1:4586"]
