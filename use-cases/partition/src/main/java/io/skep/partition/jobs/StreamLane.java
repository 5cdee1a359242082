package io.skep.partition.jobs;

import io.skep.domain.engine.kernel.permission.OnlyProcesses;
import io.skep.domain.engine.process.job.Job;
import io.skep.domain.engine.process.job.JobCommand.StreamJobs;
import io.skep.partition.log.Pending;
import io.skep.port.out.BrokerClient.JobsAvailable;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedMap;
import java.util.Set;

/// A group of job streams that can take the same jobs (same type, process filter and lease option),
/// with the queue of jobs offered to them. Guarded by [JobStreams].
final class StreamLane {
  /// Further jobs are not offered to streams, and count as missed.
  private static final int MOST_ON_OFFER = 100_000;

  /// @param session of the stream's gateway
  record StreamKey(JobsAvailable session, long streamId) {}

  static final class Stream {
    final Deque<Pending> waiting = new ArrayDeque<>();
    int onTheirWay;
    long lastNanos;
    boolean ended;
    final String worker;
    final long timeoutMs;

    /// By job key, when the stream fetched a missed job, the earliest first. See [MissedJobs].
    final SequencedMap<Long, Long> unfinishedSince = new LinkedHashMap<>();

    Stream(StreamJobs request) {
      this.worker = request.worker();
      this.timeoutMs = request.timeoutMs();
    }
  }

  /// See [io.skep.domain.engine.process.job.JobOrigin#plainQueue].
  final String type;

  /// The processes whose jobs the streams take; `null` for all processes.
  final OnlyProcesses processes;

  final boolean withLease;

  /// The processes whose jobs were offered. A command in the log needs to list only these.
  final Set<String> seenProcesses = new HashSet<>();

  /// In round-robin order: the stream to be served next is first.
  final Map<StreamKey, Stream> streams = new LinkedHashMap<>();

  final OfferedJobs onOffer = new OfferedJobs();
  final TimedOutJobs timedOut = new TimedOutJobs();
  final MissedJobs missed = new MissedJobs();

  /// Whether jobs that were held back may now be available to fetch.
  boolean mayFetch;

  /// Counts the requests that were sent out.
  long filled;

  /// Whether a check is scheduled that the lane makes progress.
  boolean watched;

  StreamLane(String type, StreamJobs first) {
    this.type = type;
    this.processes = first.processes();
    this.withLease = first.withLease();
  }

  boolean isFor(StreamJobs request) {
    return withLease == request.withLease() && Objects.equals(processes, request.processes());
  }

  boolean mayTake(Job job) {
    return !streams.isEmpty()
        && !isFull()
        && (withLease || !job.origin().isLeased())
        && (processes == null || processes.has(job.origin().processId()));
  }

  boolean isFull() {
    return onOffer.size() >= MOST_ON_OFFER;
  }

  boolean isWaiting() {
    for (Stream stream : streams.values()) if (!stream.waiting.isEmpty()) return true;
    return false;
  }

  boolean hasWorker(String worker) {
    return streams.values().stream().anyMatch(stream -> stream.worker.equals(worker));
  }

  boolean hasOtherWorker(String worker) {
    return streams.values().stream().anyMatch(stream -> !stream.worker.equals(worker));
  }

  /// Moves a stream behind the others, unless it has ended.
  void moveToBack(StreamKey key) {
    Stream stream = streams.remove(key);
    if (stream != null) streams.put(key, stream);
  }
}
