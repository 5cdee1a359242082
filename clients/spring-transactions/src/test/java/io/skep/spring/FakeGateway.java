package io.skep.spring;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.skep.spring.client.SkepClient;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import java.util.function.Predicate;

/// Answers as a test says, and treats idempotency keys as the gateway does.
public final class FakeGateway implements AutoCloseable {
  public record Request(String path, String body, String key, String authorization) {
    public JsonNode json() {
      try {
        return SkepClient.json().readTree(body);
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
  }

  public record Response(int status, String body) {
    public static final Response OK = new Response(200, "{}");

    public static Response problem(int status, String detail) {
      return new Response(status, "{\"status\":%d,\"detail\":\"%s\"}".formatted(status, detail));
    }
  }

  /// Every request, including repeats.
  public final List<Request> received = new CopyOnWriteArrayList<>();

  /// The commands that have had an effect.
  public final List<Request> executed = new CopyOnWriteArrayList<>();

  public volatile Function<Request, Response> handler = _ -> Response.OK;

  /// Selects requests that run, but whose response is lost.
  public volatile Predicate<Request> loses = _ -> false;

  private final Map<String, Response> byKey = new HashMap<>();
  private final HttpServer server;

  public FakeGateway() {
    try {
      server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    server.createContext("/", this::serve);
    server.start();
  }

  public URI address() {
    return URI.create("http://localhost:" + server.getAddress().getPort());
  }

  private void serve(HttpExchange exchange) throws IOException {
    try (exchange) {
      var request =
          new Request(
              exchange.getRequestURI().getPath(),
              new String(exchange.getRequestBody().readAllBytes(), UTF_8),
              exchange.getRequestHeaders().getFirst("Idempotency-Key"),
              exchange.getRequestHeaders().getFirst("Authorization"));
      received.add(request);
      Response response = byKey.get(request.key());
      if (response == null) response = run(request);
      if (loses.test(request)) response = Response.problem(504, "timeout");
      byte[] body = response.body().getBytes(UTF_8);
      exchange.getResponseHeaders().set("Connection", "close");
      exchange.sendResponseHeaders(response.status(), body.length);
      exchange.getResponseBody().write(body);
    }
  }

  private Response run(Request request) {
    Response response = handler.apply(request);
    boolean isRead = request.path().matches(".*/search|/v2/process-instances/\\d+");
    if (response.status() == 200 && !isRead) executed.add(request);
    boolean isFromGateway = response.body().startsWith("{");
    if (request.key() != null
        && isFromGateway
        && !response.body().contains("PROCESS_PAUSED")
        && List.of(200, 400, 404, 409).contains(response.status()))
      byKey.put(request.key(), response);
    return response;
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
