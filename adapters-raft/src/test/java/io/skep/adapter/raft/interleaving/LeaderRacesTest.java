package io.skep.adapter.raft.interleaving;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.adapter.raft.Cluster;
import io.skep.adapter.raft.Cluster.Broker;
import io.skep.adapter.raft.RecordingReplica;
import io.skep.adapter.raft.ratis.ElectionTimeouts;
import io.skep.adapter.raft.storage.RaftNames;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionRequestProto;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.storage.RaftStorageMetadata;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/// Real candidates and leaders, whose threads the test holds.
@Tag("slow")
@Isolated("hooks act on all brokers in the JVM")
class LeaderRacesTest {
  private static final String BEFORE_TRANSFER = "RaftServerImpl.transferLeadershipAsync:\\d+>lock";

  /// For a failure to reach the sender. On a slower machine, the transfer times out instead.
  private static final long FAILURE_MS = 200;

  @AutoClose private static final Hooks HOOKS = new Hooks();

  @TempDir Path directory;
  private final ElectionTimeouts timeouts = new ElectionTimeouts();
  private Cluster cluster;
  private volatile Breakpoint breakpoint = new Breakpoint(_ -> false);

  @BeforeEach
  void create() {
    cluster = new Cluster(directory, 3, 1);
    cluster.opener = timeouts.opener(System::nanoTime);
    HOOKS.atBoundary(boundary -> breakpoint.accept(boundary));
  }

  @AfterEach
  void close() {
    HOOKS.atMessage(_ -> {});
    breakpoint.close();
    cluster.close();
  }

  private static boolean isOnThread(String name) {
    return Thread.currentThread().getName().matches(name);
  }

  /// Returns broker 0, which leads until the test ends that.
  private Broker startWithStableLeader() {
    IntStream.range(0, 3).parallel().forEach(cluster::start);
    RecordingReplica.await("broker 0 to lead", () -> cluster.broker(0).leads(1));
    IntStream.range(0, 3).forEach(timeouts::disable);
    RecordingReplica.await("broker 0 to lead", () -> cluster.broker(0).leads(1));
    cluster.commit("first");
    return cluster.broker(0);
  }

  @Test
  void shouldNotOverwriteAStoredVoteWithItsOwnEarlierOne() {
    // given: only broker 0 passes a pre-vote, and it is about to store its vote for itself
    HOOKS.atMessage(
        message -> {
          if (message instanceof RequestVoteRequestProto vote
              && RaftNames.nodeId(vote.getServerRequest().getRequestorId()) == 1)
            throw new IllegalStateException("lost");
        });
    breakpoint = new Breakpoint(at -> at.endsWith(">persist") && isOnThread("0@.*Election.*"));
    timeouts.disable(0);
    Broker candidate = cluster.start(0);
    cluster.start(1);
    breakpoint.awaitThread();

    try (var peer = new ScriptedPeer(candidate)) {
      // when
      var vote = peer.askForVote(2, 100, TermIndex.valueOf(99, 0));
      breakpoint.awaitAnswerOrWait(vote);
      breakpoint.close();

      // then
      assertTrue(vote.join().getServerReply().getSuccess());
      assertEquals(
          RaftStorageMetadata.valueOf(100, RaftNames.peer(2)), RatisAccess.storedVote(candidate));
    }
  }

  @Test
  void shouldNotTakeRefusalsForAConfirmationOfItsLeadership() {
    // given: both followers are in a later term, and the leader's step-down is delayed
    Broker leader = startWithStableLeader();
    breakpoint =
        new Breakpoint(
            at -> at.matches("LeaderStateImpl.EventProcessor.run:\\d+>lock") && isOnThread("0@.*"));
    long term = leader.log().progress().term();
    for (int nodeId = 1; nodeId < 3; nodeId++) {
      try (var peer = new ScriptedPeer(cluster.broker(nodeId))) {
        peer.askForVote(3 - nodeId, term + 1, TermIndex.valueOf(0, 0)).join();
      }
    }

    // when
    var isConfirmed = leader.log().confirmLead().toCompletableFuture();
    var refusals = new AtomicInteger();
    HOOKS.atMessage(
        message -> {
          if (message instanceof AppendEntriesReplyProto reply
              && reply.getResult() == AppendResult.NOT_LEADER) refusals.incrementAndGet();
        });
    RecordingReplica.await("refusals", () -> refusals.get() >= 20 || isConfirmed.isDone());
    breakpoint.close();

    // then
    assertFalse(isConfirmed.join());
  }

  @Test
  void shouldBeginToLeadAfterTheConfirmationsOfItsFirstEntryWereLost() {
    // given: the connection to the only follower breaks after that has stored the entry
    Set<Integer> broken = ConcurrentHashMap.newKeySet();
    HOOKS.atMessage(
        message -> {
          if (message instanceof AppendEntriesReplyProto reply
              && reply.getResult() == AppendResult.SUCCESS
              && reply.getMatchIndex() >= 0
              && broken.add(RaftNames.nodeId(reply.getServerReply().getReplyId())))
            throw new IllegalStateException("lost");
        });

    // when
    timeouts.disable(1);
    IntStream.range(0, 2).parallel().forEach(cluster::start);

    // then
    RecordingReplica.await("broker 0 to lead", () -> cluster.broker(0).leads(1));
    assertEquals(Set.of(1), broken);
  }

  @Test
  void shouldTakeEntriesAfterATransferThatFailedAtOnce() {
    // given: a transfer to a follower that has all entries
    Broker leader = startWithStableLeader();
    var start = new Breakpoint(at -> at.matches(BEFORE_TRANSFER));
    breakpoint = start;
    leader.replica().unfit = 0;
    leader.log().rebalance();
    start.awaitThread();
    leader.replica().unfit = -1;
    var division = RatisAccess.division(leader);
    RecordingReplica.await(
        "the followers to have all entries",
        () ->
            Arrays.stream(division.getInfo().getFollowerMatchIndices())
                .allMatch(index -> index == division.getRaftLog().getNextIndex() - 1));

    // when: the request to that follower fails before Ratis looks at its result
    var isLost = new AtomicBoolean();
    HOOKS.atMessage(
        message -> {
          if (!(message instanceof StartLeaderElectionRequestProto)) return;
          isLost.set(true);
          throw new IllegalStateException("lost");
        });
    breakpoint = new Breakpoint(at -> at.endsWith(">isCompletedExceptionally"));
    start.close();
    RecordingReplica.await("the request", isLost::get);
    RecordingReplica.pause(FAILURE_MS);
    breakpoint.close();
    RecordingReplica.await("the end of the handover", () -> !leader.replica().held);

    // then
    leader.commit("second");
  }
}
