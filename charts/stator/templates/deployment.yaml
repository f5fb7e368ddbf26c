apiVersion: apps/v1
kind: Deployment
metadata:
  name: stator-operator
  namespace: {{ .Release.Namespace | quote }}
  labels:
    {{- include "stator.labels" . | nindent 4 }}
spec:
  replicas: {{ .Values.replicas }}
  selector:
    matchLabels:
      {{- include "stator.selector" . | nindent 6 }}
  template:
    metadata:
      labels:
        {{- include "stator.podLabels" . | nindent 8 }}
      annotations: # without the one for tmp, the cluster autoscaler would never remove the pod's host
        {{- merge (dict) (.Values.podAnnotations | default dict) (dict "cluster-autoscaler.kubernetes.io/safe-to-evict-local-volumes" "tmp") | toYaml | nindent 8 }}
    spec:
      serviceAccountName: stator-operator
      automountServiceAccountToken: true
      enableServiceLinks: false
      terminationGracePeriodSeconds: 10
      {{- with .Values.priorityClassName }}
      priorityClassName: {{ . }}
      {{- end }}
      {{- with .Values.image.pullSecrets }}
      imagePullSecrets:
        {{- toYaml . | nindent 8 }}
      {{- end }}
      securityContext: # the image names a user; OpenShift chooses one of the namespace's
        runAsNonRoot: true
        seccompProfile: {type: RuntimeDefault}
      containers:
      - name: operator
        image: {{ include "stator.image" (dict "root" $ "name" "stator-operator") }}
        imagePullPolicy: {{ .Values.image.pullPolicy }}
        env:
        - name: STATOR_NODE_IMAGE
          value: {{ include "stator.image" (dict "root" $ "name" "stator-node") }}
        - name: STATOR_CLI_IMAGE
          value: {{ include "stator.image" (dict "root" $ "name" "stator-cli") }}
        - name: STATOR_OPERATOR_NAMESPACE
          valueFrom: {fieldRef: {fieldPath: metadata.namespace}}
        - name: STATOR_OPERATOR_NAME
          valueFrom: {fieldRef: {fieldPath: metadata.name}}
        - name: STATOR_MAX_STORES_UPGRADED_AT_ONCE
          value: {{ .Values.maxStoresUpgradedAtOnce | default 1 | quote }}
        {{- if eq (.Values.logFormat | default "text") "json" }}
        - {name: LOG_FORMAT, value: json}
        {{- end }}
        {{- with .Values.watchNamespaces }}
        - name: STATOR_WATCH_NAMESPACES
          value: {{ join "," . | quote }}
        {{- end }}
        ports:
        - {name: http, containerPort: 8080}
        startupProbe:
          httpGet: {path: /healthz, port: http}
          periodSeconds: 1
          failureThreshold: 120
        livenessProbe:
          httpGet: {path: /healthz, port: http}
          periodSeconds: 10
          timeoutSeconds: 5
          failureThreshold: 6
        readinessProbe:
          httpGet: {path: /readyz, port: http}
          periodSeconds: 5
          timeoutSeconds: 5
        resources:
          {{- toYaml .Values.resources | nindent 10 }}
        securityContext:
          allowPrivilegeEscalation: false
          readOnlyRootFilesystem: true
          capabilities: {drop: [ALL]}
        volumeMounts:
        - {name: tmp, mountPath: /tmp}
      volumes:
      - name: tmp
        emptyDir: {sizeLimit: 64Mi}
      {{- with .Values.nodeSelector }}
      nodeSelector:
        {{- toYaml . | nindent 8 }}
      {{- end }}
      tolerations: # by default, Kubernetes replaces a pod five minutes after its host has stopped answering
      {{- with .Values.tolerations }}
      {{- toYaml . | nindent 6 }}
      {{- end }}
      - {key: node.kubernetes.io/not-ready, operator: Exists, effect: NoExecute, tolerationSeconds: 15}
      - {key: node.kubernetes.io/unreachable, operator: Exists, effect: NoExecute, tolerationSeconds: 15}
      affinity:
        {{- with .Values.affinity }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
        {{- if not (hasKey (.Values.affinity | default dict) "podAntiAffinity") }}
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
          {{- range $topology, $weight := dict "kubernetes.io/hostname" 100 "topology.kubernetes.io/zone" 50 }}
          - weight: {{ $weight }}
            podAffinityTerm:
              topologyKey: {{ $topology }}
              labelSelector:
                matchLabels:
                  {{- include "stator.selector" $ | nindent 18 }}
          {{- end }}
        {{- end }}
