package io.skep.policy.rate;

import io.skep.domain.engine.Command;
import io.skep.domain.engine.process.job.JobCommand;
import io.skep.domain.engine.process.job.JobDecisionCommand;
import io.skep.port.in.TenantScope;
import io.skep.port.in.access.Clearance;
import io.skep.port.in.access.Operation;
import io.skep.port.in.rate.TenantRates;
import io.skep.port.in.rate.TenantRates.Allowance;
import java.util.ArrayList;
import java.util.List;

/// Decides for all APIs whether an admitted request counts against a rate limit, and for which
/// tenants. Belongs to one request, which it counts at most once.
public final class RequestCount {
  /// For a request that is never counted.
  public static final RequestCount NONE =
      new RequestCount(TenantRates.UNLIMITED, TenantScope.OFF, Operation.OPEN, false);

  private final TenantRates rates;
  private final TenantScope scope;
  private final Operation operation;
  private final List<String> named = new ArrayList<>();
  private boolean isDue;

  private RequestCount(TenantRates rates, TenantScope scope, Operation operation, boolean isDue) {
    this.rates = rates;
    this.scope = scope;
    this.operation = operation;
    this.isDue = isDue;
  }

  /// Creates the count for a request whose caller was admitted with this scope.
  public static RequestCount of(TenantRates rates, TenantScope scope, Operation operation) {
    return rates.isEnabled() && !isExempt(operation)
        ? new RequestCount(rates, scope, operation, true)
        : NONE;
  }

  /// Requests that finish work, or that concern the cluster instead of a tenant, are exempt. So are
  /// requests without credentials, which must not use up the default tenant's allowance.
  private static boolean isExempt(Operation operation) {
    return operation.clearance().needsNoRole()
        || operation.clearance() == Clearance.ADMINISTER
        || operation == Operation.READ_TOPOLOGY
        || operation == Operation.COMPLETE_TASK
        || operation == Operation.CANCEL_INSTANCE;
  }

  /// Whether the request may still have to be counted.
  public boolean isDue() {
    return isDue;
  }

  /// Notes a tenant that the request specifies. Ignores one that the caller may not use.
  public void name(String tenantId) {
    if (isDue && scope.isMultiTenant() && scope.sees(tenantId)) named.add(tenantId);
  }

  /// Counts the request for the tenants that it specifies, or else for those of its caller.
  ///
  /// @throws RateLimitException if it has to be rejected
  public void count() {
    if (!isDue) return;
    isDue = false;
    rates.take(
        operation == Operation.ACTIVATE_JOBS ? Allowance.JOB_ACTIVATIONS : Allowance.REQUESTS,
        named.isEmpty() ? scope.assigned() : named);
  }

  /// Counts a request for one command, unless a worker completes, fails or updates a job with it. A
  /// worker that could not do so would lose the job at its timeout, and the work would be repeated.
  ///
  /// @throws RateLimitException if it has to be rejected
  public void count(Command command) {
    if (!isDue) return;
    Command own = command.itself();
    boolean isForJob = own instanceof JobCommand || own instanceof JobDecisionCommand;
    if (!isForJob || operation != Operation.UPDATE_INSTANCE) count();
  }
}
