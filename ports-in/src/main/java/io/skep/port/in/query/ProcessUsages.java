package io.skep.port.in.query;

import io.skep.domain.engine.process.queue.Pause;
import io.skep.domain.protocol.ProcessFigures;
import io.skep.port.in.TenantScope;
import java.util.List;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/// Reads from the partitions' leaders what each process takes, and whether it is held or paused.
/// Needs no history. The stage never fails.
public interface ProcessUsages {
  /// The processes of the caller's tenants whose instances the caller may read.
  CompletionStage<Report> report(TenantScope scope);

  /// The usage in the whole cluster.
  ///
  /// @param items held processes first, then paused ones, and the heaviest first within each group
  /// @param missingPartitions those whose leader did not answer, so that their figures are missing
  /// @param safeModePartitions those on which all processes wait
  /// @param isTruncated whether a partition has left out its lightest processes
  record Report(
      List<Item> items,
      List<Integer> missingPartitions,
      List<Integer> safeModePartitions,
      boolean isTruncated) {}

  /// One process.
  ///
  /// @param heldOn the partitions that hold it, ascending
  /// @param pause `null` if no partition has it paused
  record Item(ProcessFigures figures, List<Integer> heldOn, @Nullable Pause pause) {}
}
