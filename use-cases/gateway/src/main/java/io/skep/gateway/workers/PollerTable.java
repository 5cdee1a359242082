package io.skep.gateway.workers;

import io.skep.domain.protocol.Poller;
import io.skep.port.out.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/// A bounded table of the workers that have requested jobs from this gateway, used by [Pollers].
/// Recording a known worker's request takes one lookup and no lock.
final class PollerTable {
  /// Beyond this many entries, further workers are recorded without their names.
  static final int MOST_NAMED = 1_000;

  /// Beyond this many entries, further workers are not recorded.
  static final int MOST = 1_500;

  /// When the table is crowded, entries are dropped after this long without a request.
  private static final long CROWDED_MS = 60_000;

  private final ConcurrentMap<Name, Entry> entries = new ConcurrentHashMap<>();
  private final Clock clock;
  private final Runnable added;

  /// When a worker was last omitted for lack of room, epoch milliseconds; 0 for never.
  private volatile long cutAtMs;

  private record Name(String tenantId, String jobType, String worker, boolean isStream) {}

  /// The requests or streams of one [Poller].
  final class Entry {
    /// The number of open requests; negative once the entry is removed from the table.
    private final AtomicInteger open = new AtomicInteger();

    private volatile long lastSeenMs = clock.nowMs();

    /// To be called once for each [#enter].
    void leave() {
      lastSeenMs = clock.nowMs();
      open.decrementAndGet();
    }
  }

  /// @param added called for each new entry
  PollerTable(Clock clock, Runnable added) {
    this.clock = clock;
    this.added = added;
  }

  /// Records the start of a request or stream.
  ///
  /// @return `null` if the table is full
  @Nullable Entry enter(String tenantId, String jobType, String worker, boolean isStream) {
    var name = new Name(tenantId, Poller.cut(jobType), Poller.cut(worker), isStream);
    Entry entry = entries.get(name);
    return entry != null && entry.open.getAndIncrement() >= 0 ? entry : add(name);
  }

  private synchronized @Nullable Entry add(Name wanted) {
    boolean isNamed = entries.size() < MOST_NAMED || entries.containsKey(wanted);
    Name name = isNamed ? wanted : new Name(wanted.tenantId, wanted.jobType, "", wanted.isStream);
    Entry entry = entries.get(name);
    if (entry == null) {
      if (entries.size() >= MOST) {
        cutAtMs = clock.nowMs();
        return null;
      }
      entry = new Entry();
      entries.put(name, entry);
      added.run();
    }
    entry.open.incrementAndGet();
    return entry;
  }

  boolean isEmpty() {
    return entries.isEmpty();
  }

  /// Whether a worker was omitted recently because the table was full.
  boolean isCut() {
    return cutAtMs != 0 && clock.nowMs() - cutAtMs < CROWDED_MS;
  }

  /// Removes the workers that have been absent for long, and returns the others.
  synchronized List<Poller> sweep() {
    long nowMs = clock.nowMs();
    long awayMs = entries.size() >= MOST_NAMED ? CROWDED_MS : Poller.REMEMBERED_MS;
    var pollers = new ArrayList<Poller>();
    entries.forEach(
        (name, entry) -> {
          if (nowMs - entry.lastSeenMs >= awayMs
              && entry.open.compareAndSet(0, Integer.MIN_VALUE)) {
            entries.remove(name);
            return;
          }
          int open = entry.open.get();
          pollers.add(
              new Poller(
                  name.tenantId,
                  name.jobType,
                  name.worker,
                  name.isStream,
                  open,
                  open > 0 ? nowMs : entry.lastSeenMs));
        });
    return pollers;
  }
}
