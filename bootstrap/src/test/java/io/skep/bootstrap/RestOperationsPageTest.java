package io.skep.bootstrap;

import static java.util.stream.Collectors.joining;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.skep.adapter.config.BrokerConfig;
import io.skep.adapter.config.Configuration;
import io.skep.adapter.config.Inputs;
import io.skep.adapter.config.Role;
import io.skep.adapter.rest.ApiDescription;
import io.skep.adapter.rest.http.RouteTable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;

/// Generates `docs/reference/rest-operations.md` from the OpenAPI document that a gateway serves.
/// Unlike the source file, that document includes the permissions of each operation.
class RestOperationsPageTest {
  private static final Path FILE = Path.of("../docs/reference/rest-operations.md");
  private static final Set<String> METHODS = Set.of("get", "post", "put", "patch", "delete");

  private static final String INTRODUCTION =
      """
      # REST operations

      <!-- Generated from openapi.yaml by RestOperationsPageTest with -Dreference.write=true. Do not edit. -->

      This page lists the operations of the [REST API](rest.md). For their parameters and schemas, see the OpenAPI
      document, which every gateway serves at `/openapi.yaml`.

      When authentication is enabled, a caller needs either one of the listed [permissions](../secure/access.md) or one
      of the listed [roles](../secure/security.md) or a higher role. An operation marked *filtered* omits the items
      that the caller is not permitted to see, instead of rejecting the request.
      """;

  private static final String TABLE_HEADER =
      """
      | Method | Path | Summary | Permission | Role |
      |---|---|---|---|---|
      """;

  @TempDir Path directory;

  @Test
  void shouldListEveryOperationInTheDocumentation() throws IOException {
    // given
    String expected = markdown(servedDocument());
    if (Boolean.getBoolean("reference.write")) Files.writeString(FILE, expected);

    // when
    String page = Files.readString(FILE);

    // then
    assertEquals(expected, page, "Run this test with -Dreference.write=true to update the page");
  }

  private Map<?, ?> servedDocument() {
    var inputs = new Inputs(List.of(), Map.of(), Map.of(), null, directory, directory);
    BrokerConfig config = BrokerConfig.of(Configuration.load(Role.BROKER, inputs));
    RouteTable routes = DaggerBrokerComponent.factory().create(config).rest().get().routes();
    Object document =
        new Load(LoadSettings.builder().build()).loadFromString(ApiDescription.of(routes));
    return assertInstanceOf(Map.class, document);
  }

  private static String markdown(Map<?, ?> document) {
    var rowsByHeading = new TreeMap<String, String>();
    Map<?, ?> paths = map(document, "paths");
    for (Object path : paths.keySet()) {
      Map<?, ?> operations = map(paths, path);
      for (Object method : operations.keySet()) {
        if (!METHODS.contains(method.toString())) continue;
        Map<?, ?> operation = map(operations, method);
        String heading = heading(list(operation, "tags").getFirst().toString());
        rowsByHeading.merge(heading, row(method, path, operation), String::concat);
      }
    }
    var page = new StringBuilder(INTRODUCTION);
    rowsByHeading.forEach(
        (heading, rows) -> page.append("\n## %s\n\n%s%s".formatted(heading, TABLE_HEADER, rows)));
    return page.toString();
  }

  private static String heading(String tag) {
    return switch (tag) {
      case "batches" -> "Batch operations";
      case "directory" -> "Identity data";
      case "instances" -> "Process instances";
      case "tasks" -> "User tasks";
      default -> tag.substring(0, 1).toUpperCase(Locale.ROOT) + tag.substring(1);
    };
  }

  private static String row(Object method, Object path, Map<?, ?> operation) {
    return "| %s | `%s` | %s | %s |\n"
        .formatted(
            method.toString().toUpperCase(Locale.ROOT),
            path,
            operation.get("summary"),
            accessCells(operation));
  }

  /// The cells of the columns Permission and Role.
  private static String accessCells(Map<?, ?> operation) {
    String access = String.valueOf(operation.get("x-access"));
    if (access.equals("everybody")) return "No authentication required | -";
    if (access.equals("identified")) return "Any authenticated caller | -";
    String permissions =
        list(operation, "x-permissions").stream()
            .map(RestOperationsPageTest::permission)
            .collect(joining(", "));
    String roles =
        list(operation, "x-roles").stream().map(role -> "`" + role + "`").collect(joining(", "));
    return "%s%s | %s"
        .formatted(
            permissions.isEmpty() ? "-" : permissions,
            access.equals("filtered") ? " (*filtered*)" : "",
            roles);
  }

  private static String permission(Object item) {
    Map<?, ?> permission = assertInstanceOf(Map.class, item);
    return "`%s` on `%s`"
        .formatted(permission.get("permissionType"), permission.get("resourceType"));
  }

  private static Map<?, ?> map(Map<?, ?> parent, Object key) {
    return assertInstanceOf(Map.class, parent.get(key));
  }

  private static List<?> list(Map<?, ?> parent, String key) {
    return assertInstanceOf(List.class, parent.get(key));
  }
}
