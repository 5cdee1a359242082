package io.skep.partition.document;

import io.skep.domain.engine.admin.document.Document;
import io.skep.port.out.Clock;
import java.io.IOException;
import java.util.List;

/// Verifies all document copies of this broker once a day, in one batch per minute. Clients mostly
/// read from the leader, so damage on a follower would otherwise be noticed only when the intact
/// copies are gone.
final class DocumentScrub {
  static final long STEP_NANOS = 60_000_000_000L;
  private static final long REST_NANOS = 24 * 60 * STEP_NANOS;
  private static final int STEP_FILES = 500;
  private static final long STEP_BYTES = 64 << 20;

  private final DocumentCopies copies;
  private final Clock clock;
  private long dueNanos;

  /// The id of the last document that was checked; empty at the beginning.
  private String last = "";

  DocumentScrub(DocumentCopies copies, Clock clock) {
    this.copies = copies;
    this.clock = clock;
    dueNanos = clock.nanoTime() + STEP_NANOS;
  }

  /// Checks the next copies if that is due. Waits for the disk.
  ///
  /// @param documents in the order of their ids
  void goOn(List<Document> documents) {
    if (clock.nanoTime() - dueNanos < 0) return;
    long bytes = 0;
    int files = 0;
    for (Document document : documents) {
      if (document.id().compareTo(last) <= 0) continue;
      if (files++ == STEP_FILES || bytes >= STEP_BYTES) {
        dueNanos = clock.nanoTime() + STEP_NANOS;
        return;
      }
      try {
        copies.files().check(document.content());
      } catch (IOException e) {
        copies.unreadable(document.content(), e);
      }
      bytes += document.content().size();
      last = document.id();
    }
    last = "";
    dueNanos = clock.nanoTime() + REST_NANOS;
  }
}
