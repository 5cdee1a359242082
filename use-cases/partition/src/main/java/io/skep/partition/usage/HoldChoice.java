package io.skep.partition.usage;

import io.skep.domain.engine.process.queue.Hold;
import io.skep.domain.engine.process.queue.ProcessName;
import io.skep.partition.resources.BrokerHolds.Demand;
import io.skep.partition.resources.HeapPressure;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/// Decides which processes of a partition are held.
final class HoldChoice {
  /// Postponed steps and timers that add this much to the [ProcessUsage#size] are growing fast.
  static final int FAST_GROWTH = 5_000;

  /// A process that is smaller than this is never the cause of a full heap. Each hold allows this
  /// many elements, so that the process can end the instances that it has.
  static final int MIN_ELEMENTS = 1_000;

  /// A hold allows fewer elements in proportion to their values, but at least this many.
  static final int MIN_HEAVY_ELEMENTS = 100;

  static final int MAX_HOLDS = 100;

  private HoldChoice() {}

  /// The holds that should be in force.
  ///
  /// @param elsewhere the demand of the broker's other partitions
  /// @param nowMs epoch milliseconds
  static List<Hold> of(
      List<Hold> current,
      List<ProcessUsage> usages,
      Demand elsewhere,
      HeapPressure pressure,
      long nowMs) {
    if (pressure == HeapPressure.NORMAL) return List.of();
    var holds = new ArrayList<>(current);
    // While the heap is only tight, a hold ends once the growth is forgotten.
    for (ProcessUsage usage : usages)
      if (usage.size() == 0
          || (pressure == HeapPressure.TIGHT && usage.backgroundGrowth() < FAST_GROWTH / 2.0))
        holds.removeIf(hold -> hold.process().equals(usage.process()));

    List<ProcessUsage> candidates =
        usages.stream()
            .filter(usage -> usage.size() >= MIN_ELEMENTS)
            .sorted(Comparator.comparingDouble(ProcessUsage::growth).reversed())
            .toList();
    for (ProcessUsage usage : candidates)
      if (usage.backgroundGrowth() >= FAST_GROWTH
          || (pressure == HeapPressure.FULL && usage.growth() >= 1)) add(usage, holds, nowMs);
    if (pressure != HeapPressure.TIGHT && holds.isEmpty())
      for (ProcessUsage usage : causes(candidates, elsewhere)) add(usage, holds, nowMs);
    return List.copyOf(holds);
  }

  /// The processes that grow fastest, or else one that is larger than all others together.
  private static List<ProcessUsage> causes(List<ProcessUsage> fastestFirst, Demand elsewhere) {
    if (fastestFirst.isEmpty()) return List.of();
    double fastest = Math.max(fastestFirst.getFirst().growth(), elsewhere.fastestGrowth());
    if (fastest >= MIN_ELEMENTS / 10.0)
      return fastestFirst.stream().filter(usage -> usage.growth() >= fastest / 2).toList();
    long total = elsewhere.size() + fastestFirst.stream().mapToLong(ProcessUsage::size).sum();
    return fastestFirst.stream().filter(usage -> usage.size() > total / 2).toList();
  }

  private static void add(ProcessUsage usage, List<Hold> holds, long nowMs) {
    ProcessName process = usage.process();
    if (holds.size() < MAX_HOLDS
        && holds.stream().noneMatch(hold -> hold.process().equals(process)))
      holds.add(new Hold(process, Math.max(leastElements(usage), usage.elements()), nowMs));
  }

  private static long leastElements(ProcessUsage usage) {
    long count = usage.instances() + usage.elements();
    return Math.max(MIN_HEAVY_ELEMENTS, MIN_ELEMENTS * count / usage.size());
  }
}
