package io.skep.e2e;

import static io.skep.e2e.RestApi.patiently;
import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.skep.harness.Await;
import io.skep.harness.ClusterSpec;
import io.skep.harness.ProcessCluster;
import io.skep.harness.SkepProcess;
import io.skep.harness.Speed;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/// Three brokers with continuous backups lose their disks under load, and a supervisor restarts
/// them at once. The store is a directory, unless `ZEEBE_BROKER_DATA_BACKUP_*` in the environment
/// names another one, which must be empty.
@Tag("slow")
@Tag("cluster")
class AllDisksLostIT {
  private static final Await PATIENTLY = Await.within(ThreeBrokers.PATIENCE).every(100);
  private static final String BACKUP = "ZEEBE_BROKER_DATA_BACKUP_";
  private static final int BROKERS = 3;
  private static final long MAX_LOSS_MS = 2_000;
  private static final long AFTER_BACKUP_MS = 3 * MAX_LOSS_MS;
  private static final long STAGGER_MS = 150;

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  Path directory;

  private final ScheduledExecutorService threads = Executors.newScheduledThreadPool(BROKERS + 1);
  private final List<Future<?>> clients = new CopyOnWriteArrayList<>();

  /// When each instance was acknowledged, by its key.
  private final Map<Long, Long> acknowledgedMs = new ConcurrentHashMap<>();

  private ProcessCluster cluster;
  private Future<?> supervisor;

  @BeforeEach
  void startUnderASupervisor() throws IOException {
    Path store = Files.createDirectory(directory.resolve("backups"));
    cluster =
        new ProcessCluster(
            ClusterSpec.in(directory)
                .brokers(BROKERS)
                .with(
                    "zeebe.broker.data.backup.store=FILESYSTEM",
                    "zeebe.broker.data.backup.filesystem.basePath=" + store,
                    "zeebe.broker.data.backup.continuous=true",
                    "skep.broker.restore.mode=RESTORE"));
    for (SkepProcess broker : cluster.brokers()) {
      broker.with("SKEP_MEMORY", "500m");
      for (var variable : System.getenv().entrySet())
        if (variable.getKey().startsWith(BACKUP))
          broker.with(variable.getKey(), variable.getValue());
    }
    cluster.start();
    supervisor = threads.scheduleWithFixedDelay(this::restartEnded, 0, 20, MILLISECONDS);
  }

  private synchronized void restartEnded() {
    for (SkepProcess broker : cluster.brokers()) if (!broker.isAlive()) broker.launch();
  }

  @AfterEach
  void stop() {
    clients.forEach(client -> client.cancel(false));
    if (supervisor != null) supervisor.cancel(false);
    threads.close();
    cluster.close();
  }

  @Test
  void shouldRestoreAllDisksByItselfButNotASingleOne() throws IOException {
    // given: instances in a backup, and in the log after it
    byte[] model = Files.readAllBytes(SkepProcess.home().resolve("examples/order.bpmn"));
    patiently(() -> rest(0).upload("/v2/deployments", "resources", "order.bpmn", model));
    String lostCluster = awaitOwnRange();
    startLoad();
    awaitLoad(200, 0);
    long backupId =
        patiently(() -> rest(0).post("/v2/backups/runtime", "")).get("backupId").asLong();
    PATIENTLY.value(
        () -> patiently(() -> rest(0).get("/v2/backups/runtime/" + backupId)).json(),
        backup -> backup.get("state").asText().equals("COMPLETED"),
        backup -> "Expected a complete backup, but: " + backup);
    awaitLoad(500, AFTER_BACKUP_MS);

    // when
    long killedMs = nowMs();
    for (int id = 0; id < BROKERS; id++) {
      loseDisk(id);
      SkepProcess.pause(STAGGER_MS);
    }
    stopLoad();
    Map<Long, Long> before = Map.copyOf(acknowledgedMs);

    // then
    Set<Long> later = createOnAllPartitions();
    long servingMs = nowMs() - killedMs;
    Set<Long> restored = instancesIncluding(0, later);
    List<Long> lostMs =
        before.keySet().stream().filter(key -> !restored.contains(key)).map(before::get).toList();
    long lossMs = Math.max(0, killedMs - lostMs.stream().min(Long::compare).orElse(killedMs));
    String measured =
        "Store %s: lost %d of %d instances, the oldest acknowledged %d ms before the first kill. At %d instances per second. All partitions served after %d ms"
            .formatted(
                System.getenv().getOrDefault(BACKUP + "STORE", "FILESYSTEM"),
                lostMs.size(),
                before.size(),
                lossMs,
                before.values().stream().filter(ms -> ms > killedMs - 5_000).count() / 5,
                servingMs);
    System.out.println(measured);
    String details = measured + ". The logs are in " + directory;
    // The complete backup alone would have lost all of this time.
    assertTrue(lossMs < AFTER_BACKUP_MS, details);
    Speed.assertFastEnough(lossMs <= MAX_LOSS_MS, () -> details);
    assertNotEquals(lostCluster, awaitOwnRange());
    for (SkepProcess broker : cluster.brokers()) {
      awaitHealthy(broker);
      assertFalse(broker.page("/health").body().contains(lostCluster), broker::log);
    }

    assertSingleDiskIsNotRestored(restored);
  }

