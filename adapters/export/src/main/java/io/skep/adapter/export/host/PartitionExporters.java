package io.skep.adapter.export.host;

import static java.util.Objects.requireNonNull;

import io.skep.adapter.export.stream.RecordFiles;
import io.skep.adapter.export.stream.RecordReader;
import io.skep.adapter.export.typed.TypedRecords;
import io.skep.domain.engine.admin.export.ExportCommand.Acknowledgement;
import io.skep.domain.engine.admin.export.ExportPhase;
import io.skep.domain.protocol.ExporterProgress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// The exporters of one partition, which run while this broker leads it.
public final class PartitionExporters {
  private final int partitionId;
  private final ExporterHost host;
  private final RecordFiles files;
  private final ExporterStates states;

  /// The latest run of each exporter, by ID. A closed run stays until a new one replaces it.
  private final Map<String, ExporterRun> runs = new LinkedHashMap<>();

  private volatile List<ExporterRun> working = List.of();

  public PartitionExporters(
      int partitionId, ExporterHost host, RecordFiles files, ExporterStates states) {
    this.partitionId = partitionId;
    this.host = host;
    this.files = files;
    this.states = states;
    for (ExporterSettings settings : host.exporters())
      host.meters().add(partitionId, settings.id(), this);
  }

  /// Starts the exporters. Call it once this broker is the leader and no records are missing.
  public synchronized void open() {
    var opened = new ArrayList<ExporterRun>();
    for (ExporterSettings settings : host.exporters()) {
      String id = settings.id();
      ExporterRun before = runs.get(id);
      boolean isAhead = before != null && before.acknowledged() > states.position(id);
      long position = isAhead ? requireNonNull(before).acknowledged() : states.position(id);
      var run =
          new ExporterRun(
              settings,
              partitionId,
              () -> host.make(settings),
              host.context(settings, partitionId, states::now),
              new RecordReader(files, position),
              new TypedRecords(partitionId, host.brokerVersion()),
              states,
              position,
              isAhead ? requireNonNull(before).metadata() : states.metadata(id));
      run.start(before);
      runs.put(id, run);
      opened.add(run);
    }
    working = List.copyOf(opened);
  }

  /// Stops the exporters without waiting, for example when this broker loses leadership.
  public synchronized void close() {
    working.forEach(ExporterRun::close);
    working = List.of();
  }

  /// Stops the exporters and removes their metrics, because the partition has left this broker.
  public void remove() {
    close();
    host.meters().remove(partitionId);
  }

  /// Whether all enabled exporters run on this broker, and have acknowledged every record.
  public boolean haveAll() {
    return host.exporters().stream()
        .map(ExporterSettings::id)
        .allMatch(
            id -> phase(id) == ExportPhase.DISABLED || acknowledged(id) >= files.lastRecord());
  }

  /// Waits until all closed exporters have ended, which may take a while.
  ///
  /// @return the IDs of the exporters that have not ended within the timeout
  public synchronized List<String> awaitEnd(Duration timeout) throws InterruptedException {
    long deadline = System.nanoTime() + timeout.toNanos();
    var late = new ArrayList<String>();
    for (ExporterRun run : runs.values()) {
      Duration left = Duration.ofNanos(Math.max(1, deadline - System.nanoTime()));
      if (!run.awaitEnd(left)) late.add(run.settings().id());
    }
    return late;
  }

  /// Wakes the exporters after new records or a change of phase.
  public void wake() {
    for (ExporterRun run : working) run.wake();
  }

  /// The problem of an exporter that runs here, or an empty string if none is known.
  public String problem(String id) {
    for (ExporterRun run : working) if (run.settings().id().equals(id)) return run.problem();
    return "";
  }

  /// Logs a warning for each exporter that is blocked in a call.
  public void lookAfter() {
    for (ExporterRun run : working) run.lookAfter();
  }

  public ExportPhase phase(String id) {
    return states.phase(id);
  }

  /// Returns an exporter's progress, even if it does not run here yet.
  public ExporterProgress progress(String id, String problem) {
    ExportPhase phase = phase(id);
    long position = Math.max(acknowledged(id), distributed(id));
    long lag = phase == ExportPhase.DISABLED ? 0 : Math.max(0, files.lastRecord() - position);
    return new ExporterProgress(id, partitionId, phase, position, lag, problem);
  }

  long backlogBytes() {
    return files.bytes();
  }

  /// The acknowledged position of an exporter that runs here; -1 if it does not.
  long acknowledged(String id) {
    for (ExporterRun run : working) if (run.settings().id().equals(id)) return run.acknowledged();
    return -1;
  }

  /// The exporter's position as replicated to all replicas.
  long distributed(String id) {
    return states.position(id);
  }

  /// How many positions an exporter that runs here is behind; 0 if it does not run here.
  long lag(String id) {
    long acknowledged = acknowledged(id);
    return acknowledged < 0 ? 0 : Math.max(0, files.lastRecord() - acknowledged);
  }

  /// The positions that are not replicated yet, of exporters that run here or were closed.
  public synchronized List<Acknowledgement> news() {
    var news = new ArrayList<Acknowledgement>();
    for (ExporterRun run : runs.values()) {
      String id = run.settings().id();
      long position = run.acknowledged();
      if (states.phase(id) == ExportPhase.EXPORTING && position > states.position(id))
        news.add(new Acknowledgement(id, position, run.metadata()));
    }
    return news;
  }

  /// Deletes the records that no exporter needs, and the oldest ones beyond the backlog limit.
  public void trim(long backlogBytes) {
    long lowest = states.lowest(host.ids());
    // Use local positions: a full disk may block their replication, and this may free space.
    var here = working;
    if (!here.isEmpty()) {
      lowest = Long.MAX_VALUE;
      for (ExporterRun run : here) {
        switch (states.phase(run.settings().id())) {
          case DISABLED -> {}
          case SOFT_PAUSED -> lowest = Math.min(lowest, states.position(run.settings().id()));
          case EXPORTING, PAUSED -> lowest = Math.min(lowest, run.acknowledged());
        }
      }
    }
    files.deleteUpTo(lowest);
    files.deleteDownTo(backlogBytes);
  }
}
