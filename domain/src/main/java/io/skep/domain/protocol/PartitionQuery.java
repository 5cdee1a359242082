package io.skep.domain.protocol;

import io.skep.domain.cluster.Destination;
import io.skep.domain.cluster.Routing;
import io.skep.domain.directory.DirectoryCursor;
import io.skep.domain.engine.admin.directory.DirectoryCommand;
import io.skep.domain.engine.admin.document.Document;
import io.skep.domain.engine.admin.erasure.StateSearch;
import io.skep.domain.engine.admin.savedview.SavedViewCommand;
import io.skep.domain.engine.admin.savedview.ViewSelection;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A query that a replica answers from its history or from what it knows of the cluster.
public sealed interface PartitionQuery extends PartitionRequest {

  int partitionId();

  @Override
  default Destination destination() {
    return new Destination.Fixed(partitionId());
  }

  /// Runs or cancels a search. Answered with [QueryResult.HistoryRead], which holds what was found.
  ///
  /// @param query see [io.skep.domain.search.QueryForm]
  @SuppressWarnings("ArrayRecordComponent") // nobody compares them
  record QueryHistory(int partitionId, byte[] query) implements PartitionQuery {}

  /// Long-polls for changes of process instances. Answered with [io.skep.domain.search.Changes],
  /// after a few seconds even if nothing has changed.
  ///
  /// @param after the position up to which the caller knows the changes; -1 in the first request
  record AwaitChanges(int partitionId, long after) implements PartitionQuery {}

  /// Asks for the status of a replica's history. Answered with
  /// [io.skep.domain.protocol.QueryResult.HistoryStatus].
  ///
  /// @param isOfPeer whether another replica asks: followers answer it too, with gaps of any age
  record ReadHistoryStatus(int partitionId, boolean isOfPeer) implements PartitionQuery {}

  /// Asks a leader which instances its history lacks in a period. Answered with
  /// [QueryResult.HistoryLossesRead]. A broker that is too old for it refuses it as malformed.
  ///
  /// @param fromMs inclusive, in epoch milliseconds
  /// @param toMs exclusive
  /// @param tenantIds whose deletions count; empty for all
  /// @param processIds whose deletions count; empty for all
  record ReadHistoryLosses(
      int partitionId, long fromMs, long toMs, List<String> tenantIds, List<String> processIds)
      implements PartitionQuery {}

  /// Asks for a broker's status, regardless of its partitions. The caller chooses the broker.
  /// Answered with [io.skep.domain.protocol.QueryResult.BrokerReport].
  record ReadBrokerReport() implements PartitionQuery {
    @Override
    public int partitionId() {
      return Routing.DEPLOYMENT_PARTITION;
    }
  }

  /// Reports a gateway's job pollers to the leader of the first partition, replacing its previous
  /// report. Answered with [io.skep.domain.protocol.QueryResult.PollersKnown].
  ///
  /// @param gatewayId constant while the gateway's process runs
  /// @param isCut whether there are more pollers than the gateway tracks
  /// @param isAsking whether the answer should list the pollers of all gateways; otherwise it lists
  ///   none
  /// @param tenantIds whose pollers the answer should list; empty for all
  record ReportPollers(
      long gatewayId, List<Poller> pollers, boolean isCut, boolean isAsking, List<String> tenantIds)
      implements PartitionQuery {
    @Override
    public int partitionId() {
      return Routing.DEPLOYMENT_PARTITION;
    }
  }

  /// Asks what a copy of the directory lacks. Answered with [QueryResult.DirectoryUpdated], and
  /// only by a leader whom a quorum confirms.
  ///
  /// @param loadedUpTo see [io.skep.domain.directory.DirectoryUpdate#loadedUpTo]
  record FetchDirectoryUpdate(long knownVersion, @Nullable DirectoryCursor loadedUpTo)
      implements PartitionQuery {
    @Override
    public int partitionId() {
      return DirectoryCommand.PARTITION;
    }
  }

  /// Asks for the file of a process definition whose job was just handed out. Answered with
  /// [QueryResult.DefinitionRead]. A broker that is too old for it refuses it as malformed.
  record ReadDefinition(int partitionId, long processDefinitionKey) implements PartitionQuery {}

  /// Asks which tenants have jobs of some types to hand out. Answered with
  /// [QueryResult.JobTenantsFound]. A broker that is too old for it refuses it as malformed.
  record FindJobTenants(int partitionId, List<String> types) implements PartitionQuery {}

  /// Asks for the settings of job types and processes, and for the partition's job usage. Answered
  /// with [QueryResult.JobTypesRead]. A broker that is too old for it refuses it as malformed.
  record ReadJobTypes(int partitionId) implements PartitionQuery {}

  /// Asks the leader of the first partition for the cluster's layout. Answered with
  /// [io.skep.domain.protocol.QueryResult.LayoutRead].
  record ReadLayout() implements PartitionQuery {
    @Override
    public int partitionId() {
      return Routing.DEPLOYMENT_PARTITION;
    }
  }

