apiVersion: stator.dev/v1alpha1
kind: KeyValueStore
metadata: {name: cart}
spec:
  nodePools: [{name: std, replicas: 3}]
  restoreFrom: {source: "s3://backups"}
  links: {name: eu}
