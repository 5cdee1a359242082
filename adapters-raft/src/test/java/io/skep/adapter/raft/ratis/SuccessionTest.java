package io.skep.adapter.raft.ratis;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.skep.adapter.raft.Cluster;
import io.skep.adapter.raft.RecordingReplica;
import io.skep.harness.Await;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// What followers do when they are told that the leader's process has ended.
@Timeout(60)
@Tag("slow")
class SuccessionTest {
  /// So long that it can be told apart from what happens without it. Leaders speak twice in it.
  private static final Duration ELECTION_TIMEOUT = Duration.ofSeconds(2);

  @TempDir Path directory;
  private Cluster cluster;

  @BeforeEach
  void start() {
    cluster = new Cluster(directory, 3, 1);
    cluster.electionTimeout = ELECTION_TIMEOUT;
    for (int i = 0; i < 3; i++) cluster.start(i);
    // Where the lead belongs, so that it stays there.
    RecordingReplica.await("the first broker to lead", () -> cluster.broker(0).leads(1));
    cluster.commit("before");
  }

  @AfterEach
  void stop() {
    cluster.close();
  }

  @Test
  void shouldHaveTheNextInLineElectedWithoutATimeOut() throws Exception {
    // given: followers that are up to date, and whose election timeouts cannot expire
    for (int nodeId = 1; nodeId < 3; nodeId++) {
      var follower = cluster.broker(nodeId);
      RecordingReplica.await("the entry", () -> follower.replica().state.contains("before"));
      ElectionTimeouts.disable(follower);
    }
    cluster.broker(0).api.running().server().close();

    // when, then: a follower heeds the notice for one election timeout, which a stall can use up
    RecordingReplica.await(
        "the next in line to lead",
        () -> {
          tell(1, 0, 1, 2);
          tell(2, 0, 1, 2);
          return Await.within(ELECTION_TIMEOUT).isMet(() -> cluster.broker(1).leads(1));
        });
    cluster.commit("after");
  }

  @Test
  void shouldFollowALeaderThatGoesOn() throws InterruptedException {
    // given
    long term = cluster.broker(0).log().progress().term();

    // when: that is wrong, or of another follower
    tell(1, 0, 1, 2);
    tell(2, 0, 1, 2);
    tell(2, 1, 0, 2);
    for (int i = 0; i < 40; i++) {
      long sinceNanos = System.nanoTime();
      Thread.sleep(50);
      var outcome = cluster.broker(0).propose("entry " + i);
      RecordingReplica.await("the entry to end", outcome::hasEnded);
      // Followers are right to replace a leader that really is silent for half of the timeout.
      assumeTrue(
          System.nanoTime() - sinceNanos < ELECTION_TIMEOUT.toNanos() / 2,
          "The leader was stalled");
      assertEquals(1, outcome.committed.get());
    }

    // then
    assertEquals(term, cluster.broker(0).log().progress().term());
  }

  private void tell(int nodeId, int vanished, Integer... present) {
    ((RatisPartitionLog) cluster.broker(nodeId).log()).vanished(vanished, List.of(present));
  }
}
