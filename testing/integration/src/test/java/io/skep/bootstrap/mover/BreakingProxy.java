package io.skep.bootstrap.mover;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.Map;
import java.util.function.Consumer;

/// Stands before two clusters, and ends a command as a kill would: from one of its changes on, all
/// is answered with 401, which is not tried again.
final class BreakingProxy implements AutoCloseable {
  private static final String CHANGES =
      ".*/(suspension|resumption|cancellation|import|deployments)";

  private final HttpClient client =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private final HttpServer server;
  private final Map<String, Site> sites;
  private int stepsLeft = Integer.MAX_VALUE;
  private Consumer<String> afterChange = _ -> {};

  /// @param sites by the first segments of their paths
  BreakingProxy(Map<String, Site> sites) throws IOException {
    this.sites = sites;
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext("/", this::pass);
    server.start();
  }

  String address(String site) {
    return "http://127.0.0.1:%d/%s".formatted(server.getAddress().getPort(), site);
  }

  /// @param steps that still succeed. A change has two: its request, and its answer
  synchronized void breakAfter(int steps) {
    stepsLeft = steps;
  }

  /// @param action gets the path of each change that was made, before the client has its answer
  synchronized void afterChange(Consumer<String> action) {
    afterChange = action;
  }

  private synchronized void pass(HttpExchange exchange) throws IOException {
    try (exchange) {
      String[] path = exchange.getRequestURI().toString().split("/", 3);
      byte[] body = exchange.getRequestBody().readAllBytes();
      boolean isChange = path[2].matches(CHANGES);
      if (isBroken(isChange, exchange)) return;
      var request =
          HttpRequest.newBuilder(URI.create(sites.get(path[1]).address + "/" + path[2]))
              .method(exchange.getRequestMethod(), BodyPublishers.ofByteArray(body));
      String type = exchange.getRequestHeaders().getFirst("Content-Type");
      if (type != null) request.header("Content-Type", type);
      var answer = client.sendAsync(request.build(), BodyHandlers.ofByteArray()).join();
      if (isChange) afterChange.accept(path[2]);
      if (isBroken(isChange, exchange)) return;
      exchange.getResponseHeaders().set("Content-Type", "application/json");
      int length = answer.body().length;
      exchange.sendResponseHeaders(answer.statusCode(), length == 0 ? -1 : length);
      if (length > 0) exchange.getResponseBody().write(answer.body());
    }
  }

  private boolean isBroken(boolean isChange, HttpExchange exchange) throws IOException {
    if (isChange) stepsLeft--;
    if (stepsLeft < 0) exchange.sendResponseHeaders(401, -1);
    return stepsLeft < 0;
  }

  @Override
  public void close() {
    server.stop(0);
    client.shutdownNow();
  }
}
