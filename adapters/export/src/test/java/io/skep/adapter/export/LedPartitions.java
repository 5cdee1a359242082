package io.skep.adapter.export;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.skep.adapter.export.host.ExporterSettings;
import io.skep.domain.cluster.Address;
import io.skep.domain.cluster.Broker;
import io.skep.domain.cluster.PartitionRole;
import io.skep.domain.cluster.PartitionState;
import io.skep.domain.cluster.Topology;
import io.skep.domain.engine.Answer;
import io.skep.domain.engine.admin.export.ExportCommand.AcknowledgeRecords;
import io.skep.domain.engine.admin.export.ExportPhase;
import io.skep.domain.engine.admin.record.Record;
import io.skep.domain.engine.admin.record.RecordOrigin;
import io.skep.domain.protocol.PartitionRequest;
import io.skep.port.out.BrokerClient;
import io.skep.port.out.Membership;
import io.skep.port.out.Reply;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;

/// A broker that leads partition 1, or does not, as far as record streams see. Commands that it is
/// sent come back as records.
final class LedPartitions implements Membership, BrokerClient, AutoCloseable {
  final SimpleMeterRegistry meters = new SimpleMeterRegistry();
  final RecordStreams streams;
  final ExporterControl control;
  private Consumer<Topology> listener = _ -> {};
  private PartitionRole role = PartitionRole.FOLLOWER;
  private long term = 1;
  private long position;
  private volatile boolean acceptsAcknowledgements;

  LedPartitions(Path directory, ExporterSettings... exporters) {
    this(directory, 1 << 30, exporters);
  }

  LedPartitions(Path directory, long backlogBytes, ExporterSettings... exporters) {
    var settings =
        new ExportSettings(
            0,
            "hive",
            directory,
            "8.6.0",
            backlogBytes,
            Duration.ofMillis(100),
            List.of(exporters));
    streams =
        new RecordStreams(
            settings, this, this, meters, new ExporterSupervisor(settings, this, this));
    control = new ExporterControl(settings, streams, this, this);
  }

  /// Runs everything from the start of the log again.
  LedPartitions start() {
    streams.start();
    return this;
  }

  LedPartitions lead() {
    role = PartitionRole.LEADER;
    term++;
    listener.accept(topology());
    return this;
  }

  /// Until this call, acknowledgements are refused. They are sent by a timer and each takes a
  /// position, so they would shift the positions of a test's records.
  void acceptAcknowledgements() {
    acceptsAcknowledgements = true;
  }

  void follow() {
    role = PartitionRole.FOLLOWER;
    listener.accept(topology());
  }

  /// Makes records of something with consecutive positions, as the engine does.
  synchronized void bring(Object... contents) {
    for (Object content : contents)
      streams.accept(
          1, List.of(new Record(++position, -1, 41, 1000, content, null, RecordOrigin.NONE)));
  }

  synchronized void bring(Record record) {
    position = record.position();
    streams.accept(1, List.of(record));
  }

  ExportPhase phase(String id) {
    return streams.partitions().iterator().next().exporters.phase(id);
  }

  synchronized long position() {
    return position;
  }

  /// The log is run again from a checkpoint.
  synchronized void runAgainFrom(long position) {
    this.position = position;
  }

  @Override
  public Topology topology() {
    var partition = new PartitionState(1, role, term, true);
    var self = new Broker(0, new Address("localhost", 1), "", List.of(partition));
    return new Topology(List.of(self), 1, 1, 1);
  }

  @Override
  public void onChange(Consumer<Topology> listener) {
    this.listener = listener;
  }

  @Override
  public void publish(PartitionState state) {}

  @Override
  public void correct(int partitionId, int leader) {}

  @Override
  public Dispatch send(
      Broker broker,
      int partitionId,
      PartitionRequest command,
      long timeoutMs,
      Reply.Listener listener) {
    if (command instanceof AcknowledgeRecords && !acceptsAcknowledgements) {
      listener.onReply(new Reply.Refused(Reply.Reason.RESOURCE_EXHAUSTED, "not now", -1));
      return Dispatch.GONE;
    }
    bring(command);
    listener.onReply(new Reply.Answered(new Answer.Done(-1)));
    return Dispatch.GONE;
  }

  @Override
  public void onJobsAvailable(JobsAvailable listener) {}

  /// An orderly stop.
  @Override
  public void close() {
    acceptAcknowledgements();
    streams.stopExporters();
    streams.stop();
  }
}
