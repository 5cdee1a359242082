package io.skep.adapter.config.keys;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class BackupSchedulesTest {

  @ParameterizedTest
  @CsvSource({
    "none, ''",
    "None, ''",
    "6h, R/PT6H",
    "1 day 12 hours, R/PT36H",
    "PT10M, R/PT10M",
    "P1D, R/PT24H",
    "0 0 3 * * *, 0 0 3 * * *",
    "0 0 3 * * MON-FRI [Europe/Berlin], 0 0 3 * * MON-FRI [Europe/Berlin]",
    "@daily, @daily",
  })
  void shouldReadSpansAndCronExpressions(String schedule, String cycle) {
    String read = BackupSchedules.type().parser().apply(schedule);

    assertEquals(cycle, BackupSchedules.cycle(read));
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "1s", "often", "0 0 3 * *", "0 0 25 * * *", "@never", "0 0 0 30 2 *"})
  void shouldRefuseWhatIsNeverDueOrAllTheTime(String schedule) {
    assertThrows(
        IllegalArgumentException.class, () -> BackupSchedules.type().parser().apply(schedule));
  }
}
