package io.skep.domain.engine.process.job.type;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A cluster-wide limit on the activation of one type's jobs. A count of 0 means no limit.
///
/// @param maxActive how many jobs may be activated at the same time
/// @param rate how many jobs may be activated within any span of `periodMs`
/// @param periodMs [#LEAST_PERIOD_MS] to [#MOST_PERIOD_MS]
/// @param key the variable that groups the jobs, with dots before members; empty for none
/// @param maxActivePerKey like `maxActive`, for the jobs with one value of the key
/// @param ratePerKey like `rate`, for the jobs with one value of the key
public record JobLimit(
    int maxActive, int rate, long periodMs, String key, int maxActivePerKey, int ratePerKey) {
  public static final long USUAL_PERIOD_MS = 1_000;
  public static final long LEAST_PERIOD_MS = 10;
  public static final long MOST_PERIOD_MS = 86_400_000;
  public static final int MOST_JOBS = 1_000_000;
  public static final int MOST_KEY_CHARS = 256;

  public boolean isKeyed() {
    return !key.isEmpty();
  }

  /// A readable summary, such as `5 at once, 100 in 1000 ms`.
  public String describe() {
    var parts = new ArrayList<String>();
    if (maxActive > 0) parts.add(maxActive + " at once");
    if (rate > 0) parts.add(rate + " in " + periodMs + " ms");
    if (maxActivePerKey > 0) parts.add(maxActivePerKey + " at once for each " + key);
    if (ratePerKey > 0) parts.add(ratePerKey + " in " + periodMs + " ms for each " + key);
    if (isKeyed() && maxActivePerKey + ratePerKey == 0) parts.add("in turn by " + key);
    return String.join(", ", parts);
  }

  /// Why the limit is invalid, with the field names of the REST API; `null` if it is valid.
  public @Nullable String problem() {
    List<String> names = List.of("maxActive", "rate", "maxActivePerKey", "ratePerKey");
    int[] counts = {maxActive, rate, maxActivePerKey, ratePerKey};
    for (int i = 0; i < counts.length; i++)
      if (counts[i] < 0 || counts[i] > MOST_JOBS)
        return "Expected %s to be 1 to %d, but it is %d"
            .formatted(names.get(i), MOST_JOBS, counts[i]);
    if (periodMs < LEAST_PERIOD_MS || periodMs > MOST_PERIOD_MS)
      return "Expected period to be %d to %d milliseconds, but it is %d"
          .formatted(LEAST_PERIOD_MS, MOST_PERIOD_MS, periodMs);
    if (isKeyed()) return problemOfKey();
    if (maxActivePerKey > 0 || ratePerKey > 0)
      return "Expected a key for maxActivePerKey and ratePerKey, but there is none: name a variable";
    return maxActive > 0 || rate > 0
        ? null
        : "Expected at least one of maxActive, rate and key, but none is set: to lift the limit, remove it";
  }

  private @Nullable String problemOfKey() {
    if (key.length() > MOST_KEY_CHARS)
      return "Expected a key of at most %d characters, but it has %d"
          .formatted(MOST_KEY_CHARS, key.length());
    return key.startsWith("=")
            || Stream.of(key.split("\\.", -1))
                .anyMatch(name -> name.isEmpty() || !name.equals(name.strip()))
        ? "Expected the key to name a variable, such as customerId or order.customer.id, but it is '%s'"
            .formatted(key)
        : null;
  }
}
