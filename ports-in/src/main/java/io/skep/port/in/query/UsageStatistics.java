package io.skep.port.in.query;

import io.skep.port.in.TenantScope;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/// Usage figures for a period, as far as the history still has them.
public interface UsageStatistics {

  /// The usage of one tenant, or of all tenants.
  ///
  /// @param processInstances how many were started, excluding called instances
  /// @param assignees how many distinct assignees the created user tasks have
  record Usage(long processInstances, long decisionInstances, long assignees) {}

  /// The usage in a period.
  ///
  /// @param byTenant the tenants with any usage, ordered by ID
  record Report(Usage total, Map<String, Usage> byTenant) {}

  /// Computes the usage in a period. Fails like [Queries].
  ///
  /// @param fromMs epoch milliseconds, inclusive
  /// @param toMs epoch milliseconds, inclusive
  /// @param tenantId the only tenant to count, `null` for all tenants of the scope
  CompletionStage<Report> usage(
      TenantScope scope, long fromMs, long toMs, @Nullable String tenantId);
}
