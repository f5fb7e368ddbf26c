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
        runbook: docs/OPERATIONS.md#a-certificate-that-expires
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
        runbook: docs/OPERATIONS.md#a-certificate-that-expires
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
        summary: Requests to store shop/orders fail, because too few replicas are reachable. No node answers.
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
        summary: The disk of node orders-a-1 of store shop/orders is 85% full.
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
        summary: Node orders-a-2 of store shop/orders is quarantined after a disk rollback or damage, and serves no requests.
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
        runbook: docs/OPERATIONS.md#purges-that-are-held-up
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
        summary: The garbage collector repeatedly pauses node cart-std-1 of store shop/cart, for up to 500ms.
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
        runbook: docs/OPERATIONS.md#a-backup-that-fails-or-is-overdue
- name: a node without a pod, which its peers see for a moment
  interval: 1m
  input_series:
  - series: stator_peer_fault{namespace="shop", store="orders", pod="orders-a-0", peer="orders-a-1", cause="unreachable"}
    values: 1x5 stale 1x10 stale
  alert_rule_test:
  - alertname: StatorNodeDown
    eval_time: 9m
  - alertname: StatorNodeDown
    eval_time: 10m
    exp_alerts:
    - exp_labels: {namespace: shop, store: orders, pod: orders-a-1, severity: warning}
      exp_annotations:
        summary: Node orders-a-1 of store shop/orders has no running pod.
        runbook: docs/OPERATIONS.md#a-node-that-is-down
  - alertname: StatorNodeDown
    eval_time: 21m
- name: a node that hangs
  interval: 1m
  input_series:
  - series: stator_peer_fault{namespace="shop", store="orders", pod="orders-a-0", peer="orders-a-1", cause="unreachable"}
    values: 1x15
  - series: up{namespace="shop", store="orders", pod="orders-a-1"}
    values: 0x15
  - series: scrape_duration_seconds{namespace="shop", store="orders", pod="orders-a-1"}
    values: 10x15
  alert_rule_test:
  - alertname: StatorNodeDown
    eval_time: 10m
    exp_alerts:
    - exp_labels: {namespace: shop, store: orders, pod: orders-a-1, severity: warning}
      exp_annotations:
        summary: Node orders-a-1 of store shop/orders does not answer, so it hangs or its host is gone.
        runbook: docs/OPERATIONS.md#a-node-that-is-down
  - alertname: StatorNodeCutOff
    eval_time: 15m
- name: a node that cannot start
  interval: 1m
  input_series:
  - series: stator_peer_fault{namespace="shop", store="orders", pod="orders-a-0", peer="orders-a-1", cause="unreachable"}
    values: 1x15
  - series: up{namespace="shop", store="orders", pod="orders-a-1"}
    values: 0x15
  - series: scrape_duration_seconds{namespace="shop", store="orders", pod="orders-a-1"}
    values: 0.001x15
  alert_rule_test:
  - alertname: StatorNodeDown
    eval_time: 10m
    exp_alerts:
    - exp_labels: {namespace: shop, store: orders, pod: orders-a-1, severity: warning}
      exp_annotations:
        summary: Node orders-a-1 of store shop/orders refuses connections, so its process has exited.
        runbook: docs/OPERATIONS.md#a-node-that-is-down
- name: a node that exits every four minutes, and one that has restarted twice
  interval: 1m
  input_series:
  - series: process_start_time_seconds{namespace="shop", store="orders", pod="orders-a-1"}
    values: 1x3 2x3 3x3 4x3
  - series: up{namespace="shop", store="orders", pod="orders-a-1"}
    values: 1x15
  - series: stator_ring_epoch{namespace="shop", store="orders", pod="orders-a-1"}
    values: 1x15
  - series: process_start_time_seconds{namespace="shop", store="orders", pod="orders-a-0"}
    values: 1 2 3x13
  - series: up{namespace="shop", store="orders", pod="orders-a-0"}
    values: 1x15
  - series: stator_ring_epoch{namespace="shop", store="orders", pod="orders-a-0"}
    values: 1x15
  alert_rule_test:
  - alertname: StatorNodeRestarting
    eval_time: 11m
  - alertname: StatorNodeRestarting
    eval_time: 12m
    exp_alerts:
    - exp_labels: {namespace: shop, store: orders, pod: orders-a-1, severity: warning}
      exp_annotations:
        summary: Node orders-a-1 of store shop/orders exits and restarts again and again.
        runbook: docs/OPERATIONS.md#a-node-that-exits
