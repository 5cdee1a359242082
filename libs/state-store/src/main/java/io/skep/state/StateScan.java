package io.skep.state;

import java.io.IOException;
import java.time.Duration;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/// Verifies a state's files again and again, in pieces. The record of a waiting instance may not be
/// read for months, and its damage must be found while other replicas and backups still have it.
/// Only one thread at a time may call [#advance].
final class StateScan {
  static final Duration BETWEEN_ROUNDS = Duration.ofHours(1);

  /// The pause after a piece, as a multiple of the time that it took.
  private static final int PAUSE_FACTOR = 200;

  private final LongSupplier nanoTime;
  private volatile long dueNanos;

  /// The file that is being verified, or was last; `null` between rounds.
  private @Nullable StateFile file;

  private @Nullable FileCheck check;

  StateScan(LongSupplier nanoTime) {
    this.nanoTime = nanoTime;
    dueNanos = nanoTime.getAsLong() + BETWEEN_ROUNDS.toNanos();
  }

  boolean isDue() {
    return nanoTime.getAsLong() - dueNanos >= 0;
  }

  /// Reads the next piece, if it is due.
  ///
  /// @throws IOException if a file is damaged; the message names it
  void advance(StateArchive archive, long maxBytes) throws IOException {
    if (!isDue()) return;
    long startNanos = nanoTime.getAsLong();
    // A checkpoint may have compacted the file since the last piece.
    if (check == null || check.hasPassed() || !archive.files().contains(file)) begin(archive);
    if (file == null || check == null) {
      dueNanos = startNanos + BETWEEN_ROUNDS.toNanos();
      return;
    }
    try {
      check.advance(maxBytes);
    } catch (IOException e) {
      file.failed(e);
      throw e;
    }
    long endNanos = nanoTime.getAsLong();
    dueNanos = endNanos + PAUSE_FACTOR * (endNanos - startNanos);
  }

  /// Goes from the newest file to the oldest, so that checkpoints do not prolong a round.
  private void begin(StateArchive archive) {
    int before = file == null ? Integer.MAX_VALUE : file.entry().sequence();
    file =
        archive.files().reversed().stream()
            .filter(each -> each.entry().sequence() < before)
            .findFirst()
            .orElse(null);
    check = file == null ? null : file.newCheck();
  }
}
