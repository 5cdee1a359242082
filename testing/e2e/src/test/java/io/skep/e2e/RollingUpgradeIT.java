package io.skep.e2e;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.camunda.zeebe.client.ZeebeClient;
import io.camunda.zeebe.client.api.command.ClientStatusException;
import io.grpc.Status;
import io.skep.harness.Await;
import io.skep.harness.SkepProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// A cluster of a former version keeps working while its brokers are upgraded one at a time, and
/// while one of them is downgraded again. `.ci/former` builds such a version, and `-Dskep.former`
/// takes the directories of these builds, separated by commas.
@Tag("slow")
@Tag("releases")
@EnabledIfSystemProperty(named = "skep.former", matches = ".+")
class RollingUpgradeIT {
  private static final String READMIT = "SKEP_BROKER_DATA_READMIT";
  private static final Duration PATIENCE = Duration.ofSeconds(60);

  @TempDir Path directory;

  static Stream<Path> formerVersions() {
    return Stream.of(System.getProperty("skep.former", "").split(",")).map(Path::of);
  }

  @ParameterizedTest
  @MethodSource("formerVersions")
  void shouldKeepWorkingWhileBrokersAreUpgraded(Path former) throws Exception {
    // given
    try (var cluster =
            new ProxiedCluster(directory)
                .withGateway(0)
                .with(broker -> broker.of(former))
                .startLastBrokerLate();
        var client = cluster.client();
        var load = new Load(cluster.client()).withLetters().start()) {
      awaitMore(load, cluster);

      // when
      for (SkepProcess broker : cluster.brokers) {
        assertEquals(0, broker.terminate(), broker::log);
        broker.of(SkepProcess.home()).start();
        awaitMore(load, cluster);

        // then
        if (broker != cluster.brokers.getLast()) assertWaitsForUpgrade(client, cluster);
        if (broker == cluster.brokers.get(1))
          stepBackAndForth(broker, former, cluster, client, load);
      }
      awaitDeployment(client, cluster);
      load.check();
    }
  }

  /// As `docs/operate/upgrading.md` says. The broker gets its partitions from leaders of both
  /// versions.
  private static void stepBackAndForth(
      SkepProcess broker, Path former, ProxiedCluster cluster, ZeebeClient client, Load load)
      throws IOException {
    assertEquals(0, broker.terminate(), broker::log);
    Files.move(broker.directory.resolve("data"), broker.directory.resolve("upgraded-data"));
    broker.of(former).with(READMIT, true).start().without(READMIT);
    // It leads again as soon as it has caught up.
    cluster.awaitRest(client);
    awaitMore(load, cluster);

    assertEquals(0, broker.terminate(), broker::log);
    broker.of(SkepProcess.home()).start();
    awaitMore(load, cluster);
  }

  /// More than what can have been on its way.
  private static void awaitMore(Load load, ProxiedCluster cluster) {
    int before = load.createdCount();
    Await.within(PATIENCE)
        .every(50)
        .until(
            () -> load.createdCount() >= before + 50,
            () -> "nothing is created\n" + cluster.logs());
  }

  /// Some leader may still be a former version, which takes what it knows.
  private static void assertWaitsForUpgrade(ZeebeClient client, ProxiedCluster cluster) {
    Await.within(PATIENCE)
        .every(500)
        .until(
            () -> {
              try {
                Models.deploy(client, Models.oneTask("early", "early"));
                return false;
              } catch (ClientStatusException e) {
                if (Load.isOutage(e)) return false;
                assertEquals(Status.Code.FAILED_PRECONDITION, e.getStatusCode(), e.getMessage());
                assertTrue(e.getMessage().contains("upgrade"), e.getMessage());
                return true;
              }
            },
            () -> "Expected a deployment to be refused until all are upgraded\n" + cluster.logs());
  }

  private static void awaitDeployment(ZeebeClient client, ProxiedCluster cluster) {
    try {
      Await.within(PATIENCE)
          .every(200)
          .retry(
              () -> Models.deploy(client, Models.oneTask("late", "late")),
              e -> e instanceof ClientStatusException);
    } catch (ClientStatusException e) {
      throw new AssertionError(cluster.logs(), e);
    }
  }
}
