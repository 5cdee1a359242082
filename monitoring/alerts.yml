# Alert rules for Prometheus. docs/monitoring.md says what to do for each.
# They expect a job named skep that scrapes /metrics of every broker and gateway.
groups:
  - name: skep
    rules:
      - alert: SkepDown
        expr: up{job="skep"} == 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} does not answer"

      - alert: SkepPartitionWithoutLeader
        expr: max by (partition) (zeebe_gateway_topology_partition_roles) < 3
        for: 30s
        labels: {severity: critical}
        annotations:
          summary: "No broker leads partition {{ $labels.partition }}: its instances stand still"

      - alert: SkepPartitionUnhealthy
        expr: zeebe_health < 1
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: "Partition {{ $labels.partition }} on {{ $labels.instance }} is not well"

      - alert: SkepDiskNearlyFull
        expr: disk_free_bytes < on (instance, path) (2 * skep_disk_watermark_bytes{for="processing"})
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.path }} on {{ $labels.instance }} has {{ $value | humanize1024 }}B left; at half of that commands are refused"

      - alert: SkepReplicaBehind
        expr: >
          max by (partition) (atomix_partition_raft_commit_index)
          - on (partition) group_right () atomix_partition_raft_commit_index > 100000
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} is {{ $value }} entries behind in partition {{ $labels.partition }}"

      - alert: SkepLeaderChanges
        expr: sum by (partition) (changes(atomix_role[15m])) > 8
        labels: {severity: warning}
        annotations:
          summary: "The leader of partition {{ $labels.partition }} keeps changing"

      - alert: SkepBackPressure
        expr: >
          sum by (partition) (rate(zeebe_dropped_request_count_total[5m]))
          > 0.05 * sum by (partition) (rate(zeebe_received_request_count_total[5m]))
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "Partition {{ $labels.partition }} refuses more than one request in twenty"

      - alert: SkepSlow
        expr: >
          histogram_quantile(0.99, sum by (partition, le) (rate(zeebe_stream_processor_latency_bucket[5m]))) > 0.5
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "One command in a hundred waits {{ $value | humanizeDuration }} in partition {{ $labels.partition }}"

      - alert: SkepHeapNearlyFull
        expr: >
          sum by (instance) (jvm_gc_live_data_size_bytes{job="skep"})
          > 0.85 * sum by (instance) (jvm_gc_max_data_size_bytes{job="skep"})
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "What {{ $labels.instance }} keeps in memory takes {{ $value | humanize1024 }}B, nearly all of its heap"

      - alert: SkepIncidents
        expr: >
          sum(increase(zeebe_incident_events_total{action="created"}[15m]))
          - sum(increase(zeebe_incident_events_total{action="resolved"}[15m])) > 10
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

      - alert: SkepBackupOld
        expr: time() - max(skep_backup_last_completed_timestamp_seconds) > 2 * 86400
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "The last backup that can be restored is {{ $value | humanizeDuration }} old"

      - alert: SkepCertificateEnds
        expr: skep_certificate_end_timestamp_seconds - time() < 14 * 86400
        labels: {severity: warning}
        annotations:
          summary: "The {{ $labels.for }} certificate of {{ $labels.instance }} ends in {{ $value | humanizeDuration }}"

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

      - alert: SkepHistoryNotMoved
        expr: skep_history_move_waiting_seconds > 600
        labels: {severity: warning}
        annotations:
          summary: "Ended instances of partition {{ $labels.partition }} cannot leave {{ $labels.instance }}: its disk fills"
