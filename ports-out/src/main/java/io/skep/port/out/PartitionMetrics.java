package io.skep.port.out;

import java.util.List;

/// What a partition reports of its work. Called on any thread; must be cheap.
public interface PartitionMetrics {

  /// What can keep a partition from doing anything else.
  enum Work {
    /// To apply an entry of the log: from when the log gave it until it could give the next, but
    /// for telling what came of it. What it waited for a checkpoint counts.
    ENTRY,
    /// To begin a checkpoint, between two entries.
    CHECKPOINT_BEGIN,
    /// To give something to a checkpoint, or take its news. Entries wait meanwhile.
    CHECKPOINT_STEP
  }

  /// What a replica sends to another one that cannot catch up from the log.
  enum Transfer {
    SNAPSHOT,
    HISTORY
  }

  /// The jobs of a limited type on one partition.
  ///
  /// @param waiting jobs that are ready for a worker
  /// @param isReached whether a worker waits because of the limit, for the type or for a key
  record LimitUsage(String tenantId, String type, long active, long waiting, boolean isReached) {}

  /// The jobs of one type that wait for a worker on one partition.
  ///
  /// @param waiting 1 or more
  /// @param unservedMs for how long jobs have been available without any being activated; -1 if no
  ///   worker is expected to activate them now
  record JobBacklog(String tenantId, String type, long waiting, long unservedMs) {}

  /// The rollout of one process. A release without one has the process ID `release KEY` and the
  /// version 0.
  ///
  /// @param share of the new instances that meet its condition, from 0 to 1; 0 if it is stopped
  /// @param isStopped whether the guard has rolled the version back
  record RolloutState(
      String tenantId, String bpmnProcessId, int version, double share, boolean isStopped) {}

  /// A command arrived.
  void received(int partitionId);

  /// A command was refused for lack of room.
  void dropped(int partitionId);

  /// A command was refused because it had waited until its timeout. It also counts as [#dropped].
  void overdue(int partitionId);

  /// A command was run.
  ///
  /// @param latencyNanos from its arrival to its answer
  void answered(int partitionId, long latencyNanos);

  /// An entry was applied.
  ///
  /// @param commands how many it held
  /// @param records how many commands and events it made
  /// @param position of the last of them
  /// @param nanos how long it took
  void applied(int partitionId, int commands, int records, long position, long nanos);

  /// The partition could do nothing else for so long. Comes from any thread.
  void busy(int partitionId, Work work, long nanos);

  /// Something happened to a job, by the name of the record's intent in lower case.
  void job(int partitionId, String action, String type);

  /// Something happened to an element, by the name of the record's intent in lower case.
  void element(int partitionId, String action, String type);

  /// Something happened to an instance of a process, by the name of the record's intent in lower
  /// case.
  void instance(int partitionId, String action);

  /// A client's request made an instance of a process. Those that a message, a signal or a timer
  /// starts do not count.
  void created(int partitionId);

  /// An incident was created or resolved.
  void incident(int partitionId, String action);

  /// @param inFlight commands that have arrived and are not answered
  /// @param limit how many there may be
  void inFlight(int partitionId, int inFlight, int limit);

  /// Jobs were pushed to a gateway.
  void pushed(int partitionId, int jobs);

  /// @param streams that gateways hold open for jobs of this partition
  void openJobStreams(int partitionId, int streams);

  /// Replaces the usage of all limits; empty if this replica does not lead.
  void jobLimits(int partitionId, List<LimitUsage> limits);

  /// Replaces the backlogs of all job types; empty if this replica does not lead.
  void jobBacklogs(int partitionId, List<JobBacklog> backlogs);

  /// Replaces all rollouts; empty if this broker no longer leads partition 1.
  void rollouts(List<RolloutState> rollouts);

  /// Reports how many idempotency keys the partition stores.
  void idempotencyKeys(int partitionId, int keys);

  /// A piece of a transfer is sent.
  ///
  /// @param waitNanos how long the bandwidth limit delays it
  void transferred(int partitionId, Transfer kind, int bytes, long waitNanos);

  /// The last piece of a snapshot is sent.
  ///
  /// @param bytes of all its files, including what the receiver already had
  void snapshotSent(int partitionId, long bytes);

  /// @param role 0 inactive, 1 follower, 3 leader
  void role(int partitionId, int role);
}
