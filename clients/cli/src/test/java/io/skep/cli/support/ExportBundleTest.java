package io.skep.cli.support;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.api.Json;
import io.skep.api.model.Broker;
import io.skep.cli.Shell;
import io.skep.cli.StubServer;
import io.skep.cli.StubServer.Response;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ExportBundleTest {
  @TempDir Path directory;
  @AutoClose private final StubServer server = new StubServer();
  private final Shell shell = new Shell(server);

  private static Broker on(String host) {
    return new Broker(Json.object().put("host", host));
  }

  @Test
  void shouldFindABrokerOnlyOnAHostOfItsOwn() {
    List<Broker> all = List.of(on("a"), on("::1"), on("shared"), on("shared"));
    URI known = URI.create("https://localhost:9601/base");

    assertEquals(URI.create("https://a:9601/base"), ExportBundle.addressOf(all.get(0), all, known));
    assertEquals(
        URI.create("https://[::1]:9601/base"), ExportBundle.addressOf(all.get(1), all, known));
    assertNull(ExportBundle.addressOf(all.get(2), all, known));
  }

  @Test
  void shouldNameThePagesAndBrokersThatAreMissing() {
    // given
    server.on("*", _ -> Response.problem(404, "There is no such page"));
    server.on("GET /actuator/info", _ -> Response.json(200, "{\"nodeId\":0}"));
    server.on("GET /actuator/health", _ -> Response.json(503, "{\"status\":\"DOWN\"}"));
    String brokers = "[{\"nodeId\":0,\"host\":\"a\"},{\"nodeId\":1,\"host\":\"a\"}]";
    server.on(
        "GET /v2/topology",
        _ -> Response.json(200, "{\"clusterSize\":3,\"brokers\":" + brokers + "}"));

    // when
    Shell.Result result =
        shell.run("cluster export-bundle --json --to " + directory.resolve("b.zip"));

    // then
    assertEquals(0, result.code(), result::toString);
    for (String text :
        List.of(
            "broker-0/health.json",
            "/actuator/threaddump: status 404",
            "Broker 1 was not found",
            "1 of 3 brokers are not in the topology"))
      assertTrue(result.out().contains(text), result::toString);
  }

  @Test
  void shouldFailWithoutAFileIfNothingResponds() {
    server.on("*", _ -> Response.problem(404, "There is no such page"));

    Shell.Result result = shell.run("cluster export-bundle --to " + directory.resolve("b.zip"));

    assertEquals(1, result.code(), result::toString);
    assertFalse(Files.exists(directory.resolve("b.zip")));
  }
}
