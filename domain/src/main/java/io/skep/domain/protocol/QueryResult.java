package io.skep.domain.protocol;

import io.skep.domain.cluster.layout.ClusterLayout;
import io.skep.domain.cluster.layout.RecoveryPlan;
import io.skep.domain.cluster.layout.Survivor;
import io.skep.domain.directory.DirectoryUpdate;
import io.skep.domain.engine.ModelRules;
import io.skep.domain.engine.admin.document.Document;
import io.skep.domain.engine.admin.erasure.StateSearch;
import io.skep.domain.engine.admin.savedview.SavedViewTable;
import io.skep.domain.engine.operation.transfer.Export;
import io.skep.domain.engine.process.deployment.InboundVersion;
import io.skep.domain.engine.process.deployment.rollout.DeploymentStatus;
import io.skep.domain.engine.process.deployment.rollout.ReleaseStatus;
import io.skep.domain.engine.process.deployment.rollout.StagingPolicy;
import io.skep.domain.engine.process.job.type.JobTypeSetting;
import io.skep.domain.engine.process.job.type.JobTypeUsage;
import io.skep.domain.engine.process.job.type.PausedProcess;
import io.skep.domain.engine.process.queue.Hold;
import io.skep.domain.engine.process.queue.Pause;
import io.skep.domain.search.HistoryGap;
import io.skep.domain.search.HistoryLoss;
import io.skep.domain.search.HistoryState;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The result of a request that a broker answers without its engine. The records keep their names
/// and grow only at their end, as those of [io.skep.domain.engine.Answer] do.
public sealed interface QueryResult extends PartitionResponse {

  /// The file of a process definition, as it was deployed.
  @SuppressWarnings("ArrayRecordComponent") // nobody compares them
  record DefinitionRead(byte[] file) implements QueryResult {}

  /// What a forced recovery has done, or would do.
  record RecoveryPlanned(RecoveryPlan plan) implements QueryResult {}

  /// A broker's report for a forced recovery.
  record SurvivorFound(Survivor survivor) implements QueryResult {}

  /// The tenants that have such jobs, sorted.
  record JobTenantsFound(List<String> tenantIds) implements QueryResult {}

  /// What a partition knows of job types and processes.
  ///
  /// @param usage one for each setting
  record JobTypesRead(
      List<JobTypeSetting> settings, List<PausedProcess> pausedProcesses, List<JobTypeUsage> usage)
      implements QueryResult {}

  /// An encoded result, whose format depends on the request.
  ///
  /// @param result a [io.skep.domain.search.ResultForm] for [PartitionQuery.QueryHistory],
  ///   [io.skep.domain.search.Changes] for [PartitionQuery.AwaitChanges], a piece of a copy for
  ///   [PeerCall.CopyHistory], records as brokers keep them for [PeerCall.ReadRecords]
  @SuppressWarnings("ArrayRecordComponent") // nobody compares them
  record HistoryRead(byte[] result) implements QueryResult {}

  /// The status of one replica's history.
  ///
  /// @param position up to which the history is complete, except for its gaps
  /// @param needed the lowest position of a copy from which this replica could continue
  /// @param gaps oldest first
  /// @param problem what blocks the history, for operators; empty if nothing does
  record HistoryStatus(
      int partitionId,
      HistoryState state,
      long position,
      long needed,
      List<HistoryGap> gaps,
      String problem)
      implements QueryResult {}

  /// The losses that overlap the requested period.
  record HistoryLossesRead(List<HistoryLoss> losses) implements QueryResult {}

  /// The cluster's layout.
  ///
  /// @param waitingFor what the step under way waits for, for people; empty if nothing is known
  /// @param isChangeable whether the brokers can keep another layout
  record LayoutRead(ClusterLayout layout, String waitingFor, boolean isChangeable)
      implements QueryResult {}

  /// The status of a broker.
  ///
  /// @param isHealthy as its `/health` says
  /// @param problems in words for operators, beside those of its replicas and exporters
  /// @param layout the newest that it knows, also the configured one
  /// @param replicas those that it should hold
  /// @param exporters on the partitions that it leads
  record BrokerReport(
      boolean isHealthy,
      List<String> problems,
      ClusterLayout layout,
      List<ReplicaReport> replicas,
      List<ExporterProgress> exporters)
      implements QueryResult {}

