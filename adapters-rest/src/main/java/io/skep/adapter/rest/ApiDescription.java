package io.skep.adapter.rest;

import static io.skep.adapter.rest.http.Handler.now;
import static java.nio.charset.StandardCharsets.UTF_8;

import dagger.Lazy;
import io.skep.adapter.rest.http.Request;
import io.skep.adapter.rest.http.RouteTable;
import io.skep.adapter.rest.http.RouteTable.Route;
import io.skep.domain.view.Entity;
import io.skep.domain.view.field.Field;
import io.skep.domain.view.field.FieldType;
import io.skep.domain.view.field.Use;
import io.skep.http.Response;
import io.skep.port.in.access.Operation;
import jakarta.inject.Inject;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Locale;

/// Serves the OpenAPI description of the REST API. Calls stand in a file; searches follow from what
/// can be searched for.
public final class ApiDescription implements RouteTable.Source {
  private static final String SERVER = "servers:\n  - url: ";
  private static final String SEARCHES = "  # Searches follow, by what can be searched for.\n";

  private static final String SEARCH =
      """
        /v2/<path>/search:
          post:
            tags: [search]
            operationId: search-<path>
            summary: Find <words>
            requestBody:
              content:
                application/json:
                  schema:
                    type: object
                    properties:
                      filter:
                        type: object
                        properties:
      <filter>\
                      sort:
                        type: array
                        items:
                          type: object
                          required: [field]
                          properties:
                            field: {type: string, enum: [<sort>]}
                            order: {type: string, enum: [ASC, DESC], default: ASC}
                      page: {$ref: '#/components/schemas/Page'}
            responses:
              '200':
                description: A page of what was found.
                content:
                  application/json:
                    schema:
                      type: object
                      required: [items, page]
                      properties:
                        items:
                          type: array
                          items:
                            type: object
                            properties:
      <item>\
                        page: {$ref: '#/components/schemas/FoundPage'}
              default: {$ref: '#/components/responses/Problem'}
      """;

  private static final String GET =
      """
        /v2/<path>/{key}:
          parameters:
            - {name: key, in: path, required: true, schema: {type: string}}
          get:
            tags: [search]
            operationId: get-<path>
            summary: One of the <words>, as searches show it
            responses:
              '200': {description: It., content: {application/json: {schema: {type: object}}}}
              default: {$ref: '#/components/responses/Problem'}
      """;

  private static final String IS_FOR_ME =
      "isForMe: {type: boolean, description: \"Only the caller's, and unassigned ones for the caller or a group of the caller\"}\n";

  private static final String OR =
      "$or: {type: array, items: {type: object}, description: \"Filters of which one has to hold\"}\n";

  private static final String PERMITTED_ACTIONS =
      "permittedActions: {type: array, items: {type: string, enum: [CLAIM, COMPLETE, CLAIM_AND_COMPLETE, UPDATE]}}\n";

  private final Lazy<RouteTable> routes;

  @Inject
  ApiDescription(Lazy<RouteTable> routes) {
    this.routes = routes;
  }

  @Override
  public void addTo(RouteTable table) {
    table.requiring(Operation.OPEN).get("/openapi.yaml", now(this::document));
  }

  private Response document(Request request) {
    String root = request.publicAddress().reference("/");
    // Paths are appended to it as they are.
    String server = root.length() > 1 ? root.substring(0, root.length() - 1) : root;
    String text = of(routes.get()).replace(SERVER + "/\n", SERVER + server + "\n");
    return new Response(200, "application/yaml", text.getBytes(UTF_8));
  }

  /// The document for what is in a table.
  public static String of(RouteTable table) {
    List<String> built =
        table.routes().stream()
            .filter(Route::isBuilt)
            .map(route -> route.method() + " " + route.path())
            .toList();
    var searches = new StringBuilder();
    for (Entity entity : Entity.values()) {
      String words = entity.path().replace('-', ' ');
      if (built.contains("POST /v2/" + entity.path() + "/search"))
        searches.append(search(entity, words));
      if (built.contains("GET /v2/" + entity.path() + "/{key}"))
        searches.append(GET.replace("<path>", entity.path()).replace("<words>", words));
    }
    return PermissionNotes.addTo(file().replace(SEARCHES, searches), table);
  }

  private static String search(Entity entity, String words) {
    return SEARCH
        .replace("<path>", entity.path())
        .replace("<words>", words)
        .replace("<filter>", fields(entity, Use.FILTER, 20))
        .replace("<sort>", String.join(", ", names(entity, Use.SORT)))
        .replace("<item>", fields(entity, Use.SHOW, 24));
  }

  private static List<String> names(Entity entity, Use use) {
    return entity.fields().stream().filter(field -> field.is(use)).map(Field::askedAs).toList();
  }

  private static String fields(Entity entity, Use use, int indent) {
    var text = new StringBuilder();
    for (Field field : entity.fields()) {
      if (!field.is(use)) continue;
      boolean asked = use == Use.FILTER;
      text.append(" ".repeat(indent)).append(asked ? field.askedAs() : field.name()).append(": {");
      text.append(asked ? "$ref: '#/components/schemas/Comparison'" : type(field));
      text.append("}\n");
    }
    if (use == Use.FILTER) text.append(" ".repeat(indent)).append(OR);
    if (entity == Entity.TASK)
      text.append(" ".repeat(indent)).append(use == Use.FILTER ? IS_FOR_ME : PERMITTED_ACTIONS);
    return text.toString();
  }

  private static String type(Field field) {
    return switch (field.type()) {
      case FieldType.KEY -> "type: [string, 'null'], pattern: '^-?[0-9]+$'";
      case FieldType.DATE -> "type: [string, 'null'], format: date-time";
      case FieldType.TEXTS -> "type: array, items: {type: string}";
      case FieldType.JSON -> "";
      case FieldType.INTEGER, FieldType.BOOLEAN ->
          "type: [%s, 'null']".formatted(field.type().name().toLowerCase(Locale.ROOT));
      default -> "type: [string, 'null']";
    };
  }

  private static String file() {
    try (var file = ApiDescription.class.getResourceAsStream("openapi.yaml")) {
      return new String(file.readAllBytes(), UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
