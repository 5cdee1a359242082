package io.skep.cli.rollout;

import io.skep.api.Endpoint;
import io.skep.cli.argument.ScopeFilter;
import io.skep.cli.output.Table;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/// The option that limits a list to one tenant.
final class TenantFilter {
  @Option(names = "--tenant", paramLabel = "ID", description = "Filter by tenant ID")
  private @Nullable String tenant;

  /// The query of the request, with its `?`; empty for all tenants.
  String query() {
    String only = ScopeFilter.given("--tenant", tenant);
    return only == null ? "" : "?tenantId=" + Endpoint.encoded(only);
  }

  /// Adds the column of the tenants, unless all rows are in the default tenant.
  static void addColumn(Table table, List<String> tenants) {
    if (!tenants.stream().allMatch(ProcessName.DEFAULT_TENANT::equals))
      table.optionalColumn("TENANT", tenants);
  }
}
