package io.skep.domain.engine.process.job.quota;

import io.skep.domain.encoding.Fields;
import io.skep.domain.encoding.Stored;
import java.util.Arrays;

/// The slots of one [pool][Pools] that this partition holds. Never changed once it is in an event.
public final class Share implements Stored {
  private static final long[] NO_USES = {};

  /// A rate's activations are recorded in this many time buckets per period.
  private static final int STEPS = 200;

  long pool;

  /// The number of slots held, free or not. Partition 1 never counts fewer.
  int size;

  /// How many slots may be reused; the others are returned as they become free.
  int keep;

  int want;

  /// Size and want as partition 1 knows them.
  int toldSize;

  int toldWant;

  /// The priority of the job that last needed or took a slot, and as partition 1 knows it.
  int priority;

  int toldPriority;

  /// The number of the last report that included this pool. A grant based on another one is
  /// ignored.
  long report;

  /// Another partition wants more than it holds.
  boolean isContended;

  /// The share has grown and was not used since. It may be used once regardless of `keep`, so that
  /// partitions take turns if there are fewer slots than partitions.
  boolean isFresh;

  /// A worker has found no free slot, and is notified when there is one.
  boolean isBlocked;

  /// When the share last had a reason to hold free slots, and when a job last took one. Like all
  /// times here, epoch milliseconds by the leader's clock, which tests do not move.
  long busyAtMs;

  long usedAtMs;
  boolean isFull;

  /// When the share is next reviewed; 0 if no review is scheduled.
  long dueAtMs;

  /// For a rate: pairs of a time and the number of slots that become free then, earliest first.
  long[] uses = NO_USES;

  Share() {}

  Share(long pool) {
    this.pool = pool;
  }

  Share copy() {
    var copy = new Share(pool);
    copy.size = size;
    copy.keep = keep;
    copy.want = want;
    copy.toldSize = toldSize;
    copy.toldWant = toldWant;
    copy.priority = priority;
    copy.toldPriority = toldPriority;
    copy.report = report;
    copy.isContended = isContended;
    copy.isFresh = isFresh;
    copy.isBlocked = isBlocked;
    copy.busyAtMs = busyAtMs;
    copy.usedAtMs = usedAtMs;
    copy.isFull = isFull;
    copy.dueAtMs = dueAtMs;
    copy.uses = uses;
    return copy;
  }

  @Override
  public void fields(Fields fields) {
    pool = fields.number(1, pool);
    size = fields.integer(2, size);
    keep = fields.integer(3, keep);
    want = fields.integer(4, want);
    toldSize = fields.integer(5, toldSize);
    toldWant = fields.integer(6, toldWant);
    report = fields.number(7, report);
    isContended = fields.flag(8, isContended);
    isFresh = fields.flag(9, isFresh);
    isBlocked = fields.flag(10, isBlocked);
    busyAtMs = fields.number(11, busyAtMs);
    usedAtMs = fields.number(12, usedAtMs);
    isFull = fields.flag(13, isFull);
    dueAtMs = fields.number(14, dueAtMs);
    uses = fields.numbers(15, uses);
    priority = fields.laterInteger(16, priority);
    toldPriority = fields.laterInteger(17, toldPriority);
  }

  /// How many slots may be in use.
  int usable() {
    return isFresh ? size : Math.min(size, keep);
  }

  /// Whether partition 1 needs a report. Uncontended slots are returned together in one report.
  boolean needsReport() {
    if (priority != toldPriority && want > 0 && (isContended || isBlocked)) return true;
    if (size == toldSize && want == toldWant) return false;
    boolean isQuiet = !isContended && !isBlocked && toldWant <= toldSize && keep >= toldSize;
    return !isQuiet || size == 0 || size > toldSize;
  }

  /// Whether neither this partition nor partition 1 has anything to remember.
  boolean isEmpty() {
    return size == 0 && want == 0 && toldSize == 0 && toldWant == 0;
  }

  /// How many slots of a rate are in use.
  int recent(long nowMs) {
    int count = 0;
    for (int i = uses.length - 2; i >= 0 && uses[i] > nowMs; i -= 2) count += (int) uses[i + 1];
    return count;
  }

  /// Takes a slot of a rate.
  void use(long nowMs, long periodMs) {
    long step = Math.max(1, periodMs / STEPS);
    long freeAtMs = Math.ceilDiv(nowMs + periodMs, step) * step;
    boolean isNew = uses.length == 0 || uses[uses.length - 2] < freeAtMs;
    uses = Arrays.copyOf(uses, uses.length + (isNew ? 2 : 0));
    if (isNew) uses[uses.length - 2] = freeAtMs;
    uses[uses.length - 1]++;
  }

  /// Forgets the slots that are free again.
  void expire(long nowMs) {
    int from = 0;
    while (from < uses.length && uses[from] <= nowMs) from += 2;
    if (from > 0) uses = Arrays.copyOfRange(uses, from, uses.length);
  }

  /// Caps the release time of each used slot at one period from now.
  void shorten(long nowMs, long periodMs) {
    uses = uses.clone();
    for (int i = 0; i < uses.length; i += 2) uses[i] = Math.min(uses[i], nowMs + periodMs);
  }
}
