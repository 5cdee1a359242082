package io.skep.partition.time;

import static io.skep.partition.time.GuardedClock.ACCEPT_MS;
import static io.skep.partition.time.GuardedClock.SETTLE_MS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.cluster.Broker;
import io.skep.domain.protocol.PartitionRequest;
import io.skep.port.out.BrokerClient;
import io.skep.port.out.Clock;
import io.skep.port.out.FakeMembership;
import io.skep.port.out.OperatorLog;
import io.skep.port.out.Reply;
import io.skep.port.out.SimulatedTime;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ClockComparisonTest {
  private static final long DAY_MS = 86_400_000;

  private final SimulatedTime time = new SimulatedTime();
  private final List<Node> nodes = new ArrayList<>();
  private final List<String> warnings = new ArrayList<>();
  private long requestMs = 1;
  private long replyMs = 1;

  /// A broker with its own system clock and monotonic clock.
  private final class Node implements Clock, BrokerClient, OperatorLog {
    long wrongByMs;
    long suspendedMs;

    GuardedClock clock;
    ClockWatch watch;

    void start(int nodeId, int size, long wrongByMs) {
      this.wrongByMs = wrongByMs;
      if (watch != null) watch.stop();
      clock = new GuardedClock(this, size == 1);
      var membership = FakeMembership.withLeaders(size, size);
      watch = new ClockWatch(nodeId, size, clock, time, membership, () -> this, this);
      watch.start(() -> {});
    }

    @Override
    public long nowMs() {
      return time.nowMs() + wrongByMs;
    }

    @Override
    public long nanoTime() {
      return time.nanoTime() - suspendedMs * 1_000_000;
    }

    @Override
    public Dispatch send(
        Broker broker, int partition, PartitionRequest request, long ms, Reply.Listener listener) {
      Node other = nodes.get(broker.nodeId());
      time.schedule(
          requestMs,
          () -> {
            Reply reply = new Reply.Answered(other.clock.read());
            time.schedule(replyMs, () -> listener.onReply(reply));
          });
      return Dispatch.GONE;
    }

    @Override
    public void onJobsAvailable(JobsAvailable listener) {}

    @Override
    public void info(String message) {}

    @Override
    public void warn(String message) {
      warnings.add(message);
    }

    @Override
    public void error(String message, Throwable cause) {
      throw new AssertionError(message, cause);
    }

    void assertAheadBy(long ms) {
      assertEquals((double) (time.nowMs() + ms), (double) clock.nowMs(), 1_000);
    }
  }

  private Node cluster(int size) {
    time.setClock(1_700_000_000_000L);
    for (int i = 0; i < size; i++) nodes.add(new Node());
    for (int i = 0; i < size; i++) nodes.get(i).start(i, size, 0);
    time.pass(3_000);
    Node first = nodes.getFirst();
    first.clock.compareWithLog(time.nowMs());
    return first;
  }

  @ParameterizedTest
  @CsvSource({"1,40", "1,-40", "2,40", "2,-40", "3,40", "3,-3", "5,4000"})
  void shouldIgnoreAndReportAJumpThatLastsSeconds(int size, long days) {
    // given
    Node node = cluster(size);

    // when
    node.wrongByMs = days * DAY_MS;

    // then: also before the first check
    node.assertAheadBy(0);
    time.pass(30_000);
    node.assertAheadBy(0);
    assertEquals(node.clock.nowMs(), node.clock.settledMs());
    assertEquals(days * DAY_MS, node.clock.offsetMs());
    assertEquals(List.of(node), nodes.stream().filter(each -> each.clock.isOutlier()).toList());
    assertEquals(1, warnings.size());
    assertTrue(node.clock.problem().contains(Math.abs(days) + "d 0h"), node.clock.problem());

    // when
    node.wrongByMs = 0;
    time.pass(2_000);

    // then
    assertEquals("", node.clock.problem());
    assertFalse(node.clock.isOutlier());
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 3, 5})
  void shouldNeverAcceptAJumpOfOnlyOneOfSeveralClocks(int size) {
    // given
    Node node = cluster(size);

    // when
    node.wrongByMs = DAY_MS;
    time.pass(2 * SETTLE_MS);

    // then
    nodes.forEach(each -> each.assertAheadBy(0));
    assertTrue(node.clock.isOutlier());
  }

  @ParameterizedTest
  @CsvSource({"1,21", "1,-21", "2,21", "3,21", "3,-21"})
  void shouldAcceptACorrectionOfAllClocksOnceItHasLasted(int size, long days) {
    // given
    Node node = cluster(size);

    // when
    nodes.forEach(each -> each.wrongByMs = days * DAY_MS);
    time.pass(ACCEPT_MS - 2_000);
    node.assertAheadBy(0);
    time.pass(10_000);

    // then: deletions follow later
    for (Node each : nodes) {
      each.assertAheadBy(days * DAY_MS);
      assertEquals("", each.clock.problem());
    }
    assertTrue(node.clock.settledMs() <= time.nowMs() + 1_000);
    time.pass(SETTLE_MS);
    assertEquals(node.clock.nowMs(), node.clock.settledMs());
  }

  @ParameterizedTest
  @CsvSource({"2,40", "2,-40", "3,40", "3,-40", "5,40"})
  void shouldUseTheTimeOfTheOthersAfterAStartWithAWrongClock(int size, long days) {
    // given
    Node node = cluster(size);

    // when
    node.start(0, size, days * DAY_MS);

    // then
    assertFalse(node.clock.isCompared());
    assertEquals(0, node.clock.settledMs());
    time.pass(10);
    assertTrue(node.clock.isCompared());
    node.assertAheadBy(0);
    time.pass(2 * SETTLE_MS);
    nodes.forEach(each -> each.assertAheadBy(0));
    assertEquals(List.of(node), nodes.stream().filter(each -> each.clock.isOutlier()).toList());
  }

  @Test
  void shouldUseTheEarlierTimeAndReportBothIfTwoBrokersStartWithDifferentClocks() {
    // given
    Node node = cluster(2);

    // when
    node.start(0, 2, DAY_MS);
    nodes.get(1).start(1, 2, 0);
    time.pass(2 * SETTLE_MS);

    // then
    for (Node each : nodes) {
      each.assertAheadBy(0);
      assertTrue(each.clock.problem().contains("no majority"), each.clock.problem());
    }
    assertFalse(nodes.get(1).clock.isOutlier());

    // when: the one that was behind turns out to be the wrong one
    nodes.get(1).wrongByMs = DAY_MS;
    time.pass(5_000);

    // then
    for (Node each : nodes) {
      each.assertAheadBy(DAY_MS);
      assertEquals("", each.clock.problem());
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 3})
  void shouldFollowTheOthersAtOnceAfterASuspension(int size) {
    // given
    Node node = cluster(size);

    // when: the monotonic clock has not counted a day
    node.suspendedMs = DAY_MS;
    time.pass(2_500);

    // then
    node.assertAheadBy(0);
    assertEquals(List.of(), warnings);
  }

  @ParameterizedTest
  @CsvSource({"1,30000", "30000,1", "1900,1", "1,1900"})
  void shouldNotMistakeSlowAnswersForAWrongClock(long requestMs, long replyMs) {
    // given
    Node node = cluster(3);

    // when
    this.requestMs = requestMs;
    this.replyMs = replyMs;
    time.pass(2 * ACCEPT_MS);

    // then
    assertEquals(time.nowMs(), node.clock.nowMs());
    assertEquals(List.of(), warnings);
  }

  @Test
  void shouldDeleteByTheLastKnownTimeUntilALongDowntimeHasLasted() {
    // given
    Node node = cluster(1);
    long lastKnownMs = time.nowMs();

    // when
    node.start(0, 1, 21 * DAY_MS);
    node.clock.compareWithLog(lastKnownMs);
    node.clock.compareWithLog(lastKnownMs - DAY_MS);
    node.clock.compareWithLog(0);

    // then
    node.assertAheadBy(21 * DAY_MS);
    assertTrue(node.clock.delaysTimers());
    time.pass(SETTLE_MS - 2_000);
    assertFalse(node.clock.delaysTimers());
    assertEquals(time.nowMs(), node.clock.settledMs());
    time.pass(4_000);
    assertEquals(node.clock.nowMs(), node.clock.settledMs());
    assertEquals(List.of(), warnings);
  }

  @Test
  void shouldNotMistakeAnIdlePartitionForALongDowntime() {
    // given
    Node node = cluster(1);
    node.start(0, 1, 0);

    // when
    node.clock.compareWithLog(time.nowMs() - DAY_MS);
    node.clock.compareWithLog(time.nowMs() - 1_000);

    // then
    assertFalse(node.clock.delaysTimers());
    assertEquals(time.nowMs(), node.clock.settledMs());
  }
}
