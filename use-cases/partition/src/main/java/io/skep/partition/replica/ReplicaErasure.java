package io.skep.partition.replica;

import io.skep.domain.engine.State;
import io.skep.domain.engine.admin.erasure.ErasureMark;
import io.skep.domain.engine.operation.batch.BatchType;
import io.skep.domain.protocol.ErasureReport;
import io.skep.partition.leader.LogPadding;
import io.skep.port.out.Clock;
import io.skep.port.out.PartitionLog;
import io.skep.port.out.RecordSink;
import io.skep.port.out.history.HistoryFeed;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Tracks a partition's last erasure of personal data, and reports which of this replica's files
/// (log, state, records, history) may still contain the erased data.
final class ReplicaErasure {
  private final int partitionId;
  private final Clock clock;
  private final RecordSink records;
  private final HistoryFeed history;
  private final LogPadding padding;
  private volatile ErasureMark scrub = ErasureMark.NONE;
  private volatile boolean isDeleting;

  /// The history contains all deletions once it is written up to this position.
  private volatile long deletedAt;

  /// The position of the last erasure that is known to be complete. Later deletions do not affect
  /// it.
  private volatile long donePosition;

  private volatile long doneAtMs;

  ReplicaErasure(
      int partitionId, Clock clock, RecordSink records, HistoryFeed history, LogPadding padding) {
    this.partitionId = partitionId;
    this.clock = clock;
    this.records = records;
    this.history = history;
    this.padding = padding;
  }

  /// Called with the engine's lock held, after an entry was applied or the state was restored.
  @SuppressWarnings("ReferenceEquality") // The state has another object after each change.
  void follow(State state, long position) {
    ErasureMark last = state.scrubs().last();
    if (last.position() > donePosition) {
      boolean wasDeleting = isDeleting;
      boolean deletes =
          state.batches().hasAny(BatchType.DELETE_PROCESS_INSTANCE)
              || state.batches().hasAny(BatchType.DELETE_DECISION_INSTANCE);
      if (wasDeleting || last.position() != scrub.position()) deletedAt = position;
      isDeleting = deletes;
    }
    if (last == scrub) return;
    scrub = last;
    padding.changed(last);
  }

  /// See [io.skep.port.out.Replica#erasedIndex].
  long logIndex() {
    return scrub.logIndex();
  }

  /// Reports the progress of the last erasure. Thread-safe; lists directories until it is complete.
  ///
  /// @return `null` if the partition has seen no erasure
  @Nullable ErasureReport report(PartitionLog log) {
    ErasureMark last = scrub;
    if (!last.isOrdered()) return null;
    List<String> left = last.position() == donePosition ? List.of() : left(last, log);
    if (left.isEmpty() && last.position() != donePosition) {
      doneAtMs = clock.nowMs();
      donePosition = last.position();
    }
    return new ErasureReport(last.position(), last.atMs(), left, left.isEmpty() ? doneAtMs : 0);
  }

  private List<String> left(ErasureMark last, PartitionLog log) {
    var left = new ArrayList<String>();
    if (log.keepsErased()) left.add("files of the log and the state");
    if (records.keepsBefore(partitionId, last.position()))
      left.add(
          records.isOpen()
              ? "records that an exporter has not acknowledged"
              : "records of exporters that are no longer configured: delete the directory 'records'");
    if (isDeleting) left.add("the history: a batch operation that deletes instances has not ended");
    else left.addAll(history.keptDeleted(partitionId, deletedAt));
    return List.copyOf(left);
  }
}
