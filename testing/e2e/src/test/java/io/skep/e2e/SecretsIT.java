package io.skep.e2e;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.sun.net.httpserver.HttpServer;
import io.camunda.zeebe.client.ZeebeClient;
import io.camunda.zeebe.client.api.response.ActivatedJob;
import io.camunda.zeebe.model.bpmn.Bpmn;
import io.camunda.zeebe.model.bpmn.builder.ServiceTaskBuilder;
import io.skep.harness.Await;
import io.skep.harness.ClusterSpec;
import io.skep.harness.FileText;
import io.skep.harness.ProcessCluster;
import io.skep.harness.SkepProcess;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Secrets reach workers and the service that a connector calls, and nothing that is kept or shown.
@Tag("slow")
@Tag("access")
class SecretsIT {
  /// Part of every value, so that a piece of one is found as well.
  private static final String HIDDEN = "hush7Qz";

  /// In the variables of each instance, to show that the search would find a value.
  private static final String PLAIN = "plain7Qz";

  private static final String REST = "io.camunda:http-json:1";
  private static final Duration PATIENCE = Duration.ofMinutes(2);

  @TempDir Path directory;

  private final List<String> heard = new CopyOnWriteArrayList<>();
  private final List<String> instances = new ArrayList<>();
  private RestApi api;

  @Test
  void shouldGiveValuesToWorkersAndKeepThemNowhere() throws Exception {
    // given
    Path secrets = Files.createDirectory(directory.resolve("secrets"));
    Files.writeString(secrets.resolve("FILE"), HIDDEN + "-file\n");
    Files.writeString(secrets.resolve("SHARED"), HIDDEN + "-shared");
    HttpServer shop = shop();
    String host = "127.0.0.1:" + shop.getAddress().getPort();
    try (var skep = broker(secrets, host).start();
        var client = skep.client()) {
      api = new RestApi(skep.ports.rest());

      // when
      workersGetValues(client);
      missingSecretIsIncidentUntilItIsThere(client, secrets);
      connectorSendsValues(client, "http://" + host);
      assertEquals(202, skep.post("/actuator/backups", "{\"backupId\":1}").statusCode());
      await(
          () ->
              skep.page("/actuator/backups/1")
                  .body()
                  .contains("\"state\":\"COMPLETED\",\"details\""));

      // then
      assertOnlyPlain(
          "the API's answers",
          answers() + skep.page("/metrics").body() + skep.page("/health").body());
      await(() -> contents("records").contains("JOB_NO_RETRIES"));
      assertOnlyPlain("the data of a running broker", contents("broker"));
      skep.terminate();
      for (String place : List.of("broker", "records", "backups"))
        assertOnlyPlain(place, contents(place));
      assertFalse(skep.log().contains(HIDDEN), skep::log);
    } finally {
      shop.stop(0);
    }
  }

  private SkepProcess broker(Path secrets, String host) throws IOException {
    return new ProcessCluster(ClusterSpec.in(directory.resolve("broker")))
        .broker(0)
        .with("ZEEBE_LOG_LEVEL", "debug")
        .with("ZEEBE_BROKER_DATA_BACKUP_STORE", "FILESYSTEM")
        .with("ZEEBE_BROKER_DATA_BACKUP_FILESYSTEM_BASEPATH", directory.resolve("backups"))
        .with(
            "SKEP_BROKER_RECORDLOG_FILE",
            Files.createDirectory(directory.resolve("records")).resolve("all"))
        .with("SKEP_CONNECTORS_ENABLED", true)
        .with("SKEP_CONNECTORS_HTTP_ALLOWEDHOSTS", host)
        .with("CAMUNDA_SECRETS_STORES_FILE_DEFAULT_PATH", secrets)
        .with("CAMUNDA_CONNECTOR_SECRETPROVIDER_ENVIRONMENT_ENABLED", true)
        .with("SECRET_VARIABLE", HIDDEN + "-variable");
  }

  /// Refuses calls of `/refuse`, and quotes what they have sent, as services do.
  private HttpServer shop() throws IOException {
    var server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext(
        "/",
        call -> {
          var headers = call.getRequestHeaders();
          String sent =
              String.join(
                  " ",
                  headers.getFirst("authorization"),
                  headers.getFirst("x-shared"),
                  call.getRequestURI().getQuery());
          heard.add(sent);
          boolean refuses = call.getRequestURI().getPath().equals("/refuse");
          byte[] body = (refuses ? "unknown: " + sent : "fine").getBytes(UTF_8);
          call.sendResponseHeaders(refuses ? 401 : 200, body.length);
          call.getResponseBody().write(body);
          call.close();
        });
    server.start();
    return server;
  }

  private static void deploy(ZeebeClient client, String id, Consumer<ServiceTaskBuilder> task) {
    Models.deploy(
        client,
        Bpmn.createExecutableProcess(id).startEvent().serviceTask("task", task).endEvent().done());
  }

  private void create(ZeebeClient client, String id, String more) {
    String variables =
        "{\"note\":\"%s\",\"data\":\"camunda.secrets.FILE\"%s}".formatted(PLAIN, more);
    instances.add(Long.toString(Models.create(client, id, variables)));
  }

