package io.skep.bootstrap;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.adapter.config.BrokerConfig;
import io.skep.adapter.config.Configuration;
import io.skep.adapter.config.Inputs;
import io.skep.adapter.config.Role;
import io.skep.adapter.rest.ApiDescription;
import io.skep.adapter.rest.http.KeySupport;
import io.skep.adapter.rest.http.RouteTable;
import io.skep.adapter.rest.http.RouteTable.Route;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;

/// The OpenAPI document describes exactly the routes that exist.
class ApiDescriptionTest {
  private static final Set<String> METHODS = Set.of("get", "post", "put", "patch", "delete");

  private static final Path KEY_SUPPORT = Path.of("src/test/resources/idempotency-keys.txt");

  @TempDir Path directory;

  @Test
  void shouldDescribeEachCallThatThereIs() {
    // given
    var inputs = new Inputs(List.of(), Map.of(), Map.of(), null, directory, directory);
    BrokerConfig config = BrokerConfig.of(Configuration.load(Role.BROKER, inputs));
    RouteTable routes = DaggerBrokerComponent.factory().create(config).rest().get().routes();

    // when
    Map<?, ?> document = read(ApiDescription.of(routes));

    // then
    Set<String> built =
        routes.routes().stream()
            .filter(route -> route.isBuilt() && route.path().matches("(/cluster)?/v2/.*"))
            .map(ApiDescriptionTest::shown)
            .collect(Collectors.toCollection(TreeSet::new));
    assertEquals(String.join("\n", built), String.join("\n", calls(document)));
    assertTellsPermissions(assertInstanceOf(Map.class, document.get("paths")));
  }

  /// A new route that only reads must not store its response, which may be a secret.
  @Test
  void shouldHandleIdempotencyKeysAsListed() throws IOException {
    // given
    var inputs = new Inputs(List.of(), Map.of(), Map.of(), null, directory, directory);
    BrokerConfig config = BrokerConfig.of(Configuration.load(Role.BROKER, inputs));
    RouteTable routes = DaggerBrokerComponent.factory().create(config).rest().get().routes();

    // when
    String listed =
        Stream.concat(routes.routes().stream(), routes.deferredRoutes().stream())
            .filter(route -> route.isBuilt() && !route.method().equals("GET"))
            .filter(
                route ->
                    !route
                        .path()
                        .matches("/operate/.*|/tasklist/.*|.*/engine/default/.*|.*/search"))
            .map(route -> KeySupport.of(route) + " " + shown(route) + "\n")
            .sorted()
            .collect(Collectors.joining());
    Map<?, ?> paths = (Map<?, ?>) read(ApiDescription.of(routes)).get("paths");

    // then
    if (Boolean.getBoolean("reference.write")) Files.writeString(KEY_SUPPORT, listed);
    assertEquals(Files.readString(KEY_SUPPORT), listed);
    for (String path : List.of("/v2/process-instances", "/v2/exporting/pause"))
      assertTrue(paths.get(path).toString().contains("parameters/IdempotencyKey"), path);
    assertFalse(paths.get("/v2/jobs/activation").toString().contains("IdempotencyKey"));
  }

  private static void assertTellsPermissions(Map<?, ?> paths) {
    paths.forEach(
        (path, methods) ->
            ((Map<?, ?>) methods)
                .forEach(
                    (method, call) -> {
                      if (METHODS.contains(method))
                        assertNotNull(((Map<?, ?>) call).get("x-access"), method + " " + path);
                    }));
    Map<?, ?> deploy = (Map<?, ?>) ((Map<?, ?>) paths.get("/v2/deployments")).get("post");
    assertEquals("permitted", deploy.get("x-access"));
    assertEquals(List.of("operate"), deploy.get("x-roles"));
    assertEquals(
        List.of(Map.of("resourceType", "RESOURCE", "permissionType", "CREATE")),
        deploy.get("x-permissions"));
  }

  /// What a part of the path is called does not matter.
  private static String shown(Route route) {
    return route.method() + " " + route.path().replaceAll("\\{\\w+}", "{}");
  }

  private static Map<?, ?> read(String yaml) {
    return assertInstanceOf(
        Map.class, new Load(LoadSettings.builder().build()).loadFromString(yaml));
  }

  private static Set<String> calls(Map<?, ?> document) {
    var calls = new TreeSet<String>();
    var paths = assertInstanceOf(Map.class, document.get("paths"));
    for (Object path : paths.keySet()) {
      for (Object method : assertInstanceOf(Map.class, paths.get(path)).keySet()) {
        if (METHODS.contains(method))
          calls.add(
              shown(
                  new Route(
                      method.toString().toUpperCase(java.util.Locale.ROOT),
                      path.toString(),
                      null,
                      null,
                      true)));
      }
    }
    return calls;
  }
}
