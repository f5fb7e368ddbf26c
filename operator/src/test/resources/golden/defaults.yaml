---
apiVersion: "v1"
kind: "Service"
metadata:
  labels:
    app.kubernetes.io/component: "node"
    app.kubernetes.io/instance: "cart"
    app.kubernetes.io/managed-by: "stator-operator"
    app.kubernetes.io/name: "stator"
  name: "cart-nodes"
  namespace: "shop"
  ownerReferences:
  - apiVersion: "stator.dev/v1alpha1"
    kind: "KeyValueStore"
    blockOwnerDeletion: true
    controller: true
    name: "cart"
    uid: "uid"
spec:
  clusterIP: "None"
  ports:
  - name: "https"
    port: 8443
    protocol: "TCP"
    targetPort: "https"
  - name: "internode"
    port: 7000
    protocol: "TCP"
    targetPort: "internode"
  - name: "admin"
    port: 9090
    protocol: "TCP"
    targetPort: "admin"
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/component: "node"
    app.kubernetes.io/instance: "cart"
    app.kubernetes.io/managed-by: "stator-operator"
    app.kubernetes.io/name: "stator"
  type: "ClusterIP"
---
apiVersion: "v1"
kind: "Service"
metadata:
  labels:
    app.kubernetes.io/component: "node"
    app.kubernetes.io/instance: "cart"
    app.kubernetes.io/managed-by: "stator-operator"
    app.kubernetes.io/name: "stator"
  name: "cart"
  namespace: "shop"
  ownerReferences:
  - apiVersion: "stator.dev/v1alpha1"
    kind: "KeyValueStore"
    blockOwnerDeletion: true
    controller: true
    name: "cart"
    uid: "uid"
spec:
  ports:
  - name: "https"
    port: 8443
    protocol: "TCP"
    targetPort: "https"
  selector:
    app.kubernetes.io/component: "node"
    app.kubernetes.io/instance: "cart"
    app.kubernetes.io/name: "stator"
  type: "ClusterIP"
---
apiVersion: "policy/v1"
kind: "PodDisruptionBudget"
metadata:
  labels:
    app.kubernetes.io/component: "node"
    app.kubernetes.io/instance: "cart"
    app.kubernetes.io/managed-by: "stator-operator"
    app.kubernetes.io/name: "stator"
  name: "cart"
  namespace: "shop"
  ownerReferences:
  - apiVersion: "stator.dev/v1alpha1"
    kind: "KeyValueStore"
    blockOwnerDeletion: true
    controller: true
    name: "cart"
    uid: "uid"
spec:
  minAvailable: 2
  selector:
    matchLabels:
      app.kubernetes.io/component: "node"
      app.kubernetes.io/instance: "cart"
      app.kubernetes.io/name: "stator"
  unhealthyPodEvictionPolicy: "IfHealthyBudget"
---
apiVersion: "apps/v1"
kind: "StatefulSet"
metadata:
  labels:
    app.kubernetes.io/component: "node"
    app.kubernetes.io/instance: "cart"
    app.kubernetes.io/managed-by: "stator-operator"
    app.kubernetes.io/name: "stator"
    stator.dev/pool: "std"
  name: "cart-std"
  namespace: "shop"
  ownerReferences:
  - apiVersion: "stator.dev/v1alpha1"
    kind: "KeyValueStore"
    blockOwnerDeletion: true
    controller: true
    name: "cart"
    uid: "uid"
