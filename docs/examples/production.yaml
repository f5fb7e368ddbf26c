# A store for 500 GB of keys and values, in three zones. docs/operate/SIZING.md explains the numbers.
apiVersion: stator.dev/v1alpha1
kind: KeyValueStore
metadata:
  name: cart
spec:
  # These four settings are fixed when the store is created.
  replication: {factor: 3, readQuorum: 2, writeQuorum: 2, quorum: Sloppy}
  partitions: 1024
  conflictResolution: Siblings
  durability: Fsync

  # This concerns only local volumes: one whose Node is deleted or out of service is replaced and refilled.
  # An upgrade's next drain waits for this time and for the refill. A refill of this size takes hours, so read
  # "Managed upgrades" in docs/operate/DRAINS.md before you use local volumes.
  replaceLostDisksAfter: 1m

  nodePools:
  - name: std
    replicas: 6
    resources:
      requests: {cpu: 4, memory: 24Gi}
      limits: {memory: 24Gi}
    storage:
      size: 500Gi
      storageClassName: ssd # yours, and fixed; choose one with allowVolumeExpansion and WaitForFirstConsumer
    template:
      topologySpreadConstraints:
      - topologyKey: topology.kubernetes.io/zone
        maxSkew: 1
        whenUnsatisfiable: DoNotSchedule
        labelSelector:
          matchLabels: {app.kubernetes.io/name: stator, app.kubernetes.io/instance: cart, app.kubernetes.io/component: node}

  # The API has no authentication, so only pods of this namespace may connect.
  networkPolicy:
    clients:
    - podSelector: {}

  # docs/operate/BACKUP.md shows how to create the Secret.
  backup:
    schedule: "0 3 * * *"
    destination: s3://backups/cart
    secretName: s3
    keep: 7
