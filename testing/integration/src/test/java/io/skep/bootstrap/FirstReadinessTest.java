package io.skep.bootstrap;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.harness.ClusterSpec;
import io.skep.port.in.NodeStatus.PartitionReport;
import java.nio.file.Path;
import java.util.Base64;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
@Tag("startup")
class FirstReadinessTest {
  @TempDir Path directory;

  @Test
  void shouldBeReadyOnlyAfterASlowSnapshotHasArrived() {
    var spec =
        ClusterSpec.in(directory)
            .brokers(3)
            .partitions(1)
            .with(
                "zeebe.broker.network.maxMessageSize=512KB",
                "zeebe.broker.data.logSegmentSize=1MB",
                "skep.broker.data.logBetweenSnapshots=1MB",
                "skep.broker.data.logEntriesKept=0",
                "skep.broker.data.maxTransferPerSecond=1MB");
    try (var cluster = new BackedUpCluster(spec, directory.resolve("store"))) {
      // given
      cluster.deploy();
      cluster.brokers.stop(2);
      var random = new SplittableRandom(1);
      for (int i = 0; i < 30; i++) {
        var bytes = new byte[100_000];
        random.nextBytes(bytes);
        cluster.send(
            "POST /v2/process-instances",
            "{'processDefinitionId':'order','variables':{'order':'%d','scan':'%s'}}"
                .formatted(i, Base64.getEncoder().encodeToString(bytes)));
      }
      BackedUpCluster.PATIENTLY.until(
          "snapshots",
          () -> replica(cluster, 0).snapshotIndex() > 0 && replica(cluster, 1).snapshotIndex() > 0);
      long committed = replica(cluster, 0).committedIndex();

      // when
      cluster.brokers.start(2);

      // then
      PartitionReport ready = replica(cluster, 2);
      assertTrue(
          ready.appliedIndex() >= committed, () -> committed + " is committed, but: " + ready);
    }
  }

  private static PartitionReport replica(BackedUpCluster cluster, int nodeId) {
    return cluster.brokers.component(nodeId).status().partitions().getFirst();
  }
}