spec:
  persistentVolumeClaimRetentionPolicy:
    whenDeleted: "Retain"
    whenScaled: "Retain"
  podManagementPolicy: "Parallel"
  replicas: 3
  revisionHistoryLimit: 3
  selector:
    matchLabels:
      app.kubernetes.io/component: "node"
      app.kubernetes.io/instance: "cart"
      app.kubernetes.io/name: "stator"
      stator.dev/pool: "std"
  serviceName: "cart-nodes"
  template:
    metadata:
      annotations:
        stator.dev/template: "e6f240a3ab9a43ed"
        stator.dev/asked: "0c4587d46b7a80c0"
        stator.dev/common: "d42f10527062a870"
        kubectl.kubernetes.io/default-container: "node"
        cluster-autoscaler.kubernetes.io/safe-to-evict-local-volumes: "tmp"
      labels:
        app.kubernetes.io/component: "node"
        app.kubernetes.io/instance: "cart"
        app.kubernetes.io/managed-by: "stator-operator"
        app.kubernetes.io/name: "stator"
        stator.dev/cluster-id: "uid"
        stator.dev/pool: "std"
        stator.dev/in-service: "true"
    spec:
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
          - podAffinityTerm:
              labelSelector:
                matchLabels:
                  app.kubernetes.io/component: "node"
                  app.kubernetes.io/instance: "cart"
                  app.kubernetes.io/name: "stator"
              topologyKey: "kubernetes.io/hostname"
            weight: 100
          - podAffinityTerm:
              labelSelector:
                matchLabels:
                  app.kubernetes.io/component: "node"
                  app.kubernetes.io/instance: "cart"
                  app.kubernetes.io/name: "stator"
              topologyKey: "topology.kubernetes.io/zone"
            weight: 50
      automountServiceAccountToken: false
      containers:
      - env:
        - name: "STATOR_NAME"
          valueFrom:
            fieldRef:
              apiVersion: "v1"
              fieldPath: "metadata.name"
        - name: "POD_NAMESPACE"
          valueFrom:
            fieldRef:
              apiVersion: "v1"
              fieldPath: "metadata.namespace"
        - name: "STATOR_STORE"
          value: "cart"
        - name: "STATOR_CLUSTER_ID"
          value: "uid"
        - name: "STATOR_HOST"
          value: "$(STATOR_NAME).cart-nodes.$(POD_NAMESPACE).svc"
        - name: "STATOR_BIND"
          value: "0.0.0.0"
        - name: "STATOR_DATA"
          value: "/data"
        - name: "STATOR_FACTOR"
          value: "3"
        - name: "STATOR_READ_QUORUM"
          value: "2"
        - name: "STATOR_WRITE_QUORUM"
          value: "2"
        - name: "STATOR_QUORUM"
          value: "Sloppy"
        - name: "STATOR_PARTITIONS"
          value: "1024"
        - name: "STATOR_CONFLICT_RESOLUTION"
          value: "Siblings"
        - name: "STATOR_DURABILITY"
          value: "Fsync"
        - name: "STATOR_MAX_VALUE_BYTES"
          value: "1048576"
        - name: "STATOR_MAX_SIBLINGS"
          value: "100"
        - name: "STATOR_LINGER_MILLIS"
          value: "5000"
        - name: "STATOR_SHARDS"
          valueFrom:
            resourceFieldRef:
              divisor: "1"
              resource: "requests.cpu"
        - name: "STATOR_HTTP_CERTIFICATE"
          value: "/etc/stator/tls/tls.crt"
        - name: "STATOR_HTTP_KEY"
          value: "/etc/stator/tls/tls.key"
        - name: "STATOR_INTERNODE_CERTIFICATE"
          value: "/etc/stator/internode/tls.crt"
        - name: "STATOR_INTERNODE_KEY"
          value: "/etc/stator/internode/tls.key"
        - name: "STATOR_INTERNODE_CA"
          value: "/etc/stator/internode/ca.crt"
        - name: "JDK_JAVA_OPTIONS"
          value: "-Xms48m -XX:MaxRAMPercentage=40 -XX:MinRAMPercentage=40 -XX:ErgoHeapSizeLimit=256m\
            \ -Xss512k -XX:ReservedCodeCacheSize=64m -XX:+UseTransparentHugePages\
            \ -XX:+ExitOnOutOfMemoryError -XX:+IgnoreUnrecognizedVMOptions -XX:Tier4InvocationThreshold=8000\
            \ -XX:Tier4MinInvocationThreshold=1500 -XX:Tier4CompileThreshold=24000\
            \ -XX:Tier4BackEdgeThreshold=60000 -XX:MaxInlineLevel=9 -XX:FreqInlineSize=150\
            \ -XX:InlineSmallCode=800 -Dkeystore.pkcs12.keyPbeIterationCount=1 -Dio.netty.jfr.enabled=false\
            \ -Dio.netty.leakDetection.level=disabled -XX:+AlwaysActAsServerClassMachine\
            \ -XX:MaxGCPauseMillis=20 -XX:G1HeapRegionSize=4m -XX:MaxTenuringThreshold=1\
            \ -XX:ActiveProcessorCount=$(STATOR_SHARDS)"
        image: "stator-node:1"
        livenessProbe:
          failureThreshold: 6
          httpGet:
            path: "/healthz"
            port: "admin"
            scheme: "HTTP"
          periodSeconds: 10
          successThreshold: 1
          timeoutSeconds: 5
        name: "node"
        ports:
        - containerPort: 8443
          name: "https"
          protocol: "TCP"
        - containerPort: 7000
          name: "internode"
          protocol: "TCP"
        - containerPort: 9090
          name: "admin"
          protocol: "TCP"
        readinessProbe:
          failureThreshold: 3
          httpGet:
            path: "/readyz"
            port: "admin"
            scheme: "HTTP"
          periodSeconds: 1
          successThreshold: 1
          timeoutSeconds: 5
        resources:
          requests:
            cpu: "100m"
            memory: "256Mi"
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - "ALL"
          readOnlyRootFilesystem: true
          runAsNonRoot: true
        startupProbe:
          failureThreshold: 900
          httpGet:
            path: "/healthz"
            port: "admin"
            scheme: "HTTP"
          periodSeconds: 1
          successThreshold: 1
          timeoutSeconds: 5
        terminationMessagePolicy: "FallbackToLogsOnError"
        volumeMounts:
        - mountPath: "/data"
          name: "data"
        - mountPath: "/tmp"
          name: "tmp"
        - mountPath: "/etc/stator/tls"
          name: "tls"
          readOnly: true
        - mountPath: "/etc/stator/internode"
          name: "internode"
          readOnly: true
      enableServiceLinks: false
      securityContext:
        fsGroup: 65532
        fsGroupChangePolicy: "OnRootMismatch"
        runAsGroup: 65532
        runAsNonRoot: true
        runAsUser: 65532
        seccompProfile:
          type: "RuntimeDefault"
      terminationGracePeriodSeconds: 60
      volumes:
      - emptyDir:
          sizeLimit: "128Mi"
        name: "tmp"
      - name: "tls"
        secret:
          secretName: "cart-tls"
      - name: "internode"
        projected:
          sources:
          - secret:
              name: "cart-internode"
          - serviceAccountToken:
              audience: "stator.dev/none"
              path: "account-token"
  updateStrategy:
    type: "OnDelete"
  volumeClaimTemplates:
  - apiVersion: "v1"
    kind: "PersistentVolumeClaim"
    metadata:
      annotations:
        stator.dev/settings: "factor=3 readQuorum=2 writeQuorum=2 quorum=Sloppy partitions=1024\
          \ conflictResolution=Siblings durability=Fsync"
        stator.dev/asked-size: "10737418240"
      labels:
        app.kubernetes.io/component: "node"
        app.kubernetes.io/instance: "cart"
        app.kubernetes.io/managed-by: "stator-operator"
        app.kubernetes.io/name: "stator"
        stator.dev/cluster-id: "uid"
        stator.dev/pool: "std"
      name: "data"
    spec:
      accessModes:
      - "ReadWriteOnce"
      resources:
        requests:
          storage: "10Gi"
