package io.skep.port.in.query;

import io.skep.domain.search.HistoryLoss;
import io.skep.port.in.TenantScope;
import java.util.List;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/// Reports which instances the history lacks, so that statistics can be marked as incomplete.
public interface HistoryLosses {

  /// Finds the losses of all partitions that overlap a period. Call it after counting, so that it
  /// includes what was removed meanwhile. Deletions count only if the scope covers their process.
  ///
  /// @param fromMs inclusive, in epoch milliseconds
  /// @param toMs exclusive
  /// @param tenantId `null` for all
  /// @param processId `null` for all
  /// @return sorted by cause and time; fails with [ReadingException] if a leader does not answer in
  ///   time
  CompletionStage<List<HistoryLoss>> within(
      TenantScope scope,
      long fromMs,
      long toMs,
      @Nullable String tenantId,
      @Nullable String processId);
}