  /// Asks for the versions of processes that have inbound connectors, with every deployment and
  /// deletion that was acknowledged before. Answered with [QueryResult.InboundFetched]. A broker
  /// that is too old for it refuses it as malformed.
  ///
  /// @param knownFingerprint of the asker's copy; 0 if it has none
  /// @param afterKey behind which the page begins; 0 for the first page
  record FetchInbound(long knownFingerprint, long afterKey) implements PartitionQuery {
    @Override
    public int partitionId() {
      return Routing.DEPLOYMENT_PARTITION;
    }
  }

  /// Asks which of some process definitions have running instances on a partition. Answered with
  /// [QueryResult.RunningFound].
  record FindRunning(int partitionId, List<Long> definitionKeys) implements PartitionQuery {}

  /// Asks for a running root instance in the format of imports. Answered with
  /// [QueryResult.InstanceExported]. A broker that is too old for it refuses it as malformed.
  ///
  /// @param source what the result calls this cluster
  record ExportInstance(long processInstanceKey, String source) implements PartitionQuery {
    @Override
    public int partitionId() {
      return Routing.ofKey(processInstanceKey);
    }
  }

  /// Asks a broker for its time. The caller chooses the broker. Answered with
  /// [QueryResult.BrokerTime]. A broker that is too old for it refuses it as malformed.
  record ReadBrokerTime() implements PartitionQuery {
    @Override
    public int partitionId() {
      return Routing.DEPLOYMENT_PARTITION;
    }
  }

  /// Searches one page of the state for an erasure. Answered with [QueryResult.ValuesFound]. A
  /// broker that is too old for it refuses it as malformed.
  ///
  /// @param tenantIds of the caller; empty for all
  record FindValues(
      int partitionId, List<String> values, List<String> tenantIds, StateSearch.Cursor from)
      implements PartitionQuery {
    @Override
    public String toString() {
      return "FindValues on partition " + partitionId;
    }
  }

  /// Searches one page of the stored responses, see [StateSearch#responses]. Answered with
  /// [QueryResult.ValuesFound]. A broker that is too old for it refuses it as malformed.
  record FindResponses(
      int partitionId,
      List<String> values,
      List<String> ids,
      List<String> tenantIds,
      StateSearch.Cursor from)
      implements PartitionQuery {
    @Override
    public String toString() {
      return "FindResponses on partition " + partitionId;
    }
  }

  /// Asks for one page of saved views. Answered with [QueryResult.SavedViewsListed]. A broker that
  /// is too old for it refuses it as malformed.
  ///
  /// @param afterKey the last key of the previous page; 0 for the first page
  record ListSavedViews(ViewSelection selection, long afterKey) implements PartitionQuery {
    @Override
    public int partitionId() {
      return SavedViewCommand.PARTITION;
    }
  }

  /// Asks for releases and staging policies. Answered with [QueryResult.ReleasesRead].
  ///
  /// @param tenantIds of the list; empty for all tenants
  /// @param deploymentKey -1 for the list and the policies
  record ReadReleases(List<String> tenantIds, long deploymentKey) implements PartitionQuery {
    @Override
    public int partitionId() {
      return Routing.DEPLOYMENT_PARTITION;
    }
  }

  /// Asks for the withheld versions and rollouts. Answered with [QueryResult.RolloutsRead]. A
  /// broker that is too old for it refuses it as malformed.
  ///
  /// @param tenantIds empty for all tenants; exactly one with a process ID
  /// @param bpmnProcessId empty for all processes that have a withheld version or a rollout
  /// @param knowsReleases always `true`, because a broker of 0.6 leaves releases out otherwise
  record ReadRollouts(List<String> tenantIds, String bpmnProcessId, boolean knowsReleases)
      implements PartitionQuery {
    @Override
    public int partitionId() {
      return Routing.DEPLOYMENT_PARTITION;
    }
  }

  /// Asks for the rules of the versions that have stored none. Answered with
  /// [QueryResult.UpgradeOriginRead]. A broker that is too old for it refuses it as malformed.
  record ReadUpgradeOrigin(int partitionId) implements PartitionQuery {}

  /// Asks what each process takes of a partition, and which are held or paused. The leader answers
  /// with [QueryResult.ProcessUsageRead], also while its engine is busy. A broker that is too old
  /// for it refuses it as malformed.
  ///
  /// @param tenantIds whose figures are wanted; empty for all tenants
  /// @param withFigures whether any figures are wanted
  record ReadProcessUsage(int partitionId, List<String> tenantIds, boolean withFigures)
      implements PartitionQuery {}

  /// Asks whether the engine has yet to continue some instances, or to deliver some messages or
  /// signals. Answered with [QueryResult.PendingStepsFound]. A broker that is too old for it
  /// refuses it as malformed.
  ///
  /// @param tenantIds of the caller; empty for all
  record FindPendingSteps(
      int partitionId, List<Long> processInstanceKeys, List<Long> eventKeys, List<String> tenantIds)
      implements PartitionQuery {}

  /// Asks for one page of documents, see [StateSearch#documents]. Answered with
  /// [QueryResult.DocumentsListed]. A broker that is too old for it refuses it as malformed.
  record ListDocuments(String afterId, List<String> tenantIds) implements PartitionQuery {
    @Override
    public int partitionId() {
      return Document.PARTITION;
    }
  }
}
