package io.skep.gateway.rate;

import io.skep.port.in.rate.RateLimitSettings;
import io.skep.port.out.Clock;
import java.util.LinkedHashMap;
import java.util.List;

/// A token bucket for each tenant, which begins full. Thread-safe.
final class TokenBuckets {
  /// Tenants need not be created, so a caller with access to all can specify any number of them.
  /// The bucket that was unused for longest is dropped, which leaves that tenant with a full one.
  static final int MAX_TENANTS = 10_000;

  private static final long SECOND_NANOS = 1_000_000_000;

  private final RateLimitSettings settings;
  private final Clock clock;
  private final long burstNanos;

  /// By tenant, when its bucket is full again. In the order of their last use.
  private final LinkedHashMap<String, Long> fullAtNanos = new LinkedHashMap<>(16, 0.75f, true);

  /// @param tenantId the tenant that had the most tokens
  /// @param isTaken whether it had a whole one
  record Outcome(String tenantId, boolean isTaken) {}

  TokenBuckets(RateLimitSettings settings, Clock clock) {
    this.settings = settings;
    this.clock = clock;
    burstNanos = settings.burst().toNanos();
  }

  /// Takes a token from the bucket that has the most.
  ///
  /// @param tenantIds one or more, each with a limit
  synchronized Outcome take(List<String> tenantIds) {
    long nowNanos = clock.nanoTime();
    String best = tenantIds.getFirst();
    long mostTokens = 0;
    for (String tenantId : tenantIds) {
      long tokens = (burstNanos - nanosUntilFull(tenantId, nowNanos)) / nanosPerToken(tenantId);
      if (tokens > mostTokens) {
        mostTokens = tokens;
        best = tenantId;
      }
    }
    if (mostTokens == 0) return new Outcome(best, false);
    fullAtNanos.put(best, nowNanos + nanosUntilFull(best, nowNanos) + nanosPerToken(best));
    if (fullAtNanos.size() > MAX_TENANTS) fullAtNanos.pollFirstEntry();
    return new Outcome(best, true);
  }

  private long nanosUntilFull(String tenantId, long nowNanos) {
    Long atNanos = fullAtNanos.get(tenantId);
    return atNanos == null ? 0 : Math.max(0, atNanos - nowNanos);
  }

  private long nanosPerToken(String tenantId) {
    return SECOND_NANOS / settings.perSecondOf(tenantId);
  }

  synchronized int size() {
    return fullAtNanos.size();
  }
}
