package io.skep.domain.engine;

import io.skep.domain.encoding.SealedForm;
import io.skep.domain.engine.admin.backup.ClusterIdentity;
import io.skep.domain.engine.admin.clock.ClockSetting;
import io.skep.domain.engine.admin.notification.NotificationProgress;
import io.skep.domain.engine.admin.purge.PurgeCommand.SentUpTo;
import io.skep.domain.engine.admin.savedview.SavedView;
import io.skep.domain.engine.operation.batch.NextJob;
import io.skep.domain.engine.operation.batch.UpdatedScope;
import io.skep.domain.engine.operation.dryrun.Effect;
import io.skep.domain.engine.operation.dryrun.InstanceFate;
import io.skep.domain.engine.operation.transfer.Finding;
import io.skep.domain.engine.operation.transfer.ImportStatus;
import io.skep.domain.engine.operation.transfer.NewKey;
import io.skep.domain.engine.process.decision.DecisionResult;
import io.skep.domain.engine.process.deployment.DeployedProcess;
import io.skep.domain.engine.process.deployment.DeployedResource;
import io.skep.domain.engine.process.deployment.rollout.ReleaseNotice;
import io.skep.domain.engine.process.job.ActivatedJob;
import io.skep.domain.engine.process.usertask.listener.GlobalListener;
import io.skep.domain.json.JsonObject;
import io.skep.domain.protocol.PartitionResponse;
import java.util.List;

