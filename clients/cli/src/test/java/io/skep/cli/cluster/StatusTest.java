package io.skep.cli.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.skep.cli.FakeApi;
import io.skep.cli.FakeApi.Result;
import java.io.IOException;
import java.util.List;
import java.util.StringJoiner;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class StatusTest {
  private final FakeApi api = new FakeApi();

  StatusTest() throws IOException {}

  @AfterEach
  void stop() {
    api.close();
  }

  /// The lines below the table's headings, for brokers that each hold partitions 1 and 2.
  ///
  /// @param brokers for each broker the roles in both partitions, and its health
  private List<String> status(String... brokers) {
    var json = new StringJoiner(",");
    for (int i = 0; i < brokers.length; i++) {
      String[] words = brokers[i].split(" ", -1);
      json.add(
          """
          {"nodeId": %d, "host": "h", "port": 1, "version": "v", "partitions": [
            {"partitionId": 1, "role": "%s", "health": "%s"},
            {"partitionId": 2, "role": "%s", "health": "%s"}]}
          """
              .formatted(i, words[0], words[2], words[1], words[2]));
    }
    api.answers(
        "GET /v2/topology",
        "{\"clusterSize\": 2, \"partitionsCount\": 2, \"brokers\": [%s]}".formatted(json));
    Result result = api.type("status");
    assertEquals(0, result.code(), result::err);
    return result.out().lines().skip(2).toList();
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
        "Partitions without a leader: 1, 2. Run 'skep cluster' for details.",
        status("follower follower healthy", "follower follower healthy").getLast());
    assertEquals(
        "Partitions without a leader: 2. Run 'skep cluster' for details.",
        status("leader follower healthy", "follower follower healthy").getLast());
  }

  @Test
  void shouldNotListAStoppedReplicaAsAFollower() {
    assertEquals(
        List.of(
            "0       h:1      v        1 2",
            "1       h:1      v                        1 2",
            "Some replicas are unhealthy. Run 'skep cluster' for details."),
        status("leader leader healthy", "inactive inactive unhealthy"));
  }
}
