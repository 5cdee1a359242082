package io.skep.domain.engine.process.job;

import java.math.BigDecimal;
import java.time.Duration;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.StringJoiner;
import org.jspecify.annotations.Nullable;

/// A retry policy of a job type or a model's element: how long a failed job waits, and which errors
/// are not retried. Its components follow the compatibility rules of
/// [io.skep.domain.encoding.RecordForm].
///
/// @param backoffsMs after the first failure, the second, and so on; empty if the policy sets no
///   backoff
/// @param multiplierPermille the factor by which the last backoff grows with each further failure;
///   1,000 for no growth
/// @param maxBackoffMs 0 for [#LONGEST_MS]
/// @param jitterPermille how much of a backoff may be subtracted at random, 0 to 1,000
/// @param noRetryOn a failure whose message contains one of these texts raises an incident at once
/// @param maxTimeouts a job gets an incident after this many timeouts; 0 for no limit
public record RetryPolicy(
    List<Long> backoffsMs,
    int multiplierPermille,
    long maxBackoffMs,
    int jitterPermille,
    List<String> noRetryOn,
    int maxTimeouts) {
  /// The longest back-off: 365 days.
  public static final long LONGEST_MS = 365 * 86_400_000L;

  /// How many back-offs a policy may list, and how many errors.
  public static final int MOST_ENTRIES = 32;

  /// The maximum length of a `noRetryOn` entry, in characters.
  public static final int LONGEST_ERROR = 256;

  private static final int ONE = 1_000;
  private static final int HIGHEST_MULTIPLIER = 100;
  private static final int MAX_TIMEOUTS = 1_000_000;

  /// Reads a policy without `maxTimeouts`. See below.
  public static RetryPolicy parse(
      String backoff, String multiplier, String maxBackoff, String jitter, List<String> noRetryOn) {
    return parse(backoff, multiplier, maxBackoff, jitter, noRetryOn, "");
  }

  /// Reads a policy as people write it. An empty text stands for a setting that is left out.
  ///
  /// @param backoff ISO 8601 durations, separated by commas
  /// @param multiplier a decimal number; so is `jitter`
  /// @throws IllegalArgumentException if a setting is wrong; the message names it
  public static RetryPolicy parse(
      String backoff,
      String multiplier,
      String maxBackoff,
      String jitter,
      List<String> noRetryOn,
      String maxTimeouts) {
    var backoffsMs = new ArrayList<Long>();
    if (!backoff.isBlank())
      for (String each : backoff.split(",", -1)) backoffsMs.add(durationMs("backoff", each));
    long maxMs = maxBackoff.isBlank() ? 0 : durationMs("maxBackoff", maxBackoff);
    if (maxMs == 0 && !maxBackoff.isBlank())
      throw new IllegalArgumentException(expected("maxBackoff to be more than zero", maxBackoff));
    var policy =
        new RetryPolicy(
            List.copyOf(backoffsMs),
            multiplier.isBlank() ? ONE : permille("multiplier", multiplier, 1, HIGHEST_MULTIPLIER),
            maxMs,
            jitter.isBlank() ? 0 : permille("jitter", jitter, 0, 1),
            List.copyOf(noRetryOn),
            maxTimeouts.isBlank() ? 0 : timeouts(maxTimeouts));
    String problem = policy.problem();
    if (problem != null) throw new IllegalArgumentException(problem);
    return policy;
  }

  private static long durationMs(String name, String text) {
    try {
      Duration duration = Duration.parse(text.strip());
      if (!duration.isNegative() && duration.compareTo(Duration.ofMillis(LONGEST_MS)) <= 0)
        return duration.toMillis();
    } catch (DateTimeParseException _) {
      // The message below says what a duration looks like.
    }
    throw new IllegalArgumentException(
        expected(name + " to be a duration such as PT30S, PT5M or P1D, of 365 days at most", text));
  }

  private static int timeouts(String text) {
    int count = text.strip().matches("[0-9]{1,7}") ? Integer.parseInt(text.strip()) : 0;
    if (count >= 1 && count <= MAX_TIMEOUTS) return count;
    throw new IllegalArgumentException(
        expected("maxTimeouts to be a whole number from 1 to " + MAX_TIMEOUTS, text));
  }

  private static int permille(String name, String text, int least, int most) {
    String number = text.strip();
    if (number.matches("[0-9]{1,3}(\\.[0-9]{1,3}0{0,20})?")) {
      int permille = new BigDecimal(number).movePointRight(3).intValueExact();
      if (permille >= least * ONE && permille <= most * ONE) return permille;
    }
    throw new IllegalArgumentException(
        expected(
            "%s to be a number from %d to %d with three decimals at most"
                .formatted(name, least, most),
            text));
  }

  private static String expected(String what, String found) {
    String shown = found.length() <= 80 ? found : found.substring(0, 80) + "...";
    return "Expected %s, but it is '%s'".formatted(what, shown.strip());
  }

  /// A message for the user that says why the policy is invalid; `null` if it is valid.
  public @Nullable String problem() {
    if (backoffsMs.size() > MOST_ENTRIES || noRetryOn.size() > MOST_ENTRIES)
      return "Expected at most %d entries in backoff and in noRetryOn, but there are %d and %d"
          .formatted(MOST_ENTRIES, backoffsMs.size(), noRetryOn.size());
    for (String error : noRetryOn)
      if (error.isBlank() || error.length() > LONGEST_ERROR)
        return expected(
            "noRetryOn to be a part of an error message, of 1 to %d characters"
                .formatted(LONGEST_ERROR),
            error);
    if (!isInRange()) return "Expected a retry policy within its ranges, but it is " + this;
    if (hasBackoff()) {
      long firstMs = backoffsMs.getFirst();
      return maxBackoffMs == 0 || maxBackoffMs >= firstMs
          ? null
          : expected(
              "maxBackoff to be the first backoff, %s, or more".formatted(text(firstMs)),
              text(maxBackoffMs));
    }
    if (multiplierPermille != ONE || maxBackoffMs != 0 || jitterPermille != 0)
      return "Expected a backoff beside multiplier, maxBackoff or jitter, but there is none: add one, such as PT10S";
    return noRetryOn.isEmpty() && maxTimeouts == 0
        ? "Expected a retry policy with backoff, noRetryOn or maxTimeouts, but it has none of them"
        : null;
  }

  private boolean isInRange() {
    return backoffsMs.stream().allMatch(ms -> ms >= 0 && ms <= LONGEST_MS)
        && maxBackoffMs >= 0
        && maxBackoffMs <= LONGEST_MS
        && multiplierPermille >= ONE
        && multiplierPermille <= HIGHEST_MULTIPLIER * ONE
        && jitterPermille >= 0
        && jitterPermille <= ONE
        && maxTimeouts >= 0
        && maxTimeouts <= MAX_TIMEOUTS;
  }

  public boolean hasBackoff() {
    return !backoffsMs.isEmpty();
  }

  /// How long a job waits, 0 to [#LONGEST_MS]. Only for a policy that [#hasBackoff].
  ///
  /// Jitter only shortens the wait, so the maximum holds and jobs that have reached it stay spread
  /// out.
  ///
  /// @param failure the number of the job's failure, from 1
  /// @param seed the same seed gives the same jitter
  public long backoffMs(int failure, long seed) {
    int listed = Math.min(failure, backoffsMs.size());
    long baseMs = backoffsMs.get(listed - 1);
    if (baseMs == 0) return 0;
    double grown = baseMs * StrictMath.pow(multiplierPermille / (double) ONE, failure - listed);
    long ms = Math.min(Math.round(grown), maxBackoffMs == 0 ? LONGEST_MS : maxBackoffMs);
    long spreadMs = ms * jitterPermille / ONE;
    return spreadMs == 0 ? ms : ms - new SplittableRandom(seed).nextLong(spreadMs + 1);
  }

  /// Whether a failure with this error message is not retried.
  public boolean givesUpOn(String errorMessage) {
    for (String error : noRetryOn) if (errorMessage.contains(error)) return true;
    return false;
  }

  /// The back-offs as [#parse] reads them; empty if there are none.
  public String backoffText() {
    return String.join(",", backoffsMs.stream().map(RetryPolicy::text).toList());
  }

  /// The maximum as [#parse] reads it; empty if there is none.
  public String maxBackoffText() {
    return maxBackoffMs == 0 ? "" : text(maxBackoffMs);
  }

  /// The multiplier as a decimal number.
  public String multiplierText() {
    return decimal(multiplierPermille);
  }

  /// The jitter as a decimal number.
  public String jitterText() {
    return decimal(jitterPermille);
  }

  /// Its settings in one line, for people.
  public String describe() {
    var parts = new StringJoiner(", ");
    if (hasBackoff()) parts.add("backoff " + backoffText());
    if (multiplierPermille != ONE) parts.add("multiplier " + multiplierText());
    if (maxBackoffMs != 0) parts.add("maxBackoff " + maxBackoffText());
    if (jitterPermille != 0) parts.add("jitter " + jitterText());
    if (!noRetryOn.isEmpty()) parts.add("noRetryOn " + noRetryOn);
    if (maxTimeouts != 0) parts.add("maxTimeouts " + maxTimeouts);
    return parts.toString();
  }

  private static String decimal(int permille) {
    return BigDecimal.valueOf(permille, 3).stripTrailingZeros().toPlainString();
  }

  private static String text(long ms) {
    return Duration.ofMillis(ms).toString();
  }
}
