package io.skep.cli.task;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import org.junit.jupiter.api.Test;

class TaskTimeTest {
  @Test
  void shouldReadDatesTimesAndSpans() {
    assertEquals(LocalDateTime.parse("2026-03-01T23:59:59"), time("2026-03-01").toLocalDateTime());
    assertEquals(
        LocalDateTime.parse("2026-03-01T09:30"), time("2026-03-01T09:30").toLocalDateTime());
    assertEquals(1, Duration.between(Instant.now(), time("36h").toInstant()).toDays());
  }

  private static OffsetDateTime time(String text) {
    return OffsetDateTime.parse(TaskTime.read("--due", text));
  }
}
