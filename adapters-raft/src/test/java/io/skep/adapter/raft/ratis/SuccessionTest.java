package io.skep.adapter.raft.ratis;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.skep.adapter.raft.Cluster;
import io.skep.adapter.raft.RecordingReplica;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// What followers do when they are told that the leader's process has ended.
@Timeout(60)
@Tag("slow")
class SuccessionTest {
  private static final Duration SHORT = Duration.ofSeconds(1);

  /// Half of it, which counts as silence, is longer than a test may take.
  private static final Duration LONG = Duration.ofMinutes(4);

  @TempDir Path directory;
  private final ElectionTimeouts timeouts = new ElectionTimeouts();

  /// While it stands still, a follower watches its leader for as long as it takes.
  private final AtomicLong nanos = new AtomicLong();

  /// A watching follower reads the clock before each check of its leader.
  private final AtomicInteger clockReads = new AtomicInteger();

  private Cluster cluster;

  /// Afterward only a notice can cause an election.
  private void start(Duration followersTimeout) {
    cluster = new Cluster(directory, 3, 1);
    cluster.opener =
        timeouts.opener(
            () -> {
              clockReads.incrementAndGet();
              return nanos.get();
            });
    for (int nodeId = 2; nodeId >= 0; nodeId--) {
      cluster.electionTimeout = nodeId == 0 ? SHORT : followersTimeout;
      cluster.start(nodeId);
    }
    // Where the lead belongs, so that it stays there. If it stepped down, followers with a long
    // timeout would refuse their votes for that long.
    RecordingReplica.await(
        "the first broker's election", () -> cluster.broker(0).log().leader() == 0);
    timeouts.disable(0);
    RecordingReplica.await("the first broker to lead", () -> cluster.broker(0).leads(1));
    for (int nodeId = 1; nodeId < 3; nodeId++) timeouts.disable(nodeId);
    cluster.commit("before");
    for (int nodeId = 1; nodeId < 3; nodeId++) {
      var follower = cluster.broker(nodeId);
      RecordingReplica.await("the entry", () -> follower.replica().state.contains("before"));
    }
  }

  @AfterEach
  void stop() {
    nanos.addAndGet(LONG.toNanos());
    cluster.close();
  }

  @Test
  void shouldHaveTheNextInLineElectedWithoutATimeOut() throws Exception {
    // given
    start(SHORT);
    cluster.broker(0).api.running().server().close();

    // when
    tell(1, 0, 1, 2);
    tell(2, 0, 1, 2);

    // then
    RecordingReplica.await("the next in line to lead", () -> cluster.broker(1).leads(1));
    cluster.commit("after");
  }

  @Test
  void shouldFollowALeaderThatGoesOn() {
    // given
    start(LONG);
    long term = cluster.broker(0).log().progress().term();

    // when: that is wrong, or of another follower
    tell(1, 0, 1, 2);
    tell(2, 0, 1, 2);
    tell(2, 1, 0, 2);
    for (int i = 0; i < 40; i++) {
      int reads = clockReads.get();
      RecordingReplica.await("the follower to check its leader", () -> clockReads.get() > reads);
      cluster.broker(0).commit("entry " + i);
    }

    // then
    for (int nodeId = 0; nodeId < 3; nodeId++)
      assertEquals(term, cluster.broker(nodeId).log().progress().term());
  }

  private void tell(int nodeId, int vanished, Integer... present) {
    ((RatisPartitionLog) cluster.broker(nodeId).log()).vanished(vanished, List.of(present));
  }
}
