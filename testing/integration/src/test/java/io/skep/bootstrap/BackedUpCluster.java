package io.skep.bootstrap;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.skep.harness.Await;
import io.skep.harness.ClusterSpec;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/// A cluster with continuous backups, whose orders wait for a message from another partition.
final class BackedUpCluster implements AutoCloseable {
  static final Await PATIENTLY = Await.within(Duration.ofMinutes(3)).every(100);

  private static final String ORDER =
      """
      <definitions xmlns='http://www.omg.org/spec/BPMN/20100524/MODEL' xmlns:zeebe='http://camunda.org/schema/zeebe/1.0' targetNamespace='test'>
        <message id='paid' name='paid'><extensionElements><zeebe:subscription correlationKey='=order'/></extensionElements></message>
        <process id='order' isExecutable='true'>
          <startEvent id='start'/><sequenceFlow id='flow' sourceRef='start' targetRef='wait'/><receiveTask id='wait' messageRef='paid'/>
        </process>
      </definitions>""";

  final InJvmCluster brokers;
  private final HttpClient http =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

  /// What a command has printed.
  record Run(int exitCode, String text) {
    String ok() {
      assertEquals(0, exitCode, text);
      return text;
    }

    String fails() {
      assertNotEquals(0, exitCode, text);
      return text;
    }
  }

  BackedUpCluster(ClusterSpec spec, Path store) {
    brokers = new InJvmCluster(spec.with(settings(store))).start();
  }

  static Map<String, String> settings(Path store) {
    return Map.of(
        "camunda.data.primary-storage.backup.store", "FILESYSTEM",
        "camunda.data.primary-storage.backup.filesystem.base-path", store.toString(),
        "camunda.data.primary-storage.backup.continuous", "true",
        "camunda.data.primary-storage.backup.checkpoint-interval", "PT0.2S");
  }

  /// Runs `skep` in this JVM.
  static Run skep(Map<String, String> variables, List<String> arguments) {
    var printed = new ByteArrayOutputStream();
    var both = new PrintStream(printed, true, UTF_8);
    return new Run(new Main(both, both, variables).run(arguments), printed.toString(UTF_8));
  }

  /// Runs a command that reads a store.
  static Run skep(String command, Path store, String... more) {
    var arguments = new ArrayList<>(List.of(command.split(" ")));
    settings(store).forEach((key, value) -> arguments.add("--" + key + "=" + value));
    arguments.addAll(List.of(more));
    return skep(Map.of(), arguments);
  }

  /// The variables by which commands find broker 0.
  Map<String, String> addresses() {
    return Map.of(
        "SKEP_ADDRESS", "http://127.0.0.1:" + brokers.restPort(0),
        "SKEP_MONITORING_ADDRESS", "http://127.0.0.1:" + brokers.monitoringPort(0));
  }

  /// Sends a request to broker 0, and again while a partition has no leader.
  ///
  /// @param body with ' for "
  String send(String call, String body, String... headers) {
    String[] words = call.split(" ", -1);
    int port = words[1].startsWith("/v2") ? brokers.restPort(0) : brokers.monitoringPort(0);
    var request =
        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + words[1]))
            .method(words[0], HttpRequest.BodyPublishers.ofString(body.replace('\'', '"')));
    if (headers.length > 0) request.headers(headers);
    var response =
        PATIENTLY.valueOrLast(
            () -> http.send(request.build(), HttpResponse.BodyHandlers.ofString()),
            each -> each.statusCode() != 503);
    assertTrue(response.statusCode() < 300, () -> call + ": " + response.body());
    return response.body();
  }

  JsonNode json(String call, String body) {
    try {
      return new ObjectMapper().readTree(send(call, body));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private void sendFile(String call, String part, String name, String content) {
    send(
        call,
        "--part\r\ncontent-disposition: form-data; name='%s'; filename='%s'\r\n\r\n%s\r\n--part--\r\n"
            .formatted(part, name, content),
        "content-type",
        "multipart/form-data; boundary=part");
  }

  void deploy() {
    sendFile("POST /v2/deployments", "resources", "order.bpmn", ORDER);
  }

  void upload(String documentId, String content) {
    sendFile("POST /v2/documents?documentId=" + documentId, "file", "invoice.txt", content);
  }

  void order(String order) {
    // With the key, a request that is sent again creates no second instance.
    send(
        "POST /v2/process-instances",
        "{'processDefinitionId':'order','variables':{'order':'%s'}}".formatted(order),
        "Idempotency-Key",
        order.replace(' ', '-'));
  }

  void pay(String order) {
    send(
        "POST /v2/messages/publication",
        "{'name':'paid','correlationKey':'%s','timeToLive':3600000}".formatted(order));
  }

  /// The orders in the history, running or not.
  Set<String> orders() {
    var orders = new TreeSet<String>();
    json("POST /v2/variables/search", "{'filter':{'name':'order'},'page':{'limit':10000}}")
        .get("items")
        .forEach(item -> orders.add(item.get("value").asText().replace("\"", "")));
    return orders;
  }

  int running() {
    String search = "{'filter':{'state':'ACTIVE'}}";
    return json("POST /v2/process-instances/search", search).at("/page/totalItems").asInt();
  }

  JsonNode state() {
    return json("GET /v2/backups/runtime/state", "");
  }

  /// The ranges of partition 1, which have the times of all partitions.
  List<JsonNode> ranges() {
    var ranges = new ArrayList<JsonNode>();
    for (JsonNode range : state().get("ranges"))
      if (range.get("partitionId").asInt() == 1) ranges.add(range);
    return ranges;
  }

  void awaitRanges(int count) {
    PATIENTLY.until(
        () -> ranges().size() == count, () -> json("GET /actuator/backups", "") + " " + state());
  }

  /// Takes a backup, and returns its ID once the last range includes it.
  long backUp() {
    long id = json("POST /v2/backups/runtime", "").get("backupId").asLong();
    PATIENTLY.until(
        () -> ranges().getLast().at("/end/checkpointId").asLong() == id,
        () -> json("GET /actuator/backups", "") + " " + state());
    return id;
  }

  /// Waits until the last range reaches the present, and returns that time. Whatever is requested
  /// afterwards is later.
  Instant awaitShipped() {
    Instant now = Instant.ofEpochMilli(System.currentTimeMillis() + 1);
    PATIENTLY.until(
        () -> {
          // It writes to all partitions, so that the range need not wait for an idle one.
          send("POST /v2/signals/broadcast", "{'signalName':'tick'}");
          return Instant.parse(ranges().getLast().get("to").asText()).isAfter(now);
        },
        () -> "Expected a range up to " + now + ": " + state());
    return now;
  }

  /// Copies a store while it is written, as the loss of all disks leaves it: each partition has
  /// shipped up to another moment.
  static Path copy(Path from, Path to) throws IOException {
    Files.createDirectories(to);
    // A head must not be newer than the files beside it.
    if (Files.exists(from.resolve("head"))) Files.copy(from.resolve("head"), to.resolve("head"));
    try (Stream<Path> files = Files.list(from)) {
      for (Path file : files.sorted().toList()) {
        String name = file.getFileName().toString();
        if (Files.isDirectory(file)) copy(file, to.resolve(name));
        else if (!name.matches("head|.*\\.(tmp|unfinished)")) Files.copy(file, to.resolve(name));
      }
    }
    return to;
  }

  @Override
  public void close() {
    http.shutdownNow();
    brokers.close();
  }
}
