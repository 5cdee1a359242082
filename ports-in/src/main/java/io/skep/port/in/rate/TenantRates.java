package io.skep.port.in.rate;

import java.util.List;

/// Enforces the request rate limits of the tenants at one gateway. Thread-safe, and does not block.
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

  /// Each tenant has both allowances, of equal size, so that its clients cannot starve its workers.
  enum Allowance {
    REQUESTS,
    JOB_ACTIVATIONS
  }

  /// Whether any tenant has a limit.
  boolean isEnabled();

  /// Charges one request to whichever of these tenants has the most requests left. Charges nothing
  /// if the list is empty, or if one of the tenants has no limit.
  ///
  /// @param tenantIds tenants that the caller is authorized to use
  /// @throws RateLimitException if none of them has a request left
  void take(Allowance allowance, List<String> tenantIds);
}
