package io.skep.adapter.http.meter;

import static java.util.Objects.requireNonNull;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.skep.port.out.PartitionMetrics.Transfer;
import java.util.EnumMap;
import java.util.Locale;
import java.util.Map;

/// Counts the snapshots and history copies that one partition sends.
final class TransferMeters {
  private final Map<Transfer, Counters> byKind = new EnumMap<>(Transfer.class);
  private final Counter snapshotBytes;

  private record Counters(Counter bytes, Counter waitSeconds) {}

  TransferMeters(MeterRegistry registry, Tags partition) {
    snapshotBytes = registry.counter("skep_transfer_snapshot_bytes", partition);
    for (Transfer kind : Transfer.values()) {
      Tags tags = partition.and("kind", kind.name().toLowerCase(Locale.ROOT));
      byKind.put(
          kind,
          new Counters(
              registry.counter("skep_transfer_sent_bytes", tags),
              registry.counter("skep_transfer_throttled_seconds", tags)));
    }
  }

  void snapshotSent(long bytes) {
    snapshotBytes.increment((double) bytes);
  }

  void sent(Transfer kind, int bytes, long waitNanos) {
    Counters counters = requireNonNull(byKind.get(kind));
    counters.bytes.increment(bytes);
    counters.waitSeconds.increment(waitNanos / 1e9);
  }
}
