package io.skep.e2e;

import static io.skep.e2e.RestApi.patiently;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.JsonNode;
import io.skep.harness.Await;
import io.skep.harness.ClusterSpec;
import io.skep.harness.ProcessCluster;
import io.skep.harness.SkepProcess;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.function.BooleanSupplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Three brokers with gateways in them and one partition, whose log is short-lived. By priority
/// broker 0 leads, and broker 1 without it. Broker 2 keeps a lead until it is asked for it.
final class ThreeBrokers implements AutoCloseable {
  static final Duration PATIENCE = Duration.ofMinutes(2);

  private static final Pattern SEGMENT = Pattern.compile("log_(?:inprogress_)?(\\d+).*");

  /// A command that is refused, and takes up room in the log all the same.
  private static final String NO_JOB = "/v2/jobs/2251799813685249/completion";

  private final ProcessCluster cluster;
  private final Path directory;

  /// Nothing is started yet.
  ThreeBrokers(Path directory) {
    this.directory = directory;
    cluster = new ProcessCluster(ClusterSpec.in(directory).brokers(3).partitions(1));
    for (SkepProcess broker : cluster.brokers())
      withStore(broker)
          .with("SKEP_MEMORY", "350m")
          .with("SKEP_BROKER_DATA_LOGBETWEENSNAPSHOTS", "1MB")
          .with("SKEP_BROKER_DATA_LOGENTRIESKEPT", 10)
          .with("ZEEBE_BROKER_DATA_LOGSEGMENTSIZE", "1MB")
          .with("ZEEBE_BROKER_NETWORK_MAXMESSAGESIZE", "512KB")
          .with("ZEEBE_BROKER_GATEWAY_NETWORK_MAXMESSAGESIZE", "512KB");
    broker(2).with("ZEEBE_BROKER_CLUSTER_RAFT_ENABLEPRIORITYELECTION", false);
  }

  private SkepProcess asMember(SkepProcess skep, int id) {
    return withStore(skep)
        .with("ZEEBE_BROKER_CLUSTER_NODEID", id)
        .with("ZEEBE_BROKER_CLUSTER_CLUSTERSIZE", 3)
        .with("ZEEBE_BROKER_CLUSTER_REPLICATIONFACTOR", 3);
  }

  private SkepProcess withStore(SkepProcess skep) {
    return skep.with("ZEEBE_BROKER_DATA_BACKUP_STORE", "FILESYSTEM")
        .with("ZEEBE_BROKER_DATA_BACKUP_FILESYSTEM_BASEPATH", directory.resolve("backups"));
  }

  /// Returns when broker 0 leads.
  ThreeBrokers start() {
    cluster.start();
    awaitLeader(0);
    return this;
  }

  SkepProcess broker(int id) {
    return cluster.broker(id);
  }

  Path data(int id) {
    return broker(id).directory.resolve("data");
  }

  RestApi rest(int id) {
    return new RestApi(broker(id).ports.rest());
  }

  /// Through the broker that the trials leave running.
  RestApi rest() {
    return rest(2);
  }

  private RestApi monitoring(int id) {
    return new RestApi(broker(id).ports.monitoring());
  }

  /// What a broker says of its replica of partition 1.
  private JsonNode replica(int id) {
    return patiently(() -> monitoring(id).get("/actuator/partitions").json().path("1"));
  }

  /// The term in which a broker leads partition 1, 0 if it does not.
  long leadingTerm(int id) {
    JsonNode replica = replica(id);
    return replica.path("role").asText().equals("LEADER") ? replica.get("term").asLong() : 0;
  }

  /// Waits until this broker is the leader, and requests a rebalance if a later broker leads.
  void awaitLeader(int id) {
    await(
        "broker %d to lead".formatted(id),
        () -> {
          if (leadingTerm(id) > 0) return true;
          for (int other = id + 1; other < 3; other++)
            if (broker(other).isAlive() && leadingTerm(other) > 0) rebalance(other);
          return false;
        });
  }

  private void rebalance(int id) {
    patiently(() -> monitoring(id).send("POST", "/actuator/rebalance", ""));
    // Another request in the middle of a handover would begin the next one.
    SkepProcess.pause(500);
  }

  /// Adds an entry of about so many bytes to the log, which changes nothing.
  void pad(int bytes) {
    String body = "{\"variables\":{\"padding\":\"%s\"}}".formatted("x".repeat(bytes));
    var response = patiently(() -> rest().send("POST", NO_JOB, body));
    assertEquals(404, response.status(), response::toString);
  }

  /// Writes until every running broker has compacted its log past the current end, which takes at
  /// least two snapshots. A replica that is not past that entry can only catch up from a snapshot.
  void outrunTheLog() {
    long end = replica(2).get("committedIndex").asLong();
    await(
        "the logs to begin behind entry " + end,
        () -> {
          pad(200_000);
          for (int id = 0; id < 3; id++)
            if (broker(id).isAlive() && firstEntry(id) <= end + 1) return false;
          return true;
        });
  }

  private long firstEntry(int id) {
    try (Stream<Path> files = Files.walk(data(id).resolve("raft"))) {
      return files
          .map(file -> SEGMENT.matcher(file.getFileName().toString()))
          .filter(Matcher::matches)
          .mapToLong(name -> Long.parseLong(name.group(1)))
          .min()
          .orElse(0);
    } catch (IOException | UncheckedIOException _) {
      // A file was deleted during the walk.
      return 0;
    }
  }

  /// Asks for a change of the layout, and waits until it is done.
  void scale(String change) {
    RestApi api = monitoring(2);
    long id =
        patiently(() -> api.send("PATCH", "/actuator/cluster", change))
            .json()
            .get("changeId")
            .asLong();
    await(
        "the change " + change,
        () -> {
          JsonNode last = patiently(() -> api.get("/actuator/cluster")).json().path("lastChange");
          return last.path("id").asLong() == id && last.path("status").asText().equals("COMPLETED");
        });
  }

  void backUp(long backupId) {
    patiently(
        () -> monitoring(2).post("/actuator/backups", "{\"backupId\":%d}".formatted(backupId)));
    await(
        "the backup",
        () -> {
          JsonNode backup =
              patiently(() -> monitoring(2).get("/actuator/backups/" + backupId)).json();
          String state = backup.get("state").asText();
          if (state.equals("FAILED")) throw new AssertionError("Expected a backup, but: " + backup);
          return state.equals("COMPLETED");
        });
  }

  /// Kills all brokers, empties their disks, restores them and starts them.
  void restore(long backupId) {
    close();
    restoreDisks(backupId, 0, 1, 2);
    start();
  }

  /// Empties and restores the disks of brokers that are down.
  void restoreDisks(long backupId, int... ids) {
    var restores = new ArrayList<SkepProcess>();
    for (int id : ids) {
      emptyDisk(id);
      var restore =
          SkepProcess.of(
              directory.resolve("restore-" + id),
              "restore",
              "--backup=" + backupId,
              "--to=" + data(id));
      restores.add(asMember(restore, id).launch());
    }
    for (SkepProcess restore : restores) assertEquals(0, restore.exitCode(), restore::log);
  }

  void emptyDisk(int id) {
    try (Stream<Path> files = Files.walk(data(id))) {
      for (Path file : files.sorted(Comparator.reverseOrder()).toList()) Files.delete(file);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  void await(String what, BooleanSupplier condition) {
    Await.within(PATIENCE)
        .every(50)
        .until(
            condition::getAsBoolean,
            () -> "Expected %s; the logs are in %s".formatted(what, directory));
  }

  @Override
  public void close() {
    cluster.close();
  }
}
