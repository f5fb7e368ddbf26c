# Generated from the types in dev.stator.operator.api; rewritten by
# ./mvnw -pl operator -am test -Dtest=CrdTest -Dgenerated.rewrite=true
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: keyvaluestores.stator.dev
spec:
  group: stator.dev
  names:
    kind: KeyValueStore
    listKind: KeyValueStoreList
    plural: keyvaluestores
    shortNames:
    - kvs
    singular: keyvaluestore
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
    - description: "The replication factor, the read quorum and the write quorum"
      jsonPath: .status.quorum
      name: N/R/W
      priority: 0
      type: string
    - description: The number of nodes in all pools
      jsonPath: .status.nodes
      name: NODES
      priority: 0
      type: integer
    - description: Whether the store matches its spec and serves requests
      jsonPath: ".status.conditions[?(@.type==\"Ready\")].status"
      name: READY
      priority: 0
      type: string
    - description: Whether every partition has enough reachable replicas for reads and writes
      jsonPath: ".status.conditions[?(@.type==\"QuorumAvailable\")].status"
      name: AVAILABLE
      priority: 0
      type: string
    - description: Whether no data is moving between nodes
      jsonPath: ".status.conditions[?(@.type==\"RingStable\")].status"
      name: STABLE
      priority: 0
      type: string
    - description: "How close the fullest node is to its weighted share, in percent (100: exact)"
      jsonPath: .status.ring.balancePercent
      name: BALANCE
      priority: 0
      type: integer
    - description: Version of Stator that the nodes run
      jsonPath: .status.version
      name: VERSION
      priority: 0
      type: string
    - description: Time since the store was created
      jsonPath: .metadata.creationTimestamp
      name: AGE
      priority: 0
      type: date
    - description: What is done and what is left of the change in progress
      jsonPath: .status.operation.progress
      name: OPERATION
      priority: 0
      type: string
    name: v1alpha1
    schema:
      openAPIV3Schema:
        description: "A KeyValueStore is a leaderless, eventually consistent key-value store like Dynamo."
        properties:
          spec:
            description: spec is the desired state of the store.
            properties:
              backup:
                description: backup schedules backups to S3-compatible object storage. A change restarts no pod.
                properties:
                  destination:
                    description: "Backups are written to this location, s3://bucket or s3://bucket/path. Give each store its own."
                    maxLength: 512
                    type: string
                  full:
                    description: "If full is true, each backup copies all keys. By default, most backups are incremental, and need earlier ones."
                    type: boolean
                  keep:
                    description: "keep is the number of backups of this resource to retain. Older ones are deleted after each backup, unless a retained one builds on them. By default, all are retained."
                    maximum: 100000
                    minimum: 1
                    type: integer
                  schedule:
                    description: "schedule sets when a backup begins, as in a CronJob, such as \"0 3 * * *\" or @hourly."
                    maxLength: 256
                    type: string
                  secretName:
                    description: "secretName names a Secret in this namespace with the environment variables for S3, such as AWS_ACCESS_KEY_ID, AWS_SECRET_ACCESS_KEY, AWS_REGION and AWS_ENDPOINT_URL."
                    maxLength: 253
                    pattern: "^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$"
                    type: string
                  serviceAccountName:
                    description: "The pods run as this ServiceAccount, for an IAM role of AWS. They get no token for the API server. The default is the namespace's default account."
                    maxLength: 253
                    pattern: "^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$"
                    type: string
                  template:
                    description: "template sets the scheduling, the metadata and other settings of the pods. It adds to the settings that they take from the pools."
                    properties:
                      affinity:
                        description: "affinity sets the scheduling constraints of the pods. Without a podAntiAffinity, nodes spread over hosts and zones where possible."
                        properties:
                          nodeAffinity:
                            description: nodeAffinity prefers or requires Kubernetes nodes by their labels.
                            properties:
                              preferredDuringSchedulingIgnoredDuringExecution:
                                description: The scheduler prefers the node with the highest sum of matching weights.
                                items:
                                  properties:
                                    preference:
                                      description: The weight applies if this term matches.
                                      properties:
                                        matchExpressions:
                                          description: All of these label requirements must match.
                                          items:
                                            properties:
                                              key:
                                                description: key names the label or field.
                                                type: string
                                              operator:
                                                description: "operator is In, NotIn, Exists or DoesNotExist, and for nodes also Gt or Lt."
                                                type: string
                                              values:
                                                description: The operator compares with these values. Exists and DoesNotExist take none.
                                                items:
                                                  type: string
                                                type: array
                                            required:
                                            - key
                                            - operator
                                            type: object
                                          type: array
                                        matchFields:
                                          description: All of these requirements on the node's fields must match.
                                          items:
                                            properties:
                                              key:
                                                description: key names the label or field.
                                                type: string
                                              operator:
                                                description: "operator is In, NotIn, Exists or DoesNotExist, and for nodes also Gt or Lt."
                                                type: string
                                              values:
                                                description: The operator compares with these values. Exists and DoesNotExist take none.
                                                items:
                                                  type: string
                                                type: array
                                            required:
                                            - key
                                            - operator
                                            type: object
                                          type: array
                                      type: object
                                    weight:
                                      description: "The term counts with this weight, 1 to 100."
                                      maximum: 100
                                      minimum: 1
                                      type: integer
                                  required:
                                  - preference
                                  - weight
                                  type: object
                                type: array
                              requiredDuringSchedulingIgnoredDuringExecution:
                                description: The scheduler must satisfy these terms.
                                properties:
                                  nodeSelectorTerms:
                                    description: At least one of these terms must match.
                                    items:
                                      properties:
                                        matchExpressions:
                                          description: All of these label requirements must match.
                                          items:
                                            properties:
                                              key:
                                                description: key names the label or field.
                                                type: string
                                              operator:
                                                description: "operator is In, NotIn, Exists or DoesNotExist, and for nodes also Gt or Lt."
                                                type: string
                                              values:
                                                description: The operator compares with these values. Exists and DoesNotExist take none.
                                                items:
                                                  type: string
                                                type: array
                                            required:
                                            - key
                                            - operator
                                            type: object
                                          type: array
                                        matchFields:
                                          description: All of these requirements on the node's fields must match.
                                          items:
                                            properties:
                                              key:
                                                description: key names the label or field.
                                                type: string
                                              operator:
                                                description: "operator is In, NotIn, Exists or DoesNotExist, and for nodes also Gt or Lt."
                                                type: string
                                              values:
                                                description: The operator compares with these values. Exists and DoesNotExist take none.
                                                items:
                                                  type: string
                                                type: array
                                            required:
                                            - key
                                            - operator
                                            type: object
                                          type: array
                                      type: object
                                    type: array
                                required:
                                - nodeSelectorTerms
                                type: object
                            type: object
                          podAffinity:
                            description: podAffinity places the pod near other pods.
                            properties:
                              preferredDuringSchedulingIgnoredDuringExecution:
                                description: The scheduler prefers the node with the highest sum of matching weights.
                                items:
                                  properties:
                                    podAffinityTerm:
                                      description: The weight applies if this term matches.
                                      properties:
                                        labelSelector:
                                          description: labelSelector selects the pods that count.
                                          properties:
                                            matchExpressions:
                                              description: All of these label requirements must match.
                                              items:
                                                properties:
                                                  key:
                                                    description: key names the label or field.
                                                    type: string
                                                  operator:
                                                    description: "operator is In, NotIn, Exists or DoesNotExist, and for nodes also Gt or Lt."
                                                    type: string
                                                  values:
                                                    description: The operator compares with these values. Exists and DoesNotExist take none.
                                                    items:
                                                      type: string
                                                    type: array
                                                required:
                                                - key
                                                - operator
                                                type: object
                                              type: array
                                            matchLabels:
                                              additionalProperties:
                                                type: string
                                              description: These labels must have these values.
                                              type: object
                                          type: object
                                        matchLabelKeys:
                                          description: These labels must have the same values as on the pod itself.
                                          items:
                                            type: string
                                          type: array
                                        mismatchLabelKeys:
                                          description: These labels must have other values than on the pod itself.
                                          items:
                                            type: string
                                          type: array
                                        namespaceSelector:
                                          description: namespaceSelector selects the namespaces whose pods count.
                                          properties:
                                            matchExpressions:
                                              description: All of these label requirements must match.
                                              items:
                                                properties:
                                                  key:
                                                    description: key names the label or field.
                                                    type: string
                                                  operator:
                                                    description: "operator is In, NotIn, Exists or DoesNotExist, and for nodes also Gt or Lt."
                                                    type: string
                                                  values:
                                                    description: The operator compares with these values. Exists and DoesNotExist take none.
                                                    items:
                                                      type: string
                                                    type: array
                                                required:
                                                - key
                                                - operator
                                                type: object
                                              type: array
                                            matchLabels:
                                              additionalProperties:
                                                type: string
                                              description: These labels must have these values.
                                              type: object
                                          type: object
                                        namespaces:
                                          description: Pods of these namespaces count. The default is the pod's own.
                                          items:
                                            type: string
                                          type: array
                                        topologyKey:
                                          description: Kubernetes nodes with the same value of this label form one domain.
                                          type: string
                                      required:
                                      - topologyKey
                                      type: object
                                    weight:
                                      description: "The term counts with this weight, 1 to 100."
                                      maximum: 100
                                      minimum: 1
                                      type: integer
                                  required:
                                  - podAffinityTerm
                                  - weight
                                  type: object
                                type: array
                              requiredDuringSchedulingIgnoredDuringExecution:
                                description: The scheduler must satisfy these terms.
                                items:
                                  properties:
                                    labelSelector:
                                      description: labelSelector selects the pods that count.
                                      properties:
                                        matchExpressions:
                                          description: All of these label requirements must match.
                                          items:
                                            properties:
                                              key:
                                                description: key names the label or field.
                                                type: string
                                              operator:
                                                description: "operator is In, NotIn, Exists or DoesNotExist, and for nodes also Gt or Lt."
                                                type: string
                                              values:
                                                description: The operator compares with these values. Exists and DoesNotExist take none.
                                                items:
                                                  type: string
                                                type: array
                                            required:
                                            - key
                                            - operator
                                            type: object
                                          type: array
                                        matchLabels:
                                          additionalProperties:
                                            type: string
                                          description: These labels must have these values.
                                          type: object
                                      type: object
                                    matchLabelKeys:
                                      description: These labels must have the same values as on the pod itself.
                                      items:
                                        type: string
                                      type: array
                                    mismatchLabelKeys:
                                      description: These labels must have other values than on the pod itself.
                                      items:
                                        type: string
                                      type: array
                                    namespaceSelector:
                                      description: namespaceSelector selects the namespaces whose pods count.
                                      properties:
                                        matchExpressions:
                                          description: All of these label requirements must match.
                                          items:
                                            properties:
                                              key:
                                                description: key names the label or field.
                                                type: string
                                              operator:
                                                description: "operator is In, NotIn, Exists or DoesNotExist, and for nodes also Gt or Lt."
                                                type: string
                                              values:
                                                description: The operator compares with these values. Exists and DoesNotExist take none.
                                                items:
                                                  type: string
                                                type: array
                                            required:
                                            - key
                                            - operator
                                            type: object
                                          type: array
                                        matchLabels:
                                          additionalProperties:
                                            type: string
                                          description: These labels must have these values.
                                          type: object
                                      type: object
                                    namespaces:
                                      description: Pods of these namespaces count. The default is the pod's own.
                                      items:
                                        type: string
                                      type: array
                                    topologyKey:
                                      description: Kubernetes nodes with the same value of this label form one domain.
                                      type: string
                                  required:
                                  - topologyKey
                                  type: object
                                type: array
                            type: object
                          podAntiAffinity:
                            description: podAntiAffinity keeps the pod away from other pods.
                            properties:
                              preferredDuringSchedulingIgnoredDuringExecution:
                                description: The scheduler prefers the node with the highest sum of matching weights.
                                items:
                                  properties:
                                    podAffinityTerm:
                                      description: The weight applies if this term matches.
                                      properties:
                                        labelSelector:
                                          description: labelSelector selects the pods that count.
                                          properties:
                                            matchExpressions:
                                              description: All of these label requirements must match.
                                              items:
                                                properties:
                                                  key:
                                                    description: key names the label or field.
                                                    type: string
                                                  operator:
                                                    description: "operator is In, NotIn, Exists or DoesNotExist, and for nodes also Gt or Lt."
                                                    type: string
                                                  values:
                                                    description: The operator compares with these values. Exists and DoesNotExist take none.
                                                    items:
                                                      type: string
                                                    type: array
                                                required:
                                                - key
                                                - operator
                                                type: object
                                              type: array
                                            matchLabels:
                                              additionalProperties:
                                                type: string
                                              description: These labels must have these values.
                                              type: object
                                          type: object
                                        matchLabelKeys:
                                          description: These labels must have the same values as on the pod itself.
                                          items:
                                            type: string
                                          type: array
                                        mismatchLabelKeys:
                                          description: These labels must have other values than on the pod itself.
                                          items:
                                            type: string
                                          type: array
                                        namespaceSelector:
                                          description: namespaceSelector selects the namespaces whose pods count.
                                          properties:
                                            matchExpressions:
                                              description: All of these label requirements must match.
                                              items:
                                                properties:
                                                  key:
                                                    description: key names the label or field.
                                                    type: string
                                                  operator:
                                                    description: "operator is In, NotIn, Exists or DoesNotExist, and for nodes also Gt or Lt."
                                                    type: string
                                                  values:
                                                    description: The operator compares with these values. Exists and DoesNotExist take none.
                                                    items:
                                                      type: string
                                                    type: array
                                                required:
                                                - key
                                                - operator
                                                type: object
                                              type: array
                                            matchLabels:
                                              additionalProperties:
                                                type: string
                                              description: These labels must have these values.
                                              type: object
                                          type: object
                                        namespaces:
                                          description: Pods of these namespaces count. The default is the pod's own.
                                          items:
                                            type: string
                                          type: array
                                        topologyKey:
                                          description: Kubernetes nodes with the same value of this label form one domain.
                                          type: string
                                      required:
                                      - topologyKey
                                      type: object
                                    weight:
                                      description: "The term counts with this weight, 1 to 100."
                                      maximum: 100
                                      minimum: 1
                                      type: integer
                                  required:
                                  - podAffinityTerm
                                  - weight
                                  type: object
                                type: array
                              requiredDuringSchedulingIgnoredDuringExecution:
                                description: The scheduler must satisfy these terms.
                                items:
                                  properties:
                                    labelSelector:
                                      description: labelSelector selects the pods that count.
                                      properties:
                                        matchExpressions:
                                          description: All of these label requirements must match.
                                          items:
                                            properties:
                                              key:
                                                description: key names the label or field.
                                                type: string
                                              operator:
                                                description: "operator is In, NotIn, Exists or DoesNotExist, and for nodes also Gt or Lt."
                                                type: string
                                              values:
                                                description: The operator compares with these values. Exists and DoesNotExist take none.
                                                items:
                                                  type: string
                                                type: array
                                            required:
                                            - key
                                            - operator
                                            type: object
                                          type: array
                                        matchLabels:
                                          additionalProperties:
                                            type: string
                                          description: These labels must have these values.
                                          type: object
                                      type: object
                                    matchLabelKeys:
                                      description: These labels must have the same values as on the pod itself.
                                      items:
                                        type: string
                                      type: array
                                    mismatchLabelKeys:
                                      description: These labels must have other values than on the pod itself.
                                      items:
                                        type: string
                                      type: array
                                    namespaceSelector:
                                      description: namespaceSelector selects the namespaces whose pods count.
                                      properties:
                                        matchExpressions:
                                          description: All of these label requirements must match.
                                          items:
                                            properties:
                                              key:
                                                description: key names the label or field.
                                                type: string
                                              operator:
                                                description: "operator is In, NotIn, Exists or DoesNotExist, and for nodes also Gt or Lt."
                                                type: string
                                              values:
                                                description: The operator compares with these values. Exists and DoesNotExist take none.
                                                items:
                                                  type: string
                                                type: array
                                            required:
                                            - key
                                            - operator
                                            type: object
                                          type: array
                                        matchLabels:
                                          additionalProperties:
                                            type: string
                                          description: These labels must have these values.
                                          type: object
                                      type: object
                                    namespaces:
                                      description: Pods of these namespaces count. The default is the pod's own.
                                      items:
                                        type: string
                                      type: array
                                    topologyKey:
                                      description: Kubernetes nodes with the same value of this label form one domain.
                                      type: string
                                  required:
                                  - topologyKey
                                  type: object
                                type: array
                            type: object
                        type: object
                      imagePullSecrets:
                        description: The images of the pods are pulled with these Secrets.
                        items:
                          properties:
                            name:
                              description: name is the name of the Secret.
                              type: string
                          required:
                          - name
                          type: object
                        type: array
                      metadata:
                        description: metadata adds labels and annotations to the pods.
                        properties:
                          annotations:
                            additionalProperties:
                              type: string
                            description: The objects get these annotations.
                            type: object
                          labels:
                            additionalProperties:
                              type: string
                            description: The objects get these labels. The operator's own labels take precedence.
                            type: object
                        type: object
                      nodeSelector:
                        additionalProperties:
                          type: string
                        description: The pods run only on Kubernetes nodes with these labels.
                        type: object
                      patch:
                        description: "patch is a strategic merge patch of the pod template's spec, for all other settings, such as environment variables, volumes and sidecars. The container of a node is named node, and that of a backup or restore stator."
                        properties:
                          spec:
                            description: These fields are merged into the spec of the pods.
                            properties:
                              containers:
                                description: "These containers are added or changed, by name."
                                items:
                                  description: "The container of a node is named node, and that of a backup or restore stator."
                                  properties:
                                    name:
                                      description: The container has this name.
                                      maxLength: 63
                                      type: string
                                    command:
                                      description: "This field works as in a pod, but is not allowed for the container node."
                                      items:
                                        type: string
                                      type: array
                                    args:
                                      description: "This field works as in a pod, but is not allowed for the container node."
                                      items:
                                        type: string
                                      type: array
                                    image:
                                      description: "This field works as in a pod, but is not allowed for the container node."
                                      type: string
                                    resources:
                                      description: "This field works as in a pod, but is not allowed for the container node."
                                      type: object
                                      x-kubernetes-preserve-unknown-fields: true
                                  required:
                                  - name
                                  type: object
                                  x-kubernetes-preserve-unknown-fields: true
                                maxItems: 32
                                type: array
                            type: object
                            x-kubernetes-preserve-unknown-fields: true
                        required:
                        - spec
                        type: object
                      priorityClassName:
                        description: The pods have this PriorityClass.
                        maxLength: 253
                        minLength: 1
                        type: string
                      securityContext:
                        description: securityContext sets the user and groups of the pods' processes and volumes.
                        properties:
                          fsGroup:
                            description: This group ID owns the volumes. The default is chosen as for runAsUser.
                            maximum: 2147483647
                            minimum: 1
                            type: integer
                          runAsGroup:
                            description: The processes run with this group ID. The default is chosen as for runAsUser.
                            maximum: 2147483647
                            minimum: 1
                            type: integer
                          runAsUser:
                            description: "The processes run with this user ID, which cannot be root. The default is 65532, or on OpenShift an ID from the namespace's range."
                            maximum: 2147483647
                            minimum: 1
                            type: integer
                        type: object
                      serviceAccountName:
                        description: "The pods run as this ServiceAccount, but get no token for the API server. The default is the namespace's default account."
                        maxLength: 253
                        minLength: 1
                        type: string
                      tolerations:
                        description: The pods tolerate these taints.
                        items:
                          properties:
                            effect:
                              description: "effect is NoSchedule, PreferNoSchedule or NoExecute. An empty effect matches all."
                              type: string
                            key:
                              description: The taint has this key. An empty key with Exists matches every taint.
                              type: string
                            operator:
                              description: "operator is Exists or Equal. Equal, the default, also compares the taint's value."
                              type: string
                            tolerationSeconds:
                              description: The pod tolerates a NoExecute taint for this long. The default is forever.
                              type: integer
                            value:
                              description: The taint has this value.
                              type: string
                          type: object
                        type: array
                      topologySpreadConstraints:
                        description: These constraints spread the pods over the topology of the Kubernetes cluster.
                        items:
                          properties:
                            labelSelector:
                              description: labelSelector selects the pods that count.
                              properties:
                                matchExpressions:
                                  description: All of these label requirements must match.
                                  items:
                                    properties:
                                      key:
                                        description: key names the label or field.
                                        type: string
                                      operator:
                                        description: "operator is In, NotIn, Exists or DoesNotExist, and for nodes also Gt or Lt."
                                        type: string
                                      values:
                                        description: The operator compares with these values. Exists and DoesNotExist take none.
                                        items:
                                          type: string
                                        type: array
                                    required:
                                    - key
                                    - operator
                                    type: object
                                  type: array
                                matchLabels:
                                  additionalProperties:
                                    type: string
                                  description: These labels must have these values.
                                  type: object
                              type: object
                            matchLabelKeys:
                              description: These labels must have the same values as on the pod itself.
                              items:
                                type: string
                              type: array
                            maxSkew:
                              description: The domains may differ by at most this many pods.
                              maximum: 2147483647
                              minimum: 1
                              type: integer
                            minDomains:
                              description: The pods count as spread only with at least this many domains.
                              maximum: 2147483647
                              minimum: 1
                              type: integer
                            nodeAffinityPolicy:
                              description: "Honor excludes nodes outside the pod's affinity, and Ignore includes them."
                              type: string
                            nodeTaintsPolicy:
                              description: "Honor excludes nodes with untolerated taints, and Ignore includes them."
                              type: string
                            topologyKey:
                              description: Kubernetes nodes with the same value of this label form one domain.
                              type: string
                            whenUnsatisfiable:
                              description: whenUnsatisfiable is DoNotSchedule or ScheduleAnyway.
                              type: string
                          required:
                          - maxSkew
                          - topologyKey
                          - whenUnsatisfiable
                          type: object
                        type: array
                    type: object
                  timeZone:
                    default: UTC
                    description: "timeZone is the time zone of the schedule, such as Europe/Berlin."
                    maxLength: 64
                    minLength: 1
                    type: string
                required:
                - destination
                - schedule
                type: object
                x-kubernetes-validations:
                - fieldPath: .schedule
                  message: "spec.backup.schedule must have five fields (minute, hour, day, month, weekday) such as '0 3 * * *', or be @hourly, @daily, @weekly, @monthly or @yearly"
                  rule: "self.schedule.matches('^(@(yearly|annually|monthly|weekly|daily|midnight|hourly)|[-0-9*?,/]+( +[-0-9*?,/]+){2}( +[-0-9A-Za-z*?,/]+){2})$')"
                - fieldPath: .destination
                  message: "spec.backup.destination must be s3://bucket or s3://bucket/path, with a bucket of 3 to 63 characters (a-z, 0-9, -, ., _) and a path of letters, digits and -_.=/"
                  rule: "self.destination.matches('^s3://[a-z0-9][-a-z0-9._]{1,61}[a-z0-9](/[-A-Za-z0-9_.=]+)*/?$')"
              commonMetadata:
                description: "commonMetadata adds labels and annotations to all objects of the store, including its pods, claims and Jobs. A change restarts the nodes."
                properties:
                  annotations:
                    additionalProperties:
                      type: string
                    description: The objects get these annotations.
                    type: object
                  labels:
                    additionalProperties:
                      type: string
                    description: The objects get these labels. The operator's own labels take precedence.
                    type: object
                type: object
              conflictResolution:
                default: Siblings
                description: "conflictResolution decides between concurrent writes of a key. Siblings keeps all of them, and clients merge them. LastWriteWins keeps the write with the latest timestamp, and loses the others. It is immutable."
                enum:
                - Siblings
                - LastWriteWins
                type: string
              deletionPolicy:
                default: Retain
                description: "deletionPolicy decides what happens to the volumes when this resource is deleted. Retain keeps them, and a store with the same name and settings adopts them. Delete deletes them with all data."
                enum:
                - Retain
                - Delete
                type: string
              durability:
                default: Fsync
                description: "durability sets when a node acknowledges a write. With Fsync, the write is on disk. With Buffered, it is in memory and reaches the disk within a second, so a power cut can lose it. It is immutable."
                enum:
                - Fsync
                - Buffered
                type: string
              hintedHandoff:
                default:
                  maxBytesPerNode: 2Gi
                description: "With hinted handoff, a node stores writes for an unreachable owner as hints, and delivers them when the owner returns."
                properties:
                  maxBytesPerNode:
                    default: 2Gi
                    description: "A node stores at most this many bytes of hints, such as 2Gi; 0 disables hints. At the limit, other nodes store them. Hints need disk space in addition to the node's own data. A change restarts the nodes."
                    maxLength: 20
                    pattern: "^(\\+|-)?(([0-9]+(\\.[0-9]*)?)|(\\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\\+|-)?(([0-9]+(\\.[0-9]*)?)|(\\.[0-9]+))))?$"
                    type: string
                type: object
                x-kubernetes-validations:
                - fieldPath: .maxBytesPerNode
                  message: "spec.hintedHandoff.maxBytesPerNode must be a quantity of bytes that is not negative, such as 2Gi"
                  rule: isQuantity(self.maxBytesPerNode) && quantity(self.maxBytesPerNode).compareTo(quantity("0")) >= 0
              image:
                description: image is the container image of the nodes. The default is the image of the operator's own version.
                maxLength: 1024
                minLength: 1
                type: string
              limits:
                default:
                  maxValueBytes: 1048576
                  maxSiblings: 100
                description: limits restricts what clients may store.
                properties:
                  maxSiblings:
                    default: 100
                    description: "maxSiblings limits the concurrent versions of one key, 1 to 10000. At the limit, a put that replaces no version is refused with status 428."
                    maximum: 10000
                    minimum: 1
                    type: integer
                  maxValueBytes:
                    default: 1048576
                    description: "maxValueBytes is the size of the largest value in bytes, 1 to 16777216 (16 MiB). A larger value is refused with status 413."
                    maximum: 16777216
                    minimum: 1
                    type: integer
                type: object
              links:
                description: "links configures asynchronous replication with other stores, in both directions. A change restarts no pod."
                properties:
                  address:
                    description: "The other stores reach this one at this host:port. The default is the load balancer of links.service, or else the name of that Service inside the Kubernetes cluster."
                    maxLength: 259
                    pattern: "^([a-zA-Z0-9][-a-zA-Z0-9.]*|\\[[0-9a-fA-F:.]+\\]):([1-9][0-9]{0,3}|[1-5][0-9]{4}|6[0-4][0-9]{3}|65[0-4][0-9]{2}|655[0-2][0-9]|6553[0-5])$"
                    type: string
                  name:
                    description: "name identifies this store among the linked stores, such as eu."
                    maxLength: 30
                    pattern: "^[a-z]([-a-z0-9]*[a-z0-9])?$"
                    type: string
                  service:
                    default:
                      type: ClusterIP
                      port: 7001
                    description: service configures the Service through which the other stores reach port 7001 of the nodes.
                    properties:
                      annotations:
                        additionalProperties:
                          type: string
                        description: This field has the same meaning as in spec.service.
                        type: object
                      externalTrafficPolicy:
                        description: This field has the same meaning as in spec.service.
                        enum:
                        - Cluster
                        - Local
                        type: string
                      loadBalancerClass:
                        description: This field has the same meaning as in spec.service.
                        maxLength: 253
                        minLength: 1
                        type: string
                      loadBalancerSourceRanges:
                        description: This field has the same meaning as in spec.service.
                        items:
                          maxLength: 43
                          pattern: "^(([0-9]{1,3}\\.){3}[0-9]{1,3}/[0-9]{1,2}|[0-9a-fA-F:]*:[0-9a-fA-F:.]*/[0-9]{1,3})$"
                          type: string
                        maxItems: 100
                        type: array
                      port:
                        default: 7001
                        description: The Service accepts mutual TLS on this port.
                        maximum: 65535
                        minimum: 1
                        type: integer
                      type:
                        default: ClusterIP
                        description: This field has the same meaning as in spec.service.
                        enum:
                        - ClusterIP
                        - NodePort
                        - LoadBalancer
                        type: string
                    type: object
                    x-kubernetes-validations:
                    - message: loadBalancerClass and loadBalancerSourceRanges require the type LoadBalancer
                      rule: self.type == 'LoadBalancer' || (!has(self.loadBalancerClass) && !has(self.loadBalancerSourceRanges))
                    - message: externalTrafficPolicy requires the type LoadBalancer or NodePort
                      rule: self.type != 'ClusterIP' || !has(self.externalTrafficPolicy)
                    - message: loadBalancerClass is immutable while the type is LoadBalancer
                      reason: FieldValueForbidden
                      rule: self.type != 'LoadBalancer' || oldSelf.type != 'LoadBalancer' || (has(self.loadBalancerClass) == has(oldSelf.loadBalancerClass) && (!has(self.loadBalancerClass) || self.loadBalancerClass == oldSelf.loadBalancerClass))
                  stores:
                    description: "stores lists all other linked stores. A store that is removed from the list counts as paused for a day, and is then given up permanently."
                    items:
                      properties:
                        name:
                          description: "name identifies the other store in the status, events and metrics."
                          maxLength: 30
                          pattern: "^[a-z]([-a-z0-9]*[a-z0-9])?$"
                          type: string
                        paused:
                          default: false
                          description: "If paused is true, the link sends and accepts nothing, and no linked store purges tombstones."
                          type: boolean
                        secretName:
                          description: secretName names a Secret in this namespace with the data of the other store's Secret <store>-link.
                          maxLength: 253
                          pattern: "^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$"
                          type: string
                      required:
                      - name
                      - secretName
                      type: object
                    maxItems: 15
                    type: array
                    x-kubernetes-list-map-keys:
                    - name
                    x-kubernetes-list-type: map
                required:
                - name
                type: object
              networkPolicy:
                description: "networkPolicy makes the operator create a NetworkPolicy that restricts connections to the nodes. By default, it creates none."
                properties:
                  clients:
                    description: "Only these peers may connect to port 8443, written as in a NetworkPolicy. By default, all clients may. An empty list admits only the store's own backup and restore pods."
                    items:
                      properties:
                        ipBlock:
                          description: ipBlock selects clients by IP address.
                          properties:
                            cidr:
                              description: "cidr is a range of addresses, such as 10.0.0.0/8."
                              type: string
                            except:
                              description: These ranges within cidr are excluded.
                              items:
                                type: string
                              type: array
                          required:
                          - cidr
                          type: object
                        namespaceSelector:
                          description: namespaceSelector selects the namespaces whose pods count.
                          properties:
                            matchExpressions:
                              description: All of these label requirements must match.
                              items:
                                properties:
                                  key:
                                    description: key names the label or field.
                                    type: string
                                  operator:
                                    description: "operator is In, NotIn, Exists or DoesNotExist, and for nodes also Gt or Lt."
                                    type: string
                                  values:
                                    description: The operator compares with these values. Exists and DoesNotExist take none.
                                    items:
                                      type: string
                                    type: array
                                required:
                                - key
                                - operator
                                type: object
                              type: array
                            matchLabels:
                              additionalProperties:
                                type: string
                              description: These labels must have these values.
                              type: object
                          type: object
                        podSelector:
                          description: "podSelector selects pods, in the store's namespace unless namespaceSelector is set."
                          properties:
                            matchExpressions:
                              description: All of these label requirements must match.
                              items:
                                properties:
                                  key:
                                    description: key names the label or field.
                                    type: string
                                  operator:
                                    description: "operator is In, NotIn, Exists or DoesNotExist, and for nodes also Gt or Lt."
                                    type: string
                                  values:
                                    description: The operator compares with these values. Exists and DoesNotExist take none.
                                    items:
                                      type: string
                                    type: array
                                required:
                                - key
                                - operator
                                type: object
                              type: array
                            matchLabels:
                              additionalProperties:
                                type: string
                              description: These labels must have these values.
                              type: object
                          type: object
                      type: object
                    maxItems: 100
                    type: array
                type: object
              nodePools:
                description: "A node pool is a group of equal nodes. To scale, change a pool's replicas, or add or remove a pool. The pools need at least replication.factor nodes in total."
                items:
                  properties:
                    capacityWeight:
                      default: 100
                      description: "capacityWeight is the capacity of each node of the pool relative to other nodes, 1 to 10000. A node of weight 200 holds twice the data of a node of weight 100. It may change at any time."
                      maximum: 10000
                      minimum: 1
                      type: integer
                    name:
                      description: name identifies the pool within the store. It is a lower-case letter followed by lower-case letters and digits. The pool's nodes are named <store>-<pool>-<ordinal>.
                      maxLength: 20
                      pattern: "^[a-z][a-z0-9]*$"
                      type: string
                    nodeOverrides:
                      description: A node override gives one node another weight than its pool has.
                      items:
                        properties:
                          capacityWeight:
                            description: "capacityWeight is the capacity of this node relative to other nodes, 0 to 10000. A weight of 0 drains the node: its data moves to the others."
                            maximum: 10000
                            minimum: 0
                            type: integer
                          ordinal:
                            description: "ordinal selects a node of the pool, counted from 0."
                            maximum: 9999
                            minimum: 0
                            type: integer
                        required:
                        - capacityWeight
                        - ordinal
                        type: object
                      maxItems: 1000
                      type: array
                      x-kubernetes-list-map-keys:
                      - ordinal
                      x-kubernetes-list-type: map
                    replicas:
                      description: "replicas is the number of nodes (pods) in the pool. When it grows, all new nodes join together. When it shrinks, the nodes with the highest ordinals leave."
                      maximum: 10000
                      minimum: 0
                      type: integer
                    resources:
                      description: resources sets the CPU and memory of each node.
                      properties:
                        limits:
                          description: "limits caps the resources of the container, such as {cpu: 2, memory: 2Gi}. A node sizes its heap, buffers and caches by limits.memory. Without that limit, the heap is small, or 40% of requests.memory if that is more."
                          type: object
                          x-kubernetes-preserve-unknown-fields: true
                        requests:
                          description: "The scheduler reserves these resources. A node runs one shard (event loop) per CPU of requests.cpu, rounded up, as far as its memory allows. Without a CPU request or limit, a node requests 100m."
                          type: object
                          x-kubernetes-preserve-unknown-fields: true
                      type: object
                    storage:
                      default:
                        size: 10Gi
                      description: storage configures the persistent volume of each node.
                      properties:
                        allowSmallerSize:
                          description: "If allowSmallerSize is true, size may decrease, to revert a size that the volumes cannot reach. Existing volumes keep their size."
                          type: boolean
                        metadata:
                          description: metadata adds labels and annotations to the pool's PersistentVolumeClaims. Existing claims keep those that you remove.
                          properties:
                            annotations:
                              additionalProperties:
                                type: string
                              description: The objects get these annotations.
                              type: object
                            labels:
                              additionalProperties:
                                type: string
                              description: The objects get these labels. The operator's own labels take precedence.
                              type: object
                          type: object
                        size:
                          default: 10Gi
                          description: "size is the size of the volume, such as 10Gi. It can grow if the StorageClass allows that. A volume never shrinks."
                          maxLength: 20
                          pattern: "^(\\+|-)?(([0-9]+(\\.[0-9]*)?)|(\\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\\+|-)?(([0-9]+(\\.[0-9]*)?)|(\\.[0-9]+))))?$"
                          type: string
                        storageClassName:
                          description: storageClassName names the StorageClass. The default is the Kubernetes cluster's default class. It is immutable.
                          maxLength: 253
                          type: string
                      type: object
                      x-kubernetes-validations:
                      - fieldPath: .size
                        message: size must be a positive quantity such as 10Gi
                        rule: isQuantity(self.size) && quantity(self.size).isGreaterThan(quantity("0"))
                      - fieldPath: .size
                        message: "spec.nodePools.storage.size may only grow, unless allowSmallerSize is true"
                        reason: FieldValueForbidden
                        rule: quantity(self.size).compareTo(quantity(oldSelf.size)) >= 0 || (has(self.allowSmallerSize) && self.allowSmallerSize)
                      - message: spec.nodePools.storage.storageClassName is immutable
                        reason: FieldValueForbidden
                        rule: has(self.storageClassName) == has(oldSelf.storageClassName) && (!has(self.storageClassName) || self.storageClassName == oldSelf.storageClassName)
                    template:
                      description: "template sets the scheduling, the metadata and other settings of the pool's pods."
                      properties:
                        affinity:
                          description: "affinity sets the scheduling constraints of the pods. Without a podAntiAffinity, nodes spread over hosts and zones where possible."
                          properties:
                            nodeAffinity:
                              description: nodeAffinity prefers or requires Kubernetes nodes by their labels.
                              properties:
                                preferredDuringSchedulingIgnoredDuringExecution:
                                  description: The scheduler prefers the node with the highest sum of matching weights.
                                  items:
                                    properties:
                                      preference:
                                        description: The weight applies if this term matches.
                                        properties:
                                          matchExpressions:
                                            description: All of these label requirements must match.
                                            items:
                                              properties:
                                                key:
                                                  description: key names the label or field.
                                                  type: string
                                                operator:
                                                  description: "operator is In, NotIn, Exists or DoesNotExist, and for nodes also Gt or Lt."
                                                  type: string
                                                values:
                                                  description: The operator compares with these values. Exists and DoesNotExist take none.
                                                  items:
                                                    type: string
                                                  type: array
                                              required:
                                              - key
                                              - operator
                                              type: object
                                            type: array
                                          matchFields:
                                            description: All of these requirements on the node's fields must match.
                                            items:
                                              properties:
                                                key:
                                                  description: key names the label or field.
                                                  type: string
                                                operator:
                                                  description: "operator is In, NotIn, Exists or DoesNotExist, and for nodes also Gt or Lt."
                                                  type: string
                                                values:
                                                  description: The operator compares with these values. Exists and DoesNotExist take none.
                                                  items:
                                                    type: string
                                                  type: array
                                              required:
                                              - key
                                              - operator
                                              type: object
                                            type: array
                                        type: object
                                      weight:
                                        description: "The term counts with this weight, 1 to 100."
                                        maximum: 100
                                        minimum: 1
                                        type: integer
                                    required:
                                    - preference
                                    - weight
                                    type: object
                                  type: array
                                requiredDuringSchedulingIgnoredDuringExecution:
                                  description: The scheduler must satisfy these terms.
                                  properties:
                                    nodeSelectorTerms:
                                      description: At least one of these terms must match.
                                      items:
                                        properties:
                                          matchExpressions:
                                            description: All of these label requirements must match.
                                            items:
                                              properties:
                                                key:
                                                  description: key names the label or field.
                                                  type: string
                                                operator:
                                                  description: "operator is In, NotIn, Exists or DoesNotExist, and for nodes also Gt or Lt."
                                                  type: string
                                                values:
                                                  description: The operator compares with these values. Exists and DoesNotExist take none.
                                                  items:
                                                    type: string
                                                  type: array
                                              required:
                                              - key
                                              - operator
                                              type: object
                                            type: array
                                          matchFields:
                                            description: All of these requirements on the node's fields must match.
                                            items:
                                              properties:
                                                key:
                                                  description: key names the label or field.
                                                  type: string
                                                operator:
                                                  description: "operator is In, NotIn, Exists or DoesNotExist, and for nodes also Gt or Lt."
                                                  type: string
                                                values:
                                                  description: The operator compares with these values. Exists and DoesNotExist take none.
                                                  items:
                                                    type: string
                                                  type: array
                                              required:
                                              - key
                                              - operator
                                              type: object
                                            type: array
                                        type: object
                                      type: array
                                  required:
                                  - nodeSelectorTerms
                                  type: object
                              type: object
                            podAffinity:
                              description: podAffinity places the pod near other pods.
                              properties:
                                preferredDuringSchedulingIgnoredDuringExecution:
                                  description: The scheduler prefers the node with the highest sum of matching weights.
                                  items:
                                    properties:
                                      podAffinityTerm:
                                        description: The weight applies if this term matches.
                                        properties:
                                          labelSelector:
                                            description: labelSelector selects the pods that count.
                                            properties:
                                              matchExpressions:
                                                description: All of these label requirements must match.
                                                items:
                                                  properties:
                                                    key:
                                                      description: key names the label or field.
                                                      type: string
                                                    operator:
                                                      description: "operator is In, NotIn, Exists or DoesNotExist, and for nodes also Gt or Lt."
                                                      type: string
                                                    values:
                                                      description: The operator compares with these values. Exists and DoesNotExist take none.
                                                      items:
                                                        type: string
                                                      type: array
                                                  required:
                                                  - key
                                                  - operator
                                                  type: object
                                                type: array
                                              matchLabels:
                                                additionalProperties:
                                                  type: string
                                                description: These labels must have these values.
                                                type: object
                                            type: object
                                          matchLabelKeys:
                                            description: These labels must have the same values as on the pod itself.
                                            items:
                                              type: string
                                            type: array
                                          mismatchLabelKeys:
                                            description: These labels must have other values than on the pod itself.
                                            items:
                                              type: string
                                            type: array
                                          namespaceSelector:
                                            description: namespaceSelector selects the namespaces whose pods count.
                                            properties:
                                              matchExpressions:
                                                description: All of these label requirements must match.
                                                items:
                                                  properties:
                                                    key:
                                                      description: key names the label or field.
                                                      type: string
                                                    operator:
                                                      description: "operator is In, NotIn, Exists or DoesNotExist, and for nodes also Gt or Lt."
                                                      type: string
                                                    values:
                                                      description: The operator compares with these values. Exists and DoesNotExist take none.
                                                      items:
                                                        type: string
                                                      type: array
                                                  required:
                                                  - key
                                                  - operator
                                                  type: object
                                                type: array
                                              matchLabels:
                                                additionalProperties:
                                                  type: string
                                                description: These labels must have these values.
                                                type: object
                                            type: object
                                          namespaces:
                                            description: Pods of these namespaces count. The default is the pod's own.
                                            items:
                                              type: string
                                            type: array
                                          topologyKey:
                                            description: Kubernetes nodes with the same value of this label form one domain.
                                            type: string
                                        required:
                                        - topologyKey
                                        type: object
                                      weight:
                                        description: "The term counts with this weight, 1 to 100."
                                        maximum: 100
                                        minimum: 1
                                        type: integer
                                    required:
                                    - podAffinityTerm
                                    - weight
                                    type: object
                                  type: array
                                requiredDuringSchedulingIgnoredDuringExecution:
                                  description: The scheduler must satisfy these terms.
                                  items:
                                    properties:
                                      labelSelector:
                                        description: labelSelector selects the pods that count.
                                        properties:
                                          matchExpressions:
                                            description: All of these label requirements must match.
                                            items:
                                              properties:
                                                key:
                                                  description: key names the label or field.
                                                  type: string
                                                operator:
                                                  description: "operator is In, NotIn, Exists or DoesNotExist, and for nodes also Gt or Lt."
                                                  type: string
                                                values:
                                                  description: The operator compares with these values. Exists and DoesNotExist take none.
                                                  items:
                                                    type: string
                                                  type: array
                                              required:
                                              - key
                                              - operator
                                              type: object
                                            type: array
                                          matchLabels:
                                            additionalProperties:
                                              type: string
                                            description: These labels must have these values.
                                            type: object
                                        type: object
                                      matchLabelKeys:
                                        description: These labels must have the same values as on the pod itself.
                                        items:
                                          type: string
                                        type: array
                                      mismatchLabelKeys:
                                        description: These labels must have other values than on the pod itself.
                                        items:
                                          type: string
                                        type: array
                                      namespaceSelector:
                                        description: namespaceSelector selects the namespaces whose pods count.
                                        properties:
                                          matchExpressions:
                                            description: All of these label requirements must match.
                                            items:
                                              properties:
                                                key:
                                                  description: key names the label or field.
                                                  type: string
                                                operator:
                                                  description: "operator is In, NotIn, Exists or DoesNotExist, and for nodes also Gt or Lt."
                                                  type: string
                                                values:
                                                  description: The operator compares with these values. Exists and DoesNotExist take none.
                                                  items:
                                                    type: string
                                                  type: array
                                              required:
                                              - key
                                              - operator
                                              type: object
                                            type: array
                                          matchLabels:
                                            additionalProperties:
                                              type: string
                                            description: These labels must have these values.
                                            type: object
                                        type: object
                                      namespaces:
                                        description: Pods of these namespaces count. The default is the pod's own.
                                        items:
                                          type: string
                                        type: array
                                      topologyKey:
                                        description: Kubernetes nodes with the same value of this label form one domain.
                                        type: string
                                    required:
                                    - topologyKey
                                    type: object
                                  type: array
                              type: object
                            podAntiAffinity:
                              description: podAntiAffinity keeps the pod away from other pods.
                              properties:
                                preferredDuringSchedulingIgnoredDuringExecution:
                                  description: The scheduler prefers the node with the highest sum of matching weights.
                                  items:
                                    properties:
                                      podAffinityTerm:
                                        description: The weight applies if this term matches.
                                        properties:
                                          labelSelector:
                                            description: labelSelector selects the pods that count.
                                            properties:
                                              matchExpressions:
                                                description: All of these label requirements must match.
                                                items:
                                                  properties:
                                                    key:
                                                      description: key names the label or field.
                                                      type: string
                                                    operator:
                                                      description: "operator is In, NotIn, Exists or DoesNotExist, and for nodes also Gt or Lt."
                                                      type: string
                                                    values:
                                                      description: The operator compares with these values. Exists and DoesNotExist take none.
                                                      items:
                                                        type: string
                                                      type: array
                                                  required:
                                                  - key
                                                  - operator
                                                  type: object
                                                type: array
                                              matchLabels:
                                                additionalProperties:
                                                  type: string
                                                description: These labels must have these values.
                                                type: object
                                            type: object
                                          matchLabelKeys:
                                            description: These labels must have the same values as on the pod itself.
                                            items:
                                              type: string
                                            type: array
                                          mismatchLabelKeys:
                                            description: These labels must have other values than on the pod itself.
                                            items:
                                              type: string
                                            type: array
                                          namespaceSelector:
                                            description: namespaceSelector selects the namespaces whose pods count.
                                            properties:
                                              matchExpressions:
                                                description: All of these label requirements must match.
                                                items:
                                                  properties:
                                                    key:
                                                      description: key names the label or field.
                                                      type: string
                                                    operator:
                                                      description: "operator is In, NotIn, Exists or DoesNotExist, and for nodes also Gt or Lt."
                                                      type: string
                                                    values:
                                                      description: The operator compares with these values. Exists and DoesNotExist take none.
                                                      items:
                                                        type: string
                                                      type: array
                                                  required:
                                                  - key
                                                  - operator
                                                  type: object
                                                type: array
                                              matchLabels:
                                                additionalProperties:
                                                  type: string
                                                description: These labels must have these values.
                                                type: object
                                            type: object
                                          namespaces:
                                            description: Pods of these namespaces count. The default is the pod's own.
                                            items:
                                              type: string
                                            type: array
                                          topologyKey:
                                            description: Kubernetes nodes with the same value of this label form one domain.
                                            type: string
                                        required:
                                        - topologyKey
                                        type: object
                                      weight:
                                        description: "The term counts with this weight, 1 to 100."
                                        maximum: 100
                                        minimum: 1
                                        type: integer
                                    required:
                                    - podAffinityTerm
                                    - weight
                                    type: object
                                  type: array
                                requiredDuringSchedulingIgnoredDuringExecution:
                                  description: The scheduler must satisfy these terms.
                                  items:
                                    properties:
                                      labelSelector:
                                        description: labelSelector selects the pods that count.
                                        properties:
                                          matchExpressions:
                                            description: All of these label requirements must match.
                                            items:
                                              properties:
                                                key:
                                                  description: key names the label or field.
                                                  type: string
                                                operator:
                                                  description: "operator is In, NotIn, Exists or DoesNotExist, and for nodes also Gt or Lt."
                                                  type: string
                                                values:
                                                  description: The operator compares with these values. Exists and DoesNotExist take none.
                                                  items:
                                                    type: string
                                                  type: array
                                              required:
                                              - key
                                              - operator
                                              type: object
                                            type: array
                                          matchLabels:
                                            additionalProperties:
                                              type: string
                                            description: These labels must have these values.
                                            type: object
                                        type: object
                                      matchLabelKeys:
                                        description: These labels must have the same values as on the pod itself.
                                        items:
                                          type: string
                                        type: array
                                      mismatchLabelKeys:
                                        description: These labels must have other values than on the pod itself.
                                        items:
                                          type: string
                                        type: array
                                      namespaceSelector:
                                        description: namespaceSelector selects the namespaces whose pods count.
                                        properties:
                                          matchExpressions:
                                            description: All of these label requirements must match.
                                            items:
                                              properties:
                                                key:
                                                  description: key names the label or field.
                                                  type: string
                                                operator:
                                                  description: "operator is In, NotIn, Exists or DoesNotExist, and for nodes also Gt or Lt."
                                                  type: string
                                                values:
                                                  description: The operator compares with these values. Exists and DoesNotExist take none.
                                                  items:
                                                    type: string
                                                  type: array
                                              required:
                                              - key
                                              - operator
                                              type: object
                                            type: array
                                          matchLabels:
                                            additionalProperties:
                                              type: string
                                            description: These labels must have these values.
                                            type: object
                                        type: object
                                      namespaces:
                                        description: Pods of these namespaces count. The default is the pod's own.
                                        items:
                                          type: string
                                        type: array
                                      topologyKey:
                                        description: Kubernetes nodes with the same value of this label form one domain.
                                        type: string
                                    required:
                                    - topologyKey
                                    type: object
                                  type: array
                              type: object
                          type: object
                        imagePullSecrets:
                          description: The images of the pods are pulled with these Secrets.
                          items:
                            properties:
                              name:
                                description: name is the name of the Secret.
                                type: string
                            required:
                            - name
                            type: object
                          type: array
                        metadata:
                          description: metadata adds labels and annotations to the pods.
                          properties:
                            annotations:
                              additionalProperties:
                                type: string
                              description: The objects get these annotations.
                              type: object
                            labels:
                              additionalProperties:
                                type: string
                              description: The objects get these labels. The operator's own labels take precedence.
                              type: object
                          type: object
                        nodeSelector:
                          additionalProperties:
                            type: string
                          description: The pods run only on Kubernetes nodes with these labels.
                          type: object
                        patch:
                          description: "patch is a strategic merge patch of the pod template's spec, for all other settings, such as environment variables, volumes and sidecars. The container of a node is named node, and that of a backup or restore stator."
                          properties:
                            spec:
                              description: These fields are merged into the spec of the pods.
                              properties:
                                containers:
                                  description: "These containers are added or changed, by name."
                                  items:
                                    description: "The container of a node is named node, and that of a backup or restore stator."
                                    properties:
                                      name:
                                        description: The container has this name.
                                        maxLength: 63
                                        type: string
                                      command:
                                        description: "This field works as in a pod, but is not allowed for the container node."
                                        items:
                                          type: string
                                        type: array
                                      args:
                                        description: "This field works as in a pod, but is not allowed for the container node."
                                        items:
                                          type: string
                                        type: array
                                      image:
                                        description: "This field works as in a pod, but is not allowed for the container node."
                                        type: string
                                      resources:
                                        description: "This field works as in a pod, but is not allowed for the container node."
                                        type: object
                                        x-kubernetes-preserve-unknown-fields: true
                                    required:
                                    - name
                                    type: object
                                    x-kubernetes-preserve-unknown-fields: true
                                  maxItems: 32
                                  type: array
                              type: object
                              x-kubernetes-preserve-unknown-fields: true
                          required:
                          - spec
                          type: object
                        priorityClassName:
                          description: The pods have this PriorityClass.
                          maxLength: 253
                          minLength: 1
                          type: string
                        securityContext:
                          description: securityContext sets the user and groups of the pods' processes and volumes.
                          properties:
                            fsGroup:
                              description: This group ID owns the volumes. The default is chosen as for runAsUser.
                              maximum: 2147483647
                              minimum: 1
                              type: integer
                            runAsGroup:
                              description: The processes run with this group ID. The default is chosen as for runAsUser.
                              maximum: 2147483647
                              minimum: 1
                              type: integer
                            runAsUser:
                              description: "The processes run with this user ID, which cannot be root. The default is 65532, or on OpenShift an ID from the namespace's range."
                              maximum: 2147483647
                              minimum: 1
                              type: integer
                          type: object
                        serviceAccountName:
                          description: "The pods run as this ServiceAccount, but get no token for the API server. The default is the namespace's default account."
                          maxLength: 253
                          minLength: 1
                          type: string
                        tolerations:
                          description: The pods tolerate these taints.
                          items:
                            properties:
                              effect:
                                description: "effect is NoSchedule, PreferNoSchedule or NoExecute. An empty effect matches all."
                                type: string
                              key:
                                description: The taint has this key. An empty key with Exists matches every taint.
                                type: string
                              operator:
                                description: "operator is Exists or Equal. Equal, the default, also compares the taint's value."
                                type: string
                              tolerationSeconds:
                                description: The pod tolerates a NoExecute taint for this long. The default is forever.
                                type: integer
                              value:
                                description: The taint has this value.
                                type: string
                            type: object
                          type: array
                        topologySpreadConstraints:
                          description: These constraints spread the pods over the topology of the Kubernetes cluster.
                          items:
                            properties:
                              labelSelector:
                                description: labelSelector selects the pods that count.
                                properties:
                                  matchExpressions:
                                    description: All of these label requirements must match.
                                    items:
                                      properties:
                                        key:
                                          description: key names the label or field.
                                          type: string
                                        operator:
                                          description: "operator is In, NotIn, Exists or DoesNotExist, and for nodes also Gt or Lt."
                                          type: string
                                        values:
                                          description: The operator compares with these values. Exists and DoesNotExist take none.
                                          items:
                                            type: string
                                          type: array
                                      required:
                                      - key
                                      - operator
                                      type: object
                                    type: array
                                  matchLabels:
                                    additionalProperties:
                                      type: string
                                    description: These labels must have these values.
                                    type: object
                                type: object
                              matchLabelKeys:
                                description: These labels must have the same values as on the pod itself.
                                items:
                                  type: string
                                type: array
                              maxSkew:
                                description: The domains may differ by at most this many pods.
                                maximum: 2147483647
                                minimum: 1
                                type: integer
                              minDomains:
                                description: The pods count as spread only with at least this many domains.
                                maximum: 2147483647
                                minimum: 1
                                type: integer
                              nodeAffinityPolicy:
                                description: "Honor excludes nodes outside the pod's affinity, and Ignore includes them."
                                type: string
                              nodeTaintsPolicy:
                                description: "Honor excludes nodes with untolerated taints, and Ignore includes them."
                                type: string
                              topologyKey:
                                description: Kubernetes nodes with the same value of this label form one domain.
                                type: string
                              whenUnsatisfiable:
                                description: whenUnsatisfiable is DoNotSchedule or ScheduleAnyway.
                                type: string
                            required:
                            - maxSkew
                            - topologyKey
                            - whenUnsatisfiable
                            type: object
                          type: array
                      type: object
                      x-kubernetes-validations:
                      - fieldPath: .patch
                        message: "spec.nodePools.template.patch must not change the command, args, image or resources of the container node; set spec.image or the pool's resources instead"
                        rule: "!has(self.patch) || !has(self.patch.spec.containers) || self.patch.spec.containers.all(c, c.name != 'node' || (!has(c.command) && !has(c.args) && !has(c.image) && !has(c.resources)))"
                  required:
                  - name
                  - replicas
                  type: object
                maxItems: 32
                minItems: 1
                type: array
                x-kubernetes-list-map-keys:
                - name
                x-kubernetes-list-type: map
              partitions:
                default: 1024
                description: "partitions is the number of equal ranges into which consistent hashing divides the keys, a power of two from 16 to 1048576. Data is placed and moved by partition. Choose about 100 for each node that the store may ever have. It is immutable."
                maximum: 1048576
                minimum: 16
                type: integer
              paused:
                default: false
                description: "If paused is true, the operator reports the status and changes nothing but certificates. The nodes keep serving."
                type: boolean
              rebalance:
                default:
                  mode: Automatic
                  maxConcurrentTransfers: 2
                  targetP99Millis: 50
                description: "rebalance controls how data moves when nodes join or leave, or when their weights change."
                properties:
                  maxConcurrentTransfers:
                    default: 2
                    description: "Each node transfers at most this many partitions at a time, 1 to 1000. A higher number moves data faster, and slows requests. A change restarts no node."
                    maximum: 1000
                    minimum: 1
                    type: integer
                  mode:
                    default: Automatic
                    description: "mode decides when data moves. With Automatic, it moves at once. With Manual, it moves when you approve status.plan with the annotation stator.dev/approve-plan. Both modes replace the replicas of a lost disk at once."
                    enum:
                    - Automatic
                    - Manual
                    type: string
                  targetP99Millis:
                    default: 50
                    description: "Moves and other background work slow down, but never stop, while the p99 latency of client requests exceeds this many milliseconds, or exceeds its usual value by this many percent. A change restarts no node."
                    maximum: 10000
                    minimum: 1
                    type: integer
                type: object
              replaceLostDisksAfter:
                description: "After this time, such as 15m or 1h30m, the operator replaces a volume that is bound to one host whose Node is deleted or out of service. It deletes the volume only while the other owners have every acknowledged write. By default, it replaces no volume."
                pattern: "^([0-9]{1,6}[smhd]){1,4}$"
                type: string
              replication:
                default:
                  factor: 3
                  readQuorum: 2
                  writeQuorum: 2
                  quorum: Sloppy
                description: "replication sets the number of replicas of each key, and the read and write quorums. It is immutable."
                properties:
                  factor:
                    default: 3
                    description: "factor (N) is the number of replicas of each key, 1 to 7."
                    maximum: 7
                    minimum: 1
                    type: integer
                  quorum:
                    default: Sloppy
                    description: "quorum decides which nodes count towards W. With Sloppy, nodes that store a hint count too, so writes succeed while owners are down. With Strict, only the key's owners count."
                    enum:
                    - Sloppy
                    - Strict
                    type: string
                  readQuorum:
                    default: 2
                    description: "readQuorum (R) is the number of replicas that must answer a read, 1 to factor. With R + W > N and quorum Strict, a read sees every acknowledged write. With Sloppy, the default, that holds only once hints are delivered."
                    maximum: 7
                    minimum: 1
                    type: integer
                  writeQuorum:
                    default: 2
                    description: "writeQuorum (W) is the number of nodes that must store a write before it is acknowledged, 1 to factor."
                    maximum: 7
                    minimum: 1
                    type: integer
                type: object
                x-kubernetes-validations:
                - fieldPath: .readQuorum
                  message: spec.replication.readQuorum must not exceed factor
                  rule: self.readQuorum <= self.factor
                - fieldPath: .writeQuorum
                  message: spec.replication.writeQuorum must not exceed factor
                  rule: self.writeQuorum <= self.factor
                - fieldPath: .factor
                  message: spec.replication.factor is immutable
                  reason: FieldValueForbidden
                  rule: self.factor == oldSelf.factor
                - fieldPath: .readQuorum
                  message: spec.replication.readQuorum is immutable
                  reason: FieldValueForbidden
                  rule: self.readQuorum == oldSelf.readQuorum
                - fieldPath: .writeQuorum
                  message: spec.replication.writeQuorum is immutable
                  reason: FieldValueForbidden
                  rule: self.writeQuorum == oldSelf.writeQuorum
                - fieldPath: .quorum
                  message: spec.replication.quorum is immutable
                  reason: FieldValueForbidden
                  rule: self.quorum == oldSelf.quorum
              restoreFrom:
                description: "restoreFrom fills a new store from a backup, once. The condition Ready waits for the restore. The field cannot be added later."
                properties:
                  backup:
                    description: backup names the backup to restore. The default is the newest one that was complete when the store was created.
                    maxLength: 128
                    pattern: "^[A-Za-z0-9][A-Za-z0-9._-]*$"
                    type: string
                  secretName:
                    description: "secretName names a Secret in this namespace with the environment variables for S3, such as AWS_ACCESS_KEY_ID, AWS_SECRET_ACCESS_KEY, AWS_REGION and AWS_ENDPOINT_URL."
                    maxLength: 253
                    pattern: "^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$"
                    type: string
                  serviceAccountName:
                    description: "The pods run as this ServiceAccount, for an IAM role of AWS. They get no token for the API server. The default is the namespace's default account."
                    maxLength: 253
                    pattern: "^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$"
                    type: string
                  source:
                    description: "The backups are read from this location, s3://bucket or s3://bucket/path."
                    maxLength: 512
                    type: string
                  template:
                    description: "template sets the scheduling, the metadata and other settings of the pods. It adds to the settings that they take from the pools."
                    properties:
                      affinity:
                        description: "affinity sets the scheduling constraints of the pods. Without a podAntiAffinity, nodes spread over hosts and zones where possible."
                        properties:
                          nodeAffinity:
                            description: nodeAffinity prefers or requires Kubernetes nodes by their labels.
                            properties:
                              preferredDuringSchedulingIgnoredDuringExecution:
                                description: The scheduler prefers the node with the highest sum of matching weights.
                                items:
                                  properties:
                                    preference:
                                      description: The weight applies if this term matches.
                                      properties:
                                        matchExpressions:
                                          description: All of these label requirements must match.
                                          items:
                                            properties:
                                              key:
                                                description: key names the label or field.
                                                type: string
                                              operator:
                                                description: "operator is In, NotIn, Exists or DoesNotExist, and for nodes also Gt or Lt."
                                                type: string
                                              values:
                                                description: The operator compares with these values. Exists and DoesNotExist take none.
                                                items:
                                                  type: string
                                                type: array
                                            required:
                                            - key
                                            - operator
                                            type: object
                                          type: array
                                        matchFields:
                                          description: All of these requirements on the node's fields must match.
                                          items:
                                            properties:
                                              key:
                                                description: key names the label or field.
                                                type: string
                                              operator:
                                                description: "operator is In, NotIn, Exists or DoesNotExist, and for nodes also Gt or Lt."
                                                type: string
                                              values:
                                                description: The operator compares with these values. Exists and DoesNotExist take none.
                                                items:
                                                  type: string
                                                type: array
                                            required:
                                            - key
                                            - operator
                                            type: object
                                          type: array
                                      type: object
                                    weight:
                                      description: "The term counts with this weight, 1 to 100."
                                      maximum: 100
                                      minimum: 1
                                      type: integer
                                  required:
                                  - preference
                                  - weight
                                  type: object
                                type: array
                              requiredDuringSchedulingIgnoredDuringExecution:
                                description: The scheduler must satisfy these terms.
                                properties:
                                  nodeSelectorTerms:
                                    description: At least one of these terms must match.
                                    items:
                                      properties:
                                        matchExpressions:
                                          description: All of these label requirements must match.
                                          items:
                                            properties:
                                              key:
                                                description: key names the label or field.
                                                type: string
                                              operator:
                                                description: "operator is In, NotIn, Exists or DoesNotExist, and for nodes also Gt or Lt."
                                                type: string
                                              values:
                                                description: The operator compares with these values. Exists and DoesNotExist take none.
                                                items:
                                                  type: string
                                                type: array
                                            required:
                                            - key
                                            - operator
                                            type: object
                                          type: array
                                        matchFields:
                                          description: All of these requirements on the node's fields must match.
                                          items:
                                            properties:
                                              key:
                                                description: key names the label or field.
                                                type: string
                                              operator:
                                                description: "operator is In, NotIn, Exists or DoesNotExist, and for nodes also Gt or Lt."
                                                type: string
                                              values:
                                                description: The operator compares with these values. Exists and DoesNotExist take none.
                                                items:
                                                  type: string
                                                type: array
                                            required:
                                            - key
                                            - operator
                                            type: object
                                          type: array
                                      type: object
                                    type: array
                                required:
                                - nodeSelectorTerms
                                type: object
                            type: object
                          podAffinity:
                            description: podAffinity places the pod near other pods.
                            properties:
                              preferredDuringSchedulingIgnoredDuringExecution:
                                description: The scheduler prefers the node with the highest sum of matching weights.
                                items:
                                  properties:
                                    podAffinityTerm:
                                      description: The weight applies if this term matches.
                                      properties:
                                        labelSelector:
                                          description: labelSelector selects the pods that count.
                                          properties:
                                            matchExpressions:
                                              description: All of these label requirements must match.
                                              items:
                                                properties:
                                                  key:
                                                    description: key names the label or field.
                                                    type: string
                                                  operator:
                                                    description: "operator is In, NotIn, Exists or DoesNotExist, and for nodes also Gt or Lt."
                                                    type: string
                                                  values:
                                                    description: The operator compares with these values. Exists and DoesNotExist take none.
                                                    items:
                                                      type: string
                                                    type: array
                                                required:
                                                - key
                                                - operator
                                                type: object
                                              type: array
                                            matchLabels:
                                              additionalProperties:
                                                type: string
                                              description: These labels must have these values.
                                              type: object
                                          type: object
                                        matchLabelKeys:
                                          description: These labels must have the same values as on the pod itself.
                                          items:
                                            type: string
                                          type: array
                                        mismatchLabelKeys:
                                          description: These labels must have other values than on the pod itself.
                                          items:
                                            type: string
                                          type: array
                                        namespaceSelector:
                                          description: namespaceSelector selects the namespaces whose pods count.
                                          properties:
                                            matchExpressions:
                                              description: All of these label requirements must match.
                                              items:
                                                properties:
                                                  key:
                                                    description: key names the label or field.
                                                    type: string
                                                  operator:
                                                    description: "operator is In, NotIn, Exists or DoesNotExist, and for nodes also Gt or Lt."
                                                    type: string
                                                  values:
                                                    description: The operator compares with these values. Exists and DoesNotExist take none.
                                                    items:
                                                      type: string
                                                    type: array
                                                required:
                                                - key
                                                - operator
                                                type: object
                                              type: array
                                            matchLabels:
                                              additionalProperties:
                                                type: string
                                              description: These labels must have these values.
                                              type: object
                                          type: object
                                        namespaces:
                                          description: Pods of these namespaces count. The default is the pod's own.
                                          items:
                                            type: string
                                          type: array
                                        topologyKey:
                                          description: Kubernetes nodes with the same value of this label form one domain.
                                          type: string
                                      required:
                                      - topologyKey
                                      type: object
                                    weight:
                                      description: "The term counts with this weight, 1 to 100."
                                      maximum: 100
                                      minimum: 1
                                      type: integer
                                  required:
                                  - podAffinityTerm
                                  - weight
                                  type: object
                                type: array
                              requiredDuringSchedulingIgnoredDuringExecution:
                                description: The scheduler must satisfy these terms.
                                items:
                                  properties:
                                    labelSelector:
                                      description: labelSelector selects the pods that count.
                                      properties:
                                        matchExpressions:
                                          description: All of these label requirements must match.
                                          items:
                                            properties:
                                              key:
                                                description: key names the label or field.
                                                type: string
                                              operator:
                                                description: "operator is In, NotIn, Exists or DoesNotExist, and for nodes also Gt or Lt."
                                                type: string
                                              values:
                                                description: The operator compares with these values. Exists and DoesNotExist take none.
                                                items:
                                                  type: string
                                                type: array
                                            required:
                                            - key
                                            - operator
                                            type: object
                                          type: array
                                        matchLabels:
                                          additionalProperties:
                                            type: string
                                          description: These labels must have these values.
                                          type: object
                                      type: object
                                    matchLabelKeys:
                                      description: These labels must have the same values as on the pod itself.
                                      items:
                                        type: string
                                      type: array
                                    mismatchLabelKeys:
                                      description: These labels must have other values than on the pod itself.
                                      items:
                                        type: string
                                      type: array
                                    namespaceSelector:
                                      description: namespaceSelector selects the namespaces whose pods count.
                                      properties:
                                        matchExpressions:
                                          description: All of these label requirements must match.
                                          items:
                                            properties:
                                              key:
                                                description: key names the label or field.
                                                type: string
                                              operator:
                                                description: "operator is In, NotIn, Exists or DoesNotExist, and for nodes also Gt or Lt."
                                                type: string
                                              values:
                                                description: The operator compares with these values. Exists and DoesNotExist take none.
                                                items:
                                                  type: string
                                                type: array
                                            required:
                                            - key
                                            - operator
                                            type: object
                                          type: array
                                        matchLabels:
                                          additionalProperties:
                                            type: string
                                          description: These labels must have these values.
                                          type: object
                                      type: object
                                    namespaces:
                                      description: Pods of these namespaces count. The default is the pod's own.
                                      items:
                                        type: string
                                      type: array
                                    topologyKey:
                                      description: Kubernetes nodes with the same value of this label form one domain.
                                      type: string
                                  required:
                                  - topologyKey
                                  type: object
                                type: array
                            type: object
                          podAntiAffinity:
                            description: podAntiAffinity keeps the pod away from other pods.
                            properties:
                              preferredDuringSchedulingIgnoredDuringExecution:
                                description: The scheduler prefers the node with the highest sum of matching weights.
                                items:
                                  properties:
                                    podAffinityTerm:
                                      description: The weight applies if this term matches.
                                      properties:
                                        labelSelector:
                                          description: labelSelector selects the pods that count.
                                          properties:
                                            matchExpressions:
                                              description: All of these label requirements must match.
                                              items:
                                                properties:
                                                  key:
                                                    description: key names the label or field.
                                                    type: string
                                                  operator:
                                                    description: "operator is In, NotIn, Exists or DoesNotExist, and for nodes also Gt or Lt."
                                                    type: string
                                                  values:
                                                    description: The operator compares with these values. Exists and DoesNotExist take none.
                                                    items:
                                                      type: string
                                                    type: array
                                                required:
                                                - key
                                                - operator
                                                type: object
                                              type: array
                                            matchLabels:
                                              additionalProperties:
                                                type: string
                                              description: These labels must have these values.
                                              type: object
                                          type: object
                                        matchLabelKeys:
                                          description: These labels must have the same values as on the pod itself.
                                          items:
                                            type: string
                                          type: array
                                        mismatchLabelKeys:
                                          description: These labels must have other values than on the pod itself.
                                          items:
                                            type: string
                                          type: array
                                        namespaceSelector:
                                          description: namespaceSelector selects the namespaces whose pods count.
                                          properties:
                                            matchExpressions:
                                              description: All of these label requirements must match.
                                              items:
                                                properties:
                                                  key:
                                                    description: key names the label or field.
                                                    type: string
                                                  operator:
                                                    description: "operator is In, NotIn, Exists or DoesNotExist, and for nodes also Gt or Lt."
                                                    type: string
                                                  values:
                                                    description: The operator compares with these values. Exists and DoesNotExist take none.
                                                    items:
                                                      type: string
                                                    type: array
                                                required:
                                                - key
                                                - operator
                                                type: object
                                              type: array
                                            matchLabels:
                                              additionalProperties:
                                                type: string
                                              description: These labels must have these values.
                                              type: object
                                          type: object
                                        namespaces:
                                          description: Pods of these namespaces count. The default is the pod's own.
                                          items:
                                            type: string
                                          type: array
                                        topologyKey:
                                          description: Kubernetes nodes with the same value of this label form one domain.
                                          type: string
                                      required:
                                      - topologyKey
                                      type: object
                                    weight:
                                      description: "The term counts with this weight, 1 to 100."
                                      maximum: 100
                                      minimum: 1
                                      type: integer
                                  required:
                                  - podAffinityTerm
                                  - weight
                                  type: object
                                type: array
                              requiredDuringSchedulingIgnoredDuringExecution:
                                description: The scheduler must satisfy these terms.
                                items:
                                  properties:
                                    labelSelector:
                                      description: labelSelector selects the pods that count.
                                      properties:
                                        matchExpressions:
                                          description: All of these label requirements must match.
                                          items:
                                            properties:
                                              key:
                                                description: key names the label or field.
                                                type: string
                                              operator:
                                                description: "operator is In, NotIn, Exists or DoesNotExist, and for nodes also Gt or Lt."
                                                type: string
                                              values:
                                                description: The operator compares with these values. Exists and DoesNotExist take none.
                                                items:
                                                  type: string
                                                type: array
                                            required:
                                            - key
                                            - operator
                                            type: object
                                          type: array
                                        matchLabels:
                                          additionalProperties:
                                            type: string
                                          description: These labels must have these values.
                                          type: object
                                      type: object
                                    matchLabelKeys:
                                      description: These labels must have the same values as on the pod itself.
                                      items:
                                        type: string
                                      type: array
                                    mismatchLabelKeys:
                                      description: These labels must have other values than on the pod itself.
                                      items:
                                        type: string
                                      type: array
                                    namespaceSelector:
                                      description: namespaceSelector selects the namespaces whose pods count.
                                      properties:
                                        matchExpressions:
                                          description: All of these label requirements must match.
                                          items:
                                            properties:
                                              key:
                                                description: key names the label or field.
                                                type: string
                                              operator:
                                                description: "operator is In, NotIn, Exists or DoesNotExist, and for nodes also Gt or Lt."
                                                type: string
                                              values:
                                                description: The operator compares with these values. Exists and DoesNotExist take none.
                                                items:
                                                  type: string
                                                type: array
                                            required:
                                            - key
                                            - operator
                                            type: object
                                          type: array
                                        matchLabels:
                                          additionalProperties:
                                            type: string
                                          description: These labels must have these values.
                                          type: object
                                      type: object
                                    namespaces:
                                      description: Pods of these namespaces count. The default is the pod's own.
                                      items:
                                        type: string
                                      type: array
                                    topologyKey:
                                      description: Kubernetes nodes with the same value of this label form one domain.
                                      type: string
                                  required:
                                  - topologyKey
                                  type: object
                                type: array
                            type: object
                        type: object
                      imagePullSecrets:
                        description: The images of the pods are pulled with these Secrets.
                        items:
                          properties:
                            name:
                              description: name is the name of the Secret.
                              type: string
                          required:
                          - name
                          type: object
                        type: array
                      metadata:
                        description: metadata adds labels and annotations to the pods.
                        properties:
                          annotations:
                            additionalProperties:
                              type: string
                            description: The objects get these annotations.
                            type: object
                          labels:
                            additionalProperties:
                              type: string
                            description: The objects get these labels. The operator's own labels take precedence.
                            type: object
                        type: object
                      nodeSelector:
                        additionalProperties:
                          type: string
                        description: The pods run only on Kubernetes nodes with these labels.
                        type: object
                      patch:
                        description: "patch is a strategic merge patch of the pod template's spec, for all other settings, such as environment variables, volumes and sidecars. The container of a node is named node, and that of a backup or restore stator."
                        properties:
                          spec:
                            description: These fields are merged into the spec of the pods.
                            properties:
                              containers:
                                description: "These containers are added or changed, by name."
                                items:
                                  description: "The container of a node is named node, and that of a backup or restore stator."
                                  properties:
                                    name:
                                      description: The container has this name.
                                      maxLength: 63
                                      type: string
                                    command:
                                      description: "This field works as in a pod, but is not allowed for the container node."
                                      items:
                                        type: string
                                      type: array
                                    args:
                                      description: "This field works as in a pod, but is not allowed for the container node."
                                      items:
                                        type: string
                                      type: array
                                    image:
                                      description: "This field works as in a pod, but is not allowed for the container node."
                                      type: string
                                    resources:
                                      description: "This field works as in a pod, but is not allowed for the container node."
                                      type: object
                                      x-kubernetes-preserve-unknown-fields: true
                                  required:
                                  - name
                                  type: object
                                  x-kubernetes-preserve-unknown-fields: true
                                maxItems: 32
                                type: array
                            type: object
                            x-kubernetes-preserve-unknown-fields: true
                        required:
                        - spec
                        type: object
                      priorityClassName:
                        description: The pods have this PriorityClass.
                        maxLength: 253
                        minLength: 1
                        type: string
                      securityContext:
                        description: securityContext sets the user and groups of the pods' processes and volumes.
                        properties:
                          fsGroup:
                            description: This group ID owns the volumes. The default is chosen as for runAsUser.
                            maximum: 2147483647
                            minimum: 1
                            type: integer
                          runAsGroup:
                            description: The processes run with this group ID. The default is chosen as for runAsUser.
                            maximum: 2147483647
                            minimum: 1
                            type: integer
                          runAsUser:
                            description: "The processes run with this user ID, which cannot be root. The default is 65532, or on OpenShift an ID from the namespace's range."
                            maximum: 2147483647
                            minimum: 1
                            type: integer
                        type: object
                      serviceAccountName:
                        description: "The pods run as this ServiceAccount, but get no token for the API server. The default is the namespace's default account."
                        maxLength: 253
                        minLength: 1
                        type: string
                      tolerations:
                        description: The pods tolerate these taints.
                        items:
                          properties:
                            effect:
                              description: "effect is NoSchedule, PreferNoSchedule or NoExecute. An empty effect matches all."
                              type: string
                            key:
                              description: The taint has this key. An empty key with Exists matches every taint.
                              type: string
                            operator:
                              description: "operator is Exists or Equal. Equal, the default, also compares the taint's value."
                              type: string
                            tolerationSeconds:
                              description: The pod tolerates a NoExecute taint for this long. The default is forever.
                              type: integer
                            value:
                              description: The taint has this value.
                              type: string
                          type: object
                        type: array
                      topologySpreadConstraints:
                        description: These constraints spread the pods over the topology of the Kubernetes cluster.
                        items:
                          properties:
                            labelSelector:
                              description: labelSelector selects the pods that count.
                              properties:
                                matchExpressions:
                                  description: All of these label requirements must match.
                                  items:
                                    properties:
                                      key:
                                        description: key names the label or field.
                                        type: string
                                      operator:
                                        description: "operator is In, NotIn, Exists or DoesNotExist, and for nodes also Gt or Lt."
                                        type: string
                                      values:
                                        description: The operator compares with these values. Exists and DoesNotExist take none.
                                        items:
                                          type: string
                                        type: array
                                    required:
                                    - key
                                    - operator
                                    type: object
                                  type: array
                                matchLabels:
                                  additionalProperties:
                                    type: string
                                  description: These labels must have these values.
                                  type: object
                              type: object
                            matchLabelKeys:
                              description: These labels must have the same values as on the pod itself.
                              items:
                                type: string
                              type: array
                            maxSkew:
                              description: The domains may differ by at most this many pods.
                              maximum: 2147483647
                              minimum: 1
                              type: integer
                            minDomains:
                              description: The pods count as spread only with at least this many domains.
                              maximum: 2147483647
                              minimum: 1
                              type: integer
                            nodeAffinityPolicy:
                              description: "Honor excludes nodes outside the pod's affinity, and Ignore includes them."
                              type: string
                            nodeTaintsPolicy:
                              description: "Honor excludes nodes with untolerated taints, and Ignore includes them."
                              type: string
                            topologyKey:
                              description: Kubernetes nodes with the same value of this label form one domain.
                              type: string
                            whenUnsatisfiable:
                              description: whenUnsatisfiable is DoNotSchedule or ScheduleAnyway.
                              type: string
                          required:
                          - maxSkew
                          - topologyKey
                          - whenUnsatisfiable
                          type: object
                        type: array
                    type: object
                required:
                - source
                type: object
                x-kubernetes-validations:
                - fieldPath: .source
                  message: "spec.restoreFrom.source must be s3://bucket or s3://bucket/path, with a bucket of 3 to 63 characters (a-z, 0-9, -, ., _) and a path of letters, digits and -_.=/"
                  rule: "self.source.matches('^s3://[a-z0-9][-a-z0-9._]{1,61}[a-z0-9](/[-A-Za-z0-9_.=]+)*/?$')"
              service:
                default:
                  type: ClusterIP
                  port: 8443
                description: service configures the Service through which clients reach the store.
                properties:
                  annotations:
                    additionalProperties:
                      type: string
                    description: "The Service gets these annotations. Port 8443 has no authentication, so a load balancer on AWS, Azure or Google Cloud is internal unless an annotation says otherwise."
                    type: object
                  externalTrafficPolicy:
                    description: "externalTrafficPolicy selects the pods that get external connections. With Cluster, any pod does. With Local, only pods on the receiving Kubernetes node do, and they see the client's own address."
                    enum:
                    - Cluster
                    - Local
                    type: string
                  loadBalancerClass:
                    description: loadBalancerClass selects the load balancer implementation. The default is the Kubernetes cluster's own. It cannot change while type is LoadBalancer.
                    maxLength: 253
                    minLength: 1
                    type: string
                  loadBalancerSourceRanges:
                    description: "The load balancer admits only clients from these CIDR ranges, such as 10.0.0.0/8. By default, it admits all."
                    items:
                      maxLength: 43
                      pattern: "^(([0-9]{1,3}\\.){3}[0-9]{1,3}/[0-9]{1,2}|[0-9a-fA-F:]*:[0-9a-fA-F:.]*/[0-9]{1,3})$"
                      type: string
                    maxItems: 100
                    type: array
                  port:
                    default: 8443
                    description: The Service accepts HTTPS on this port.
                    maximum: 65535
                    minimum: 1
                    type: integer
                  type:
                    default: ClusterIP
                    description: type is the type of the Service. A ClusterIP Service is reachable only inside the Kubernetes cluster.
                    enum:
                    - ClusterIP
                    - NodePort
                    - LoadBalancer
                    type: string
                type: object
                x-kubernetes-validations:
                - message: spec.service.loadBalancerClass and loadBalancerSourceRanges require the type LoadBalancer
                  rule: self.type == 'LoadBalancer' || (!has(self.loadBalancerClass) && !has(self.loadBalancerSourceRanges))
                - fieldPath: .externalTrafficPolicy
                  message: spec.service.externalTrafficPolicy requires the type LoadBalancer or NodePort
                  rule: self.type != 'ClusterIP' || !has(self.externalTrafficPolicy)
                - message: spec.service.loadBalancerClass is immutable while the type is LoadBalancer
                  reason: FieldValueForbidden
                  rule: self.type != 'LoadBalancer' || oldSelf.type != 'LoadBalancer' || (has(self.loadBalancerClass) == has(oldSelf.loadBalancerClass) && (!has(self.loadBalancerClass) || self.loadBalancerClass == oldSelf.loadBalancerClass))
              stopped:
                default: false
                description: "If stopped is true, the store has no pods. It keeps its volumes, certificates and ring, and starts again when stopped is false."
                type: boolean
              tls:
                default:
                  type: OperatorManaged
                description: "tls configures the certificate of port 8443. Nodes serve a changed certificate within two minutes, without a restart."
                properties:
                  additionalNames:
                    description: "Clients reach the store by these host names and IP addresses, besides its names in Kubernetes. The certificate includes them."
                    items:
                      maxLength: 253
                      pattern: "^((\\*\\.)?[a-zA-Z0-9]([-a-zA-Z0-9]*[a-zA-Z0-9])?(\\.[a-zA-Z0-9]([-a-zA-Z0-9]*[a-zA-Z0-9])?)*|[0-9a-fA-F:]*:[0-9a-fA-F:.]*)$"
                      type: string
                    maxItems: 100
                    type: array
                  issuerRef:
                    description: issuerRef selects the cert-manager issuer that signs the certificate.
                    properties:
                      group:
                        default: cert-manager.io
                        description: group is the API group of the issuer.
                        maxLength: 253
                        minLength: 1
                        type: string
                      kind:
                        default: Issuer
                        description: "kind is the kind of the issuer, such as Issuer or ClusterIssuer."
                        maxLength: 253
                        minLength: 1
                        type: string
                      name:
                        description: name is the name of the issuer.
                        maxLength: 253
                        minLength: 1
                        type: string
                    required:
                    - name
                    type: object
                  secretName:
                    description: "secretName names a Secret in the store's namespace with tls.crt, tls.key and, for clients, the CA as ca.crt."
                    maxLength: 253
                    minLength: 1
                    type: string
                  type:
                    default: OperatorManaged
                    description: type selects the source of the certificate. OperatorManaged uses a CA that the operator creates for the store. UserManaged uses the Secret in secretName. CertManager uses the cert-manager issuer in issuerRef.
                    enum:
                    - OperatorManaged
                    - UserManaged
                    - CertManager
                    type: string
                type: object
                x-kubernetes-validations:
                - fieldPath: .secretName
                  message: "spec.tls.secretName is required with the type UserManaged, and not allowed with other types"
                  rule: (self.type == 'UserManaged') == has(self.secretName)
                - fieldPath: .issuerRef
                  message: "spec.tls.issuerRef is required with the type CertManager, and not allowed with other types"
                  rule: (self.type == 'CertManager') == has(self.issuerRef)
            required:
            - nodePools
            type: object
            x-kubernetes-validations:
            - fieldPath: .nodePools
              message: spec.nodePools must have at least spec.replication.factor nodes in total
              rule: "self.nodePools.map(p, p.replicas).sum() >= self.replication.factor"
            - fieldPath: .nodePools
              message: spec.nodePools must have at least spec.replication.factor nodes with a capacityWeight above 0
              rule: "self.nodePools.map(p, p.replicas).sum() < self.replication.factor || self.nodePools.map(p, p.replicas - (has(p.nodeOverrides) ? p.nodeOverrides.filter(o, o.capacityWeight == 0 && o.ordinal < p.replicas).size() : 0)).sum() >= self.replication.factor"
            - fieldPath: .partitions
              message: spec.partitions must be a power of two
              rule: self.partitions < 1 || 1048576 % self.partitions == 0
            - fieldPath: .partitions
              message: spec.partitions is immutable
              reason: FieldValueForbidden
              rule: self.partitions == oldSelf.partitions
            - fieldPath: .conflictResolution
              message: spec.conflictResolution is immutable
              reason: FieldValueForbidden
              rule: self.conflictResolution == oldSelf.conflictResolution
            - fieldPath: .durability
              message: spec.durability is immutable
              reason: FieldValueForbidden
              rule: self.durability == oldSelf.durability
            - fieldPath: .restoreFrom
              message: "spec.restoreFrom fills only a new store, and cannot be added to one that exists"
              reason: FieldValueForbidden
              rule: '!has(self.restoreFrom) || has(oldSelf.restoreFrom)'
            - fieldPath: .links
              message: "spec.links cannot be set together with spec.restoreFrom, since restored keys would return in all linked stores: remove restoreFrom after the restore"
              rule: '!has(self.restoreFrom) || !has(self.links)'
          status:
            default:
              observedGeneration: -1
            description: status is the state of the store that the operator observed last.
            properties:
              backup:
                description: backup reports the results of spec.backup.
                properties:
                  dueBy:
                    description: The next backup is overdue if it has not succeeded by this time.
                    type: string
                  expectedSince:
                    description: Backups have been expected since this time. It is absent while the store is new or stopped.
                    type: string
                  lastFailure:
                    description: lastFailure describes the newest failed attempt. Its Job may have succeeded with a later attempt.
                    properties:
                      job:
                        description: job is the name of the attempt's Job.
                        type: string
                      message:
                        description: message states the cause.
                        type: string
                      time:
                        description: The attempt failed at this time.
                        type: string
                    type: object
                  lastSuccess:
                    description: lastSuccess describes the newest complete backup.
                    properties:
                      destination:
                        description: "destination is the location of the backup, for spec.restoreFrom.source."
                        type: string
                      name:
                        description: "name is the name of the backup, for spec.restoreFrom.backup."
                        type: string
                      startedAt:
                        description: The backup began at this time. It has all writes that were acknowledged earlier.
                        type: string
                      time:
                        description: The backup completed at this time.
                        type: string
                      warning:
                        description: "warning has the warnings of the backup, such as that it may lack writes."
                        type: string
                    type: object
                  recentSeconds:
                    description: "recentSeconds has the durations of the last 30 complete backups, the newest last."
                    items:
                      type: integer
                    type: array
                  unfinished:
                    description: unfinished describes the backup that the next Job continues.
                    properties:
                      endedAt:
                        description: "That Job was ended at this time, or came within ten minutes of its time limit."
                        type: string
                      job:
                        description: job is the name of the last Job that has worked on the backup.
                        type: string
                      name:
                        description: name is the name of the backup.
                        type: string
                      startedAt:
                        description: The backup began at this time.
                        type: string
                    type: object
                type: object
              clusterId:
                description: clusterId is the UID of the resource that first created the data. Retained volumes carry it in the label stator.dev/cluster-id.
                type: string
              commit:
                description: "The nodes were built from this commit. During an upgrade it lists all their commits, with 'unknown' for nodes that report none."
                type: string
              conditions:
                description: "The conditions are Ready, Progressing, Degraded, QuorumAvailable, RingStable, FullyReplicated, HandoffDrained, CapacityWeightsEffective, QuorumOverlap, PartitionsSufficient, TLSServing, Paused, EvictionAllowed, SpreadOverZones and SizeSupported. A store with links also has LinksInStep, and a store with backups has BackedUp."
                items:
                  properties:
                    lastTransitionTime:
                      description: The status last changed at this time.
                      type: string
                    message:
                      description: message explains the status in words.
                      type: string
                    observedGeneration:
                      description: The condition describes this metadata.generation.
                      type: integer
                    reason:
                      description: reason names the cause in one word.
                      type: string
                    status:
                      description: "status is True, False or Unknown."
                      type: string
                    type:
                      description: type is the name of the condition.
                      type: string
                  required:
                  - type
                  - status
                  type: object
                type: array
                x-kubernetes-list-map-keys:
                - type
                x-kubernetes-list-type: map
              endpoint:
                description: Clients inside the Kubernetes cluster reach the store at this endpoint.
                type: string
              links:
                description: links lists the replication state towards each linked store.
                items:
                  properties:
                    lagSeconds:
                      description: lagSeconds is the age of the oldest write or comparison that waits for the other store.
                      type: integer
                    message:
                      description: "message gives the reason for the state, and says what to do."
                      type: string
                    name:
                      description: name identifies the other store.
                      type: string
                    state:
                      description: "state is InStep, CatchingUp, Unreachable, Refused or Paused."
                      type: string
                  type: object
                type: array
              members:
                description: "members lists the members of the ring. Of more than 200, it lists the impaired ones and then the first others."
                items:
                  properties:
                    actualShare:
                      description: The node holds this fraction of all replicas.
                      type: number
                    capacityWeight:
                      description: capacityWeight is the capacity of the node relative to other nodes.
                      type: integer
                    hintedBytes:
                      description: The node stores this many bytes of hints for other nodes.
                      type: integer
                    name:
                      description: name is the name of the node's pod.
                      type: string
                    state:
                      description: "state is ACTIVE, LEAVING, REMOVED or EMPTY. An EMPTY node runs but holds no data, because its weight is 0."
                      type: string
                    storeId:
                      description: "storeId is the disk ID, which identifies the node's data. A wiped disk gets a new one."
                      type: string
                    targetShare:
                      description: The node should hold this fraction of all replicas.
                      type: number
                    zone:
                      description: zone is the failure domain of the node.
                      type: string
                  type: object
                type: array
              nodes:
                description: nodes is the number of nodes in all pools.
                type: integer
              observedGeneration:
                description: The status describes this metadata.generation.
                type: integer
              operation:
                description: operation describes the change in progress. It is absent when there is none.
                properties:
                  node:
                    description: node names the node that the change concerns.
                    type: string
                  phase:
                    description: "phase is the current step of the change, or the reason why it waits."
                    type: string
                  progress:
                    description: progress says in words what is done and what is left.
                    type: string
                  startedAt:
                    description: The change began at this time.
                    type: string
                  type:
                    description: "type is the kind of change, such as Scale, Rebalance, ReplaceDisk or RollingUpdate."
                    type: string
                type: object
              plan:
                description: plan describes the data that is moving or about to move.
                properties:
                  bytes:
                    description: bytes estimates how many bytes will move.
                    type: integer
                  bytesPerSecond:
                    description: The nodes have received this many bytes of values a second in the last minute.
                    type: integer
                  id:
                    description: Setting the annotation stator.dev/approve-plan to this ID starts the plan. It is absent when no plan waits for approval.
                    type: string
                  moves:
                    description: This many partition replicas will move.
                    type: integer
                  secondsLeft:
                    description: secondsLeft estimates how long the remaining moves take at that rate.
                    type: integer
                type: object
              pools:
                description: pools lists the current state of each pool.
                items:
                  properties:
                    name:
                      description: name is the name of the pool.
                      type: string
                    readyReplicas:
                      description: readyReplicas is the number of ready nodes in the pool.
                      type: integer
                    replicas:
                      description: replicas is the number of nodes in the pool.
                      type: integer
                  required:
                  - name
                  type: object
                type: array
                x-kubernetes-list-map-keys:
                - name
                x-kubernetes-list-type: map
              quorum:
                description: "quorum shows N/R/W, such as 3/2/2."
                type: string
              readyNodes:
                description: readyNodes is the number of ready nodes.
                type: integer
              restarted:
                description: restarted is the value of the annotation stator.dev/restart whose rolling restart finished last.
                type: string
              restore:
                description: restore reports the progress of spec.restoreFrom.
                properties:
                  completedAt:
                    description: The restore succeeded at this time.
                    type: string
                  lastFailure:
                    description: lastFailure describes the newest failed attempt. It is absent once the restore has succeeded.
                    properties:
                      job:
                        description: job is the name of the attempt's Job.
                        type: string
                      message:
                        description: message states the cause.
                        type: string
                      time:
                        description: The attempt failed at this time.
                        type: string
                    type: object
                  message:
                    description: "message says what is restored, or why nothing is."
                    type: string
                  state:
                    description: "state is Waiting, Running, Failed or Succeeded, or Skipped for a store that was not new."
                    type: string
                type: object
              ring:
                description: ring summarises the assignment of partitions to nodes.
                properties:
                  balancePercent:
                    description: balancePercent says how close the fullest node is to its weighted share; 100 is exact.
                    type: integer
                  epoch:
                    description: epoch is the version of the ring. Each change increments it.
                    type: integer
                  moving:
                    description: This many partition replicas are moving to another node.
                    type: integer
                  partitions:
                    description: The key space has this many partitions.
                    type: integer
                type: object
              version:
                description: The nodes run this version of Stator.
                type: string
            type: object
          metadata:
            properties:
              name:
                type: string
            type: object
        required:
        - spec
        type: object
        x-kubernetes-validations:
        - fieldPath: .metadata.name
          message: "metadata.name must be a DNS label (a-z, 0-9, -) of at most 30 characters that starts with a letter"
          rule: "self.metadata.name.matches('^[a-z]([-a-z0-9]*[a-z0-9])?$') && self.metadata.name.size() <= 30"
        - fieldPath: .metadata.name
          message: metadata.name must not end in -nodes (a headless Service of another store could have that name)
          rule: '!self.metadata.name.endsWith(''-nodes'')'
        - fieldPath: .spec.nodePools
          message: metadata.name and a pool's name together may have at most 46 characters
          rule: "self.spec.nodePools.all(p, self.metadata.name.size() + p.name.size() <= 46)"
    served: true
    storage: true
    subresources:
      status: {}
