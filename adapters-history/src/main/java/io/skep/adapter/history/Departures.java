package io.skep.adapter.history;

import io.skep.adapter.history.postgres.LocalRows;
import io.skep.adapter.history.postgres.PostgresHistory;
import io.skep.adapter.history.store.Leaving;
import io.skep.adapter.history.store.Removal;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/// Has process instances that need not be kept in the files of a partition leave for PostgreSQL:
/// they are deleted here once they are there. Of the thread that writes the files, which waits for
/// nothing of this.
final class Departures {
  /// So many instances are moved in one transaction, and as many deleted.
  private static final int MOVED_AT_ONCE = 2_000;

  private final int partitionId;
  private final PostgresHistory postgres;
  private final LocalRows local;
  private final Runnable wake;

  /// What is on its way, if `done` is not `null`.
  private Leaving leaving;

  private List<Removal> removals;
  private CompletableFuture<Void> done;

  /// @param local reads the files
  /// @param wake has the writing thread call [#step] soon
  Departures(int partitionId, PostgresHistory postgres, LocalRows local, Runnable wake) {
    this.partitionId = partitionId;
    this.postgres = postgres;
    this.local = local;
    this.wake = wake;
  }

  /// Whether there is something to delete.
  boolean haveArrived() {
    return done != null && done.isDone();
  }

  /// Deletes what has arrived, and sends what comes next.
  ///
  /// @return whether there may be more to do at once
  boolean step(IndexWriter writer) throws SQLException {
    boolean isMore = writer.removeDeleted(MOVED_AT_ONCE);
    if (done != null) {
      if (!done.isDone() || done.isCancelled()) return isMore;
      writer.departed(leaving, removals);
      done = null;
    }
    // What a user has deleted must not get there, but would be the first to leave.
    if (isMore) return true;
    leaving = writer.leaving(MOVED_AT_ONCE);
    removals = writer.removals(MOVED_AT_ONCE);
    if (leaving.isEmpty() && removals.isEmpty()) return false;
    done = postgres.move(partitionId, leaving, removals, local);
    var _ = done.thenRun(wake);
    return false;
  }
}
