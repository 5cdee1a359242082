package io.skep.bootstrap.cli;

import static io.skep.bootstrap.cli.CliFixture.assertContains;
import static io.skep.bootstrap.cli.CliFixture.eventually;
import static io.skep.bootstrap.cli.CliFixture.rows;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertLinesMatch;

import java.util.List;
import java.util.StringJoiner;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/// `skep cluster status` and `skep cluster show`.
@Tag("slow")
@Tag("cli")
class StatusCommandsTest {
  @RegisterExtension final CliFixture skep = new CliFixture();

  /// Returns the lines below the headings for brokers that each hold partitions 1 and 2.
  ///
  /// @param brokers for each broker the roles in both partitions, and its health
  private List<String> status(String... brokers) {
    var json = new StringJoiner(",");
    for (int i = 0; i < brokers.length; i++) {
      String[] words = brokers[i].split(" ", -1);
      json.add(
          """
          {'nodeId': %d, 'brokerId': '%<d', 'host': 'h', 'port': 1, 'version': 'v', 'partitions': [
            {'partitionId': 1, 'role': '%s', 'health': '%s'},
            {'partitionId': 2, 'role': '%s', 'health': '%s'}]}
          """
              .formatted(i, words[0], words[2], words[1], words[2]));
    }
    skep.proxy.on(
        "GET /v2/topology",
        skep.patched("{'clusterSize': 2, 'partitionsCount': 2, 'brokers': [" + json + "]}"));
    return skep.ok("cluster status").lines().skip(2).toList();
  }

  @Test
  void shouldShowAHealthyBroker() {
    String version = skep.json("cluster status").get("gatewayVersion").asText();

    eventually(
        () ->
            assertLinesMatch(
                List.of(
                    "1 broker, 3 partitions, replication factor 1, compatible with Zeebe "
                        + version,
                    "BROKER ADDRESS VERSION LEADS FOLLOWS UNHEALTHY",
                    "0 127.0.0.1:\\d+ \\S+ 1 2 3"),
                rows(skep.ok("cluster status"))));
    eventually(
        () ->
            assertLinesMatch(
                List.of(
                    "The cluster is healthy",
                    "",
                    "BROKER HEALTH ADDRESS VERSION",
                    "0 HEALTHY 127.0.0.1:\\d+ \\S+",
                    "",
                    "PARTITION HEALTH LEADER REPLICAS HISTORY",
                    "1 HEALTHY 0 0 leader READY",
                    "2 HEALTHY 0 0 leader READY",
                    "3 HEALTHY 0 0 leader READY",
                    "",
                    "There are no backups: no store is configured"),
                rows(skep.ok("cluster show --check"))));
  }

  @Test
  void shouldShowOnlyTheTableOfAHealthyCluster() {
    assertEquals(
        List.of("0       h:1      v        1      2", "1       h:1      v        2      1"),
        status("leader follower healthy", "follower leader healthy"));
  }

  @Test
  void shouldNamePartitionsWithoutALeader() {
    assertEquals(
        "Partitions without a leader: 1, 2. Run 'skep cluster show' for details.",
        status("follower follower healthy", "follower follower healthy").getLast());
    assertEquals(
        "Partitions without a leader: 2. Run 'skep cluster show' for details.",
        status("leader follower healthy", "follower follower healthy").getLast());
  }

  @Test
  void shouldNotListAStoppedReplicaAsAFollower() {
    assertEquals(
        List.of(
            "0       h:1      v        1 2",
            "1       h:1      v                        1 2",
            "Some replicas are unhealthy. Run 'skep cluster show' for details."),
        status("leader leader healthy", "inactive inactive unhealthy"));
  }

  @Test
  void shouldShowZonesAndTheNamesOfTheirBrokers() {
    skep.proxy.on(
        "GET /v2/cluster",
        skep.patched(
            """
            {'zones': [{'name': 'a', 'numberOfReplicas': 2, 'priority': 9, 'isNeededForMajority': true},
                       {'name': 'b', 'numberOfReplicas': 1, 'priority': 5, 'isNeededForMajority': false}],
             'brokers': [{'nodeId': 0, 'brokerId': 'a_0', 'zone': 'a', 'health': 'HEALTHY', 'address': 'h:1', 'version': 'v'},
                         {'nodeId': 108000, 'brokerId': 'b_0', 'zone': 'b', 'health': 'AWAY', 'address': 'h:2', 'version': 'v'}]}
            """));

    eventually(
        () ->
            assertEquals(
                List.of(
                    "ZONE BROKERS UP REPLICAS PRIORITY IF IT FAILS",
                    "a 1 of 1 2 9 no majority",
                    "b 0 of 1 1 5 majority remains",
                    "",
                    "BROKER HEALTH ADDRESS VERSION ZONE NODE ID",
                    "a_0 HEALTHY h:1 v a 0",
                    "b_0 AWAY h:2 v b 108000",
                    "",
                    "PARTITION HEALTH LEADER REPLICAS HISTORY",
                    "1 HEALTHY a_0 a_0 leader READY"),
                rows(skep.ok("cluster show")).subList(2, 12)));
  }

  @Test
  void shouldShowWhatIsWrongWithTheClusterAndFailIfAsked() {
    skep.proxy.on(
        "GET /v2/cluster",
        skep.patched(
            """
        {'isHealthy': false,
         'brokers': [{'nodeId': 0, 'health': 'HEALTHY', 'address': 'a:1', 'version': '1', 'problems': []},
                     {'nodeId': 1, 'brokerId': '1', 'health': 'AWAY', 'address': null, 'version': null, 'problems': ['silent']}],
         'partitions': [{'partitionId': 1, 'health': 'DEGRADED', 'leader': 0, 'replicas': [
           {'nodeId': 0, 'role': 'LEADER', 'isHealthy': true,
            'history': {'state': 'READY', 'gaps': [{'from': null, 'to': '2020-03-01T12:00:00Z'}]}},
           {'nodeId': 1, 'role': 'AWAY', 'history': null}]}],
         'exporters': [{'exporterId': 'lines', 'partitionId': 1, 'state': 'EXPORTING',
                        'position': '7', 'lag': 3, 'problem': 'disk full'}],
         'backups': {'hasStore': true, 'totalItems': 21, 'items': [
           {'backupId': '21', 'state': 'FAILED', 'createdAt': null, 'sizeInBytes': 5, 'problem': 'no room',
            'clusterId': 'a', 'foreign': false}]}}
        """));

    assertEquals(
        """
        The cluster is unhealthy

        BROKER  HEALTH   ADDRESS  VERSION
        0       HEALTHY  a:1      1
        1       AWAY

        PARTITION  HEALTH    LEADER  REPLICAS          HISTORY
        1          DEGRADED  0       0 leader, 1 away  READY

        EXPORTER  PARTITION  STATE                POSITION  LAG
        lines     1          EXPORTING (failing)  7         3

        BACKUP  STATE   TAKEN  BYTES
        21      FAILED         5
        1 of 21; skep backup list shows all

        Broker 1: silent
        History of partition 1: a gap from the beginning to 2020-03-01 12:00:00 UTC
        Exporter lines on partition 1: disk full
        Backup 21: no room
        """,
        skep.ok("cluster show"));
    assertContains("the cluster is unhealthy", skep.fails("cluster show --check"));
  }
}
