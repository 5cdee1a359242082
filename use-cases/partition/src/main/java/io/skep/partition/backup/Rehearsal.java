package io.skep.partition.backup;

import io.skep.domain.cluster.layout.ClusterLayout;
import io.skep.domain.engine.State;
import io.skep.domain.engine.admin.record.Record;
import io.skep.domain.expression.ProcessReader;
import io.skep.partition.log.CommandSkips;
import io.skep.partition.resources.HeapRoom;
import io.skep.partition.state.EngineTurns;
import io.skep.partition.state.PartitionOrigin;
import io.skep.port.in.PartitionSettings;
import io.skep.port.out.Clock;
import io.skep.port.out.LogCodec;
import io.skep.port.out.PartitionMetrics;
import io.skep.port.out.RecordSink;
import io.skep.port.out.Replica;
import io.skep.port.out.backup.MailCount;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/// Replays restored partitions in an engine that is connected to nothing, and compares the outcomes
/// with the digests that the running cluster wrote into its log.
public final class Rehearsal {
  private static final RecordSink NO_RECORDS =
      new RecordSink() {
        @Override
        public void accept(int partitionId, List<Record> records) {}

        @Override
        public boolean isOpen() {
          return false;
        }
      };

  private final PartitionSettings settings;
  private final ProcessReader reader;
  private final LogCodec codec;
  private final Clock clock;
  private final PartitionMetrics metrics;
  private final HeapRoom heap;

  /// Applies a partition's snapshot and log to a replica.
  @FunctionalInterface
  public interface Logs {
    void replay(int partitionId, Replica replica);
  }

  /// What was replayed of one partition.
  ///
  /// @param entries those after the snapshot
  /// @param digests how many of them had a digest that could be compared
  /// @param position of the last record
  public record Replayed(int partitionId, long entries, long digests, long position) {}

  @Inject
  Rehearsal(
      PartitionSettings settings,
      ProcessReader reader,
      LogCodec codec,
      Clock clock,
      PartitionMetrics metrics,
      HeapRoom heap) {
    this.settings = settings;
    this.reader = reader;
    this.codec = codec;
    this.clock = clock;
    this.metrics = metrics;
    this.heap = heap;
  }

  /// Replays one partition after the other.
  ///
  /// @param warnings gets a line for each command that the configuration skips
  /// @throws IllegalStateException if a digest differs, or if a partition has received a message
  ///   that its sender has not sent
  public List<Replayed> run(ClusterLayout layout, Logs logs, Consumer<String> warnings) {
    int count = layout.partitionCount();
    var results = new ArrayList<Replayed>();
    var mail = new ArrayList<List<MailCount>>();
    for (int id = 1; id <= count; id++) {
      var origin = PartitionOrigin.in(layout, id);
      var turns = new EngineTurns(origin, settings, reader, clock, metrics, NO_RECORDS, heap);
      var replica =
          new RehearsedReplica(id, turns, codec, new CommandSkips(id, settings, warnings));
      logs.replay(id, replica);
      results.add(replica.result());
      State state = turns.engine().state();
      mail.add(IntStream.rangeClosed(1, count).mapToObj(to -> MailCount.of(state, to)).toList());
      turns.large().close();
    }
    for (int id = 1; id <= count; id++)
      for (MailCount own : mail.get(id - 1))
        check(id, own, mail.get(own.partitionId() - 1).get(id - 1));
    return results;
  }

  private static void check(int partitionId, MailCount own, MailCount other) {
    if (!own.isAheadOf(other)) return;
    throw new IllegalStateException(
        "Expected partitions %d and %d to agree on their messages, but the first has received %d of %d sent, and counts %d as delivered of which %d arrived"
            .formatted(
                partitionId,
                own.partitionId(),
                own.received(),
                other.sent(),
                own.acknowledged(),
                other.received()));
  }
}
