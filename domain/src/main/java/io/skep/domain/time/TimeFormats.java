package io.skep.domain.time;

import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.time.format.ResolverStyle;
import java.util.Locale;

/// Parsers of ISO 8601 that also read an offset without a colon, such as Camunda 7's `+0100`.
public final class TimeFormats {
  /// Otherwise like [DateTimeFormatter#ISO_OFFSET_DATE_TIME].
  public static final DateTimeFormatter WITH_OFFSET =
      new DateTimeFormatterBuilder()
          .parseCaseInsensitive()
          .append(DateTimeFormatter.ISO_LOCAL_DATE_TIME)
          .parseLenient()
          .appendOffset("+HH", "Z")
          .toFormatter(Locale.ROOT)
          .withResolverStyle(ResolverStyle.STRICT);

  /// Otherwise like [DateTimeFormatter#ISO_ZONED_DATE_TIME].
  public static final DateTimeFormatter WITH_ZONE =
      new DateTimeFormatterBuilder()
          .append(WITH_OFFSET)
          .parseStrict()
          .parseCaseSensitive()
          .appendPattern("['['VV']']")
          .toFormatter(Locale.ROOT)
          .withResolverStyle(ResolverStyle.STRICT);

  private TimeFormats() {}
}
