package io.skep.bootstrap;

import static java.util.stream.Collectors.joining;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.skep.adapter.config.BrokerConfig;
import io.skep.adapter.config.Configuration;
import io.skep.adapter.config.Inputs;
import io.skep.adapter.config.Role;
import io.skep.bootstrap.permission.Row;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Checks that each route under `/v2` needs the role that `permission/calls.txt` names for it.
class RouteRolesTest {
  @TempDir Path directory;

  @Test
  void shouldNeedTheRoleThatTheEffectOfACallAsksFor() {
    // given
    var inputs = new Inputs(List.of(), Map.of(), Map.of(), null, directory, directory);
    BrokerConfig config = BrokerConfig.of(Configuration.load(Role.BROKER, inputs));
    var routes = DaggerBrokerComponent.factory().create(config).rest().get().routes();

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
        Row.all().stream()
            .filter(row -> !row.role().isEmpty())
            .map(row -> "%s %s\n".formatted(row.role(), Row.routeOf(row.call())))
            .distinct()
            .sorted()
            .collect(joining());
    assertEquals(expected, roles);
  }
}
