package io.skep.partition;

import io.skep.port.in.LoadReport;
import io.skep.port.in.LoadReport.PartitionLoad;
import io.skep.port.in.NodeStatus.Check;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;

/// Turns a [LoadReport] into health checks, which exist only while there is a problem. They name no
/// process, because `/health` needs no credentials.
@NullMarked
final class LoadChecks {
  private LoadChecks() {}

  static List<Check> of(LoadReport load) {
    var checks = new ArrayList<Check>();
    if (!load.heapRefusal().isEmpty())
      checks.add(
          new Check(
              LoadReport.HEAP_CHECK,
              false,
              load.heapRefusal() + ": no process is started; the log names the largest ones"));
    add(
        new Check("stall", false, "partitions %s are stalled; the log names the process"),
        each -> each.stall() != null,
        load,
        checks);
    add(
        new Check(
            LoadReport.SAFE_MODE_CHECK,
            false,
            "this broker runs partitions %s only in safe mode; see docs/operate/crash-loops.md"),
        PartitionLoad::isSafeMode,
        load,
        checks);
    // A detail, because a hold keeps the broker working for all other processes.
    add(
        new Check("heldProcesses", true, "partitions %s hold a growing process; the log names it"),
        each -> !each.heldMs().isEmpty(),
        load,
        checks);
    return checks;
  }

  /// Adds a check with the IDs of the affected partitions in its detail, if there are any.
  private static void add(
      Check template, Predicate<PartitionLoad> isAffected, LoadReport load, List<Check> checks) {
    List<Integer> ids =
        load.partitions().stream().filter(isAffected).map(PartitionLoad::partitionId).toList();
    if (!ids.isEmpty())
      checks.add(new Check(template.name(), template.isUp(), template.detail().formatted(ids)));
  }
}
