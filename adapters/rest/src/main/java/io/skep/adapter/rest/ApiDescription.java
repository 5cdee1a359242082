package io.skep.adapter.rest;

import static io.skep.adapter.rest.http.Handler.now;
import static java.nio.charset.StandardCharsets.UTF_8;

import dagger.Lazy;
import io.skep.adapter.rest.http.Request;
import io.skep.adapter.rest.http.RouteTable;
import io.skep.http.Response;
import io.skep.port.in.access.Operation;
import jakarta.inject.Inject;
import java.io.IOException;
import java.io.UncheckedIOException;

/// Serves the OpenAPI description of the REST API, with the permissions of each route added.
public final class ApiDescription implements RouteTable.Source {
  private static final String SERVER = "servers:\n  - url: ";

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
    try (var file = ApiDescription.class.getResourceAsStream("openapi.yaml")) {
      String document = new String(file.readAllBytes(), UTF_8);
      return PermissionNotes.addTo(IdempotencyNotes.addTo(document, table), table);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
