package io.skep.bootstrap;

import static java.util.stream.Collectors.joining;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.skep.adapter.config.BrokerConfig;
import io.skep.adapter.config.Configuration;
import io.skep.adapter.config.Inputs;
import io.skep.adapter.config.Role;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Checks that each route under `/v2` needs the role that `permission/calls.txt` names for it.
class RouteRolesTest {
  private static final Path CALLS =
      Path.of("../testing/integration/src/test/resources/io/skep/bootstrap/permission/calls.txt");

  /// The role, method and path that begin a line.
  private static final Pattern CALL = Pattern.compile("(?m)^[A-Z_]+ [A-Z]+ /[^\\s?|]*");

  @TempDir Path directory;

  @Test
  void shouldNeedTheRoleThatTheEffectOfACallAsksFor() throws IOException {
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
        CALL.matcher(Files.readString(CALLS))
            .results()
            .map(call -> call.group().replaceAll("\\{[\\w.]+}", "{}") + "\n")
            .distinct()
            .sorted()
            .collect(joining());
    assertEquals(expected, roles);
  }
}
