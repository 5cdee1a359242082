package io.skep.domain.engine.process.timer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.DateTimeException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class TimerScheduleTest {
  private static final long NOW = Instant.parse("2026-01-31T12:00:00Z").toEpochMilli();

  @Test
  void shouldAddSpans() {
    assertEquals("2026-01-31T12:00:10Z", after("PT10S"));
    assertEquals("2026-01-31T12:00:00.500Z", after("PT0.5S"));
    assertEquals("2026-02-01T14:00:00Z", after("P1DT2H"));
    assertEquals("2026-02-28T12:00:00Z", after("P1M"));
    assertEquals("2027-03-31T12:00:00Z", after("P1Y2M"));
    assertEquals("2026-02-14T12:00:00Z", after("P2W"));
    assertEquals("2026-01-31T11:59:00Z", after("-PT1M"));
    assertEquals("2026-01-31T12:00:00Z", after("PT0S"));
  }

  @Test
  void shouldReadDatesWithOffset() {
    assertEquals("2026-01-01T00:00:00Z", at("2026-01-01T00:00:00Z"));
    assertEquals("2025-12-31T23:00:00Z", at("2026-01-01T00:00:00+01:00"));
    assertEquals("2025-12-31T23:00:00Z", at("2026-01-01T00:00:00+01:00[Europe/Berlin]"));
  }

  @Test
  void shouldReadCycles() {
    assertEquals(
        new TimerSchedule.Cycle(NOW + 10_000, 3, "PT10S"), TimerSchedule.cycle(NOW, "R3/PT10S"));
    assertEquals(
        new TimerSchedule.Cycle(NOW + 10_000, -1, "PT10S"), TimerSchedule.cycle(NOW, "R/PT10S"));
    assertEquals(
        new TimerSchedule.Cycle(Instant.parse("2027-01-01T00:00:00Z").toEpochMilli(), 2, "P1D"),
        TimerSchedule.cycle(NOW, "R2/2027-01-01T00:00:00Z/P1D"));
  }

  @Test
  void shouldReadDatesWithAZoneByName() {
    assertEquals("2026-06-30T22:00:00Z", at("2026-07-01T00:00:00@Europe/Berlin"));
    assertEquals("2026-06-30T22:00:00Z", at("2026-07-01T00:00:00+02:00@Europe/Berlin"));
    assertEquals("2026-07-01T00:00:00Z", at("2026-07-01T00:00:00Z[Europe/Berlin]"));
    assertEquals("2026-07-01T00:00:00Z", at("2026-07-01T00:00Z[UTC]"));
    assertEquals("2026-06-30T22:00:00.250Z", at("2026-07-01T00:00:00.25[Europe/Berlin]"));
    for (String date :
        List.of("2026-07-01T00:00:00[Europe/Atlantis]", "2026-07-01@Europe/Berlin", "@UTC", "[]"))
      assertThrows(DateTimeException.class, () -> TimerSchedule.at(date), date);
  }

  private static List<String> times(String from, String cycle, int count) {
    long nowMs = Instant.parse(from).toEpochMilli();
    var found = TimerSchedule.cycle(nowMs, cycle);
    var times = new ArrayList<String>();
    for (long atMs = found.firstAtMs(); times.size() < count; ) {
      times.add(Instant.ofEpochMilli(atMs).toString());
      atMs = TimerSchedule.next(atMs, found.interval(), atMs);
    }
    return times;
  }

  @Test
  void shouldKeepTheHourOfTheZoneThatACycleBeginsIn() {
    // given the clocks go forward on 29 March, at 2
    for (String start :
        List.of(
            "2026-03-28T02:30:00+01:00[Europe/Berlin]",
            "2026-03-28T01:30:00Z[Europe/Berlin]",
            "2026-03-28T02:30:00@Europe/Berlin")) {

      // when
      var times = times("2026-01-01T00:00:00Z", "R/" + start + "/P1D", 4);

      // then
      assertEquals(
          List.of(
              "2026-03-28T01:30:00Z",
              "2026-03-29T01:30:00Z",
              "2026-03-30T00:30:00Z",
              "2026-03-31T00:30:00Z"),
          times);
    }
  }

  @Test
  void shouldKeepTheLastDayOfMonths() {
    assertEquals(
        List.of(
            "2026-01-31T09:00:00Z",
            "2026-02-28T09:00:00Z",
            "2026-03-31T09:00:00Z",
            "2026-04-30T09:00:00Z"),
        times("2026-01-01T00:00:00Z", "R/2026-01-31T09:00:00Z/P1M", 4));
  }

  @Test
  void shouldCountFractionsOfASecond() {
    assertEquals(
        List.of("2026-01-01T00:00:01.500Z", "2026-01-01T00:00:03Z"),
        times("2026-01-01T00:00:00Z", "R/PT1.5S", 2));
  }

  @Test
  void shouldBeDueInTheFutureAndInItsRhythmAfterAGap() {
    // given
    long dueAtMs = Instant.parse("2026-01-01T00:00:00.007Z").toEpochMilli();
    long nowMs = Instant.parse("2036-05-05T05:05:05Z").toEpochMilli();

    // when, then
    assertEquals("2036-05-05T05:05:05.007Z", next(dueAtMs, "PT1S", nowMs));
    assertEquals("2036-05-05T05:05:05.001Z", next(dueAtMs, "PT0.001S", nowMs));
    assertEquals("2036-05-06T00:00:00.007Z", next(dueAtMs, "P1D", nowMs));
    assertEquals("2036-06-01T00:00:00.007Z", next(dueAtMs, "P1M", nowMs));
    assertEquals("2036-05-31T12:00:00Z", next(dueAtMs, "2020-01-31T12:00:00Z/P1M", nowMs));
    assertEquals("2036-05-05T06:00:00Z", next(dueAtMs, "@hourly", nowMs));
  }

  private static String next(long dueAtMs, String interval, long nowMs) {
    return Instant.ofEpochMilli(TimerSchedule.next(dueAtMs, interval, nowMs)).toString();
  }

  @Test
  void shouldGoOnWithIntervalsOfNothingThatEarlierVersionsTook() {
    assertEquals(NOW + 1, TimerSchedule.next(NOW, "PT0S", NOW));
    assertEquals(NOW + 1, TimerSchedule.next(NOW, "-PT5S", NOW));
  }

  @Test
  void shouldRefuseCyclesWithoutALength() {
    for (String interval :
        List.of("PT0S", "P0D", "-PT1S", "PT-1S", "P-1D", "PT0.0001S", "P1M-31D")) {
      var refusal =
          assertThrows(
              DateTimeException.class, () -> TimerSchedule.cycle(NOW, "R/" + interval), interval);
      assertTrue(refusal.getMessage().contains("a millisecond or more"), refusal::getMessage);
    }
  }

  @Test
  void shouldReadCronExpressions() {
    // given a Friday
    String from = "2026-07-03T16:30:00Z";

    // when, then
    assertEquals(
        List.of("2026-07-03T17:00:00Z", "2026-07-06T09:00:00Z", "2026-07-06T10:00:00Z"),
        times(from, "0 0 9-17 * * MON-FRI", 3));
    assertEquals(List.of("2026-07-04T00:00:00Z", "2026-07-05T00:00:00Z"), times(from, "@daily", 2));
    assertEquals(
        List.of("2026-07-03T22:00:00Z", "2026-07-04T22:00:00Z"),
        times(from, "@daily [Europe/Berlin]", 2));
  }

  @Test
  void shouldRefuseEverythingElse() {
    for (String span :
        List.of(
            "",
            "P",
            "PT",
            "P1DT",
            "10S",
            "soon",
            "PT1",
            "P99999999999Y",
            "P999999999Y",
            "PT9223372036854775807S",
            "PT99999999999999999999S")) {
      assertThrows(DateTimeException.class, () -> TimerSchedule.after(NOW, span), span);
    }
    for (String date :
        List.of(
            "",
            "2026-01-01",
            "2026-01-01T00:00:00",
            "noon",
            "2026-13-01T00:00:00Z",
            "+999999999-01-01T00:00:00Z")) {
      assertThrows(DateTimeException.class, () -> TimerSchedule.at(date), date);
    }
    for (String cycle :
        List.of(
            "",
            "R",
            "R3",
            "3/PT1S",
            "R3/",
            "Rx/PT1S",
            "R3/PT1S/PT1S",
            "R-2/PT1S",
            "R99999999999/PT1S",
            "R3/2026-01-01T00:00:00Z/PT1S/PT1S",
            "* * *",
            "@never",
            "0 0 0 30 2 *",
            "@daily [Europe/Atlantis]",
            "R/2026-01-01T00:00:00Z[Europe/Atlantis]/P1D")) {
      assertThrows(DateTimeException.class, () -> TimerSchedule.cycle(NOW, cycle), cycle);
    }
  }

  private static String after(String span) {
    return Instant.ofEpochMilli(TimerSchedule.after(NOW, span)).toString();
  }

  private static String at(String date) {
    return Instant.ofEpochMilli(TimerSchedule.at(date)).toString();
  }
}
