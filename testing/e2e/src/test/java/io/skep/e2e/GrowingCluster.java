package io.skep.e2e;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.skep.harness.Await;
import io.skep.harness.ClusterSpec;
import io.skep.harness.ProcessCluster;
import io.skep.harness.SkepProcess;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Brokers that come and go, each with an exporter to a file, and a gateway before them.
final class GrowingCluster implements AutoCloseable {
  private static final int MOST_BROKERS = 4;
  private static final Duration PATIENCE = Duration.ofMinutes(3);

  final List<SkepProcess> brokers;
  final SkepProcess gateway;

  private final ProcessCluster cluster;
  private final Path directory;

  /// Nothing is started yet.
  GrowingCluster(Path directory) {
    this.directory = directory;
    cluster = new ProcessCluster(ClusterSpec.in(directory).brokers(MOST_BROKERS));
    brokers = cluster.brokers();
    for (int id = 0; id < MOST_BROKERS; id++)
      withStore(brokers.get(id))
          .with("ZEEBE_BROKER_GATEWAY_ENABLE", false)
          // New replicas begin with a snapshot.
          .with("SKEP_BROKER_STATE_RESIDENTINSTANCES", 8)
          .with("SKEP_BROKER_RECORDLOG_FILE", records(id));
    gateway = SkepProcess.gateway(directory.resolve("gateway"), brokers.getFirst());
  }

  SkepProcess withStore(SkepProcess skep) {
    return skep.with("ZEEBE_BROKER_DATA_BACKUP_STORE", "FILESYSTEM")
        .with("ZEEBE_BROKER_DATA_BACKUP_FILESYSTEM_BASEPATH", directory.resolve("backups"));
  }

  private Path records(int nodeId) {
    return directory.resolve("records-" + nodeId + ".jsonl");
  }

  /// Starts brokers that are configured with these numbers, and waits until they are ready.
  void start(int size, int partitions, int replicas, int... nodeIds) {
    for (int id : nodeIds)
      brokers
          .get(id)
          .with("ZEEBE_BROKER_CLUSTER_CLUSTERSIZE", size)
          .with("ZEEBE_BROKER_CLUSTER_PARTITIONSCOUNT", partitions)
          .with("ZEEBE_BROKER_CLUSTER_REPLICATIONFACTOR", replicas)
          .launch();
    for (int id : nodeIds) brokers.get(id).awaitReady();
  }

  /// Runs a command of the command line, which has to succeed.
  void run(String line) {
    try (var command = SkepProcess.of(directory.resolve("terminal"), line.split(" "))) {
      command
          .with("SKEP_MONITORING_ADDRESS", "http://127.0.0.1:" + gateway.ports.monitoring())
          .launch();
      assertEquals(0, command.exitCode(), command::log);
    }
  }

  /// Changes the cluster, and waits until that is done.
  void scale(String options) {
    run("cluster scale --no-wait " + options);
    awaitLayout("\"status\":\"COMPLETED\"");
  }

  void awaitLayout(String text) {
    await(text, () -> layout().contains(text));
  }

  private String layout() {
    return gateway.page("/actuator/cluster").body();
  }

  void await(String what, BooleanSupplier condition) {
    Await.within(PATIENCE)
        .every(100)
        .until(condition::getAsBoolean, () -> "Expected %s, but: %s".formatted(what, layout()));
  }

  /// What the REST API says of a process instance.
  String instance(long key) {
    return send(request("/v2/process-instances/" + key));
  }

  /// The response to a search for the messages with a name.
  String messages(String name) {
    String search = "{\"filter\":{\"name\":\"%s\"}}".formatted(name);
    return send(
        request("/v2/messages/search")
            .header("Content-Type", "application/json")
            .POST(HttpRequest.BodyPublishers.ofString(search)));
  }

  private HttpRequest.Builder request(String path) {
    return HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + gateway.ports.rest() + path));
  }

  private static String send(HttpRequest.Builder request) {
    try (var http = HttpClient.newHttpClient()) {
      return http.send(request.build(), HttpResponse.BodyHandlers.ofString()).body();
    } catch (IOException | InterruptedException e) {
      throw new AssertionError(e);
    }
  }

  /// Keys of the process instances whose creation any broker has exported.
  Set<Long> exported() {
    var key = Pattern.compile("\"processInstanceKey\":(\\d+)");
    var keys = new HashSet<Long>();
    for (int id = 0; id < MOST_BROKERS; id++) {
      if (!Files.exists(records(id))) continue;
      try (Stream<String> lines = Files.lines(records(id))) {
        lines
            .filter(line -> line.contains("PROCESS_INSTANCE_CREATION"))
            .map(key::matcher)
            .filter(Matcher::find)
            .forEach(found -> keys.add(Long.valueOf(found.group(1))));
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
    return keys;
  }

  @Override
  public void close() {
    gateway.close();
    cluster.close();
  }
}
