package io.skep.e2e;

import static io.skep.e2e.RestApi.patiently;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.sun.net.httpserver.HttpServer;
import io.skep.harness.Await;
import io.skep.harness.ClusterSpec;
import io.skep.harness.ProcessCluster;
import io.skep.harness.SkepProcess;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// An application gets the same results from a cluster that is upgraded halfway as from one that is
/// only restarted. Its models use what later releases compute differently.
@Tag("slow")
@Tag("releases")
@EnabledIfSystemProperty(named = "skep.former", matches = ".+")
class UpgradeResultsIT {
  private static final int PARTITIONS = 2;
  private static final String ORDER =
      "{'order':{'net':100,'gross':119},'amounts':[1,2,3],'serial':12345678901234567890}";

  @TempDir Path directory;
  private HttpServer shop;

  /// `/ID/STATUS` answers the first request with that status, and later ones with 200.
  @BeforeEach
  void startShop() throws IOException {
    shop = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    Set<String> asked = ConcurrentHashMap.newKeySet();
    shop.createContext(
        "/",
        exchange -> {
          try (exchange) {
            String path = exchange.getRequestURI().getPath();
            int status = Integer.parseInt(path.substring(path.lastIndexOf('/') + 1));
            byte[] body = "{\"price\":5}".getBytes(UTF_8);
            exchange.getResponseHeaders().add("Content-Type", "application/json");
            exchange.sendResponseHeaders(asked.add(path) ? status : 200, body.length);
            exchange.getResponseBody().write(body);
          }
        });
    shop.start();
  }

  @AfterEach
  void stopShop() {
    shop.stop(0);
  }

  @ParameterizedTest
  @MethodSource("io.skep.e2e.RollingUpgradeIT#formerVersions")
  void shouldGiveTheResultsOfAClusterThatWasNotUpgraded(Path former) throws Exception {

    // given
    Map<String, String> expected = run("restarted", former, former);

    // when
    Map<String, String> upgraded = run("upgraded", former, SkepProcess.home());

    // then
    String edited = upgraded.get("edited order");
    assertTrue(edited.contains("halfDay=\"PT12H\"") && edited.contains("fee=0"), edited);
    assertEquals(text(expected), text(upgraded));
  }

  private static String text(Map<String, String> results) {
    var text = new StringBuilder();
    results.forEach((name, result) -> text.append(name).append(": ").append(result).append('\n'));
    return text.toString();
  }

  private Map<String, String> run(String name, Path before, Path after) throws Exception {
    String host = "127.0.0.1:" + shop.getAddress().getPort();
    var spec =
        ClusterSpec.in(directory.resolve(name))
            .partitions(PARTITIONS)
            .with("skep.connectors.enabled=true", "skep.connectors.http.allowedHosts=" + host);
    try (var cluster = new ProcessCluster(spec)) {
      SkepProcess broker = cluster.broker(0).of(before).start();
      var application =
          new Application(new RestApi(broker.ports.rest()), "http://%s/%s".formatted(host, name));
      application.deploy(1, "");
      application.startInstances("running");
      broker.kill();

      broker.of(after).start();
      return application.resume();
    }
  }

  /// Sends the same requests to every release, and records what it sees.
  private static final class Application {
    private final RestApi api;
    private final String shop;

    private final Map<String, String> instances = new LinkedHashMap<>();
    private final Map<String, String> results = new LinkedHashMap<>();

    Application(RestApi api, String shop) {
      this.api = api;
      this.shop = shop;
    }

    Map<String, String> resume() throws IOException {
      results.put("same files", versions(deploy(1, "")));
      startInstances("new");
      results.put("another file has changed", versions(deploy(2, "")));
      startInstances("redeployed");
      for (String id : List.of("isUrgent", "route")) results.put(id, decide(id));

      deploy(2, "<!-- edited -->");
      instances.put("edited order", start("order", ORDER));
      String restored = deploy(2, "").findValuesAsText("processDefinitionKey").getFirst();
      for (int i = 1; i <= PARTITIONS; i++) instances.put("restored " + i, start("order", ORDER));
      var deletion = api.send("POST", "/v2/resources/" + restored + "/deletion", "{}");
      results.put("deletion of a version in use", Integer.toString(deletion.status()));

      completeJobs();
      instances.forEach((name, key) -> results.put(name, outcome(key)));
      return results;
    }

