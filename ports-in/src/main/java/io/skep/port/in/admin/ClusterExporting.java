package io.skep.port.in.admin;

import io.skep.domain.engine.admin.export.ExportPhase;
import java.util.Set;
import java.util.concurrent.CompletionStage;

/// Pauses and resumes the exporters of all partitions, from any gateway. Calls fail with an
/// [UnreachableException] if a partition does not answer; others may have obeyed then.
public interface ClusterExporting {
  /// The phases that enabled exporters are in, on all partitions; empty if there are none.
  CompletionStage<Set<ExportPhase>> phases();

  /// Has all exporters go on or wait.
  ///
  /// @param phase any but [ExportPhase#DISABLED]
  CompletionStage<Void> switchTo(ExportPhase phase);
}
