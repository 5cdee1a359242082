package io.skep.partition.log;

import io.skep.domain.engine.Event;
import io.skep.domain.engine.OutcomeDigest;
import java.util.List;

/// Compares what log entries do here with what they did where they were proposed. A replica that
/// takes an expression, a calendar or a model otherwise, or a replay that does, is found out at the
/// entry where it begins.
///
/// Entries carry a stamp that says what earlier ones did, or what they did themselves if they were
/// run before they were written. It covers as many as were applied since the last stamp:
///
///     version of the digest, 4 bits | entries, 4 | index of the last, 8 | digest, 32
///
/// All but [#take] is for the thread that applies entries. Allocates nothing.
public final class OutcomeChecks {
  private static final int VERSION_SHIFT = 44;
  private static final int COUNT_SHIFT = 40;
  private static final int INDEX_SHIFT = 32;
  private static final long DIGEST_MASK = (1L << INDEX_SHIFT) - 1;
  private static final int MOST_COVERED = 15;

  /// How many entries are remembered. More than are ever on their way, and a power of 2.
  private static final int REMEMBERED = 64;

  private final OutcomeDigest digest = new OutcomeDigest();
  private final long[] indexes = new long[REMEMBERED];

  /// Of all digests up to that entry.
  private final long[] sums = new long[REMEMBERED];

  /// Entries that were applied by this object.
  private long applied;

  /// What of these the last stamp covers that was taken.
  private long covered;

  private volatile long stamp;
  private volatile long taken;

  /// Takes in what a command of the entry did that is being applied.
  ///
  /// @param position of the engine's last record
  public void add(List<Event> events, long position) {
    digest.add(events, position);
  }

  /// All of an entry has been applied.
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
  /// @return the index of an entry that did something else here, the last of them if several were
  ///   looked at together; -1 if there is none, or if that cannot be said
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
