package io.skep.api;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Test;

class ConnectionTest {
  private static final int LARGE = 2_000_000;

  /// Returns the encoding and the decoded size of each request that the server has received.
  private static List<String> send(String path, int bytes)
      throws IOException, InterruptedException {
    return send("", path, bytes);
  }

  private static List<String> send(String root, String path, int bytes)
      throws IOException, InterruptedException {
    var received = new CopyOnWriteArrayList<String>();
    var server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext(
        "/",
        exchange -> {
          boolean isGzip = exchange.getRequestHeaders().containsKey("Content-Encoding");
          InputStream body = exchange.getRequestBody();
          int size = (isGzip ? new GZIPInputStream(body) : body).readAllBytes().length;
          received.add((isGzip ? "gzip " : "plain ") + size);
          exchange.sendResponseHeaders(204, -1);
          exchange.close();
        });
    server.start();
    URI address = URI.create("http://127.0.0.1:" + server.getAddress().getPort() + root);
    Duration minute = Duration.ofMinutes(1);
    try (var connection = new Connection(address, Credentials.NONE, null, minute, minute)) {
      Request request = Request.of("POST", path, "text/plain", new byte[bytes]);
      assertEquals(204, connection.send(request).status());
      return received;
    } finally {
      server.stop(0);
    }
  }

  @Test
  void shouldCompressOnlyLargeDeploymentsAndConversions() throws Exception {
    assertEquals(List.of("gzip " + LARGE), send("/v2/deployments", LARGE));
    assertEquals(List.of("gzip " + LARGE), send("/v2/conversions", LARGE));
    assertEquals(List.of("plain 100"), send("/v2/deployments", 100));
    assertEquals(List.of("plain " + LARGE), send("/v2/documents", LARGE));
  }

  @Test
  void shouldCompressHoweverTheAddressIsSplit() throws Exception {
    assertEquals(List.of("gzip " + LARGE), send("/v2", "/deployments", LARGE));
    assertEquals(List.of("gzip " + LARGE), send("/proxy/v2", "/releases?a=b", LARGE));
  }
}
