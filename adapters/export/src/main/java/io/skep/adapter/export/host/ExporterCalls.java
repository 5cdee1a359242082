package io.skep.adapter.export.host;

import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Calls an exporter, which may throw or hang, and tracks its health.
final class ExporterCalls {
  private static final Logger LOG = LoggerFactory.getLogger(ExporterRun.class);
  private static final long HANGS_NANOS = 30_000_000_000L;

  private final String id;
  private final int partitionId;
  private volatile String problem = "";

  /// The number of the current call, or 0 if none is running. It is set for every record, so it
  /// needs neither a full fence nor the clock: [#lookAfter] measures how long a call takes.
  private final AtomicLong running = new AtomicLong();

  /// How many calls have begun.
  private long begun;

  /// The call that [#lookAfter] saw last, and when it first saw that call.
  private long seen;

  private long seenAtNanos;

  /// The last call that was found to be blocked.
  private volatile long blocked = -1;

  ExporterCalls(String id, int partitionId) {
    this.id = id;
    this.partitionId = partitionId;
  }

  boolean call(String what, ExporterHost.Call call) {
    return call(() -> what, call);
  }

  /// Makes a call, and records its failure.
  ///
  /// @param what describes the call; evaluated only on failure
  /// @return whether the call returned normally
  boolean call(Supplier<String> what, ExporterHost.Call call) {
    running.setRelease(++begun);
    try {
      call.run();
      return true;
    } catch (Throwable e) {
      failed(what.get(), e);
      return false;
    } finally {
      running.setRelease(0);
    }
  }

  /// Calls an instance that is being discarded. A failure must not hide the original problem.
  void callQuietly(ExporterHost.Call call) {
    running.setRelease(++begun);
    try {
      call.run();
    } catch (Throwable e) {
      LOG.debug("Exporter '{}' of partition {} did not close", id, partitionId, e);
    } finally {
      running.setRelease(0);
    }
  }

  void failed(String what, Throwable e) {
    boolean isNew = problem.isEmpty();
    problem = "expected to %s, but: %s".formatted(what, e);
    if (isNew)
      LOG.error(
          "Exporter '{}' of partition {}: expected to {}, but it failed. Records that it has not exported are kept",
          id,
          partitionId,
          what,
          e);
  }

  /// Logs an error if records were deleted before the exporter received them.
  void missed(long positions) {
    if (positions == 0) return;
    LOG.error(
        "Exporter '{}' of partition {} has missed the records of {} positions: its backlog exceeded skep.broker.exporting.backlogSize",
        id,
        partitionId,
        positions);
  }

  void succeeded() {
    if (!problem.isEmpty())
      LOG.info("Exporter '{}' of partition {} has recovered", id, partitionId);
    problem = "";
  }

  /// The current problem, or an empty string if none is known. May be called from any thread.
  String problem() {
    return hangs() ? "it has been busy with one record for more than 30 s" : problem;
  }

  private boolean hangs() {
    return running.get() == blocked;
  }

  /// Detects a call that does not return, and warns once. One thread must call this regularly.
  ///
  /// @param nowNanos as from [System#nanoTime]
  void lookAfter(long acknowledged, long nowNanos) {
    long call = running.get();
    if (call != seen) {
      seen = call;
      seenAtNanos = nowNanos;
    }
    if (call == 0 || call == blocked || nowNanos - seenAtNanos <= HANGS_NANOS) return;
    blocked = call;
    LOG.warn(
        "Exporter '{}' of partition {} has been blocked after record {} for more than 30 s. Its records are kept; processing and other exporters are not affected",
        id,
        partitionId,
        acknowledged);
  }
}
