package io.skep.mover.camunda8.records;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.skep.api.Json;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Comparator;
import java.util.List;

/// Answers searches as Elasticsearch does, as far as they have `range` and `term` filters and one
/// field to sort by.
final class IndexServer implements AutoCloseable {
  volatile int failedShards;

  private final String prefix;
  private final List<ObjectNode> documents;
  private final HttpServer server;

  IndexServer(String prefix, List<ObjectNode> documents) throws IOException {
    this.prefix = prefix;
    this.documents = documents.reversed();
    server = HttpServer.create(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0), 0);
    server.createContext("/", this::search);
    server.start();
  }

  String address() {
    return "127.0.0.1:" + server.getAddress().getPort();
  }

  private void search(HttpExchange call) throws IOException {
    JsonNode request = Json.MAPPER.readTree(call.getRequestBody());
    ObjectNode answer = Json.object();
    answer.putObject("_shards").put("failed", failedShards);
    ArrayNode hits = answer.putObject("hits").putArray("hits");
    String sorted = request.at("/sort/0").fieldNames().next();
    if (call.getRequestURI().getPath().equals("/" + prefix + "_*/_search"))
      documents.stream()
          .filter(
              each ->
                  request
                      .at("/query/bool/filter")
                      .valueStream()
                      .allMatch(filter -> holds(filter, each)))
          .sorted(Comparator.comparingLong(each -> each.path(sorted).asLong()))
          .limit(request.path("size").asInt())
          .forEach(each -> hits.addObject().set("_source", each));
    byte[] body = Json.MAPPER.writeValueAsBytes(answer);
    try (call) {
      call.sendResponseHeaders(200, body.length);
      call.getResponseBody().write(body);
    }
  }

  private static boolean holds(JsonNode filter, JsonNode document) {
    var field = filter.elements().next().properties().iterator().next();
    long value = document.path(field.getKey()).asLong();
    return filter.has("term")
        ? value == field.getValue().asLong()
        : value > field.getValue().path("gt").asLong();
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
