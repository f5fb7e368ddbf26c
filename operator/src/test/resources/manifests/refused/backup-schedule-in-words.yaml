apiVersion: stator.dev/v1alpha1
kind: KeyValueStore
metadata: {name: cart}
spec:
  nodePools: [{name: std, replicas: 3}]
  backup: {schedule: daily, destination: "s3://backups"}
