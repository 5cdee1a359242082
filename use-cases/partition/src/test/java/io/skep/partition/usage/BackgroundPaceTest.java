package io.skep.partition.usage;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.skep.domain.engine.Command;
import io.skep.domain.engine.process.timer.TimerCommand.TriggerDue;
import io.skep.port.out.SimulatedTime;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class BackgroundPaceTest {
  private final SimulatedTime time = new SimulatedTime();
  private final List<Command> proposed = new ArrayList<>();
  private boolean needsCheckpoint;
  private long written;
  private long wanted;
  private final BackgroundPace pace =
      new BackgroundPace(time, () -> needsCheckpoint, new History());

  private final class History implements BackgroundPace.Progress {
    @Override
    public boolean isWritten(long position) {
      return position <= written;
    }

    @Override
    public void writeSoon(long position) {
      wanted = position;
    }
  }

  private void propose() {
    pace.delaying((command, _) -> proposed.add(command)).propose(new TriggerDue(), _ -> {});
  }

  @Test
  void shouldWaitUntilTheHistoryHasCaughtUp() {
    // given
    pace.add(10, BackgroundPace.MAX_UNWRITTEN_RECORDS);
    propose();
    pace.add(20, 1);

    // when
    propose();
    time.pass(100);

    // then
    assertEquals(1, proposed.size());
    assertEquals(20, wanted);

    // when
    written = 10;
    time.pass(100);

    // then
    assertEquals(2, proposed.size());
  }

  @Test
  void shouldWaitForACheckpointButNotForever() {
    // given
    needsCheckpoint = true;

    // when
    propose();
    time.pass(BackgroundPace.MAX_WAIT_MS - 1);

    // then
    assertEquals(List.of(), proposed);

    // when
    time.pass(10_000);

    // then
    assertEquals(List.of(new TriggerDue()), proposed);
  }
}
