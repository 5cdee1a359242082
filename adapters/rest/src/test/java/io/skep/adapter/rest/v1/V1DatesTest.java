package io.skep.adapter.rest.v1;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.Seeds;
import io.skep.http.IsoTime;
import java.time.DateTimeException;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class V1DatesTest {
  @ParameterizedTest
  @CsvSource({
    "y, 2022-01-01T00:00, 2023-01-01T00:00",
    "M, 2022-03-01T00:00, 2022-04-01T00:00",
    "w, 2022-03-14T00:00, 2022-03-21T00:00",
    "d, 2022-03-17T00:00, 2022-03-18T00:00",
    "h, 2022-03-17T11:00, 2022-03-17T12:00",
    "m, 2022-03-17T11:50, 2022-03-17T11:51",
    "s, 2022-03-17T11:50:25, 2022-03-17T11:50:26"
  })
  void shouldRoundInUtc(String unit, String from, String until) {
    assertEquals(
        new V1Dates.Span(IsoTime.parse(from), IsoTime.parse(until)),
        V1Dates.span("2022-03-17T12:50:25.729+0100||/" + unit));
  }

  @Test
  @Tag("slow")
  void shouldFindEachTimeByItsTextAndRefuseDamagedTextsAsDates() {
    long seed = Seeds.first();
    var random = new SplittableRandom(seed);
    String signs = "0123456789+-:.TZ|/yMwdhms";
    for (int i = 0; i < 2_000; i++) {
      long ms = random.nextLong(0, 8_000_000_000_000L);
      assertEquals(new V1Dates.Span(ms, ms + 1), V1Dates.span(V1Dates.text(ms)), "-Dseed=" + seed);
      var text = new StringBuilder(V1Dates.text(ms) + "||/" + "yMwdhms".charAt(random.nextInt(7)));
      V1Dates.Span span = V1Dates.span(text.toString());
      assertTrue(span.fromMs() <= ms && ms < span.untilMs(), text::toString);
      text.setCharAt(random.nextInt(text.length()), signs.charAt(random.nextInt(signs.length())));
      try {
        V1Dates.Span other = V1Dates.span(text.toString());
        assertTrue(other.fromMs() < other.untilMs(), text::toString);
      } catch (DateTimeException _) {
        // The only way in which it may fail.
      }
    }
  }
}
