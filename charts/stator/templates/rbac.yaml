# What the operator may do, no more: no wildcards, nothing inside pods, nothing of RBAC.
{{- define "stator.rulesOfStores" }}
# Stores are their users': the operator reads them, writes their status, takes away annotations when it has done what they say, and
# labels the store that it upgrades.
- apiGroups: [stator.dev]
  resources: [keyvaluestores]
  verbs: [get, list, watch, patch]
- apiGroups: [stator.dev]
  resources: [keyvaluestores/status]
  verbs: [get, update]
- apiGroups: [stator.dev] # to name a store as the owner of its objects, where the API server asks for it
  resources: [keyvaluestores/finalizers]
  verbs: [update]
# What a store is made of. Kubernetes deletes it with the store; of the ring's parts old ones go earlier. Some API servers (OpenShift's) let
# only those change an object's owners who may delete it: an object that has lost its owner gets the store as its owner again.
- apiGroups: [apps]
  resources: [statefulsets]
  verbs: [get, list, watch, create, update, delete]
- apiGroups: [policy]
  resources: [poddisruptionbudgets]
  verbs: [get, list, watch, create, update, delete]
- apiGroups: [""]
  resources: [services, secrets, configmaps]
  verbs: [get, list, watch, create, update, delete]
- apiGroups: [networking.k8s.io]
  resources: [networkpolicies]
  verbs: [get, create, update, delete]
# Backups and restores. The operator ends a Job whose pods do not start or do not end.
- apiGroups: [batch]
  resources: [cronjobs]
  verbs: [get, create, update, delete]
- apiGroups: [batch]
  resources: [jobs]
  verbs: [get, list, create, patch, delete]
# Server certificates, for stores that want them from cert-manager.
- apiGroups: [cert-manager.io]
  resources: [certificates]
  verbs: [get, create, update, delete]
# Its nodes, replaced as the PodDisruptionBudget lets them go or deleted if they do not start, and labelled while they are cut off.
# Their volumes grow, and go with a lost host or with a store whose deletionPolicy is Delete.
- apiGroups: [""]
  resources: [pods]
  verbs: [get, list, watch, patch, delete]
- apiGroups: [""]
  resources: [pods/eviction]
  verbs: [create]
- apiGroups: [""]
  resources: [persistentvolumeclaims]
  verbs: [get, list, watch, update, patch, delete]
- apiGroups: [""] # whether it is being deleted, and takes the volumes with it
  resources: [namespaces]
  verbs: [get]
- apiGroups: [""] # their UIDs, by which nodes of a linked store notice that they are restored copies
  resources: [serviceaccounts]
  verbs: [get]
# Which of several installations manages the stores of a namespace.
- apiGroups: [coordination.k8s.io]
  resources: [leases]
  verbs: [get, create, update]
# What it tells, and what Kubernetes tells of pods that it does not make.
- apiGroups: [""]
  resources: [events]
  verbs: [get, list, create, update]
{{- end }}
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: {{ include "stator.clusterName" . }}
  labels:
    {{- include "stator.labels" . | nindent 4 }}
rules:
# In which zones the hosts are, whether they are ready, which host a volume is bound to, and whether volumes can grow.
- apiGroups: [""]
  resources: [nodes]
  verbs: [get, list]
- apiGroups: [""]
  resources: [persistentvolumes]
  verbs: [get]
- apiGroups: [storage.k8s.io]
  resources: [storageclasses]
  verbs: [get]
{{- if not .Values.watchNamespaces }}
{{- include "stator.rulesOfStores" . }}
{{- end }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: {{ include "stator.clusterName" . }}
  labels:
    {{- include "stator.labels" . | nindent 4 }}
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: {{ include "stator.clusterName" . }}
subjects:
- kind: ServiceAccount
  name: stator-operator
  namespace: {{ .Release.Namespace | quote }}
{{- range .Values.watchNamespaces }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: stator-operator-stores
  namespace: {{ . | quote }}
  labels:
    {{- include "stator.labels" $ | nindent 4 }}
rules:
{{- include "stator.rulesOfStores" $ }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: stator-operator-stores
  namespace: {{ . | quote }}
  labels:
    {{- include "stator.labels" $ | nindent 4 }}
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: stator-operator-stores
subjects:
- kind: ServiceAccount
  name: stator-operator
  namespace: {{ $.Release.Namespace | quote }}
{{- end }}
---
# Which of several operators leads.
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: stator-operator
  namespace: {{ .Release.Namespace | quote }}
  labels:
    {{- include "stator.labels" . | nindent 4 }}
rules:
- apiGroups: [coordination.k8s.io]
  resources: [leases]
  verbs: [create]
- apiGroups: [coordination.k8s.io]
  resources: [leases]
  resourceNames: [stator-operator]
  verbs: [get, update, patch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: stator-operator
  namespace: {{ .Release.Namespace | quote }}
  labels:
    {{- include "stator.labels" . | nindent 4 }}
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: stator-operator
subjects:
- kind: ServiceAccount
  name: stator-operator
  namespace: {{ .Release.Namespace | quote }}
