package io.skep.e2e.faults;

import static io.skep.e2e.faults.ZonedCluster.ALL;
import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;

import io.skep.harness.SkepProcess;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.Stream;

/// One run of the fault suite. [FaultsIT] starts it as the first process of new namespaces, so the
/// kernel ends all brokers and deletes their network when it exits.
final class FaultRun {
  private static final Duration ZONE_FAILOVER = Duration.ofSeconds(5);
  private static final Duration SERVICE_DURING_FAULT = Duration.ofSeconds(20);
  private static final int VIOLATIONS_SHOWN = 5;
  private static final int LOG_LINES_SHOWN = 15;

  private final CallHistory history = new CallHistory();
  private final Path directory;
  private final long seed;
  private final Duration duration;
  private final List<ClusterFault> faults;
  private final SplittableRandom random;
  private final ZonedCluster cluster;

  /// Missed time limits, which fail a long run at its end.
  private final List<String> delays = new ArrayList<>();

  private List<Violation> violations = List.of();

  private FaultRun(String[] arguments) throws IOException {
    directory = Path.of(arguments[0]);
    seed = Long.parseLong(arguments[1]);
    duration = Duration.parse(arguments[2]);
    faults = Stream.of(arguments).skip(3).map(ClusterFault::valueOf).toList();
    random = new SplittableRandom(seed);
    cluster = new ZonedCluster(directory, faults.contains(ClusterFault.PLANTED_BUG));
  }

  /// @param arguments a directory, the seed, the least duration (zero for a short run), and the
  ///   faults of one round
  static void main(String[] arguments) throws IOException {
    Thread.ofPlatform().daemon().start(FaultRun::haltWithParent);
    System.exit(new FaultRun(arguments).passes() ? 0 : 1);
  }

  /// Standard input ends when the test's JVM does, also if that is killed.
  private static void haltWithParent() {
    try {
      System.in.transferTo(OutputStream.nullOutputStream());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } finally {
      Runtime.getRuntime().halt(1);
    }
  }

  private boolean isLong() {
    return duration.isPositive();
  }

  private boolean passes() throws IOException {
    log("Seed %d, faults %s".formatted(seed, faults));
    try (cluster) {
      run();
      log("Passed");
      return true;
    } catch (AssertionError | RuntimeException e) {
      report(e);
      return false;
    }
  }

  private void run() throws IOException {
    cluster.start();
    List<Long> registers;
    try (var client = cluster.broker(0).client()) {
      registers = Workload.deploy(client);
    }
    try (var clients = new Clients(cluster, registers, history, seed)) {
      awaitRecovery();
      Instant end = history.now().plus(duration);
      do {
        var round = new ArrayList<>(faults);
        Collections.shuffle(round, random);
        for (ClusterFault fault : round) undergo(fault, random.split());
      } while (history.now().isBefore(end));
      loseZone();
      List<StoredOrder> orders = clients.finishOrders();
      require(Checker.check(history.all(), orders));
      log("Checked %d orders, and these calls: %s".formatted(orders.size(), countCalls()));
    }
    if (isLong() && !delays.isEmpty()) throw new AssertionError(String.join("\n", delays));
  }

  private void undergo(ClusterFault fault, SplittableRandom draws) throws IOException {
    int leader = cluster.awaitLeader(1 + draws.nextInt(ZonedCluster.PARTITIONS));
    int victim = isLong() && draws.nextInt(3) == 0 ? draws.nextInt(ALL.size()) : leader;
    boolean hasLatency = isLong() && draws.nextInt(3) == 0;
    long holdMs = draws.nextLong(1_500, isLong() ? 15_000 : 4_000);
    cluster.network.setLatency(hasLatency);
    ClusterFault.Injected injected = fault.inject(cluster, victim, draws);
    log(
        "%s: broker %d %s%s"
            .formatted(fault, victim, injected.description(), hasLatency ? ", with latency" : ""));
    SkepProcess.pause(holdMs);
    List<String> missing =
        Progress.fromNow(history)
            .missing(Progress.registersThrough(injected.serving()), SERVICE_DURING_FAULT);
    if (!missing.isEmpty()) noteDelay("Expected during %s: %s".formatted(fault, missing));
    require(Checker.check(history.all()));
    log("  repairing");
    injected.repair().run();
    awaitRecovery();
  }

  /// The manual allows the next broker to stop when all are healthy.
  private void awaitRecovery() {
    var progress = Progress.fromNow(history);
    cluster.awaitHealthy();
    log("  all brokers are healthy");
    progress.await(Progress.registersThrough(ALL));
    progress.await(Progress.jobs());
    progress.await(Progress.deliveries());
    log("  all gateways and workers are served");
  }

  /// The zone does not return, so the final check sees only what the other two have.
  private void loseZone() {
    cluster.network.setLatency(true);
    awaitRecovery();
    int victim = cluster.awaitLeader(1 + random.nextInt(ZonedCluster.PARTITIONS));
    Instant lost = history.now();
    cluster.loseZone(victim);
    var progress = Progress.fromNow(history);
    log("The zone of broker %d is lost for good, with 80 ms between zones".formatted(victim));
    Duration losing = Duration.between(lost, progress.since());
    Duration requests = losing.plus(progress.await(Progress.registersThrough(cluster.reachable())));
    Duration jobs = losing.plus(progress.await(Progress.jobs()));
    log(
        "  all partitions served both gateways after %d ms, and workers after %d ms"
            .formatted(requests.toMillis(), jobs.toMillis()));
    if (requests.compareTo(ZONE_FAILOVER) > 0 || jobs.compareTo(ZONE_FAILOVER) > 0)
      noteDelay("Expected work to continue within %s of a zone's loss".formatted(ZONE_FAILOVER));
    cluster.network.setLatency(false);
  }

  private void noteDelay(String message) {
    log("  %s (%s)".formatted(message, isLong() ? "fails this run" : "a short run allows this"));
    delays.add(message);
  }

  private void require(List<Violation> found) {
    violations = found;
    if (!found.isEmpty()) throw new AssertionError("Expected a history without violations");
  }

  private Map<String, Long> countCalls() {
    return history.all().stream()
        .collect(
            groupingBy(
                call ->
                    call.isAcknowledged()
                        ? "Acknowledged"
                        : call.reply().getClass().getSimpleName(),
                TreeMap::new,
                counting()));
  }

  private void report(Throwable failure) throws IOException {
    List<Call> calls = history.all();
    Files.write(directory.resolve("history.txt"), calls.stream().map(Call::toString).toList());
    // A cluster that does not recover may have broken a guarantee first.
    if (violations.isEmpty()) violations = Checker.check(calls);
    Files.write(
        directory.resolve("violations.txt"), violations.stream().map(Violation::toString).toList());
    for (int each : ALL) {
      List<String> problems =
          cluster
              .broker(each)
              .log()
              .lines()
              .filter(line -> line.matches(".*(WARN|ERROR).*"))
              .toList();
      log("The last warnings and errors of broker " + each);
      problems.stream()
          .skip(Math.max(0, problems.size() - LOG_LINES_SHOWN))
          .forEach(System.out::println);
    }
    failure.printStackTrace(System.out);
    log("Failed with %d violations".formatted(violations.size()));
    violations.stream().limit(VIOLATIONS_SHOWN).forEach(System.out::println);
  }

  private void log(String line) {
    System.out.println(history.now().truncatedTo(ChronoUnit.MILLIS) + " " + line);
  }
}
