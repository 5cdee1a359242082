package io.skep.adapter.connector.job;

import io.skep.domain.engine.process.job.JobCommand.CompleteJob;
import io.skep.domain.engine.process.job.JobCommand.FailJob;
import io.skep.domain.engine.process.job.JobCommand.JobOutcome;
import io.skep.domain.engine.process.job.JobCommand.ThrowError;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Outcomes of calls that the engine could not take, because the instance was suspended or the
/// partition unavailable. When such a job is activated again, its outcome is delivered instead of
/// repeating the call. In memory only; the oldest are dropped first. Thread-safe.
final class UndeliveredOutcomes {
  /// Allows for the entry itself.
  private static final int OVERHEAD_BYTES = 1 << 10;

  private final long maxBytes;
  private final Map<Long, Outcome> byJob = new LinkedHashMap<>();
  private long bytes;

  /// @param retries of the job when its call was made
  record Outcome(JobOutcome command, CallProgress progress, int retries) {}

  UndeliveredOutcomes(long maxBytes) {
    this.maxBytes = maxBytes;
  }

  synchronized void keep(long jobKey, Outcome outcome) {
    forget(jobKey);
    byJob.put(jobKey, outcome);
    bytes += bytesOf(outcome);
    while (bytes > maxBytes && byJob.size() > 1) forget(byJob.keySet().iterator().next());
  }

  /// `null` if there is none, or if it is a failure that has evidently arrived after all.
  synchronized @Nullable Outcome of(long jobKey, int retries) {
    Outcome kept = byJob.get(jobKey);
    if (kept != null && kept.command() instanceof FailJob && kept.retries() != retries)
      forget(jobKey);
    return byJob.get(jobKey);
  }

  synchronized void forget(long jobKey) {
    Outcome kept = byJob.remove(jobKey);
    if (kept != null) bytes -= bytesOf(kept);
  }

  private static long bytesOf(Outcome outcome) {
    return OVERHEAD_BYTES
        + outcome.command().variables().text().length
        + switch (outcome.command()) {
          case CompleteJob _ -> 0L;
          case FailJob fail -> 2L * fail.errorMessage().length();
          case ThrowError error -> 2L * error.errorMessage().length();
        };
  }
}
