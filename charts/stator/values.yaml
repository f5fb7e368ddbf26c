image:
  # Where stator-operator, stator-node and stator-cli are pulled from, such as registry.example.com/team. Empty: by
  # their bare names, as they are when the image files were loaded into the cluster's nodes.
  registry: ""
  # Version of all images; empty: the chart's.
  tag: ""
  pullPolicy: IfNotPresent
  # Secrets for the operator's own image, [{name: ...}]. Nodes use those of the default service account of their store's namespace.
  pullSecrets: []

# One leads, the others wait to take over when it is gone. Stores serve without any.
replicas: 1

# How many stores a new version of the operator upgrades at the same time. The others wait until these are healthy again.
maxStoresUpgradedAtOnce: 1

# Namespaces whose stores are kept, and where the operator has rights; they must exist. Empty: all.
watchNamespaces: []

# The resource definition comes with the chart, and stays when the chart is uninstalled: removing it would remove all stores.
crds:
  install: true

# For the Prometheus Operator and for Grafana, whose resources and sidecar must be there.
monitoring:
  # Has the metrics of all nodes collected.
  podMonitor: false
  # Alerts; each names the heading of docs/OPERATIONS.md that says what to do.
  rules: false
  # Where your people read docs/OPERATIONS.md, such as https://git.example.com/stator/docs/OPERATIONS.md. Alerts then
  # have a runbook_url, which Alertmanager and pagers show as a link.
  manual: ""
  # A dashboard of one store, as a ConfigMap with the label grafana_dashboard.
  dashboard: false
  # Labels of these objects, by which your Prometheus selects them, such as {release: prometheus}.
  labels: {}

resources:
  requests: {cpu: 50m, memory: 256Mi}
  limits: {memory: 256Mi}

nodeSelector: {}
tolerations: []
affinity: {}
priorityClassName: ""
