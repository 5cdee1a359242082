package io.skep.partition;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.engine.Answer.HistoryRead;
import io.skep.domain.engine.Event;
import io.skep.domain.search.ReadingCommand.CopyHistory;
import io.skep.port.out.HistoryFeed;
import io.skep.port.out.Reply;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class HistoryCopiesTest {
  private final BrokerWorld world = new BrokerWorld(1, 1);
  private SimulatedPartition partition;

  private static final class KeptHistory implements HistoryFeed {
    @Override
    public boolean isOpen() {
      return true;
    }

    @Override
    public void accept(int partitionId, long position, long timeMs, List<Event> events) {}

    @Override
    public void secure(int partitionId, long position) {}

    @Override
    public void startAfter(int partitionId, long position, Survey now) {}
  }

  @BeforeEach
  void start() {
    world.feeds = _ -> new KeptHistory();
    partition = SimulatedPartition.alone(world);
    partition.deploy(SimulatedPartition.oneTask());
  }

  @Test
  void shouldLeaveTimeForCheckpointsWhileABrokerBeginsCopyAfterCopy() {
    // given
    int copies = 0;
    int freeSeconds = 0;

    // when
    for (int second = 0; second < 60; second++) {
      if (partition.submit(new CopyHistory(1, second, 0)).reply() instanceof Reply.Answered)
        copies++;
      world.time.pass(1_000);
      if (!partition.replica(0).postponesCheckpoint()) freeSeconds++;
    }

    // then
    assertTrue(freeSeconds >= 20, "seconds for checkpoints: " + freeSeconds);
    assertTrue(copies > 3 && copies < 20, "copies: " + copies);
  }

  @Test
  void shouldPostponeCheckpointsAsLongAsOneCopyGoesOn() {
    for (int offset = 0; offset < 60; offset++) {
      // when
      Asker asker = partition.submit(new CopyHistory(1, 7, offset));
      world.time.pass(1_000);

      // then
      assertInstanceOf(HistoryRead.class, asker.answer());
      assertTrue(partition.replica(0).postponesCheckpoint());
    }
    world.time.pass(5_000);
    assertFalse(partition.replica(0).postponesCheckpoint());
  }
}
