# Alert rules for Prometheus. docs/reference/alerts.md says what to do for each.
# A cluster is the targets with the same job, namespace and cluster, of which the last two may be missing. Skep's metrics have
# Zeebe's names, so skep_member tells whose they are.
groups:
  - name: skep
    rules:
      # By the labels of the manifest and the chart a target is known before it has ever answered.
      - alert: SkepDown
        expr: >
          up{job="skep"} == 0
          or up{app="skep"} == 0
          or up{app_kubernetes_io_name="skep"} == 0
          or (up == 0 and on (job, namespace, cluster, instance) last_over_time(skep_member[1d]))
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} does not answer"

      - alert: SkepPartitionWithoutLeader
        expr: >
          max by (job, namespace, cluster, partition)
          (zeebe_gateway_topology_partition_roles and on (job, namespace, cluster, instance) skep_member) < 3
        for: 30s
        labels: {severity: critical}
        annotations:
          summary: "No broker leads partition {{ $labels.partition }}: its instances stand still"

      - alert: SkepPartitionUnhealthy
        expr: zeebe_health < 1 and on (job, namespace, cluster, instance) skep_member
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: "Partition {{ $labels.partition }} on {{ $labels.instance }} is not well"

      - alert: SkepReplicaFromOtherHistory
        expr: skep_replica_held{reason="other_history"} > 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "Partition {{ $labels.partition }} on {{ $labels.instance }} has stopped: its data belongs to another history"

      - alert: SkepMajorityLost
        expr: skep_replica_held{reason="no_majority"} > 0
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: "Partition {{ $labels.partition }} on {{ $labels.instance }} has its data, but too few other replicas have theirs"

      - alert: SkepReplicaWithoutVote
        expr: skep_replica_held{reason="catching_up"} > 0
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "Partition {{ $labels.partition }} on {{ $labels.instance }} has not caught up and has no vote"

      - alert: SkepDiskNearlyFull
        expr: disk_free_bytes < ignoring (for) (2 * skep_disk_watermark_bytes{for="processing"})
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.path }} on {{ $labels.instance }} has {{ $value | humanize1024 }}B left; at half of that commands are refused"

      - alert: SkepReplicaBehind
        expr: >
          max by (job, namespace, cluster, partition) (atomix_partition_raft_commit_index and on (job, namespace, cluster, instance) skep_member)
          - on (job, namespace, cluster, partition) group_right ()
          (atomix_partition_raft_commit_index and on (job, namespace, cluster, instance) skep_member) > 100000
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} is {{ $value }} entries behind in partition {{ $labels.partition }}"

      - alert: SkepLeaderChanges
        expr: >
          sum by (job, namespace, cluster, partition)
          (changes(atomix_role[15m]) and on (job, namespace, cluster, instance) skep_member) > 8
        labels: {severity: warning}
        annotations:
          summary: "The leader of partition {{ $labels.partition }} keeps changing"

      - alert: SkepBackPressure
        expr: >
          sum by (job, namespace, cluster, partition)
          (rate(zeebe_dropped_request_count_total[5m]) and on (job, namespace, cluster, instance) skep_member)
          > 0.05 * sum by (job, namespace, cluster, partition)
          (rate(zeebe_received_request_count_total[5m]) and on (job, namespace, cluster, instance) skep_member)
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "Partition {{ $labels.partition }} refuses more than one request in twenty"

      - alert: SkepSlow
        expr: >
          histogram_quantile(0.99, sum by (job, namespace, cluster, partition, le)
          (rate(zeebe_stream_processor_latency_bucket[5m]) and on (job, namespace, cluster, instance) skep_member)) > 0.5
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "One command in a hundred waits {{ $value | humanizeDuration }} in partition {{ $labels.partition }}"

      - alert: SkepHeapNearlyFull
        expr: >
          (
            sum by (job, namespace, cluster, instance) (jvm_gc_live_data_size_bytes)
            > 0.85 * sum by (job, namespace, cluster, instance) (jvm_gc_max_data_size_bytes)
            or
            sum by (job, namespace, cluster, instance) (jvm_gc_live_data_size_bytes)
            > sum by (job, namespace, cluster, instance) (jvm_gc_max_data_size_bytes)
            - clamp_max(sum by (job, namespace, cluster, instance) (jvm_gc_max_data_size_bytes) / 4, 48 * 1024 * 1024)
          )
          and on (job, namespace, cluster, instance) skep_member
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "What {{ $labels.instance }} keeps in memory takes {{ $value | humanize1024 }}B, nearly all of its heap"

      - alert: SkepIncidents
        expr: >
          sum by (job, namespace, cluster)
          (increase(zeebe_incident_events_total{action="created"}[15m]) and on (job, namespace, cluster, instance) skep_member)
          - sum by (job, namespace, cluster)
          (increase(zeebe_incident_events_total{action="resolved"}[15m]) and on (job, namespace, cluster, instance) skep_member) > 10
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $value | humanize }} more incidents than a quarter of an hour ago"

      - alert: SkepRecordsUnwritable
        expr: skep_records_unwritable == 1
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "The disk of {{ $labels.instance }} takes no records of partition {{ $labels.partition }}"

      - alert: SkepRecordsReplaced
        expr: increase(skep_records_replaced_total[1h]) > 0
        labels: {severity: warning}
        annotations:
          summary: "Records of partition {{ $labels.partition }} were exported as ERROR records by {{ $labels.instance }}"

      - alert: SkepDocumentDiskFails
        expr: increase(skep_documents_disk_failures_total[10m]) > 0
        labels: {severity: warning}
        annotations:
          summary: "The disk of documents fails on {{ $labels.instance }}"

      - alert: SkepDocumentsMissing
        expr: skep_documents_missing > 0
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} has no good copy of {{ $value }} documents"

      - alert: SkepSecretStoreFails
        expr: increase(skep_secret_store_failures_total[10m]) > 0
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} cannot read secrets: its log says why"

      - alert: SkepSpansNotSent
        expr: skep_spans_failing > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} cannot send its spans: /health says why"

      - alert: SkepClockWrong
        expr: skep_clock_wrong > 0
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "The clock of {{ $labels.instance }} differs from the cluster's time: /health says by how much"

      - alert: SkepClockJumped
        expr: max_over_time(skep_clock_wrong[10m]) > 0 unless skep_clock_wrong > 0
        labels: {severity: warning}
        annotations:
          summary: "The clock of {{ $labels.instance }} was wrong within the last ten minutes"

      - alert: SkepPartitionTimeAhead
        expr: max by (job, namespace, cluster, partition) (skep_partition_time_ahead_seconds) > 60
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "The time of partition {{ $labels.partition }} is {{ $value | humanizeDuration }} ahead of the clock"

      - alert: SkepBackupOld
        expr: time() - max by (job, namespace, cluster) (skep_backup_last_completed_timestamp_seconds) > 2 * 86400
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "The last backup that can be restored is {{ $value | humanizeDuration }} old"

      - alert: SkepCertificateEnds
        expr: skep_certificate_end_timestamp_seconds - time() < 14 * 86400
        labels: {severity: warning}
        annotations:
          summary: "The {{ $labels.for }} certificate of {{ $labels.instance }} ends in {{ $value | humanizeDuration }}"

      - alert: SkepIdentityProviderAway
        expr: skep_identity_provider_outage_seconds > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} cannot fetch the keys of the identity provider"

      - alert: SkepDirectoryAway
        expr: skep_directory_outage_seconds > 0
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} cannot fetch users and permissions from partition 1: its copy counts for an hour"

      - alert: SkepHistoryNotWritten
        expr: skep_history_failing == 1
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} cannot write the history of partition {{ $labels.partition }}: /health says why"

      - alert: SkepHistoryIncomplete
        expr: skep_history_incomplete == 1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} lacks a part of the history of partition {{ $labels.partition }}: /health says what it waits for"

      # For a day: nothing can mend a gap.
      - alert: SkepHistoryGap
        expr: skep_history_gap_end_timestamp_seconds > 0 unless skep_history_gap_end_timestamp_seconds == skep_history_gap_end_timestamp_seconds offset 1d
        labels: {severity: warning}
        annotations:
          summary: "The history of partition {{ $labels.partition }} on {{ $labels.instance }} has a gap that no replica can fill"

      - alert: SkepErasureOverdue
        expr: skep_erasure_pending == 1
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "Erased values may still be in files of partition {{ $labels.partition }} on {{ $labels.instance }}: /health says in which"

      - alert: SkepHistoryNotMoved
        expr: skep_history_move_waiting_seconds > 600
        labels: {severity: warning}
        annotations:
          summary: "Ended instances of partition {{ $labels.partition }} cannot leave {{ $labels.instance }}: its disk fills"
