package io.skep.partition.replica;

import io.skep.domain.engine.State;
import io.skep.domain.engine.admin.document.Document;
import io.skep.domain.engine.process.deployment.UpgradeOrigin;
import io.skep.domain.engine.process.queue.PendingWork;
import io.skep.domain.protocol.ManageBackups;
import io.skep.domain.protocol.PartitionQuery.AwaitChanges;
import io.skep.domain.protocol.PartitionQuery.ExportInstance;
import io.skep.domain.protocol.PartitionQuery.FetchDirectoryUpdate;
import io.skep.domain.protocol.PartitionQuery.FetchInbound;
import io.skep.domain.protocol.PartitionQuery.FindJobTenants;
import io.skep.domain.protocol.PartitionQuery.FindPendingSteps;
import io.skep.domain.protocol.PartitionQuery.FindResponses;
import io.skep.domain.protocol.PartitionQuery.FindRunning;
import io.skep.domain.protocol.PartitionQuery.FindValues;
import io.skep.domain.protocol.PartitionQuery.ListDocuments;
import io.skep.domain.protocol.PartitionQuery.ListSavedViews;
import io.skep.domain.protocol.PartitionQuery.QueryHistory;
import io.skep.domain.protocol.PartitionQuery.ReadDefinition;
import io.skep.domain.protocol.PartitionQuery.ReadHistoryLosses;
import io.skep.domain.protocol.PartitionQuery.ReadHistoryStatus;
import io.skep.domain.protocol.PartitionQuery.ReadJobTypes;
import io.skep.domain.protocol.PartitionQuery.ReadLayout;
import io.skep.domain.protocol.PartitionQuery.ReadProcessUsage;
import io.skep.domain.protocol.PartitionQuery.ReadReleases;
import io.skep.domain.protocol.PartitionQuery.ReadRollouts;
import io.skep.domain.protocol.PartitionQuery.ReadUpgradeOrigin;
import io.skep.domain.protocol.PartitionQuery.ReportPollers;
import io.skep.domain.protocol.PeerCall.CopyHistory;
import io.skep.domain.protocol.PeerCall.ReadRecords;
import io.skep.domain.protocol.QueryResult.PendingStepsFound;
import io.skep.domain.protocol.QueryResult.SavedViewsListed;
import io.skep.domain.protocol.QueryResult.UpgradeOriginRead;
import io.skep.domain.protocol.RecordErasure;
import io.skep.partition.backup.BackupRequests;
import io.skep.partition.document.ReplicaDocuments;
import io.skep.partition.jobs.WorkerQueries;
import io.skep.partition.state.EngineTurns;
import io.skep.partition.state.PartitionOrigin;
import io.skep.partition.usage.UsageQueries;
import io.skep.port.out.Reply;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Builds one replica from the assemblies of its parts. Nothing is started here.
final class ReplicaAssembly {
  final LogAssembly log;
  final EngineTurns turns;
  final HistoryAssembly history;

  /// `null` on a partition without documents.
  final @Nullable ReplicaDocuments documents;

  final LeaderAssembly leader;
  final ReplicaErasure erasure;
  final RequestHandlers handlers;
  final Intake intake;

  /// Builds all parts.
  ///
  /// @param replay replaces the replica with one that starts from the last checkpoint; `null` if
  ///   the log cannot be run again
  ReplicaAssembly(PartitionOrigin origin, PartitionEnvironment env, @Nullable Runnable replay) {
    int id = origin.partitionId();
    var clock = env.clock();
    log = new LogAssembly(id, env, this::hasTestClock);
    turns =
        new EngineTurns(
            origin, env.settings(), env.reader(), clock, env.metrics(), env.records(), env.heap());
    history = new HistoryAssembly(origin, env, log, turns, replay);
    documents = id == Document.PARTITION && env.documents().isPresent() ? documents(env) : null;
    leader = new LeaderAssembly(origin, env, log, turns, history, documents);
    erasure = new ReplicaErasure(id, clock, env.records(), env.feed(), leader.padding);
    handlers = handlers(id, env);
    var capacity =
        new Capacity(
            id,
            env.disk(),
            env.heap(),
            turns.large(),
            leader.deferred,
            leader.mail,
            leader.holder,
            leader.safeMode);
    intake =
        new Intake(
            id,
            env.codec(),
            clock,
            env.metrics(),
            env.log(),
            log.sequencer,
            leader.jobs,
            capacity,
            new LargeCancellations(id, clock, env.scheduler(), turns::isOverfull),
            handlers,
            history.queries);
  }

