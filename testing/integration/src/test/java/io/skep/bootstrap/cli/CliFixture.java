package io.skep.bootstrap.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.core.json.JsonReadFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.skep.adapter.rest.contract.ResponseValidation;
import io.skep.bootstrap.EmbeddedBroker;
import io.skep.bootstrap.command.CommandWiring;
import io.skep.bootstrap.permission.Provider;
import io.skep.cli.Shell;
import io.skep.cli.Shell.Result;
import io.skep.cli.StubServer;
import io.skep.cli.StubServer.Handler;
import io.skep.cli.StubServer.Request;
import io.skep.cli.StubServer.Response;
import io.skep.harness.Await;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/// Runs commands as the administrator of an empty broker.
///
/// Requests pass through [#proxy], where a test can inspect them or inject an error.
final class CliFixture implements BeforeEachCallback, AfterEachCallback {
  private static final JsonMapper JSON =
      JsonMapper.builder().enable(JsonReadFeature.ALLOW_SINGLE_QUOTES).build();
  private static final Pattern TIME =
      Pattern.compile("(\\d{4}-\\d\\d-\\d\\d) (\\d\\d:\\d\\d:\\d\\d)");

  final StubServer proxy = new StubServer();
  final Shell shell = new Shell(proxy);

  private final List<AssertionError> invalidPatches = new CopyOnWriteArrayList<>();
  private final Supplier<Map<String, String>> ownSettings;
  private TestBroker broker;

  /// Uses the broker that all test classes share, and purges it before each test.
  CliFixture() {
    this(null);
  }

  /// Starts a broker with these settings for each test.
  CliFixture(Supplier<Map<String, String>> ownSettings) {
    this.ownSettings = ownSettings;
  }

  @Override
  public void beforeEach(ExtensionContext context) {
    broker = ownSettings == null ? purgedSharedBroker(context) : new TestBroker(ownSettings.get());
    proxy.on("*", broker::send);
    shell.wiring = new CommandWiring();
    shell.variables.put("CAMUNDA_BASIC_AUTH_USERNAME", TestBroker.ADMIN);
    shell.variables.put("CAMUNDA_BASIC_AUTH_PASSWORD", TestBroker.ADMIN);
  }

  private static TestBroker purgedSharedBroker(ExtensionContext context) {
    TestBroker shared =
        context
            .getRoot()
            .getStore(ExtensionContext.Namespace.GLOBAL)
            .computeIfAbsent(TestBroker.class, _ -> new TestBroker(Map.of()), TestBroker.class);
    shared.broker.purge();
    return shared;
  }

  @Override
  public void afterEach(ExtensionContext context) throws IOException {
    proxy.close();
    if (ownSettings != null && broker != null) broker.close();
    if (!invalidPatches.isEmpty()) throw invalidPatches.getFirst();
  }

  EmbeddedBroker embedded() {
    return broker.broker;
  }

  Provider provider() {
    return broker.provider;
  }

  Result run(String line) {
    return shell.run(line);
  }

  /// Runs a command with the token of a user who has only the permissions that a test grants.
  Result runAs(String user, String line) {
    var other = new Shell(proxy);
    other.wiring = shell.wiring;
    other.variables.put("SKEP_TOKEN", provider().tokenOf(user, List.of()).replace("Bearer ", ""));
    return other.run(line);
  }

  /// Runs a command that must succeed, and returns its standard output.
  String ok(String line) {
    Result result = run(line);
    assertEquals(0, result.code(), () -> line + ": " + result);
    return result.out();
  }

  /// Runs a command that must end with exit code 1, and returns its standard error.
  String fails(String line) {
    Result result = run(line);
    assertEquals(1, result.code(), () -> line + ": " + result);
    return result.err();
  }

  /// Runs a command with `--json` and parses its output.
  JsonNode json(String line) {
    return parse(ok(line + " --json"));
  }

  /// Returns one field of each item that a command lists, sorted.
  List<String> list(String line, String field) {
    return json(line)
        .get("items")
        .valueStream()
        .map(item -> item.get(field).asText())
        .sorted()
        .toList();
  }

  /// Returns a field of the only item that a command lists.
  String single(String line, String field) {
    List<String> values = list(line, field);
    assertEquals(1, values.size(), () -> line + ": " + values);
    return values.getFirst();
  }

