package io.skep.api;

import java.time.OffsetDateTime;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.time.format.ResolverStyle;
import java.util.Locale;

/// Reads times with an offset from UTC.
public final class OffsetTimes {
  private static final DateTimeFormatter FORMAT =
      new DateTimeFormatterBuilder()
          .parseCaseInsensitive()
          .append(DateTimeFormatter.ISO_LOCAL_DATE_TIME)
          .parseLenient()
          .appendOffset("+HH", "Z")
          .toFormatter(Locale.ROOT)
          .withResolverStyle(ResolverStyle.STRICT);

  private OffsetTimes() {}

  /// Parses ISO 8601, also with an offset without a colon, as Camunda and `date +%z` write it.
  ///
  /// @throws java.time.format.DateTimeParseException if the text is no such time
  public static OffsetDateTime parse(String text) {
    return OffsetDateTime.parse(text, FORMAT);
  }
}
