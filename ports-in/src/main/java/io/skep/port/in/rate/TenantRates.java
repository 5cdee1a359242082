package io.skep.port.in.rate;

import java.util.List;

/// The allowances of the tenants at one gateway. Thread-safe, and does not block.
public interface TenantRates {
  /// No tenant has a limit.
  TenantRates UNLIMITED =
      new TenantRates() {
        @Override
        public boolean isEnabled() {
          return false;
        }

        @Override
        public void take(Allowance allowance, List<String> tenantIds) {}
      };

  /// Each tenant has both, of the same size, so that its clients cannot starve its own workers.
  enum Allowance {
    REQUESTS,
    JOB_ACTIVATIONS
  }

  /// Whether any tenant has a limit.
  boolean isEnabled();

  /// Counts one request, for the one of these tenants that has the most requests left. Counts
  /// nothing if the list is empty, or if one of the tenants has no limit.
  ///
  /// @param tenantIds which the caller has proved that it may use
  /// @throws RateLimitException if none of them has a request left
  void take(Allowance allowance, List<String> tenantIds);
}
