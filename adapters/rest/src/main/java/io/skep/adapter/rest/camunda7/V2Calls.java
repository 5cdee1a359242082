package io.skep.adapter.rest.camunda7;

import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.skep.adapter.rest.http.Handler;
import io.skep.adapter.rest.http.JsonBody;
import io.skep.adapter.rest.http.Part;
import io.skep.adapter.rest.http.Request;
import io.skep.adapter.rest.http.RouteTable;
import io.skep.adapter.rest.search.ReadCall;
import io.skep.domain.json.JsonObject;
import io.skep.http.Client;
import io.skep.http.JsonWriter;
import io.skep.http.Response;
import io.skep.http.ResponseStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/// Runs the handlers of `/v2` for a request that is already admitted. They apply its caller's
/// tenants, permissions and masks, and their commands write the audit entries. Each method waits
/// for the response, and throws the handler's [io.skep.http.Problem].
final class V2Calls {
  private static final ObjectMapper JSON = new ObjectMapper();

  private final Map<String, Handler> handlers = new HashMap<>();

  V2Calls(RouteTable table) {
    for (RouteTable.Route route : table.routes())
      handlers.put(route.method() + " " + route.path(), route.handler());
  }

  /// Calls a route without a key in its path.
  ///
  /// @param body an object that is still open
  JsonBody send(Request request, String route, JsonWriter body) {
    return send(route, request.forwarded(Map.of(), body.close().bytes()));
  }

  /// The same for a response that may exceed the limits of a request's body.
  JsonNode read(Request request, String route, JsonWriter body) {
    return read(request, route, body.close().bytes());
  }

  /// The same for a complete body, which can be sent again.
  JsonNode read(Request request, String route, byte[] body) {
    return tree(call(route, request.forwarded(Map.of(), body)));
  }

  /// Calls a route that takes a form.
  JsonNode read(Request request, String route, List<Part> form) {
    return tree(call(route, request.forwarded(form)));
  }

  /// Calls a route with one key in its path.
  JsonBody send(Request request, String route, long key, JsonWriter body) {
    String name = route.substring(route.indexOf('{') + 1, route.indexOf('}'));
    return send(route, request.forwarded(Map.of(name, String.valueOf(key)), body.close().bytes()));
  }

  /// Sets variables from the scope of an element or process instance; does nothing for none.
  void setVariables(Request request, long scopeKey, JsonObject variables, boolean isLocal) {
    if (variables.isEmpty()) return;
    send(
        request,
        "PUT /v2/element-instances/{elementInstanceKey}/variables",
        scopeKey,
        new JsonWriter().open().json("variables", variables).bool("local", isLocal));
  }

  private JsonBody send(String route, Request forwarded) {
    return JsonBody.parse(call(route, forwarded));
  }

  private static JsonNode tree(byte[] json) {
    try {
      return JSON.readTree(json);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private byte[] call(String route, Request forwarded) {
    var client = new WaitingClient(new CompletableFuture<>());
    requireNonNull(handlers.get(route), route).handle(forwarded, client);
    return ReadCall.await(client.response()).body();
  }

  private record WaitingClient(CompletableFuture<Response> response) implements Client {
    @Override
    public void answer(Response answer) {
      response.complete(answer);
    }

    @Override
    public void fail(RuntimeException failure) {
      response.completeExceptionally(failure);
    }

    @Override
    public ResponseStream stream(String contentType) {
      throw new IllegalStateException("Expected a route that answers once, but it streams");
    }

    @Override
    public void onGone(Runnable action) {}

    @Override
    public void onStop(Runnable action) {}
  }
}
