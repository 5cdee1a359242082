package io.skep.adapter.raft;

import static io.skep.adapter.raft.RecordingReplica.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.port.out.PartitionLog;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class FailingCheckpointTest {
  @TempDir Path directory;

  /// Both kinds of log run side by side, because the next attempt comes after ten seconds.
  @Test
  void shouldReportAFailingCheckpointUntilOneSucceeds() {
    try (var single = new Cluster(directory.resolve("single"), 1, 1);
        var ratis = new Cluster(directory.resolve("ratis"), 1, 1)) {
      ratis.kind = Cluster.Kind.RATIS;
      List<Cluster> clusters = List.of(single, ratis);
      for (Cluster cluster : clusters) {
        // given
        cluster.entriesBetweenSnapshots = 1;
        Cluster.Broker broker = cluster.start(0);
        assertNull(broker.log().checkpointFailure());
        broker.replica().checkpointFault = new IllegalArgumentException("no name");

        // when
        cluster.commit("first");

        // then
        await("a failure", () -> broker.log().checkpointFailure() != null);
        assertTrue(broker.log().checkpointFailure().contains("no name"));
        assertEquals(-1, broker.log().progress().snapshotIndex());
        broker.replica().checkpointFault = null;
      }

      for (Cluster cluster : clusters) {
        PartitionLog log = cluster.broker(0).log();
        await("a checkpoint", () -> log.checkpointFailure() == null);
        assertTrue(log.progress().snapshotIndex() >= 0);
      }
    }
  }
}
