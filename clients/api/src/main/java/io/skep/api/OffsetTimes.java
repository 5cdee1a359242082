package io.skep.api;

import java.time.OffsetDateTime;

/// Reads times with an offset from UTC.
public final class OffsetTimes {
  private OffsetTimes() {}

  /// Parses ISO 8601, also with an offset without a colon, as Camunda and `date +%z` write it.
  ///
  /// @throws java.time.format.DateTimeParseException if the text is no such time
  public static OffsetDateTime parse(String text) {
    return OffsetDateTime.parse(text.replaceFirst("([+-]\\d\\d)(\\d\\d)$", "$1:$2"));
  }
}
