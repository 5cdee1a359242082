package io.skep.bootstrap;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.skep.api.Endpoint;
import io.skep.api.Json;
import io.skep.api.Refusal;
import io.skep.api.Request;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.concurrent.ConcurrentSkipListMap;

/// A proxy in front of a broker that exposes no more than Camunda 8.8 does. It replaces the system
/// times in the broker's history with the engine clock's time at that moment.
final class CamundaFront implements AutoCloseable {
  private static final List<String> NEWER = List.of("wait-states", "/resources", "/forms");
  private static final List<String> UNTOLD =
      List.of("elementInstanceScopeKey", "rootProcessInstanceKey", "nextRetryTime");
  private static final List<String> TIMES =
      List.of("startDate", "endDate", "creationDate", "creationTime", "endTime");

  private final Endpoint broker;
  private final HttpServer server;

  /// The time of processes, from a time of the machine on.
  private final ConcurrentSkipListMap<Long, Long> clock = new ConcurrentSkipListMap<>();

  CamundaFront(Endpoint broker) throws IOException {
    this.broker = broker;
    server = HttpServer.create(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0), 0);
    server.createContext("/v2/", this::answer);
    server.start();
  }

  String address() {
    return "127.0.0.1:" + server.getAddress().getPort();
  }

  /// Before the broker's clock is set, and while nothing happens in it.
  void noteClock(long processMs) {
    long lastMs = System.currentTimeMillis();
    clock.put(lastMs + 1, processMs);
    MovingBroker.await(() -> System.currentTimeMillis() > lastMs);
  }

  private void answer(HttpExchange call) throws IOException {
    String path = call.getRequestURI().toString().substring("/v2".length());
    byte[] request = call.getRequestBody().readAllBytes();
    int status = NEWER.stream().anyMatch(path::contains) ? 404 : 200;
    byte[] body = {'{', '}'};
    try {
      if (path.endsWith("/xml")) body = broker.bytes(path);
      else if (status == 200 && request.length == 0) body = told(broker.get(path));
      else if (status == 200)
        body = told(broker.send(Request.of("POST", path, "application/json", request)));
    } catch (Refusal e) {
      status = e.status();
      body = Json.MAPPER.writeValueAsBytes(e.body());
    }
    try (call) {
      call.sendResponseHeaders(status, body.length);
      call.getResponseBody().write(body);
    }
  }

  private byte[] told(JsonNode answer) throws IOException {
    for (JsonNode each : answer.has("items") ? answer.path("items") : List.of(answer)) {
      ObjectNode item = ((ObjectNode) each).remove(UNTOLD);
      for (String name : TIMES) {
        if (!item.hasNonNull(name)) continue;
        long machineMs = OffsetDateTime.parse(item.path(name).asText()).toInstant().toEpochMilli();
        item.put(name, Instant.ofEpochMilli(clock.floorEntry(machineMs).getValue()).toString());
      }
    }
    return Json.MAPPER.writeValueAsBytes(answer);
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
