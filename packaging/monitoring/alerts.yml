# Alert rules for Prometheus. AlertsPageTest generates docs/reference/alerts.md from the headings and from the
# comments "Meaning" and "Action" above each rule.
# A cluster consists of the targets with the same job, namespace and cluster labels; the last two are optional. Skep's metrics
# use Zeebe's names, so the rules use skep_member to select Skep's targets.
groups:
  - name: skep
    rules:
      # ---- Availability and replication

      # Meaning: A broker or gateway does not respond on the monitoring port. Processing continues as long as a quorum remains. A target belongs to
      #   Skep if it has `job="skep"`, if its pod label `app` or `app_kubernetes_io_name` is `skep`, or if it has responded within the last day.
      # Action: Check its log, `/startup` and `/health`, and [restart it](../docs/operate/run.md).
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

      # Meaning: A broker has exited uncleanly twice within 30 minutes, or a broker or gateway has restarted three times within 15 minutes.
      # Action: Read the end of the previous run's log. See [Crash loops](../docs/operate/crash-loops.md).
      # The broker keeps the count on disk, so one successful scrape between two exits is enough.
      - alert: SkepCrashLoop
        expr: >
          max_over_time(skep_recent_unclean_exits[10m]) >= 2
          or (changes(process_start_time_seconds[15m]) >= 3 and on (job, namespace, cluster, instance) last_over_time(skep_member[15m]))
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} keeps restarting"

      # Meaning: A broker's Raft server, or the Raft group of one of its partitions, has closed within the last five minutes. The broker fails its probes
      #   until it is restarted.
      # Action: Restart the broker if its supervisor has not, and keep its log. See [Raft has closed](../docs/operate/crash-loops.md#raft-has-closed).
      - alert: SkepRaftClosed
        expr: max_over_time(skep_raft_closed[5m]) > 0
        labels: {severity: critical}
        annotations:
          summary: "Raft has closed on {{ $labels.instance }}, which needs a restart"

      # Meaning: No quorum of the partition's replicas can communicate. Its instances wait, but none is lost.
      # Action: Start the brokers that are down, and check the network. See [Running a cluster](../docs/operate/cluster.md).
      - alert: SkepPartitionWithoutLeader
        expr: >
          max by (job, namespace, cluster, partition)
          (zeebe_gateway_topology_partition_roles and on (job, namespace, cluster, instance) skep_member) < 3
        for: 30s
        labels: {severity: critical}
        annotations:
          summary: "Partition {{ $labels.partition }} has no leader: its process instances cannot make progress"

      # Meaning: A replica has stopped because of a disk error, a damaged log entry, a differing outcome or a
      #   [failing command](../docs/operate/crash-loops.md#a-command-stops-every-replica), its disk
      #   [hangs](../docs/operate/disaster-recovery.md#a-failing-or-hanging-disk), or it
      #   [cannot write a checkpoint](../docs/operate/troubleshooting.md#a-checkpoint-fails).
      # Action: Read the cause in `/health` or the broker's log. See [A damaged log](../docs/operate/disaster-recovery.md#a-damaged-log-or-state-file)
      #   and [outcomes](../docs/internals/formats.md#outcome-digests).
      - alert: SkepPartitionUnhealthy
        expr: zeebe_health < 1 and on (job, namespace, cluster, instance) skep_member
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: "Partition {{ $labels.partition }} on {{ $labels.instance }} is unhealthy"

      # Meaning: A replica has stopped because its log does not belong to this cluster's history (`skep_replica_held{reason="other_history"}`).
      # Action: Keep its data directory. See [A replica from another history](../docs/operate/disaster-recovery.md#a-replica-from-another-history).
      - alert: SkepReplicaFromOtherHistory
        expr: skep_replica_held{reason="other_history"} > 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "Partition {{ $labels.partition }} on {{ $labels.instance }} has stopped: its data belongs to a different log history"

      # Meaning: A replica has its data, but too few other replicas have theirs to elect a leader (`reason="no_majority"`).
      # Action: Keep its data directory. See [A lost majority](../docs/operate/disaster-recovery.md#a-lost-majority).
      - alert: SkepMajorityLost
        expr: skep_replica_held{reason="no_majority"} > 0
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: "Partition {{ $labels.partition }} on {{ $labels.instance }} has no quorum: too few other replicas still have their data"

      # Meaning: A replica that started without its log has not caught up within 15 minutes (`reason="catching_up"`).
      # Action: Stop no other broker. `/health` shows whether the replica has a leader. See [A lost
      #   disk](../docs/operate/disaster-recovery.md#a-lost-broker-or-disk).
      - alert: SkepReplicaWithoutVote
        expr: skep_replica_held{reason="catching_up"} > 0
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "Partition {{ $labels.partition }} on {{ $labels.instance }} has not caught up and cannot vote"

      # Meaning: A replica is 100,000 log entries behind another.
      # Action: Check that broker's disk and network. The replica catches up by itself when it can.
      - alert: SkepReplicaBehind
        expr: >
          max by (job, namespace, cluster, partition) (atomix_partition_raft_commit_index and on (job, namespace, cluster, instance) skep_member)
          - on (job, namespace, cluster, partition) group_right ()
          (atomix_partition_raft_commit_index and on (job, namespace, cluster, instance) skep_member) > 100000
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} is {{ $value }} entries behind in partition {{ $labels.partition }}"

      # Meaning: Two running members cannot reach each other (`skep_broken_links`). Leadership has [moved away from
      #   them](../docs/reference/cluster-behavior.md#broken-links) where that is possible.
      # Action: `/health` names both ends. Check the network and the firewall for the Command API's port. Stop no other broker meanwhile.
      - alert: SkepLinkBroken
        expr: skep_broken_links > 0
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "A link between {{ $labels.instance }} and another running member is broken: see /health for the member"

      # Meaning: A message to another partition has waited for more than a minute (`skep_outbox_oldest_message_age_seconds`). Deployments, signals and
      #   message correlation are delayed, and a published message can expire meanwhile. `skep_instances_waiting_for_partition` counts the instances
      #   whose jobs are withheld.
      # Action: `/health` of the sender's leader names the receiving partition. Make sure that it has a leader, and that the two leaders reach each
      #   other.
      - alert: SkepMessagesUndelivered
        expr: max by (job, namespace, cluster, partition) (skep_outbox_oldest_message_age_seconds) > 60
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "A message from partition {{ $labels.partition }} to another partition has waited for {{ $value | humanizeDuration }}"

      # Meaning: A partition's leader changes repeatedly.
      # Action: Check for CPU starvation and dropped connections. The broker logs why it started an election.
      - alert: SkepLeaderChanges
        expr: >
          sum by (job, namespace, cluster, partition)
          (changes(atomix_role[15m]) and on (job, namespace, cluster, instance) skep_member) > 8
        labels: {severity: warning}
        annotations:
          summary: "The leader of partition {{ $labels.partition }} keeps changing"

      # ---- Processes that harm their neighbors
      # These fire sooner than the alerts on their effects, so that the first alert names the process.

      # Meaning: A process has added about 20,000 active elements on a partition within a minute or two.
      # Action: If that is not intended, pause the process or cancel its instances. See [Find the process](../docs/operate/monitoring.md#find-the-process-that-causes-load).
      - alert: SkepProcessGrowing
        expr: max by (job, namespace, cluster, partition, tenant, process) (skep_process_element_growth{tenant!=""}) > 20000
        labels: {severity: warning}
        annotations:
          summary: "Process {{ $labels.process }} of tenant {{ $labels.tenant }} is growing fast on partition {{ $labels.partition }}"

      # Meaning: A process has kept a partition's engine busy for more than half of the last two minutes.
      # Action: The broker logs the element of a slow log entry. Simplify its expression, pause the process, or add partitions.
      - alert: SkepProcessBusy
        expr: sum by (job, namespace, cluster, partition, tenant, process) (rate(skep_process_engine_seconds_total{tenant!=""}[2m])) > 0.5
        labels: {severity: warning}
        annotations:
          summary: "Process {{ $labels.process }} of tenant {{ $labels.tenant }} takes most of the time of partition {{ $labels.partition }}"

      # Meaning: A growing process is held while the heap is short, or has been held for more than a minute. Its starts are refused, and it continues
      #   when there is room. Shorter holds only slow it down, and raise no alert.
      # Action: Start its workers, cancel instances, or add [memory](../docs/operate/sizing.md).
      - alert: SkepProcessHeld
        expr: >
          max by (job, namespace, cluster, partition, tenant, process) (
            skep_process_held_seconds > 60
            or (skep_process_held_seconds and on (job, namespace, cluster, instance) skep_heap_pressure >= 2)
          )
        labels: {severity: warning}
        annotations:
          summary: "Process {{ $labels.process }} of tenant {{ $labels.tenant }} is held on partition {{ $labels.partition }}, because the heap is short"

      # Meaning: A replica has been running one log entry for 10 seconds or more, and runs no other command meanwhile.
      # Action: The broker logs the element and the instance. Pause the process, which takes effect after that entry. Do not restart the broker: it
      #   would run the entry again.
      - alert: SkepPartitionStalled
        expr: max by (job, namespace, cluster, partition, tenant, process) (skep_partition_stalled_seconds) > 0
        labels: {severity: critical}
        annotations:
          summary: "Partition {{ $labels.partition }} is stalled{{ if $labels.process }} by process {{ $labels.process }} of tenant {{ $labels.tenant }}{{ end }}"

      # Meaning: A broker leads a partition in safe mode, or will when it leads. No process starts or advances there.
      # Action: Cancel or pause the process that the log names, and run `skep cluster resume`. See [Safe mode](../docs/operate/crash-loops.md#safe-mode).
      - alert: SkepSafeMode
        expr: max by (job, namespace, cluster, instance) (skep_safe_mode) > 0
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} is in safe mode, and waits for an operator"

      # ---- Load and resources

      # Meaning: For most of the last two minutes, a broker's heap was [too full](../docs/operate/sizing.md#when-the-heap-is-full) to start any process.
      # Action: Its log names the largest processes. Cancel instances that you no longer need, or add [memory](../docs/operate/sizing.md).
      # The average keeps a guard that opens briefly from resetting the alert.
      - alert: SkepHeapGuardClosed
        expr: avg_over_time(skep_heap_guard_closed[2m]) > 0.5
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} starts no process because its heap is full: its log names the largest processes"

      # Meaning: The free space is less than twice the threshold at which commands are rejected.
      # Action: Free space or enlarge the disk. No restart is needed.
      - alert: SkepDiskNearlyFull
        expr: disk_free_bytes < ignoring (for) (2 * skep_disk_watermark_bytes{for="processing"})
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.path }} on {{ $labels.instance }} has {{ $value | humanize1024 }}B free, less than twice the watermark at which commands are rejected"

      # Meaning: The state has reached the [limit](../docs/operate/sizing.md#when-the-heap-is-full) at which the broker rejects new instances.
      # Action: Add [memory](../docs/operate/sizing.md), or cancel instances that you no longer need.
      # The range bridges a single low measurement.
      - alert: SkepHeapNearlyFull
        expr: >
          (
            sum by (job, namespace, cluster, instance) (max_over_time(jvm_gc_live_data_size_bytes[1m]))
            > 0.85 * sum by (job, namespace, cluster, instance) (jvm_gc_max_data_size_bytes)
            or
            sum by (job, namespace, cluster, instance) (max_over_time(jvm_gc_live_data_size_bytes[1m]))
            > sum by (job, namespace, cluster, instance) (jvm_gc_max_data_size_bytes)
            - clamp_max(sum by (job, namespace, cluster, instance) (jvm_gc_max_data_size_bytes) / 4, 48 * 1024 * 1024)
          )
          and on (job, namespace, cluster, instance) skep_member
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "Live data on {{ $labels.instance }} uses {{ $value | humanize1024 }}B, nearly all of the heap"

      # Meaning: A partition receives more commands than it can process, and clients must retry.
      # Action: Add [partitions or faster disks](../docs/operate/sizing.md). Look for a client that retries without a backoff.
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

      # Meaning: Commands have been queuing in a partition for three minutes. Only answered commands count; `SkepPartitionStalled` covers the others.
      # Action: As for `SkepBackPressure`. `skep_process_engine_seconds_total` shows which process takes the time, and
      #   `skep_partition_busy_seconds` which work is slow.
      - alert: SkepSlow
        expr: >
          histogram_quantile(0.99, sum by (job, namespace, cluster, partition, le)
          (rate(zeebe_stream_processor_latency_bucket[2m]) and on (job, namespace, cluster, instance) skep_member)) > 0.5
        for: 3m
        labels: {severity: warning}
        annotations:
          summary: "The p99 command latency is {{ $value | humanizeDuration }} in partition {{ $labels.partition }}"

      # Meaning: Jobs of a type have waited on a partition for five minutes, and no worker has activated one (`skep_jobs_unserved_seconds`). User tasks
      #   and jobs that a pause or a limit holds back do not count.
      # Action: Run `skep worker list`. Start the type's workers, or add workers if all are busy. For a planned outage, run `skep job pause`.
      - alert: SkepJobsNotActivated
        expr: max by (job, namespace, cluster, tenant, type) (skep_jobs_unserved_seconds) > 300
        labels: {severity: warning}
        annotations:
          summary: "Jobs of type {{ $labels.type }} are waiting, and no worker has activated one for {{ $value | humanizeDuration }}"

      # Meaning: A [job limit](../docs/develop/job-limits.md) holds back jobs, and their number has not shrunk for 45 minutes.
      # Action: Run `skep worker list-limits`. Raise the limit, or look for workers that keep jobs until they time out.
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

      # Meaning: More incidents are raised than resolved.
      # Action: Read the incidents' error messages.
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

      # Meaning: The [guard of a rollout](../docs/operate/rollout-guard.md) has rolled a version back, because too many of its instances had an
      #   incident or stalled. New instances get the default version. The running ones stay in the faulty version.
      # Action: `skep release list` has the key, and `skep release show KEY` the figures. Confirm with `skep release rollback KEY`, and add
      #   `--and-migrate` to move the running instances. The alert ends two minutes later.
      # The range keeps the alert firing while partition 1 changes its leader.
      - alert: SkepRolloutStopped
        expr: max by (job, namespace, cluster, tenant, process, version) (max_over_time(skep_rollout_stopped[2m])) == 1
        labels: {severity: warning}
        annotations:
          summary: 'The guard has rolled back {{ if ne $labels.version "0" }}version {{ $labels.version }} of process {{ end }}{{ $labels.process }}'

      # ---- Late work and notifications

      # Meaning: A process has had open user tasks past their due dates for 15 minutes.
      # Action: *Needs attention* in the console links to them. To mail the assignees, set up [notifications](../docs/operate/notifications.md).
      # The range keeps the alert firing while partition 1 changes its leader.
      - alert: SkepTasksOverdue
        expr: max by (job, namespace, cluster, tenant, process) (max_over_time(skep_overdue_tasks[3m])) > 0
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "Process {{ $labels.process }} has overdue user tasks: {{ $value }}"

      # Meaning: A process has had instances past its [target time](../docs/operate/analysis.md#setting-a-target-time) for 15 minutes.
      # Action: *Needs attention* in the console links to them, and each instance shows what it waits for.
      - alert: SkepInstancesLate
        expr: max by (job, namespace, cluster, tenant, process) (max_over_time(skep_late_instances[3m])) > 0
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "Process {{ $labels.process }} has instances past their target time: {{ $value }}"

      # Meaning: For ten minutes, events could not start their [notifying process](../docs/operate/notifications.md). They are delivered
      #   when the cause is fixed.
      # Action: `/health` names the cause, such as a process that is paused or not deployed.
      - alert: SkepNotificationsFailing
        expr: skep_notifications_failing == 1
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} cannot start notifications: see /health for the cause"

      # ---- History

      # Meaning: A replica could not write its [history](../docs/reference/history-storage.md#replicas) for a minute (`skep_history_failing`). Its
      #   disk is full, reports errors or hangs. A writer that is only busy does not count. The replica keeps its log meanwhile.
      # Action: `/health` names the cause. Free space if the disk is full; otherwise see [A failing or hanging
      #   disk](../docs/operate/disaster-recovery.md#a-failing-or-hanging-disk).
      - alert: SkepHistoryNotWritten
        expr: skep_history_failing == 1
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} cannot write the history of partition {{ $labels.partition }}: see /health for the cause"

      # Meaning: A replica has lacked part of its history for five minutes, and serves no searches (`skep_history_incomplete`).
      # Action: If `/health` names a broker that it waits for, start that broker, or remove it from the cluster. If the writer is busy, it catches up by
      #   itself; if that recurs, add CPU or [partitions](../docs/operate/sizing.md).
      - alert: SkepHistoryIncomplete
        expr: skep_history_incomplete == 1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} is missing part of the history of partition {{ $labels.partition }}: see /health for details"

      # Meaning: A [gap](../docs/operate/history.md#gaps) was recorded within the last day (`skep_history_gaps`,
      #   `skep_history_gap_end_timestamp_seconds`).
      # Action: Inform the users who rely on searches and counts. Only a [gap in PostgreSQL](../docs/operate/archive-failover.md#reading-a-gap) can be filled.
      # Fires for one day only, because a gap cannot be repaired.
      - alert: SkepHistoryGap
        expr: skep_history_gap_end_timestamp_seconds > 0 unless skep_history_gap_end_timestamp_seconds == skep_history_gap_end_timestamp_seconds offset 1d
        labels: {severity: warning}
        annotations:
          summary: "The history of partition {{ $labels.partition }} on {{ $labels.instance }} has a gap that no replica can fill"

      # Meaning: Within the last hour, a [limit](../docs/operate/history.md#size-limit) deleted ended instances before `keepFor` was over
      #   (`skep_history_retention_shortfall_seconds`, on the leader).
      # Action: The log names the limit. Raise it, archive to PostgreSQL, or set `keepFor` to the period that fits.
      - alert: SkepHistoryRetentionShortened
        expr: skep_history_retention_shortfall_seconds > 0
        labels: {severity: warning}
        annotations:
          summary: "Partition {{ $labels.partition }} on {{ $labels.instance }} deletes ended instances before keepFor is over: the log names the limit"

      # Meaning: A history exceeds its size limit, and [large running instances](../docs/operate/history.md#large-instances) of one process take more
      #   than a tenth of that limit. They displace no ended instances, but they can fill the disk.
      # Action: The leader's log names the largest instance. Cancel it and delete it, and change the model so that its loop ends.
      - alert: SkepHistoryLargeInstances
        expr: max by (job, namespace, cluster, partition, tenant, process) (skep_history_large_instances_bytes) > 0
        labels: {severity: warning}
        annotations:
          summary: "Running instances of process {{ $labels.process }} take about {{ $value | humanize1024 }}B in the history of partition {{ $labels.partition }}, which exceeds its size limit"

      # Meaning: [Archiving to PostgreSQL](../docs/operate/history.md#archiving-to-postgresql) has failed for ten minutes, so the broker's disk is
      #   filling. PostgreSQL is unavailable, has an encoding other than UTF8, or rejects moved instances, deletions by `postgres.keepFor`, or a
      #   primary key.
      # Action: `/health` names the cause. No restart is needed.
      - alert: SkepHistoryNotMoved
        expr: skep_history_move_waiting_seconds > 600
        labels: {severity: warning}
        annotations:
          summary: "Finished instances of partition {{ $labels.partition }} cannot be archived from {{ $labels.instance }}: its disk is filling up"

      # Meaning: Within the last hour, a leader found that PostgreSQL had lost committed changes, as after a
      #   [failover or restore](../docs/operate/archive-failover.md). The partition repeats its deletions, and archives again what it still has.
      # Action: If `/v2/history/status` reports no gap, nothing is lost. Otherwise, [decide](../docs/operate/archive-failover.md#reading-a-gap) soon
      #   whether to switch to a later state of the database.
      - alert: SkepArchiveWentBack
        expr: skep_history_archive_went_back_timestamp_seconds > 0 and time() - skep_history_archive_went_back_timestamp_seconds < 3600
        labels: {severity: warning}
        annotations:
          summary: "PostgreSQL has lost changes of partition {{ $labels.partition }}: check /v2/history/status for a gap"

      # Meaning: Ten minutes after an [erasure](../docs/secure/personal-data.md#erase-instances), a replica still has files from before it
      #   (`skep_erasure_pending`).
      # Action: `/health` names the files. Usually an exporter is behind or paused.
      - alert: SkepErasureOverdue
        expr: skep_erasure_pending == 1
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "Erased values may still be in files of partition {{ $labels.partition }} on {{ $labels.instance }}: see /health for the files"

      # ---- Backups, documents, records and traces

      # Meaning: No [backup](../docs/operate/backups.md) has completed for two days. Applies only to brokers with a backup store.
      # Action: `skep backup list` shows the cause.
      - alert: SkepBackupOld
        expr: time() - max by (job, namespace, cluster) (skep_backup_last_completed_timestamp_seconds) > 2 * 86400
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "The latest restorable backup is {{ $value | humanizeDuration }} old"

      # Meaning: The [shipped log](../docs/operate/backups.md#continuous-backups) has been more than a minute behind for two minutes. Raise the
      #   threshold if you set a longer `checkpointInterval`.
      # Action: `/health` names the partition and the cause. Check the backup store, and `skep backup list` for failed backups.
      - alert: SkepBackupLogBehind
        expr: skep_backup_log_lag_seconds > 60
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "A restore would lose the last {{ $value | humanizeDuration }} of work on {{ $labels.instance }}"

      # Meaning: The backup store has backups of a cluster that this one has not replaced. This cluster may have started empty after its disks were
      #   lost.
      # Action: Follow [the runbook](../docs/operate/backups.md#runbook-the-store-has-another-clusters-backups).
      - alert: SkepBackupStoreShared
        expr: max by (job, namespace, cluster) (skep_backup_foreign_clusters) > 0
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: "The backup store has backups of another cluster. This one may have started empty"

      # Meaning: A [backup](../docs/operate/backups.md) has had a missing or damaged file for 15 minutes, and no other backup has an intact copy.
      # Action: `/health` of the leader of partition 1 names the file. Check the store and its disks, and that a newer backup is `COMPLETED`. Put the
      #   file back from a copy of the store, or delete the damaged backup.
      - alert: SkepBackupDamaged
        expr: max by (job, namespace, cluster) (skep_backup_damaged) > 0
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "Damaged backups that the cluster has not repaired: {{ $value }}"

      # Meaning: A broker cannot write or read its copies of [documents](../docs/develop/documents.md#documents). Uploads need a majority of the
      #   replicas without it.
      # Action: `/health` names the cause. No restart is needed.
      - alert: SkepDocumentDiskFails
        expr: increase(skep_documents_disk_failures_total[10m]) > 0
        labels: {severity: warning}
        annotations:
          summary: "The disk that stores documents is failing on {{ $labels.instance }}"

      # Meaning: A broker has had no intact copy of some documents for 15 minutes.
      # Action: Start the replicas that are down. If none has a copy, reads fail with `DATA_LOSS`: delete and upload the document again, or restore a
      #   backup.
      - alert: SkepDocumentsMissing
        expr: skep_documents_missing > 0
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} has no valid copy of {{ $value }} documents"

      # Meaning: [Records](../docs/operate/exporters.md) could not be written to disk for two minutes.
      # Action: Free disk space. `/health` names the cause, and whether a restart is needed.
      - alert: SkepRecordsUnwritable
        expr: skep_records_unwritable == 1
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} cannot write the records of partition {{ $labels.partition }} to disk"

      # Meaning: A bug prevented a record from being serialized, and exporters received an `ERROR` record.
      # Action: Report the bug with the stack trace from the log.
      - alert: SkepRecordsReplaced
        expr: increase(skep_records_replaced_total[1h]) > 0
        labels: {severity: warning}
        annotations:
          summary: "Records of partition {{ $labels.partition }} were exported as ERROR records by {{ $labels.instance }}"

      # Meaning: For five minutes, the receiver of [traces](../docs/operate/tracing.md#when-the-receiver-is-unavailable) was unavailable, rejected
      #   spans or was too slow.
      # Action: `/health` names the cause. No restart is needed.
      - alert: SkepSpansNotSent
        expr: skep_spans_failing > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} cannot export spans: see /health for the cause"

      # ---- Security

      # Meaning: A certificate expires within two weeks.
      # Action: Replace the certificate. Skep loads it without a restart.
      - alert: SkepCertificateEnds
        expr: skep_certificate_end_timestamp_seconds - time() < 14 * 86400
        labels: {severity: warning}
        annotations:
          summary: "The {{ $labels.for }} certificate of {{ $labels.instance }} expires in {{ $value | humanizeDuration }}"

      # Meaning: The [identity provider's](../docs/secure/security.md#authentication-and-roles) keys could not be fetched for five minutes. Tokens
      #   signed with a new key are rejected.
      # Action: Check the provider and the network. The log names the cause.
      - alert: SkepIdentityProviderAway
        expr: skep_identity_provider_outage_seconds > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} cannot fetch the keys of the identity provider"

      # Meaning: Identity data could not be fetched for two minutes. [The last copy stays valid for an
      #   hour](../docs/reference/authentication.md#when-permission-changes-take-effect).
      # Action: Make sure that partition 1 has a leader, or finish the upgrade. `/health` names the cause.
      - alert: SkepDirectoryAway
        expr: skep_directory_outage_seconds > 0
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} cannot fetch users and permissions from partition 1: its cached copy is valid for one hour"

      # Meaning: A gateway cannot read its directory of [secrets](../docs/develop/secrets.md), or a file in it.
      # Action: Its log names the cause. Fix the mount or the file, then resolve the incidents. No restart is needed.
      - alert: SkepSecretStoreFails
        expr: increase(skep_secret_store_failures_total[10m]) > 0
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} cannot read secrets: see its log for the cause"

      # ---- Clocks

      # Meaning: A broker's [clock](../docs/operate/clocks.md) has differed from the cluster's time for two minutes. The broker ignores it and gives
      #   up leadership.
      # Action: `/health` shows the difference. Fix the machine's time synchronization. No restart is needed.
      - alert: SkepClockWrong
        expr: skep_clock_wrong > 0
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "The clock of {{ $labels.instance }} differs from the cluster's time: see /health for the offset"

      # Meaning: A broker's clock was wrong within the last ten minutes.
      # Action: Check the machine's time synchronization. The broker logs the size of the jump.
      - alert: SkepClockJumped
        expr: max_over_time(skep_clock_wrong[10m]) > 0 unless skep_clock_wrong > 0
        labels: {severity: warning}
        annotations:
          summary: "The clock of {{ $labels.instance }} was wrong within the last ten minutes"

      # Meaning: A wrong clock has moved a partition's time ahead. Timers with a fixed date fire early.
      # Action: Check the clocks, then [reset the partition's time](../docs/operate/clocks.md#resetting-the-time-of-a-partition).
      - alert: SkepPartitionTimeAhead
        expr: max by (job, namespace, cluster, partition) (skep_partition_time_ahead_seconds) > 60
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "The time of partition {{ $labels.partition }} is {{ $value | humanizeDuration }} ahead of the clock"
