apiVersion: stator.dev/v1alpha1
kind: KeyValueStore
metadata: {name: cart}
spec:
  archive: {schedule: daily}
  nodePools: [{name: std, replicas: 3}]
