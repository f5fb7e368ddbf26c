# These alerts watch stores. The label "store" is the resource's name, as the chart's PodMonitor sets it.
groups:
- name: stator
  rules:
  - alert: StatorCertificateEnds
    # Less than 14 days and less than a fifth of the validity period remain. Short certificates are renewed later.
    expr: >-
      min by (namespace, store) (stator_tls_not_after_seconds) - time() < 14 * 86400
      unless min by (namespace, store) ((stator_tls_not_after_seconds - time())
      / (stator_tls_not_after_seconds - stator_tls_not_before_seconds)) > 0.2
    for: 1h
    labels: {severity: warning}
    annotations:
      summary: A certificate of store {{ $labels.namespace }}/{{ $labels.store }} expires in {{ $value | humanizeDuration }}.
      runbook: docs/OPERATIONS.md#certificates
  - alert: StatorQuorumLost
    # Requests miss their quorum. The operator's metric covers a store in which no node runs to count them.
    expr: >-
      sum by (namespace, store) (rate(stator_quorum_shortfall_total[5m])) > 0
      or max by (namespace, store) (stator_store_unavailable) > 0
    for: 5m
    labels: {severity: critical}
    annotations:
      summary: Requests to store {{ $labels.namespace }}/{{ $labels.store }} fail, because too few replicas are reachable.
      runbook: docs/OPERATIONS.md#too-few-replicas-are-reachable
  - alert: StatorDiskFilling
    expr: max by (namespace, store, pod) (stator_disk_used_ratio) > 0.8
    for: 10m
    labels: {severity: warning}
    annotations:
      summary: The disk of node {{ $labels.pod }} is {{ $value | humanizePercentage }} full.
      runbook: docs/OPERATIONS.md#a-full-disk
  - alert: StatorHintsGrowing
    # Hints are growing, or nodes refuse hints because they have reached their limit.
    expr: >-
      sum by (namespace, store) (deriv(stator_hint_bytes[30m])) > 0 and sum by (namespace, store) (stator_hint_bytes) > 1e8
      or sum by (namespace, store) (rate(stator_hint_refused_total[10m])) > 0
    for: 15m
    labels: {severity: warning}
    annotations:
      summary: The hints of store {{ $labels.namespace }}/{{ $labels.store }} are growing or have reached their limit.
      runbook: docs/OPERATIONS.md#hinted-handoff
  - alert: StatorNodeInDoubt
    expr: max by (namespace, store, pod) (stator_in_doubt) == 1
    for: 1m
    labels: {severity: critical}
    annotations:
      summary: Node {{ $labels.pod }} is quarantined after a disk rollback or damage, and serves no requests.
      runbook: docs/OPERATIONS.md#a-quarantined-node
  - alert: StatorPurgeHeldUp
    expr: max by (namespace, store, member) (stator_sweep_behind) == 1
    for: 12h
    labels: {severity: warning}
    annotations:
      summary: Tombstone purges of store {{ $labels.namespace }}/{{ $labels.store }} wait for member {{ $labels.member }}.
      runbook: docs/OPERATIONS.md#anti-entropy-and-tombstones
  - alert: StatorLongPauses
    # Pauses above 200 ms recur. A single one leaves the window before the alert fires.
    expr: max by (namespace, store, pod) (max_over_time(stator_gc_pause_max_seconds[5m])) > 0.2
    for: 15m
    labels: {severity: warning}
    annotations:
      summary: The garbage collector repeatedly pauses node {{ $labels.pod }}, for up to {{ $value | humanizeDuration }}.
      runbook: docs/OPERATIONS.md#long-pauses
  - alert: StatorLinkBehind
    expr: max by (namespace, store, link) (stator_link_lag_seconds) > 600
    for: 1m
    labels: {severity: warning}
    annotations:
      summary: Writes of store {{ $labels.namespace }}/{{ $labels.store }} have waited {{ $value | humanizeDuration }} for {{ or $labels.link "a linked store" }}.
      runbook: docs/OPERATIONS.md#a-link-that-is-behind
  - alert: StatorBackupOverdue
    # The operator computes the time from the store's schedule, also before the first backup.
    expr: time() - max by (namespace, store) (stator_backup_due_seconds) > 0
    for: 5m
    labels: {severity: warning}
    annotations:
      summary: A backup of store {{ $labels.namespace }}/{{ $labels.store }} is overdue by {{ $value | humanizeDuration }}.
      runbook: docs/OPERATIONS.md#a-backup-that-is-overdue
