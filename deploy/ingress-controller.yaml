# A patch for the ConfigMap of ingress-nginx: what ingress.yaml needs and no annotation can set.
# It applies to every site of that controller.
data:
  # An error line names the caller and the path, also of a confidential report.
  error-log-level: emerg
  # The hub closes an idle connection after 12 s. One that is reused just then gives a 502.
  upstream-keepalive-timeout: "10"
