package io.skep.port.in;

import io.skep.domain.engine.process.queue.ProcessName;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// How a broker copes with the work of its processes.
///
/// @param heapPressure 0 with enough room, 1 while fast growth is slowed down, 2 while the heap is
///   short, and 3 while it is full
/// @param heapRefusal why the broker starts no process at all; empty if it does
/// @param partitions one for each open replica, by ascending ID
@NullMarked
public record LoadReport(int heapPressure, String heapRefusal, List<PartitionLoad> partitions) {
  public static final LoadReport NONE = new LoadReport(0, "", List.of());

  /// The name of the health check that fails with a [#heapRefusal].
  public static final String HEAP_CHECK = "heap";

  /// The name of the health check that fails in safe mode.
  public static final String SAFE_MODE_CHECK = "safeMode";

  /// One replica.
  ///
  /// @param isSafeMode whether it leads in safe mode, or will enter safe mode when it leads
  /// @param heldMs for how long each held process has been held; empty on a follower
  /// @param stall `null` unless the replica is stalled
  public record PartitionLoad(
      int partitionId, boolean isSafeMode, Map<ProcessName, Long> heldMs, @Nullable Stall stall) {}

  /// A log entry that has been running for so long that clients' requests time out.
  ///
  /// @param process the one that is running; `null` if the time goes to something else
  public record Stall(long forMs, @Nullable ProcessName process) {}

  /// What one process takes of a partition. Totals begin with the leadership.
  ///
  /// @param elements its active elements
  /// @param nanos the engine's time in total
  /// @param variableBytes the variables written in total
  /// @param growth about what it has added in the last seconds
  public record Usage(
      ProcessName process, long elements, long nanos, long variableBytes, double growth) {}
}
