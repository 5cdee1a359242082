package io.skep.port.in.query;

import io.skep.domain.protocol.QueryResult.HistoryStatus;
import java.util.List;
import java.util.concurrent.CompletionStage;

/// Reports whether the history of each partition is complete.
public interface HistoryStatuses {

  /// Returns the status from each partition's leader, in partition order. Omits gaps that are older
  /// than all retained data, and leaders whose version does not record gaps.
  ///
  /// @return fails with [ReadingException] if a leader does not answer in time
  CompletionStage<List<HistoryStatus>> all();
}
