package io.skep.adapter.history;

import io.skep.adapter.history.store.Database;
import io.skep.adapter.history.store.DatabaseDamage;
import io.skep.adapter.history.store.copy.DatabaseSnapshot;
import io.skep.adapter.history.store.segment.SegmentLoss;
import io.skep.port.out.history.HistoryFeed;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// A requested copy of the history at a position that the writer has not reached yet. The writer
/// opens a snapshot at that position, which [#writeTo] waits for.
final class PendingCopy implements HistoryFeed.Copy {
  private static final Logger LOG = LoggerFactory.getLogger(PendingCopy.class);
  private static final long PATIENCE_SECONDS = 60;

  private final CompletableFuture<DatabaseSnapshot> held = new CompletableFuture<>();
  private final Consumer<Exception> readFailed;

  /// @param readFailed called if a file turns out to be missing or damaged
  PendingCopy(Consumer<Exception> readFailed) {
    this.readFailed = readFailed;
  }

  /// Opens the snapshot. The writer calls this after all turns before the copy, and before the
  /// rest.
  void reached(Database database) throws SQLException {
    var now = new DatabaseSnapshot(database);
    if (!held.complete(now)) now.close();
  }

  /// Fails the copy, because the writer will not reach its position.
  void fail(Exception cause) {
    held.completeExceptionally(cause);
  }

  @Override
  public void writeTo(Path file) throws IOException {
    try {
      held.get(PATIENCE_SECONDS, TimeUnit.SECONDS).writeTo(file);
    } catch (SQLException | ExecutionException | TimeoutException e) {
      if (e instanceof SegmentLoss || DatabaseDamage.isShownBy(e)) readFailed.accept(e);
      throw new IOException("Expected to copy the history to '%s', but: %s".formatted(file, e), e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("Expected to copy the history, but was interrupted", e);
    } finally {
      close();
    }
  }

  @Override
  public void close() {
    if (held.cancel(false) || held.isCompletedExceptionally()) return;
    try {
      held.resultNow().close();
    } catch (SQLException e) {
      LOG.warn("Could not close a connection to the history: {}", e.getMessage());
    }
  }
}