- name: a node that is cut off, and takes its peers for down
  interval: 1m
  input_series:
  - series: up{namespace="shop", store="orders", pod="orders-a-0"}
    values: 1x15
  - series: stator_in_ring{namespace="shop", store="orders", pod="orders-a-0"}
    values: 1x15
  - series: stator_members{namespace="shop", store="orders", pod="orders-a-0", state="reachable"}
    values: 2x15
  - series: up{namespace="shop", store="orders", pod="orders-a-1"}
    values: 1x15
  - series: stator_in_ring{namespace="shop", store="orders", pod="orders-a-1"}
    values: 1x15
  - series: stator_members{namespace="shop", store="orders", pod="orders-a-1", state="reachable"}
    values: 1x15
  - series: up{namespace="shop", store="orders", pod="orders-a-2"}
    values: 1x15
  - series: stator_in_ring{namespace="shop", store="orders", pod="orders-a-2"}
    values: 1x15
  - series: stator_members{namespace="shop", store="orders", pod="orders-a-2", state="reachable"}
    values: 2x15
  - series: stator_peer_fault{namespace="shop", store="orders", pod="orders-a-0", peer="orders-a-1", cause="unreachable"}
    values: 1x15
  - series: stator_peer_fault{namespace="shop", store="orders", pod="orders-a-1", peer="orders-a-0", cause="unreachable"}
    values: 1x15
  - series: stator_peer_fault{namespace="shop", store="orders", pod="orders-a-1", peer="orders-a-2", cause="unreachable"}
    values: 1x15
  - series: stator_partitions_without_quorum{namespace="shop", store="orders", pod="orders-a-0"}
    values: 0x15
  - series: stator_partitions_without_quorum{namespace="shop", store="orders", pod="orders-a-1"}
    values: 64x15
  alert_rule_test:
  - alertname: StatorNodeCutOff
    eval_time: 10m
    exp_alerts:
    - exp_labels: {namespace: shop, store: orders, pod: orders-a-1, severity: warning}
      exp_annotations:
        summary: Node orders-a-1 of store shop/orders runs, but is cut off from its peers.
        runbook: docs/OPERATIONS.md#a-node-that-is-cut-off
  - alertname: StatorNodeDown
    eval_time: 15m
  - alertname: StatorQuorumLost
    eval_time: 15m
- name: two nodes are down, without an operator and without clients
  interval: 1m
  input_series:
  - series: up{namespace="shop", store="orders", pod="orders-a-0"}
    values: 1x15
  - series: stator_in_ring{namespace="shop", store="orders", pod="orders-a-0"}
    values: 1x15
  - series: stator_members{namespace="shop", store="orders", pod="orders-a-0", state="reachable"}
    values: 1x15
  - series: stator_ring_epoch{namespace="shop", store="orders", pod="orders-a-0"}
    values: 1x15
  - series: stator_peer_fault{namespace="shop", store="orders", pod="orders-a-0", peer="orders-a-1", cause="unreachable"}
    values: 1x15
  - series: stator_peer_fault{namespace="shop", store="orders", pod="orders-a-0", peer="orders-a-2", cause="unreachable"}
    values: 1x15
  - series: stator_partitions_without_quorum{namespace="shop", store="orders", pod="orders-a-0"}
    values: 64x15
  alert_rule_test:
  - alertname: StatorQuorumLost
    eval_time: 3m
    exp_alerts:
    - exp_labels: {namespace: shop, store: orders, severity: critical}
      exp_annotations:
        summary: Requests to store shop/orders fail, because too few replicas are reachable. Node orders-a-1 has no running pod. Node orders-a-2 has no running pod.
        runbook: docs/OPERATIONS.md#too-few-replicas-are-reachable
  - alertname: StatorNodeCutOff
    eval_time: 15m
