package io.skep.e2e;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.camunda.zeebe.client.api.command.ClientStatusException;
import io.grpc.Status;
import io.skep.harness.Await;
import io.skep.harness.SkepProcess;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The steps of `docs/secure/security.md`. With `-Dskep.withoutSecret=DIRECTORY` the cluster begins
/// as that build, which may be one that knows no secrets.
@Tag("slow")
@Tag("cluster")
class MemberSecretIT {
  private static final String FIRST = "the secret of last year";
  private static final String SECOND = "the secret of this year";
  private static final String SECRET = "SKEP_CLUSTER_SECRET";
  private static final String AUTHENTICATION = "SKEP_CLUSTER_AUTHENTICATION";
  private static final String REFUSED = "No connection with";

  @TempDir Path directory;

  @Test
  void shouldTurnTheSecretOnAndChangeItMemberByMember() throws Exception {
    // given
    Path build = Path.of(System.getProperty("skep.withoutSecret", SkepProcess.home().toString()));
    Path users = Files.writeString(directory.resolve("users"), "");
    Path secrets = Files.writeString(directory.resolve("secrets"), SECOND + "\n" + FIRST + "\n");
    var cluster = new ProxiedCluster(directory).withGateway(0);
    cluster.with(broker -> broker.of(build).with("SKEP_ACCESS_USERS", users));
    cluster.gateways.getFirst().of(build);
    // The test's client has no password. Earlier releases neither know this key nor need it.
    if (build.equals(SkepProcess.home()))
      cluster.gateways.getFirst().with("SKEP_CLUSTER_GUARDS_ALLOWMISSING", "authentication");
    try (cluster) {
      try (var client = cluster.start().client()) {
        await(
            () -> works(() -> Models.deploy(client, Models.oneTask("any", "any"))),
            cluster.gateways.getFirst());
      }

      // when
      restartEach(
          cluster,
          member ->
              member.of(SkepProcess.home()).with(SECRET, FIRST).with(AUTHENTICATION, "optional"));
      restartEach(
          cluster,
          member ->
              member
                  .without(AUTHENTICATION)
                  .without(SECRET)
                  .with("SKEP_CLUSTER_SECRETFILE", secrets));
      Files.writeString(secrets, SECOND);
      restartEach(cluster, _ -> {});

      // then
      String logs = cluster.logs();
      assertTrue(logs.contains("without proof of the cluster's secret"), logs);
      assertFalse(logs.contains(REFUSED) || logs.contains(FIRST) || logs.contains(SECOND), logs);
      assertKeepsOut(cluster.brokers.getFirst());
    }
  }

  private void assertKeepsOut(SkepProcess broker) {
    try (var without = SkepProcess.gateway(directory.resolve("without"), broker).launch();
        var outdated =
            SkepProcess.gateway(directory.resolve("outdated"), broker)
                .with(SECRET, FIRST)
                .launch()) {
      for (SkepProcess gateway : List.of(without, outdated)) {
        await(
            () -> gateway.log().contains(REFUSED) && gateway.log().contains("is up after"),
            gateway);
        assertEquals(503, gateway.page("/ready").statusCode());
        assertFalse(gateway.log().contains("ALIVE"), gateway::log);
      }
      await(
          () ->
              broker.log().contains("has not proved")
                  && broker.log().contains("a different secret"),
          broker);
    }
  }

  private static void restartEach(ProxiedCluster cluster, Consumer<SkepProcess> change) {
    var members = new ArrayList<>(cluster.brokers);
    members.addAll(1, cluster.gateways);
    for (SkepProcess member : members) {
      assertEquals(0, member.terminate(), member::log);
      // The two brokers that are left have to agree, whichever of them has been changed.
      if (cluster.brokers.contains(member)) assertServes(cluster);
      change.accept(member);
      member.start();
    }
    assertServes(cluster);
  }

  private static void assertServes(ProxiedCluster cluster) {
    try (var client = cluster.client()) {
      await(() -> works(() -> Models.create(client, "any")), cluster.gateways.getFirst());
    }
  }

  private static boolean works(LongSupplier call) {
    try {
      return call.getAsLong() > 0;
    } catch (ClientStatusException e) {
      // A deployment takes a moment to reach all partitions.
      if (Load.isOutage(e) || e.getStatusCode() == Status.Code.NOT_FOUND) return false;
      throw e;
    }
  }

  private static void await(BooleanSupplier condition, SkepProcess process) {
    Await.within(Duration.ofMinutes(2)).every(50).until(condition::getAsBoolean, process::log);
  }
}