  private void assertSingleDiskIsNotRestored(Set<Long> instances) throws IOException {
    // when
    SkepProcess broker = cluster.broker(2);
    int logged = broker.log().length();
    loseDisk(2);

    // then
    PATIENTLY.until(
        () -> broker.log().indexOf("have seen this broker with another one", logged) >= 0,
        () -> "Expected a refusal:\n" + broker.log());
    Set<Long> all = createOnAllPartitions();
    all.addAll(instances);

    // when
    synchronized (this) {
      broker.with("SKEP_BROKER_DATA_READMIT", true).kill();
    }

    // then
    awaitHealthy(broker);
    instancesIncluding(2, all);
    assertFalse(broker.log().substring(logged).contains("Restor"), broker::log);
  }

  /// The supervisor starts the broker again as soon as this returns.
  private synchronized void loseDisk(int id) throws IOException {
    SkepProcess broker = cluster.broker(id);
    broker.kill();
    try (Stream<Path> files = Files.walk(broker.directory.resolve("data"))) {
      for (Path file : files.sorted(Comparator.reverseOrder()).toList()) Files.delete(file);
    }
  }

  private void startLoad() {
    for (int id = 0; id < BROKERS; id++) {
      RestApi api = rest(id);
      clients.add(threads.scheduleWithFixedDelay(() -> tryCreate(api), 0, 10, MILLISECONDS));
    }
  }

  private void tryCreate(RestApi api) {
    try {
      acknowledgedMs.put(create(api), nowMs());
    } catch (RestApi.Outage _) {
      // It may or may not exist.
    }
  }

  private void awaitLoad(int instances, long durationMs) {
    int count = acknowledgedMs.size() + instances;
    long endMs = nowMs() + durationMs;
    PATIENTLY.until(
        () -> acknowledgedMs.size() >= count && nowMs() >= endMs,
        () -> "Expected %d instances from %s".formatted(count, clients));
  }

  private void stopLoad() {
    for (Future<?> client : clients)
      if (!client.cancel(false)) throw new AssertionError(client.exceptionNow());
  }

  private static long create(RestApi api) {
    String order = "{\"processDefinitionId\":\"order\",\"variables\":{\"amount\":20}}";
    return api.post("/v2/process-instances", order).get("processInstanceKey").asLong();
  }

  /// Returns the keys of the new instances.
  private Set<Long> createOnAllPartitions() {
    var keys = new HashSet<Long>();
    PATIENTLY.until(
        () -> {
          keys.add(patiently(() -> create(rest(0))));
          return keys.stream().map(key -> key >> 51).distinct().count()
              == ClusterSpec.DEFAULT_PARTITIONS;
        },
        () -> "Expected instances on all partitions; the logs are in " + directory);
    return keys;
  }

  /// Returns all instances, once a search finds these, and so the earlier ones of their partitions.
  private Set<Long> instancesIncluding(int brokerId, Set<Long> keys) {
    return PATIENTLY.value(
        () -> patiently(() -> instances(rest(brokerId))),
        found -> found.containsAll(keys),
        _ -> "Expected to find the instances; the logs are in " + directory);
  }

  private static Set<Long> instances(RestApi api) {
    var keys = new HashSet<Long>();
    String after = "";
    while (true) {
      JsonNode page =
          api.post("/v2/process-instances/search", "{\"page\":{\"limit\":1000" + after + "}}");
      if (page.get("items").isEmpty()) return keys;
      page.get("items").forEach(item -> keys.add(item.get("processInstanceKey").asLong()));
      after = ",\"after\":" + page.at("/page/endCursor");
    }
  }

  /// Waits until the running cluster can be restored, and returns its ID.
  private String awaitOwnRange() {
    return ownRange(
        PATIENTLY.value(
            () -> patiently(() -> rest(0).get("/v2/backups/runtime/state")).json(),
            state -> !ownRange(state).isEmpty(),
            state -> "Expected a range of the running cluster, but: " + state));
  }

  private static String ownRange(JsonNode state) {
    for (JsonNode each : state.path("clusters"))
      for (JsonNode range : state.path("ranges"))
        if (each.get("own").asBoolean() && each.get("clusterId").equals(range.get("clusterId")))
          return each.get("clusterId").asText();
    return "";
  }

  private static void awaitHealthy(SkepProcess broker) {
    var monitoring = new RestApi(broker.ports.monitoring());
    assertEquals(200, patiently(() -> monitoring.get("/health")).status(), broker::log);
  }

  private RestApi rest(int id) {
    return new RestApi(cluster.restPort(id));
  }

  private static long nowMs() {
    return Duration.ofNanos(System.nanoTime()).toMillis();
  }
}
