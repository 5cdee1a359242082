package io.skep.adapter.rest.http;

import io.skep.adapter.rest.http.RouteTable.Route;
import io.skep.http.DryRunParameter;
import io.skep.http.Problem;
import io.skep.http.Target;
import io.skep.port.in.access.Operation;

/// Keeps a change from running if its query asks for something that its route would ignore.
final class ChangeQueries {
  private ChangeQueries() {}

  /// @throws Problem if the route changes something and the query asks for a dry run, or if it
  ///   erases data or deletes a backup and the query has an unknown parameter
  static void check(RouteTable table, Route route, Target target) {
    if (target.query().isEmpty() || !route.isBuilt() || KeySupport.onlyReads(route)) return;
    if (DryRunParameter.isSet(target)) {
      String dryRun = route.path() + "/dry-run";
      boolean exists = table.routes().stream().anyMatch(each -> each.path().equals(dryRun));
      throw Problem.invalid(
          "Expected no dryRun parameter, because this request %s. Nothing was changed"
              .formatted(exists ? "has its dry run at " + dryRun : "has no dry run"));
    }
    Operation operation = route.operation();
    if (operation != Operation.ERASE_INSTANCES && operation != Operation.DELETE_BACKUP) return;
    for (String name : DryRunParameter.others(target)) {
      if (operation == Operation.DELETE_BACKUP && name.equals("physicalTenantId")) continue;
      throw Problem.invalid(
          "Expected no unknown parameter in a request that deletes data, but got '%s'. Nothing was changed"
              .formatted(name));
    }
  }
}
