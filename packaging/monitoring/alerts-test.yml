# promtool test rules packaging/monitoring/alerts-test.yml
rule_files: [alerts.yml]
evaluation_interval: 30s
tests:
  - name: a partition without a leader, beside one that has one
    interval: 30s
    input_series:
      - series: 'zeebe_gateway_topology_partition_roles{broker="0",partition="1",instance="a"}'
        values: "3x2 0x10"
      - series: 'zeebe_gateway_topology_partition_roles{broker="1",partition="1",instance="a"}'
        values: "0x12"
      - series: 'zeebe_gateway_topology_partition_roles{broker="1",partition="2",instance="a"}'
        values: "3x12"
      - series: 'skep_member{instance="a"}'
        values: "1x30"
    alert_rule_test:
      - eval_time: 1m
        alertname: SkepPartitionWithoutLeader
        exp_alerts: []
      - eval_time: 4m
        alertname: SkepPartitionWithoutLeader
        exp_alerts:
          - exp_labels: {severity: critical, partition: "1"}
            exp_annotations:
              summary: "Partition 1 has no leader: its process instances cannot make progress"

  - name: a crash loop with few scrapes, beside one power cut
    interval: 30s
    input_series:
      - series: 'skep_recent_unclean_exits{instance="a"}'
        values: "0 0 stale 1 stale _ 2 stale"
      - series: 'skep_recent_unclean_exits{instance="b"}'
        values: "0 0 stale 1x30"
    alert_rule_test:
      - {eval_time: 2m30s, alertname: SkepCrashLoop, exp_alerts: []}
      - eval_time: 3m
        alertname: SkepCrashLoop
        exp_alerts: &loop
          - exp_labels: {severity: critical, instance: a}
            exp_annotations: {summary: a keeps restarting}
      - {eval_time: 10m, alertname: SkepCrashLoop, exp_alerts: *loop}
      - {eval_time: 14m, alertname: SkepCrashLoop, exp_alerts: []}

  - name: a gateway that keeps restarting, beside two rolling restarts and another program
    interval: 1m
    input_series:
      - series: 'process_start_time_seconds{instance="a"}'
        values: "0 60 120 180x5"
      - series: 'process_start_time_seconds{instance="b"}'
        values: "0 60 120x6"
      - series: 'process_start_time_seconds{instance="other"}'
        values: "0+60x8"
      - series: 'skep_member{instance="a"}'
        values: "1x8"
      - series: 'skep_member{instance="b"}'
        values: "1x8"
    alert_rule_test:
      - {eval_time: 2m, alertname: SkepCrashLoop, exp_alerts: []}
      - {eval_time: 3m, alertname: SkepCrashLoop, exp_alerts: *loop}

  - name: a closed Raft server that is scraped once before its restart
    interval: 30s
    input_series:
      - series: 'skep_raft_closed{instance="a"}'
        values: "0 0 1 stale 0x20"
    alert_rule_test:
      - {eval_time: 30s, alertname: SkepRaftClosed, exp_alerts: []}
      - eval_time: 1m
        alertname: SkepRaftClosed
        exp_alerts: &closed
          - exp_labels: {severity: critical, instance: a}
            exp_annotations: {summary: "Raft has closed on a, which needs a restart"}
      - {eval_time: 5m, alertname: SkepRaftClosed, exp_alerts: *closed}
      - {eval_time: 7m, alertname: SkepRaftClosed, exp_alerts: []}

  - name: a disk that fills up, beside one with room
    interval: 1m
    input_series:
      - series: 'disk_free_bytes{instance="a",path="/data"}'
        values: "3000000000x10"
      - series: 'skep_disk_watermark_bytes{instance="a",path="/data",for="processing"}'
        values: "2000000000x10"
      - series: 'skep_disk_watermark_bytes{instance="a",path="/data",for="replication"}'
        values: "1000000000x10"
      - series: 'disk_free_bytes{instance="b",path="/data"}'
        values: "30000000000x10"
      - series: 'skep_disk_watermark_bytes{instance="b",path="/data",for="processing"}'
        values: "2000000000x10"
    alert_rule_test:
      - eval_time: 8m
        alertname: SkepDiskNearlyFull
        exp_alerts:
          - exp_labels: {severity: warning, instance: a, path: /data}
            exp_annotations:
              summary: "/data on a has 2.794GiB free, less than twice the watermark at which commands are rejected"

  - name: a link that stays broken, beside one that is broken for a moment
    interval: 30s
    input_series:
      - series: 'skep_broken_links{instance="a"}'
        values: "0 2x10"
      - series: 'skep_broken_links{instance="b"}'
        values: "0x4 1 1 0x4"
    alert_rule_test:
      - eval_time: 3m
        alertname: SkepLinkBroken
        exp_alerts:
          - exp_labels: {severity: warning, instance: a}
            exp_annotations:
              summary: "A link between a and another running member is broken: see /health for the member"

  - name: messages that stay undelivered, beside a follower and messages that wait for an election
    interval: 30s
    input_series:
      - series: 'skep_outbox_oldest_message_age_seconds{instance="a",partition="1"}'
        values: "0+30x10"
      - series: 'skep_outbox_oldest_message_age_seconds{instance="b",partition="1"}'
        values: "0x10"
      - series: 'skep_outbox_oldest_message_age_seconds{instance="b",partition="2"}'
        values: "8x10"
    alert_rule_test:
      - eval_time: 2m
        alertname: SkepMessagesUndelivered
        exp_alerts: []
      - eval_time: 3m
        alertname: SkepMessagesUndelivered
        exp_alerts:
          - exp_labels: {severity: critical, partition: "1"}
            exp_annotations:
              summary: "A message from partition 1 to another partition has waited for 3m 0s"

  - name: a replica that stays behind
    interval: 1m
    input_series:
      - series: 'atomix_partition_raft_commit_index{instance="a",partition="1"}'
        values: "500000x10"
      - series: 'atomix_partition_raft_commit_index{instance="b",partition="1"}'
        values: "500000x10"
      - series: 'atomix_partition_raft_commit_index{instance="c",partition="1"}'
        values: "100000x10"
      - series: 'skep_member{instance="a"}'
        values: "1x30"
      - series: 'skep_member{instance="b"}'
        values: "1x30"
      - series: 'skep_member{instance="c"}'
        values: "1x30"
    alert_rule_test:
      - eval_time: 8m
        alertname: SkepReplicaBehind
        exp_alerts:
          - exp_labels: {severity: warning, instance: c, partition: "1"}
            exp_annotations:
              summary: "c is 400000 entries behind in partition 1"

  - name: back pressure on one of two partitions
    interval: 1m
    input_series:
      - series: 'zeebe_received_request_count_total{instance="a",partition="1"}'
        values: "0+6000x15"
      - series: 'zeebe_dropped_request_count_total{instance="a",partition="1"}'
        values: "0+600x15"
      - series: 'zeebe_received_request_count_total{instance="a",partition="2"}'
        values: "0+6000x15"
      - series: 'zeebe_dropped_request_count_total{instance="a",partition="2"}'
        values: "0+6x15"
      - series: 'skep_member{instance="a"}'
        values: "1x30"
    alert_rule_test:
      - eval_time: 14m
        alertname: SkepBackPressure
        exp_alerts:
          - exp_labels: {severity: warning, partition: "1"}
            exp_annotations:
              summary: "Partition 1 rejects more than 5% of requests because of backpressure"

  - name: incidents that nobody resolves
    interval: 1m
    input_series:
      - series: 'zeebe_incident_events_total{instance="a",partition="1",action="created"}'
        values: "0+4x30"
      - series: 'zeebe_incident_events_total{instance="a",partition="1",action="resolved"}'
        values: "0+1x30"
      - series: 'skep_member{instance="a"}'
        values: "1x30"
    alert_rule_test:
      - eval_time: 28m
        alertname: SkepIncidents
        exp_alerts:
          - exp_labels: {severity: warning}
            exp_annotations:
              summary: "45 more open incidents than 15 minutes ago"

  - name: one worker stops and returns, another keeps up with a backlog, and a third type is paused
    interval: 1m
    input_series:
      - series: 'skep_jobs_unserved_seconds{instance="a",partition="1",tenant="eu",type="stopped"}'
        values: "0+60x8 stale"
      - series: 'skep_jobs_unserved_seconds{instance="b",partition="2",tenant="eu",type="stopped"}'
        values: "_x5 0+60x3 stale"
      - series: 'skep_jobs_unserved_seconds{instance="a",partition="1",tenant="us",type="stopped"}'
        values: "4x10"
      - series: 'skep_jobs_unserved_seconds{instance="a",partition="1",tenant="eu",type="paused"}'
        values: "0+60x3 0x6"
    alert_rule_test:
      - {eval_time: 5m, alertname: SkepJobsNotActivated, exp_alerts: []}
      - eval_time: 6m
        alertname: SkepJobsNotActivated
        exp_alerts:
          - exp_labels: {severity: warning, tenant: eu, type: stopped}
            exp_annotations:
              summary: "Jobs of type stopped are waiting, and no worker has activated one for 6m 0s"
      - {eval_time: 9m, alertname: SkepJobsNotActivated, exp_alerts: []}

  - name: the running instances of a process outgrow the history
    interval: 1m
    input_series:
      - series: 'skep_history_large_instances_bytes{instance="a",partition="1",process="poll",tenant="eu"}'
        values: "_x2 1073741824x3"
    alert_rule_test:
      - {eval_time: 1m, alertname: SkepHistoryLargeInstances, exp_alerts: []}
      - eval_time: 3m
        alertname: SkepHistoryLargeInstances
        exp_alerts:
          - exp_labels: {severity: warning, partition: "1", process: poll, tenant: eu}
            exp_annotations:
              summary: "Running instances of process poll take about 1GiB in the history of partition 1, which exceeds its size limit"

  - name: the backlog of a limit grows, another shrinks, and a third has no worker
    interval: 1m
    input_series:
      - series: 'skep_job_limit_waiting_jobs{partition="1",tenant="eu",type="grows"}'
        values: "0+1x60"
      - series: 'skep_job_limit_waiting_jobs{partition="2",tenant="eu",type="grows"}'
        values: "5x60"
      - series: 'skep_job_limit_reached{partition="1",tenant="eu",type="grows"}'
        values: "1x60"
      - series: 'skep_job_limit_waiting_jobs{partition="1",tenant="eu",type="shrinks"}'
        values: "100-1x60"
      - series: 'skep_job_limit_reached{partition="1",tenant="eu",type="shrinks"}'
        values: "1x60"
      - series: 'skep_job_limit_waiting_jobs{partition="1",tenant="eu",type="idle"}'
        values: "0+1x60"
      - series: 'skep_job_limit_reached{partition="1",tenant="eu",type="idle"}'
        values: "0x60"
    alert_rule_test:
      - {eval_time: 40m, alertname: SkepJobLimitBacklog, exp_alerts: []}
      - eval_time: 50m
        alertname: SkepJobLimitBacklog
        exp_alerts:
          - exp_labels: {severity: warning, tenant: eu, type: grows}
            exp_annotations:
              summary: "The limit of job type grows holds back 55 jobs, and the backlog is not shrinking"

  - name: a guard stops one of two rollouts, the leader changes, and the rollback is confirmed
    interval: 30s
    input_series:
      - series: 'skep_rollout_stopped{instance="a",process="order",tenant="eu",version="2"}'
        values: "0x3 1x3 stale"
      - series: 'skep_rollout_stopped{instance="b",process="order",tenant="eu",version="2"}'
        values: "_x10 1x5 stale"
      - series: 'skep_rollout_stopped{instance="a",process="refund",tenant="eu",version="7"}'
        values: "0x7 stale"
      - series: 'skep_rollout_stopped{instance="a",process="release 17",tenant="eu",version="0"}'
        values: "_x30 1x3"
    alert_rule_test:
      - {eval_time: 1m, alertname: SkepRolloutStopped, exp_alerts: []}
      - eval_time: 4m30s
        alertname: SkepRolloutStopped
        exp_alerts:
          - exp_labels: {severity: warning, process: order, tenant: eu, version: "2"}
            exp_annotations: {summary: The guard has rolled back version 2 of process order}
      - eval_time: 7m
        alertname: SkepRolloutStopped
        exp_alerts:
          - exp_labels: {severity: warning, process: order, tenant: eu, version: "2"}
            exp_annotations: {summary: The guard has rolled back version 2 of process order}
      - {eval_time: 11m, alertname: SkepRolloutStopped, exp_alerts: []}
      - eval_time: 16m
        alertname: SkepRolloutStopped
        exp_alerts:
          - exp_labels: {severity: warning, process: release 17, tenant: eu, version: "0"}
            exp_annotations: {summary: The guard has rolled back release 17}

  - name: a clock is wrong for four minutes, and the time of a partition is ahead
    interval: 1m
    input_series:
      - series: 'skep_clock_wrong{instance="a"}'
        values: "0 1 1 1 1 0x20"
      - series: 'skep_clock_wrong{instance="b"}'
        values: "0x25"
      - series: 'skep_partition_time_ahead_seconds{instance="a",partition="1"}'
        values: "86400x25"
      - series: 'skep_partition_time_ahead_seconds{instance="b",partition="2"}'
        values: "4x25"
    alert_rule_test:
      - {eval_time: 2m, alertname: SkepClockWrong, exp_alerts: []}
      - eval_time: 4m
        alertname: SkepClockWrong
        exp_alerts:
          - exp_labels: {severity: warning, instance: a}
            exp_annotations:
              summary: "The clock of a differs from the cluster's time: see /health for the offset"
      - {eval_time: 4m, alertname: SkepClockJumped, exp_alerts: []}
      - eval_time: 6m
        alertname: SkepClockJumped
        exp_alerts:
          - exp_labels: {severity: warning, instance: a}
            exp_annotations:
              summary: "The clock of a was wrong within the last ten minutes"
      - {eval_time: 20m, alertname: SkepClockJumped, exp_alerts: []}
      - eval_time: 6m
        alertname: SkepPartitionTimeAhead
        exp_alerts:
          - exp_labels: {severity: warning, partition: "1"}
            exp_annotations:
              summary: "The time of partition 1 is 1d 0h 0m 0s ahead of the clock"

  - name: no backup for days
    # Prometheus forgets a series after five minutes without a sample.
    interval: 1m
    input_series:
      - series: 'skep_backup_last_completed_timestamp_seconds{instance="a"}'
        values: "0x3060"
      - series: 'skep_backup_last_completed_timestamp_seconds{instance="b"}'
        values: "3600x3060"
    alert_rule_test:
      - eval_time: 47h
        alertname: SkepBackupOld
        exp_alerts: []
      - eval_time: 50h
        alertname: SkepBackupOld
        exp_alerts:
          - exp_labels: {severity: warning}
            exp_annotations:
              summary: "The latest restorable backup is 2d 1h 0m 0s old"

  - name: the backup store takes no shipped log
    interval: 1m
    input_series:
      - series: 'skep_backup_log_lag_seconds{instance="a"}'
        values: "1 1 61 121 181 241"
    alert_rule_test:
      - eval_time: 3m
        alertname: SkepBackupLogBehind
        exp_alerts: []
      - eval_time: 5m
        alertname: SkepBackupLogBehind
        exp_alerts:
          - exp_labels: {severity: warning, instance: a}
            exp_annotations:
              summary: "A restore would lose the last 4m 1s of work on a"

  - name: the store has another cluster's backups
    interval: 1m
    input_series:
      - series: 'skep_backup_foreign_clusters{instance="a"}'
        values: "0 1x10"
    alert_rule_test:
      - eval_time: 2m
        alertname: SkepBackupStoreShared
        exp_alerts: []
      - eval_time: 4m
        alertname: SkepBackupStoreShared
        exp_alerts:
          - exp_labels: {severity: critical}
            exp_annotations:
              summary: "The backup store has backups of another cluster. This one may have started empty"

  - name: a backup stays damaged
    interval: 1m
    input_series:
      - series: 'skep_backup_damaged{instance="a"}'
        values: "3 3 1x20"
      - series: 'skep_backup_damaged{instance="b"}'
        values: "0x22"
    alert_rule_test:
      - eval_time: 10m
        alertname: SkepBackupDamaged
        exp_alerts: []
      - eval_time: 16m
        alertname: SkepBackupDamaged
        exp_alerts:
          - exp_labels: {severity: warning}
            exp_annotations:
              summary: "Damaged backups that the cluster has not repaired: 1"

  - name: the disk of records is full, and a record is replaced
    interval: 1m
    input_series:
      - series: 'skep_records_unwritable{instance="a",partition="1"}'
        values: "0 0 1 1 1 1"
      - series: 'skep_records_replaced_total{instance="a",partition="1"}'
        values: "0 0 0 0 1 1"
    alert_rule_test:
      - eval_time: 3m
        alertname: SkepRecordsUnwritable
        exp_alerts: []
      - eval_time: 5m
        alertname: SkepRecordsUnwritable
        exp_alerts:
          - exp_labels: {severity: warning, instance: a, partition: "1"}
            exp_annotations:
              summary: "a cannot write the records of partition 1 to disk"
      - eval_time: 3m
        alertname: SkepRecordsReplaced
        exp_alerts: []
      - eval_time: 5m
        alertname: SkepRecordsReplaced
        exp_alerts:
          - exp_labels: {severity: warning, instance: a, partition: "1"}
            exp_annotations:
              summary: "Records of partition 1 were exported as ERROR records by a"

  - name: a history that cannot be written, is then fetched, and has a gap in the end
    interval: 1m
    input_series:
      - series: 'skep_history_failing{instance="a",partition="1"}'
        values: "1x2 0x10"
      - series: 'skep_history_incomplete{instance="a",partition="1"}'
        values: "0x2 1x6 0x3"
      - series: 'skep_history_gap_end_timestamp_seconds{instance="a",partition="1"}'
        values: "0x9 600x1500"
    alert_rule_test:
      - eval_time: 2m
        alertname: SkepHistoryNotWritten
        exp_alerts:
          - exp_labels: {severity: critical, instance: a, partition: "1"}
            exp_annotations:
              summary: "a cannot write the history of partition 1: see /health for the cause"
      - eval_time: 9m
        alertname: SkepHistoryIncomplete
        exp_alerts:
          - exp_labels: {severity: warning, instance: a, partition: "1"}
            exp_annotations:
              summary: "a is missing part of the history of partition 1: see /health for details"
      - eval_time: 9m
        alertname: SkepHistoryGap
        exp_alerts: []
      - eval_time: 12m
        alertname: SkepHistoryGap
        exp_alerts:
          - exp_labels: {severity: warning, instance: a, partition: "1"}
            exp_annotations:
              summary: "The history of partition 1 on a has a gap that no replica can fill"
      - eval_time: 1460m
        alertname: SkepHistoryGap
        exp_alerts: []

  - name: work stays late while partition 1 changes its leader
    interval: 1m
    input_series:
      - series: 'skep_overdue_tasks{instance="a",tenant="<default>",process="order"}'
        values: "6x8 stale"
      - series: 'skep_overdue_tasks{instance="b",tenant="<default>",process="order"}'
        values: "_x10 6x10 stale"
      - series: 'skep_late_instances{instance="a",tenant="<default>",process="order"}'
        values: "2x20 stale"
    alert_rule_test:
      - eval_time: 14m
        alertname: SkepTasksOverdue
        exp_alerts: []
      - eval_time: 16m
        alertname: SkepTasksOverdue
        exp_alerts:
          - exp_labels: {severity: warning, tenant: "<default>", process: order}
            exp_annotations:
              summary: "Process order has overdue user tasks: 6"
      - eval_time: 16m
        alertname: SkepInstancesLate
        exp_alerts:
          - exp_labels: {severity: warning, tenant: "<default>", process: order}
            exp_annotations:
              summary: "Process order has instances past their target time: 2"
      - eval_time: 25m
        alertname: SkepInstancesLate
        exp_alerts: []

  - name: the notifying process is not deployed
    interval: 1m
    input_series:
      - series: 'skep_notifications_failing{instance="a"}'
        values: "0 1x20"
    alert_rule_test:
      - eval_time: 10m
        alertname: SkepNotificationsFailing
        exp_alerts: []
      - eval_time: 12m
        alertname: SkepNotificationsFailing
        exp_alerts:
          - exp_labels: {severity: warning, instance: a}
            exp_annotations:
              summary: "a cannot start notifications: see /health for the cause"

  - name: an exporter keeps the records from before an erasure
    interval: 1m
    input_series:
      - series: 'skep_erasure_pending{instance="a",partition="1"}'
        values: "0 1x20"
    alert_rule_test:
      - eval_time: 10m
        alertname: SkepErasureOverdue
        exp_alerts: []
      - eval_time: 12m
        alertname: SkepErasureOverdue
        exp_alerts:
          - exp_labels: {severity: warning, instance: a, partition: "1"}
            exp_annotations:
              summary: "Erased values may still be in files of partition 1 on a: see /health for the files"

  - name: a limit cuts the retention short
    interval: 1m
    input_series:
      - series: 'skep_history_retention_shortfall_seconds{instance="a",partition="1"}'
        values: "0 0 86400x5"
    alert_rule_test:
      - eval_time: 1m
        alertname: SkepHistoryRetentionShortened
        exp_alerts: []
      - eval_time: 3m
        alertname: SkepHistoryRetentionShortened
        exp_alerts:
          - exp_labels: {severity: warning, instance: a, partition: "1"}
            exp_annotations:
              summary: "Partition 1 on a deletes ended instances before keepFor is over: the log names the limit"

  - name: PostgreSQL has gone back
    interval: 1m
    input_series:
      - series: 'skep_history_archive_went_back_timestamp_seconds{instance="a",partition="1"}'
        values: "0x4 300x70"
    alert_rule_test:
      - eval_time: 4m
        alertname: SkepArchiveWentBack
        exp_alerts: []
      - eval_time: 6m
        alertname: SkepArchiveWentBack
        exp_alerts:
          - exp_labels: {severity: warning, instance: a, partition: "1"}
            exp_annotations:
              summary: "PostgreSQL has lost changes of partition 1: check /v2/history/status for a gap"
      - eval_time: 66m
        alertname: SkepArchiveWentBack
        exp_alerts: []

  - name: PostgreSQL is away
    interval: 1m
    input_series:
      - series: 'skep_history_move_waiting_seconds{instance="a",partition="1"}'
        values: "0+60x20"
    alert_rule_test:
      - eval_time: 10m
        alertname: SkepHistoryNotMoved
        exp_alerts: []
      - eval_time: 11m
        alertname: SkepHistoryNotMoved
        exp_alerts:
          - exp_labels: {severity: warning, instance: a, partition: "1"}
            exp_annotations:
              summary: "Finished instances of partition 1 cannot be archived from a: its disk is filling up"

  - name: a broker that stops answering, beside one that answers and a target of another job
    interval: 1m
    input_series:
      - series: 'up{job="skep",instance="a"}'
        values: "1 1 0x5"
      - series: 'up{job="skep",instance="b"}'
        values: "1x7"
      - series: 'up{job="other",instance="c"}'
        values: "0x7"
    alert_rule_test:
      - eval_time: 2m
        alertname: SkepDown
        exp_alerts: []
      - eval_time: 4m
        alertname: SkepDown
        exp_alerts:
          - exp_labels: {severity: critical, job: skep, instance: a}
            exp_annotations:
              summary: "a is unreachable"

  - name: a replica that stays unwell, beside one that recovers
    interval: 1m
    input_series:
      - series: 'zeebe_health{instance="a",partition="1"}'
        values: "1 0x6"
      - series: 'zeebe_health{instance="a",partition="2"}'
        values: "1 0 1x5"
      - series: 'skep_member{instance="a"}'
        values: "1x30"
    alert_rule_test:
      - eval_time: 2m
        alertname: SkepPartitionUnhealthy
        exp_alerts: []
      - eval_time: 4m
        alertname: SkepPartitionUnhealthy
        exp_alerts:
          - exp_labels: {severity: critical, instance: a, partition: "1"}
            exp_annotations:
              summary: "Partition 1 on a is unhealthy"

  - name: replicas that stay held back, beside ones that are held briefly
    interval: 1m
    input_series:
      - series: 'skep_replica_held{instance="a",partition="1",reason="other_history"}'
        values: "0 1x20"
      - series: 'skep_replica_held{instance="b",partition="1",reason="other_history"}'
        values: "0 1 0x19"
      - series: 'skep_replica_held{instance="a",partition="1",reason="no_majority"}'
        values: "0 1x20"
      - series: 'skep_replica_held{instance="b",partition="1",reason="no_majority"}'
        values: "0 1 0x19"
      - series: 'skep_replica_held{instance="a",partition="1",reason="catching_up"}'
        values: "0 1x20"
      - series: 'skep_replica_held{instance="b",partition="1",reason="catching_up"}'
        values: "0 1 0x19"
    alert_rule_test:
      - eval_time: 1m
        alertname: SkepReplicaFromOtherHistory
        exp_alerts: []
      - eval_time: 17m
        alertname: SkepReplicaFromOtherHistory
        exp_alerts:
          - exp_labels: {severity: critical, instance: a, partition: "1", reason: other_history}
            exp_annotations:
              summary: "Partition 1 on a has stopped: its data belongs to a different log history"
      - eval_time: 1m
        alertname: SkepMajorityLost
        exp_alerts: []
      - eval_time: 17m
        alertname: SkepMajorityLost
        exp_alerts:
          - exp_labels: {severity: critical, instance: a, partition: "1", reason: no_majority}
            exp_annotations:
              summary: "Partition 1 on a has no quorum: too few other replicas still have their data"
      - eval_time: 1m
        alertname: SkepReplicaWithoutVote
        exp_alerts: []
      - eval_time: 17m
        alertname: SkepReplicaWithoutVote
        exp_alerts:
          - exp_labels: {severity: warning, instance: a, partition: "1", reason: catching_up}
            exp_annotations:
              summary: "Partition 1 on a has not caught up and cannot vote"

  - name: a lead that goes back and forth, beside one that moves for a restart
    interval: 1m
    input_series:
      - series: 'atomix_role{instance="a",partition="1"}'
        values: "3 1 3 1 3 1 3"
      - series: 'atomix_role{instance="b",partition="1"}'
        values: "1 3 1 3 1 3 1"
      - series: 'atomix_role{instance="a",partition="2"}'
        values: "3 0 1 3 3 3 3"
      - series: 'atomix_role{instance="b",partition="2"}'
        values: "1 3 3 1 1 1 1"
      - series: 'skep_member{instance="a"}'
        values: "1x30"
      - series: 'skep_member{instance="b"}'
        values: "1x30"
    alert_rule_test:
      - eval_time: 4m
        alertname: SkepLeaderChanges
        exp_alerts: []
      - eval_time: 6m
        alertname: SkepLeaderChanges
        exp_alerts:
          - exp_labels: {severity: warning, partition: "1"}
            exp_annotations:
              summary: "The leader of partition 1 keeps changing"

  - name: a slow partition, beside a quick one
    interval: 1m
    input_series:
      - series: 'zeebe_stream_processor_latency_bucket{instance="a",partition="1",le="0.5"}'
        values: "0+50x20"
      - series: 'zeebe_stream_processor_latency_bucket{instance="a",partition="1",le="1.0"}'
        values: "0+100x20"
      - series: 'zeebe_stream_processor_latency_bucket{instance="a",partition="1",le="+Inf"}'
        values: "0+100x20"
      - series: 'zeebe_stream_processor_latency_bucket{instance="a",partition="2",le="0.5"}'
        values: "0+100x20"
      - series: 'zeebe_stream_processor_latency_bucket{instance="a",partition="2",le="1.0"}'
        values: "0+100x20"
      - series: 'zeebe_stream_processor_latency_bucket{instance="a",partition="2",le="+Inf"}'
        values: "0+100x20"
      - series: 'skep_member{instance="a"}'
        values: "1x30"
    alert_rule_test:
      - eval_time: 3m
        alertname: SkepSlow
        exp_alerts: []
      - eval_time: 4m
        alertname: SkepSlow
        exp_alerts:
          - exp_labels: {severity: warning, partition: "1"}
            exp_annotations:
              summary: "The p99 command latency is 990ms in partition 1"

  - name: a process that grows and is then held, beside a brief hold
    interval: 30s
    input_series:
      - series: 'skep_process_element_growth{instance="a",partition="1",tenant="eu",process="mailing"}'
        values: "_ 90000 63000 45000 32000 22000 16000"
      - series: 'skep_process_element_growth{instance="a",partition="1",tenant="eu",process="order"}'
        values: "4000x6"
      - series: 'skep_process_element_growth{instance="a",partition="1",process="other"}'
        values: "30000x6"
      - series: 'skep_process_held_seconds{instance="a",partition="1",tenant="eu",process="mailing"}'
        values: "_ 5 35 65 95"
      - series: 'skep_process_held_seconds{instance="b",partition="2",tenant="eu",process="import"}'
        values: "_ 10 40 stale"
      - series: 'skep_heap_pressure{instance="a"}'
        values: "0 1 2 1 1"
      - series: 'skep_heap_pressure{instance="b"}'
        values: "0 1 1 0 0"
    alert_rule_test:
      - eval_time: 1m
        alertname: SkepProcessGrowing
        exp_alerts:
          - exp_labels: {severity: warning, partition: "1", tenant: eu, process: mailing}
            exp_annotations: {summary: Process mailing of tenant eu is growing fast on partition 1}
      - {eval_time: 3m, alertname: SkepProcessGrowing, exp_alerts: []}
      - eval_time: 1m
        alertname: SkepProcessHeld
        exp_alerts: &held
          - exp_labels: {severity: warning, partition: "1", tenant: eu, process: mailing}
            exp_annotations: {summary: "Process mailing of tenant eu is held on partition 1, because the heap is short"}
      - {eval_time: 2m, alertname: SkepProcessHeld, exp_alerts: *held}

  - name: a process that takes a partition's time is named before the latency is reported
    interval: 30s
    input_series:
      - series: 'skep_process_engine_seconds_total{instance="a",partition="1",tenant="eu",process="match"}'
        values: "0+27x10"
      - series: 'skep_process_engine_seconds_total{instance="a",partition="1",tenant="eu",process="order"}'
        values: "0+2x10"
      - series: 'skep_process_engine_seconds_total{instance="a",partition="2",process="other"}'
        values: "0+27x10"
      - series: 'zeebe_stream_processor_latency_bucket{instance="a",partition="1",le="1.0"}'
        values: "0+100x10"
      - series: 'zeebe_stream_processor_latency_bucket{instance="a",partition="1",le="+Inf"}'
        values: "0+100x10"
      - series: 'skep_member{instance="a"}'
        values: "1x10"
    alert_rule_test:
      - eval_time: 2m
        alertname: SkepProcessBusy
        exp_alerts:
          - exp_labels: {severity: warning, partition: "1", tenant: eu, process: match}
            exp_annotations: {summary: Process match of tenant eu takes most of the time of partition 1}
      - {eval_time: 2m, alertname: SkepSlow, exp_alerts: []}

  - name: a stall on two replicas, and one outside any process
    interval: 30s
    input_series:
      - series: 'skep_partition_stalled_seconds{instance="a",partition="1",tenant="eu",process="match"}'
        values: "_ _ 12 stale"
      - series: 'skep_partition_stalled_seconds{instance="b",partition="1",tenant="eu",process="match"}'
        values: "_ _ 11 stale"
      - series: 'skep_partition_stalled_seconds{instance="a",partition="2"}'
        values: "_ _ 20 stale"
    alert_rule_test:
      - eval_time: 1m
        alertname: SkepPartitionStalled
        exp_alerts:
          - exp_labels: {severity: critical, partition: "1", tenant: eu, process: match}
            exp_annotations: {summary: Partition 1 is stalled by process match of tenant eu}
          - exp_labels: {severity: critical, partition: "2"}
            exp_annotations: {summary: Partition 2 is stalled}
      - {eval_time: 2m, alertname: SkepPartitionStalled, exp_alerts: []}

  - name: safe mode until an operator ends it
    interval: 1m
    input_series:
      - series: 'skep_safe_mode{instance="a",partition="1"}'
        values: "0 1 0"
      - series: 'skep_safe_mode{instance="a",partition="2"}'
        values: "0 1 0"
    alert_rule_test:
      - eval_time: 1m
        alertname: SkepSafeMode
        exp_alerts:
          - exp_labels: {severity: critical, instance: a}
            exp_annotations: {summary: "a is in safe mode, and waits for an operator"}
      - {eval_time: 2m, alertname: SkepSafeMode, exp_alerts: []}

  - name: a heap guard that opens briefly, beside one that closes briefly
    interval: 30s
    input_series:
      - series: 'skep_heap_guard_closed{instance="a"}'
        values: "0 0 0 0 1 1 1 0 1 1 1"
      - series: 'skep_heap_guard_closed{instance="b"}'
        values: "0 0 0 0 1 0x6"
    alert_rule_test:
      - {eval_time: 2m, alertname: SkepHeapGuardClosed, exp_alerts: []}
      - eval_time: 3m
        alertname: SkepHeapGuardClosed
        exp_alerts: &guard
          - exp_labels: {severity: critical, instance: a}
            exp_annotations: {summary: "a starts no process because its heap is full: its log names the largest processes"}
      - {eval_time: 4m, alertname: SkepHeapGuardClosed, exp_alerts: *guard}

  - name: a heap that stays full, beside one with room
    interval: 1m
    input_series:
      - series: 'jvm_gc_live_data_size_bytes{job="skep",instance="a"}'
        values: "943718400x15"
      - series: 'jvm_gc_max_data_size_bytes{job="skep",instance="a"}'
        values: "1073741824x15"
      - series: 'jvm_gc_live_data_size_bytes{job="skep",instance="b"}'
        values: "838860800x15"
      - series: 'jvm_gc_max_data_size_bytes{job="skep",instance="b"}'
        values: "1073741824x15"
      - series: 'skep_member{job="skep",instance="a"}'
        values: "1x30"
      - series: 'skep_member{job="skep",instance="b"}'
        values: "1x30"
    alert_rule_test:
      - eval_time: 1m
        alertname: SkepHeapNearlyFull
        exp_alerts: []
      - eval_time: 2m
        alertname: SkepHeapNearlyFull
        exp_alerts:
          - exp_labels: {severity: warning, job: skep, instance: a}
            exp_annotations:
              summary: "Live data on a uses 900MiB, nearly all of the heap"

  - name: a small heap whose state has reached the reserve for replication
    interval: 1m
    input_series:
      - series: 'jvm_gc_live_data_size_bytes{job="skep",instance="a"}'
        values: "157286400x15"
      - series: 'jvm_gc_max_data_size_bytes{job="skep",instance="a"}'
        values: "203423744x15"
      - series: 'skep_member{job="skep",instance="a"}'
        values: "1x30"
    alert_rule_test:
      - eval_time: 11m
        alertname: SkepHeapNearlyFull
        exp_alerts:
          - exp_labels: {severity: warning, job: skep, instance: a}
            exp_annotations:
              summary: "Live data on a uses 150MiB, nearly all of the heap"

  - name: a certificate with two weeks left, beside one with a year
    interval: 1m
    input_series:
      - series: 'skep_certificate_end_timestamp_seconds{instance="a",for="gateway"}'
        values: "1209900x10"
      - series: 'skep_certificate_end_timestamp_seconds{instance="a",for="members"}'
        values: "31536000x10"
    alert_rule_test:
      - eval_time: 4m
        alertname: SkepCertificateEnds
        exp_alerts: []
      - eval_time: 6m
        alertname: SkepCertificateEnds
        exp_alerts:
          - exp_labels: {severity: warning, instance: a, for: gateway}
            exp_annotations:
              summary: "The gateway certificate of a expires in 13d 23h 59m 0s"

  - name: two clusters and a Zeebe in one job
    interval: 1m
    input_series:
      - series: 'skep_member{job="kubernetes-pods",namespace="one",instance="a"}'
        values: "1x10"
      - series: 'skep_member{job="kubernetes-pods",namespace="two",instance="b"}'
        values: "1x10"
      - series: 'zeebe_gateway_topology_partition_roles{job="kubernetes-pods",namespace="one",instance="a",partition="1"}'
        values: "0x10"
      - series: 'zeebe_gateway_topology_partition_roles{job="kubernetes-pods",namespace="two",instance="b",partition="1"}'
        values: "3x10"
      - series: 'zeebe_gateway_topology_partition_roles{job="kubernetes-pods",namespace="one",instance="zeebe",partition="1"}'
        values: "3x10"
      - series: 'atomix_partition_raft_commit_index{job="kubernetes-pods",namespace="one",instance="a",partition="1"}'
        values: "5x10"
      - series: 'atomix_partition_raft_commit_index{job="kubernetes-pods",namespace="two",instance="b",partition="1"}'
        values: "500000x10"
      - series: 'atomix_partition_raft_commit_index{job="kubernetes-pods",namespace="one",instance="zeebe",partition="1"}'
        values: "900000x10"
      - series: 'zeebe_health{job="kubernetes-pods",namespace="one",instance="zeebe",partition="1"}'
        values: "0x10"
    alert_rule_test:
      - eval_time: 8m
        alertname: SkepPartitionWithoutLeader
        exp_alerts:
          - exp_labels: {severity: critical, job: kubernetes-pods, namespace: one, partition: "1"}
            exp_annotations:
              summary: "Partition 1 has no leader: its process instances cannot make progress"
      - eval_time: 8m
        alertname: SkepReplicaBehind
        exp_alerts: []
      - eval_time: 8m
        alertname: SkepPartitionUnhealthy
        exp_alerts: []

  - name: pods that are found by their annotations, of which one has never answered
    interval: 1m
    input_series:
      - series: 'up{job="kubernetes-pods",namespace="one",instance="a"}'
        values: "1 1 0x20"
      - series: 'skep_member{job="kubernetes-pods",namespace="one",instance="a"}'
        values: "1 1 stale"
      - series: 'up{job="kubernetes-pods",namespace="two",instance="b",app="skep"}'
        values: "0x22"
      - series: 'up{job="kubernetes-pods",namespace="one",instance="zeebe"}'
        values: "1 1 0x20"
    alert_rule_test:
      - eval_time: 20m
        alertname: SkepDown
        exp_alerts:
          - exp_labels: {severity: critical, job: kubernetes-pods, namespace: one, instance: a}
            exp_annotations:
              summary: "a is unreachable"
          - exp_labels: {severity: critical, job: kubernetes-pods, namespace: two, instance: b, app: skep}
            exp_annotations:
              summary: "b is unreachable"

  - name: a directory that stays away, and one that is back after an election
    interval: 1m
    input_series:
      - series: 'skep_directory_outage_seconds{instance="a"}'
        values: "0+60x10"
      - series: 'skep_directory_outage_seconds{instance="b"}'
        values: "0 0 0 3 0x6"
    alert_rule_test:
      - eval_time: 4m
        alertname: SkepDirectoryAway
        exp_alerts:
          - exp_labels: {severity: critical, instance: a}
            exp_annotations:
              summary: "a cannot fetch users and permissions from partition 1: its cached copy is valid for one hour"

  - name: an identity provider that stays away, and one that is back soon
    interval: 1m
    input_series:
      - series: 'skep_identity_provider_outage_seconds{instance="a"}'
        values: "0+60x10"
      - series: 'skep_identity_provider_outage_seconds{instance="b"}'
        values: "0 60 120 0x7"
    alert_rule_test:
      - eval_time: 7m
        alertname: SkepIdentityProviderAway
        exp_alerts:
          - exp_labels: {severity: warning, instance: a}
            exp_annotations:
              summary: "a cannot fetch the keys of the identity provider"

  - name: a receiver of spans that stays away, and one that has come back
    interval: 1m
    input_series:
      - series: 'skep_spans_failing{instance="a"}'
        values: "0 1x10"
      - series: 'skep_spans_failing{instance="b"}'
        values: "1x7 0x3"
    alert_rule_test:
      - eval_time: 10m
        alertname: SkepSpansNotSent
        exp_alerts:
          - exp_labels: {severity: warning, instance: a}
            exp_annotations:
              summary: "a cannot export spans: see /health for the cause"

  - name: a store of secrets that fails, and one that has recovered
    interval: 1m
    input_series:
      - series: 'skep_secret_store_failures_total{instance="a"}'
        values: "0x15 1+1x5"
      - series: 'skep_secret_store_failures_total{instance="b"}'
        values: "0 3x20"
    alert_rule_test:
      - eval_time: 20m
        alertname: SkepSecretStoreFails
        exp_alerts:
          - exp_labels: {severity: warning, instance: a}
            exp_annotations:
              summary: "a cannot read secrets: see its log for the cause"
