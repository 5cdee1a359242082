package io.skep.domain.protocol;

import io.skep.domain.engine.process.queue.ProcessName;
import java.util.Comparator;

/// What one process takes of a partition, as measured since its leader began to lead.
///
/// @param instances the number of running instances, including called ones
/// @param elements the number of active elements within them
/// @param nanos the engine's time in total
/// @param timePercent the share of the last few seconds that the engine has spent on it, 0 to 100
/// @param variableBytes the variables written in total
public record ProcessFigures(
    ProcessName process,
    long instances,
    long elements,
    long nanos,
    int timePercent,
    long variableBytes) {

  /// The process that takes the most time now comes first, and then the largest.
  public static final Comparator<ProcessFigures> HEAVIEST_FIRST =
      Comparator.comparingInt(ProcessFigures::timePercent)
          .thenComparingLong(each -> each.instances + each.elements)
          .thenComparingLong(ProcessFigures::nanos)
          .reversed()
          .thenComparing(each -> each.process.bpmnProcessId())
          .thenComparing(each -> each.process.tenantId());

  /// The figures of a process that takes nothing.
  public static ProcessFigures none(ProcessName process) {
    return new ProcessFigures(process, 0, 0, 0, 0, 0);
  }

  /// Adds the figures of another partition. The share of time is the higher one, because one busy
  /// partition is enough to delay other processes.
  public ProcessFigures plus(ProcessFigures other) {
    return new ProcessFigures(
        process,
        instances + other.instances,
        elements + other.elements,
        nanos + other.nanos,
        Math.max(timePercent, other.timePercent),
        variableBytes + other.variableBytes);
  }
}
