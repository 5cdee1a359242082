package io.skep.partition.history;

import static io.skep.domain.search.HistoryState.DISABLED;
import static io.skep.domain.search.HistoryState.OPENING;
import static io.skep.domain.search.HistoryState.READY;
import static io.skep.domain.search.HistoryState.REBUILDING;

import io.skep.domain.protocol.QueryResult.HistoryStatus;
import io.skep.domain.search.HistoryState;
import io.skep.partition.history.HistoryBacklog.Turn;
import io.skep.partition.history.HistoryRecovery.Start;
import io.skep.partition.state.EngineTurns;
import io.skep.partition.state.PartitionOrigin;
import io.skep.port.out.BrokerClient;
import io.skep.port.out.Clock;
import io.skep.port.out.Membership;
import io.skep.port.out.OperatorLog;
import io.skep.port.out.Scheduler;
import io.skep.port.out.history.HistoryFeed;
import jakarta.inject.Provider;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The history of one replica: accepts the partition's committed turns, and reports whether the
/// history is complete. [HistoryFeeder] passes the turns to the store, and [HistoryRecovery]
/// fetches what the store lacks. Both run under the lock of this object.
///
/// Thread-safe, and never blocks.
public final class ReplicaHistory {
  /// Memory for backlogs, which all partitions share.
  private static final long BACKLOG_BYTES = 16 << 20;

  /// Backlogs get less of a small heap, because a start fills them while the log is on the heap
  /// too.
  private static final int PART_OF_HEAP = 16;

  private final int partitionId;
  private final long base;
  private final HistoryFeed feed;
  private final EngineTurns turns;
  private final HistoryPeers peers;
  private final HistoryBacklog backlog;
  private final HistoryFeeder feeder;
  private final HistoryRecovery recovery;

  private volatile boolean isStarted;
  private boolean isClosed;

  /// @param heapBytes how large this broker's heap may grow
  /// @param changed called on the scheduler's thread when searches begin or cease to be refused
  /// @param replay closes and opens the partition soon, so that the log behind the last checkpoint
  ///   is run again; `null` if it keeps none
  public ReplicaHistory(
      PartitionOrigin origin,
      int self,
      Clock clock,
      Scheduler scheduler,
      Membership membership,
      Provider<BrokerClient> brokers,
      HistoryFeed feed,
      OperatorLog operatorLog,
      EngineTurns turns,
      long heapBytes,
      Runnable changed,
      Runnable replay) {
    this.partitionId = origin.partitionId();
    this.base = origin.base();
    this.feed = feed;
    this.turns = turns;
    peers = new HistoryPeers(partitionId, self, clock, scheduler, membership, brokers);
    var notices = new HistoryLogMessages(partitionId, clock, operatorLog);
    long backlogBytes = Math.min(BACKLOG_BYTES, heapBytes / PART_OF_HEAP);
    backlog = new HistoryBacklog(backlogBytes / Math.max(partitionId, origin.messagePartitions()));
    feeder =
        new HistoryFeeder(this, partitionId, scheduler, feed, backlog, () -> state() == REBUILDING);
    recovery =
        new HistoryRecovery(
            this, origin, self, scheduler, feed, turns, feeder, peers, notices, changed, replay);
  }

  /// See [HistoryPeers#follow].
  public void follow(List<Integer> holders) {
    peers.follow(holders);
  }

  /// Starts the history at the first entry of the log, unless the partition was [#restored].
  public void open() {
    if (!isStarted) startAfter(base, null);
  }

  /// Starts the history at a checkpoint: the replica's own, or one that the leader has sent.
  public void restored() {
    Start now = Start.now(turns);
    startAfter(now.position(), now);
  }

  private synchronized void startAfter(long after, @Nullable Start from) {
    if (state() == DISABLED || isClosed || (isStarted && from == null)) return;
    isStarted = true;
    recovery.startAfter(after, from);
  }

  /// Takes a turn that is committed.
  ///
  /// @return whether the caller should wait for the store
  synchronized boolean accept(Turn turn) {
    open();
    if (isClosed || turn.position() <= feeder.position()) return false;
    return feeder.accept(turn) || (state() == OPENING && backlog.isFull() && !backlog.isCut());
  }

  /// How many turns are kept in memory for the store.
  synchronized int backlogSize() {
    return backlog.size();
  }

  /// Called just before a checkpoint is stored.
  ///
  /// @param isSecured whether the store has written all turns up to the checkpoint
  synchronized void checkpointed(long at, boolean isSecured) {
    recovery.checkpointed(at, isSecured);
  }

  public HistoryState state() {
    return recovery.state();
  }

  /// The position of the last committed turn.
  synchronized long position() {
    return feeder.position();
  }

  /// Whether the history can answer searches.
  public boolean isReady() {
    return state() == READY;
  }

  synchronized HistoryStatus status() {
    return recovery.status();
  }

  /// See [HistoryFeed#copy].
  synchronized HistoryFeed.Copy copy() {
    if (isReady()) return feed.copy(partitionId);
    String reason = HistoryLogMessages.unavailable(status());
    return _ -> {
      throw new IOException(reason);
    };
  }

  public synchronized void close() {
    isClosed = true;
    recovery.abandon();
  }
}
