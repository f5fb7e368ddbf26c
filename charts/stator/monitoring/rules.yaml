# These rules watch stores. The label "store" is the resource's name, as the chart's PodMonitor sets it.
# A rule uses the series that the rules above it have just recorded, so all are in one group.
groups:
- name: stator
  rules:
  # The stores that should serve. While no operator says which these are, the last ones stay.
  - record: stator:store_expected
    expr: >-
      group by (namespace, store)
      (stator_store_condition{type="QuorumAvailable", reason!~"RingNotPublished|Stopping|Stopped|Starting"})
      or (group by (namespace, store) (stator_ring_epoch > 0) or stator:store_expected)
      unless on () stator_operator_ready == 1
  # The stores in which a new pod has begun to serve lately, as during a rolling restart or a series of drains.
  - record: stator:store_replacing_pods
    expr: group by (namespace, store) (stator_ring_epoch unless stator_ring_epoch offset 10m)
  # The nodes that reach at most half of the running nodes, themselves included. What they say of others counts less.
  - record: stator:node_in_minority
    expr: >-
      group by (namespace, store, pod) (2 * stator_members{state="reachable"} <= on (namespace, store) group_left
      count by (namespace, store) (stator_in_ring == 1 unless stator_in_doubt == 1))
  - record: stator:node_unreachable
    expr: >-
      group by (namespace, store, pod)
      (label_replace(stator_peer_fault{cause="unreachable"}, "pod", "$1", "peer", "(.*)"))

  # The faults of single nodes. They need no operator. The label "cause" completes a sentence about the node.
  - record: stator:node_fault
    expr: stator:node_unreachable unless on (namespace, pod) up{store!=""}
    labels: {fault: down, cause: has no running pod}
  - record: stator:node_fault
    expr: stator:node_unreachable and on (namespace, pod) (up{store!=""} == 0 and scrape_duration_seconds > 1)
    labels: {fault: down, cause: "does not answer, so it hangs or its host is gone"}
  - record: stator:node_fault
    expr: stator:node_unreachable and on (namespace, pod) (up{store!=""} == 0 and scrape_duration_seconds <= 1)
    labels: {fault: down, cause: "refuses connections, so its process has exited"}
  - record: stator:node_fault
    expr: >-
      group by (namespace, store, pod) (changes(process_start_time_seconds{store!=""}[30m]) >= 3 and up
      and last_over_time(stator_ring_epoch[30m]))
    labels: {fault: restarting, cause: exits and restarts again and again}
  - record: stator:node_fault
    expr: >-
      (stator:node_in_minority or group by (namespace, store, pod) (label_replace(
      stator_peer_fault{cause="unreachable"} unless on (namespace, pod) stator:node_in_minority,
      "pod", "$1", "peer", "(.*)")))
      and on (namespace, pod) (stator_in_ring == 1 unless stator_in_doubt == 1)
    labels: {fault: cut_off, cause: runs but is cut off from its peers}
  - record: stator:node_fault
    expr: >-
      group by (namespace, store, pod) (label_replace(stator_peer_fault{cause="disk_lost"}, "pod", "$1", "peer", "(.*)"))
      or stator:node_unreachable and on (namespace, pod) stator_in_ring == 0
    labels: {fault: disk_lost, cause: has lost its disk}
  - record: stator:node_fault
    expr: group by (namespace, store, pod) (stator_in_doubt == 1)
    labels: {fault: quarantined, cause: is quarantined}
  - record: stator:node_fault
    # What a node has found between its start and its first scrape is no increase.
    expr: >-
      group by (namespace, store, pod) (
      increase(stator_read_error_total[1h]) > 0 and stator_read_error_total > 0
      or increase(stator_record_healed_total[1h]) > 0 and stator_record_healed_total > 0
      or (stator_read_error_total > 0 or stator_record_healed_total > 0) and time() - process_start_time_seconds < 3600)
    labels: {fault: damaged, cause: has damaged or unreadable records on its disk}
  - record: stator:node_fault
    expr: group by (namespace, store, pod) (stator_disk_used_ratio > 0.8)
    labels: {fault: disk_filling, cause: is running out of disk space}
  - record: stator:node_fault
    expr: >-
      group by (namespace, store, pod) (
      (rate(stator_commit_sync_seconds_total[3m]) > 0.1 * rate(stator_commit_syncs_total[3m])
      or rate(stator_commit_stall_seconds_total[3m]) > 0.1) and stator_commit_queue_bytes
      or min_over_time(stator_commit_queue_bytes[3m]) > 0 and rate(stator_commit_groups_total[3m]) == 0)
    labels: {fault: slow, cause: has a slow disk}
  - record: stator:node_fault
    expr: >-
      group by (namespace, store, pod) (label_replace(stator_peer_fault{cause="slow"}, "pod", "$1", "peer", "(.*)"))
      unless on (namespace, pod) stator:node_fault{cause="has a slow disk"}
    labels: {fault: slow, cause: answers much later than its peers}
  - record: stator:node_fault
    expr: >-
      group by (namespace, store, pod) (rate(stator_shed_total[3m]) > 0 and stator_shed_total
      or avg_over_time(stator_loop_lag_seconds[3m]) > 0.05 and stator_loop_lag_seconds)
    labels: {fault: overloaded, cause: is overloaded}
  - record: stator:node_fault
    expr: group by (namespace, store, pod) (stator_clock_wrong == 1)
    labels: {fault: clock, cause: has a wrong clock}

  # What users feel.
  - alert: StatorQuorumLost
    # The operator or all nodes say so, or no node is left to say anything.
    expr: >-
      (max by (namespace, store) (stator_store_unavailable) > 0
      or min by (namespace, store) (stator_partitions_without_quorum) > 0
      or stator:store_expected unless on (namespace, store)
      (stator_ring_epoch or stator_store_condition{type="QuorumAvailable", status="True"}))
      unless on (namespace, store)
      stator_store_condition{type="QuorumAvailable", reason=~"RingNotPublished|Stopping|Stopped|Starting"}
    for: 3m
    labels: {severity: critical}
    annotations:
      summary: >-
        Requests to store {{ $labels.namespace }}/{{ $labels.store }} fail, because too few replicas are
        reachable.{{ range printf "topk(3, stator:node_fault{namespace='%s',store='%s'})" $labels.namespace $labels.store
        | query | sortByLabel "pod" }} Node {{ .Labels.pod }} {{ .Labels.cause }}.{{ end }}{{ if not (printf
        "stator_ring_epoch{namespace='%s',store='%s'}" $labels.namespace $labels.store | query)
        }} No node answers.{{ end }}
      runbook: docs/OPERATIONS.md#too-few-replicas-are-reachable
  - alert: StatorRequestsFailing
    # A single failure leaves the window before the alert fires.
    expr: >-
      clamp_max(sum by (namespace, store) (
      rate(stator_requests_total{outcome=~"rejected|indeterminate|quorum_not_met"}[3m]) or rate(stator_shed_total[3m]))
      / (sum by (namespace, store) (rate(stator_requests_total[3m])) > 0), 1) > 0.01
      unless on (namespace, store) ALERTS{alertname="StatorQuorumLost", alertstate="firing"}
    for: 5m
    labels: {severity: critical}
    annotations:
      summary: >-
        {{ printf "%.2f" $value | humanizePercentage }} of the requests to store
        {{ $labels.namespace }}/{{ $labels.store }} fail.{{ range printf "topk(3, stator:node_fault{namespace='%s',store='%s'})" $labels.namespace $labels.store
        | query | sortByLabel "pod" }} Node {{ .Labels.pod }} {{ .Labels.cause }}.{{ end }}
      runbook: docs/OPERATIONS.md#requests-fail-or-are-slow
  - alert: StatorRequestsSlow
    expr: >-
      1 - sum by (namespace, store) (rate(stator_request_seconds_bucket{le="0.25"}[3m]))
      / sum by (namespace, store) (rate(stator_request_seconds_count[3m])) > 0.05
      unless on (namespace, store) ALERTS{alertname=~"StatorQuorumLost|StatorRequestsFailing", alertstate="firing"}
    for: 5m
    labels: {severity: critical}
    annotations:
      summary: >-
        {{ printf "%.2f" $value | humanizePercentage }} of the requests to store
        {{ $labels.namespace }}/{{ $labels.store }} take more than 250 ms.{{ range printf "topk(3, stator:node_fault{namespace='%s',store='%s'})" $labels.namespace $labels.store
        | query | sortByLabel "pod" }} Node {{ .Labels.pod }} {{ .Labels.cause }}.{{ end }}
      runbook: docs/OPERATIONS.md#requests-fail-or-are-slow

  # Single nodes. A fault counts for two more minutes, so that one which comes and goes does not begin anew.
  - alert: StatorNodeDown
    expr: group by (namespace, store, pod) (last_over_time(stator:node_fault{fault="down"}[2m]))
    for: 10m
    labels: {severity: warning}
    annotations:
      summary: >-
        Node {{ $labels.pod }} of store {{ $labels.namespace }}/{{ $labels.store }}
        {{ range printf "topk(1, count_over_time(stator:node_fault{namespace='%s',pod='%s',fault='down'}[2m]))"
        $labels.namespace $labels.pod | query }}{{ .Labels.cause }}{{ end }}.
      runbook: docs/OPERATIONS.md#a-node-that-is-down
  - alert: StatorNodeRestarting
    expr: group by (namespace, store, pod) (stator:node_fault{fault="restarting"})
    labels: {severity: warning}
    annotations:
      summary: Node {{ $labels.pod }} of store {{ $labels.namespace }}/{{ $labels.store }} exits and restarts again and again.
      runbook: docs/OPERATIONS.md#a-node-that-exits
  - alert: StatorNodeCutOff
    expr: group by (namespace, store, pod) (last_over_time(stator:node_fault{fault="cut_off"}[2m]))
    for: 10m
    labels: {severity: warning}
    annotations:
      summary: Node {{ $labels.pod }} of store {{ $labels.namespace }}/{{ $labels.store }} runs, but is cut off from its peers.
      runbook: docs/OPERATIONS.md#a-node-that-is-cut-off
  - alert: StatorNodeSlow
    expr: group by (namespace, store, pod) (last_over_time(stator:node_fault{fault="slow"}[2m]))
    for: 10m
    labels: {severity: warning}
    annotations:
      summary: >-
        Node {{ $labels.pod }} of store {{ $labels.namespace }}/{{ $labels.store }}
        {{ range printf "topk(1, count_over_time(stator:node_fault{namespace='%s',pod='%s',fault='slow'}[2m]))"
        $labels.namespace $labels.pod | query }}{{ .Labels.cause }}{{ end }}.
      runbook: docs/OPERATIONS.md#a-slow-node
  - alert: StatorNodeInDoubt
    expr: max by (namespace, store, pod) (stator_in_doubt) == 1
    for: 1m
    labels: {severity: critical}
    annotations:
      summary: >-
        Node {{ $labels.pod }} of store {{ $labels.namespace }}/{{ $labels.store }} is quarantined after a disk rollback
        or damage, and serves no requests.
      runbook: docs/OPERATIONS.md#a-quarantined-node
  - alert: StatorDiskLost
    expr: group by (namespace, store, pod) (last_over_time(stator:node_fault{fault="disk_lost"}[2m]))
    for: 10m
    labels: {severity: warning}
    annotations:
      summary: >-
        Node {{ $labels.pod }} of store {{ $labels.namespace }}/{{ $labels.store }} has lost its disk, whose replicas
        are not rebuilt yet.
      runbook: docs/OPERATIONS.md#a-lost-disk
  - alert: StatorDiskDamaged
    expr: group by (namespace, store, pod) (stator:node_fault{fault="damaged"})
    labels: {severity: warning}
    annotations:
      summary: >-
        Node {{ $labels.pod }} of store {{ $labels.namespace }}/{{ $labels.store }} has found damaged or unreadable
        records on its disk.
      runbook: docs/OPERATIONS.md#damaged-records
  - alert: StatorDiskFilling
    expr: max by (namespace, store, pod) (stator_disk_used_ratio) > 0.8
    for: 10m
    labels: {severity: warning}
    annotations:
      summary: >-
        The disk of node {{ $labels.pod }} of store {{ $labels.namespace }}/{{ $labels.store }} is
        {{ printf "%.2f" $value | humanizePercentage }} full.
      runbook: docs/OPERATIONS.md#a-full-disk
  - alert: StatorClockWrong
    expr: group by (namespace, store, pod) (last_over_time(stator:node_fault{fault="clock"}[2m]))
    for: 10m
    labels: {severity: warning}
    annotations:
      summary: >-
        The clock of node {{ $labels.pod }} of store {{ $labels.namespace }}/{{ $labels.store }} differs from that of
        its peers by more than 250 ms.
      runbook: docs/OPERATIONS.md#a-wrong-clock
  - alert: StatorLongPauses
    # Pauses above 200 ms recur. A single one leaves the window before the alert fires.
    expr: max by (namespace, store, pod) (max_over_time(stator_gc_pause_max_seconds[5m])) > 0.2
    for: 15m
    labels: {severity: warning}
    annotations:
      summary: >-
        The garbage collector repeatedly pauses node {{ $labels.pod }} of store
        {{ $labels.namespace }}/{{ $labels.store }}, for up to {{ $value | humanizeDuration }}.
      runbook: docs/OPERATIONS.md#long-pauses

  # The operator, and what it says of stores.
  - alert: StatorOperatorDown
    expr: >-
      absent(stator_operator_ready) or max by (namespace) (stator_operator_ready) == 0
      or max by (namespace, store) (stator_store_check_failed) == 1
    for: 10m
    labels: {severity: warning}
    annotations:
      summary: >-
        {{ if $labels.store }}The operator fails to check store {{ $labels.namespace }}/{{ $labels.store }}.{{ else
        }}No operator of Stator works{{ with $labels.namespace }} in namespace {{ . }}{{ end }}.{{ end }}
      runbook: docs/OPERATIONS.md#the-operator-is-down
  - alert: StatorStoreDegraded
    # The reasons that are left out have alerts about nodes.
    expr: >-
      group by (namespace, store, reason) (stator_store_condition{type="Degraded", status="True",
      reason!~"NodesNotReady|NodesCutOff|StoreInDoubt|ReplacingDisk"})
    for: 10m
    labels: {severity: warning}
    annotations:
      summary: Store {{ $labels.namespace }}/{{ $labels.store }} is degraded, with the reason {{ $labels.reason }}.
      runbook: docs/OPERATIONS.md#a-change-that-is-stuck-or-refused
  - alert: StatorChangeStuck
    # The store is not ready, makes no progress, and no other alert says why.
    expr: >-
      group by (namespace, store)
      (stator_store_condition{type="Ready", status="False", reason!~"Stopped|ApprovalNeeded|Restoring"})
      unless on (namespace, store) (
      stator:store_replacing_pods or changes(stator_ring_epoch[10m]) > 0 or rate(stator_transfer_bytes_total[10m]) > 0
      or stator_store_condition{type="Paused", status="True"}
      or ALERTS{alertname=~"Stator(QuorumLost|StoreDegraded|Node(Down|CutOff|InDoubt))", alertstate="firing"})
    for: 20m
    labels: {severity: warning}
    annotations:
      summary: >-
        Store {{ $labels.namespace }}/{{ $labels.store }} is not ready and makes no progress, with the reason
        {{ range printf "stator_store_condition{namespace='%s',store='%s',type='Ready'}" $labels.namespace
        $labels.store | query }}{{ .Labels.reason }}{{ end }}.
      runbook: docs/OPERATIONS.md#a-change-that-is-stuck-or-refused
  - alert: StatorDrainsBlocked
    # Managed upgrades may end a drain by force after an hour.
    expr: >-
      group by (namespace, store)
      (stator_store_condition{type="EvictionAllowed", status="False", reason!~"Stopped|RingNotPublished"})
      unless stator:store_replacing_pods
    for: 40m
    labels: {severity: warning}
    annotations:
      summary: >-
        Store {{ $labels.namespace }}/{{ $labels.store }} has blocked drains for 40 minutes or more, with the reason
        {{ range printf "stator_store_condition{namespace='%s',store='%s',type='EvictionAllowed'}" $labels.namespace
        $labels.store | query }}{{ .Labels.reason }}{{ end }}.{{ range printf "topk(3, stator:node_fault{namespace='%s',store='%s'})" $labels.namespace $labels.store
        | query | sortByLabel "pod" }} Node {{ .Labels.pod }} {{ .Labels.cause }}.{{ end }}
      runbook: docs/OPERATIONS.md#a-drain-that-waits
  - alert: StatorBackupFailed
    expr: >-
      group by (namespace, store, reason)
      (stator_store_condition{type="BackedUp", status="False", reason!="BackupOverdue"})
    for: 15m
    labels: {severity: warning}
    annotations:
      summary: The last backup of store {{ $labels.namespace }}/{{ $labels.store }} has not succeeded, with the reason {{ $labels.reason }}.
      runbook: docs/OPERATIONS.md#a-backup-that-fails-or-is-overdue
  - alert: StatorBackupOverdue
    # The operator computes the time from the store's schedule, also before the first backup.
    expr: time() - max by (namespace, store) (stator_backup_due_seconds) > 0
    for: 5m
    labels: {severity: warning}
    annotations:
      summary: A backup of store {{ $labels.namespace }}/{{ $labels.store }} is overdue by {{ $value | humanizeDuration }}.
      runbook: docs/OPERATIONS.md#a-backup-that-fails-or-is-overdue

  # Trouble that grows slowly.
  - alert: StatorLinkBehind
    expr: max by (namespace, store, link) (stator_link_lag_seconds) > 600
    for: 1m
    labels: {severity: warning}
    annotations:
      summary: Writes of store {{ $labels.namespace }}/{{ $labels.store }} have waited {{ $value | humanizeDuration }} for {{ or $labels.link "a linked store" }}.
      runbook: docs/OPERATIONS.md#a-link-that-is-behind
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
      runbook: docs/OPERATIONS.md#a-certificate-that-expires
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
  - alert: StatorPurgeHeldUp
    expr: max by (namespace, store, member, peer) (stator_sweep_behind) == 1
    for: 12h
    labels: {severity: warning}
    annotations:
      summary: Tombstone purges of store {{ $labels.namespace }}/{{ $labels.store }} wait for member {{ or $labels.peer $labels.member }}.
      runbook: docs/OPERATIONS.md#purges-that-are-held-up
