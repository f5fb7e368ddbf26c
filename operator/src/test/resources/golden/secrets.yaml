---
apiVersion: "v1"
kind: "Secret"
metadata:
  labels:
    app.kubernetes.io/component: "node"
    app.kubernetes.io/instance: "cart"
    app.kubernetes.io/managed-by: "stator-operator"
    app.kubernetes.io/name: "stator"
  name: "cart-ca-key"
  namespace: "shop"
  ownerReferences:
  - apiVersion: "stator.dev/v1alpha1"
    kind: "KeyValueStore"
    blockOwnerDeletion: true
    controller: true
    name: "cart"
    uid: "uid"
data:
  ca.crt: "…"
  ca.key: "…"
type: "Opaque"
---
apiVersion: "v1"
kind: "Secret"
metadata:
  labels:
    app.kubernetes.io/component: "node"
    app.kubernetes.io/instance: "cart"
    app.kubernetes.io/managed-by: "stator-operator"
    app.kubernetes.io/name: "stator"
  name: "cart-ca"
  namespace: "shop"
  ownerReferences:
  - apiVersion: "stator.dev/v1alpha1"
    kind: "KeyValueStore"
    blockOwnerDeletion: true
    controller: true
    name: "cart"
    uid: "uid"
data:
  ca.crt: "…"
type: "Opaque"
---
apiVersion: "v1"
kind: "Secret"
metadata:
  labels:
    app.kubernetes.io/component: "node"
    app.kubernetes.io/instance: "cart"
    app.kubernetes.io/managed-by: "stator-operator"
    app.kubernetes.io/name: "stator"
  name: "cart-tls"
  namespace: "shop"
  ownerReferences:
  - apiVersion: "stator.dev/v1alpha1"
    kind: "KeyValueStore"
    blockOwnerDeletion: true
    controller: true
    name: "cart"
    uid: "uid"
data:
  ca.crt: "…"
  tls.crt: "…"
  tls.key: "…"
type: "kubernetes.io/tls"
---
apiVersion: "v1"
kind: "Secret"
metadata:
  labels:
    app.kubernetes.io/component: "node"
    app.kubernetes.io/instance: "cart"
    app.kubernetes.io/managed-by: "stator-operator"
    app.kubernetes.io/name: "stator"
  name: "cart-internode-key"
  namespace: "shop"
  ownerReferences:
  - apiVersion: "stator.dev/v1alpha1"
    kind: "KeyValueStore"
    blockOwnerDeletion: true
    controller: true
    name: "cart"
    uid: "uid"
data:
  ca.crt: "…"
  ca.key: "…"
  operator.crt: "…"
  operator.key: "…"
type: "Opaque"
---
apiVersion: "v1"
kind: "Secret"
metadata:
  labels:
    app.kubernetes.io/component: "node"
    app.kubernetes.io/instance: "cart"
    app.kubernetes.io/managed-by: "stator-operator"
    app.kubernetes.io/name: "stator"
  name: "cart-internode"
  namespace: "shop"
  ownerReferences:
  - apiVersion: "stator.dev/v1alpha1"
    kind: "KeyValueStore"
    blockOwnerDeletion: true
    controller: true
    name: "cart"
    uid: "uid"
data:
  ca.crt: "…"
  rebalance.properties: "…"
  tls.crt: "…"
  tls.key: "…"
type: "kubernetes.io/tls"
