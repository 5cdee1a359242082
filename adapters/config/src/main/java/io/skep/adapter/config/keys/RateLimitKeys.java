package io.skep.adapter.config.keys;

import static io.skep.port.in.rate.RateLimitSettings.MAX_BURST;
import static io.skep.port.in.rate.RateLimitSettings.MAX_PER_SECOND;
import static io.skep.port.in.rate.RateLimitSettings.MIN_BURST;
import static java.util.stream.Collectors.joining;

import io.skep.adapter.config.Configuration;
import io.skep.adapter.config.Key;
import io.skep.adapter.config.value.ValueType;
import io.skep.port.in.TenantScope;
import io.skep.port.in.rate.RateLimitSettings;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// The request rate limits of tenants.
public final class RateLimitKeys {
  private static final ValueType<Integer> RATE = ValueType.number(0, MAX_PER_SECOND);

  static final Key<Integer> PER_SECOND =
      Key.of(
          RateLimitSettings.PER_SECOND_KEY,
          RATE,
          "0",
          "The [rate limit](../secure/tenants.md#rate-limits) of each tenant on this gateway, in"
              + " requests per second. 0 means no limit");

  /// A list, because the names of keys cannot keep the case, dots and dashes of a tenant ID.
  static final Key<Map<String, Integer>> OVERRIDES =
      Key.optional(
          RateLimitSettings.OVERRIDES_KEY,
          new ValueType<>(
              "list of tenant limits",
              "entries such as blue=500, separated by commas, each with a different tenant ID and 0 to %d requests per second"
                  .formatted(MAX_PER_SECOND),
              RateLimitKeys::parseOverrides,
              all -> all.entrySet().stream().map(Object::toString).collect(joining(","))),
          "none",
          "The rate limits of individual tenants, which replace `requestsPerSecond` for them. 0"
              + " means no limit");

  static final Key<Duration> BURST =
      Key.of(
          "skep.gateway.tenantRateLimit.burst",
          burst(),
          "1s",
          "How long a tenant can save up unused requests. With 100 requests per second and `5s`,"
              + " an idle tenant can send 500 requests at once");

  private RateLimitKeys() {}

  private static ValueType<Duration> burst() {
    ValueType<Duration> duration = ValueType.duration(MIN_BURST);
    return new ValueType<>(
        duration.kind(),
        "a duration from 1s to 1d, such as 10s or 5m",
        text -> {
          Duration burst = duration.parser().apply(text);
          if (burst.compareTo(MAX_BURST) > 0) throw new IllegalArgumentException();
          return burst;
        },
        duration.show());
  }

  private static Map<String, Integer> parseOverrides(String text) {
    var allTenants = new TenantScope(true, List.of());
    var overrides = new LinkedHashMap<String, Integer>();
    for (String entry : ValueType.texts().parser().apply(text)) {
      int equals = entry.indexOf('=');
      if (equals < 0) throw new IllegalArgumentException();
      String tenantId = entry.substring(0, equals).strip();
      int perSecond = RATE.parser().apply(entry.substring(equals + 1));
      if (allTenants.problemOf(tenantId) != null || overrides.put(tenantId, perSecond) != null)
        throw new IllegalArgumentException();
    }
    return overrides;
  }

  /// The limits of a gateway of either role.
  public static RateLimitSettings settings(Configuration configuration) {
    return new RateLimitSettings(
        configuration.of(PER_SECOND),
        configuration.of(OVERRIDES, Map.of()),
        configuration.of(BURST));
  }
}
