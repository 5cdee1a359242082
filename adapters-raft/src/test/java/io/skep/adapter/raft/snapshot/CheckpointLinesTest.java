package io.skep.adapter.raft.snapshot;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.state.CheckpointSize;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class CheckpointLinesTest {
  private final List<String> info = new ArrayList<>();
  private final List<String> debug = new ArrayList<>();
  private final CheckpointLines lines = new CheckpointLines(2, info::add, debug::add);

  private void write(int checkpoints, Duration interval) {
    for (int i = 0; i < checkpoints; i++) {
      long startNanos = i * interval.toNanos();
      lines.written(i, new CheckpointSize(3, 4, 500, 6_000), startNanos, startNanos + 7_000_000);
    }
  }

  @Test
  void shouldLogOneOfFrequentCheckpointsAMinuteAndCountTheOthers() {
    // when
    write(241, Duration.ofMillis(500));

    // then
    assertEquals(3, info.size());
    assertEquals(238, debug.size());
    assertEquals(
        "Partition 2: wrote a checkpoint as of index 0 in 7 ms: 500 bytes, 3 records changed and 4 copied; total size 6000 bytes",
        info.getFirst());
    assertTrue(info.getLast().endsWith("since the last line: 119"), info::getLast);
  }

  @Test
  void shouldLogEachOfRareCheckpoints() {
    // when
    write(3, Duration.ofMinutes(5));

    // then
    assertEquals(3, info.size());
    assertFalse(info.getLast().contains("Other checkpoints"), info::getLast);
  }
}
