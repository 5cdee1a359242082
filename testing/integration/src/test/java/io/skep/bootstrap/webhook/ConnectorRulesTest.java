package io.skep.bootstrap.webhook;

import static io.skep.bootstrap.webhook.Models.noneStart;
import static io.skep.bootstrap.webhook.Models.process;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.JWSObject;
import com.nimbusds.jose.Payload;
import com.nimbusds.jose.crypto.ECDSASigner;
import com.nimbusds.jose.jwk.Curve;
import com.nimbusds.jose.jwk.ECKey;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.gen.ECKeyGenerator;
import com.sun.net.httpserver.HttpServer;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The rules of a version and the policy of a job type reach the connectors of a whole broker.
@Tag("slow")
@Tag("connectors")
class ConnectorRulesTest {
  @TempDir Path directory;

  private HttpServer server;
  private ECKey key;

  /// Serves the key set. `/STATUS` answers its first request with that status, and then with 200.
  @BeforeEach
  void startServer() throws Exception {
    key = new ECKeyGenerator(Curve.P_256).generate();
    Set<String> asked = ConcurrentHashMap.newKeySet();
    server = HttpServer.create(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0), 0);
    server.createContext(
        "/",
        exchange -> {
          String path = exchange.getRequestURI().getPath().substring(1);
          boolean fails = path.matches("\\d+") && asked.add(path);
          exchange.sendResponseHeaders(fails ? Integer.parseInt(path) : 200, 0);
          exchange.getResponseBody().write(new JWKSet(key).toString().getBytes(UTF_8));
          exchange.close();
        });
    server.start();
  }

  @AfterEach
  void stopServer() {
    server.stop(0);
  }

  @Test
  void shouldFollowTheRulesOfEachVersionAlsoAfterARestart() throws Exception {
    var token = new JWSObject(new JWSHeader(JWSAlgorithm.ES256), new Payload("{}"));
    token.sign(new ECDSASigner(key));
    String bearer = "authorization: Bearer " + token.serialize();
    try (var broker = start()) {
      // when
      broker.deploy(process("former", rules("0.4"), webhook("former")));
      broker.deploy(process("current", webhook("current")));
      broker.deploy(process("by-rules", rules("0.4"), post(500)));
      broker.deploy(process("by-policy", post(502)));

      // then
      assertEquals(List.of(200, 401), statuses(broker, bearer));
      assertCompletes(broker, "by-rules");
      String setPolicy = "PUT /v2/job-types/io.camunda:http-json:1/retry-policy";
      assertEquals(204, broker.send(setPolicy, "{'backoff': 'PT0.1S'}").statusCode());
      assertCompletes(broker, "by-policy");
    }

    try (var restarted = start()) {
      // Waits for the partition to have a leader.
      restarted.embedded().create("by-rules", "{}");

      assertEquals(List.of(200, 401), statuses(restarted, bearer));
    }
  }

  private WebhookBroker start() {
    return new WebhookBroker(
        directory,
        "zeebe.broker.data.directory=" + directory.resolve("data"),
        "skep.connectors.enabled=true",
        "skep.connectors.http.allowedHosts=127.0.0.1");
  }

  private static List<Integer> statuses(WebhookBroker broker, String header) {
    return List.of(broker.status("former", "", header), broker.status("current", "", header));
  }

  private static void assertCompletes(WebhookBroker broker, String id) {
    String body =
        "{'processDefinitionId': '%s', 'awaitCompletion': true, 'requestTimeout': 60000}"
            .formatted(id);
    assertEquals(200, broker.send("POST /v2/process-instances", body).statusCode());
  }

  private static String rules(String release) {
    return "<extensionElements><zeebe:properties><zeebe:property name='skep.rules' value='%s'/></zeebe:properties></extensionElements>"
        .formatted(release);
  }

  private String webhook(String context) {
    return noneStart(
        "start", context, "inbound.auth.type JWT", "inbound.auth.jwt.jwkUrl " + url("keys"));
  }

  private String post(int firstStatus) {
    return """
        <startEvent id='start'/><sequenceFlow id='f' sourceRef='start' targetRef='call'/>
        <serviceTask id='call'><extensionElements><zeebe:taskDefinition type='io.camunda:http-json:1'/>
          <zeebe:ioMapping><zeebe:input target='method' source='POST'/><zeebe:input target='url' source='%s'/></zeebe:ioMapping>
        </extensionElements></serviceTask>"""
        .formatted(url(String.valueOf(firstStatus)));
  }

  private String url(String path) {
    return "http://127.0.0.1:%d/%s".formatted(server.getAddress().getPort(), path);
  }
}
