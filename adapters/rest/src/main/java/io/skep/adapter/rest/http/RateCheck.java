package io.skep.adapter.rest.http;

import io.skep.adapter.rest.http.RouteTable.Route;
import io.skep.domain.engine.Command;
import io.skep.http.Problem;
import io.skep.policy.rate.RequestCount;
import io.skep.port.in.TenantScope;
import io.skep.port.in.access.Operation;
import io.skep.port.in.rate.RateLimitException;
import io.skep.port.in.rate.TenantRates;

/// Counts one request against its tenant's rate limit, and rejects it as backpressure does.
public final class RateCheck {
  static final RateCheck NONE = new RateCheck(RequestCount.NONE);

  private final RequestCount count;

  private RateCheck(RequestCount count) {
    this.count = count;
  }

  /// Counts a request before its handler runs. The handlers of single commands, messages and job
  /// activations do that themselves, once they have read the tenant.
  ///
  /// @throws Problem 503 if the limit is reached
  static RateCheck begin(TenantRates rates, TenantScope scope, Route route) {
    var count = RequestCount.of(rates, scope, route.operation());
    if (!count.isDue()) return NONE;
    var check = new RateCheck(count);
    boolean countsItself =
        route.sendsOneCommand()
            || route.operation() == Operation.ACTIVATE_JOBS
            || route.operation() == Operation.TRIGGER_PROCESSES;
    if (!countsItself) check.count();
    return check;
  }

  /// See [RequestCount#name].
  public void name(String tenantId) {
    count.name(tenantId);
  }

  /// See [RequestCount#count()].
  ///
  /// @throws Problem 503 if the limit is reached
  public void count() {
    try {
      count.count();
    } catch (RateLimitException e) {
      throw problemOf(e);
    }
  }

  /// See [RequestCount#count(Command)].
  ///
  /// @throws Problem 503 if the limit is reached
  public void count(Command command) {
    try {
      count.count(command);
    } catch (RateLimitException e) {
      throw problemOf(e);
    }
  }

  private static Problem problemOf(RateLimitException e) {
    return new Problem(503, "RESOURCE_EXHAUSTED", e.getMessage()).with("retry-after", "1");
  }
}
