package io.skep.partition;

import io.skep.domain.engine.process.queue.Holds;
import io.skep.partition.replica.PartitionEnvironment;
import io.skep.partition.replica.PartitionReplica;
import io.skep.partition.resources.HeapPressure;
import io.skep.partition.resources.HeapRoom;
import io.skep.partition.usage.CrashLoopGuard;
import io.skep.partition.usage.ProcessUsage;
import io.skep.partition.usage.SafeMode;
import io.skep.port.in.LoadReport;
import io.skep.port.in.LoadReport.Usage;
import io.skep.port.out.PartitionLogs;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Reports how a broker copes with its processes, names the largest ones when the heap gets short,
/// and requests safe mode. Nothing here waits for an engine.
@NullMarked
final class LoadWatch {
  private static final int LARGEST = 5;

  private final PartitionEnvironment env;
  private final HeapRoom heap;
  private final Supplier<Collection<PartitionReplica>> replicas;

  /// `null` until the start, and where nothing outlasts the process.
  private volatile @Nullable CrashLoopGuard guard;

  private boolean wasShort;

  LoadWatch(PartitionEnvironment env, Supplier<Collection<PartitionReplica>> replicas) {
    this.env = env;
    this.heap = env.heap();
    this.replicas = replicas;
  }

  /// Call this before any replica opens.
  void start(PartitionLogs logs) {
    if (env.settings().safeMode())
      env.log().warn("This broker starts in safe mode, because skep.broker.safeMode is set");
    logs.pressureMarker()
        .ifPresent(
            marker ->
                guard =
                    new CrashLoopGuard(
                        marker, logs.uncleanExits(), env.clock(), env.scheduler(), env.log()));
  }

  /// Passes this broker's request for safe mode, if any, to a new replica.
  PartitionReplica prepare(PartitionReplica replica) {
    CrashLoopGuard known = guard;
    if (env.settings().safeMode()) replica.safeMode().request(SafeMode.CONFIGURED);
    else if (known != null) replica.safeMode().request(known.requestFor(replica.partitionId()));
    return replica;
  }

  /// Call this about once a second.
  synchronized void look() {
    boolean isShort = heap.pressure().compareTo(HeapPressure.SHORT) >= 0;
    if (isShort && !wasShort) logLargest();
    wasShort = isShort;
    CrashLoopGuard known = guard;
    Collection<PartitionReplica> open = replicas.get();
    if (known == null || open.isEmpty()) return;
    var holds = new TreeMap<Integer, Holds>();
    for (PartitionReplica each : open) holds.put(each.partitionId(), each.safeMode().holds());
    known.look(holds, isShort, open.stream().allMatch(PartitionReplica::hasCaughtUp));
  }

  private void logLargest() {
    record OnPartition(int id, ProcessUsage usage) {}
    String largest =
        replicas.get().stream()
            .flatMap(
                replica ->
                    replica.usage().stream()
                        .map(usage -> new OnPartition(replica.partitionId(), usage)))
            .filter(each -> each.usage().size() > 0)
            .sorted(Comparator.comparingLong(each -> -each.usage().size()))
            .limit(LARGEST)
            .map(
                each ->
                    "%s on partition %d (instances: %d, active elements: %d)"
                        .formatted(
                            each.usage().process().describe(),
                            each.id(),
                            each.usage().instances(),
                            each.usage().elements()))
            .collect(Collectors.joining("; "));
    if (!largest.isEmpty()) env.log().warn("The heap is short. The largest processes: " + largest);
  }

  LoadReport report() {
    Collection<PartitionReplica> open = replicas.get();
    HeapPressure pressure = heap.pressure();
    // A short heap refuses nothing on a follower, and only the held processes beside a hold.
    boolean refusesAll =
        pressure == HeapPressure.FULL
            || (pressure == HeapPressure.SHORT
                && !heap.isHolding()
                && open.stream().anyMatch(PartitionReplica::isLeading));
    int level =
        switch (pressure) {
          case NORMAL -> 0;
          case TIGHT -> 1;
          case SHORT -> 2;
          case FULL -> 3;
        };
    return new LoadReport(
        level,
        refusesAll ? heap.instances().shortage() : "",
        open.stream()
            .map(PartitionReplica::load)
            .sorted(Comparator.comparingInt(LoadReport.PartitionLoad::partitionId))
            .toList());
  }

  Map<Integer, List<Usage>> usage() {
    var byPartition = new TreeMap<Integer, List<Usage>>();
    for (PartitionReplica each : replicas.get())
      if (each.isLeading())
        byPartition.put(each.partitionId(), each.usage().stream().map(LoadWatch::of).toList());
    return byPartition;
  }

  private static Usage of(ProcessUsage usage) {
    return new Usage(
        usage.process(), usage.elements(), usage.nanos(), usage.variableBytes(), usage.growth());
  }
}
