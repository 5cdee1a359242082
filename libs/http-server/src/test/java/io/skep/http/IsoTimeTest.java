package io.skep.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.time.DateTimeException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class IsoTimeTest {

  @Test
  void shouldWriteMillisecondsAlways() {
    assertEquals("2026-01-01T00:00:00.000Z", IsoTime.of(1767225600000L));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "2026-01-01T00:00Z",
        "2026-01-01T00:00:00Z",
        "2026-01-01T00:00:00.000Z",
        "2026-01-01T01:00:00+01:00",
        "2026-01-01T01:00:00.000+0100",
        "2025-12-31T19:00-05:00",
        "2026-01-01T00:00:00",
        "2026-01-01"
      })
  void shouldReadAnyIsoForm(String text) {
    assertEquals(1767225600000L, IsoTime.parse(text));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "now",
        "2026-13-01T00:00Z",
        "T",
        "2026-01-01T00:00Z+",
        "-T-",
        "+999999999-01-01",
        "+999999999-01-01T00:00Z"
      })
  void shouldRefuseWhatIsNoTime(String text) {
    assertThrows(DateTimeException.class, () -> IsoTime.parse(text));
  }

  @Test
  void shouldReadSmallLetters() {
    assertEquals(1_000, IsoTime.parse("1970-01-01t00:00:01z"));
    assertEquals(1_000, IsoTime.parse("1970-01-01t01:00:01+01:00"));
  }
}
