package io.skep.port.in.rate;

import java.time.Duration;
import java.util.Map;

/// How many requests one gateway accepts for each tenant.
///
/// @param perSecond for every tenant without an override; 0 for no limit, at most [#MAX_PER_SECOND]
/// @param overrides the same by tenant ID
/// @param burst for how long a tenant's unused allowance accumulates, from [#MIN_BURST] to
///   [#MAX_BURST]
public record RateLimitSettings(int perSecond, Map<String, Integer> overrides, Duration burst) {
  public static final String PER_SECOND_KEY = "skep.gateway.tenantRateLimit.requestsPerSecond";
  public static final String OVERRIDES_KEY = "skep.gateway.tenantRateLimit.overrides";

  public static final int MAX_PER_SECOND = 1_000_000;
  public static final Duration MIN_BURST = Duration.ofSeconds(1);
  public static final Duration MAX_BURST = Duration.ofHours(24);

  /// No tenant has a limit.
  public static final RateLimitSettings OFF = new RateLimitSettings(0, Map.of(), MIN_BURST);

  public RateLimitSettings {
    overrides = Map.copyOf(overrides);
  }

  /// A tenant's requests per second; 0 if it has no limit.
  public int perSecondOf(String tenantId) {
    return overrides.getOrDefault(tenantId, perSecond);
  }

  /// The configuration key that sets a tenant's limit.
  public String keyOf(String tenantId) {
    return overrides.containsKey(tenantId) ? OVERRIDES_KEY : PER_SECOND_KEY;
  }
}
