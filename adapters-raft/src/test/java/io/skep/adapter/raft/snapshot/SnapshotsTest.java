package io.skep.adapter.raft.snapshot;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.adapter.raft.Cluster;
import io.skep.adapter.raft.RecordingReplica;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SnapshotsTest {
  private static final long MINUTE = Duration.ofMinutes(1).toNanos();

  @TempDir Path directory;
  private final RecordingReplica replica = new RecordingReplica();

  private Snapshots snapshots(long restNanos) {
    try (var cluster = new Cluster(directory, 1, 1)) {
      return new Snapshots(null, Runnable::run, replica, 1, cluster.settings(0), restNanos);
    }
  }

  @Test
  void shouldTakeWhatTheReplicaWantsAtOnceIfThereIsNoRest() {
    // given
    var snapshots = snapshots(0);
    replica.wantsCheckpoint = true;
    boolean before = snapshots.isDue(System.nanoTime());

    // when
    snapshots.applied(10);

    // then
    assertFalse(before, "nothing was applied");
    assertTrue(snapshots.isDue(System.nanoTime()));
  }

  @Test
  void shouldRestBetweenThoseThatOnlyTheReplicaWants() {
    // given
    var snapshots = snapshots(MINUTE);
    replica.wantsCheckpoint = true;

    // when
    snapshots.applied(10);

    // then
    long now = System.nanoTime();
    assertFalse(snapshots.isDue(now));
    assertTrue(snapshots.isDue(now + MINUTE));

    // and
    replica.wantsCheckpoint = false;
    assertFalse(snapshots.isDue(now + MINUTE));
  }
}