- name: the operator and all nodes vanish, after another store was deleted
  interval: 1m
  input_series:
  - series: stator_operator_ready{namespace="stator-system"}
    values: 1x9 stale
  - series: stator_store_condition{namespace="shop", store="orders", type="QuorumAvailable", status="True", reason="EnoughOwners"}
    values: 1x9 stale
  - series: stator_ring_epoch{namespace="shop", store="orders", pod="orders-a-0"}
    values: 1x9 stale
  - series: stator_store_condition{namespace="shop", store="cart", type="QuorumAvailable", status="True", reason="EnoughOwners"}
    values: 1x5 stale
  - series: stator_ring_epoch{namespace="shop", store="cart", pod="cart-a-0"}
    values: 1x5 stale
  alert_rule_test:
  - alertname: StatorQuorumLost
    eval_time: 120m
    exp_alerts:
    - exp_labels: {namespace: shop, store: orders, severity: critical}
      exp_annotations:
        summary: Requests to store shop/orders fail, because too few replicas are reachable. No node answers.
        runbook: docs/OPERATIONS.md#too-few-replicas-are-reachable
  - alertname: StatorOperatorDown
    eval_time: 19m
  - alertname: StatorOperatorDown
    eval_time: 20m
    exp_alerts:
    - exp_labels: {severity: warning}
      exp_annotations:
        summary: No operator of Stator works.
        runbook: docs/OPERATIONS.md#the-operator-is-down
- name: each check of a store fails
  interval: 1m
  input_series:
  - series: stator_operator_ready{namespace="stator-system"}
    values: 1x15
  - series: stator_store_check_failed{namespace="shop", store="orders"}
    values: 1x15
  - series: stator_store_check_failed{namespace="shop", store="cart"}
    values: 0 1 0 1 1 0x10
  alert_rule_test:
  - alertname: StatorOperatorDown
    eval_time: 10m
    exp_alerts:
    - exp_labels: {namespace: shop, store: orders, severity: warning}
      exp_annotations:
        summary: The operator fails to check store shop/orders.
        runbook: docs/OPERATIONS.md#the-operator-is-down
- name: an overloaded node refuses a tenth of the requests, and a quiet store has a single 504
  interval: 1m
  input_series:
  - series: stator_requests_total{namespace="shop", store="orders", pod="orders-a-1", outcome="ok"}
    values: 0+90x20
  - series: stator_requests_total{namespace="shop", store="orders", pod="orders-a-1", outcome="shed"}
    values: 0+10x20
  - series: stator_shed_total{namespace="shop", store="orders", pod="orders-a-1"}
    values: 0+10x20
  - series: stator_requests_total{namespace="shop", store="cart", pod="cart-a-0", outcome="quorum_not_met"}
    values: 0x4 1x15
  alert_rule_test:
  - alertname: StatorRequestsFailing
    eval_time: 5m
  - alertname: StatorRequestsFailing
    eval_time: 10m
    exp_alerts:
    - exp_labels: {namespace: shop, store: orders, severity: critical}
      exp_annotations:
        summary: 10% of the requests to store shop/orders fail. Node orders-a-1 is overloaded.
        runbook: docs/OPERATIONS.md#requests-fail-or-are-slow
- name: a slow disk delays a third of the requests
  interval: 1m
  input_series:
  - series: stator_request_seconds_bucket{namespace="shop", store="orders", pod="orders-a-0", le="0.25"}
    values: 0+200x20
  - series: stator_request_seconds_count{namespace="shop", store="orders", pod="orders-a-0"}
    values: 0+300x20
  - series: stator_commit_syncs_total{namespace="shop", store="orders", pod="orders-a-1"}
    values: 0+100x20
  - series: stator_commit_sync_seconds_total{namespace="shop", store="orders", pod="orders-a-1"}
    values: 0+30x20
  - series: stator_commit_queue_bytes{namespace="shop", store="orders", pod="orders-a-1"}
    values: 0x20
  - series: stator_peer_fault{namespace="shop", store="orders", pod="orders-a-0", peer="orders-a-1", cause="slow"}
    values: _x2 1x18
  alert_rule_test:
  - alertname: StatorRequestsSlow
    eval_time: 7m
    exp_alerts:
    - exp_labels: {namespace: shop, store: orders, severity: critical}
      exp_annotations:
        summary: 33% of the requests to store shop/orders take more than 250 ms. Node orders-a-1 has a slow disk.
        runbook: docs/OPERATIONS.md#requests-fail-or-are-slow
  - alertname: StatorNodeSlow
    eval_time: 12m
    exp_alerts:
    - exp_labels: {namespace: shop, store: orders, pod: orders-a-1, severity: warning}
      exp_annotations:
        summary: Node orders-a-1 of store shop/orders has a slow disk.
        runbook: docs/OPERATIONS.md#a-slow-node
