image:
  # All images (stator-operator, stator-node and stator-cli) are pulled from this registry, such as
  # registry.example.com/team. If it is empty, the images have their bare names, as after loading the image files into
  # the cluster's nodes.
  registry: ""
  # All images have this tag. If it is empty, the chart's version is used.
  tag: ""
  # A digest pins an image, such as {operator: "sha256:...", node: "sha256:...", cli: "sha256:..."}.
  digests: {}
  pullPolicy: IfNotPresent
  # The operator's own image is pulled with these Secrets, written as [{name: ...}]. Nodes use template.imagePullSecrets
  # of their pool, or else the Secrets of their ServiceAccount.
  pullSecrets: []

# All objects of the chart get these labels, and so do the operator's pods. A store has its own spec.commonMetadata.
commonLabels: {}
# The operator's pods get these labels and annotations.
podLabels: {}
podAnnotations: {}

# This many operator pods run. One is the leader, and the others stand by. Stores keep serving without an operator.
replicas: 1

# A new version of the operator upgrades this many stores at a time. The others wait until these are healthy again.
maxStoresUpgradedAtOnce: 1

# The operator logs as text or json. For nodes, see "Logs" in docs/operate/MONITORING.md.
logFormat: text

# The operator manages the stores in these namespaces, and has permissions there. The namespaces must exist. An empty
# list means all namespaces.
watchNamespaces: []

# The chart installs the CRD. Uninstalling the chart keeps the CRD, because deleting it would delete all stores.
crds:
  install: true

# These objects need the CRDs of the Prometheus Operator, and the dashboard needs Grafana's sidecar.
monitoring:
  # If true, a PodMonitor scrapes the metrics of all nodes and of the operator.
  podMonitor: false
  # If true, the chart installs alerts. Each alert names the heading of docs/OPERATIONS.md that says what to do.
  rules: false
  # Set this to the URL of docs/OPERATIONS.md, such as https://git.example.com/stator/docs/OPERATIONS.md. Alerts then
  # have a runbook_url, which Alertmanager and pagers show as a link.
  manual: ""
  # If true, the chart installs a dashboard for one store, as a ConfigMap with the label grafana_dashboard. Its
  # first row needs the rules.
  dashboard: false
  # The monitoring objects get these labels, by which your Prometheus selects them, such as {release: prometheus}.
  labels: {}

# The operator's heap may take half of the memory limit.
resources:
  requests: {cpu: 50m, memory: 320Mi}
  limits: {memory: 512Mi}

nodeSelector: {}
# The pods also tolerate a host that is not ready for 15 s, and then move to another one.
tolerations: []
# Unless this has a podAntiAffinity, the pods prefer different hosts and zones.
affinity: {}
priorityClassName: ""
