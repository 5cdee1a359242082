package io.skep.adapter.connector.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.Seeds;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import org.apache.hc.core5.http.message.BasicHttpResponse;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class RetryAfterTest {
  private static final Instant NOW = Instant.parse("2026-03-01T00:00:00Z");

  private static @Nullable Duration read(String value) {
    var response = new BasicHttpResponse(429);
    response.addHeader("Retry-After", value);
    return RetryAfter.of(response, NOW);
  }

  @Test
  void shouldReadTheSamePauseFromEveryForm() {
    Seeds.of(
        300,
        random -> {
          Duration pause = Duration.ofSeconds(random.nextLong(1L << random.nextInt(31)));
          assertEquals(pause, read(Long.toString(pause.toSeconds())));
          for (String form :
              List.of(
                  "EEE, dd MMM yyyy HH:mm:ss 'GMT'",
                  "EEEE, dd-MMM-yy HH:mm:ss 'GMT'",
                  "EEE MMM ppd HH:mm:ss yyyy")) {
            var format = DateTimeFormatter.ofPattern(form, Locale.US).withZone(ZoneOffset.UTC);
            assertEquals(pause, read(format.format(NOW.plus(pause))), form);
            assertEquals(Duration.ZERO, read(format.format(NOW.minusSeconds(5))), form);
          }
        });
  }

  @Test
  void shouldReadTheLongestOfSecondsThatAProxyHasJoined() {
    assertEquals(Duration.ofSeconds(12), read("12, 12"));
    assertEquals(Duration.ofSeconds(30), read("5,30, 7"));
  }

  @Test
  void shouldReadATimestampOfIso8601() {
    assertEquals(Duration.ofSeconds(12), read("2026-03-01T00:00:12Z"));
    assertEquals(Duration.ofMillis(12_500), read("2026-03-01T01:00:12.500+01:00"));
  }

  @Test
  void shouldGiveNoNegativePauseWhateverTheHeaderSays() {
    List<String> pieces =
        List.of("Sun, ", "06 ", "Nov ", "1994 ", "08:49:37 ", "GMT", "-", "9", ".");
    Seeds.of(
        300,
        random -> {
          var value = new StringBuilder();
          for (int i = random.nextInt(8); i > 0; i--)
            value.append(pieces.get(random.nextInt(pieces.size())));
          Duration pause = read(value.toString());
          assertTrue(pause == null || !pause.isNegative(), value::toString);
        });
  }
}
