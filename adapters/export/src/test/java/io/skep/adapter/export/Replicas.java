package io.skep.adapter.export;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.skep.adapter.export.host.ExporterSettings;
import io.skep.domain.cluster.Address;
import io.skep.domain.cluster.Broker;
import io.skep.domain.cluster.PartitionRole;
import io.skep.domain.cluster.PartitionState;
import io.skep.domain.cluster.Topology;
import io.skep.domain.engine.Answer;
import io.skep.domain.engine.Rejection;
import io.skep.domain.engine.admin.export.ExportCommand;
import io.skep.domain.engine.admin.record.Record;
import io.skep.domain.engine.admin.record.RecordOrigin;
import io.skep.domain.protocol.PartitionRequest;
import io.skep.domain.protocol.PeerCall.ReadRecords;
import io.skep.domain.protocol.QueryResult;
import io.skep.port.out.BrokerClient;
import io.skep.port.out.Membership;
import io.skep.port.out.Reply;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.LongStream;

/// Record streams of several brokers that hold the same partition, and run the same log unless they
/// are away.
final class Replicas implements Membership, BrokerClient, AutoCloseable {
  /// So small that records come in many pieces.
  private static final int ANSWER_BYTES = 500;

  private final List<RecordStreams> streams = new ArrayList<>();
  private final List<Consumer<Topology>> listeners = new ArrayList<>();
  private final List<Boolean> away = new ArrayList<>();
  private int leader = 0;
  private long term = 1;
  private long position;
  private volatile boolean acceptsAcknowledgements;

  /// Positions of commands that exporters are not given.
  private final Set<Long> unexported = new HashSet<>();

  Replicas(Path directory, int count, ExporterSettings... exporters) {
    for (int node = 0; node < count; node++) {
      away.add(false);
      streams.add(open(directory, node, exporters));
    }
  }

  private RecordStreams open(Path directory, int node, ExporterSettings... exporters) {
    var settings =
        new ExportSettings(
            node,
            "hive",
            directory.resolve("broker-" + node),
            "8.6.0",
            1 << 30,
            Duration.ofMillis(100),
            List.of(exporters));
    var care = new ExporterSupervisor(settings, this, this);
    var opened = new RecordStreams(settings, this, this, new SimpleMeterRegistry(), care);
    opened.start();
    return opened;
  }

  /// Has a broker miss what happens from now on, or learn of the rest only.
  synchronized void away(int node, boolean isAway) {
    away.set(node, isAway);
    tell();
  }

  synchronized void lead(int node) {
    leader = node;
    term++;
    tell();
  }

  private void tell() {
    Topology topology = topology();
    listeners.forEach(listener -> listener.accept(topology));
  }

  synchronized void bring(Object content) {
    var record = new Record(++position, -1, 41, 1000, content, null, RecordOrigin.NONE);
    if (content instanceof ExportCommand) unexported.add(position);
    for (int node = 0; node < streams.size(); node++)
      if (!away.get(node)) streams.get(node).accept(1, List.of(record));
  }

  /// The log is run again from a checkpoint.
  synchronized void runAgainFrom(long position) {
    this.position = position;
  }

  /// What exporters are given from one position to another.
  synchronized List<Long> exported(long from, long to) {
    return LongStream.rangeClosed(from, to).boxed().filter(at -> !unexported.contains(at)).toList();
  }

  /// See [LedPartitions#acceptAcknowledgements].
  void acceptAcknowledgements() {
    acceptsAcknowledgements = true;
  }

  RecordStreams of(int node) {
    return streams.get(node);
  }

  @Override
  public synchronized Topology topology() {
    var brokers = new ArrayList<Broker>();
    for (int node = 0; node < away.size(); node++) {
      if (away.get(node)) continue;
      PartitionRole role = node == leader ? PartitionRole.LEADER : PartitionRole.FOLLOWER;
      var partition = new PartitionState(1, role, term, true);
      brokers.add(new Broker(node, new Address("localhost", 1), "", List.of(partition)));
    }
    return new Topology(brokers, away.size(), 1, away.size());
  }

  @Override
  public void onChange(Consumer<Topology> listener) {
    listeners.add(listener);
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
    switch (command) {
      case ExportCommand.AcknowledgeRecords _ when !acceptsAcknowledgements ->
          listener.onReply(new Reply.Refused(Reply.Reason.RESOURCE_EXHAUSTED, "not now", -1));
      case ExportCommand exporting -> {
        bring(exporting);
        listener.onReply(new Reply.Answered(new Answer.Done(-1)));
      }
      case ReadRecords wanted -> {
        boolean isKept =
            of(broker.nodeId())
                .give(
                    wanted,
                    ANSWER_BYTES,
                    bytes ->
                        listener.onReply(new Reply.Answered(new QueryResult.HistoryRead(bytes))));
        if (!isKept)
          listener.onReply(
              new Reply.Answered(new Rejection(Rejection.Reason.NOT_FOUND, "none are kept")));
      }
      default -> throw new IllegalArgumentException(command.toString());
    }
    return Dispatch.GONE;
  }

  @Override
  public void onJobsAvailable(JobsAvailable listener) {}

  @Override
  public void close() {
    acceptAcknowledgements();
    streams.forEach(RecordStreams::stopExporters);
    streams.forEach(RecordStreams::stop);
  }
}
