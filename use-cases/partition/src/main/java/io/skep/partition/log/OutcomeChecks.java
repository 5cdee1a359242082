package io.skep.partition.log;

import io.skep.domain.engine.Event;
import io.skep.domain.engine.OutcomeDigest;
import java.util.List;

/// Compares the outcomes of log entries on this replica with their outcomes on the leader that
/// proposed them. If a replica or a replay evaluates an expression, a calendar or a model
/// differently, this detects the entry at which it diverges.
///
/// Each entry carries a stamp with a digest of the outcomes of earlier entries, or of its own if it
/// was applied before it was written. A stamp covers the entries applied since the previous stamp:
///
///     version of the digest, 4 bits | entries, 4 | index of the last, 8 | digest, 32
///
/// Only the thread that applies entries may call methods other than [#take]. Allocates nothing.
public final class OutcomeChecks {
  private static final int VERSION_SHIFT = 44;
  private static final int COUNT_SHIFT = 40;
  private static final int INDEX_SHIFT = 32;
  private static final long DIGEST_MASK = (1L << INDEX_SHIFT) - 1;
  private static final int MOST_COVERED = 15;

  /// How many entries are remembered: a power of 2, and more than are ever in flight.
  private static final int REMEMBERED = 64;

  private final OutcomeDigest digest = new OutcomeDigest();
  private final long[] indexes = new long[REMEMBERED];

  /// For each remembered entry, the sum of all digests up to that entry.
  private final long[] sums = new long[REMEMBERED];

  /// The number of entries that this object has seen applied.
  private long applied;

  /// The value of [#applied] up to which the last taken stamp reaches.
  private long covered;

  private volatile long stamp;
  private volatile long taken;

  /// Adds the events of one command to the digest of the current entry.
  ///
  /// @param position the position of the engine's last record
  public void add(List<Event> events, long position) {
    digest.add(events, position);
  }

  /// Completes the digest of an entry after all its commands have run.
  public void applied(long index) {
    if (taken == stamp) covered = applied;
    long sum = sum(applied) + digest.take();
    applied++;
    indexes[at(applied)] = index;
    sums[at(applied)] = sum;
    long count = Math.min(applied - covered, MOST_COVERED);
    stamp = stamp(applied, count);
  }

  /// The stamp of the entry that was applied last.
  public long ofLast() {
    return stamp(applied, 1);
  }

  /// The stamp for the next entry to be proposed. From any thread.
  public long take() {
    long now = stamp;
    taken = now;
    return now;
  }

  /// Compares the digest in an entry with this replica's own.
  ///
  /// @return the index of the entry whose outcome differs, or the last index if the stamp covers
  ///   several entries; -1 if the outcomes match or cannot be compared
  public long firstDifference(long stamped) {
    long entry = entryOf(stamped);
    return entry < 0 || stamp(entry, stamped >>> COUNT_SHIFT & MOST_COVERED) == stamped
        ? -1
        : indexes[at(entry)];
  }

  /// Whether an entry has a digest of entries that were applied here.
  public boolean canCompare(long stamped) {
    return entryOf(stamped) >= 0;
  }

  /// The number of the last entry that a stamp covers, -1 if they are not all remembered.
  private long entryOf(long stamped) {
    if (stamped >>> VERSION_SHIFT != OutcomeDigest.VERSION) return -1;
    long count = stamped >>> COUNT_SHIFT & MOST_COVERED;
    long oldest = Math.max(applied - REMEMBERED + 1, 0);
    for (long entry = applied; entry - count >= oldest; entry--) {
      if ((byte) indexes[at(entry)] == (byte) (stamped >>> INDEX_SHIFT)) return entry;
    }
    return -1;
  }

  private long stamp(long entry, long count) {
    long sum = sum(entry) - sum(entry - count);
    return (long) OutcomeDigest.VERSION << VERSION_SHIFT
        | count << COUNT_SHIFT
        | (indexes[at(entry)] & 0xff) << INDEX_SHIFT
        | (sum & DIGEST_MASK);
  }

  private long sum(long entry) {
    return sums[at(entry)];
  }

  private static int at(long entry) {
    return (int) entry & REMEMBERED - 1;
  }
}
