package io.skep.adapter.export;

import io.skep.adapter.export.host.ExporterSettings;
import io.skep.adapter.export.host.ExporterStates;
import io.skep.adapter.export.stream.Gap;
import io.skep.adapter.export.stream.RecordFiles;
import io.skep.adapter.export.stream.RecordTransfer;
import io.skep.domain.cluster.Topology;
import io.skep.port.out.BrokerClient;
import io.skep.port.out.Membership;
import java.io.IOException;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Fetches the records that this replica lacks from other replicas. Records are missing if the
/// replica installed a snapshot instead of applying the log that produces them. No exporter starts
/// until they have arrived.
final class MissingRecords {
  private static final Logger LOG = LoggerFactory.getLogger(MissingRecords.class);
  private static final long STOP_MS = 2_000;
  private static final long RETRY_MS = 500;

  /// The number of failed attempts after which a warning is logged.
  private static final int LONG = 20;

  private final int partitionId;
  private final ExportSettings settings;
  private final RecordFiles files;
  private final ExporterStates states;
  private final BrokerClient brokers;
  private final Membership membership;
  private final List<String> exporters;

  /// `null` while nothing is missing.
  private Thread thread;

  private Runnable whenWhole = () -> {};
  private volatile boolean closed;

  MissingRecords(
      int partitionId,
      ExportSettings settings,
      RecordFiles files,
      ExporterStates states,
      BrokerClient brokers,
      Membership membership) {
    this.partitionId = partitionId;
    this.settings = settings;
    this.files = files;
    this.states = states;
    this.brokers = brokers;
    this.membership = membership;
    this.exporters = settings.exporters().stream().map(ExporterSettings::id).toList();
  }

  /// Starts fetching, unless nothing is missing or a fetch is already running.
  synchronized void fetch() {
    if (thread != null || closed || states.gap() == null) return;
    thread = Thread.ofVirtual().name("missing-records-" + partitionId).start(this::run);
  }

  /// Runs an action once no records are missing. Replaces any action that is still waiting.
  void whenWhole(Runnable action) {
    synchronized (this) {
      if (thread != null) {
        whenWhole = action;
        return;
      }
    }
    action.run();
  }

  synchronized boolean isFetching() {
    return thread != null;
  }

  private void run() {
    try {
      for (int tries = 1; !closed; ) {
        Gap gap = states.gap();
        if (gap == null && end()) return;
        if (gap == null || fetch(gap)) {
          tries = 1;
          continue;
        }
        if (tries++ == LONG) complain(gap);
        Thread.sleep(RETRY_MS);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /// @return `false` if a new gap has appeared
  private boolean end() {
    Runnable action;
    synchronized (this) {
      if (states.gap() != null) return false;
      thread = null;
      action = whenWhole;
      // Run the action only once: the exporters that it opens stay open.
      whenWhole = () -> {};
    }
    action.run();
    return true;
  }

  private void complain(Gap gap) {
    LOG.warn(
        "Partition {}: exporters are waiting for records {} to {}, which are on unreachable brokers. To skip these records, disable the exporters and enable them again",
        partitionId,
        gap.after() + 1,
        gap.upTo());
  }

  /// @return whether there was any progress
  private boolean fetch(Gap gap) {
    try {
      if (states.lowest(exporters) >= gap.upTo()) {
        filled(gap.upTo());
        return true;
      }
      Topology topology = membership.topology();
      int without = 0;
      for (RecordSource source :
          RecordSource.all(topology, settings.nodeId(), partitionId, brokers, states)) {
        if (fetch(gap, source)) return true;
        if (source.hasNone()) without++;
      }
      if (topology.partitionCount() == 0 || without < topology.replicaCount(partitionId) - 1)
        return false;
      // A gap at the very start only means that the exporters are new, unless a file was damaged.
      if (gap.after() > 0 || files.wasTruncated())
        LOG.warn(
            "Partition {}: no replica has records {} to {}. They were produced while no exporter was configured, or their file was damaged",
            partitionId,
            gap.after() + 1,
            gap.upTo());
      filled(gap.upTo());
      return true;
    } catch (IOException e) {
      LOG.warn(
          "Partition {}: expected to fetch missing records, but: {}", partitionId, e.toString());
      return false;
    }
  }

  private void filled(long upTo) throws IOException {
    states.filled(upTo);
    states.store();
  }

  /// @return whether any part of the gap was fetched
  private boolean fetch(Gap gap, RecordSource source) throws IOException {
    RecordTransfer shipment = source.fetch(gap, () -> closed);
    if (closed || shipment.position() == gap.after()) return false;
    files.insert(gap.after(), shipment);
    filled(shipment.position());
    LOG.info(
        "Partition {}: fetched records {} to {} from broker {}",
        partitionId,
        gap.after() + 1,
        shipment.position(),
        source.nodeId());
    return true;
  }

  /// Stops fetching. Nothing is written after this returns, unless the disk hangs.
  void close() {
    Thread running;
    synchronized (this) {
      closed = true;
      running = thread;
    }
    if (running == null) return;
    running.interrupt();
    try {
      running.join(STOP_MS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
