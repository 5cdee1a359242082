package io.skep.partition.history;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.engine.Command;
import io.skep.domain.engine.admin.history.Expiry;
import io.skep.domain.engine.admin.history.HistoryCommand;
import io.skep.partition.replica.BrokerWorld;
import io.skep.port.out.history.HistoryRetention;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

/// How often the partitions of one broker look for expired history.
class HistoryExpiryTriggerTest {
  private final BrokerWorld world = new BrokerWorld(1, 1);

  /// The partitions that have looked, in order.
  private final List<Integer> looks = new ArrayList<>();

  private final List<Command> unanswered = new ArrayList<>();
  private boolean isMore;
  private long segmentBeforeMs;

  @Test
  void shouldCheckEverySecondWithFewPartitions() {
    // given
    lead(3);

    // when
    world.time.pass(10_000);

    // then
    for (int id = 1; id <= 3; id++) assertEquals(10, Collections.frequency(looks, id));
    assertEquals(List.of(), unanswered);
  }

  @Test
  void shouldStaggerChecksWithManyPartitions() {
    // given
    lead(64);

    // when
    int mostInASecond = 0;
    for (int second = 0; second < 32; second++) {
      int before = looks.size();
      world.time.pass(1_000);
      mostInASecond = Math.max(mostInASecond, looks.size() - before);
    }

    // then
    assertTrue(mostInASecond <= 8, mostInASecond + " looks in a second");
    for (int id = 1; id <= 64; id++) assertEquals(2, Collections.frequency(looks, id));
  }

  @Test
  void shouldCheckAgainSoonWhileMoreIsDue() {
    // given
    isMore = true;
    lead(64);

    // when
    world.time.pass(2_000);

    // then
    assertEquals(11, Collections.frequency(looks, 1));
  }

  @Test
  void shouldKeepCheckingWhileTheClosingOfASegmentIsHeldBack() {
    // given
    segmentBeforeMs = 5;
    lead(1);

    // when
    world.time.pass(10_000);

    // then
    assertEquals(10, looks.size());
    assertEquals(List.of(new HistoryCommand.CloseHistorySegment(5)), unanswered);
  }

  /// Starts the triggers of partitions that are never idle.
  private void lead(int partitions) {
    var retention =
        new HistoryRetention() {
          @Override
          public CompletionStage<Due> due(int partitionId, long position, long nowMs) {
            looks.add(partitionId);
            return CompletableFuture.completedFuture(
                new Due(Expiry.NONE, isMore, 0, segmentBeforeMs));
          }

          @Override
          public int partitionCount() {
            return partitions;
          }

          @Override
          public Expiry handOver(int partitionId, long position, int maxBytes, Heir heir) {
            throw new AssertionError("no partition is removed");
          }
        };
    for (int id = 1; id <= partitions; id++)
      new HistoryExpiryTrigger(
              id,
              world.time,
              world.environment(0).log(),
              Optional.of(retention),
              (command, _) -> unanswered.add(command),
              new AtomicLong()::incrementAndGet,
              () -> 0,
              new ClockMoves(),
              () -> true)
          .start(null);
  }
}
