package io.skep.port.in;

import io.skep.domain.engine.operation.dryrun.OutdatedJob;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;

/// Finds out whether the jobs that a migration would keep under their old type still have workers.
public interface OutdatedJobs {
  /// The most job types that a dry run lists, and that a migration recreates.
  int MAX_TYPES = 100;

  /// Completes with at most [#MAX_TYPES] groups: first those without a worker, then the largest.
  /// Fails with a [io.skep.port.in.query.ReadingException] if the workers cannot be read.
  ///
  /// @param counts from [OutdatedJob#count]
  CompletionStage<List<Group>> withWorkers(Map<OutdatedJob, Long> counts);

  /// Jobs with the same old and new type.
  ///
  /// @param hasWorker whether a worker requests the old type
  record Group(OutdatedJob job, long count, boolean hasWorker) {}
}
