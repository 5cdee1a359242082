package io.skep.adapter.raft;

import static io.skep.adapter.raft.RecordingReplica.await;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.adapter.raft.Cluster.Broker;
import io.skep.domain.engine.Rejection;
import io.skep.domain.protocol.PeerCall.AppendEntries;
import io.skep.port.out.PartitionLog;
import io.skep.port.out.Reply;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Replication of entries over the Command API, and its failures.
@Timeout(120)
@Tag("slow")
class DirectReplicationTest {
  private Cluster cluster;
  private FakeCommandApi wire;

  @BeforeEach
  void start(@TempDir Path directory) {
    cluster = new Cluster(directory, 3, 1);
    wire = cluster.commandApi;
    for (int id = 0; id < 3; id++) cluster.start(id);
    awaitDirect();
  }

  @AfterEach
  void stop() {
    cluster.close();
  }

  private void awaitDirect() {
    int before = wire.taken.get();
    await(
        "entries over the Command API",
        () -> {
          cluster.commit("entry " + cluster.committed.size());
          return wire.taken.get() > before + 10;
        });
  }

  private void awaitAllOn(Broker broker) {
    await(
        "all entries on broker " + broker.nodeId,
        () -> broker.replica().state.containsAll(cluster.committed));
  }

  @Test
  void shouldCommitEverythingWhateverIsLostOnTheWay() {
    // when
    wire.losesCall = call -> !call.entries().isEmpty();
    cluster.commit("whose calls are lost");
    wire.losesCall = _ -> false;
    awaitDirect();
    wire.losesAnswer = call -> !call.entries().isEmpty();
    cluster.commit("whose answers are lost");
    wire.losesAnswer = _ -> false;
    awaitDirect();
    cluster.commit("large".repeat(100_000));
    awaitDirect();

    // then
    for (int id = 0; id < 3; id++) awaitAllOn(cluster.broker(id));
  }

  @Test
  void shouldRefuseEntriesOfTheFormerLeaderAndThoseThatAreThere() {
    // given
    AppendEntries former = wire.last;
    int stopped = cluster.leader(1).nodeId;
    cluster.broker(stopped).stop();
    awaitDirect();
    Broker follower = cluster.broker(3 - stopped - cluster.leader(1).nodeId);
    AppendEntries last = wire.last;
    long end = last.previousIndex() + last.entries().size();

    for (AppendEntries call :
        List.of(
            former,
            last,
            new AppendEntries(last.log(), former.term(), end, end, List.of()),
            new AppendEntries(last.log() + 1, last.term(), end, end, List.of()),
            new AppendEntries(last.log(), last.term(), end, end, former.entries()),
            new AppendEntries(last.log(), last.term(), end, end, List.of(new byte[] {1, 2})))) {
      // when
      var reply = new CompletableFuture<Reply>();
      follower.log().append(call, reply::complete);

      // then
      assertInstanceOf(Rejection.class, ((Reply.Answered) reply.join()).answer());
    }
    cluster.commit("afterwards");
    awaitAllOn(follower);
  }

  @Test
  void shouldAnswerEveryConcurrentLeadershipCheck() throws Exception {
    int confirmed = 0;
    for (int i = 0; i < 30; i++) {
      cluster.commit("before " + i);
      PartitionLog log = cluster.leader(1).log();
      for (var answer : List.of(log.confirmLead(), log.confirmLead(), log.confirmLead()))
        if (answer.toCompletableFuture().get(60, TimeUnit.SECONDS)) confirmed++;
    }
    // Leadership may move once, to the preferred broker.
    assertTrue(confirmed > 75, "confirmed: " + confirmed);
  }
}