/// What the sender of a command is told. Its records change by the rule of
/// [io.skep.domain.encoding.RecordForm], and their names do not change.
public sealed interface Answer extends PartitionResponse
    permits Rejection,
        Answer.Done,
        Answer.ResourcesDeployed,
        Answer.InstanceCreated,
        Answer.InstanceCompleted,
        Answer.AlreadyRestarted,
        Answer.ChangeTried,
        Answer.VariableUpdateTried,
        Answer.DecisionEvaluated,
        Answer.ExpressionEvaluated,
        Answer.ClusterVariableDescribed,
        Answer.ConditionsEvaluated,
        Answer.JobsActivated,
        Answer.ResourcesNeeded,
        Answer.Redirected,
        Answer.NumberRefused,
        Answer.SignalTakers,
        Answer.MessageTaken,
        Answer.MessagesReceived,
        Answer.MessagesReceivedSince,
        Answer.BackupMarked,
        Answer.ClusterIdentified,
        Answer.ClockRead,
        Answer.NotificationProgressRead,
        Answer.TimeReset,
        Answer.Purged,
        Answer.KeyReserved,
        Answer.KeyInUse,
        Answer.CallResponse,
        Answer.UploadOpened,
        Answer.SavedViewChanged,
        Answer.InstanceImported,
        Answer.ImportForwarded,
        Answer.GlobalListenersRead {

  /// As bytes, between members.
  SealedForm<Answer> FORM = SealedForm.of(Answer.class);

  /// It is done.
  ///
  /// @param key of the record that did it; what SetVariables answers with
  record Done(long key) implements Answer {}

  /// @param processes without the content of their files
  /// @param resources likewise
  /// @param isStaged whether the versions are withheld. Staging the default's files stages nothing
  /// @param notices empty unless the command has asked for them
  record ResourcesDeployed(
      long deploymentKey,
      List<DeployedProcess> processes,
      String tenantId,
      List<DeployedResource> resources,
      boolean isStaged,
      List<ReleaseNotice> notices)
      implements Answer {
    /// The answer to a deployment that has staged nothing.
    public ResourcesDeployed(
        long deploymentKey,
        List<DeployedProcess> processes,
        String tenantId,
        List<DeployedResource> resources) {
      this(deploymentKey, processes, tenantId, resources, false, List.of());
    }
  }

  record InstanceCreated(
      long processDefinitionKey,
      String bpmnProcessId,
      int version,
      long processInstanceKey,
      String tenantId,
      List<String> tags,
      String businessId)
      implements Answer {

    /// Whether it has what most instances lack.
    public boolean isDetailed() {
      return !tags.isEmpty() || !businessId.isEmpty();
    }
  }

  record InstanceCompleted(InstanceCreated instance, JsonObject variables) implements Answer {}

  /// Nothing was done, because the ended instance was restarted before.
  ///
  /// @param processInstanceKey of the instance that the latest restart created
  record AlreadyRestarted(long processInstanceKey) implements Answer {}

  /// What a migration or a modification would do.
  ///
  /// @param effects in their order, the first
  ///   [io.skep.domain.engine.operation.dryrun.Effects#MAX_LISTED]
  /// @param omittedEffects how many more there are
  /// @param newIncidents how many incidents would be there that are not now, listed or not
  /// @param isUnfinished whether more steps would follow than one turn takes; they were not tried
  record ChangeTried(
      long processInstanceKey,
      InstanceFate fate,
      List<Effect> effects,
      int omittedEffects,
      int newIncidents,
      boolean isUnfinished)
      implements Answer {}

  /// What a batch would do to a variable for one incident. Long texts are cut, and end with `…`.
  ///
  /// @param failure why the item would fail; if empty, the variable would be set
  /// @param scope where it would be set; may be `null` after a failure
  /// @param oldValue JSON text; empty if the scope has no such variable
  /// @param newValue JSON text
  /// @param warnings of the evaluation and the retry, or the details of the failure
  /// @param job what a worker would receive; `null` if there is no job, or the sender did not ask
  record VariableUpdateTried(
      String failure,
      UpdatedScope scope,
      String scopeElementId,
      String oldValue,
      String newValue,
      List<String> warnings,
      NextJob job)
      implements Answer {}

  record DecisionEvaluated(DecisionResult result) implements Answer {}

  /// @param result canonical JSON text
  /// @param warnings what was taken for null, for the person who asked
  /// @param secretNames of the secrets whose references the result has, sorted
  record ExpressionEvaluated(byte[] result, List<String> warnings, List<String> secretNames)
      implements Answer {

    /// A result without secrets.
    public ExpressionEvaluated(byte[] result, List<String> warnings) {
      this(result, warnings, List.of());
    }
  }

  /// In place of [Done]: a cluster variable was set that holds secrets or has metadata.
  record ClusterVariableDescribed(boolean holdsSecrets, JsonObject metadata) implements Answer {}

  /// @param key of the evaluation
  /// @param instances those that were started
  record ConditionsEvaluated(long key, List<InstanceCreated> instances, String tenantId)
      implements Answer {}

  /// @param truncated whether there are more, because the answer would have grown too large or the
  ///   turn too long; they are there to be asked for at once, even if there are none in the answer
  record JobsActivated(List<ActivatedJob> jobs, boolean truncated) implements Answer {}

  /// Nothing was done or recorded: the command came with partial permissions, and is to be sent
  /// again with those on these resources. Gateways do that; clients never get it.
  record ResourcesNeeded(List<String> resourceIds) implements Answer {}

  /// Nothing was done: the command is to be sent to a partition, a little later if that is the one
  /// that answers. Gateways do that; clients never get it.
  record Redirected(int partitionId) implements Answer {}

  /// Nothing was done now, because of the command's number: it was used before, or it is too old.
  /// Gateways handle this; clients never get it.
  record NumberRefused() implements Answer {}

  /// Who would take a signal on one partition, by BPMN process id.
  ///
  /// @param waiting processes of which instances listen
  /// @param started processes that it would start
  /// @param afterKey behind which the next list begins; 0 if this is the last
  record SignalTakers(List<String> waiting, List<String> started, long afterKey)
      implements Answer {}

  /// @param processInstanceKey of the first that has taken the message
  record MessageTaken(long messageKey, long processInstanceKey, String tenantId)
      implements Answer {}

  /// @param upToNumber the highest number that was received without a gap
  record MessagesReceived(long upToNumber) implements Answer {}

  /// As [MessagesReceived], of a partition that has marked a backup.
  ///
  /// @param backupId of the last backup that it has marked, 1 or more
  record MessagesReceivedSince(long upToNumber, long backupId) implements Answer {}

  /// @param backupId of the last backup that the partition has marked, 1 or more
  /// @param isNew whether it was this command that marked it
  record BackupMarked(long backupId, boolean isNew) implements Answer {}

  /// The identity that the cluster's backups carry.
  record ClusterIdentified(ClusterIdentity identity) implements Answer {}

  /// @param nowMs the time of processes, epoch milliseconds
  record ClockRead(ClockSetting setting, long nowMs) implements Answer {}

  /// @param timeMs of the command's log entry, epoch milliseconds. The test clock does not move it
  /// @param progress empty on all partitions but the first
  record NotificationProgressRead(long timeMs, NotificationProgress progress) implements Answer {}

  /// The time of a partition before and after a reset, epoch milliseconds.
  record TimeReset(long beforeMs, long nowMs) implements Answer {}

  /// @param name see [io.skep.domain.engine.admin.document.Content#name]
  /// @param roomBytes how much the limit on all documents has left
  record UploadOpened(String name, long roomBytes) implements Answer {}

  /// The idempotency key belongs to the request, which is to run. Clients never get it.
  record KeyReserved() implements Answer {}

  /// @param view as it is now, or as it was before its deletion
  record SavedViewChanged(SavedView view) implements Answer {}

  /// The first request with the idempotency key has no response yet. Gateways ask again; clients
  /// never get it.
  record KeyInUse() implements Answer {}

  /// The stored response to a call of several steps, as its API has sent it.
  ///
  /// @param contentType empty if there is no body
  record CallResponse(int status, String contentType, byte[] body) implements Answer {}

  /// @param wasEmpty whether there was nothing to be purged
  /// @param sent the last messages to other partitions from before
  record Purged(boolean wasEmpty, List<SentUpTo> sent) implements Answer {}

  /// @param listeners those that were asked for, or the one that has changed
  record GlobalListenersRead(List<GlobalListener> listeners) implements Answer {}

  /// The result of an import.
  ///
  /// @param processInstanceKey 0 unless it is installed
  /// @param keys for the ids of its source
  record InstanceImported(
      ImportStatus status,
      long processInstanceKey,
      List<NewKey> keys,
      List<Finding> workedOut,
      List<Finding> faults)
      implements Answer {}

  /// An import goes on at another partition. Gateways see to that; clients never get it.
  ///
  /// @param hasBusinessId whether the instance's business id is reserved for it
  record ImportForwarded(int partitionId, boolean hasBusinessId) implements Answer {}
}
