package io.skep.partition.usage;

import io.skep.domain.engine.process.queue.Hold;
import io.skep.domain.engine.process.queue.Holds;
import io.skep.port.out.Clock;
import io.skep.port.out.OperatorLog;
import io.skep.port.out.PressureMarker;
import io.skep.port.out.PressureMarker.Note;
import io.skep.port.out.Scheduler;
import io.skep.port.out.UncleanExits;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Counts the runs of a broker that have ended uncleanly while a process was held or the heap was
/// short, and decides whether this run begins in safe mode.
public final class CrashLoopGuard {
  static final int EXITS = 3;

  /// A restarted broker needs time to measure its heap, and pressure comes in waves.
  static final long CALM_MS = 60_000;

  private static final int MAX_NAMES = 10;

  private final PressureMarker marker;
  private final Clock clock;
  private final Scheduler scheduler;

  /// The last known end of safe mode by partition; empty unless this run begins in safe mode.
  private final Map<Integer, Long> requests;

  private final Map<Integer, Long> safeModeEnds = new TreeMap<>();
  private int exits;
  private String held = "";
  private long calmSinceNanos;
  private @Nullable Note stored;
  private boolean isStoring;

  /// Reads the marker, and counts the previous run in it before a log is replayed.
  public CrashLoopGuard(
      PressureMarker marker,
      UncleanExits unclean,
      Clock clock,
      Scheduler scheduler,
      OperatorLog log) {
    this.marker = marker;
    this.clock = clock;
    this.scheduler = scheduler;
    calmSinceNanos = clock.nanoTime();
    Note found = marker.read().orElse(null);
    if (found != null && unclean.inARow() > 0) {
      // Power cuts that are far apart must not add up under one long hold.
      exits = Math.min(found.exits() + 1, unclean.recent());
      held = found.held();
      safeModeEnds.putAll(found.safeModeEnds());
      stored = note();
    }
    if (found != null) store(stored);
    requests = exits >= EXITS ? Map.copyOf(safeModeEnds) : Map.of();
    if (exits > 0) log.warn(summary());
  }

  private String summary() {
    String consequence =
        exits >= EXITS
            ? "It starts in safe mode, unless an operator has ended that meanwhile"
            : "At %d, it starts in safe mode".formatted(EXITS);
    return "Exits of this broker in a row while its heap was short: %d. Held then: %s. %s. See docs/operate/crash-loops.md"
        .formatted(exits, held.isEmpty() ? "no process" : held, consequence);
  }

  /// The argument for [SafeMode#request].
  public long requestFor(int partitionId) {
    return requests.getOrDefault(partitionId, SafeMode.NOT_REQUESTED);
  }

  /// Updates the marker in the background. Call it about once a second.
  ///
  /// @param holds of the open replicas, by partition ID
  /// @param isCaughtUp whether all replicas have applied their logs
  public synchronized void look(
      Map<Integer, Holds> holds, boolean isHeapShort, boolean isCaughtUp) {
    holds.forEach(
        (partitionId, each) -> {
          Long known = safeModeEnds.get(partitionId);
          if (known != null && each.safeModeEndedAtMs() > known) exits = 0;
          safeModeEnds.merge(partitionId, each.safeModeEndedAtMs(), Math::max);
        });
    String heldNow = describe(holds.values().stream().flatMap(each -> each.processes().stream()));
    if (!heldNow.isEmpty()) held = heldNow;
    boolean hasPressure = isHeapShort || !heldNow.isEmpty();
    long nowNanos = clock.nanoTime();
    if (hasPressure || !isCaughtUp) calmSinceNanos = nowNanos;
    boolean isCalm = nowNanos - calmSinceNanos >= CALM_MS * 1_000_000;
    if (isCalm) held = "";
    Note wanted = hasPressure || (stored != null && !isCalm) ? note() : null;
    if (isStoring || Objects.equals(wanted, stored)) return;
    isStoring = true;
    stored = wanted;
    scheduler.runBlocking("pressure-marker", () -> store(wanted));
  }

  private Note note() {
    return new Note(exits, new TreeMap<>(safeModeEnds), held);
  }

  private void store(@Nullable Note note) {
    if (note == null) marker.delete();
    else marker.write(note);
    synchronized (this) {
      isStoring = false;
    }
  }

  /// Names the first few held processes; empty if there are none.
  static String describe(Stream<Hold> holds) {
    return holds
        .map(hold -> hold.process().describe())
        .distinct()
        .limit(MAX_NAMES)
        .collect(Collectors.joining(", "));
  }
}
