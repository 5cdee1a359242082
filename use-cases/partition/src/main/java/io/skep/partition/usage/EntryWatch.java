package io.skep.partition.usage;

import io.skep.domain.engine.Engine;
import io.skep.domain.engine.process.element.Place;
import io.skep.domain.engine.process.queue.ProcessName;
import io.skep.port.in.LoadReport.Stall;
import io.skep.port.out.Clock;
import io.skep.port.out.OperatorLog;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/// Notices a log entry that runs for long, and names the element at which it does. It never needs
/// the engine's lock.
///
/// Each caller of [#stall] checks and logs, because the scheduler's thread can itself be waiting
/// for that lock.
public final class EntryWatch {
  static final long SLOW_MS = 1_000;

  /// Clients' requests time out after about this long.
  static final long STALL_MS = 10_000;

  private static final long SLOW_LOG_NANOS = 60_000_000_000L;

  private record Entry(long index, long startNanos) {}

  private final int partitionId;
  private final Clock clock;
  private final OperatorLog log;
  private final AtomicReference<@Nullable Entry> running = new AtomicReference<>();
  private final AtomicReference<@Nullable Engine> engine = new AtomicReference<>();
  private @Nullable Entry stalled;
  private long nextSlowLogNanos;

  public EntryWatch(int partitionId, Clock clock, OperatorLog log) {
    this.partitionId = partitionId;
    this.clock = clock;
    this.log = log;
    nextSlowLogNanos = clock.nanoTime();
  }

  /// An entry begins, or begins to wait for the engine's lock.
  public void begin(long index, long nowNanos) {
    running.setRelease(new Entry(index, nowNanos));
  }

  /// Says which engine runs a command now; `null` if none does, so that no process is blamed for
  /// other work.
  public void commandIn(@Nullable Engine active) {
    engine.setRelease(active);
  }

  public void end() {
    commandIn(null);
    running.setRelease(null);
  }

  /// The current stall, `null` if there is none. Call it about once a second, from any thread.
  public synchronized @Nullable Stall stall() {
    long nowNanos = clock.nanoTime();
    Entry entry = running.get();
    if (stalled != null && !stalled.equals(entry)) {
      log.info("Partition %d is no longer stalled".formatted(partitionId));
      stalled = null;
    }
    long forMs = entry == null ? 0 : (nowNanos - entry.startNanos()) / 1_000_000;
    if (entry == null || forMs < SLOW_MS) return null;
    Engine active = engine.get();
    Place place = active == null ? null : active.runningElement();
    if (forMs >= STALL_MS) {
      if (stalled == null)
        log.warn(
            "Partition %d is stalled and answers no command: %s. A restart does not help. See docs/operate/monitoring.md"
                .formatted(partitionId, describe(entry, forMs, place)));
      stalled = entry;
      return new Stall(forMs, place == null ? null : processOf(place));
    }
    if (place != null && nowNanos - nextSlowLogNanos >= 0) {
      nextSlowLogNanos = nowNanos + SLOW_LOG_NANOS;
      log.info("Partition %d is slow: %s".formatted(partitionId, describe(entry, forMs, place)));
    }
    return null;
  }

  private static String describe(Entry entry, long forMs, @Nullable Place place) {
    String where =
        place == null
            ? "outside any element"
            : "at element '%s' of %s, instance %d"
                .formatted(
                    place.element().id(), processOf(place).describe(), place.processInstanceKey());
    return "log entry %d has been running for %d s, now %s"
        .formatted(entry.index(), forMs / 1_000, where);
  }

  private static ProcessName processOf(Place place) {
    return new ProcessName(place.definition().tenantId(), place.definition().bpmnProcessId());
  }
}
