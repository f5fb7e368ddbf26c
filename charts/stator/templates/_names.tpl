{{- define "stator.labels" -}}
app.kubernetes.io/name: stator
app.kubernetes.io/component: operator
app.kubernetes.io/instance: {{ .Release.Name | quote }}
app.kubernetes.io/version: {{ include "stator.labelValue" .Chart.AppVersion }}
app.kubernetes.io/managed-by: {{ .Release.Service }}
helm.sh/chart: {{ include "stator.labelValue" (printf "%s-%s" .Chart.Name .Chart.Version) }}
{{- end }}

{{- /* Of a text with a version, a label's value: at most 63 characters, no "+", and a letter or digit at its end. */ -}}
{{- define "stator.labelValue" -}}
{{ . | replace "+" "_" | trunc 63 | trimAll "-_." | quote }}
{{- end }}

{{- define "stator.selector" -}}
app.kubernetes.io/name: stator
app.kubernetes.io/component: operator
app.kubernetes.io/instance: {{ .Release.Name | quote }}
{{- end }}

{{- /* Of (dict "root" $ "name" "stator-node"), the image's full name. A tag cannot have a "+". */ -}}
{{- define "stator.image" -}}
{{- with .root.Values.image.registry }}{{ . }}/{{ end }}{{ .name }}:{{ .root.Values.image.tag | default .root.Chart.AppVersion | replace "+" "_" }}
{{- end }}

{{- /* Of objects without a namespace, so that two releases do not share them. */ -}}
{{- define "stator.clusterName" -}}
{{ .Release.Name }}-operator
{{- end }}

{{- define "stator.monitoringLabels" -}}
{{- include "stator.labels" . }}
{{- with .Values.monitoring.labels }}
{{ toYaml . }}
{{- end }}
{{- end }}
