package io.skep.adapter.history.postgres;

import io.skep.port.out.Scheduler;
import io.skep.port.out.history.Cancellation;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.postgresql.PGConnection;

/// Cancels a connection's statements on the server when their search is cancelled, until this
/// object is closed. The cancel request may arrive late, so a connection whose search was cancelled
/// must not be reused.
final class StatementCancel implements AutoCloseable {
  /// A request that arrives between two statements ends neither, so it is repeated.
  private static final long AGAIN_MS = 250;

  private final PGConnection connection;
  private final CountDownLatch closed = new CountDownLatch(1);
  private final Scheduler.Cancellable watch;

  StatementCancel(Connection connection, Cancellation cancellation) throws SQLException {
    this.connection = connection.unwrap(PGConnection.class);
    // The request takes a connection of its own, for which the cancelling thread must not wait.
    watch = cancellation.onCancel(() -> Thread.ofVirtual().start(this::send));
  }

  private void send() {
    try {
      while (closed.getCount() > 0) {
        connection.cancelQuery();
        if (closed.await(AGAIN_MS, TimeUnit.MILLISECONDS)) return;
      }
    } catch (SQLException _) {
      // The connection is closed; statement_timeout ends what may still run.
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  @Override
  public void close() {
    watch.cancel();
    closed.countDown();
  }
}
