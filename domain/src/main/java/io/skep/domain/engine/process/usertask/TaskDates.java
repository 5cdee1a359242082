package io.skep.domain.engine.process.usertask;

import io.skep.domain.engine.Replayed;
import io.skep.domain.engine.Turn;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import org.jspecify.annotations.NullMarked;

/// The due and follow-up dates of user tasks.
@NullMarked
public final class TaskDates {
  private TaskDates() {}

  /// The form in which a date is stored, exported and given to workers.
  ///
  /// @throws java.time.DateTimeException if the text is not an ISO 8601 date and time with an
  ///   offset
  public static String normalize(String text, Turn turn) {
    ZonedDateTime date = ZonedDateTime.parse(text);
    boolean isFullMinute = date.getSecond() == 0 && date.getNano() == 0;
    return isFullMinute && !turn.replays(Replayed.TIMES_WITHOUT_SECONDS)
        ? date.format(DateTimeFormatter.ISO_ZONED_DATE_TIME)
        : date.toString();
  }
}
