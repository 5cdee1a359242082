package io.skep.adapter.rest.http;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.FuzzTarget;
import io.skep.domain.access.caller.Caller;
import io.skep.http.BrowserGuard;
import io.skep.http.Problem;
import io.skep.http.PublicAddress;
import io.skep.http.RequestHead;
import io.skep.http.Target;
import io.skep.port.in.TenantScope;
import io.skep.port.in.access.Operation;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/// The path, headers and form of a request are read, or refused with a status below 500. An input
/// has the target on its first line, then headers, an empty line and the body.
final class RequestFuzzTest extends FuzzTarget {
  private static final InetSocketAddress LOOPBACK =
      new InetSocketAddress(InetAddress.getLoopbackAddress(), 8080);

  private final RouteTable routes = new RouteTable();
  private final BrowserGuard guard = new BrowserGuard(List.of("*.example.com"), "");

  RequestFuzzTest() {
    Handler nothing = (_, _) -> {};
    routes
        .requiring(Operation.OPEN)
        .post("/v2/jobs/{key}/completion", nothing)
        .post("/v2/jobs/search", nothing)
        .get("/v2/jobs/{key}", nothing)
        .post("/console/{file...}", nothing);
  }

  @Override
  protected List<byte[]> seeds() {
    return texts(
        "/skep/v2/jobs/12/completion?a=%C3%A4&b&a=2#x\nhost: localhost:8080\norigin: http://localhost:8080",
        "http://a.example.com/console/a%2Fb/../c/\nforwarded: for=\"[::1]\";host=a:1;proto=https, for=b",
        "/v2/jobs/7\nx-forwarded-host: a, b\nx-forwarded-port: 8443\nx-forwarded-prefix: /p/\nvia: 1.1 a",
        """
        /v2/jobs/search
        content-type: multipart/form-data; boundary="b"

        --b\r
        Content-Disposition: form-data; name="resources"; filename="a\\";b.bpmn"; filename*=UTF-8''%C3%A4\r
        Content-Type: text/csv; charset=ISO-8859-1\r
        \r
        text\r
        --b--\r
        """);
  }

  @Override
  protected void check(byte[] input) {
    String[] headAndBody = new String(input, ISO_8859_1).split("\n\n", 2);
    List<String> lines = headAndBody[0].lines().toList();
    if (lines.isEmpty()) return;
    var headers = new HashMap<String, String>();
    for (String line : lines.subList(1, lines.size())) {
      String[] header = line.split(":", 2);
      if (header.length == 2) headers.put(header[0].toLowerCase(Locale.ROOT), header[1].strip());
    }
    var peers = new RequestHead.Peers(LOOPBACK, LOOPBACK, false);
    var head =
        new RequestHead(
            "POST", Target.parse(lines.getFirst(), "/skep"), headers::get, false, peers);
    byte[] body = headAndBody.length == 2 ? headAndBody[1].getBytes(ISO_8859_1) : new byte[0];

    readsOrRefuses(() -> guard.check(head));
    readsOrRefuses(() -> head.target().parameters());
    readsOrRefuses(() -> routes.find("POST", head.target()));
    readsOrRefuses(
        () ->
            new Request(
                    RequestHead.of("POST", "/", headers::get),
                    Map.of(),
                    Map.of(),
                    body,
                    Caller.ANYBODY,
                    TenantScope.OFF)
                .parts());
    var address = new PublicAddress(head);
    assertTrue(address.url("/a").chars().allMatch(c -> c > ' ' && c < 127));
    // A redirect stays on this host.
    assertFalse(address.reference("/a").matches("(//|[^/]*:).*"));
  }

  private static void readsOrRefuses(Runnable reading) {
    try {
      reading.run();
    } catch (Problem e) {
      assertTrue(e.status() < 500, e.detail());
    }
  }
}