- name: a disk on which no write ends
  interval: 1m
  input_series:
  - series: stator_commit_queue_bytes{namespace="shop", store="orders", pod="orders-a-1"}
    values: 500x15
  - series: stator_commit_groups_total{namespace="shop", store="orders", pod="orders-a-1"}
    values: 7x15
  - series: stator_commit_queue_bytes{namespace="shop", store="orders", pod="orders-a-0"}
    values: 0x15
  - series: stator_commit_groups_total{namespace="shop", store="orders", pod="orders-a-0"}
    values: 7x15
  alert_rule_test:
  - alertname: StatorNodeSlow
    eval_time: 12m
    exp_alerts:
    - exp_labels: {namespace: shop, store: orders, pod: orders-a-1, severity: warning}
      exp_annotations:
        summary: Node orders-a-1 of store shop/orders has a slow disk.
        runbook: docs/OPERATIONS.md#a-slow-node
- name: a node on an empty disk, which is later refilled
  interval: 1m
  input_series:
  - series: stator_peer_fault{namespace="shop", store="orders", pod="orders-a-0", peer="orders-a-1", cause="unreachable"}
    values: 1x6 stale
  - series: stator_peer_fault{namespace="shop", store="orders", pod="orders-a-0", peer="orders-a-1", cause="disk_lost"}
    values: _x7 1x8
  - series: up{namespace="shop", store="orders", pod="orders-a-1"}
    values: 1x15
  - series: stator_in_ring{namespace="shop", store="orders", pod="orders-a-1"}
    values: 0x6 1x8
  alert_rule_test:
  - alertname: StatorDiskLost
    eval_time: 10m
    exp_alerts:
    - exp_labels: {namespace: shop, store: orders, pod: orders-a-1, severity: warning}
      exp_annotations:
        summary: Node orders-a-1 of store shop/orders has lost its disk, whose replicas are not rebuilt yet.
        runbook: docs/OPERATIONS.md#a-lost-disk
  - alertname: StatorNodeCutOff
    eval_time: 15m
- name: a damaged record, until the disk is replaced
  interval: 1m
  input_series:
  - series: stator_record_healed_total{namespace="shop", store="orders", pod="orders-a-1"}
    values: 0x4 1x4 0x5
  - series: stator_record_healed_total{namespace="shop", store="orders", pod="orders-a-0"}
    values: 3x15
  alert_rule_test:
  - alertname: StatorDiskDamaged
    eval_time: 5m
    exp_alerts:
    - exp_labels: {namespace: shop, store: orders, pod: orders-a-1, severity: warning}
      exp_annotations:
        summary: Node orders-a-1 of store shop/orders has found damaged or unreadable records on its disk.
        runbook: docs/OPERATIONS.md#damaged-records
  - alertname: StatorDiskDamaged
    eval_time: 10m
- name: a damaged record that a node has found before its first scrape
  interval: 1m
  input_series:
  - series: stator_read_error_total{namespace="shop", store="orders", pod="orders-a-1"}
    values: _ _ 1x70
  - series: process_start_time_seconds{namespace="shop", store="orders", pod="orders-a-1"}
    values: _ _ 90x70
  - series: stator_read_error_total{namespace="shop", store="cart", pod="cart-a-0"}
    values: _ _ 0x70
  - series: process_start_time_seconds{namespace="shop", store="cart", pod="cart-a-0"}
    values: _ _ 90x70
  alert_rule_test:
  - alertname: StatorDiskDamaged
    eval_time: 3m
    exp_alerts:
    - exp_labels: {namespace: shop, store: orders, pod: orders-a-1, severity: warning}
      exp_annotations:
        summary: Node orders-a-1 of store shop/orders has found damaged or unreadable records on its disk.
        runbook: docs/OPERATIONS.md#damaged-records
  - alertname: StatorDiskDamaged
    eval_time: 63m
- name: a wrong clock
  interval: 1m
  input_series:
  - series: stator_clock_wrong{namespace="shop", store="orders", pod="orders-a-1"}
    values: 1x15
  - series: stator_clock_wrong{namespace="shop", store="orders", pod="orders-a-0"}
    values: 1 1 0x13
  alert_rule_test:
  - alertname: StatorClockWrong
    eval_time: 10m
    exp_alerts:
    - exp_labels: {namespace: shop, store: orders, pod: orders-a-1, severity: warning}
      exp_annotations:
        summary: The clock of node orders-a-1 of store shop/orders differs from that of its peers by more than 250 ms.
        runbook: docs/OPERATIONS.md#a-wrong-clock
