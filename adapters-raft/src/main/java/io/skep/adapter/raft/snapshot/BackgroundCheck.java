package io.skep.adapter.raft.snapshot;

import io.skep.domain.engine.kernel.store.ArchiveException;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

/// Compares the state files that a start has not read with their checksums. It runs in pieces on
/// the thread that writes checkpoints, so no file is compacted away under it.
final class BackgroundCheck {
  /// 40 MB a second, at ten pieces a second.
  private static final long PIECE_BYTES = 4 << 20;

  private final SnapshotStore store;
  private final Executor writer;
  private final AtomicBoolean isRunning = new AtomicBoolean();

  BackgroundCheck(SnapshotStore store, Executor writer) {
    this.store = store;
    this.writer = writer;
  }

  /// Has the next piece checked, if there is one. Does not wait.
  ///
  /// @param broken called on the writing thread if a file is damaged
  void advance(Consumer<Exception> broken) {
    if (store.isChecked() || !isRunning.compareAndSet(false, true)) return;
    try {
      writer.execute(() -> checkPiece(broken));
    } catch (RejectedExecutionException e) {
      // The server is being closed.
      isRunning.set(false);
    }
  }

  private void checkPiece(Consumer<Exception> broken) {
    try {
      store.check(PIECE_BYTES);
    } catch (ArchiveException e) {
      broken.accept(e);
    } finally {
      isRunning.set(false);
    }
  }
}
