package io.skep.bootstrap;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpServer;
import io.skep.adapter.access.UserLine;
import io.skep.harness.ClusterSpec;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.HashMap;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The connectors in a whole broker with tenants, two partitions, and no history.
@Tag("slow")
@Tag("connectors")
class OutboundConnectorsTest {
  private static final String MODEL =
      """
      <definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL"
          xmlns:z="http://camunda.org/schema/zeebe/1.0" targetNamespace="t">
        <process id="shop" isExecutable="true">
          <startEvent id="start"/><sequenceFlow id="a" sourceRef="start" targetRef="call"/>
          <serviceTask id="call"><extensionElements>
            <z:taskDefinition type="io.camunda:http-json:1"/>
            <z:ioMapping>
              <z:input target="method" source="GET"/><z:input target="url" source="=address"/>
              <z:input target="authentication.type" source="bearer"/>
              <z:input target="authentication.token" source="{{secrets.SHOP}}"/>
            </z:ioMapping>
            <z:taskHeaders>
              <z:header key="resultExpression" value="={seen: body}"/>
              <z:header key="errorExpression" value="=if error = null then null else ignoreError({seen: error.message})"/>
            </z:taskHeaders>
          </extensionElements></serviceTask>
          <sequenceFlow id="b" sourceRef="call" targetRef="send"/>
          <intermediateThrowEvent id="send"><extensionElements>
            <z:taskDefinition type="io.camunda:sendMessage:1"/>
            <z:ioMapping>
              <z:input target="messageName" source="called"/><z:input target="correlationKey" source="=address"/>
              <z:input target="variables" source="={told: seen}"/>
            </z:ioMapping>
          </extensionElements><messageEventDefinition/></intermediateThrowEvent>
          <sequenceFlow id="c" sourceRef="send" targetRef="catch"/>
          <intermediateCatchEvent id="catch"><messageEventDefinition messageRef="m"/></intermediateCatchEvent>
        </process>
        <message id="m" name="called">
          <extensionElements><z:subscription correlationKey="=address"/></extensionElements>
        </message>
      </definitions>""";

  @TempDir Path directory;

  @AutoClose
  private final HttpClient http =
      HttpClient.newBuilder()
          .version(HttpClient.Version.HTTP_1_1)
          .proxy(HttpClient.Builder.NO_PROXY)
          .build();

  @Test
  void shouldCallAndSendForATenantButNeverCallItself() throws Exception {
    // given
    var shop = HttpServer.create(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0), 0);
    shop.createContext(
        "/",
        exchange -> {
          boolean isKnown =
              "Bearer s3same".equals(exchange.getRequestHeaders().getFirst("Authorization"));
          exchange.sendResponseHeaders(isKnown ? 200 : 401, 0);
          exchange.getResponseBody().write("in stock".getBytes(UTF_8));
          exchange.close();
        });
    shop.start();
    try (var broker = start()) {
      String form = "--b\r\ncontent-disposition: form-data; name=\"%s\"%s\r\n\r\n%s\r\n";
      post(
          broker,
          "deployments",
          "multipart/form-data; boundary=b",
          form.formatted("resources", "; filename=\"shop.bpmn\"", MODEL)
              + form.formatted("tenantId", "", "blue")
              + "--b--\r\n");

      // when
      String ofShop = run(broker, shop.getAddress().getPort());
      String ofItself = run(broker, broker.restPort());

      // then
      assertTrue(ofShop.contains("\"told\":\"in stock\""), ofShop);
      assertTrue(ofItself.contains("a port of this cluster"), ofItself);
    } finally {
      shop.stop(0);
    }
  }

  private EmbeddedBroker start() throws Exception {
    Files.writeString(
        Files.createDirectory(directory.resolve("secrets")).resolve("SHOP"), "s3same");
    Files.writeString(
        directory.resolve("users"),
        UserLine.of("ada", "operate", "blue", "lovelace".toCharArray()));
    var settings = new HashMap<String, String>();
    settings.put("zeebe.broker.gateway.multiTenancy.enabled", "true");
    settings.put("skep.access.users", directory.resolve("users").toString());
    settings.put("skep.broker.history.enabled", "false");
    settings.put(
        "camunda.secrets.stores.file.default.path", directory.resolve("secrets").toString());
    settings.put("skep.connectors.enabled", "true");
    settings.put("skep.connectors.http.allowedHosts", "127.0.0.1");
    return new InJvmCluster(ClusterSpec.in(directory).with(settings)).start().embedded();
  }

  private String run(EmbeddedBroker broker, int port) throws Exception {
    return post(
        broker,
        "process-instances",
        "application/json",
        """
        {"processDefinitionId": "shop", "tenantId": "blue", "awaitCompletion": true,
          "variables": {"address": "http://127.0.0.1:%d/stock"}}"""
            .formatted(port));
  }

  private String post(EmbeddedBroker broker, String path, String type, String body)
      throws Exception {
    var request =
        HttpRequest.newBuilder(
                URI.create("http://127.0.0.1:%d/v2/%s".formatted(broker.restPort(), path)))
            .timeout(Duration.ofMinutes(3))
            .header("content-type", type)
            .header(
                "authorization",
                "Basic " + Base64.getEncoder().encodeToString("ada:lovelace".getBytes(UTF_8)))
            .POST(BodyPublishers.ofString(body));
    var response = http.send(request.build(), BodyHandlers.ofString());
    assertEquals(200, response.statusCode(), response::body);
    return response.body();
  }
}
