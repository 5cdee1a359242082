package io.skep.partition.resources;

import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.NullMarked;

/// What the partitions that a broker leads know about each other's processes. They share one heap,
/// so one of them must not hold a process for the growth on another. Thread-safe.
@NullMarked
public final class BrokerHolds {
  private final Set<Integer> holding = ConcurrentHashMap.newKeySet();
  private final Map<Integer, Demand> demands = new ConcurrentHashMap<>();

  /// What the processes of some partitions take, in instances and elements.
  ///
  /// @param fastestGrowth the recent growth of the process that grows fastest
  /// @param size of all processes
  public record Demand(double fastestGrowth, long size) {
    public static final Demand NONE = new Demand(0, 0);

    public Demand and(Demand other) {
      return new Demand(Math.max(fastestGrowth, other.fastestGrowth), size + other.size);
    }
  }

  /// Records whether a partition holds a process, or has proposed that.
  public void setHolding(int partitionId, boolean holds) {
    if (holds) holding.add(partitionId);
    else holding.remove(partitionId);
  }

  public boolean isHolding() {
    return !holding.isEmpty();
  }

  /// Records the demand of a partition.
  public void report(int partitionId, Demand demand) {
    demands.put(partitionId, demand);
  }

  /// The demand that the other partitions have last reported.
  public Demand beside(int partitionId) {
    Demand sum = Demand.NONE;
    for (var each : demands.entrySet())
      if (each.getKey() != partitionId) sum = sum.and(each.getValue());
    return sum;
  }
}
