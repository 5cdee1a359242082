package io.skep.bootstrap.command;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.bootstrap.command.CommandLine.UsageException;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class RestoreTargetTest {
  @Test
  void shouldReadTheUsualFormsOfATime() {
    long expected = Instant.parse("2026-12-28T04:16:55Z").toEpochMilli();
    for (String time :
        List.of(
            "2026-12-28T04:16:55Z",
            "2026-12-28 04:16:55",
            "2026-12-28 04:16:55 UTC",
            "2026-12-28T05:16:55+01:00",
            "2026-12-28 05:16:55.000+01",
            "2026-12-28T05:16:55+0100",
            "2026-12-28 09:46:55 +0530",
            "2026-12-27 23:16:55.000 -05:00"))
      assertEquals(expected, RestoreTarget.parse(null, null, time).toMs(), time);
  }

  @Test
  void shouldRefuseAnAmbiguousTime() {
    for (String time : List.of("", "2026-12-28", "1798431415", "2026-12-28 04:16:55 CST"))
      assertThrows(UsageException.class, () -> RestoreTarget.parse(null, null, time), time);
  }

  @Test
  void shouldNotTakeCamundasEndTimeForADirectory() {
    String to = "to=2026-12-28T04:16:55Z";

    var refusal =
        assertThrows(
            UsageException.class,
            () -> RestoreCommand.parse(List.of("from=2026-12-28T03:00:00Z", to)));

    assertTrue(refusal.getMessage().contains("Use --to-time"), refusal::getMessage);
    assertEquals("2026-12-28T04:16:55Z", RestoreCommand.parse(List.of("backup=1", to)).directory());
  }
}
