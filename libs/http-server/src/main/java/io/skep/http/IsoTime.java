package io.skep.http;

import io.skep.domain.time.TimeFormats;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;

/// Parses and formats points in time as ISO 8601.
public final class IsoTime {
  private static final DateTimeFormatter WITH_MS =
      new DateTimeFormatterBuilder().appendInstant(3).toFormatter();

  private IsoTime() {}

  /// Such as `2026-12-20T11:12:13.456Z`.
  public static String of(long epochMs) {
    return WITH_MS.format(Instant.ofEpochMilli(epochMs));
  }

  /// Epoch milliseconds of any ISO form: with an offset or without, which is UTC then; with seconds
  /// or without; or a day alone.
  ///
  /// @throws DateTimeException if it is none
  public static long parse(String text) {
    try {
      // RFC 3339 allows both letters in lower case.
      return epochMs(text.replace('t', 'T').replace('z', 'Z'));
    } catch (ArithmeticException e) {
      throw new DateTimeException("Expected a time that fits into 64 bits of milliseconds", e);
    }
  }

  private static long epochMs(String text) {
    if (text.indexOf('T') < 0)
      return LocalDate.parse(text).atStartOfDay().toInstant(ZoneOffset.UTC).toEpochMilli();
    int zone = Math.max(text.indexOf('Z'), Math.max(text.lastIndexOf('+'), text.lastIndexOf('-')));
    boolean hasOffset = zone > text.indexOf('T');
    return hasOffset
        ? OffsetDateTime.parse(text, TimeFormats.WITH_OFFSET).toInstant().toEpochMilli()
        : LocalDateTime.parse(text).toInstant(ZoneOffset.UTC).toEpochMilli();
  }
}
