# Prometheus for two hubs. Put the value of their HUB__MetricsToken into the file metrics-token, beside this one.
global:
  scrape_interval: 15s
  evaluation_interval: 15s

rule_files:
  - alerts.yml

# alerting:
#   alertmanagers:
#     - static_configs:
#         - targets: [127.0.0.1:9093]

scrape_configs:
  # The rules and the dashboard look for this name.
  - job_name: hub
    authorization:
      credentials_file: metrics-token
    # Each node by itself, never the proxy: a node tells only its own figures.
    static_configs:
      - targets: [127.0.0.1:5080, 127.0.0.1:5081]
    # In Kubernetes, in place of static_configs, with your namespace for "default":
    # dns_sd_configs:
    #   - { names: [hub-pods.default.svc.cluster.local], type: A, port: 5080 }
