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
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// A cluster of the previous release keeps working, and keeps its data, while its brokers are
/// upgraded one at a time, and while one of them is downgraded again. `.ci/former` builds such a
/// version, and `-Dskep.former` takes the directories of these builds, separated by commas.
@Tag("slow")
@Tag("releases")
@EnabledIfSystemProperty(named = "skep.former", matches = ".+")
class RollingUpgradeIT {
  private static final String READMIT = "SKEP_BROKER_DATA_READMIT";
  private static final String CONTROLLED_CLOCK = "ZEEBE_CLOCK_CONTROLLED";
  private static final Duration PATIENCE = Duration.ofSeconds(60);

  @TempDir Path directory;

  static Stream<Path> formerVersions() {
    return Stream.of(System.getProperty("skep.former", "").split(",")).map(Path::of);
  }

  @ParameterizedTest
  @MethodSource("formerVersions")
  void shouldKeepWorkingWhileBrokersAreUpgraded(Path formerHome) throws Exception {
    // given
    var former = SkepBuild.in(formerHome);
    boolean hasNewLogic = SkepBuild.in(SkepProcess.home()).logicVersion() > former.logicVersion();
    try (var cluster = clusterOf(former).startLastBrokerLate();
        var client = cluster.client();
        var load = new Load(cluster.client()).withLetters()) {
      var stored = StoredData.create(cluster);
      awaitMore(load.start(), cluster);
      stored.expectDuringUpgrade(client);

      // when
      for (SkepProcess broker : cluster.brokers) {
        upgrade(broker);
        awaitMore(load, cluster);

        // then
        if (broker != cluster.brokers.getLast()) {
          // Only a new logic version makes deployments wait for the last broker.
          if (hasNewLogic) assertWaitsForUpgrade(client, cluster);
          else awaitDeployment(client, cluster, "early", Load::isOutage);
        }
        stored.expectDuringUpgrade(client);
        if (broker == cluster.brokers.get(1))
          stepBackAndForth(broker, former, cluster, client, load, stored);
      }
      awaitDeployment(client, cluster, "late", _ -> true);
      stored.expectAfterUpgrade();
      load.check();
      // It advances the clock, which would end the load's job timeouts and buffered messages.
      stored.finishLastingInstances();
    }
  }

  /// The first gateway is already upgraded. A second one stays on the former version, the brokers
  /// take snapshots, and the test can advance the clock.
  private ProxiedCluster clusterOf(SkepBuild former) {
    var cluster =
        new ProxiedCluster(directory).withGateway(0).with(broker -> broker.of(former.home()));
    cluster.withGateway(1).with(LogCompaction::configure);
    cluster.gateways.getLast().of(former.home());
    cluster.with(broker -> broker.with(CONTROLLED_CLOCK, true));
    cluster.gateways.getFirst().with(CONTROLLED_CLOCK, true);
    return cluster;
  }

  /// The data that the former version has stored.
  private record StoredData(
      ProxiedCluster cluster,
      EndedInstances ended,
      DataOfRelease05 of05,
      LastingInstances lasting) {
    static StoredData create(ProxiedCluster cluster) {
      SkepProcess gateway = cluster.gateways.getLast();
      try (var client = gateway.client()) {
        var ended = EndedInstances.create(client);

        // One part is only in the former version's snapshots, and the other only in its log.
        var of05 = DataOfRelease05.create(client, rest(gateway));
        var lasting = new LastingInstances(client, rest(gateway));
        var of06 = DataOfRelease06.create(rest(gateway));
        LogCompaction.dropCurrentLogs(cluster, rest(gateway));
        of05.change(rest(gateway));
        of06.change(rest(gateway));
        return new StoredData(cluster, ended, of05, lasting);
      }
    }

    void expectDuringUpgrade(ZeebeClient client) {
      // Each broker leads a partition, so the one that has just started answers too.
      cluster.awaitRest(client);
      for (SkepProcess gateway : cluster.gateways) {
        ended.expect(rest(gateway));
        of05.expect(rest(gateway));
        lasting.expectWaiting(rest(gateway));
        DataOfRelease06.expectWaiting(rest(gateway));
      }
      lasting.expectNewQueries(rest(cluster.gateways.getFirst()));
    }

    void expectAfterUpgrade() {
      RestApi api = rest(cluster.gateways.getFirst());
      ended.expect(api);
      of05.expect(api);
      of05.expectShare(api);
      of05.expectChangeable(api);
      DataOfRelease06.expectEndAfterResuming(api);
    }

    void finishLastingInstances() {

      RestApi api = rest(cluster.gateways.getFirst());
      lasting.expectWaiting(api);
      lasting.expectSameOutcome(api);
    }
  }

  private static RestApi rest(SkepProcess gateway) {
    return new RestApi(gateway.ports.rest());
  }

  private static void upgrade(SkepProcess broker) {
    assertEquals(0, broker.terminate(), broker::log);
    broker.of(SkepProcess.home()).start();
  }

  /// As `docs/operate/upgrading.md` says. The broker gets its partitions from leaders of both
  /// versions: as snapshots that these leaders have written.
  private static void stepBackAndForth(
      SkepProcess broker,
      SkepBuild former,
      ProxiedCluster cluster,
      ZeebeClient client,
      Load load,
      StoredData stored)
      throws IOException {
    LogCompaction.dropCurrentLogs(cluster, rest(cluster.gateways.getFirst()));
    assertEquals(0, broker.terminate(), broker::log);
    Files.move(broker.directory.resolve("data"), broker.directory.resolve("upgraded-data"));
    broker.of(former.home()).with(READMIT, true).start().without(READMIT);
    // It leads again as soon as it has caught up.
    cluster.awaitRest(client);
    awaitMore(load, cluster);
    stored.expectDuringUpgrade(client);

    upgrade(broker);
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

  private static void awaitDeployment(
      ZeebeClient client,
      ProxiedCluster cluster,
      String processId,
      Predicate<ClientStatusException> isTemporary) {
    try {
      Await.within(PATIENCE)
          .every(200)
          .retry(
              () -> Models.deploy(client, Models.oneTask(processId, processId)),
              e -> e instanceof ClientStatusException failure && isTemporary.test(failure));
    } catch (ClientStatusException e) {
      throw new AssertionError(cluster.logs(), e);
    }
  }
}
