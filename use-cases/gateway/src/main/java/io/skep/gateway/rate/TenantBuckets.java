package io.skep.gateway.rate;

import io.skep.policy.rate.TokenBucket;
import io.skep.port.in.rate.RateLimitSettings;
import io.skep.port.out.Clock;
import java.util.LinkedHashMap;
import java.util.List;

/// A token bucket for each tenant, which begins full. Thread-safe.
final class TenantBuckets {
  /// Tenants need not be created, so a caller with access to all can specify any number of them.
  /// The bucket that was unused for longest is dropped, which leaves that tenant with a full one.
  static final int MAX_TENANTS = 10_000;

  private final RateLimitSettings settings;
  private final Clock clock;
  private final long burstNanos;

  /// By tenant, in the order of their last use.
  private final LinkedHashMap<String, TokenBucket> buckets = new LinkedHashMap<>(16, 0.75f, true);

  /// @param tenantId the tenant that had the most tokens
  /// @param isTaken whether it had a whole one
  record Outcome(String tenantId, boolean isTaken) {}

  TenantBuckets(RateLimitSettings settings, Clock clock) {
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
      long tokens = bucketOf(tenantId).tokens(nowNanos);
      if (tokens > mostTokens) {
        mostTokens = tokens;
        best = tenantId;
      }
    }
    TokenBucket bucket = bucketOf(best);
    buckets.put(best, bucket);
    if (buckets.size() > MAX_TENANTS) buckets.pollFirstEntry();
    return new Outcome(best, bucket.tryTake(nowNanos));
  }

  /// A new bucket is kept only once a token is taken from it.
  private TokenBucket bucketOf(String tenantId) {
    TokenBucket known = buckets.get(tenantId);
    return known != null
        ? known
        : TokenBucket.perSecond(settings.perSecondOf(tenantId), burstNanos);
  }

  synchronized int size() {
    return buckets.size();
  }
}
