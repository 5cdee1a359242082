package io.skep.partition.time;

import io.skep.domain.cluster.Broker;
import io.skep.domain.cluster.Topology;
import io.skep.domain.cluster.layout.ClusterLayout;
import io.skep.domain.protocol.PartitionQuery.ReadBrokerTime;
import io.skep.domain.protocol.QueryResult.BrokerTime;
import io.skep.port.out.BrokerClient;
import io.skep.port.out.Membership;
import io.skep.port.out.OperatorLog;
import io.skep.port.out.Reply;
import io.skep.port.out.Scheduler;
import jakarta.inject.Provider;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;

/// Requests the time of the other brokers once a second, and passes their answers to the
/// [GuardedClock], which checks this broker's clock against them.
public final class ClockWatch {
  private static final long PERIOD_MS = 1_000;

  /// A slower answer is dropped, so a pause or a busy machine never looks like a wrong clock.
  private static final long ROUND_TRIP_MS = 2_000;

  /// An answer counts for this long.
  private static final long VALID_MS = 5_000;

  private final int self;
  private final int configuredSize;
  private final GuardedClock clock;
  private final Scheduler scheduler;
  private final Membership membership;
  private final Provider<BrokerClient> client;
  private final OperatorLog log;
  private final Map<Integer, Sample> samples = new TreeMap<>();

  private boolean hadProblem;
  private volatile Runnable onCheck = () -> {};
  private volatile boolean isStopped;

  private record Sample(PeerClock clock, long atMs) {}

  /// @param configuredSize the number of brokers until the cluster is scaled
  public ClockWatch(
      int self,
      int configuredSize,
      GuardedClock clock,
      Scheduler scheduler,
      Membership membership,
      Provider<BrokerClient> client,
      OperatorLog log) {
    this.self = self;
    this.configuredSize = configuredSize;
    this.clock = clock;
    this.scheduler = scheduler;
    this.membership = membership;
    this.client = client;
    this.log = log;
  }

  /// Starts comparing the clocks.
  ///
  /// @param onCheck called after each check, on any thread; must not block
  public void start(Runnable onCheck) {
    this.onCheck = onCheck;
    // Leaders wait for the first comparison.
    membership.onChange(
        _ -> {
          if (!clock.isCompared()) scheduler.schedule(0, this::askAll);
        });
    scheduler.schedule(0, this::tick);
  }

  public void stop() {
    isStopped = true;
  }

  private void tick() {
    if (isStopped) return;
    scheduler.schedule(PERIOD_MS, this::tick);
    check();
    askAll();
  }

  /// The node ids of the cluster's other brokers, whether they are running or not.
  private List<Integer> others() {
    ClusterLayout layout = membership.topology().layout();
    List<Integer> all =
        layout == null ? IntStream.range(0, configuredSize).boxed().toList() : layout.brokers();
    return all.stream().filter(nodeId -> nodeId != self).toList();
  }

  private List<Broker> running() {
    Topology topology = membership.topology();
    List<Integer> others = others();
    return topology.brokers().stream().filter(each -> others.contains(each.nodeId())).toList();
  }

  private void askAll() {
    if (isStopped) return;
    var request = new ReadBrokerTime();
    for (Broker broker : running()) {
      long sentMs = clock.monotonicMs();

      client
          .get()
          .send(
              broker,
              request.partitionId(),
              request,
              ROUND_TRIP_MS,
              reply -> answered(broker.nodeId(), sentMs, reply));
    }
  }

  private void answered(int nodeId, long sentMs, Reply reply) {
    long atMs = clock.monotonicMs();
    synchronized (this) {
      if (reply instanceof Reply.Answered(BrokerTime time) && atMs - sentMs <= ROUND_TRIP_MS) {
        long readMs = sentMs + (atMs - sentMs) / 2;
        var peer =
            new PeerClock(
                nodeId, time.systemMs() - readMs, time.trustedMs() - readMs, time.isConfirmed());
        samples.put(nodeId, new Sample(peer, atMs));
      } else return;
    }
    if (!clock.isCompared()) check();
  }

  private void check() {
    List<Integer> others = others();
    synchronized (this) {
      long atMs = clock.monotonicMs();
      var peers = new ArrayList<PeerClock>();
      samples.values().removeIf(sample -> atMs - sample.atMs() > VALID_MS);
      for (Sample sample : samples.values())
        if (others.contains(sample.clock().nodeId())) peers.add(sample.clock());
      clock.check(new ClockVote(others.size() + 1, peers));
      logChange();
    }
    onCheck.run();
  }

  private void logChange() {
    String problem = clock.problem();
    if (hadProblem != problem.isEmpty()) return;
    hadProblem = !problem.isEmpty();
    if (hadProblem) log.warn("The clock is wrong: " + problem);
    else log.info("The system clock and the time of this broker agree again");
  }
}
