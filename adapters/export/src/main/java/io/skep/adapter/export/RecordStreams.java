package io.skep.adapter.export;

import io.micrometer.core.instrument.MeterRegistry;
import io.skep.adapter.export.host.ExporterHost;
import io.skep.adapter.export.host.ExporterStates;
import io.skep.adapter.export.host.PartitionExporters;
import io.skep.adapter.export.stream.RecordFiles;
import io.skep.domain.cluster.Broker;
import io.skep.domain.cluster.PartitionRole;
import io.skep.domain.cluster.PartitionState;
import io.skep.domain.cluster.Topology;
import io.skep.domain.engine.admin.record.Record;
import io.skep.domain.protocol.PeerCall.ReadRecords;
import io.skep.port.out.BrokerClient;
import io.skep.port.out.Membership;
import io.skep.port.out.RecordSink;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// The record streams of this broker's partitions, and their exporters. No stream exists while no
/// exporter is configured.
@Singleton
public final class RecordStreams implements RecordSink {
  /// The size in bytes at which the next record file begins.
  private static final long SEGMENT_BYTES = 16 << 20;

  private final ExportSettings settings;
  private final BrokerClient brokers;
  private final Membership membership;
  private final ExporterHost host;
  private final ExporterSupervisor care;
  private final RecordMeters recordMeters;
  private final Map<Integer, Partition> partitions = new ConcurrentSkipListMap<>();
  private volatile boolean closing;

  /// A partition that this broker holds.
  static final class Partition {
    final int id;
    final PartitionRecords records;
    final PartitionExporters exporters;
    final MissingRecords missing;
    final RecordRepair repair;

    /// The term in which this broker is the leader; 0 while it is not.
    private volatile long term;

    Partition(
        int id,
        PartitionRecords records,
        PartitionExporters exporters,
        MissingRecords missing,
        RecordRepair repair) {
      this.id = id;
      this.records = records;
      this.exporters = exporters;
      this.missing = missing;
      this.repair = repair;
    }

    boolean isLed() {
      return term > 0;
    }
  }

  @Inject
  RecordStreams(
      ExportSettings settings,
      BrokerClient brokers,
      Membership membership,
      MeterRegistry meters,
      ExporterSupervisor care) {
    this.settings = settings;
    this.brokers = brokers;
    this.membership = membership;
    this.care = care;
    this.recordMeters = new RecordMeters(meters);
    this.host =
        new ExporterHost(
            settings.exporters(), settings.clusterName(), settings.brokerVersion(), meters);
  }

  /// Validates the exporters. They start on a partition when this broker becomes its leader.
  ///
  /// @throws IllegalStateException if an exporter cannot be used; the message names it
  public void start() {
    if (!isOpen()) return;
    host.check();
    membership.onChange(this::changed);
    care.start(partitions.values());
  }

  /// Closes the exporters while the partitions still run, so their final positions are replicated.
  public void stopExporters() {
    if (!isOpen()) return;
    closing = true;
    for (Partition partition : partitions.values()) {
      partition.missing.close();
      partition.repair.close();
      partition.exporters.close();
    }
    care.stop();
  }

  /// Writes the remaining records to the files.
  public void stop() {
    for (Partition partition : partitions.values()) {
      partition.repair.close();
      partition.records.close();
    }
  }

  @Override
  public boolean isOpen() {
    return !settings.exporters().isEmpty();
  }

  @Override
  public void accept(int partitionId, List<Record> records) {
    partition(partitionId).records.accept(records);
  }

  @Override
  public boolean give(ReadRecords wanted, int maxBytes, Consumer<byte[]> answer) {
    if (!isOpen()) return false;
    partition(wanted.partitionId()).records.give(wanted, maxBytes, answer);
    return true;
  }

  @Override
  public void persist(int partitionId, long position) {
    if (isOpen()) partition(partitionId).records.persist(position);
  }

  @Override
  public void restored(int partitionId, long position) {
    if (isOpen()) partition(partitionId).records.restored(position);
  }

  @Override
  public void copy(int partitionId, long position, Path directory) throws IOException {
    if (isOpen()) partition(partitionId).records.copy(position, directory);
  }

  @Override
  public boolean isWhole(int partitionId, long restored) {
    Partition partition = partition(partitionId);
    partition.records.settle(restored);
    return !partition.missing.isFetching();
  }

  @Override
  public boolean isDelivered(int partitionId) {
    return isWhole(partitionId, 0) && partition(partitionId).exporters.haveAll();
  }

  @Override
  public boolean keepsBefore(int partitionId, long position) {
    try {
      return RecordFiles.hasAnyBefore(directory(partitionId), position);
    } catch (IOException _) {
      // If the files cannot be listed, assume that the records still exist.
      return true;
    }
  }

  @Override
  public void delete(int partitionId) throws IOException {
    Partition partition = partitions.remove(partitionId);
    if (partition != null) {
      partition.missing.close();
      partition.repair.close();
      partition.exporters.remove();
      recordMeters.remove(partitionId);
      partition.records.close();
    }
    Path directory = directory(partitionId);
    if (!Files.exists(directory)) return;
    try (Stream<Path> files = Files.list(directory)) {
      for (Path file : files.toList()) Files.deleteIfExists(file);
    }
    Files.delete(directory);
  }

  private Path directory(int partitionId) {
    return settings.directory().resolve(Integer.toString(partitionId));
  }

  /// The partitions on this broker whose record streams are open.
  Collection<Partition> partitions() {
    return partitions.values();
  }

  private Partition partition(int partitionId) {
    Partition partition = partitions.get(partitionId);
    return partition != null ? partition : partitions.computeIfAbsent(partitionId, this::open);
  }

  private Partition open(int partitionId) {
    Path directory = directory(partitionId);
    try {
      RecordFiles files = RecordFiles.open(directory, SEGMENT_BYTES);
      ExporterStates states = ExporterStates.open(directory.resolve(ExporterStates.FILE));
      var exporters = new PartitionExporters(partitionId, host, files, states);
      var missing = new MissingRecords(partitionId, settings, files, states, brokers, membership);
      var records =
          new PartitionRecords(
              partitionId, files, states, host.ids(), exporters::wake, missing::fetch);
      recordMeters.add(partitionId, records);
      missing.fetch();
      // The range of a file is unknown while the records after it are missing.
      Supplier<List<RecordSource>> sources =
          () ->
              missing.isFetching()
                  ? List.of()
                  : RecordSource.all(
                      membership.topology(), settings.nodeId(), partitionId, brokers, states);
      var repair = new RecordRepair(partitionId, files, records, sources);
      return new Partition(partitionId, records, exporters, missing, repair);
    } catch (IOException e) {
      throw new UncheckedIOException(
          "Expected to open the records in '%s', but: %s".formatted(directory, e), e);
    }
  }

  private void changed(Topology topology) {
    Broker self = topology.broker(settings.nodeId());
    if (self == null || closing) return;
    for (PartitionState state : self.partitions()) {
      long term = state.role() == PartitionRole.LEADER ? Math.max(1, state.term()) : 0;
      if (term == 0 && !partitions.containsKey(state.partitionId())) continue;
      Partition partition = partition(state.partitionId());
      synchronized (partition) {
        if (partition.term == term) continue;
        partition.term = term;
        partition.exporters.close();
      }
      if (term > 0)
        partition.records.afterwards(
            () -> partition.missing.whenWhole(() -> lead(partition, term)));
    }
  }

  private void lead(Partition partition, long term) {
    synchronized (partition) {
      // This broker may have lost leadership meanwhile.
      if (!closing && partition.term == term) partition.exporters.open();
    }
  }
}
