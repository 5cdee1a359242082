package io.skep.bootstrap;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import io.skep.api.Endpoint;
import io.skep.api.Request;
import io.skep.domain.cluster.Routing;
import io.skep.harness.Await;
import io.skep.harness.ClusterSpec;
import io.skep.mover.Move;
import io.skep.mover.MoveOptions;
import io.skep.mover.Observer;
import io.skep.mover.Outcome;
import io.skep.mover.Sources;
import io.skep.mover.Target;
import io.skep.mover.http.SourceEndpoint;
import io.skep.mover.source.Settings;
import io.skep.mover.source.Source;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;

/// A broker in this JVM, with a pinned clock, that instances are moved from or to.
final class MovingBroker implements AutoCloseable {
  private static final Duration PATIENCE = Duration.ofMinutes(2);

  final Endpoint api;
  private final InJvmCluster cluster;
  private final Path directory;
  private final int partitions;
  private int marks;

  MovingBroker(Path directory, int partitions, boolean writesRecords) throws IOException {
    this.directory = Files.createDirectories(directory);
    this.partitions = partitions;
    var spec =
        ClusterSpec.in(directory)
            .partitions(partitions)
            .inMemory()
            .with("zeebe.clock.controlled=true");
    if (writesRecords)
      spec = spec.with("skep.broker.recordLog.file=" + directory.resolve("log.jsonl"));
    cluster = new InJvmCluster(spec).start();
    api = SourceEndpoint.open("127.0.0.1:" + cluster.restPort(0) + "/v2", Map.of());
  }

  /// @param body has ' for "
  @SuppressWarnings("AnnotateFormatMethod") // Its annotation is not on the class path.
  JsonNode send(String method, String path, String body, Object... values) {
    byte[] json = body.formatted(values).replace('\'', '"').getBytes(UTF_8);
    return api.send(Request.of(method, path, "application/json", json));
  }

  JsonNode post(String path, String body, Object... values) {
    return send("POST", path, body, values);
  }

  void setClock(long nowMs) {
    send("PUT", "/clock", "{'timestamp':%d}", nowMs);
  }

  /// @param files contents by name
  JsonNode deploy(Map<String, String> files) {
    var form = new StringBuilder();
    files.forEach(
        (name, content) ->
            form.append(
                "--part\r\ncontent-disposition: form-data; name=\"resources\"; filename=\"%s\"\r\n\r\n%s\r\n"
                    .formatted(name, content)));
    byte[] body = (form + "--part--\r\n").getBytes(UTF_8);
    JsonNode answer =
        api.send(Request.of("POST", "/deployments", "multipart/form-data; boundary=part", body));
    return answer.path("deployments");
  }

  /// A file with the records of all that has happened.
  Path records() throws IOException {
    String mark = "mark-" + ++marks + "-";
    var keys = new HashMap<Integer, String>();
    for (int i = 0; keys.size() < partitions; i++)
      keys.putIfAbsent(new Routing(partitions).ofCorrelationKey(mark + i), mark + i);
    for (String key : keys.values())
      post("/messages/publication", "{'name':'mark','correlationKey':'%s'}", key);
    var lines = new String[1];
    await(
        () -> {
          lines[0] = wholeLines();
          return keys.values().stream().allMatch(key -> lines[0].contains('"' + key + '"'));
        });
    return Files.writeString(directory.resolve(mark + ".jsonl"), lines[0]);
  }

  private String wholeLines() {
    try {
      String text = new String(Files.readAllBytes(directory.resolve("log.jsonl")), UTF_8);
      return text.substring(0, text.lastIndexOf('\n') + 1);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /// Runs `skep instance import --from KIND LOCATION` into this broker.
  ///
  /// @return by the ids at the source
  Map<String, Outcome> moveIn(String kind, String location, MoveOptions.Flag... flags) {
    var outcomes = new HashMap<String, Outcome>();
    var observer =
        new Observer() {
          @Override
          public void finished(Outcome instance) {
            outcomes.put(instance.id(), instance);
          }
        };
    var target = new Target(api, Map.of());
    try (Source source = Sources.named(kind).open(Settings.of(location, target))) {
      List<String> problems =
          new Move(source, target, MoveOptions.of(flags), observer).run().problems();
      if (!problems.isEmpty()) throw new AssertionError(problems);
    }
    return outcomes;
  }

  static void await(BooleanSupplier condition) {
    Await.within(PATIENCE).every(2).until("the condition", condition::getAsBoolean);
  }

  @Override
  public void close() {
    api.close();
    cluster.close();
  }
}
