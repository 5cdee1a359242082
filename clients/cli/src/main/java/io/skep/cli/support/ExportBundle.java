package io.skep.cli.support;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import io.skep.api.Credentials;
import io.skep.api.Json;
import io.skep.api.model.Broker;
import io.skep.api.model.NodeInfo;
import io.skep.api.model.Topology;
import io.skep.cli.connection.CredentialVariables;
import io.skep.cli.connection.Monitoring;
import io.skep.cli.connection.Server;
import io.skep.cli.output.Output;
import io.skep.cli.output.Problem;
import io.skep.cli.support.PageSource.Collected;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// `skep cluster export-bundle`.
@Command(
    name = "export-bundle",
    description =
        "Writes a support bundle: a ZIP file with the version, configuration, health, partitions, metrics, threads and recent log of each broker that responds, without secrets or variables. It lists what it could not collect.")
public final class ExportBundle implements Runnable {
  @Option(
      names = "--to",
      paramLabel = "FILE",
      description = "The new file. Default: skep-support-TIME.zip")
  private @Nullable Path to;

  @Option(
      names = "--monitoring",
      paramLabel = "URL",
      split = ",",
      description =
          "Addresses of Monitoring APIs. Other brokers are tried at their own host, with the port of the first address and without credentials. Default: "
              + Monitoring.DEFAULTS)
  private List<String> monitoring = new ArrayList<>();

  @Option(
      names = "--timeout",
      paramLabel = "DURATION",
      description = "How long to wait for each page. Default: 10s")
  private Duration timeout = Duration.ofSeconds(10);

  @Mixin private Server server;
  @Mixin private Output output;

  private final Map<String, String> files = new LinkedHashMap<>();
  private final List<String> missing = new ArrayList<>();
  private final Set<Long> responded = new HashSet<>();

  @Override
  public void run() {
    if (!timeout.isPositive()) throw new Problem.Misuse("Use a --timeout above 0");
    Instant now = Instant.now().truncatedTo(ChronoUnit.SECONDS);
    Path file =
        to != null ? to : Path.of("skep-support-" + now.toString().replaceAll("[-:]", "") + ".zip");
    if (Files.exists(file))
      throw new Problem("'%s' already exists. Choose another file with --to".formatted(file));
    collect();
    if (files.isEmpty())
      throw new Problem("Nothing could be collected: " + String.join("; ", missing));
    files.put("README.txt", readme(now));
    write(file);
    report(file);
  }

  private void collect() {
    List<URI> given =
        (monitoring.isEmpty() ? List.of(Monitoring.defaultAddress(server.variables())) : monitoring)
            .stream().map(Monitoring::parse).distinct().toList();
    var ofCluster = read(server.base(), true, BundlePage.OF_CLUSTER);
    given.stream()
        .map(address -> read(address, true, BundlePage.OF_NODE))
        .toList()
        .forEach(node -> addNode(node.join(), null));
    add("", ofCluster.join());
    String topology = ofCluster.join().pages().get(BundlePage.TOPOLOGY);
    if (topology == null) missing.add("Without the topology, other brokers could not be found");
    else collectOthers(new Topology(parse(topology)), given);
  }

  private void collectOthers(Topology topology, List<URI> given) {
    var others = new LinkedHashMap<Long, CompletableFuture<Collected>>();
    for (Broker broker : topology.brokers()) {
      long nodeId = broker.nodeId();
      if (responded.contains(nodeId)) continue;
      URI address = addressOf(broker, topology.brokers(), given.getFirst());
      if (address != null && !given.contains(address))
        others.put(nodeId, read(address, false, BundlePage.OF_NODE));
    }
    others.forEach((nodeId, node) -> addNode(node.join(), nodeId));
    for (Broker broker : topology.brokers())
      if (!responded.contains((long) broker.nodeId()))
        missing.add(
            "Broker %d was not found at any address. Add its Monitoring API to --monitoring"
                .formatted(broker.nodeId()));
    int absent = topology.clusterSize() - topology.brokers().size();
    if (absent > 0)
      missing.add(
          "%d of %d brokers are not in the topology. If they are running, add them to --monitoring"
              .formatted(absent, topology.clusterSize()));
  }

  /// The Monitoring API of a broker, if all brokers use the same port; `null` if they cannot,
  /// because this one shares its host.
  static @Nullable URI addressOf(Broker broker, List<Broker> all, URI known) {
    String host = broker.host();
    if (all.stream().filter(each -> each.host().equals(host)).count() > 1) return null;
    String port = known.getPort() < 0 ? "" : ":" + known.getPort();
    boolean needsBrackets = host.contains(":") && !host.startsWith("[");
    return URI.create(
        known.getScheme()
            + "://"
            + (needsBrackets ? "[" + host + "]" : host)
            + port
            + known.getRawPath());
  }

  /// @param isGiven whether the user has named the address. A server must not be able to decide
  ///   where credentials go
  private CompletableFuture<Collected> read(URI address, boolean isGiven, List<BundlePage> pages) {
    Credentials credentials =
        isGiven ? CredentialVariables.of(server.variables(), address) : Credentials.NONE;
    var source = new PageSource(address, credentials, server.trust().context(), timeout);
    return CompletableFuture.supplyAsync(() -> source.read(pages), Thread::startVirtualThread);
  }

  /// @param expectedId counts for a broker that does not report its ID
  private void addNode(Collected node, @Nullable Long expectedId) {
    var info = new NodeInfo(parse(node.pages().getOrDefault(BundlePage.INFO, "{}")));
    Long nodeId = info.hasNodeId() ? Long.valueOf(info.nodeId()) : expectedId;
    if (nodeId != null && !node.pages().isEmpty() && responded.add(nodeId))
      add("broker-" + nodeId + "/", node);
    else add(node.address().getAuthority().replaceAll("[^\\w.-]", "_") + "/", node);
  }

  private void add(String folder, Collected collected) {
    collected.pages().forEach((page, text) -> files.put(folder + page.file(), text));
    missing.addAll(collected.missing());
  }

  private static JsonNode parse(String redacted) {
    try {
      return Json.MAPPER.readTree(redacted);
    } catch (JsonProcessingException e) {
      throw new UncheckedIOException(e);
    }
  }

  private String readme(Instant now) {
    return "Skep support bundle of %s\nPossible secrets and variables are replaced by %s.\n\n%s\n"
        .formatted(
            now,
            Redaction.REMOVED,
            missing.isEmpty()
                ? "Everything was collected."
                : "Not collected:\n" + String.join("\n", missing));
  }

  private void write(Path file) {
    try (var zip =
        new ZipOutputStream(Files.newOutputStream(file, StandardOpenOption.CREATE_NEW))) {
      for (var each : files.entrySet()) {
        zip.putNextEntry(new ZipEntry(each.getKey()));
        zip.write(each.getValue().getBytes(UTF_8));
      }
    } catch (IOException e) {
      throw new Problem("Cannot write '%s': %s".formatted(file, e), e);
    }
  }

  private void report(Path file) {
    var json = Json.object().put("file", file.toString());
    files.keySet().forEach(json.putArray("collected")::add);
    missing.forEach(json.putArray("missing")::add);
    if (output.tookJson(json)) return;
    output.say("Wrote %d files to %s", files.size(), file);
    if (!missing.isEmpty()) output.say("Not collected:");
    missing.forEach(each -> output.lines(2, each));
  }
}
