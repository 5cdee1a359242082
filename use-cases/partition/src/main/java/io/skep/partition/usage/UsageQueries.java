package io.skep.partition.usage;

import io.skep.domain.engine.process.queue.Holds;
import io.skep.domain.protocol.PartitionQuery.ReadProcessUsage;
import io.skep.domain.protocol.ProcessFigures;
import io.skep.domain.protocol.QueryResult.ProcessUsageRead;
import java.util.List;

/// Answers [ReadProcessUsage] without the engine's lock, because the answer is needed most while a
/// partition is stalled.
public final class UsageQueries {
  /// How many processes an answer lists at most.
  static final int MAX_PROCESSES = 2_000;

  private UsageQueries() {}

  /// Call it on the leader, from any thread.
  public static ProcessUsageRead answer(ReadProcessUsage query, UsageMeter meter, Holds holds) {
    List<ProcessFigures> all = query.withFigures() ? figures(meter, query.tenantIds()) : List.of();
    return new ProcessUsageRead(
        all.subList(0, Math.min(all.size(), MAX_PROCESSES)),
        all.size() > MAX_PROCESSES,
        holds.processes(),
        holds.isSafeMode(),
        meter.pauses().all());
  }

  private static List<ProcessFigures> figures(UsageMeter meter, List<String> tenantIds) {
    return meter.all().stream()
        .filter(usage -> usage.size() > 0 || usage.nanos() > 0)
        .filter(usage -> tenantIds.isEmpty() || tenantIds.contains(usage.process().tenantId()))
        .map(UsageQueries::figures)
        .sorted(ProcessFigures.HEAVIEST_FIRST)
        .toList();
  }

  private static ProcessFigures figures(ProcessUsage usage) {
    return new ProcessFigures(
        usage.process(),
        usage.instances(),
        usage.elements(),
        usage.nanos(),
        Math.clamp(Math.round(100 * usage.timeShare()), 0, 100),
        usage.variableBytes());
  }
}
