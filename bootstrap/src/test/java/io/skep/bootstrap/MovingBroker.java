package io.skep.bootstrap;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import io.skep.adapter.config.BrokerConfig;
import io.skep.adapter.config.Configuration;
import io.skep.adapter.config.Inputs;
import io.skep.adapter.config.Role;
import io.skep.domain.cluster.Routing;
import io.skep.mover.Move;
import io.skep.mover.MoveOptions;
import io.skep.mover.Observer;
import io.skep.mover.Outcome;
import io.skep.mover.Sources;
import io.skep.mover.Target;
import io.skep.mover.http.Endpoint;
import io.skep.mover.source.Settings;
import io.skep.mover.source.Source;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/// A broker in this JVM that instances are moved from or to, with a clock that stands still.
final class MovingBroker implements AutoCloseable {
  private static final Duration PATIENCE = Duration.ofMinutes(2);

  final Endpoint api;
  private final EmbeddedProcess process;
  private final Path directory;
  private final int partitions;
  private int marks;

  MovingBroker(Path directory, int partitions, boolean writesRecords) throws IOException {
    this.directory = Files.createDirectories(directory);
    this.partitions = partitions;
    var settings = new ArrayList<String>();
    settings.add("zeebe.broker.network.host=127.0.0.1");
    settings.add("zeebe.broker.cluster.partitionsCount=" + partitions);
    settings.add("zeebe.broker.gateway.cluster.requestTimeout=" + PATIENCE.toSeconds() + "s");
    settings.add("zeebe.clock.controlled=true");
    settings.add("skep.broker.data.inMemory=true");
    settings.add("server.port=0");
    for (String each : List.of("commandApi", "internalApi", "monitoringApi"))
      settings.add("zeebe.broker.network.%s.port=0".formatted(each));
    if (writesRecords) settings.add("skep.broker.recordLog.file=" + directory.resolve("log.jsonl"));
    var inputs = new Inputs(settings, Map.of(), Map.of(), null, directory, directory);
    var config = BrokerConfig.ofEmbedded(Configuration.load(Role.BROKER, inputs));
    process = new EmbeddedProcess(DaggerBrokerComponent.factory().create(config));
    process.start();
    api = Endpoint.ofSource("127.0.0.1:" + process.restPort() + "/v2", Map.of());
  }

  /// @param body has ' for "
  @SuppressWarnings("AnnotateFormatMethod") // Its annotation is not on the class path.
  JsonNode send(String method, String path, String body, Object... values) {
    byte[] json = body.formatted(values).replace('\'', '"').getBytes(UTF_8);
    return api.send(method, path, "application/json", json);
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
    JsonNode answer = api.send("POST", "/deployments", "multipart/form-data; boundary=part", body);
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

  /// Runs `skep import --from KIND LOCATION` into this broker.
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
    long until = System.nanoTime() + PATIENCE.toNanos();
    while (!condition.getAsBoolean()) {
      if (System.nanoTime() > until) throw new AssertionError("Expected it within " + PATIENCE);
      LockSupport.parkNanos(2_000_000);
    }
  }

  @Override
  public void close() {
    api.close();
    process.stop();
  }
}
