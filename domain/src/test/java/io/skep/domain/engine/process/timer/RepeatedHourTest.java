package io.skep.domain.engine.process.timer;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.skep.domain.engine.EngineFixture;
import io.skep.domain.engine.Events;
import io.skep.domain.engine.ModelBuilder;
import java.time.Duration;
import java.time.Instant;
import java.util.StringJoiner;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Cron cycles when the clocks change. In Berlin, 02:00 to 03:00 occurs twice on 31 October 2027,
/// from 00:00 to 02:00 UTC.
class RepeatedHourTest {
  private static long ms(String time) {
    return Instant.parse(time + ":00Z").toEpochMilli();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          0 */20 * * * * [Europe/Berlin]       | 2027-10-31T00:30 | 00:40 01:00 01:20 01:40 02:00
          0 */20 * * * * [Europe/Berlin]       | 2027-10-31T01:10 | 01:20 01:40 02:00 02:20 02:40
          @hourly [Europe/Berlin]              | 2027-10-30T22:30 | 23:00 00:00 01:00 02:00 03:00
          0 15 0-23 * * * [Europe/Berlin]      | 2027-10-30T22:30 | 23:15 00:15 01:15 02:15 03:15
          0 */30 2 * * * [Europe/Berlin]       | 2027-10-30T22:30 | 00:00 00:30 01:00 01:30 01:00
          0 30 2 * * * [Europe/Berlin]         | 2027-10-30T22:30 | 00:30 01:30 01:30 01:30 01:30
          0 0 1-3 * * * [Europe/Berlin]        | 2027-10-30T22:30 | 23:00 00:00 02:00 00:00 01:00
          0 */30 * * * MON [Europe/Berlin]     | 2027-10-30T22:30 | 23:00 23:30 00:00 00:30 01:00
          0 */30 * * * * [Europe/Berlin]       | 2027-03-28T00:10 | 00:30 01:00 01:30 02:00 02:30
          0 */20 * * * * [Australia/Lord_Howe] | 2027-04-03T14:30 | 14:40 15:10 15:30 15:50 16:10
          """)
  void shouldRepeatOnlyFrequentCycles(String cycle, String from, String timesInUtc) {
    var times = new StringJoiner(" ");
    long atMs = ms(from);

    for (int i = 0; i < 5; i++) {
      atMs = TimerSchedule.next(atMs, cycle, atMs);
      times.add(Instant.ofEpochMilli(atMs).toString().substring(11, 16));
    }

    assertEquals(timesInUtc, times.toString());
  }

  @ParameterizedTest
  @CsvSource({"10, 1", "11, 4"})
  void shouldFireInBothHours(int logic, int times) {
    var partition = new EngineFixture();
    partition.follow(logic);
    partition.setClock(ms("2027-10-31T00:41"));
    var cycle = Events.every("0 */20 * * * * [Europe/Berlin]");
    partition.deploy(ModelBuilder.process("report").startOnTimer("time", cycle).task("write"));
    partition.deploy(
        ModelBuilder.process("watch")
            .start("start")
            .task("wait")
            .accompaniedBy("tick", cycle)
            .task("check"));
    partition.create("watch");

    for (int i = 0; i < 4; i++) partition.pass(Duration.ofMinutes(20));

    assertEquals(times, partition.elements("write").size());
    assertEquals(times, partition.elements("check").size());
  }
}
