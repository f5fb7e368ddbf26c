# Series of two stores and the alerts that they raise, for "promtool test rules".
# The store "cart" is healthy throughout: no alert names it.
rule_files: [rules.yaml]
evaluation_interval: 1m
tests:
- name: a certificate that expires in 13 days
  interval: 1m
  input_series:
  - series: stator_tls_not_after_seconds{namespace="shop", store="cart", pod="cart-a-0"}
    values: 2592000x130
  - series: stator_tls_not_after_seconds{namespace="shop", store="orders", pod="orders-a-0"}
    values: 2592000x130
  - series: stator_tls_not_after_seconds{namespace="shop", store="orders", pod="orders-a-1"}
    values: 1130400x130
  alert_rule_test:
  - alertname: StatorCertificateEnds
    eval_time: 30m
  - alertname: StatorCertificateEnds
    eval_time: 2h
    exp_alerts:
    - exp_labels: {namespace: shop, store: orders, severity: warning}
      exp_annotations:
        summary: A certificate of store shop/orders expires in 13d 0h 0m 0s.
        runbook: docs/OPERATIONS.md#certificates
- name: a certificate of 15 days, half of which are left, and one of 30 days with 5 left
  interval: 1m
  input_series:
  - series: stator_tls_not_after_seconds{namespace="shop", store="cart", pod="cart-a-0"}
    values: 648000x130
  - series: stator_tls_not_before_seconds{namespace="shop", store="cart", pod="cart-a-0"}
    values: -648000x130
  - series: stator_tls_not_after_seconds{namespace="shop", store="orders", pod="orders-a-0"}
    values: 439200x130
  - series: stator_tls_not_before_seconds{namespace="shop", store="orders", pod="orders-a-0"}
    values: -2152800x130
  alert_rule_test:
  - alertname: StatorCertificateEnds
    eval_time: 2h
    exp_alerts:
    - exp_labels: {namespace: shop, store: orders, severity: warning}
      exp_annotations:
        summary: A certificate of store shop/orders expires in 5d 0h 0m 0s.
        runbook: docs/OPERATIONS.md#certificates
- name: a store whose nodes are all gone
  interval: 1m
  input_series:
  - series: stator_store_unavailable{namespace="shop", store="cart"}
    values: 0x20
  - series: stator_store_unavailable{namespace="shop", store="orders"}
    values: 1x20
  alert_rule_test:
  - alertname: StatorQuorumLost
    eval_time: 10m
    exp_alerts:
    - exp_labels: {namespace: shop, store: orders, severity: critical}
      exp_annotations:
        summary: Requests to store shop/orders fail, because too few replicas are reachable.
        runbook: docs/OPERATIONS.md#too-few-replicas-are-reachable
- name: requests that fail for ten minutes
  interval: 1m
  input_series:
  - series: stator_quorum_shortfall_total{namespace="shop", store="cart", pod="cart-a-0", op="get"}
    values: 5x20
  - series: stator_quorum_shortfall_total{namespace="shop", store="orders", pod="orders-a-0", op="get"}
    values: 0+3x20
  alert_rule_test:
  - alertname: StatorQuorumLost
    eval_time: 4m
  - alertname: StatorQuorumLost
    eval_time: 10m
    exp_alerts:
    - exp_labels: {namespace: shop, store: orders, severity: critical}
      exp_annotations:
        summary: Requests to store shop/orders fail, because too few replicas are reachable.
        runbook: docs/OPERATIONS.md#too-few-replicas-are-reachable
- name: a disk that is 85 % full
  interval: 1m
  input_series:
  - series: stator_disk_used_ratio{namespace="shop", store="cart", pod="cart-a-0"}
    values: 0.5x20
  - series: stator_disk_used_ratio{namespace="shop", store="orders", pod="orders-a-1"}
    values: 0.85x20
  alert_rule_test:
  - alertname: StatorDiskFilling
    eval_time: 15m
    exp_alerts:
    - exp_labels: {namespace: shop, store: orders, pod: orders-a-1, severity: warning}
      exp_annotations:
        summary: The disk of node orders-a-1 is 85% full.
        runbook: docs/OPERATIONS.md#a-full-disk
- name: hints for an unreachable node
  interval: 1m
  input_series:
  - series: stator_hint_bytes{namespace="shop", store="cart", pod="cart-a-0"}
    values: 900000000x60
  - series: stator_hint_bytes{namespace="shop", store="orders", pod="orders-a-0"}
    values: 0+5000000x60
  - series: stator_hint_bytes{namespace="shop", store="orders", pod="orders-a-1"}
    values: 0x60
  alert_rule_test:
  - alertname: StatorHintsGrowing
    eval_time: 15m
  - alertname: StatorHintsGrowing
    eval_time: 50m
    exp_alerts:
    - exp_labels: {namespace: shop, store: orders, severity: warning}
      exp_annotations:
        summary: The hints of store shop/orders are growing or have reached their limit.
        runbook: docs/OPERATIONS.md#hinted-handoff