- name: a change that is refused
  interval: 1m
  input_series:
  - series: stator_store_condition{namespace="shop", store="orders", type="Degraded", status="True", reason="PatchRefused"}
    values: 1x40
  - series: stator_store_condition{namespace="shop", store="orders", type="Ready", status="False", reason="PatchRefused"}
    values: 1x40
  alert_rule_test:
  - alertname: StatorStoreDegraded
    eval_time: 10m
    exp_alerts:
    - exp_labels: {namespace: shop, store: orders, reason: PatchRefused, severity: warning}
      exp_annotations:
        summary: Store shop/orders is degraded, with the reason PatchRefused.
        runbook: docs/OPERATIONS.md#a-change-that-is-stuck-or-refused
  - alertname: StatorChangeStuck
    eval_time: 40m
- name: a change that is stuck, and one that moves data
  interval: 1m
  input_series:
  - series: stator_store_condition{namespace="shop", store="orders", type="Ready", status="False", reason="Scaling"}
    values: 1x40
  - series: stator_ring_epoch{namespace="shop", store="orders", pod="orders-a-0"}
    values: 1x40
  - series: stator_store_condition{namespace="shop", store="cart", type="Ready", status="False", reason="Scaling"}
    values: 1x40
  - series: stator_transfer_bytes_total{namespace="shop", store="cart", pod="cart-a-0"}
    values: 0+1000x40
  alert_rule_test:
  - alertname: StatorChangeStuck
    eval_time: 30m
    exp_alerts:
    - exp_labels: {namespace: shop, store: orders, severity: warning}
      exp_annotations:
        summary: Store shop/orders is not ready and makes no progress, with the reason Scaling.
        runbook: docs/OPERATIONS.md#a-change-that-is-stuck-or-refused
- name: a drain that waits
  interval: 1m
  input_series:
  - series: stator_store_condition{namespace="shop", store="orders", type="EvictionAllowed", status="False", reason="PodNotReady"}
    values: 1x50
  - series: stator_peer_fault{namespace="shop", store="orders", pod="orders-a-0", peer="orders-a-1", cause="unreachable"}
    values: 1x50
  alert_rule_test:
  - alertname: StatorDrainsBlocked
    eval_time: 39m
  - alertname: StatorDrainsBlocked
    eval_time: 40m
    exp_alerts:
    - exp_labels: {namespace: shop, store: orders, severity: warning}
      exp_annotations:
        summary: Store shop/orders has blocked drains for 40 minutes or more, with the reason PodNotReady. Node orders-a-1 has no running pod.
        runbook: docs/OPERATIONS.md#a-drain-that-waits
- name: a backup that fails, and one whose next attempt succeeds
  interval: 1m
  input_series:
  - series: stator_store_condition{namespace="shop", store="orders", type="BackedUp", status="False", reason="BackupFailed"}
    values: 1x20
  - series: stator_store_condition{namespace="shop", store="cart", type="BackedUp", status="False", reason="BackupFailed"}
    values: 1x5 stale
  alert_rule_test:
  - alertname: StatorBackupFailed
    eval_time: 15m
    exp_alerts:
    - exp_labels: {namespace: shop, store: orders, reason: BackupFailed, severity: warning}
      exp_annotations:
        summary: The last backup of store shop/orders has not succeeded, with the reason BackupFailed.
        runbook: docs/OPERATIONS.md#a-backup-that-fails-or-is-overdue
