package io.skep.adapter.rest.v1;

import dagger.Lazy;
import io.skep.adapter.rest.http.RouteTable;
import io.skep.port.in.Access;
import io.skep.port.in.InstanceDeletion;
import io.skep.port.in.access.Operation;
import io.skep.port.in.query.InstanceStatistics;
import io.skep.port.in.query.Queries;
import io.skep.port.in.query.Worklist;
import io.skep.port.in.session.Sessions;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.List;

/// The addresses of Operate and Tasklist. Nothing else of this package is loaded before the first
/// request for one of them.
public final class V1Routes implements RouteTable.Source {
  private static final String OPERATE = "/operate";
  private static final String TASKLIST = "/tasklist";

  /// Clients are configured with the server's address, or with that of one application.
  private static final List<String> BASES = List.of("", OPERATE, TASKLIST);

  private final Queries queries;
  private final InstanceStatistics statistics;
  private final Lazy<InstanceDeletion> deletion;
  private final Access access;
  private final Lazy<Worklist> worklist;
  private final Lazy<Sessions> sessions;

  @Inject
  V1Routes(
      Queries queries,
      InstanceStatistics statistics,
      Lazy<InstanceDeletion> deletion,
      Access access,
      Lazy<Worklist> worklist,
      Lazy<Sessions> sessions) {
    this.queries = queries;
    this.statistics = statistics;
    this.deletion = deletion;
    this.access = access;
    this.worklist = worklist;
    this.sessions = sessions;
  }

  @Override
  public void addTo(RouteTable table) {
    var prefixes = new ArrayList<String>();
    for (String base : BASES)
      prefixes.addAll(List.of(base + "/v1", base + "/api", base + "/graphql"));
    table.defer(prefixes, own -> fill(own, table));
  }

  private void fill(RouteTable table, RouteTable v2) {
    var operate = new OperateRoutes(queries, statistics, deletion.get());
    var tasklist = new TasklistRoutes(worklist.get());
    var login = new ApplicationLogin(access, sessions);
    for (String base : BASES) {
      if (!base.equals(TASKLIST)) operate.addTo(table, base + "/v1", v2);
      if (!base.equals(OPERATE)) tasklist.addTo(table, base + "/v1");
      login.addTo(table, base);
      addReplaced(table.requiring(Operation.IDENTIFIED), base);
    }
    // Zeebe 8.5 had these under /v1, and Tasklist's Java client calls them for native user tasks.
    for (RouteTable.Route route : v2.routes()) {
      if (route.path().equals("/v2/topology")
          || route.path().startsWith("/v2/user-tasks/{userTaskKey}"))
        table
            .requiring(route.operation())
            .alias("/v1" + route.path().substring("/v2".length()), route);
    }
  }

  private static void addReplaced(RouteTable.Routes routes, String base) {
    String ofPages =
        "It served the pages of Operate or Tasklist. Use the searches and commands under /v2, see /openapi.yaml.";
    for (String method : List.of("GET", "POST", "PUT", "PATCH", "DELETE")) {
      routes
          .notBuilt(
              method,
              base + "/graphql",
              "Use POST /v1/tasks/search and the other calls under /v1/tasks, or /v2/user-tasks.")
          .notBuilt(method, base + "/api/{rest...}", ofPages)
          .notBuilt(method, base + "/v1/internal/{rest...}", ofPages)
          .notBuilt(
              method,
              base + "/v1/external/{rest...}",
              "There are no public start forms. Use GET /v2/process-definitions/KEY/form and POST /v2/process-instances.");
    }
  }
}
