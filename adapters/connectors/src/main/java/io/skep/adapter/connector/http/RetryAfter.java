package io.skep.adapter.connector.http;

import io.skep.adapter.connector.core.StoppedException;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import org.apache.hc.core5.http.Header;
import org.apache.hc.core5.http.HttpResponse;
import org.jspecify.annotations.Nullable;

/// Reads the delay that a response asks for: from `retry-after-ms`, from `Retry-After` (RFC 9110,
/// 10.2.3) with a number of seconds or an HTTP date, or from `X-RateLimit-Reset`.
public final class RetryAfter {
  /// A pause below this is spent within the job. A longer one becomes the job's back-off.
  public static final Duration LONG_PAUSE = Duration.ofSeconds(10);

  /// A larger `X-RateLimit-Reset` is a point in time: in seconds, or from its 1,000-fold in ms.
  private static final double FIRST_EPOCH_SECOND = 1e9;

  private static final Duration LONGEST = Duration.ofDays(36_500);
  private static final Pattern SECONDS = Pattern.compile("\\d+(\\.\\d+)?");

  /// Where a proxy has joined repeated headers. The comma of a date follows a letter.
  private static final Pattern BETWEEN_VALUES = Pattern.compile("(?<=\\d) *+,");

  /// The three forms of RFC 9110, 5.6.7, without their weekday, and ISO 8601, which some APIs send.
  private static final List<DateTimeFormatter> DATES =
      List.of(
          DateTimeFormatter.RFC_1123_DATE_TIME,
          inUtc("d MMM yyyy HH:mm:ss 'UTC'"),
          inUtc("d-MMM-yy HH:mm:ss 'GMT'"),
          inUtc("MMM d HH:mm:ss yyyy"),
          DateTimeFormatter.ISO_OFFSET_DATE_TIME);

  private RetryAfter() {}

  private static DateTimeFormatter inUtc(String pattern) {
    return DateTimeFormatter.ofPattern(pattern, Locale.US).withZone(ZoneOffset.UTC);
  }

  /// The pause that a response asks for, from zero to 100 years; the longest if it names several.
  ///
  /// @param now used for a date if the response has no header `Date`. That header is preferred
  ///   because it comes from the same clock as the date.
  /// @return `null` if the header is missing or unreadable
  public static @Nullable Duration of(HttpResponse response, Instant now) {
    String ms = valueOf(response, "retry-after-ms");
    if (SECONDS.matcher(ms).matches()) return withinRange(Double.parseDouble(ms));
    Header sent = response.getFirstHeader("Date");
    Instant serverNow = sent == null ? null : date(sent.getValue());
    Duration longest = null;
    for (Header header : response.getHeaders("Retry-After")) {
      for (String value : BETWEEN_VALUES.split(header.getValue(), -1)) {
        Duration pause = parse(value.strip(), serverNow == null ? now : serverNow);
        if (pause != null && (longest == null || pause.compareTo(longest) > 0)) longest = pause;
      }
    }
    return longest != null ? longest : untilReset(response, serverNow == null ? now : serverNow);
  }

  /// Whether a response names a time at which to try again.
  public static boolean isAnnounced(HttpResponse response) {
    return of(response, Instant.EPOCH) != null;
  }

  /// Providers send these headers with every response, also while the limit is not reached.
  private static @Nullable Duration untilReset(HttpResponse response, Instant now) {
    String reset = valueOf(response, "X-RateLimit-Reset");
    String remaining = valueOf(response, "X-RateLimit-Remaining");
    boolean isReached =
        switch (response.getCode()) {
          case 429 -> remaining.isEmpty() || remaining.equals("0");
          case 403 -> remaining.equals("0");
          default -> false;
        };
    if (!isReached || !SECONDS.matcher(reset).matches()) return null;
    double value = Double.parseDouble(reset);
    if (value < FIRST_EPOCH_SECOND) return withinRange(value * 1000);
    double atMs = value < FIRST_EPOCH_SECOND * 1000 ? value * 1000 : value;
    return withinRange(atMs - (double) now.toEpochMilli());
  }

  private static String valueOf(HttpResponse response, String name) {
    Header header = response.getFirstHeader(name);
    return header == null ? "" : header.getValue().strip();
  }

  /// Waits on the calling thread.
  ///
  /// @throws StoppedException if the gateway stops meanwhile
  public static void sleep(Duration pause) {
    try {
      Thread.sleep(pause);
    } catch (InterruptedException _) {
      throw StoppedException.ofInterrupt();
    }
  }

  private static @Nullable Duration parse(String value, Instant now) {
    if (SECONDS.matcher(value).matches()) return withinRange(Double.parseDouble(value) * 1000);
    Instant date = date(value);
    return date == null
        ? null
        : withinRange((double) date.toEpochMilli() - (double) now.toEpochMilli());
  }

  private static @Nullable Instant date(String value) {
    // The weekday adds nothing, and a wrong one would make the date unreadable.
    String rest = value.strip().replaceFirst("^\\p{Alpha}+,? +", "").replaceAll(" +", " ");
    for (DateTimeFormatter format : DATES) {
      try {
        return Instant.from(format.parse(rest));
      } catch (DateTimeException _) {
        // The next format may fit.
      }
    }
    return null;
  }

  private static Duration withinRange(double ms) {
    return Duration.ofMillis(Math.clamp((long) Math.ceil(ms), 0, LONGEST.toMillis()));
  }
}
