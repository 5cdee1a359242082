package io.skep.adapter.rest;

import io.skep.adapter.rest.http.RouteTable;
import io.skep.port.in.access.Operation;
import jakarta.inject.Inject;
import java.util.List;

/// The API's routes that are not implemented. Each responds with 501 and its name, which is more
/// useful than "not found" and keeps clients from retrying. The route table rejects a route that is
/// both listed here and implemented.
final class MissingRoutes implements RouteTable.Source {

  /// Groups of missing calls, except for the calls that have their own route.
  private static final List<String> GROUPS = List.of("setup", "system");

  @Inject
  MissingRoutes() {}

  @Override
  public void addTo(RouteTable table) {
    RouteTable.Routes routes =
        table.requiring(Operation.IDENTIFIED).notBuilt("POST", "/v2/jobs/statistics/time-series");
    addAgents(routes);
    for (String prefix : List.of("/v2", "/cluster/v2")) addOperators(prefix, routes);
    for (String method : List.of("GET", "POST", "DELETE"))
      routes.notBuilt(
          method,
          "/cluster/v2/rebalance",
          "Use POST /actuator/rebalance on a broker's monitoring port.");
    routes.notBuilt(
        "GET",
        "/cluster/v2/status/upgrade",
        "A cluster is upgraded when /ready of each broker answers 200 on the new version.");
    for (String group : GROUPS) {
      for (String method : List.of("GET", "POST", "PUT", "PATCH", "DELETE"))
        routes.notBuilt(method, "/v2/" + group + "/{rest...}");
    }
  }

  private static void addAgents(RouteTable.Routes routes) {
    String instead =
        "Skep does not store agents. Search their jobs, variables and element instances instead.";
    for (String path : List.of("/v2/agent-definitions/{rest...}", "/v2/agent-instances/{rest...}"))
      for (String method : List.of("GET", "POST", "PATCH")) routes.notBuilt(method, path, instead);
  }

  private static void addOperators(String prefix, RouteTable.Routes routes) {
    String runtime = prefix + "/backups/runtime";
    for (String method : List.of("GET", "POST", "DELETE"))
      routes.notBuilt(
          method,
          prefix + "/backups/history/{rest...}",
          "A backup taken with "
              + runtime
              + " includes the history; back up PostgreSQL with its own tools.");
    String state =
        "The backup store is the only record of backups: GET /v2/backups/runtime/state reads it.";
    if (!prefix.equals("/v2")) routes.notBuilt("GET", runtime + "/state", state);
    String restore = "Stop the brokers and run 'skep restore' for each, then start them.";
    routes
        .notBuilt("DELETE", runtime + "/state", state)
        .notBuilt("POST", runtime + "/state/sync", state)
        .notBuilt("GET", prefix + "/restore", restore)
        .notBuilt("POST", prefix + "/restore", restore)
        .notBuilt("PATCH", prefix + "/mode", "There is no restore mode. " + restore);
  }
}
