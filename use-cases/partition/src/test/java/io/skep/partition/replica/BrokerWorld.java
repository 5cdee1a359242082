package io.skep.partition.replica;

import io.skep.domain.cluster.PartitionDistribution;
import io.skep.domain.cluster.layout.StepLimits;
import io.skep.domain.engine.FakeResources;
import io.skep.domain.engine.admin.record.Record;
import io.skep.domain.engine.process.usertask.listener.GlobalListener;
import io.skep.partition.document.DocumentCopies;
import io.skep.partition.log.FakeCodec;
import io.skep.partition.resources.FakeDisk;
import io.skep.partition.resources.FakeHeap;
import io.skep.partition.resources.SharedTransferLimit;
import io.skep.partition.state.PartitionOrigin;
import io.skep.partition.time.GuardedClock;
import io.skep.port.in.CommandPlace;
import io.skep.port.in.LeaderCalls;
import io.skep.port.in.LimitSettings;
import io.skep.port.in.PartitionSettings;
import io.skep.port.in.TransferLimit;
import io.skep.port.out.BrokerClient;
import io.skep.port.out.FakeBrokers;
import io.skep.port.out.FakeMembership;
import io.skep.port.out.NoHistory;
import io.skep.port.out.NoMetrics;
import io.skep.port.out.OperatorLog;
import io.skep.port.out.RecordSink;
import io.skep.port.out.Scheduler;
import io.skep.port.out.SimulatedTime;
import io.skep.port.out.SpanSink;
import io.skep.port.out.history.History;
import io.skep.port.out.history.HistoryFeed;
import io.skep.port.out.history.HistoryRetention;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.IntFunction;

/// What all simulated brokers share: time, files, the network, and who is in the cluster.
public final class BrokerWorld {
  public final SimulatedTime time = new SimulatedTime();
  public final FakeCodec codec = new FakeCodec();
  public final FakeResources resources = new FakeResources();
  public final FakeMembership membership;
  public final FakeBrokers sent = new FakeBrokers();

  /// What operators should look into.
  public final List<String> errors = new ArrayList<>();

  /// What operators are told besides.
  public final List<String> notes = new ArrayList<>();

  /// Where brokers send to, to be set before they do. At first messages stay in [#sent].
  public BrokerClient network = sent;

  /// What all brokers report to, to be set before they start.
  public NoMetrics metrics = NoMetrics.create();

  /// Where all brokers send records, to be set before they start.
  public RecordSink records = new ClosedSink();

  /// What each broker tells its history, by node id; to be set before they start.
  public IntFunction<HistoryFeed> feeds = _ -> new NoHistory();

  /// What brokers keep of what happened, to be set before they start.
  public Optional<History> history = Optional.empty();

  public Optional<HistoryRetention> retention = Optional.empty();

  /// Where the brokers that trace send spans, by node id; to be set before they start.
  public final Map<Integer, SpanSink> spans = new TreeMap<>();

  public Optional<DocumentCopies> documents = Optional.empty();

  /// What each broker is configured with, by node id; to be set before they start.
  public final Map<Integer, List<GlobalListener>> globalListeners = new TreeMap<>();

  /// The brokers whose configuration has unique business ids.
  public final Set<Integer> withUniqueIds = new HashSet<>();

  /// By node id.
  public final Map<Integer, FakeDisk> disks = new TreeMap<>();

  /// By node id.
  public final Map<Integer, FakeHeap> heaps = new TreeMap<>();

  /// Of the replica that each broker has started last, by node id.
  public final Map<Integer, GuardedClock> clocks = new TreeMap<>();

  /// Whether leaders wait for a comparison of clocks; to be set before they start.
  public boolean comparesClocks;

  private final int brokers;
  private final int partitions;
  private int maxInFlight = 1_000;

  public BrokerWorld(int brokers, int partitions) {
    this.brokers = brokers;
    this.partitions = partitions;
    membership = new FakeMembership(brokers, partitions);
  }

  public boolean acceptChangedOutcomes;
  public List<CommandPlace> skippedCommands = List.of();
  public long transferBytesPerSecond = TransferLimit.NONE;

  void maxInFlight(int commands) {
    maxInFlight = commands;
  }

  private FakeDisk disk(int nodeId) {
    return new FakeDisk(time, new Operator());
  }

  private FakeHeap heap(int nodeId) {
    return new FakeHeap(time, new Operator());
  }

  private LeaderCalls leaders() {
    return (seen, partitionId, command, timeoutMs, listener) ->
        network.send(seen.leaderOf(partitionId), partitionId, command, timeoutMs, listener);
  }

  public PartitionOrigin origin(int partitionId) {
    return new PartitionOrigin(partitionId, partitions, 0, 0, null);
  }

  public PartitionEnvironment environment(int nodeId) {
    return environment(nodeId, time);
  }

  public PartitionEnvironment environment(int nodeId, Scheduler scheduler) {
    var clock = new GuardedClock(time, !comparesClocks);
    clocks.put(nodeId, clock);
    return new PartitionEnvironment(
        new PartitionSettings(
            nodeId,
            brokers,
            partitions,
            brokers,
            PartitionDistribution.roundRobin(brokers, partitions, brokers),
            LimitSettings.fixed(maxInFlight),
            0,
            acceptChangedOutcomes,
            skippedCommands,
            Duration.ofSeconds(1),
            globalListeners.getOrDefault(nodeId, List.of()),
            withUniqueIds.contains(nodeId),
            true,
            TransferLimit.NONE,
            StepLimits.DEFAULT,
            false),
        resources,
        codec,
        clock,
        scheduler,
        membership,
        this::leaders,
        () -> network,
        metrics,
        records,
        feeds.apply(nodeId),
        disks.computeIfAbsent(nodeId, this::disk).room,
        heaps.computeIfAbsent(nodeId, this::heap).room,
        new SharedTransferLimit(transferBytesPerSecond, time, metrics),
        new Operator(),
        history,
        documents,
        Optional.empty(),
        Optional.empty(),
        Set.of(),
        retention,
        Optional.ofNullable(spans.get(nodeId)),
        Optional.empty());
  }

  private final class Operator implements OperatorLog {
    @Override
    public void info(String message) {
      notes.add(message);
    }

    @Override
    public void warn(String message) {
      errors.add(message);
    }

    @Override
    public void error(String message, Throwable cause) {
      errors.add(message);
    }
  }

  private static final class ClosedSink implements RecordSink {
    @Override
    public void accept(int partitionId, List<Record> records) {
      throw new UnsupportedOperationException("nobody wants records");
    }

    @Override
    public boolean isOpen() {
      return false;
    }
  }
}
