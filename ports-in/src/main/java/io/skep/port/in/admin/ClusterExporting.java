package io.skep.port.in.admin;

import io.skep.domain.engine.admin.export.ExportPhase;
import java.util.Set;
import java.util.concurrent.CompletionStage;

/// Pauses and resumes the exporters of all partitions, from any gateway. Calls fail with an
/// [UnreachableException] if a partition does not respond. Other partitions may then have switched.
public interface ClusterExporting {
  /// The phases that enabled exporters are in, on all partitions; empty if there are none.
  CompletionStage<Set<ExportPhase>> phases();

  /// Pauses or resumes all exporters.
  ///
  /// @param phase any but [ExportPhase#DISABLED]
  CompletionStage<Void> switchTo(ExportPhase phase);
}