  private void workersGetValues(ZeebeClient client) throws InterruptedException {
    deploy(
        client,
        "work",
        task ->
            task.zeebeJobType("work")
                .zeebeInputExpression(
                    "camunda.secrets.FILE + \" \" + data + \" \" + camunda.secrets.VARIABLE",
                    "key"));
    String expected = "%1$s-file camunda.secrets.FILE %1$s-variable".formatted(HIDDEN);

    // On each partition, since the others have their definitions from the first.
    var partitions = new TreeSet<Integer>();
    await(
        () -> {
          create(client, "work", "");
          assertEquals(expected, poll("work").at("/variables/key").asText());
          partitions.add(Models.partitionOf(Long.parseLong(instances.getLast())));
          return partitions.size() == ClusterSpec.DEFAULT_PARTITIONS;
        });

    create(client, "work", "");
    ActivatedJob polled = Calls.activate(client, "work").getFirst();
    assertEquals(expected, polled.getVariable("key"));

    var pushed = new LinkedBlockingQueue<ActivatedJob>();
    var stream =
        client
            .newStreamJobsCommand()
            .jobType("work")
            .consumer(pushed::add)
            .timeout(PATIENCE)
            .send();
    // Only jobs are pushed that come after the stream is open.
    await(
        () -> {
          create(client, "work", "");
          return !pushed.isEmpty();
        });
    stream.cancel(true);
    assertEquals(expected, pushed.take().getVariable("key"));
  }

  private JsonNode poll(String type) {
    String request =
        "{\"type\":\"%s\",\"timeout\":600000,\"maxJobsToActivate\":1,\"requestTimeout\":-1}"
            .formatted(type);
    return api.post("/v2/jobs/activation", request).at("/jobs/0");
  }

  private JsonNode incident(String type) {
    return api.post("/v2/incidents/search", "{\"filter\":{\"errorType\":\"%s\"}}".formatted(type))
        .at("/items/0");
  }

  private void missingSecretIsIncidentUntilItIsThere(ZeebeClient client, Path secrets)
      throws IOException {
    deploy(
        client,
        "late",
        task -> task.zeebeJobType("late").zeebeInputExpression("camunda.secrets.LATE", "key"));
    create(client, "late", "");
    assertTrue(poll("late").isMissingNode());
    JsonNode incident = incident("SECRET_RESOLUTION_ERROR");
    assertTrue(incident.path("errorMessage").asText().contains("'LATE'"), incident::toString);

    Files.writeString(secrets.resolve("LATE"), HIDDEN + "-late");
    api.post("/v2/incidents/%s/resolution".formatted(incident.get("incidentKey").asText()), "{}");
    assertEquals(HIDDEN + "-late", poll("late").at("/variables/key").asText());
  }

  private void connectorSendsValues(ZeebeClient client, String shop) {
    api.post(
        "/v2/cluster-variables/global",
        "{\"name\":\"shop\",\"kind\":\"SECRET_REFERENCE\",\"value\":{\"x-shared\":\"camunda.secrets.SHARED\"}}");
    deploy(
        client,
        "call",
        task ->
            task.zeebeJobType(REST)
                .zeebeJobRetries("1")
                .zeebeInput("bearer", "authentication.type")
                .zeebeInput("{{secrets.VARIABLE}}", "authentication.token")
                .zeebeInput("GET", "method")
                .zeebeInputExpression("address + \"?key=\" + camunda.secrets.FILE", "url")
                .zeebeInputExpression("camunda.vars.env.shop", "headers")
                .zeebeTaskHeader("resultVariable", "result"));
    for (String path : List.of("/take", "/refuse"))
      create(client, "call", ",\"address\":\"%s%s\"".formatted(shop, path));
    await(() -> heard.size() == 2 && !incident("JOB_NO_RETRIES").isMissingNode());
    String sent = "Bearer %1$s-variable %1$s-shared key=%1$s-file".formatted(HIDDEN);
    assertEquals(List.of(sent, sent), heard);
  }

  /// Of every search that the API describes, and of what the console reads of each instance.
  private String answers() {
    var all = new StringBuilder();
    Pattern.compile("(?m)^  (/v2/[a-z/-]+/search):")
        .matcher(api.get("/openapi.yaml").body())
        .results()
        .forEach(
            path ->
                all.append(
                    api.send(
                            "POST",
                            path.group(1) + "?truncateValues=false",
                            "{\"page\":{\"limit\":10000}}")
                        .body()));
    assertTrue(
        all.toString().contains("unknown: Bearer ***"), "the failure is told, without values");
    for (String key : instances) {
      for (String part :
          List.of("", "/sequence-flows", "/call-hierarchy", "/statistics/wait-states"))
        all.append(api.get("/v2/process-instances/" + key + part).json());
      String expression =
          "{\"expression\":\"=[note, camunda.secrets.FILE, camunda.vars.env.shop]\",\"scopeKey\":\"%s\"}"
              .formatted(key);
      all.append(api.send("POST", "/v2/expression/evaluation", expression).body());
    }
    all.append(api.post("/v2/secrets/list", "{}"));
    return all.append(
            api.post("/v2/secrets/resolve", "{\"references\":[\"camunda.secrets.FILE\"]}"))
        .toString();
  }

  /// All files below a directory, a character for each byte.
  private String contents(String name) {
    var all = new StringBuilder();
    try {
      Files.walkFileTree(
          directory.resolve(name),
          new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes)
                throws IOException {
              try {
                if (attributes.isRegularFile()) all.append(FileText.of(file));
              } catch (NoSuchFileException _) {
                // A running broker deletes files.
              }
              return FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFileFailed(Path file, IOException e) throws IOException {
              if (e instanceof NoSuchFileException) return FileVisitResult.CONTINUE;
              throw e;
            }
          });
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return all.toString();
  }

  private static void assertOnlyPlain(String place, String text) {
    assertTrue(text.contains(PLAIN), () -> "Expected to find a plain variable in " + place);
    int at = text.indexOf(HIDDEN);
    assertEquals(
        -1,
        at,
        () -> place + " has " + text.substring(Math.max(0, at - 200), at + HIDDEN.length()));
  }

  private static void await(BooleanSupplier condition) {
    Await.within(PATIENCE).every(50).until("the condition", condition::getAsBoolean);
  }
}
