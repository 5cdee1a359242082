package io.skep.adapter.history.search;

import io.skep.port.out.Scheduler;
import io.skep.port.out.history.Cancellation;
import java.sql.Connection;
import java.sql.SQLException;
import org.sqlite.ProgressHandler;
import org.sqlite.SQLiteConnection;

/// Interrupts the SQLite statements of a connection when their search is cancelled.
///
/// SQLite's interrupt ends a statement at its next row, but is lost between two statements. The
/// progress handler misses nothing, but is called rarely. This class therefore uses both.
final class StatementInterrupt extends ProgressHandler {
  /// The SQLite instructions between two calls of the handler, tens of microseconds.
  private static final int STEPS = 2_000;

  private final SQLiteConnection connection;
  private volatile Cancellation cancellation = Cancellation.NEVER;

  StatementInterrupt(Connection connection) throws SQLException {
    this.connection = connection.unwrap(SQLiteConnection.class);
    ProgressHandler.setHandler(connection, STEPS, this);
  }

  /// The cancellation of the search that is using the connection.
  Cancellation cancellation() {
    return cancellation;
  }

  /// Runs a cancellable read. The connection is never interrupted after this returns.
  <T> T during(Cancellation wanted, Searcher.Reading<T> reading) throws SQLException {
    cancellation = wanted;
    Scheduler.Cancellable watch = wanted.onCancel(() -> interrupt(wanted));
    try {
      return reading.read();
    } finally {
      watch.cancel();
      synchronized (this) {
        cancellation = Cancellation.NEVER;
      }
    }
  }

  @SuppressWarnings("ReferenceEquality")
  private synchronized void interrupt(Cancellation cancelled) {
    if (cancelled != cancellation) return;
    try {
      connection.getDatabase().interrupt();
    } catch (SQLException _) {
      // The connection is closed, so no statement is running.
    }
  }

  @Override
  protected int progress() {
    return cancellation.isCancelled() ? 1 : 0;
  }
}
