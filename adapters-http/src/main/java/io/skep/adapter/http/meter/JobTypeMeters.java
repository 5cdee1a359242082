package io.skep.adapter.http.meter;

import java.time.Duration;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Meters by job type. Like [BoundedMeters], but job types come and go with the deployed models, so
/// idle types give up their meters when another type needs one.
final class JobTypeMeters<M> {
  /// How many types have meters of their own.
  static final int LIMIT = 200;

  /// Long enough for the last values to be scraped.
  private static final long IDLE_NANOS = Duration.ofMinutes(5).toNanos();

  /// The least time between two searches for idle types.
  private static final long SEARCH_NANOS = Duration.ofSeconds(1).toNanos();

  private final LongSupplier nanos;
  private final Function<String, M> create;
  private final Predicate<M> release;
  private final ConcurrentHashMap<String, Entry<M>> byType = new ConcurrentHashMap<>();
  private @Nullable M other;
  private long searchedNanos;

  private static final class Entry<M> {
    private final M meter;
    private volatile long usedNanos;

    Entry(M meter, long usedNanos) {
      this.meter = meter;
      this.usedNanos = usedNanos;
    }
  }

  /// @param nanos as [System#nanoTime]
  /// @param create is given the type without control characters
  /// @param release removes an idle meter from the registry, or returns `false` if it is needed
  JobTypeMeters(LongSupplier nanos, Function<String, M> create, Predicate<M> release) {
    this.nanos = nanos;
    this.create = create;
    this.release = release;
    searchedNanos = nanos.getAsLong();
  }

  M of(String type) {
    Entry<M> entry = byType.get(type);
    if (entry == null) return first(type);
    entry.usedNanos = nanos.getAsLong();
    return entry.meter;
  }

  /// Whether a type can be the value of a label.
  static boolean isLabel(String type) {
    return type.length() <= BoundedMeters.MOST_CHARS && !type.equals(BoundedMeters.OTHER);
  }

  private synchronized M first(String type) {
    long now = nanos.getAsLong();
    if (byType.size() >= LIMIT && now - searchedNanos >= SEARCH_NANOS) {
      searchedNanos = now;
      byType
          .values()
          .removeIf(entry -> now - entry.usedNanos >= IDLE_NANOS && release.test(entry.meter));
    }
    if (byType.containsKey(type) || (byType.size() < LIMIT && isLabel(type)))
      return byType.computeIfAbsent(
              type, _ -> new Entry<>(create.apply(BoundedMeters.printable(type)), now))
          .meter;
    if (other == null) other = create.apply(BoundedMeters.OTHER);
    return other;
  }
}