    /// @param formEdit changes the form, and so gives all files a new version
    /// @param orderEdit is appended to the process `order`
    JsonNode deploy(int formEdit, String orderEdit) throws IOException {
      var files = new LinkedHashMap<String, String>();
      for (String name : List.of("order.bpmn", "quote.bpmn", "routing.dmn")) {
        try (InputStream in = getClass().getResourceAsStream("/upgrade-results/" + name)) {
          files.put(name, new String(in.readAllBytes(), UTF_8));
        }
      }
      files.merge("order.bpmn", orderEdit, String::concat);
      files.put("note.form", json("{'id':'note','edit':%d,'components':[]}".formatted(formEdit)));
      var form = new StringBuilder();
      files.forEach(
          (name, content) ->
              form.append("--part\r\ncontent-disposition: form-data; name=\"resources\"; ")
                  .append("filename=\"%s\"\r\n\r\n%s\r\n".formatted(name, content)));
      byte[] body = form.append("--part--\r\n").toString().getBytes(UTF_8);
      String type = "multipart/form-data; boundary=part";
      return patiently(() -> api.send("POST", "/v2/deployments", type, body).json());
    }

    private static String versions(JsonNode deployment) {
      return deployment.findValuesAsText("processDefinitionVersion").toString();
    }

    void startInstances(String kind) {
      for (int i = 1; i <= PARTITIONS; i++)
        instances.put("%s order %d".formatted(kind, i), start("order", ORDER));
      for (String call : List.of("GET 200", "GET 404", "POST 502")) {
        String variables =
            "{'shop':'%s','method':'%s','firstStatus':%s}"
                .formatted(
                    shop, call.substring(0, call.length() - 4), call.substring(call.length() - 3));
        instances.put(kind + " " + call, start("quote", variables));
      }
    }

    private String start(String processId, String variables) {
      String request =
          "{'processDefinitionId':'%s','variables':%s}".formatted(processId, variables);
      return post("/v2/process-instances", request).get("processInstanceKey").asText();
    }

    private String decide(String id) {
      String request = "{'decisionDefinitionId':'%s','variables':%s}".formatted(id, ORDER);
      JsonNode evaluation = post("/v2/decision-definitions/evaluation", request);
      return evaluation.path("output").asText() + " " + evaluation.path("failureMessage").asText();
    }

    private void completeJobs() {
      int[] left = {instances.size()};
      Await.within(ThreeBrokers.PATIENCE)
          .until(
              "a job of each instance",
              () -> {
                String request =
                    "{'type':'discount','timeout':60000,'maxJobsToActivate':99,'requestTimeout':-1}";
                for (String key : post("/v2/jobs/activation", request).findValuesAsText("jobKey")) {
                  String result = json("{'variables':{'discounted':50}}");
                  assertEquals(
                      204, api.send("POST", "/v2/jobs/" + key + "/completion", result).status());
                  left[0]--;
                }
                return left[0] == 0;
              });
    }

    /// The type of its incident, or else its variables at the end.
    private String outcome(String key) {
      String own = "{'filter':{'processInstanceKey':'%s'}}".formatted(key);
      Await.within(ThreeBrokers.PATIENCE)
          .until(
              "the end or an incident of " + key,
              () -> {
                JsonNode instance = post("/v2/process-instances/search", own).at("/items/0");
                return instance.path("state").asText().equals("COMPLETED")
                    || instance.path("hasIncident").asBoolean();
              });
      List<String> incidents = post("/v2/incidents/search", own).findValuesAsText("errorType");
      if (!incidents.isEmpty()) return incidents.toString();
      var variables = new TreeMap<String, String>();
      String inScope = "{'filter':{'scopeKey':'%s'}}".formatted(key);
      for (JsonNode variable : post("/v2/variables/search", inScope).get("items"))
        variables.put(variable.get("name").asText(), variable.get("value").asText());
      variables.remove("shop");
      return variables.toString();
    }

    private JsonNode post(String path, String request) {
      return patiently(() -> api.post(path, json(request)));
    }

    private static String json(String text) {
      return text.replace('\'', '"');
    }
  }
}
