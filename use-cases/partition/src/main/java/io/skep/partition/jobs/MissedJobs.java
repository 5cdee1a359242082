package io.skep.partition.jobs;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import io.skep.domain.engine.process.job.ActivatedJob;
import io.skep.domain.engine.process.job.JobCommand.StreamJobs;
import io.skep.partition.jobs.StreamLane.Stream;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/// Paces how a lane's streams fetch the waiting jobs that the lane was never offered. Not safe for
/// use by several threads.
///
/// These jobs can be a backlog of any size, and some clients read a stream without flow control. A
/// stream therefore fetches more only after its worker has finished earlier ones, as a poll does.
@NullMarked
final class MissedJobs {
  /// After which time streams look for jobs that were given back or left to polls. A job that
  /// cannot be delivered would otherwise circulate without a pause.
  static final long DELAY_MS = 1_000;

  /// By job key, the stream whose worker has not finished the job.
  private final Map<Long, Stream> holders = new HashMap<>();

  /// Whether such jobs may be waiting.
  boolean mayExist;

  private boolean wantsEarlierJobs;

  /// Looks for the jobs from before the lane existed, unless it has done so before.
  void wantEarlierJobs() {
    mayExist |= !wantsEarlierJobs;
    wantsEarlierJobs = true;
  }

  /// Whether a stream has at most one batch unfinished, so that it may fetch another.
  boolean hasRoom(Stream stream, long nowNanos) {
    // Covers the jobs whose end was not seen, such as one that is canceled before it is delivered.
    long timeoutNanos = MILLISECONDS.toNanos(stream.timeoutMs);
    var unfinished = stream.unfinishedSince;
    while (!unfinished.isEmpty() && nowNanos - unfinished.firstEntry().getValue() >= timeoutNanos)
      holders.remove(unfinished.pollFirstEntry().getKey(), stream);
    return unfinished.size() <= StreamJobs.MOST_FETCHED;
  }

  void fetched(Stream stream, List<ActivatedJob> jobs, long nowNanos) {
    for (ActivatedJob job : jobs) {
      holders.put(job.key(), stream);
      stream.unfinishedSince.putLast(job.key(), nowNanos);
    }
  }

  /// Notes that a worker no longer has a job.
  ///
  /// @return whether a stream may be able to fetch now
  boolean finished(long jobKey) {
    Stream stream = holders.isEmpty() ? null : holders.remove(jobKey);
    if (stream == null) return false;
    stream.unfinishedSince.remove(jobKey);
    return mayExist;
  }
}