- name: no alert for a new store that waits for hosts, and is later stopped and started
  interval: 1m
  input_series:
  - series: stator_operator_ready{namespace="stator-system"}
    values: 1x90
  - series: stator_store_unavailable{namespace="shop", store="orders"}
    values: 1x14 0x69 1x4 0
  - series: stator_store_condition{namespace="shop", store="orders", type="QuorumAvailable", status="False", reason="RingNotPublished"}
    values: 1x14 stale
  - series: stator_store_condition{namespace="shop", store="orders", type="Ready", status="False", reason="StoresNotReported"}
    values: 1x14 stale
  - series: stator_store_condition{namespace="shop", store="orders", type="QuorumAvailable", status="True", reason="EnoughOwners"}
    values: _x15 1x4 stale _x69 1
  - series: stator_ring_epoch{namespace="shop", store="orders", pod="orders-a-0"}
    values: _x15 1x4 stale _x66 1x3
  - series: stator_store_condition{namespace="shop", store="orders", type="Ready", status="False", reason="Stopped"}
    values: _x20 1x64 stale
  - series: stator_store_condition{namespace="shop", store="orders", type="QuorumAvailable", status="False", reason="Stopped"}
    values: _x20 1x64 stale
  - series: stator_store_condition{namespace="shop", store="orders", type="EvictionAllowed", status="False", reason="Stopped"}
    values: _x20 1x64 stale
  - series: stator_store_condition{namespace="shop", store="orders", type="QuorumAvailable", status="False", reason="Starting"}
    values: _x85 1x4 stale
  promql_expr_test:
  - expr: last_over_time(ALERTS{alertstate="firing"}[90m])
    eval_time: 90m
- name: no alert for an hour of drains, each of which takes a node away for seven minutes
  interval: 1m
  input_series:
  - series: stator_operator_ready{namespace="stator-system"}
    values: 1x63
  - series: stator_store_condition{namespace="shop", store="orders", type="Ready", status="False", reason="NodesNotReady"}
    values: 1x63
  - series: stator_store_condition{namespace="shop", store="orders", type="Degraded", status="True", reason="NodesNotReady"}
    values: 1x63
  - series: stator_store_condition{namespace="shop", store="orders", type="EvictionAllowed", status="False", reason="PodNotReady"}
    values: 1x63
  - series: stator_peer_fault{namespace="shop", store="orders", pod="orders-a-9", peer="orders-a-0", cause="unreachable"}
    values: 1x6 stale
  - series: stator_ring_epoch{namespace="shop", store="orders", pod="orders-a-0"}
    values: _x7 1x63
  - series: stator_peer_fault{namespace="shop", store="orders", pod="orders-a-9", peer="orders-a-1", cause="unreachable"}
    values: _x7 1x6 stale
  - series: stator_ring_epoch{namespace="shop", store="orders", pod="orders-a-1"}
    values: _x14 1x63
  - series: stator_peer_fault{namespace="shop", store="orders", pod="orders-a-9", peer="orders-a-2", cause="unreachable"}
    values: _x14 1x6 stale
  - series: stator_ring_epoch{namespace="shop", store="orders", pod="orders-a-2"}
    values: _x21 1x63
  - series: stator_peer_fault{namespace="shop", store="orders", pod="orders-a-9", peer="orders-a-3", cause="unreachable"}
    values: _x21 1x6 stale
  - series: stator_ring_epoch{namespace="shop", store="orders", pod="orders-a-3"}
    values: _x28 1x63
  - series: stator_peer_fault{namespace="shop", store="orders", pod="orders-a-9", peer="orders-a-4", cause="unreachable"}
    values: _x28 1x6 stale
  - series: stator_ring_epoch{namespace="shop", store="orders", pod="orders-a-4"}
    values: _x35 1x63
  - series: stator_peer_fault{namespace="shop", store="orders", pod="orders-a-9", peer="orders-a-5", cause="unreachable"}
    values: _x35 1x6 stale
  - series: stator_ring_epoch{namespace="shop", store="orders", pod="orders-a-5"}
    values: _x42 1x63
  - series: stator_peer_fault{namespace="shop", store="orders", pod="orders-a-9", peer="orders-a-6", cause="unreachable"}
    values: _x42 1x6 stale
  - series: stator_ring_epoch{namespace="shop", store="orders", pod="orders-a-6"}
    values: _x49 1x63
  - series: stator_peer_fault{namespace="shop", store="orders", pod="orders-a-9", peer="orders-a-7", cause="unreachable"}
    values: _x49 1x6 stale
  - series: stator_ring_epoch{namespace="shop", store="orders", pod="orders-a-7"}
    values: _x56 1x63
  - series: stator_peer_fault{namespace="shop", store="orders", pod="orders-a-9", peer="orders-a-8", cause="unreachable"}
    values: _x56 1x6 stale
  - series: stator_ring_epoch{namespace="shop", store="orders", pod="orders-a-8"}
    values: _x63 1x63
  promql_expr_test:
  - expr: last_over_time(ALERTS{alertstate="firing"}[63m])
    eval_time: 63m
