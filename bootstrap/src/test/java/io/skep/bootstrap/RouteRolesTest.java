package io.skep.bootstrap;

import static java.util.stream.Collectors.joining;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.skep.adapter.config.BrokerConfig;
import io.skep.adapter.config.Configuration;
import io.skep.adapter.config.Inputs;
import io.skep.adapter.config.Role;
import io.skep.adapter.rest.http.RouteTable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Checks that each route has a row in `permission/calls.txt`, and that a route under `/v2` needs
/// the role that its row names.
class RouteRolesTest {
  private static final Path CALLS =
      Path.of("../testing/integration/src/test/resources/io/skep/bootstrap/permission/calls.txt");

  /// The role, method and path that begin a line.
  private static final Pattern CALL = Pattern.compile("(?m)^[A-Z_]+ [A-Z]+ /[^\\s?|]*");

  /// The method and path of a line, with or without a role.
  private static final Pattern ROUTE = Pattern.compile("(?m)^(?:[A-Z_]+ )?([A-Z]+ /[^\\s?|]*)");

  @TempDir Path directory;

  private RouteTable routes() {
    var inputs = new Inputs(List.of(), Map.of(), Map.of(), null, directory, directory);
    BrokerConfig config = BrokerConfig.of(Configuration.load(Role.BROKER, inputs));
    return DaggerBrokerComponent.factory().create(config).rest().get().routes();
  }

  private static String withoutNames(String call) {
    return call.replaceAll("\\{[\\w.]+}", "{}");
  }

  @Test
  void shouldHaveARowForEachRoute() throws IOException {
    // given
    RouteTable table = routes();
    var calls = new TreeSet<String>();
    for (RouteTable.Route route : table.routes())
      if (route.isBuilt()) calls.add(withoutNames(route.method() + " " + route.path()));
    // A route with several addresses has one row.
    for (RouteTable.Route route : table.deferredRoutes()) {
      String path = route.path().replaceFirst("^/(operate|tasklist)|/engine/default", "");
      if (route.isBuilt()) calls.add(withoutNames(route.method() + " " + path));
    }

    // when
    List<String> rows =
        ROUTE
            .matcher(Files.readString(CALLS))
            .results()
            .map(row -> withoutNames(row.group(1)))
            .toList();

    // then
    assertEquals(
        List.of(),
        calls.stream().filter(call -> !rows.contains(call)).toList(),
        "routes without a row");
    assertEquals(
        List.of(),
        rows.stream().filter(row -> !calls.contains(row)).toList(),
        "rows without a route");
  }

  @Test
  void shouldNeedTheRoleThatTheEffectOfACallAsksFor() throws IOException {
    // given
    RouteTable routes = routes();

    // when
    String roles =
        routes.routes().stream()
            .filter(route -> route.isBuilt() && route.path().startsWith("/v2/"))
            .map(
                route ->
                    "%s %s %s\n"
                        .formatted(
                            route.operation().clearance(),
                            route.method(),
                            route.path().replaceAll("\\{\\w+}", "{}")))
            .sorted()
            .collect(joining());

    // then
    String expected =
        CALL.matcher(Files.readString(CALLS))
            .results()
            .map(call -> call.group().replaceAll("\\{[\\w.]+}", "{}") + "\n")
            .distinct()
            .sorted()
            .collect(joining());
    assertEquals(expected, roles);
  }
}