  private boolean hasTestClock() {
    return turns.read(engine -> engine.state().clock().isMoved());
  }

  private ReplicaDocuments documents(PartitionEnvironment env) {
    return new ReplicaDocuments(
            env.documents().orElseThrow(),
            env.settings().nodeId(),
            env.clock(),
            env.scheduler(),
            env.membership(),
            env.brokers(),
            env.log(),
            turns,
            log.sequencer,
            log.commands)
        .register();
  }

  private RequestHandlers handlers(int id, PartitionEnvironment env) {
    var backups = new BackupRequests(env.backupCalls());
    var searches = new StateSearches(env.feed());
    var all = new RequestHandlers(id, log.sequencer, new StateReads(id, turns, env.scheduler()));
    var rollouts = new RolloutReads(all, log.clock, env.scheduler());
    return all.on(ManageBackups.class, backups::answer)
        .on(RecordErasure.class, backups::recordErasure)
        .fromConfirmedState(FindResponses.class, searches::findResponses)
        .fromConfirmedState(FindValues.class, searches::findValues)
        .fromConfirmedState(ListDocuments.class, searches::listDocuments)
        .fromConfirmedState(
            ListSavedViews.class,
            (query, state) ->
                new SavedViewsListed(state.savedViews().page(query.selection(), query.afterKey())))
        .on(ReadRollouts.class, rollouts::readRollouts)
        .on(ReadReleases.class, rollouts::readReleases)
        .fromConfirmedState(FindPendingSteps.class, ReplicaAssembly::findPendingSteps)
        .fromState(ReadUpgradeOrigin.class, (_, state) -> upgradeOrigin(state))
        .onLeader(ReadProcessUsage.class, (query, to) -> to.onReply(usage(query)))
        .on(CopyHistory.class, history.copies::give)
        .on(ReadHistoryStatus.class, history.copies::tell)
        .onLeader(ReadHistoryLosses.class, history.copies::losses)
        .on(QueryHistory.class, history.queries::answer)
        .onLeader(AwaitChanges.class, history.changes::answer)
        .on(ReadRecords.class, new RecordReads(id, env.records(), log.sequencer)::answer)
        .on(FetchDirectoryUpdate.class, leader.directory::update)
        .on(FetchInbound.class, leader.inbound::answer)
        .on(FindRunning.class, leader.inbound::answer)
        .fromConfirmedState(ExportInstance.class, new InstanceExports(log.sequencer)::answer)
        .fromState(ReadDefinition.class, WorkerQueries::answer)
        .fromState(FindJobTenants.class, WorkerQueries::answer)
        .fromState(
            ReadJobTypes.class, (_, state) -> WorkerQueries.jobTypes(state, env.clock().nowMs()))
        // The broker answers these itself if it leads the partition.
        .on(ReadLayout.class, (_, listener) -> listener.onReply(log.sequencer.notLeader()))
        .on(ReportPollers.class, (_, listener) -> listener.onReply(log.sequencer.notLeader()));
  }

  private Reply usage(ReadProcessUsage query) {
    return new Reply.Answered(UsageQueries.answer(query, leader.usage, leader.holder.holds()));
  }

  /// A partition records its origin only with its first command after the upgrade.
  private static UpgradeOriginRead upgradeOrigin(State state) {
    var pending = UpgradeOrigin.report(state.logicVersion());
    return new UpgradeOriginRead(
        pending == null ? UpgradeOrigin.of(state).rules() : pending.origin());
  }

  private static PendingStepsFound findPendingSteps(FindPendingSteps query, State state) {
    return new PendingStepsFound(
        PendingWork.delivers(Set.copyOf(query.eventKeys()), state)
            || query.processInstanceKeys().stream()
                .anyMatch(key -> PendingWork.hasSteps(key, query.tenantIds(), state)));
  }
}