- name: hints that are refused, since their limit is reached
  interval: 1m
  input_series:
  - series: stator_hint_refused_total{namespace="shop", store="cart", pod="cart-a-0"}
    values: 7x60
  - series: stator_hint_refused_total{namespace="shop", store="orders", pod="orders-a-0"}
    values: 0+5x60
  - series: stator_hint_bytes{namespace="shop", store="orders", pod="orders-a-0"}
    values: 2000000000x60
  alert_rule_test:
  - alertname: StatorHintsGrowing
    eval_time: 50m
    exp_alerts:
    - exp_labels: {namespace: shop, store: orders, severity: warning}
      exp_annotations:
        summary: The hints of store shop/orders are growing or have reached their limit.
        runbook: docs/OPERATIONS.md#hinted-handoff
- name: a quarantined node
  interval: 1m
  input_series:
  - series: stator_in_doubt{namespace="shop", store="cart", pod="cart-a-0"}
    values: 0x10
  - series: stator_in_doubt{namespace="shop", store="orders", pod="orders-a-2"}
    values: 0x2 1x8
  alert_rule_test:
  - alertname: StatorNodeInDoubt
    eval_time: 2m
  - alertname: StatorNodeInDoubt
    eval_time: 5m
    exp_alerts:
    - exp_labels: {namespace: shop, store: orders, pod: orders-a-2, severity: critical}
      exp_annotations:
        summary: Node orders-a-2 is quarantined after a disk rollback or damage, and serves no requests.
        runbook: docs/OPERATIONS.md#a-quarantined-node
- name: a member that delays the purge of tombstones
  interval: 1m
  input_series:
  - series: stator_sweep_behind{namespace="shop", store="cart", pod="cart-a-0", member="2"}
    values: 0x800
  - series: stator_sweep_behind{namespace="shop", store="orders", pod="orders-a-0", member="3"}
    values: 1x800
  - series: stator_sweep_behind{namespace="shop", store="orders", pod="orders-a-1", member="3"}
    values: 1x800
  alert_rule_test:
  - alertname: StatorPurgeHeldUp
    eval_time: 11h
  - alertname: StatorPurgeHeldUp
    eval_time: 13h
    exp_alerts:
    - exp_labels: {namespace: shop, store: orders, member: "3", severity: warning}
      exp_annotations:
        summary: Tombstone purges of store shop/orders wait for member 3.
        runbook: docs/OPERATIONS.md#anti-entropy-and-tombstones
- name: a link that is behind
  interval: 1m
  input_series:
  - series: stator_link_lag_seconds{namespace="shop", store="cart", pod="cart-a-0"}
    values: 5x20
  - series: stator_link_lag_seconds{namespace="shop", store="orders", pod="orders-a-0", link="us"}
    values: 0+60x20
  - series: stator_link_lag_seconds{namespace="shop", store="orders", pod="orders-a-1", link="us"}
    values: 0+50x20
  - series: stator_link_lag_seconds{namespace="shop", store="orders", pod="orders-a-1", link="ap"}
    values: 5x20
  alert_rule_test:
  - alertname: StatorLinkBehind
    eval_time: 9m
  - alertname: StatorLinkBehind
    eval_time: 15m
    exp_alerts:
    - exp_labels: {namespace: shop, store: orders, link: us, severity: warning}
      exp_annotations:
        summary: Writes of store shop/orders have waited 15m 0s for us.
        runbook: docs/OPERATIONS.md#a-link-that-is-behind
- name: pauses that recur
  interval: 1m
  input_series:
  - series: stator_gc_pause_max_seconds{namespace="shop", store="cart", pod="cart-std-0"} # a single long pause
    values: 0.02x10 0.9 0.9 0.02x20
  - series: stator_gc_pause_max_seconds{namespace="shop", store="cart", pod="cart-std-1"}
    values: 0.5 0.02x2 0.5 0.02x2 0.5 0.02x2 0.5 0.02x2 0.5 0.02x2
  alert_rule_test:
  - alertname: StatorLongPauses
    eval_time: 14m
  - alertname: StatorLongPauses
    eval_time: 16m
    exp_alerts:
    - exp_labels: {namespace: shop, store: cart, pod: cart-std-1, severity: warning}
      exp_annotations:
        summary: The garbage collector repeatedly pauses node cart-std-1, for up to 500ms.
        runbook: docs/OPERATIONS.md#long-pauses
  - alertname: StatorLongPauses
    eval_time: 27m
- name: a backup that is overdue
  interval: 1m
  input_series:
  - series: stator_backup_due_seconds{namespace="shop", store="cart"} # a backup succeeds in time
    values: 3600x50 7200x50
  - series: stator_backup_due_seconds{namespace="shop", store="orders"} # no backup has ever succeeded
    values: 3600x100
  - series: stator_backup_last_success_seconds{namespace="shop", store="orders"}
    values: 0x100
  - series: stator_backup_last_success_seconds{namespace="shop", store="stopped"}
    values: 0x100
  alert_rule_test:
  - alertname: StatorBackupOverdue
    eval_time: 64m
  - alertname: StatorBackupOverdue
    eval_time: 70m
    exp_alerts:
    - exp_labels: {namespace: shop, store: orders, severity: warning}
      exp_annotations:
        summary: A backup of store shop/orders is overdue by 10m 0s.
        runbook: docs/OPERATIONS.md#a-backup-that-is-overdue
