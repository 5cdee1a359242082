package io.skep.cli;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.regex.Pattern;

/// An HTTP server that records requests and handles them by rules.
///
/// A route is a method and a path without the query, such as `GET /v2/topology`. A `*` in it
/// matches any text. Rules that apply once come first, in their order; then the newest rule wins.
public final class StubServer implements AutoCloseable {
  /// A received request. `target` is its path and query; absent headers are `null`.
  public record Request(
      String method, String target, String authorization, String contentType, String body) {
    boolean matches(String route) {
      String line = method + " " + target.split("\\?", 2)[0];
      return line.matches(Pattern.quote(route).replace("*", "\\E.*\\Q"));
    }
  }

  /// A response to send.
  public record Response(int status, String contentType, String body, Map<String, String> headers) {
    /// A response without further headers.
    public Response(int status, String contentType, String body) {
      this(status, contentType, body, Map.of());
    }

    /// Returns a response with a JSON body.
    public static Response json(int status, String body) {
      return new Response(status, "application/json", body);
    }

    /// Returns an error response with the given detail.
    public static Response problem(int status, String detail) {
      String body = "{\"title\":\"T\",\"status\":%d,\"detail\":\"%s\"}".formatted(status, detail);
      return new Response(status, "application/problem+json", body);
    }
  }

  /// Produces the response to a request.
  public interface Handler {
    Response handle(Request request) throws IOException;
  }

  private record Rule(String route, Handler handler) {}

  /// All requests, in the order of their arrival.
  public final List<Request> requests = new CopyOnWriteArrayList<>();

  private final List<Rule> singleUse = new CopyOnWriteArrayList<>();
  private final List<Rule> rules = new CopyOnWriteArrayList<>();
  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final HttpServer server;

  /// Starts a server on a free loopback port. Without a rule it responds with status 500.
  public StubServer() {
    try {
      server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    refuse("*", 500, "The test expects no such request");
    server.createContext("/", this::serve);
    server.setExecutor(threads);
    server.start();
  }

  public String address() {
    return "http://127.0.0.1:" + server.getAddress().getPort();
  }

  public void on(String route, Handler handler) {
    rules.addFirst(new Rule(route, handler));
  }

  public void once(String route, Handler handler) {
    singleUse.add(new Rule(route, handler));
  }

  public void refuse(String route, int status, String detail) {
    on(route, _ -> Response.problem(status, detail));
  }

  /// Returns the requests that were sent to a route.
  public List<Request> sent(String route) {
    return requests.stream().filter(request -> request.matches(route)).toList();
  }

  private synchronized Handler handlerOf(Request request) {
    for (int i = 0; i < singleUse.size(); i++)
      if (request.matches(singleUse.get(i).route())) return singleUse.remove(i).handler();
    return rules.stream()
        .filter(rule -> request.matches(rule.route()))
        .findFirst()
        .orElseThrow()
        .handler();
  }

  private void serve(HttpExchange exchange) throws IOException {
    try (exchange) {
      var request =
          new Request(
              exchange.getRequestMethod(),
              exchange.getRequestURI().toString(),
              exchange.getRequestHeaders().getFirst("Authorization"),
              exchange.getRequestHeaders().getFirst("Content-Type"),
              new String(exchange.getRequestBody().readAllBytes(), UTF_8));
      requests.add(request);
      Response response = handlerOf(request).handle(request);
      byte[] body = response.body().getBytes(UTF_8);
      if (body.length > 0)
        exchange.getResponseHeaders().set("Content-Type", response.contentType());
      response.headers().forEach(exchange.getResponseHeaders()::set);
      exchange.sendResponseHeaders(response.status(), body.length == 0 ? -1 : body.length);
      exchange.getResponseBody().write(body);
    }
  }

  @Override
  public void close() {
    server.stop(0);
    threads.shutdownNow();
  }
}
