package io.skep.simulation;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.engine.admin.history.Expiry;
import io.skep.domain.engine.admin.record.Record;
import io.skep.domain.protocol.PartitionQuery.ReadBrokerTime;
import io.skep.domain.protocol.PartitionRequest;
import io.skep.domain.protocol.QueryResult.BrokerTime;
import io.skep.port.out.Clock;
import io.skep.port.out.Reply;
import io.skep.port.out.history.HistoryRetention;
import io.skep.simulation.Tally.What;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/// Sets one broker's clock wrong by days for some seconds, and checks that nothing irreversible
/// follows. Timers, job timeouts, messages and documents expire by the time of log entries, and the
/// history by the time that its retention is given: neither may be ahead of the true time.
final class ClockJumps implements HistoryRetention {
  private static final long DAY_MS = 86_400_000;

  /// The small adjustments of clocks in one run add up to less.
  private static final long SLACK_MS = 120_000;

  private final Cluster cluster;
  private boolean isJumping;
  private long nextStartWrongByMs;

  ClockJumps(Cluster cluster) {
    this.cluster = cluster;
  }

  /// One clock at a time is wrong. A broker that has others to compare with may start with it.
  String jump(SplittableRandom random) {
    int nodeId = random.nextInt(cluster.brokerCount());
    if (isJumping || cluster.broker(nodeId) == null) return "no clock to jump";
    long days = random.nextInt(4) == 0 ? -random.nextInt(1, 400) : random.nextInt(1, 400);
    long forMs = 500L + random.nextInt(7_500);
    boolean restarts = cluster.brokerCount() > 1 && random.nextInt(3) == 0;
    if (restarts) {
      cluster.crashBroker(nodeId);
      nextStartWrongByMs = days * DAY_MS;
      cluster.startBroker(nodeId);
      nextStartWrongByMs = 0;
    }
    Machine machine = cluster.broker(nodeId).machine;
    if (!restarts) machine.jump(days * DAY_MS);
    isJumping = true;
    cluster.tally().count(restarts ? What.STARTS_WITH_WRONG_CLOCK : What.CLOCKS_JUMPED);
    cluster
        .timeline()
        .in(
            forMs,
            () -> {
              machine.jump(-days * DAY_MS);
              isJumping = false;
            });
    return "%s %s a clock that is wrong by %d days for %d ms"
        .formatted(machine.name, restarts ? "restarts with" : "has", days, forMs);
  }

  /// What to add to the clock of a machine that starts now.
  long startsWrongByMs() {
    return nextStartWrongByMs;
  }

  void check(int partitionId, List<Record> records) {
    for (Record record : records) expectNotAhead(record.timestampMs(), "writes", partitionId);
  }

  @Override
  public CompletionStage<Due> due(int partitionId, long position, long nowMs) {
    expectNotAhead(nowMs, "deletes history by", partitionId);
    return CompletableFuture.completedStage(new Due(Expiry.NONE, false, 0));
  }

  @Override
  public Expiry handOver(int partitionId, long position, int maxBytes, Heir heir) {
    throw new UnsupportedOperationException("the simulation removes no partition");
  }

  private void expectNotAhead(long timeMs, String verb, int partitionId) {
    long aheadMs = timeMs - Machine.EPOCH_MS - cluster.timeline().nowMs();
    assertTrue(
        aheadMs <= SLACK_MS,
        () -> "partition %d %s a time that is %d ms ahead".formatted(partitionId, verb, aheadMs));
  }

  /// The clock that a broker gets; see [Bug#SPANS_BY_WALL_CLOCK].
  Clock clockOf(Machine machine) {
    if (!cluster.bugs().contains(Bug.SPANS_BY_WALL_CLOCK)) return machine;
    return new Clock() {
      @Override
      public long nowMs() {
        return machine.nowMs();
      }

      @Override
      public long nanoTime() {
        return machine.nanoTime()
            + Math.round((double) machine.wrongByMs() / DAY_MS) * DAY_MS * 1_000_000;
      }
    };
  }

  /// What takes the reply to a machine's request; see [Bug#CLOCK_COMPARED_WITH_ITSELF].
  Reply.Listener listenerOf(Machine asker, PartitionRequest request, Reply.Listener listener) {
    if (!(request instanceof ReadBrokerTime)
        || !cluster.bugs().contains(Bug.CLOCK_COMPARED_WITH_ITSELF)) return listener;
    return reply ->
        listener.onReply(
            reply instanceof Reply.Answered
                ? new Reply.Answered(new BrokerTime(asker.nowMs(), asker.nowMs(), true))
                : reply);
  }
}