  /// Deploys a BPMN or DMN model with `skep deploy`.
  void deploy(String model, String... options) {
    try {
      Path folder = Files.createTempDirectory("skep-model");
      Path file =
          Files.writeString(
              folder.resolve(model.contains("<decision ") ? "model.dmn" : "model.bpmn"), model);
      try {
        ok("deploy '" + file + "' " + String.join(" ", options));
      } finally {
        Files.delete(file);
        Files.delete(folder);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /// Runs `skep start` and returns the key of the instance.
  String start(String arguments) {
    return json("start " + arguments).get("processInstanceKey").asText();
  }

  /// Starts three instances, one on each partition, and returns their keys, sorted.
  List<String> startThree(String arguments) {
    return Stream.generate(() -> start(arguments)).limit(3).sorted().toList();
  }

  /// Returns the key of the only job of an instance that has not been failed or completed.
  String jobOf(String instance) {
    return single("job list --state created --instance " + instance, "jobKey");
  }

  /// Returns the ids of the active elements of an instance, sorted.
  List<String> activeElements(String instance) {
    return json("instance show " + instance)
        .get("activeElements")
        .valueStream()
        .filter(element -> !element.get("type").asText().equals("PROCESS"))
        .map(element -> element.get("elementId").asText())
        .sorted()
        .toList();
  }

  /// Returns the variables of an instance as `name=value`, sorted by name.
  List<String> variables(String instance) {
    return json("instance show " + instance)
        .get("variables")
        .valueStream()
        .map(variable -> variable.get("name").asText() + "=" + variable.get("value").asText())
        .toList();
  }

  /// Calls the REST API for something that has no command, such as activating a job.
  JsonNode post(String path, String body) {
    return post(path, "application/json", parse(body).toString());
  }

  JsonNode post(String path, String contentType, String body) {
    return send("POST", path, contentType, body);
  }

  JsonNode get(String path) {
    return send("GET", path, null, "");
  }

  private JsonNode send(String method, String path, String contentType, String body) {
    String credentials = TestBroker.ADMIN + ":" + TestBroker.ADMIN;
    String authorization =
        "Basic " + Base64.getEncoder().encodeToString(credentials.getBytes(UTF_8));
    try {
      Response response = broker.send(new Request(method, path, authorization, contentType, body));
      assertEquals(2, response.status() / 100, response::toString);
      return parse(response.body());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /// Posts JSON as a user of [#runAs], and returns the body of the response, also of a refusal.
  String postAs(String user, String path, String body) throws IOException {
    String token = provider().tokenOf(user, List.of());
    return broker.send(new Request("POST", path, token, "application/json", body)).body();
  }

  /// Polls once for a job as the worker `ada`; `fields` are further fields of the request.
  JsonNode activate(String type, String fields) {
    return activate("<default>", type, fields);
  }

  JsonNode activate(String tenant, String type, String fields) {
    String body =
        "{'tenantIds':['%s'],'type':'%s','worker':'ada','maxJobsToActivate':1,'requestTimeout':-1,%s}"
            .formatted(tenant, type, fields);
    return post("/v2/jobs/activation", body).get("jobs");
  }

  /// Returns a handler that forwards a request and changes the response; see [ResponsePatch]. Like
  /// a real response, the result must match `openapi.yaml`.
  Handler patched(String patch) {
    return request -> {
      Response real = broker.send(request);
      try {
        assertEquals(2, real.status() / 100, real::toString);
        String body = ResponsePatch.apply(parse(real.body()), parse(patch)).toString();
        String route = request.target().split("\\?", 2)[0].replaceAll("/\\d+", "/{key}");
        ResponseValidation.submit(
            request.method(),
            route,
            new io.skep.http.Response(real.status(), real.contentType(), body.getBytes(UTF_8)));
        return Response.json(real.status(), body);
      } catch (AssertionError e) {
        invalidPatches.add(e);
        return Response.problem(500, "The patch is invalid");
      }
    };
  }

  /// Returns a handler that forwards a request.
  Handler forwarding() {
    return broker::send;
  }

  /// Returns a handler that forwards a request and runs `action` before it responds.
  Handler followedBy(Runnable action) {
    return request -> {
      Response response = broker.send(request);
      action.run();
      return response;
    };
  }

  /// Parses JSON, which may have single quotes.
  static JsonNode parse(String json) {
    try {
      return JSON.readTree(json);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /// Replaces the digits of keys, and of times within a day of now, by `#`.
  static String masked(String output) {
    return TIME.matcher(output.replaceAll("\\b\\d{16}\\b", "#".repeat(16)))
        .replaceAll(
            time -> {
              Instant instant = Instant.parse(time.group(1) + "T" + time.group(2) + "Z");
              boolean isRecent = Duration.between(instant, Instant.now()).toDays() == 0;
              return isRecent ? time.group().replaceAll("\\d", "#") : time.group();
            });
  }

  /// Returns the masked lines of an output, with single spaces between the columns.
  static List<String> rows(String output) {
    return masked(output).replaceAll(" +", " ").lines().toList();
  }

  static void assertContains(String expected, String actual) {
    assertTrue(actual.contains(expected), () -> "Expected '" + expected + "' in:\n" + actual);
  }

  /// Repeats assertions until they hold, for at most a minute.
  static void eventually(Runnable assertions) {
    Await.within(Duration.ofMinutes(1)).untilAsserted(assertions);
  }
}
