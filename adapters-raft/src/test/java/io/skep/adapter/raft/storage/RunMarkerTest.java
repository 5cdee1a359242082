package io.skep.adapter.raft.storage;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.skep.port.out.UncleanExits;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RunMarkerTest {
  @TempDir Path directory;
  private Instant now = Instant.parse("2027-01-01T00:00:00Z");

  private RunMarker start() {
    return RunMarker.begin(directory, () -> now);
  }

  @Test
  void shouldCountNoExitAfterOrderlyStops() {
    start().end();
    start().end();

    assertEquals(UncleanExits.NONE, start().exits());
  }

  @Test
  void shouldCountExitsInARowUntilAnOrderlyStop() {
    // given
    start();
    start();
    RunMarker third = start();
    assertEquals(new UncleanExits(2, 2), third.exits());

    // when
    third.end();

    // then
    assertEquals(new UncleanExits(0, 2), start().exits());
    assertEquals(new UncleanExits(1, 3), start().exits());
  }

  @Test
  void shouldCountAnExitAsRecentOnlyWithinTheWindow() {
    // given
    start();
    RunMarker second = start();

    // when the time passes, or the clock is set back
    now = now.plus(UncleanExits.WINDOW);
    UncleanExits later = second.exits();
    now = now.minus(Duration.ofDays(1));

    // then
    assertEquals(new UncleanExits(1, 0), later);
    assertEquals(new UncleanExits(1, 0), second.exits());
  }

  @Test
  void shouldStartWithADamagedFileOnADiskThatRefusesWrites() throws IOException {
    // given
    start();
    Files.writeString(directory.resolve("exits"), "inARow=many");
    Files.createDirectories(directory.resolve("exits.tmp").resolve("obstacle"));

    // when, then
    assertEquals(new UncleanExits(1, 1), start().exits());
  }
}