  /// The job pollers of all gateways.
  ///
  /// @param isCut whether there are more than are tracked or returned
  record PollersKnown(List<Poller> pollers, boolean isCut) implements QueryResult {}

  /// The outcome of [ManageBackups].
  ///
  /// @param backups the requested backups
  /// @param refusal the name of the reason for a refusal, empty on success
  /// @param message for the user who sent the request
  record BackupsRead(List<KnownBackup> backups, String refusal, String message)
      implements QueryResult {}

  /// The outcome of [ManageBackups.Wish#STATE].
  record BackupStateRead(BackupState state) implements QueryResult {}

  /// The next changes or entries for a copy of the directory.
  record DirectoryUpdated(DirectoryUpdate update) implements QueryResult {}

  /// The outcome of looking for a document.
  ///
  /// @param document `null` if there is none, or it has expired
  /// @param linkKey what links are signed with; empty before the first document
  record DocumentFound(@Nullable Document document, String linkKey) implements QueryResult {}

  /// Files of a gateway's directory, by their fingerprints.
  ///
  /// @param unknown those that are still to be imported
  /// @param gone those whose documents were deleted or have expired
  record OriginsFound(List<Long> unknown, List<Long> gone) implements QueryResult {}

  /// A piece of a document.
  ///
  /// @param bytes empty at its end alone
  @SuppressWarnings("ArrayRecordComponent") // nobody compares them
  record ContentRead(byte[] bytes) implements QueryResult {}

  /// A page of the versions that have inbound connectors.
  ///
  /// @param fingerprint of all pages together; never 0
  /// @param versions by ascending key; none if the asker knows the fingerprint
  /// @param distributing keys of deployments that have not reached all partitions yet
  record InboundFetched(
      long fingerprint, List<InboundVersion> versions, boolean isMore, List<Long> distributing)
      implements QueryResult {}

  /// The process definitions that have running instances, of those that were asked for.
  record RunningFound(List<Long> definitionKeys) implements QueryResult {}

  /// The outcome of an export.
  record InstanceExported(Export export) implements QueryResult {}

  /// A broker's clocks, epoch milliseconds.
  ///
  /// @param trustedMs the time that it uses
  /// @param isConfirmed whether a majority of the brokers has confirmed that time since it started
  record BrokerTime(long systemMs, long trustedMs, boolean isConfirmed) implements QueryResult {}

  /// One page of a search of the state.
  ///
  /// @param keepMs how long the history keeps ended instances; 0 if it is disabled,
  ///   [Long#MAX_VALUE] if forever
  /// @param keepAuditMs the same for the audit log
  record ValuesFound(StateSearch.Page page, long keepMs, long keepAuditMs) implements QueryResult {}

  /// One page of saved views.
  record SavedViewsListed(SavedViewTable.Page page) implements QueryResult {}

  /// The deployments that were asked for, and with their list the policies of all tenants.
  record ReleasesRead(List<DeploymentStatus> releases, List<StagingPolicy> policies)
      implements QueryResult {}

  /// The status of each process that was asked for and is deployed.
  record RolloutsRead(List<ReleaseStatus> processes) implements QueryResult {}

  /// The rules of a partition's [io.skep.domain.engine.process.deployment.UpgradeOrigin].
  record UpgradeOriginRead(@Nullable ModelRules rules) implements QueryResult {}

  /// What the processes take of a partition.
  ///
  /// @param figures the heaviest first, without processes that have taken nothing
  /// @param isTruncated whether the lightest were left out
  /// @param holds of all tenants
  /// @param pauses of all tenants
  record ProcessUsageRead(
      List<ProcessFigures> figures,
      boolean isTruncated,
      List<Hold> holds,
      boolean isSafeMode,
      List<Pause> pauses)
      implements QueryResult {}

  /// Whether the partition has any of the work that was asked for.
  record PendingStepsFound(boolean hasAny) implements QueryResult {}

  /// One page of documents; empty after the last page.
  record DocumentsListed(List<Document> documents) implements QueryResult {}
}
