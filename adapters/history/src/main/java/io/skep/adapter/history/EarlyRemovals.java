package io.skep.adapter.history;

import io.skep.port.in.query.RetentionShortfalls;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/// Reports that a limit deletes ended instances before `keepFor` is over.
final class EarlyRemovals implements RetentionShortfalls {
  /// An early removal is reported for this long, and logged at most once in that time.
  private static final long PERIOD_NANOS = Duration.ofHours(1).toNanos();

  private final Duration keepFor;
  private final LongSupplier nanos;
  private final Consumer<String> warnings;
  private final Map<Integer, Last> byPartition = new HashMap<>();

  private record Last(long shortfallMs, long atNanos, long loggedNanos) {}

  /// @param nanos as [System#nanoTime]
  EarlyRemovals(Duration keepFor, LongSupplier nanos, Consumer<String> warnings) {
    this.keepFor = keepFor;
    this.nanos = nanos;
    this.warnings = warnings;
  }

  /// Records a removal, and reports it if it came before `keepFor` was over.
  ///
  /// @param ageMs how long ago the youngest of the removed instances ended
  /// @param cause names the limit, and how to raise it
  synchronized void note(int partitionId, long ageMs, String cause) {
    long keptMs = Math.max(0, ageMs);
    if (keptMs >= keepFor.toMillis()) return;
    long now = nanos.getAsLong();
    Last last = byPartition.get(partitionId);
    long logged = last == null ? now - PERIOD_NANOS : last.loggedNanos;
    if (now - logged >= PERIOD_NANOS) {
      logged = now;
      warnings.accept(
          "Partition %d deletes ended instances after %s, although skep.broker.history.keepFor is %s: %s. You can also archive to PostgreSQL, or shorten keepFor"
              .formatted(partitionId, show(Duration.ofMillis(keptMs)), show(keepFor), cause));
    }
    byPartition.put(partitionId, new Last(keepFor.toMillis() - keptMs, now, logged));
  }

  private static String show(Duration time) {
    if (time.toDays() >= 2) return time.toDays() + " days";
    if (time.toHours() >= 2) return time.toHours() + " hours";
    return time.toMinutes() >= 2 ? time.toMinutes() + " minutes" : time.toSeconds() + " seconds";
  }

  @Override
  public synchronized long shortfallMs(int partitionId) {
    Last last = byPartition.get(partitionId);
    return last == null || nanos.getAsLong() - last.atNanos >= PERIOD_NANOS ? 0 : last.shortfallMs;
  }
}
