package io.skep.adapter.http;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.Seeds;
import io.skep.domain.cluster.layout.Zones;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class ZonePagesTest {
  private static final String ZONES =
      "{'config': {'scheme': 'ZONE_AWARE', 'zones': ["
          + "{'name': 'a', 'numberOfReplicas': 1, 'priority': 3},"
          + "{'name': 'b', 'numberOfReplicas': 1, 'priority': 2},"
          + "{'name': 'c', 'numberOfReplicas': 1, 'priority': 1}]}}";

  private final MonitoringFixture server = new MonitoringFixture();

  @AfterEach
  void stop() {
    server.close();
  }

  /// Sends a request such as `PUT /zones`. JSON has single quotes in both directions.
  private String send(int status, String call, String body) throws Exception {
    String[] parts = (call + " ").split(" ", -1);
    var response = server.send(parts[0], "/actuator/cluster" + parts[1], body.replace('\'', '"'));
    assertEquals(status, response.statusCode(), call + " " + body + ": " + response.body());
    return response.body().replace('"', '\'');
  }

  private String change(String call, String body) throws Exception {
    String plan = send(202, call, body);
    server.plan.layout = server.plan.layout.expected();
    return plan;
  }

  private void adopt() throws Exception {
    change("PUT /partitioning", ZONES);
    for (String zone : List.of("a", "b", "c")) change("PUT /zones", "{'zone': '" + zone + "'}");
  }

  private List<String> brokers() {
    var layout = server.plan.layout;
    return layout.brokers().stream().map(Zones.of(layout)::brokerId).toList();
  }

  private static void assertContains(String expected, String text) {
    assertTrue(text.contains(expected), text);
  }

  @Test
  void shouldShowZonesAndThenTheNamesOfBrokers() throws Exception {
    change("PUT /partitioning", ZONES);
    change("PUT /zones", "{'zone': 'b'}");

    String page = send(200, "GET", "");

    assertContains("{'id':0,'nodeId':0,'zone':'a',", page);
    assertContains("{'id':'b_0','nodeId':1,'zone':'b',", page);
    assertContains(
        "'partitioning':{'scheme':'ZONE_AWARE','zones':[{'name':'a','numberOfReplicas':1,'priority':3},",
        page);
  }

  @Test
  void shouldOnlyPlanInADryRun() throws Exception {
    String plan = send(202, "PUT /partitioning?dryRun=true", ZONES);

    assertContains("PARTITION_JOIN", plan);
    assertEquals(List.of(), server.plan.layout.zones());
  }

  @Test
  void shouldAddAndRemoveZonesAndTheirBrokers() throws Exception {
    adopt();

    assertContains(
        "{'operation':'BROKER_ADD','brokerId':'d_0'}",
        change("POST /zones/d", "{'numberOfReplicas': 1, 'priority': 0, 'numberOfBrokers': 2}"));
    change("POST /zones/e", "{'numberOfReplicas': 1, 'priority': 0, 'brokers': ['e_4', 7]}");
    change("PATCH", "{'brokers': {'add': ['a_1'], 'remove': ['a_0']}}");
    change("DELETE /brokers/d_1", "");
    assertContains(
        "holds 1 of the 2",
        change("DELETE /zones/c", "")
            + change("DELETE /zones/e", "")
            + change("DELETE /zones/b", ""));

    assertEquals(List.of("a_1", "d_0"), brokers());
  }

  @Test
  void shouldChangePrioritiesAndReturnToRoundRobin() throws Exception {
    adopt();

    change("PUT /partitioning", "{'zonePriorities': ['c', 'b', 'a']}");
    assertEquals(3, Zones.of(server.plan.layout).named("c").priority());

    change("PUT /partitioning", "{'config': {'scheme': 'ROUND_ROBIN'}}");
    assertEquals(List.of("0", "1", "2"), brokers());
  }

  @Test
  void shouldShowAChangeByItsId() throws Exception {
    send(404, "GET /changes/2", "");
    send(202, "PUT /partitioning", ZONES);
    assertContains("{'id':2,'status':'IN_PROGRESS',", send(200, "GET /changes/2", ""));

    server.plan.layout = server.plan.layout.expected();

    String completed = send(200, "GET /changes/2", "");
    assertContains("'status':'COMPLETED',", completed);
    assertContains("'pending':[]", completed);
    assertContains("which is 2, but got 1", send(404, "GET /changes/1", ""));
    send(400, "GET /changes/x", "");
    send(200, "POST /purge", "");
    assertContains("{'id':1,'status':'COMPLETED'", send(200, "GET /changes/1", ""));
  }

  @Test
  void shouldChangeNothingIfARequestIsNotUnderstood() throws Exception {
    for (String body :
        List.of(
            "",
            "{}",
            "{'config': {}}",
            "{'config': {'scheme': 'FIXED'}}",
            "{'config': {'scheme': 'ZONE_AWARE', 'zones': {'name': 'a'}}}",
            "{'config': {'scheme': 'ZONE_AWARE', 'zones': ['a']}}",
            "{'zonePriorities': []}",
            "{'zonePriorities': [1]}",
            ZONES.replace("ZONE_AWARE", "ROUND_ROBIN"),
            ZONES.replace("{'config'", "{'zonePriorities': ['a'], 'config'"),
            ZONES.replace("'priority': 3", "'priority': -3"),
            ZONES.replace(", 'priority': 3", ""),
            ZONES.replace("'name': 'a'", "'name': '<a>'")))
      assertContains("Expected", send(400, "PUT /partitioning", body));
    for (String brokers :
        List.of(
            "",
            ", 'numberOfBrokers': 0",
            ", 'numberOfBrokers': 999999999",
            ", 'brokers': ['d']",
            ", 'numberOfBrokers': 1, 'brokers': ['d_0']"))
      send(400, "POST /zones/d", "{'numberOfReplicas': 1, 'priority': 1" + brokers + "}");
    for (String query : List.of("force=true", "replicationFactor=3", "dryRun=1"))
      send(400, "PUT /partitioning?" + query, ZONES);
    send(400, "PUT /zones", "{'zone': 1}");
    send(405, "GET /zones/a", "");
    assertNull(server.plan.layout.change());
  }

  @Test
  void shouldReadOrExplainWhateverComes() {
    Seeds.of(
        2_000,
        random -> {
          byte[] body = ZONES.replace('\'', '"').getBytes(UTF_8);
          body[random.nextInt(body.length)] = (byte) random.nextInt(256);
          try {
            assertNotNull(ZoneRequests.ofPartitioning(body));
          } catch (IllegalArgumentException e) {
            assertTrue(e.getMessage().startsWith("Expected"), e.getMessage());
          }
        });
  }
}
