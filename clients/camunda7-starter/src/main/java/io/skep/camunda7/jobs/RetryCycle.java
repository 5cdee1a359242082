package io.skep.camunda7.jobs;

import java.util.ArrayList;
import java.util.Calendar;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.xml.datatype.DatatypeFactory;
import org.jspecify.annotations.Nullable;

/// How often a job is attempted, and how long it pauses after each failure.
///
/// @param attempts 1 or more
/// @param pausesMs not empty; the first repeats if there are too few
record RetryCycle(int attempts, List<Long> pausesMs) {
  private static final Pattern REPEATED = Pattern.compile("R(\\d{0,9})/([^,]+)");

  static RetryCycle withoutPause(int attempts) {
    return new RetryCycle(attempts, List.of(0L));
  }

  /// Reads a `failedJobRetryTimeCycle`, such as `R5/PT10M` or `PT1M,PT5M`. Returns null for any
  /// other text.
  static @Nullable RetryCycle parse(String text) {
    Matcher repeated = REPEATED.matcher(text.strip());
    boolean isRepeated = repeated.matches();
    var pausesMs = new ArrayList<Long>();
    for (String each : (isRepeated ? repeated.group(2) : text).split(",", -1)) {
      try {
        // Unlike java.time, this reads months and years, as Camunda 7 does.
        var pause = DatatypeFactory.newDefaultInstance().newDuration(each.strip());
        if (pause.getSign() < 0) return null;
        pausesMs.add(pause.getTimeInMillis(Calendar.getInstance()));
      } catch (IllegalArgumentException e) {
        return null;
      }
    }
    if (!isRepeated) return new RetryCycle(pausesMs.size() + 1, pausesMs);
    String count = repeated.group(1);
    return new RetryCycle(
        count.isEmpty() ? Integer.MAX_VALUE : Math.max(1, Integer.parseInt(count)), pausesMs);
  }

  /// Returns the pause after a failure that leaves this many attempts.
  long pauseMs(int attemptsLeft) {
    int last = pausesMs.size() - 1;
    return pausesMs.get(Math.max(0, Math.min(last, pausesMs.size() - attemptsLeft)));
  }
}
