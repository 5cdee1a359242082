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

  /// When the call that is under way began, 0 if none is. Set without a fence, as that is done for
  /// every record and matters after half a minute.
  private final AtomicLong busySinceNanos = new AtomicLong();

  /// Which call was last said to take long.
  private long complainedOf;

  ExporterCalls(String id, int partitionId) {
    this.id = id;
    this.partitionId = partitionId;
  }

  boolean call(String what, ExporterHost.Call call) {
    return call(() -> what, call);
  }

  /// Makes a call, and notes its failure.
  ///
  /// @param what is asked only if it fails
  /// @return whether the call has returned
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

  /// For an instance that is given up: its failure must not hide the reason for that.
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

  /// Logs that the records of so many positions were gone before the exporter had them, if any.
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

  /// Empty if nothing is known to be wrong. From any thread.
  String problem() {
    return hangs() ? "it has been busy with one record for more than 30 s" : problem;
  }

  private boolean hangs() {
    long since = busySinceNanos.get();
    return since != 0 && System.nanoTime() - since > HANGS_NANOS;
  }

  /// Warns once of a call that does not return. By one thread.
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
