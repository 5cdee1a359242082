package io.skep.partition.replica;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.port.out.PartitionLog.Progress;
import org.junit.jupiter.api.Test;

class ReplayWatchTest {
  private static Progress progress(long committed, long applied) {
    return new Progress(3, committed, applied, -1, true);
  }

  @Test
  void shouldBeBehindAfterARestartUntilEntriesAreAppliedWithinOneCheck() {
    var watch = new ReplayWatch(progress(10, 10));

    assertFalse(watch.isBehind(progress(10, 10)), "nothing is known to be committed");
    assertTrue(watch.isBehind(progress(50, 11)));
    assertTrue(watch.isBehind(progress(90, 11)));
    assertTrue(watch.isBehind(progress(130, 60)), "the backlog has grown meanwhile");
    assertFalse(watch.isBehind(progress(170, 165)));
  }

  @Test
  void shouldCountOnlyEntriesOnceTheFollowerHasCaughtUp() {
    var watch = new ReplayWatch(progress(10, 10));

    assertFalse(watch.isBehind(progress(50, 50)));
    assertFalse(watch.isBehind(progress(90, 50)));
    assertFalse(watch.isBehind(progress(1_050, 50)));
    assertTrue(watch.isBehind(progress(1_051, 50)));
  }

  @Test
  void shouldCountOnlyEntriesInANewPartition() {
    var watch = new ReplayWatch(new Progress(0, -1, -1, -1, false));

    assertFalse(watch.isBehind(progress(5, 2)));
  }
}
