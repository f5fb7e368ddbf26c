{{- if .Values.crds.install }}
# Generated from the types in dev.stator.operator.api; rewritten by
# ./mvnw -pl ring,operator test -Dtest=CrdTest -Dcrds.rewrite=true
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    helm.sh/resource-policy: keep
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
    - description: "Replicas of each key, and how many of them answer a read and a write"
      jsonPath: .status.quorum
      name: N/R/W
      priority: 0
      type: string
    - description: Nodes over all pools
      jsonPath: .status.nodes
      name: NODES
      priority: 0
      type: integer
    - description: Whether the store is as declared and serves
      jsonPath: ".status.conditions[?(@.type==\"Ready\")].status"
      name: READY
      priority: 0
      type: string
    - description: Whether every partition has enough living owners for reads and writes
      jsonPath: ".status.conditions[?(@.type==\"QuorumAvailable\")].status"
      name: AVAILABLE
      priority: 0
      type: string
    - description: Whether no data is on the move between nodes
      jsonPath: ".status.conditions[?(@.type==\"RingStable\")].status"
      name: STABLE
      priority: 0
      type: string
    - description: "How near the fullest node is to its weighted share, in percent (100: exact)"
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
    - description: What is done and what is left of the change under way
      jsonPath: .status.operation.progress
      name: OPERATION
      priority: 0
      type: string
    name: v1alpha1
    schema:
      openAPIV3Schema:
        description: "A replicated key-value store that always takes writes, as in Amazon's Dynamo paper."
        properties:
          spec:
            description: The store as you want it.
            properties:
              backup:
                description: Has the store backed up to an object store on a schedule. Changes restart no pod.
                properties:
                  destination:
                    description: "Where the backups go: s3://bucket or s3://bucket/path. Give each store its own."
                    maxLength: 512
                    type: string
                  keep:
                    description: "How many backups of this resource stay. Older ones are deleted after each backup. Default: all stay."
                    maximum: 100000
                    minimum: 1
                    type: integer
                  schedule:
                    description: "When a backup begins, as in a CronJob, such as \"0 3 * * *\" or @hourly."
                    maxLength: 256
                    type: string
                  secretName:
                    description: "Secret of this namespace with the variables for the object store, such as AWS_ACCESS_KEY_ID, AWS_SECRET_ACCESS_KEY, AWS_REGION and AWS_ENDPOINT_URL."
                    maxLength: 253
                    pattern: "^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$"
                    type: string
                  serviceAccountName:
                    description: "Service account of the pods, for workload identity. They get no token for the API server. Default: the namespace's default account."
                    maxLength: 253
                    pattern: "^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$"
                    type: string
                  timeZone:
                    default: UTC
                    description: "Time zone of the schedule, such as Europe/Berlin."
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
                  message: "spec.backup.destination must be s3://bucket or s3://bucket/path, with a bucket of 3 to 63 characters (a-z, 0-9, -, .) and a path of letters, digits and -_.=/"
                  rule: "self.destination.matches('^s3://[a-z0-9][-a-z0-9.]{1,61}[a-z0-9](/[-A-Za-z0-9_.=]+)*/?$')"
              conflictResolution:
                default: Siblings
                description: "What becomes of concurrent writes to one key. Siblings: all are kept, and readers merge them. LastWriteWins: the one with the latest time stamp is kept, the others are lost. Fixed when the store is created."
                enum:
                - Siblings
                - LastWriteWins
                type: string
              deletionPolicy:
                default: Retain
                description: "What becomes of the volumes when this resource is deleted. Retain: they are kept, and a store of the same name and settings takes them over. Delete: they are deleted with all data."
                enum:
                - Retain
                - Delete
                type: string
              durability:
                default: Fsync
                description: "When a node acknowledges a write. Fsync: after it is on disk. Buffered: after it is in memory, on disk within a second, which a power cut can lose. Fixed when the store is created."
                enum:
                - Fsync
                - Buffered
                type: string
              hintedHandoff:
                default:
                  maxBytesPerNode: 2Gi
                description: "What nodes keep for owners that are away, and hand over when they are back."
                properties:
                  maxBytesPerNode:
                    default: 2Gi
                    description: "How many bytes of writes a node keeps for owners that are away, such as 2Gi; 0: none. A node that is full leaves it to others. It is disk space beside the node's own data. Editable: nodes restart to heed it."
                    maxLength: 20
                    pattern: "^(\\+|-)?(([0-9]+(\\.[0-9]*)?)|(\\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\\+|-)?(([0-9]+(\\.[0-9]*)?)|(\\.[0-9]+))))?$"
                    type: string
                type: object
                x-kubernetes-validations:
                - fieldPath: .maxBytesPerNode
                  message: "spec.hintedHandoff.maxBytesPerNode must be a quantity of bytes that is not negative, such as 2Gi"
                  rule: isQuantity(self.maxBytesPerNode) && quantity(self.maxBytesPerNode).compareTo(quantity("0")) >= 0
              image:
                description: "Container image of the nodes. Default: the one of the operator's own version."
                maxLength: 1024
                minLength: 1
                type: string
              limits:
                default:
                  maxValueBytes: 1048576
                  maxSiblings: 100
                description: Limits on what clients may store.
                properties:
                  maxSiblings:
                    default: 100
                    description: "How many concurrent versions of one key may pile up, 1 to 10000. A write that would add one more without removing any is refused with 428."
                    maximum: 10000
                    minimum: 1
                    type: integer
                  maxValueBytes:
                    default: 1048576
                    description: "Largest value in bytes, 1 to 16777216 (16 MiB). Larger ones are refused with 413."
                    maximum: 16777216
                    minimum: 1
                    type: integer
                type: object
              links:
                description: "Other stores that get all writes of this one, and send it theirs. Changes restart no pod."
                properties:
                  address:
                    description: "The host:port at which the other stores reach that Service. Default: its load balancer, or else its name inside the Kubernetes cluster."
                    maxLength: 259
                    pattern: "^([a-zA-Z0-9][-a-zA-Z0-9.]*|\\[[0-9a-fA-F:.]+\\]):([1-9][0-9]{0,3}|[1-5][0-9]{4}|6[0-4][0-9]{3}|65[0-4][0-9]{2}|655[0-2][0-9]|6553[0-5])$"
                    type: string
                  name:
                    description: "Name of this store among the linked ones, such as eu."
                    maxLength: 30
                    pattern: "^[a-z]([-a-z0-9]*[a-z0-9])?$"
                    type: string
                  service:
                    default:
                      type: ClusterIP
                      port: 7001
                    description: How the other stores reach port 7001 of the nodes.
                    properties:
                      annotations:
                        additionalProperties:
                          type: string
                        description: As in spec.service.
                        type: object
                      externalTrafficPolicy:
                        description: As in spec.service.
                        enum:
                        - Cluster
                        - Local
                        type: string
                      loadBalancerClass:
                        description: As in spec.service.
                        maxLength: 253
                        minLength: 1
                        type: string
                      loadBalancerSourceRanges:
                        description: As in spec.service.
                        items:
                          maxLength: 43
                          pattern: "^(([0-9]{1,3}\\.){3}[0-9]{1,3}/[0-9]{1,2}|[0-9a-fA-F:]*:[0-9a-fA-F:.]*/[0-9]{1,3})$"
                          type: string
                        maxItems: 100
                        type: array
                      port:
                        default: 7001
                        description: "Port of the Service, mutual TLS."
                        maximum: 65535
                        minimum: 1
                        type: integer
                      type:
                        default: ClusterIP
                        description: As in spec.service.
                        enum:
                        - ClusterIP
                        - NodePort
                        - LoadBalancer
                        type: string
                    type: object
                    x-kubernetes-validations:
                    - message: loadBalancerClass and loadBalancerSourceRanges need the type LoadBalancer
                      rule: self.type == 'LoadBalancer' || (!has(self.loadBalancerClass) && !has(self.loadBalancerSourceRanges))
                    - message: externalTrafficPolicy needs the type LoadBalancer or NodePort
                      rule: self.type != 'ClusterIP' || !has(self.externalTrafficPolicy)
                    - message: loadBalancerClass is immutable while the type is LoadBalancer
                      reason: FieldValueForbidden
                      rule: self.type != 'LoadBalancer' || oldSelf.type != 'LoadBalancer' || (has(self.loadBalancerClass) == has(oldSelf.loadBalancerClass) && (!has(self.loadBalancerClass) || self.loadBalancerClass == oldSelf.loadBalancerClass))
                  stores:
                    description: "All other stores. A store that is removed here counts as paused for a day, and is then given up for good."
                    items:
                      properties:
                        name:
                          description: "Name of that store in status, events and metrics."
                          maxLength: 30
                          pattern: "^[a-z]([-a-z0-9]*[a-z0-9])?$"
                          type: string
                        paused:
                          default: false
                          description: "True: nothing is sent or taken, and deleted keys stay on all disks."
                          type: boolean
                        secretName:
                          description: Secret of this namespace with the data of that store's Secret <store>-link.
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
                description: "Has a NetworkPolicy made that says who may connect to the nodes. Default: none is made."
                properties:
                  clients:
                    description: "Who may connect to port 8443, in the words of a NetworkPolicy. Default: everyone; []: nobody."
                    items:
                      properties:
                        ipBlock:
                          description: Addresses.
                          properties:
                            cidr:
                              description: "A range of them, such as 10.0.0.0/8."
                              type: string
                            except:
                              description: Ranges within it that are left out.
                              items:
                                type: string
                              type: array
                          required:
                          - cidr
                          type: object
                        namespaceSelector:
                          description: "Namespaces whose pods count, by their labels."
                          properties:
                            matchExpressions:
                              description: "Conditions on labels, all of which must hold."
                              items:
                                properties:
                                  key:
                                    description: Key of the label or field.
                                    type: string
                                  operator:
                                    description: "How to compare: In, NotIn, Exists, DoesNotExist; for nodes also Gt and Lt."
                                    type: string
                                  values:
                                    description: Values to compare with. None for Exists and DoesNotExist.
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
                              description: Labels and the values that they must have.
                              type: object
                          type: object
                        podSelector:
                          description: "Pods, by their labels; without a namespaceSelector those of the store's namespace."
                          properties:
                            matchExpressions:
                              description: "Conditions on labels, all of which must hold."
                              items:
                                properties:
                                  key:
                                    description: Key of the label or field.
                                    type: string
                                  operator:
                                    description: "How to compare: In, NotIn, Exists, DoesNotExist; for nodes also Gt and Lt."
                                    type: string
                                  values:
                                    description: Values to compare with. None for Exists and DoesNotExist.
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
                              description: Labels and the values that they must have.
                              type: object
                          type: object
                      type: object
                    maxItems: 100
                    type: array
                type: object
              nodePools:
                description: "Groups of equal nodes. To scale, change a pool's replicas, add a pool or remove one. All pools together need at least replication.factor nodes."
                items:
                  properties:
                    capacityWeight:
                      default: 100
                      description: "Capacity of each node of this pool relative to the others', 1 to 10000: a node of weight 200 holds twice the data of one of weight 100. May be changed at any time."
                      maximum: 10000
                      minimum: 1
                      type: integer
                    name:
                      description: "Name of the pool, unique in the store: a lower-case letter, then lower-case letters and digits. Its nodes are called <store>-<pool>-<ordinal>."
                      maxLength: 20
                      pattern: "^[a-z][a-z0-9]*$"
                      type: string
                    nodeOverrides:
                      description: Nodes of this pool whose weight differs from the pool's.
                      items:
                        properties:
                          capacityWeight:
                            description: "Capacity of this node relative to the others', 1 to 10000; 0 empties it: its data moves to the others."
                            maximum: 10000
                            minimum: 0
                            type: integer
                          ordinal:
                            description: "Which node of the pool, counted from 0."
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
                      description: "How many nodes the pool has. Change it to scale: all new nodes join together, and the last ones leave."
                      maximum: 10000
                      minimum: 0
                      type: integer
                    resources:
                      description: Compute resources of each node.
                      properties:
                        limits:
                          description: "At most this much, such as {cpu: 2, memory: 2Gi}. A node sizes its memory and threads by it."
                          type: object
                          x-kubernetes-preserve-unknown-fields: true
                        requests:
                          description: "At least this much: what the scheduler looks for."
                          type: object
                          x-kubernetes-preserve-unknown-fields: true
                      type: object
                    storage:
                      default:
                        size: 10Gi
                      description: The volume of each node.
                      properties:
                        allowSmallerSize:
                          description: "Allows a smaller size than before, to take back one that volumes cannot have. Volumes keep what they have."
                          type: boolean
                        size:
                          default: 10Gi
                          description: "Size of the volume, such as 10Gi. May grow, if its storage class allows; never shrinks."
                          maxLength: 20
                          pattern: "^(\\+|-)?(([0-9]+(\\.[0-9]*)?)|(\\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\\+|-)?(([0-9]+(\\.[0-9]*)?)|(\\.[0-9]+))))?$"
                          type: string
                        storageClassName:
                          description: "Name of the StorageClass. Default: the cluster's default class. Fixed when the pool is created."
                          maxLength: 253
                          type: string
                      type: object
                      x-kubernetes-validations:
                      - fieldPath: .size
                        message: size must be a positive quantity such as 10Gi
                        rule: isQuantity(self.size) && quantity(self.size).isGreaterThan(quantity("0"))
                      - fieldPath: .size
                        message: spec.nodePools.storage.size may only grow
                        reason: FieldValueForbidden
                        rule: quantity(self.size).compareTo(quantity(oldSelf.size)) >= 0 || (has(self.allowSmallerSize) && self.allowSmallerSize)
                      - message: spec.nodePools.storage.storageClassName is immutable
                        reason: FieldValueForbidden
                        rule: has(self.storageClassName) == has(oldSelf.storageClassName) && (!has(self.storageClassName) || self.storageClassName == oldSelf.storageClassName)
                    template:
                      description: "Where the pods of this pool run, and what is written on them."
                      properties:
                        affinity:
                          description: Affinity of the pods. Without a podAntiAffinity they spread over hosts and zones where possible.
                          properties:
                            nodeAffinity:
                              description: "Kubernetes nodes to prefer or to require, by their labels."
                              properties:
                                preferredDuringSchedulingIgnoredDuringExecution:
                                  description: Where the scheduler would rather place the pod; the sum of the weights that fit decides.
                                  items:
                                    properties:
                                      preference:
                                        description: The term that goes with the weight.
                                        properties:
                                          matchExpressions:
                                            description: "Conditions on labels, all of which must hold."
                                            items:
                                              properties:
                                                key:
                                                  description: Key of the label or field.
                                                  type: string
                                                operator:
                                                  description: "How to compare: In, NotIn, Exists, DoesNotExist; for nodes also Gt and Lt."
                                                  type: string
                                                values:
                                                  description: Values to compare with. None for Exists and DoesNotExist.
                                                  items:
                                                    type: string
                                                  type: array
                                              required:
                                              - key
                                              - operator
                                              type: object
                                            type: array
                                          matchFields:
                                            description: "Conditions on the node's fields, all of which must hold."
                                            items:
                                              properties:
                                                key:
                                                  description: Key of the label or field.
                                                  type: string
                                                operator:
                                                  description: "How to compare: In, NotIn, Exists, DoesNotExist; for nodes also Gt and Lt."
                                                  type: string
                                                values:
                                                  description: Values to compare with. None for Exists and DoesNotExist.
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
                                        description: "How much the term counts, 1 to 100."
                                        maximum: 100
                                        minimum: 1
                                        type: integer
                                    required:
                                    - preference
                                    - weight
                                    type: object
                                  type: array
                                requiredDuringSchedulingIgnoredDuringExecution:
                                  description: Where the scheduler must place the pod.
                                  properties:
                                    nodeSelectorTerms:
                                      description: Terms of which one must hold.
                                      items:
                                        properties:
                                          matchExpressions:
                                            description: "Conditions on labels, all of which must hold."
                                            items:
                                              properties:
                                                key:
                                                  description: Key of the label or field.
                                                  type: string
                                                operator:
                                                  description: "How to compare: In, NotIn, Exists, DoesNotExist; for nodes also Gt and Lt."
                                                  type: string
                                                values:
                                                  description: Values to compare with. None for Exists and DoesNotExist.
                                                  items:
                                                    type: string
                                                  type: array
                                              required:
                                              - key
                                              - operator
                                              type: object
                                            type: array
                                          matchFields:
                                            description: "Conditions on the node's fields, all of which must hold."
                                            items:
                                              properties:
                                                key:
                                                  description: Key of the label or field.
                                                  type: string
                                                operator:
                                                  description: "How to compare: In, NotIn, Exists, DoesNotExist; for nodes also Gt and Lt."
                                                  type: string
                                                values:
                                                  description: Values to compare with. None for Exists and DoesNotExist.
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
                              description: Pods to be near to.
                              properties:
                                preferredDuringSchedulingIgnoredDuringExecution:
                                  description: Where the scheduler would rather place the pod; the sum of the weights that fit decides.
                                  items:
                                    properties:
                                      podAffinityTerm:
                                        description: The term that goes with the weight.
                                        properties:
                                          labelSelector:
                                            description: "Which pods count, by their labels."
                                            properties:
                                              matchExpressions:
                                                description: "Conditions on labels, all of which must hold."
                                                items:
                                                  properties:
                                                    key:
                                                      description: Key of the label or field.
                                                      type: string
                                                    operator:
                                                      description: "How to compare: In, NotIn, Exists, DoesNotExist; for nodes also Gt and Lt."
                                                      type: string
                                                    values:
                                                      description: Values to compare with. None for Exists and DoesNotExist.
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
                                                description: Labels and the values that they must have.
                                                type: object
                                            type: object
                                          matchLabelKeys:
                                            description: Labels whose values are taken from the pod itself and must be equal.
                                            items:
                                              type: string
                                            type: array
                                          mismatchLabelKeys:
                                            description: Labels whose values are taken from the pod itself and must differ.
                                            items:
                                              type: string
                                            type: array
                                          namespaceSelector:
                                            description: "Namespaces whose pods count, by their labels."
                                            properties:
                                              matchExpressions:
                                                description: "Conditions on labels, all of which must hold."
                                                items:
                                                  properties:
                                                    key:
                                                      description: Key of the label or field.
                                                      type: string
                                                    operator:
                                                      description: "How to compare: In, NotIn, Exists, DoesNotExist; for nodes also Gt and Lt."
                                                      type: string
                                                    values:
                                                      description: Values to compare with. None for Exists and DoesNotExist.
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
                                                description: Labels and the values that they must have.
                                                type: object
                                            type: object
                                          namespaces:
                                            description: "Namespaces whose pods count. Default: the pod's own."
                                            items:
                                              type: string
                                            type: array
                                          topologyKey:
                                            description: Label of Kubernetes nodes whose value says which belong together.
                                            type: string
                                        required:
                                        - topologyKey
                                        type: object
                                      weight:
                                        description: "How much the term counts, 1 to 100."
                                        maximum: 100
                                        minimum: 1
                                        type: integer
                                    required:
                                    - podAffinityTerm
                                    - weight
                                    type: object
                                  type: array
                                requiredDuringSchedulingIgnoredDuringExecution:
                                  description: Where the scheduler must place the pod.
                                  items:
                                    properties:
                                      labelSelector:
                                        description: "Which pods count, by their labels."
                                        properties:
                                          matchExpressions:
                                            description: "Conditions on labels, all of which must hold."
                                            items:
                                              properties:
                                                key:
                                                  description: Key of the label or field.
                                                  type: string
                                                operator:
                                                  description: "How to compare: In, NotIn, Exists, DoesNotExist; for nodes also Gt and Lt."
                                                  type: string
                                                values:
                                                  description: Values to compare with. None for Exists and DoesNotExist.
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
                                            description: Labels and the values that they must have.
                                            type: object
                                        type: object
                                      matchLabelKeys:
                                        description: Labels whose values are taken from the pod itself and must be equal.
                                        items:
                                          type: string
                                        type: array
                                      mismatchLabelKeys:
                                        description: Labels whose values are taken from the pod itself and must differ.
                                        items:
                                          type: string
                                        type: array
                                      namespaceSelector:
                                        description: "Namespaces whose pods count, by their labels."
                                        properties:
                                          matchExpressions:
                                            description: "Conditions on labels, all of which must hold."
                                            items:
                                              properties:
                                                key:
                                                  description: Key of the label or field.
                                                  type: string
                                                operator:
                                                  description: "How to compare: In, NotIn, Exists, DoesNotExist; for nodes also Gt and Lt."
                                                  type: string
                                                values:
                                                  description: Values to compare with. None for Exists and DoesNotExist.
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
                                            description: Labels and the values that they must have.
                                            type: object
                                        type: object
                                      namespaces:
                                        description: "Namespaces whose pods count. Default: the pod's own."
                                        items:
                                          type: string
                                        type: array
                                      topologyKey:
                                        description: Label of Kubernetes nodes whose value says which belong together.
                                        type: string
                                    required:
                                    - topologyKey
                                    type: object
                                  type: array
                              type: object
                            podAntiAffinity:
                              description: Pods to be away from.
                              properties:
                                preferredDuringSchedulingIgnoredDuringExecution:
                                  description: Where the scheduler would rather place the pod; the sum of the weights that fit decides.
                                  items:
                                    properties:
                                      podAffinityTerm:
                                        description: The term that goes with the weight.
                                        properties:
                                          labelSelector:
                                            description: "Which pods count, by their labels."
                                            properties:
                                              matchExpressions:
                                                description: "Conditions on labels, all of which must hold."
                                                items:
                                                  properties:
                                                    key:
                                                      description: Key of the label or field.
                                                      type: string
                                                    operator:
                                                      description: "How to compare: In, NotIn, Exists, DoesNotExist; for nodes also Gt and Lt."
                                                      type: string
                                                    values:
                                                      description: Values to compare with. None for Exists and DoesNotExist.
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
                                                description: Labels and the values that they must have.
                                                type: object
                                            type: object
                                          matchLabelKeys:
                                            description: Labels whose values are taken from the pod itself and must be equal.
                                            items:
                                              type: string
                                            type: array
                                          mismatchLabelKeys:
                                            description: Labels whose values are taken from the pod itself and must differ.
                                            items:
                                              type: string
                                            type: array
                                          namespaceSelector:
                                            description: "Namespaces whose pods count, by their labels."
                                            properties:
                                              matchExpressions:
                                                description: "Conditions on labels, all of which must hold."
                                                items:
                                                  properties:
                                                    key:
                                                      description: Key of the label or field.
                                                      type: string
                                                    operator:
                                                      description: "How to compare: In, NotIn, Exists, DoesNotExist; for nodes also Gt and Lt."
                                                      type: string
                                                    values:
                                                      description: Values to compare with. None for Exists and DoesNotExist.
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
                                                description: Labels and the values that they must have.
                                                type: object
                                            type: object
                                          namespaces:
                                            description: "Namespaces whose pods count. Default: the pod's own."
                                            items:
                                              type: string
                                            type: array
                                          topologyKey:
                                            description: Label of Kubernetes nodes whose value says which belong together.
                                            type: string
                                        required:
                                        - topologyKey
                                        type: object
                                      weight:
                                        description: "How much the term counts, 1 to 100."
                                        maximum: 100
                                        minimum: 1
                                        type: integer
                                    required:
                                    - podAffinityTerm
                                    - weight
                                    type: object
                                  type: array
                                requiredDuringSchedulingIgnoredDuringExecution:
                                  description: Where the scheduler must place the pod.
                                  items:
                                    properties:
                                      labelSelector:
                                        description: "Which pods count, by their labels."
                                        properties:
                                          matchExpressions:
                                            description: "Conditions on labels, all of which must hold."
                                            items:
                                              properties:
                                                key:
                                                  description: Key of the label or field.
                                                  type: string
                                                operator:
                                                  description: "How to compare: In, NotIn, Exists, DoesNotExist; for nodes also Gt and Lt."
                                                  type: string
                                                values:
                                                  description: Values to compare with. None for Exists and DoesNotExist.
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
                                            description: Labels and the values that they must have.
                                            type: object
                                        type: object
                                      matchLabelKeys:
                                        description: Labels whose values are taken from the pod itself and must be equal.
                                        items:
                                          type: string
                                        type: array
                                      mismatchLabelKeys:
                                        description: Labels whose values are taken from the pod itself and must differ.
                                        items:
                                          type: string
                                        type: array
                                      namespaceSelector:
                                        description: "Namespaces whose pods count, by their labels."
                                        properties:
                                          matchExpressions:
                                            description: "Conditions on labels, all of which must hold."
                                            items:
                                              properties:
                                                key:
                                                  description: Key of the label or field.
                                                  type: string
                                                operator:
                                                  description: "How to compare: In, NotIn, Exists, DoesNotExist; for nodes also Gt and Lt."
                                                  type: string
                                                values:
                                                  description: Values to compare with. None for Exists and DoesNotExist.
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
                                            description: Labels and the values that they must have.
                                            type: object
                                        type: object
                                      namespaces:
                                        description: "Namespaces whose pods count. Default: the pod's own."
                                        items:
                                          type: string
                                        type: array
                                      topologyKey:
                                        description: Label of Kubernetes nodes whose value says which belong together.
                                        type: string
                                    required:
                                    - topologyKey
                                    type: object
                                  type: array
                              type: object
                          type: object
                        imagePullSecrets:
                          description: Secrets with which the nodes' image is pulled.
                          items:
                            properties:
                              name:
                                description: Name of the Secret.
                                type: string
                            required:
                            - name
                            type: object
                          type: array
                        metadata:
                          description: Labels and annotations for the pods.
                          properties:
                            annotations:
                              additionalProperties:
                                type: string
                              description: Annotations for the pods.
                              type: object
                            labels:
                              additionalProperties:
                                type: string
                              description: Labels for the pods. Those of the operator win.
                              type: object
                          type: object
                        nodeSelector:
                          additionalProperties:
                            type: string
                          description: Labels that a Kubernetes node must have to run pods of this pool.
                          type: object
                        patch:
                          description: "A strategic merge patch of the pods' template, for all else: variables, volumes, further containers. The node's own container is called node."
                          properties:
                            spec:
                              description: Fields of the pods' spec.
                              properties:
                                containers:
                                  description: "Containers to add or to change, by name."
                                  items:
                                    description: A container; the node's own is called node.
                                    properties:
                                      name:
                                        description: Name of the container.
                                        maxLength: 63
                                        type: string
                                      command:
                                        description: As in a pod; not for the container node.
                                        items:
                                          type: string
                                        type: array
                                      args:
                                        description: As in a pod; not for the container node.
                                        items:
                                          type: string
                                        type: array
                                      image:
                                        description: As in a pod; not for the container node.
                                        type: string
                                      resources:
                                        description: As in a pod; not for the container node.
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
                          description: Priority class of the pods.
                          maxLength: 253
                          minLength: 1
                          type: string
                        securityContext:
                          description: Accounts that the processes and volumes of the pods belong to.
                          properties:
                            fsGroup:
                              description: "Group that owns the volumes. Default: as for runAsUser."
                              maximum: 2147483647
                              minimum: 1
                              type: integer
                            runAsGroup:
                              description: "Group of the processes. Default: as for runAsUser."
                              maximum: 2147483647
                              minimum: 1
                              type: integer
                            runAsUser:
                              description: "User of the processes, not root. Default: 65532; on OpenShift, one of the namespace's range."
                              maximum: 2147483647
                              minimum: 1
                              type: integer
                          type: object
                        serviceAccountName:
                          description: "Service account of the pods. They get no token for the API server. Default: the namespace's default account."
                          maxLength: 253
                          minLength: 1
                          type: string
                        tolerations:
                          description: Taints that the pods tolerate.
                          items:
                            properties:
                              effect:
                                description: "Effect of the taint: NoSchedule, PreferNoSchedule or NoExecute. Empty: every effect."
                                type: string
                              key:
                                description: "Key of the taint. Empty, with Exists: every taint."
                                type: string
                              operator:
                                description: "Exists, or Equal (the default): the taint's value must be the one given."
                                type: string
                              tolerationSeconds:
                                description: "How long a NoExecute taint is tolerated. Default: for ever."
                                type: integer
                              value:
                                description: Value of the taint.
                                type: string
                            type: object
                          type: array
                        topologySpreadConstraints:
                          description: How the pods spread over the topology of the Kubernetes cluster.
                          items:
                            properties:
                              labelSelector:
                                description: "Which pods count, by their labels."
                                properties:
                                  matchExpressions:
                                    description: "Conditions on labels, all of which must hold."
                                    items:
                                      properties:
                                        key:
                                          description: Key of the label or field.
                                          type: string
                                        operator:
                                          description: "How to compare: In, NotIn, Exists, DoesNotExist; for nodes also Gt and Lt."
                                          type: string
                                        values:
                                          description: Values to compare with. None for Exists and DoesNotExist.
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
                                    description: Labels and the values that they must have.
                                    type: object
                                type: object
                              matchLabelKeys:
                                description: Labels whose values are taken from the pod itself and must be equal.
                                items:
                                  type: string
                                type: array
                              maxSkew:
                                description: By how many pods the topology's domains may differ.
                                maximum: 2147483647
                                minimum: 1
                                type: integer
                              minDomains:
                                description: How many domains there must be before the pods count as spread.
                                maximum: 2147483647
                                minimum: 1
                                type: integer
                              nodeAffinityPolicy:
                                description: "Whether nodes outside the pod's affinity count: Honor (not) or Ignore (they do)."
                                type: string
                              nodeTaintsPolicy:
                                description: "Whether nodes with taints that are not tolerated count: Honor (not) or Ignore."
                                type: string
                              topologyKey:
                                description: Label of Kubernetes nodes whose value says which belong together.
                                type: string
                              whenUnsatisfiable:
                                description: "DoNotSchedule, or ScheduleAnyway."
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
                        message: "spec.nodePools.template.patch must not change the command, args, image or resources of the container node: spec.image and the pool's resources do that"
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
                description: "Into how many partitions the keys are divided, a power of two from 16 to 1048576: the unit in which data is placed and moved. About 100 for each node that the store may ever have. Fixed when the store is created."
                maximum: 1048576
                minimum: 16
                type: integer
              paused:
                default: false
                description: "True: the operator watches and reports, and changes nothing. The nodes go on serving."
                type: boolean
              rebalance:
                default:
                  mode: Automatic
                  maxConcurrentTransfers: 2
                  targetP99Millis: 50
                description: "How data moves when nodes come and go, or when their weights change."
                properties:
                  maxConcurrentTransfers:
                    default: 2
                    description: "How many partitions each node copies at a time, 1 to 1000. More are faster, and slow down requests. Editable: nodes restart to heed it."
                    maximum: 1000
                    minimum: 1
                    type: integer
                  mode:
                    default: Automatic
                    description: "When data moves. Automatic: at once. Manual: when you approve the plan that status.plan shows, by the annotation stator.dev/approve-plan. Copies that were lost with a disk are replaced at once in both modes."
                    enum:
                    - Automatic
                    - Manual
                    type: string
                  targetP99Millis:
                    default: 50
                    description: "While the 99th percentile of users' requests is above so many milliseconds, data moves more slowly; it never stops. Editable: nodes restart to heed it."
                    maximum: 10000
                    minimum: 1
                    type: integer
                type: object
              replication:
                default:
                  factor: 3
                  readQuorum: 2
                  writeQuorum: 2
                  quorum: Sloppy
                description: "How many nodes keep each key, and how many of them answer a read and a write. Fixed when the store is created."
                properties:
                  factor:
                    default: 3
                    description: "N: how many nodes keep a copy of each key, 1 to 7."
                    maximum: 7
                    minimum: 1
                    type: integer
                  quorum:
                    default: Sloppy
                    description: "Whose copies count towards W. Sloppy: any node's, so that writes succeed while owners are down. Strict: the key's owners' only."
                    enum:
                    - Sloppy
                    - Strict
                    type: string
                  readQuorum:
                    default: 2
                    description: "R: how many copies are asked before a read is answered, 1 to factor. With R + W > N every read meets the last acknowledged write."
                    maximum: 7
                    minimum: 1
                    type: integer
                  writeQuorum:
                    default: 2
                    description: "W: how many copies are made before a write is acknowledged, 1 to factor."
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
                description: "Fills a new store from a backup, once. Ready waits for it. It cannot be added later."
                properties:
                  backup:
                    description: "Name of the backup. Default: the newest one that is complete."
                    maxLength: 128
                    pattern: "^[A-Za-z0-9][A-Za-z0-9._-]*$"
                    type: string
                  secretName:
                    description: "Secret of this namespace with the variables for the object store, such as AWS_ACCESS_KEY_ID, AWS_SECRET_ACCESS_KEY, AWS_REGION and AWS_ENDPOINT_URL."
                    maxLength: 253
                    pattern: "^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$"
                    type: string
                  serviceAccountName:
                    description: "Service account of the pods, for workload identity. They get no token for the API server. Default: the namespace's default account."
                    maxLength: 253
                    pattern: "^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$"
                    type: string
                  source:
                    description: "Where the backups are: s3://bucket or s3://bucket/path."
                    maxLength: 512
                    type: string
                required:
                - source
                type: object
                x-kubernetes-validations:
                - fieldPath: .source
                  message: "spec.restoreFrom.source must be s3://bucket or s3://bucket/path, with a bucket of 3 to 63 characters (a-z, 0-9, -, .) and a path of letters, digits and -_.=/"
                  rule: "self.source.matches('^s3://[a-z0-9][-a-z0-9.]{1,61}[a-z0-9](/[-A-Za-z0-9_.=]+)*/?$')"
              service:
                default:
                  type: ClusterIP
                  port: 8443
                description: How clients reach the store.
                properties:
                  annotations:
                    additionalProperties:
                      type: string
                    description: "Annotations for the Service. A load balancer is internal on AWS, Azure and Google Cloud unless an annotation here says otherwise: port 8443 has no login."
                    type: object
                  externalTrafficPolicy:
                    description: "Which nodes get a connection from outside. Cluster: any. Local: those of the Kubernetes node that it arrives at, which then see the client's own address."
                    enum:
                    - Cluster
                    - Local
                    type: string
                  loadBalancerClass:
                    description: "Which load balancer implementation makes the load balancer. Default: the cluster's own. Fixed while type is LoadBalancer."
                    maxLength: 253
                    minLength: 1
                    type: string
                  loadBalancerSourceRanges:
                    description: "Addresses that the load balancer lets through, such as 10.0.0.0/8. Default: all of them."
                    items:
                      maxLength: 43
                      pattern: "^(([0-9]{1,3}\\.){3}[0-9]{1,3}/[0-9]{1,2}|[0-9a-fA-F:]*:[0-9a-fA-F:.]*/[0-9]{1,3})$"
                      type: string
                    maxItems: 100
                    type: array
                  port:
                    default: 8443
                    description: "Port of the Service, HTTPS."
                    maximum: 65535
                    minimum: 1
                    type: integer
                  type:
                    default: ClusterIP
                    description: "Type of the Service. ClusterIP: reachable inside the Kubernetes cluster only."
                    enum:
                    - ClusterIP
                    - NodePort
                    - LoadBalancer
                    type: string
                type: object
                x-kubernetes-validations:
                - message: spec.service.loadBalancerClass and loadBalancerSourceRanges need the type LoadBalancer
                  rule: self.type == 'LoadBalancer' || (!has(self.loadBalancerClass) && !has(self.loadBalancerSourceRanges))
                - fieldPath: .externalTrafficPolicy
                  message: spec.service.externalTrafficPolicy needs the type LoadBalancer or NodePort
                  rule: self.type != 'ClusterIP' || !has(self.externalTrafficPolicy)
                - message: spec.service.loadBalancerClass is immutable while the type is LoadBalancer
                  reason: FieldValueForbidden
                  rule: self.type != 'LoadBalancer' || oldSelf.type != 'LoadBalancer' || (has(self.loadBalancerClass) == has(oldSelf.loadBalancerClass) && (!has(self.loadBalancerClass) || self.loadBalancerClass == oldSelf.loadBalancerClass))
              stopped:
                default: false
                description: "True: the store has no pods. Its volumes, certificates and ring are kept, and false starts it again."
                type: boolean
              tls:
                default:
                  type: OperatorManaged
                description: "The certificate of port 8443. A changed one is served within two minutes, without a restart."
                properties:
                  additionalNames:
                    description: Host names and addresses by which clients reach the store beside those that Kubernetes gives it. The certificate names them.
                    items:
                      maxLength: 253
                      pattern: "^((\\*\\.)?[a-zA-Z0-9]([-a-zA-Z0-9]*[a-zA-Z0-9])?(\\.[a-zA-Z0-9]([-a-zA-Z0-9]*[a-zA-Z0-9])?)*|[0-9a-fA-F:]*:[0-9a-fA-F:.]*)$"
                      type: string
                    maxItems: 100
                    type: array
                  issuerRef:
                    description: Issuer of cert-manager that signs the certificate.
                    properties:
                      group:
                        default: cert-manager.io
                        description: API group of the issuer.
                        maxLength: 253
                        minLength: 1
                        type: string
                      kind:
                        default: Issuer
                        description: "Kind of the issuer, such as Issuer or ClusterIssuer."
                        maxLength: 253
                        minLength: 1
                        type: string
                      name:
                        description: Name of the issuer.
                        maxLength: 253
                        minLength: 1
                        type: string
                    required:
                    - name
                    type: object
                  secretName:
                    description: "Secret of the store's namespace with tls.crt, tls.key and, for clients, the authority as ca.crt."
                    maxLength: 253
                    minLength: 1
                    type: string
                  type:
                    default: OperatorManaged
                    description: "Where the certificate comes from. OperatorManaged: from an authority that the operator makes for the store. UserManaged: from the Secret secretName. CertManager: from cert-manager, by issuerRef."
                    enum:
                    - OperatorManaged
                    - UserManaged
                    - CertManager
                    type: string
                type: object
                x-kubernetes-validations:
                - fieldPath: .secretName
                  message: "spec.tls.secretName is needed with the type UserManaged, and with no other"
                  rule: (self.type == 'UserManaged') == has(self.secretName)
                - fieldPath: .issuerRef
                  message: "spec.tls.issuerRef is needed with the type CertManager, and with no other"
                  rule: (self.type == 'CertManager') == has(self.issuerRef)
            required:
            - nodePools
            type: object
            x-kubernetes-validations:
            - fieldPath: .nodePools
              message: spec.nodePools must have at least spec.replication.factor nodes together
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
            description: The store as the operator saw it last.
            properties:
              backup:
                description: The results of spec.backup.
                properties:
                  dueBy:
                    description: "When the next backup is overdue, unless it has succeeded by then."
                    type: string
                  expectedSince:
                    description: Since when backups are expected. Absent while the store is new or stopped.
                    type: string
                  lastFailure:
                    description: The newest attempt that failed. Its Job may have succeeded with a later attempt.
                    properties:
                      job:
                        description: Name of its Job.
                        type: string
                      message:
                        description: The cause.
                        type: string
                      time:
                        description: When the attempt failed.
                        type: string
                    type: object
                  lastSuccess:
                    description: The newest complete backup.
                    properties:
                      destination:
                        description: "Where it is, for spec.restoreFrom.source."
                        type: string
                      name:
                        description: "Its name, for spec.restoreFrom.backup."
                        type: string
                      startedAt:
                        description: When it began. It has all writes that were acknowledged before.
                        type: string
                      time:
                        description: When the backup was complete.
                        type: string
                    type: object
                type: object
              clusterId:
                description: UID of the resource that first made the data. Volumes that were kept bear it as the label stator.dev/cluster-id.
                type: string
              conditions:
                description: "What is true of the store now: Ready, Progressing, Degraded, QuorumAvailable, RingStable, FullyReplicated, HandoffDrained, CapacityWeightsEffective, QuorumOverlap, PartitionsSufficient, TLSServing, Paused, with links LinksInStep, and with backups BackedUp."
                items:
                  properties:
                    lastTransitionTime:
                      description: When the condition last changed its status.
                      type: string
                    message:
                      description: "Why, for a person."
                      type: string
                    observedGeneration:
                      description: metadata.generation that the condition speaks of.
                      type: integer
                    reason:
                      description: "Why, in one word."
                      type: string
                    status:
                      description: "True, False or Unknown."
                      type: string
                    type:
                      description: Name of the condition.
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
                description: Where clients inside the Kubernetes cluster reach the store.
                type: string
              links:
                description: What this store still has to send to each linked store.
                items:
                  properties:
                    lagSeconds:
                      description: Age of the oldest write or comparison that waits for the other store.
                      type: integer
                    message:
                      description: "The reason of the state, and what to do."
                      type: string
                    name:
                      description: Name of the other store.
                      type: string
                    state:
                      description: "InStep, CatchingUp, Unreachable, Refused or Paused."
                      type: string
                  type: object
                type: array
              members:
                description: The first 200 members of the ring.
                items:
                  properties:
                    actualShare:
                      description: Fraction of all replicas that the node holds.
                      type: number
                    capacityWeight:
                      description: Capacity relative to the others'.
                      type: integer
                    hintedBytes:
                      description: Bytes that the node keeps for others until they are back.
                      type: integer
                    name:
                      description: Name of the node's pod.
                      type: string
                    state:
                      description: "State in the ring, such as ACTIVE. EMPTY: the node runs and holds nothing, as its weight is 0."
                      type: string
                    storeId:
                      description: Identity of the node's data. A wiped disk gets a new one.
                      type: string
                    targetShare:
                      description: Fraction of all replicas that the node should hold.
                      type: number
                    zone:
                      description: Failure domain that the node is in.
                      type: string
                  type: object
                type: array
              nodes:
                description: Nodes over all pools.
                type: integer
              observedGeneration:
                description: metadata.generation that this status speaks of.
                type: integer
              operation:
                description: What the operator is doing now. Absent at rest.
                properties:
                  node:
                    description: Name of the node that it is about.
                    type: string
                  phase:
                    description: How far it is.
                    type: string
                  progress:
                    description: "What is done and what is left, in words."
                    type: string
                  startedAt:
                    description: When it began.
                    type: string
                  type:
                    description: What kind of change.
                    type: string
                type: object
              plan:
                description: "What is about to move, or moves now."
                properties:
                  bytes:
                    description: "Bytes that will move, as far as known."
                    type: integer
                  id:
                    description: With this id the annotation stator.dev/approve-plan lets the plan begin. Absent when nothing waits for that.
                    type: string
                  moves:
                    description: Replicas of partitions that will move.
                    type: integer
                type: object
              pools:
                description: The pools as they are.
                items:
                  properties:
                    name:
                      description: Name of the pool.
                      type: string
                    readyReplicas:
                      description: Nodes of it that are ready.
                      type: integer
                    replicas:
                      description: Nodes that it has.
                      type: integer
                  required:
                  - name
                  type: object
                type: array
                x-kubernetes-list-map-keys:
                - name
                x-kubernetes-list-type: map
              quorum:
                description: "N/R/W, such as 3/2/2."
                type: string
              readyNodes:
                description: Nodes that are ready.
                type: integer
              restarted:
                description: Value of the annotation stator.dev/restart whose restart has ended last.
                type: string
              restore:
                description: How far spec.restoreFrom is.
                properties:
                  completedAt:
                    description: When the restore succeeded.
                    type: string
                  lastFailure:
                    description: The newest attempt that failed. Absent once the restore has succeeded.
                    properties:
                      job:
                        description: Name of its Job.
                        type: string
                      message:
                        description: The cause.
                        type: string
                      time:
                        description: When the attempt failed.
                        type: string
                    type: object
                  message:
                    description: "What is restored, or why not."
                    type: string
                  state:
                    description: "Waiting, Running, Failed, Succeeded, or Skipped for a store that was not new."
                    type: string
                type: object
              ring:
                description: "Who owns which partitions, in short."
                properties:
                  balancePercent:
                    description: "How near the fullest node is to its weighted share, in percent: 100 is exact."
                    type: integer
                  epoch:
                    description: Version of the ring. Each change makes the next.
                    type: integer
                  moving:
                    description: Replicas of partitions that are moving to another node.
                    type: integer
                  partitions:
                    description: Partitions of the key space.
                    type: integer
                type: object
              version:
                description: Version of Stator that the nodes run.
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
{{- end }}
