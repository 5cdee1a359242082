package io.skep.domain.cluster.layout;

import java.util.Comparator;
import java.util.Optional;

/// Divides the replicas of each partition among zones, so that the partition survives the loss of
/// any zone if the numbers of brokers allow it. Changes as few counts as it can.
final class ReplicaCounts {
  /// Zones that should get the next replica come first, and those that should lose one come last.
  private static final Comparator<Zone> NEED =
      Comparator.comparingInt(Zone::replicas).thenComparingInt(zone -> -zone.priority());

  private ReplicaCounts() {}

  /// The zones with this many replicas together.
  ///
  /// @param zones none has more replicas than brokers
  /// @param replicationFactor 1 up to the number of brokers
  static Zones of(Zones zones, int replicationFactor) {
    Zones result = zones;
    while (result.replicationFactor() < replicationFactor)
      result = add(result, neediest(result).orElseThrow(), 1);
    while (result.replicationFactor() > replicationFactor)
      result = add(result, fullest(result), -1);
    while (!isEven(result))
      result = add(add(result, fullest(result), -1), neediest(result).orElseThrow(), 1);
    return result;
  }

  /// Whether partitions depend on no zone, or depend on it as little as they can.
  static boolean isEven(Zones zones) {
    Zone fullest = fullest(zones);
    return !zones.dependOn(fullest)
        || neediest(zones).filter(zone -> zone.replicas() + 2 <= fullest.replicas()).isEmpty();
  }

  private static Optional<Zone> neediest(Zones zones) {
    return zones.all().stream().filter(zone -> zone.replicas() < zone.members().size()).min(NEED);
  }

  private static Zone fullest(Zones zones) {
    return zones.all().stream().max(NEED).orElseThrow();
  }

  private static Zones add(Zones zones, Zone zone, int replicas) {
    return zones.with(zone.withReplicas(zone.replicas() + replicas));
  }
}
