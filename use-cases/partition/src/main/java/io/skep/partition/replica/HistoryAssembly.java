package io.skep.partition.replica;

import io.skep.partition.history.ChangeFeed;
import io.skep.partition.history.ClockMoves;
import io.skep.partition.history.HistoryCopyServer;
import io.skep.partition.history.HistoryExpiryTrigger;
import io.skep.partition.history.HistoryPublisher;
import io.skep.partition.history.HistoryQueries;
import io.skep.partition.history.ReplicaHistory;
import io.skep.partition.state.EngineTurns;
import io.skep.partition.state.PartitionOrigin;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/// Builds the parts of a replica that write and serve its history, and the status that depends on
/// it.
final class HistoryAssembly {
  final ReplicaHistory own;
  final ReplicaStatus status;
  final HistoryPublisher publisher;
  final ClockMoves clockMoves = new ClockMoves();
  final HistoryExpiryTrigger expiries;
  final HistoryCopyServer copies;
  final ChangeFeed changes;
  final HistoryQueries queries;

  HistoryAssembly(
      PartitionOrigin origin,
      PartitionEnvironment env,
      LogAssembly log,
      EngineTurns turns,
      @Nullable Runnable replay) {
    int id = origin.partitionId();
    int self = env.settings().nodeId();
    var clock = env.clock();
    var scheduler = env.scheduler();
    own =
        new ReplicaHistory(
            origin,
            self,
            clock,
            scheduler,
            env.membership(),
            env.brokers(),
            env.feed(),
            env.log(),
            turns,
            env.heap().maxBytes(),
            this::publishStatus,
            replay);
    status =
        new ReplicaStatus(id, self, env.membership(), env.metrics(), env.disk(), clock, own::state);
    publisher = new HistoryPublisher(id, env.feed(), env.heap(), turns, log.withheld, own);
    LongSupplier position = () -> log.progress.position;
    expiries =
        new HistoryExpiryTrigger(
            id,
            scheduler,
            env.log(),
            env.retention(),
            log.commands::propose,
            position,
            log.time::retentionMs,
            clockMoves,
            () -> own.isReady() || !env.feed().isOpen());
    copies =
        new HistoryCopyServer(clock, scheduler, env.transfers(), env.feed(), log.sequencer, own);
    changes = new ChangeFeed(id, clock, scheduler, turns, log.withheld, log.sequencer::notLeader);
    queries =
        new HistoryQueries(
            id, clock, scheduler, env.log(), env.history(), log.sequencer, own, position);
  }

  private void publishStatus() {
    status.publishAgain();
  }
}
