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

  /// When the current call began, or 0 if none is running. Set without a full fence, because it is
  /// set for every record and matters only after half a minute.
  private final AtomicLong busySinceNanos = new AtomicLong();

  /// The start time of the last call that was logged as blocked.
  private long complainedOf;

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
    busySinceNanos.setRelease(System.nanoTime() | 1);
    try {
      call.run();
      return true;
    } catch (Throwable e) {
      failed(what.get(), e);
      return false;
    } finally {
      busySinceNanos.setRelease(0);
    }
  }

  /// Calls an instance that is being discarded. A failure must not hide the original problem.
  void callQuietly(ExporterHost.Call call) {
    busySinceNanos.setRelease(System.nanoTime() | 1);
    try {
      call.run();
    } catch (Throwable e) {
      LOG.debug("Exporter '{}' of partition {} did not close", id, partitionId, e);
    } finally {
      busySinceNanos.setRelease(0);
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
    long since = busySinceNanos.get();
    return since != 0 && System.nanoTime() - since > HANGS_NANOS;
  }

  /// Warns once about a call that does not return. Only one thread may call this.
  void lookAfter(long acknowledged) {
    long since = busySinceNanos.get();
    if (!hangs() || since == complainedOf) return;
    complainedOf = since;
    LOG.warn(
        "Exporter '{}' of partition {} has been blocked after record {} for more than 30 s. Its records are kept; processing and other exporters are not affected",
        id,
        partitionId,
        acknowledged);
  }
}
