package io.skep.domain.time;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.time.DateTimeException;
import java.time.OffsetDateTime;
import java.time.ZonedDateTime;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TimeFormatsTest {
  private static final String TIME = "2026-01-31T09:00:00.250";

  @ParameterizedTest
  @CsvSource({"Z, Z", "z, Z", "+0000, Z", "+01, +01:00", "-0130, -01:30", "+05:30, +05:30"})
  void shouldReadAnOffsetWithOrWithoutAColon(String offset, String standard) {
    assertEquals(
        OffsetDateTime.parse(TIME + standard),
        OffsetDateTime.parse(TIME + offset, TimeFormats.WITH_OFFSET));
    assertEquals(
        ZonedDateTime.parse(TIME + standard),
        ZonedDateTime.parse(TIME + offset, TimeFormats.WITH_ZONE));
    assertEquals(
        ZonedDateTime.parse(TIME + standard + "[Europe/Paris]"),
        ZonedDateTime.parse(TIME + offset + "[Europe/Paris]", TimeFormats.WITH_ZONE));
  }

  @ParameterizedTest
  @ValueSource(strings = {"2026-02-30T09:00Z", TIME, TIME + "+1", TIME + "+010", TIME + "+1900"})
  void shouldRefuse(String text) {
    assertThrows(
        DateTimeException.class, () -> OffsetDateTime.parse(text, TimeFormats.WITH_OFFSET));
    assertThrows(DateTimeException.class, () -> ZonedDateTime.parse(text, TimeFormats.WITH_ZONE));
  }
}
