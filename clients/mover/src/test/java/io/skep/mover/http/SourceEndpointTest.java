package io.skep.mover.http;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.sun.net.httpserver.HttpServer;
import io.skep.api.ClientException;
import io.skep.api.Refusal;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class SourceEndpointTest {
  private final Queue<Integer> statuses = new ConcurrentLinkedQueue<>();
  private final List<String> requests = new CopyOnWriteArrayList<>();
  private final HttpServer server;
  private final String address;

  SourceEndpointTest() throws IOException {
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext(
        "/",
        exchange -> {
          try (exchange) {
            exchange.getRequestBody().readAllBytes();
            requests.add(
                exchange.getRequestURI()
                    + " "
                    + exchange.getRequestHeaders().getFirst("Authorization"));
            byte[] body = "{\"access_token\":\"t%d\"}".formatted(requests.size()).getBytes(UTF_8);
            exchange.getResponseHeaders().set("Location", "/elsewhere");
            exchange.sendResponseHeaders(statuses.isEmpty() ? 200 : statuses.remove(), body.length);
            exchange.getResponseBody().write(body);
          }
        });
    server.start();
    address = "http://127.0.0.1:" + server.getAddress().getPort();
  }

  @AfterEach
  void stop() {
    server.stop(0);
  }

  @Test
  void shouldAskAgainWhileBusyAndFollowNoRedirect() {
    statuses.addAll(List.of(503, 429, 307));
    try (var api =
        SourceEndpoint.open(address, Map.of("SKEP_SOURCE_TOKEN", "s", "SKEP_TOKEN", "x"))) {
      assertEquals(307, assertThrows(Refusal.class, () -> api.get("/a")).status());
    }
    assertEquals(List.of("/a Bearer s", "/a Bearer s", "/a Bearer s"), requests);
  }

  @Test
  void shouldFetchANewTokenWhenOneIsRefused() {
    statuses.addAll(List.of(200, 401));
    var client =
        Map.of(
            "SKEP_SOURCE_CLIENT_ID", "i",
            "SKEP_SOURCE_CLIENT_SECRET", "s",
            "SKEP_SOURCE_TOKEN_URL", address + "/token");

    try (var api = SourceEndpoint.open(address, client)) {
      api.get("/a");
    }

    assertEquals(List.of("/token null", "/a Bearer t1", "/token null", "/a Bearer t3"), requests);
  }

  @Test
  void shouldSendTheSecretInTheHeaderIfTheFormIsRefused() {
    statuses.add(400);
    var client =
        Map.of(
            "SKEP_SOURCE_CLIENT_ID", "i",
            "SKEP_SOURCE_CLIENT_SECRET", "s",
            "SKEP_SOURCE_TOKEN_URL", address + "/token");

    try (var api = SourceEndpoint.open(address, client)) {
      api.get("/a");
    }

    assertEquals(List.of("/token null", "/token Basic aTpz", "/a Bearer t2"), requests);
  }

  @Test
  void shouldSendNoCredentialsOfTheTargetAndShowNoPassword() {
    statuses.add(401);
    try (var api = SourceEndpoint.open(address, Map.of("SKEP_TOKEN", "x"))) {
      assertThrows(ClientException.Unavailable.class, () -> api.get("/a"));
    }
    assertEquals(List.of("/a null"), requests);

    for (String wrong :
        List.of("http://ada:secret@127.0.0.1", "ada:secret^@127.0.0.1", "ada:a@secret@127.0.0.1")) {
      var refusal = assertThrows(ClientException.Misuse.class, () -> SourceEndpoint.address(wrong));
      assertFalse(refusal.getMessage().contains("secret"), refusal.getMessage());
    }
  }
}
