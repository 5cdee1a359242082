package io.skep.gateway.rate;

import io.skep.port.in.GatewaySettings;
import io.skep.port.in.rate.RateLimitException;
import io.skep.port.in.rate.RateLimitSettings;
import io.skep.port.in.rate.TenantRates;
import io.skep.port.out.Clock;
import io.skep.port.out.GatewayMetrics;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.util.List;

/// Enforces the rate limits of tenants on this gateway. Ordinary requests and job activations have
/// separate token buckets.
@Singleton
final class TenantRatesUseCase implements TenantRates {
  private final RateLimitSettings settings;
  private final GatewayMetrics metrics;
  private final TenantBuckets requests;
  private final TenantBuckets activations;

  @Inject
  TenantRatesUseCase(GatewaySettings settings, Clock clock, GatewayMetrics metrics) {
    this(settings.rateLimits(), clock, metrics);
  }

  TenantRatesUseCase(RateLimitSettings settings, Clock clock, GatewayMetrics metrics) {
    this.settings = settings;
    this.metrics = metrics;
    requests = new TenantBuckets(settings, clock);
    activations = new TenantBuckets(settings, clock);
  }

  @Override
  public boolean isEnabled() {
    return settings.perSecond() > 0 || !settings.overrides().isEmpty();
  }

  @Override
  public void take(Allowance allowance, List<String> tenantIds) {
    if (tenantIds.isEmpty()) return;
    for (String tenantId : tenantIds) if (settings.perSecondOf(tenantId) == 0) return;
    boolean isActivation = allowance == Allowance.JOB_ACTIVATIONS;
    TenantBuckets.Outcome outcome = (isActivation ? activations : requests).take(tenantIds);
    String tenantId = outcome.tenantId();
    metrics.rateCounted(tenantId, isActivation, outcome.isTaken());
    if (outcome.isTaken()) return;
    throw new RateLimitException(
        "Expected tenant '%s' to stay within its rate limit of %d %s per second on this gateway (%s), but it has sent more: try again later"
            .formatted(
                tenantId,
                settings.perSecondOf(tenantId),
                isActivation ? "job activation requests" : "requests",
                settings.keyOf(tenantId)));
  }
}
