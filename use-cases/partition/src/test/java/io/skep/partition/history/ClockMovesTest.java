package io.skep.partition.history;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.engine.admin.clock.ClockCommand.MoveClock;
import io.skep.domain.engine.admin.clock.ClockSetting;
import io.skep.domain.engine.admin.history.Expiry;
import io.skep.partition.replica.BrokerWorld;
import io.skep.partition.replica.SimulatedPartition;
import io.skep.port.out.history.HistoryRetention;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.LongUnaryOperator;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ClockMovesTest {
  private static final long KEEP_MS = Duration.ofDays(30).toMillis();

  private final BrokerWorld world = new BrokerWorld(1, 1);
  private SimulatedPartition partition;
  private LongUnaryOperator cutoff;
  private long checkedAtMs;

  @BeforeEach
  void lead() {
    world.retention =
        Optional.of(
            new HistoryRetention() {
              @Override
              public CompletionStage<Due> due(int partitionId, long position, long nowMs) {
                throw new AssertionError("the cutoffs are missing");
              }

              @Override
              public CompletionStage<Due> due(
                  int partitionId, long position, long nowMs, LongUnaryOperator byClock) {
                cutoff = byClock;
                checkedAtMs = nowMs;
                return CompletableFuture.completedStage(new Due(Expiry.NONE, false, 0));
              }

              @Override
              public Expiry handOver(int partitionId, long position, int maxBytes, Heir heir) {
                throw new AssertionError("no partition is removed");
              }
            });
    partition = new SimulatedPartition(world, 1, 0);
    partition.elect(0);
  }

  @Test
  void shouldAgeOnlyWhatEndedBeforeAMove() {
    long firstMs = moveTo(20);
    assertTrue(cutoff.applyAsLong(KEEP_MS) < firstMs - Duration.ofDays(9).toMillis());

    moveTo(31);
    assertEquals(firstMs, cutoff.applyAsLong(KEEP_MS));

    long lastMs = moveTo(365);
    assertEquals(lastMs, cutoff.applyAsLong(KEEP_MS));
    assertTrue(cutoff.applyAsLong(Long.MAX_VALUE) < 0);
  }

  @Test
  void shouldSubtractMovesBackward() {
    long firstMs = moveTo(20);
    moveTo(0);
    moveTo(20);
    assertTrue(cutoff.applyAsLong(KEEP_MS) < firstMs);

    moveTo(-100);
    assertEquals(checkedAtMs - KEEP_MS, cutoff.applyAsLong(KEEP_MS));
  }

  @Test
  void shouldIgnoreAClockThatWasMovedBeforeTheLeadership() {
    moveTo(365);

    partition.stepDown();
    partition.elect(0);
    world.time.pass(2_000);

    assertEquals(checkedAtMs - KEEP_MS, cutoff.applyAsLong(KEEP_MS));
  }

  /// Sets the clock's offset, and waits for the next check.
  ///
  /// @return the machine's time of the move
  private long moveTo(int days) {
    long atMs = world.time.nowMs();
    partition.run(new MoveClock(new ClockSetting(false, Duration.ofDays(days).toMillis())));
    world.time.pass(2_000);
    return atMs;
  }
}
