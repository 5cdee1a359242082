package io.skep.adapter.history;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toList;

import io.skep.adapter.history.retention.LargeFamily;
import io.skep.adapter.history.store.Contents;
import io.skep.port.in.query.RetentionShortfalls.LargeInstances;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/// Exempts the largest instances of one partition from its size limit, and reports their processes.
/// Otherwise an instance that never ends would displace the ended instances of all processes.
///
/// One thread at a time may call [#bytes] and [#clear].
final class SizeExemptions {
  /// An instance is large if it has this size, and the limit divided by [#LARGE_PART].
  private static final long LARGE_BYTES = 1 << 20;

  private static final int LARGE_PART = 100;

  private static final int MOST_RUNNING = 100;

  /// An instance stays exempt when it is cancelled, because the oldest instances are removed first.
  /// The number is small so that the limit still applies if all instances are large.
  private static final int MOST_ENDED = 10;

  /// The exemption as a multiple of the estimate. Any bytes that it missed would displace others.
  private static final int MARGIN = 2;

  /// A process is reported if its instances exceed the limit divided by this number.
  private static final int REPORTED_PART = 10;

  private static final int MOST_REPORTED = 10;

  /// The pause after a measurement: a multiple of its duration, and at least the minimum.
  private static final int PAUSE_PER_MEASUREMENT = 100;

  private static final long LEAST_PAUSE_NANOS = Duration.ofSeconds(10).toNanos();

  /// A report ends this long after the last check, for example because another broker leads.
  private static final long REPORT_NANOS = Duration.ofMinutes(10).toNanos();

  private static final long WARNING_NANOS = Duration.ofHours(1).toNanos();

  private final int partitionId;
  private final LongSupplier nanos;
  private final Consumer<String> warnings;
  private long estimate;
  private long measureAtNanos;
  private long warnAtNanos;
  private volatile List<LargeInstances> reported = List.of();
  private volatile long reportUntilNanos;

  /// @param nanos as [System#nanoTime]
  SizeExemptions(int partitionId, LongSupplier nanos, Consumer<String> warnings) {
    this.partitionId = partitionId;
    this.nanos = nanos;
    this.warnings = warnings;
    measureAtNanos = nanos.getAsLong();
    warnAtNanos = measureAtNanos;
    reportUntilNanos = measureAtNanos;
  }

  /// The bytes that do not count toward a limit which the history exceeds.
  long bytes(Contents files, long limitBytes) {
    long start = nanos.getAsLong();
    if (start - measureAtNanos >= 0) {
      measure(files, limitBytes);
      long end = nanos.getAsLong();
      measureAtNanos = end + Math.max(LEAST_PAUSE_NANOS, PAUSE_PER_MEASUREMENT * (end - start));
    }
    reportUntilNanos = start + REPORT_NANOS;
    return estimate == 0 ? 0 : Math.min(MARGIN * estimate, files.open().runs().liveBytes());
  }

  /// Ends the report, because the history is within its limit.
  void clear() {
    reportUntilNanos = nanos.getAsLong();
  }

  /// See [io.skep.port.in.query.RetentionShortfalls#largeInstances].
  List<LargeInstances> reported() {
    return nanos.getAsLong() - reportUntilNanos < 0 ? reported : List.of();
  }

  private void measure(Contents files, long limitBytes) {
    long leastBytes = Math.max(LARGE_BYTES, limitBytes / LARGE_PART);
    List<LargeFamily> all = LargeFamily.find(files, leastBytes);
    List<LargeFamily> running =
        all.stream().filter(LargeFamily::isRunning).limit(MOST_RUNNING).toList();
    Stream<LargeFamily> ended = all.stream().filter(each -> !each.isRunning()).limit(MOST_ENDED);
    estimate = sizeOf(running) + sizeOf(ended.toList());
    report(running, limitBytes);
  }

  private static long sizeOf(List<LargeFamily> families) {
    return families.stream().mapToLong(LargeFamily::bytes).sum();
  }

  private void report(List<LargeFamily> running, long limitBytes) {
    List<List<LargeFamily>> byProcess =
        running.stream()
            .collect(
                groupingBy(
                    each -> List.of(each.tenantId(), each.processId()),
                    LinkedHashMap::new,
                    toList()))
            .values()
            .stream()
            .filter(families -> sizeOf(families) > limitBytes / REPORTED_PART)
            .sorted(Comparator.comparingLong(SizeExemptions::sizeOf).reversed())
            .limit(MOST_REPORTED)
            .toList();
    boolean warns = !byProcess.isEmpty() && nanos.getAsLong() - warnAtNanos >= 0;
    if (warns) warnAtNanos = nanos.getAsLong() + WARNING_NANOS;
    var processes = new ArrayList<LargeInstances>();
    for (List<LargeFamily> families : byProcess) {
      LargeFamily largest = families.getFirst();
      long bytes = sizeOf(families);
      processes.add(new LargeInstances(largest.tenantId(), largest.processId(), bytes));
      if (warns)
        warnings.accept(
            "The history of partition %d exceeds its size limit of %d MB, and running instances of process '%s' (tenant '%s') take about %d MB. They do not count toward the limit, but can fill the disk. The largest has the key %d: cancel and delete it to free its space"
                .formatted(
                    partitionId,
                    limitBytes >> 20,
                    largest.processId(),
                    largest.tenantId(),
                    bytes >> 20,
                    largest.rootKey()));
    }
    reported = List.copyOf(processes);
  }
}
