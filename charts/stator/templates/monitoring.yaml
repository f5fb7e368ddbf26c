{{- $monitoring := .Values.monitoring | default dict }}
{{- if $monitoring.podMonitor }}
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata:
  name: stator-nodes
  namespace: {{ .Release.Namespace | quote }}
  labels:
    {{- include "stator.monitoringLabels" . | nindent 4 }}
spec:
  namespaceSelector:
    {{- if .Values.watchNamespaces }}
    matchNames:
      {{- toYaml (append .Values.watchNamespaces .Release.Namespace | uniq) | nindent 6 }}
    {{- else }}
    any: true
    {{- end }}
  selector:
    matchLabels:
      app.kubernetes.io/name: stator
  podMetricsEndpoints:
  - port: http # of the operator, which names the store itself
    path: /metrics
    honorLabels: true
  - port: admin
    path: /metrics
    relabelings:
    - sourceLabels: [__meta_kubernetes_pod_label_app_kubernetes_io_instance]
      targetLabel: store
{{- end }}
{{- if $monitoring.rules }}
---
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: stator
  namespace: {{ .Release.Namespace | quote }}
  labels:
    {{- include "stator.monitoringLabels" . | nindent 4 }}
spec:
  {{- $rules := .Files.Get "monitoring/rules.yaml" }}
  {{- $rules = replace "stator_operator_ready" (printf "stator_operator_ready{namespace=%q}" .Release.Namespace) $rules }}
  {{- with $monitoring.manual }}
  {{- $linked := regexReplaceAll "(runbook: docs/OPERATIONS.md)(#\\S+)" $rules "${1}${2}\n      runbook_url: MANUAL${2}" }}
  {{- $rules = replace "MANUAL" . $linked }}
  {{- end }}
  {{- $rules | nindent 2 }}
{{- end }}
{{- if $monitoring.dashboard }}
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: stator-dashboard
  namespace: {{ .Release.Namespace | quote }}
  labels:
    {{- include "stator.monitoringLabels" . | nindent 4 }}
    grafana_dashboard: "1"
data:
  stator.json: |-
    {{- .Files.Get "monitoring/dashboard.json" | nindent 4 }}
{{- end }}
