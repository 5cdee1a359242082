# Alert rules for Prometheus. docs/reference/alerts.md describes how to respond to each alert.
# A cluster consists of the targets with the same job, namespace and cluster labels; the last two are optional. Skep's metrics
# use Zeebe's names, so the rules use skep_member to select Skep's targets.
groups:
  - name: skep
    rules:
      # The labels from the manifest and the chart identify a target even if it has never been scraped.
      - alert: SkepDown
        expr: >
          up{job="skep"} == 0
          or up{app="skep"} == 0
          or up{app_kubernetes_io_name="skep"} == 0
          or (up == 0 and on (job, namespace, cluster, instance) last_over_time(skep_member[1d]))
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} is unreachable"

      - alert: SkepPartitionWithoutLeader
        expr: >
          max by (job, namespace, cluster, partition)
          (zeebe_gateway_topology_partition_roles and on (job, namespace, cluster, instance) skep_member) < 3
        for: 30s
        labels: {severity: critical}
        annotations:
          summary: "Partition {{ $labels.partition }} has no leader: its process instances cannot make progress"

      - alert: SkepPartitionUnhealthy
        expr: zeebe_health < 1 and on (job, namespace, cluster, instance) skep_member
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: "Partition {{ $labels.partition }} on {{ $labels.instance }} is unhealthy"

      - alert: SkepReplicaFromOtherHistory
        expr: skep_replica_held{reason="other_history"} > 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "Partition {{ $labels.partition }} on {{ $labels.instance }} has stopped: its data belongs to a different log history"

      - alert: SkepMajorityLost
        expr: skep_replica_held{reason="no_majority"} > 0
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: "Partition {{ $labels.partition }} on {{ $labels.instance }} has no quorum: too few other replicas still have their data"

      - alert: SkepReplicaWithoutVote
        expr: skep_replica_held{reason="catching_up"} > 0
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "Partition {{ $labels.partition }} on {{ $labels.instance }} has not caught up and cannot vote"

      - alert: SkepDiskNearlyFull
        expr: disk_free_bytes < ignoring (for) (2 * skep_disk_watermark_bytes{for="processing"})
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.path }} on {{ $labels.instance }} has {{ $value | humanize1024 }}B free, less than twice the watermark at which commands are rejected"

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

      - alert: SkepLinkBroken
        expr: skep_broken_links > 0
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "A link between {{ $labels.instance }} and another running member is broken: see /health for the member"

      - alert: SkepMessagesUndelivered
        expr: max by (job, namespace, cluster, partition) (skep_outbox_oldest_message_age_seconds) > 60
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "A message from partition {{ $labels.partition }} to another partition has waited for {{ $value | humanizeDuration }}"

      - alert: SkepBackPressure
        expr: >
          sum by (job, namespace, cluster, partition)
          (rate(zeebe_dropped_request_count_total[5m]) and on (job, namespace, cluster, instance) skep_member)
          > 0.05 * sum by (job, namespace, cluster, partition)
          (rate(zeebe_received_request_count_total[5m]) and on (job, namespace, cluster, instance) skep_member)
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "Partition {{ $labels.partition }} rejects more than 5% of requests because of backpressure"

      - alert: SkepSlow
        expr: >
          histogram_quantile(0.99, sum by (job, namespace, cluster, partition, le)
          (rate(zeebe_stream_processor_latency_bucket[5m]) and on (job, namespace, cluster, instance) skep_member)) > 0.5
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "The p99 command latency is {{ $value | humanizeDuration }} in partition {{ $labels.partition }}"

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
          summary: "Live data on {{ $labels.instance }} uses {{ $value | humanize1024 }}B, nearly all of the heap"

      # A limit that is reached is normal, as long as the backlog shrinks.
      - alert: SkepJobLimitBacklog
        expr: >
          sum by (job, namespace, cluster, tenant, type) (skep_job_limit_waiting_jobs) > 0
          and sum by (job, namespace, cluster, tenant, type) (skep_job_limit_waiting_jobs)
          >= sum by (job, namespace, cluster, tenant, type) (skep_job_limit_waiting_jobs offset 15m)
          and max by (job, namespace, cluster, tenant, type) (max_over_time(skep_job_limit_reached[5m])) == 1
        for: 30m
        labels: {severity: warning}
        annotations:
          summary: "The limit of job type {{ $labels.type }} holds back {{ $value }} jobs, and the backlog is not shrinking"

      - alert: SkepIncidents
        expr: >
          sum by (job, namespace, cluster)
          (increase(zeebe_incident_events_total{action="created"}[15m]) and on (job, namespace, cluster, instance) skep_member)
          - sum by (job, namespace, cluster)
          (increase(zeebe_incident_events_total{action="resolved"}[15m]) and on (job, namespace, cluster, instance) skep_member) > 10
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $value | humanize }} more open incidents than 15 minutes ago"

      - alert: SkepRecordsUnwritable
        expr: skep_records_unwritable == 1
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} cannot write the records of partition {{ $labels.partition }} to disk"

      - alert: SkepRecordsReplaced
        expr: increase(skep_records_replaced_total[1h]) > 0
        labels: {severity: warning}
        annotations:
          summary: "Records of partition {{ $labels.partition }} were exported as ERROR records by {{ $labels.instance }}"

      - alert: SkepDocumentDiskFails
        expr: increase(skep_documents_disk_failures_total[10m]) > 0
        labels: {severity: warning}
        annotations:
          summary: "The disk that stores documents is failing on {{ $labels.instance }}"

      - alert: SkepDocumentsMissing
        expr: skep_documents_missing > 0
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} has no valid copy of {{ $value }} documents"

      - alert: SkepSecretStoreFails
        expr: increase(skep_secret_store_failures_total[10m]) > 0
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} cannot read secrets: see its log for the cause"

      - alert: SkepSpansNotSent
        expr: skep_spans_failing > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} cannot export spans: see /health for the cause"

      - alert: SkepClockWrong
        expr: skep_clock_wrong > 0
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "The clock of {{ $labels.instance }} differs from the cluster's time: see /health for the offset"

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
          summary: "The latest restorable backup is {{ $value | humanizeDuration }} old"

      - alert: SkepBackupLogBehind
        expr: skep_backup_log_lag_seconds > 60
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "A restore would lose the last {{ $value | humanizeDuration }} of work on {{ $labels.instance }}"

      - alert: SkepBackupStoreShared
        expr: max by (job, namespace, cluster) (skep_backup_foreign_clusters) > 0
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: "The backup store has backups of another cluster. This one may have started empty"

      - alert: SkepBackupDamaged
        expr: max by (job, namespace, cluster) (skep_backup_damaged) > 0
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "Damaged backups that the cluster has not repaired: {{ $value }}"

      - alert: SkepCertificateEnds
        expr: skep_certificate_end_timestamp_seconds - time() < 14 * 86400
        labels: {severity: warning}
        annotations:
          summary: "The {{ $labels.for }} certificate of {{ $labels.instance }} expires in {{ $value | humanizeDuration }}"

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
          summary: "{{ $labels.instance }} cannot fetch users and permissions from partition 1: its cached copy is valid for one hour"

      - alert: SkepHistoryNotWritten
        expr: skep_history_failing == 1
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} cannot write the history of partition {{ $labels.partition }}: see /health for the cause"

      - alert: SkepHistoryIncomplete
        expr: skep_history_incomplete == 1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} is missing part of the history of partition {{ $labels.partition }}: see /health for details"

      # Fires for one day only, because a gap cannot be repaired.
      - alert: SkepHistoryGap
        expr: skep_history_gap_end_timestamp_seconds > 0 unless skep_history_gap_end_timestamp_seconds == skep_history_gap_end_timestamp_seconds offset 1d
        labels: {severity: warning}
        annotations:
          summary: "The history of partition {{ $labels.partition }} on {{ $labels.instance }} has a gap that no replica can fill"

      - alert: SkepHistoryRetentionShortened
        expr: skep_history_retention_shortfall_seconds > 0
        labels: {severity: warning}
        annotations:
          summary: "Partition {{ $labels.partition }} on {{ $labels.instance }} deletes ended instances before keepFor is over: the log names the limit"

      - alert: SkepErasureOverdue
        expr: skep_erasure_pending == 1
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "Erased values may still be in files of partition {{ $labels.partition }} on {{ $labels.instance }}: see /health for the files"

      - alert: SkepHistoryNotMoved
        expr: skep_history_move_waiting_seconds > 600
        labels: {severity: warning}
        annotations:
          summary: "Finished instances of partition {{ $labels.partition }} cannot be archived from {{ $labels.instance }}: its disk is filling up"
