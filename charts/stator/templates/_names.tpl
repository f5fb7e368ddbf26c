{{- define "stator.labels" -}}
{{ merge (include "stator.ownLabels" . | fromYaml) (.Values.commonLabels | default dict) | toYaml }}
{{- end }}

{{- define "stator.podLabels" -}}
{{ merge (include "stator.selector" . | fromYaml) (.Values.podLabels | default dict) (.Values.commonLabels | default dict) | toYaml }}
{{- end }}

{{- define "stator.ownLabels" -}}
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
{{- with get (.root.Values.image.digests | default dict) (trimPrefix "stator-" .name) }}@{{ . }}{{ end }}
{{- end }}

{{- /* Of objects without a namespace, so that two releases do not share them. */ -}}
{{- define "stator.clusterName" -}}
{{ .Release.Name }}-operator
{{- end }}

{{- define "stator.monitoringLabels" -}}
{{ merge (dict) (.Values.monitoring.labels | default dict) (include "stator.labels" . | fromYaml) | toYaml }}
{{- end }}
