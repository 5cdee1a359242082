package io.skep.adapter.http;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.Seeds;
import io.skep.domain.cluster.PartitionDistribution;
import io.skep.domain.cluster.layout.ChangePlan;
import io.skep.domain.cluster.layout.ChangeRequest;
import io.skep.domain.cluster.layout.ClusterLayout;
import io.skep.domain.cluster.layout.StepLimits;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class ClusterPagesTest {
  private static final String PATCH =
      "{\"brokers\":{\"add\":[3],\"remove\":[0]},\"partitions\":{\"count\":4,\"replicationFactor\":3}}";

  private final MonitoringFixture server = new MonitoringFixture();

  @AfterEach
  void stop() {
    server.close();
  }

  @Test
  void shouldNotShowTheConfiguredLayoutWhileTheBrokerIsStarting() throws Exception {
    server.plan.isLoaded = false;
    var early = server.send("GET", "/actuator/cluster", "");
    assertEquals(503, early.statusCode());
    assertTrue(early.body().contains("still starting"), early.body());

    server.plan.isLoaded = true;
    assertEquals(200, server.send("GET", "/actuator/cluster", "").statusCode());
  }

  @Test
  void shouldPlanWithoutChanging() throws Exception {
    var plan = server.send("POST", "/actuator/cluster/brokers?dryRun=true", "[0, 1, 2, 3]");

    assertEquals(202, plan.statusCode());
    assertTrue(
        plan.body().contains("\"plannedChanges\":[{\"operation\":\"BROKER_ADD\",\"brokerId\":3}"),
        plan.body());
    assertNull(server.plan.layout.change());
  }

  @Test
  void shouldShowAChangeUntilItIsCancelled() throws Exception {
    // given
    assertEquals(202, server.send("PATCH", "/actuator/cluster", PATCH).statusCode());
    assertEquals(List.of(1, 2, 3), server.plan.layout.expected().brokers());
    server.plan.waitingFor = "broker 3 to start";

    // when
    String pending = server.send("GET", "/actuator/cluster").body();
    String cancelled = server.send("DELETE", "/actuator/cluster/changes/2").body();

    // then
    assertTrue(pending.contains("\"pendingChange\":{\"id\":2,\"status\":\"IN_PROGRESS\""), pending);
    assertTrue(pending.contains("\"waitingFor\":\"broker 3 to start\""), pending);
    assertTrue(cancelled.contains("\"lastChange\":{\"id\":2,\"status\":\"CANCELLED\""), cancelled);
  }

  @Test
  void shouldShowEveryRunningStep() throws Exception {
    var from = ClusterLayout.first(3, PartitionDistribution.roundRobin(3, 3, 2));
    var request = new ChangeRequest(null, List.of(), List.of(), null, 3);
    server.plan.layout =
        from.begin(ChangePlan.steps(from, request), 0).advance(List.of(), 0, StepLimits.DEFAULT, 0);

    String page = server.send("GET", "/actuator/cluster").body();

    assertTrue(page.contains("\"running\":3"), page);
    assertEquals(3, page.split("JOINING", -1).length - 1, page);
  }

  @Test
  void shouldRemoveOneBroker() throws Exception {
    server.send("DELETE", "/actuator/cluster/brokers/1?replicationFactor=1");

    assertEquals(List.of(0, 2), server.plan.layout.expected().brokers());
    assertEquals(1, server.plan.layout.expected().replicationFactor());
  }

  @Test
  void shouldChangeNothingIfAWordIsNotUnderstood() throws Exception {
    for (String query :
        List.of("dryrun=true", "dryRun=yes", "dryRun", "force=yes", "replicationFactor=-1"))
      assertEquals(
          400, server.send("PATCH", "/actuator/cluster?" + query, PATCH).statusCode(), query);
    for (String body :
        List.of(
            "",
            "[]",
            "{\"broker\":{}}",
            "{\"brokers\":[3]}",
            "{\"brokers\":{\"add\":[3],\"remove\":[3]}}"))
      assertEquals(400, server.send("PATCH", "/actuator/cluster", body).statusCode(), body);
    assertEquals(405, server.send("GET", "/actuator/cluster/brokers/1").statusCode());
    assertNull(server.plan.layout.change());
  }

  @Test
  void shouldRefuseMembersAfterTheClosingBrace() throws Exception {
    String body = "{\"brokers\":{\"add\":[3]}},\"partitions\":{\"count\":4}}";

    var refused = server.send("PATCH", "/actuator/cluster", body);

    assertEquals(400, refused.statusCode());
    assertTrue(refused.body().contains("no members after the closing brace"), refused.body());
    assertNull(server.plan.layout.change());
    assertEquals(202, server.send("PATCH", "/actuator/cluster", PATCH + "}\r\n").statusCode());
  }

  @Test
  @Tag("slow")
  void shouldReadOrExplainWhateverComes() {
    var random = new SplittableRandom(Seeds.first());
    var requests = new ChangeRequests("/");
    for (int i = 0; i < 5_000; i++) {
      byte[] body = PATCH.getBytes(UTF_8);
      body[random.nextInt(body.length)] = (byte) random.nextInt(256);
      try {
        assertTrue(requests.ofPatch(body).partitionCount() >= 0);
      } catch (IllegalArgumentException e) {
        assertTrue(e.getMessage().startsWith("Expected"), e.getMessage());
      }
    }
  }

  @Test
  void shouldShowAPurgeAsTheLastChangeUnlessOneIsPending() throws Exception {
    // when
    server.send("POST", "/actuator/cluster/purge");
    String purged = server.send("GET", "/actuator/cluster").body();
    server.send("PATCH", "/actuator/cluster", PATCH);
    String pending = server.send("GET", "/actuator/cluster").body();

    // then
    assertTrue(purged.contains("\"lastChange\":{\"id\":1,\"status\":\"COMPLETED\""), purged);
    assertTrue(pending.contains("pendingChange") && !pending.contains("lastChange"), pending);
  }
}
